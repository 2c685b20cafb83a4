//! The v2 root command, its global flags, and the key commands such as `get`, `set`, `ls` and `watch`.

use super::connect::{fail_v2, run_client};
use super::members::MEMBER;
use super::users::{AUTH, ROLE, USER};
use crate::command::{Call, Command, NextStep};
use crate::flags::Flag;
use crate::output::{Stop, exit, fail};
use crate::printer::v2::V2Subcommand;
use quorum_cluster::{self as cluster, V2ClientSubcommand, V2Wait};
use quorum_kv::{Request, V2Method, V2Request};

pub(crate) static ROOT: Command = Command::new(
    "etcdctl [global options] command [command options] [arguments...]",
    "A command line client for etcd's v2 API",
)
.persistent_flags(&[
    Flag::bool_off("debug", "also print the requests"),
    Flag::bool_off("no-sync", "use the endpoints as given, without syncing"),
    Flag::text("output", "output format: simple, extended, json")
        .default("simple")
        .short('o'),
    Flag::text("discovery-srv", "domain to query for SRV records").short('D'),
    Flag::bool_off("insecure-discovery", "accept insecure SRV records"),
    Flag::text("peers", "deprecated; use --endpoints").short('C'),
    Flag::text("endpoint", "deprecated; use --endpoints"),
    Flag::text("endpoints", "comma-separated member endpoints"),
    Flag::text("cert-file", "client certificate file"),
    Flag::text("key-file", "client key file"),
    Flag::text("ca-file", "CA bundle for verifying server certificates"),
    Flag::text("username", "credentials, as name:password").short('u'),
    Flag::duration("timeout", "timeout for each request").default("2s"),
    Flag::duration("total-timeout", "timeout for the whole command").default("5s"),
    Flag::bool_off("version", "print the version").short('v'),
])
.subcommands(&[
    Command::new("backup", "Back up a data directory (not simulated)")
        .run(|_| fail(exit::ERROR, "this command is not simulated")),
    Command::new("cluster-health", "Check the cluster's health")
        .run(|call| {
            let subcommand = V2Subcommand::ClusterHealth(None);
            run_client(call, V2ClientSubcommand::ClusterHealth, subcommand)
        })
        .flags(&[Flag::bool_off("forever", "repeat every 10 seconds").short('f')]),
    Command::new("mk <key> <value>", "Create a new key")
        .run(|call| {
            let mut request = put_request(call)?;
            if call.flag_on("in-order") {
                request.method = V2Method::Post;
            } else {
                request.prev_exist = Some(false);
            }
            run_write(call, request, V2Subcommand::Set)
        })
        .flags(&[
            Flag::bool_off("in-order", "create an in-order key in the directory"),
            TTL,
        ]),
    Command::new("mkdir <key>", "Create a new directory")
        .run(|call| put_dir(call, Some(false)))
        .flags(&[TTL]),
    Command::new("rm <key>", "Remove a key or directory")
        .run(|call| run_remove(call, call.flag_on("dir")))
        .flags(&[
            Flag::bool_off("dir", "also remove an empty directory"),
            RECURSIVE,
            Flag::text("with-value", "only if it has this value"),
            Flag::int("with-index", "only if it was last modified at this index"),
        ]),
    Command::new("rmdir <key>", "Remove a key or an empty directory")
        .run(|call| run_remove(call, true)),
    Command::new("get <key>", "Read a key")
        .run(|call| {
            let path = key_arg(call)?;
            run_get(call, path, V2Subcommand::Get)
        })
        .flags(&[SORT, QUORUM]),
    Command::new("ls [key]", "List a directory")
        .run(|call| {
            let path = call.args().first().map_or("/", |key| key).to_owned();
            let dir_slash = call.flag_on("p");
            run_get(call, path, V2Subcommand::List { dir_slash })
        })
        .flags(&[
            SORT,
            RECURSIVE,
            Flag::bool_off("p", "append a slash to directory names"),
            QUORUM,
        ]),
    Command::new("set <key> <value>", "Set a key to a value")
        .run(|call| {
            let mut request = put_request(call)?;
            request.prev_value = call.flag_text("swap-with-value").to_owned();
            request.prev_index = call.flag_int("swap-with-index").unsigned_abs();
            run_write(call, request, V2Subcommand::Set)
        })
        .flags(&[
            TTL,
            Flag::text("swap-with-value", "only if it has this value"),
            Flag::int(
                "swap-with-index",
                "only if it was last modified at this index",
            ),
        ]),
    Command::new("setdir <key>", "Create a directory or change its TTL")
        .run(|call| put_dir(call, None))
        .flags(&[TTL]),
    Command::new("update <key> <value>", "Update an existing key")
        .run(|call| {
            let mut request = put_request(call)?;
            request.prev_exist = Some(true);
            run_write(call, request, V2Subcommand::Set)
        })
        .flags(&[TTL]),
    Command::new("updatedir <key>", "Change a directory's TTL")
        .run(|call| put_dir(call, Some(true)))
        .flags(&[TTL]),
    Command::new("watch <key>", "Wait for the next change to a key")
        .run(|call| {
            let key = key_arg(call)?;
            let (recursive, forever) = (call.flag_on("recursive"), call.flag_on("forever"));
            run_watch(call, key, V2Subcommand::Watch { recursive, forever })
        })
        .flags(&[
            Flag::bool_off("forever", "keep watching until interrupted").short('f'),
            AFTER_INDEX,
            RECURSIVE,
        ]),
    Command::new(
        "exec-watch <key> <command> [args...]",
        "Run a command whenever a key changes",
    )
    .run(exec_watch)
    .flags(&[AFTER_INDEX, RECURSIVE]),
    MEMBER,
    USER,
    ROLE,
    AUTH,
]);

const TTL: Flag = Flag::int("ttl", "time to live, in seconds");
const SORT: Flag = Flag::bool_off("sort", "sort by name");
const QUORUM: Flag = Flag::bool_off("quorum", "use a linearizable (quorum) read").short('q');
const RECURSIVE: Flag = Flag::bool_off("recursive", "include all child keys").short('r');
const AFTER_INDEX: Flag = Flag::int("after-index", "begin after this index");

/// Removes a key. If `dir` is set, the key may also be an empty directory.
fn run_remove(call: &mut Call, dir: bool) -> Result<NextStep, Stop> {
    let request = V2Request {
        method: V2Method::Delete,
        path: key_arg(call)?,
        recursive: call.flag_on("recursive"),
        dir,
        prev_value: call.flag_text("with-value").to_owned(),
        prev_index: call.flag_int("with-index").unsigned_abs(),
        ..V2Request::default()
    };
    run_write(call, request, V2Subcommand::Remove)
}

fn exec_watch(call: &mut Call) -> Result<NextStep, Stop> {
    let (key, command) = match call.args() {
        [] | [_] => (None, &[][..]),
        [key, rest @ ..] if rest.iter().any(|word| word == "--") => (Some(key), &rest[1..]),
        // Without a `--` separator, etcdctl takes the last word as the key.
        [command @ .., key] => (Some(key), command),
    };
    let Some(key) = key.filter(|_| !command.is_empty()).cloned() else {
        return fail_v2(exit::BAD_ARGS, "key and command to exec required");
    };
    let subcommand = V2Subcommand::ExecWatch(command.to_vec());
    run_watch(call, key, subcommand)
}

fn key_arg(call: &Call) -> Result<String, Stop> {
    match call.args().first() {
        Some(key) => Ok(key.clone()),
        None => fail_v2(exit::BAD_ARGS, "key required"),
    }
}

/// Builds a v2 PUT request. The value is the second argument, or else standard input.
fn put_request(call: &mut Call) -> Result<V2Request, Stop> {
    let path = key_arg(call)?;
    let value = match call.args().get(1) {
        Some(value) => value.clone(),
        None => match call.stdin.read_to_end()? {
            "" => return fail_v2(exit::BAD_ARGS, "value required"),
            value => value.to_owned(),
        },
    };
    Ok(V2Request {
        method: V2Method::Put,
        path,
        value,
        expiration: ttl_micros(call),
        ..V2Request::default()
    })
}

/// Returns the value of `--ttl` in microseconds. It is sent as a duration; the server computes the expiration time.
fn ttl_micros(call: &Call) -> u64 {
    let seconds = u64::try_from(call.flag_int("ttl")).unwrap_or(0);
    seconds.saturating_mul(1_000_000)
}

fn put_dir(call: &mut Call, prev_exist: Option<bool>) -> Result<NextStep, Stop> {
    let request = V2Request {
        method: V2Method::Put,
        path: key_arg(call)?,
        dir: true,
        prev_exist,
        expiration: ttl_micros(call),
        ..V2Request::default()
    };
    run_write(call, request, V2Subcommand::SetDir)
}

fn run_write(
    call: &mut Call,
    request: V2Request,
    subcommand: V2Subcommand,
) -> Result<NextStep, Stop> {
    let request = cluster::Call::Store(Request::V2(request));
    run_client(call, V2ClientSubcommand::Call(request), subcommand)
}

fn run_get(call: &mut Call, path: String, subcommand: V2Subcommand) -> Result<NextStep, Stop> {
    let request = V2Request {
        path,
        sorted: call.flag_on("sort"),
        recursive: call.flag_on("recursive"),
        ..V2Request::default()
    };
    let request = if call.flag_on("quorum") {
        cluster::Call::Store(Request::V2(request))
    } else {
        cluster::Call::V2Get(request)
    };
    run_client(call, V2ClientSubcommand::Call(request), subcommand)
}

fn run_watch(call: &mut Call, key: String, subcommand: V2Subcommand) -> Result<NextStep, Stop> {
    let after = call.flag_int("after-index").unsigned_abs();
    let wait = V2Wait {
        key,
        recursive: call.flag_on("recursive"),
        index: (after > 0).then_some(after + 1),
    };
    // Always watch forever. Without `--forever`, the printer ends the command at the first non-directory change.
    run_client(call, V2ClientSubcommand::WatchForever(wait), subcommand)
}
