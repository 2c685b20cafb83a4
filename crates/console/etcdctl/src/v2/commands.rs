//! The v2 root command, its global flags, and the key commands such as `get`, `set`, `ls` and `watch`.

use super::auth_stubs::{AUTH_COMMAND, ROLE_COMMAND, USER_COMMAND};
use super::connect::{build_run_step, fail_v2};
use super::members::MEMBER_COMMAND;
use crate::command::{Command, Invocation, NextStep};
use crate::flags::Flag;
use crate::output::{StopReason, exit, fail};
use crate::printer::v2::V2Subcommand;
use quorum_cluster::{self as cluster, V2ClientSubcommand, V2Wait};
use quorum_kv::{Request, V2Method, V2Request};

pub(crate) static ROOT: Command = Command::new(
    "etcdctl [global options] command [command options] [arguments...]",
    "A command line client for etcd's v2 API",
)
.with_persistent_flags(&[
    Flag::bool_off("debug", "also print the requests"),
    Flag::bool_off("no-sync", "use the endpoints as given, without syncing"),
    Flag::text("output", "output format: simple, extended, json")
        .with_default("simple")
        .with_short('o'),
    Flag::text("discovery-srv", "domain to query for SRV records").with_short('D'),
    Flag::bool_off("insecure-discovery", "accept insecure SRV records"),
    Flag::text("peers", "deprecated; use --endpoints").with_short('C'),
    Flag::text("endpoint", "deprecated; use --endpoints"),
    Flag::text("endpoints", "comma-separated member endpoints"),
    Flag::text("cert-file", "client certificate file"),
    Flag::text("key-file", "client key file"),
    Flag::text("ca-file", "CA bundle for verifying server certificates"),
    Flag::text("username", "credentials, as name:password").with_short('u'),
    Flag::duration("timeout", "timeout for each request").with_default("2s"),
    Flag::duration("total-timeout", "timeout for the whole command").with_default("5s"),
    Flag::bool_off("version", "print the version").with_short('v'),
])
.with_subcommands(&[
    Command::new("backup", "Back up a data directory (not simulated)")
        .with_handler(|_| fail(exit::ERROR, "this command is not simulated")),
    Command::new("cluster-health", "Check the cluster's health")
        .with_handler(|call| {
            let subcommand = V2Subcommand::ClusterHealth(None);
            build_run_step(call, V2ClientSubcommand::ClusterHealth, subcommand)
        })
        .with_flags(&[Flag::bool_off("forever", "repeat every 10 seconds").with_short('f')]),
    Command::new("mk <key> <value>", "Create a new key")
        .with_handler(|call| {
            let mut request = put_request(call)?;
            if call.flag_bool("in-order") {
                request.method = V2Method::Post;
            } else {
                request.prev_exist = Some(false);
            }
            run_write(call, request, V2Subcommand::Set)
        })
        .with_flags(&[
            Flag::bool_off("in-order", "create an in-order key in the directory"),
            TTL_FLAG,
        ]),
    Command::new("mkdir <key>", "Create a new directory")
        .with_handler(|call| run_put_dir(call, Some(false)))
        .with_flags(&[TTL_FLAG]),
    Command::new("rm <key>", "Remove a key or directory")
        .with_handler(|call| run_remove(call, call.flag_bool("dir")))
        .with_flags(&[
            Flag::bool_off("dir", "also remove an empty directory"),
            RECURSIVE_FLAG,
            Flag::text("with-value", "only if it has this value"),
            Flag::int("with-index", "only if it was last modified at this index"),
        ]),
    Command::new("rmdir <key>", "Remove a key or an empty directory")
        .with_handler(|call| run_remove(call, true)),
    Command::new("get <key>", "Read a key")
        .with_handler(|call| {
            let path = key_arg(call)?;
            run_get(call, path, V2Subcommand::Get)
        })
        .with_flags(&[SORT_FLAG, QUORUM_FLAG]),
    Command::new("ls [key]", "List a directory")
        .with_handler(|call| {
            let path = call.args().first().map_or("/", |key| key).to_owned();
            let dir_slash = call.flag_bool("p");
            run_get(call, path, V2Subcommand::List { dir_slash })
        })
        .with_flags(&[
            SORT_FLAG,
            RECURSIVE_FLAG,
            Flag::bool_off("p", "append a slash to directory names"),
            QUORUM_FLAG,
        ]),
    Command::new("set <key> <value>", "Set a key to a value")
        .with_handler(|call| {
            let mut request = put_request(call)?;
            request.prev_value = call.flag_text("swap-with-value").to_owned();
            request.prev_index = call.flag_int("swap-with-index").unsigned_abs();
            run_write(call, request, V2Subcommand::Set)
        })
        .with_flags(&[
            TTL_FLAG,
            Flag::text("swap-with-value", "only if it has this value"),
            Flag::int(
                "swap-with-index",
                "only if it was last modified at this index",
            ),
        ]),
    Command::new("setdir <key>", "Create a directory or change its TTL")
        .with_handler(|call| run_put_dir(call, None))
        .with_flags(&[TTL_FLAG]),
    Command::new("update <key> <value>", "Update an existing key")
        .with_handler(|call| {
            let mut request = put_request(call)?;
            request.prev_exist = Some(true);
            run_write(call, request, V2Subcommand::Set)
        })
        .with_flags(&[TTL_FLAG]),
    Command::new("updatedir <key>", "Change a directory's TTL")
        .with_handler(|call| run_put_dir(call, Some(true)))
        .with_flags(&[TTL_FLAG]),
    Command::new("watch <key>", "Wait for the next change to a key")
        .with_handler(|call| {
            let key = key_arg(call)?;
            let (recursive, forever) = (call.flag_bool("recursive"), call.flag_bool("forever"));
            run_watch(call, key, V2Subcommand::Watch { recursive, forever })
        })
        .with_flags(&[
            Flag::bool_off("forever", "keep watching until interrupted").with_short('f'),
            AFTER_INDEX_FLAG,
            RECURSIVE_FLAG,
        ]),
    Command::new(
        "exec-watch <key> <command> [args...]",
        "Run a command whenever a key changes",
    )
    .with_handler(exec_watch)
    .with_flags(&[AFTER_INDEX_FLAG, RECURSIVE_FLAG]),
    MEMBER_COMMAND,
    USER_COMMAND,
    ROLE_COMMAND,
    AUTH_COMMAND,
]);

const TTL_FLAG: Flag = Flag::int("ttl", "time to live, in seconds");
const SORT_FLAG: Flag = Flag::bool_off("sort", "sort by name");
const QUORUM_FLAG: Flag =
    Flag::bool_off("quorum", "use a linearizable (quorum) read").with_short('q');
const RECURSIVE_FLAG: Flag = Flag::bool_off("recursive", "include all child keys").with_short('r');
const AFTER_INDEX_FLAG: Flag = Flag::int("after-index", "begin after this index");

/// Removes a key. If `dir` is set, the key may also be an empty directory.
fn run_remove(call: &mut Invocation, dir: bool) -> Result<NextStep, StopReason> {
    let request = V2Request {
        method: V2Method::Delete,
        path: key_arg(call)?,
        recursive: call.flag_bool("recursive"),
        dir,
        prev_value: call.flag_text("with-value").to_owned(),
        prev_index: call.flag_int("with-index").unsigned_abs(),
        ..V2Request::default()
    };
    run_write(call, request, V2Subcommand::Remove)
}

fn exec_watch(call: &mut Invocation) -> Result<NextStep, StopReason> {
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

fn key_arg(call: &Invocation) -> Result<String, StopReason> {
    match call.args().first() {
        Some(key) => Ok(key.clone()),
        None => fail_v2(exit::BAD_ARGS, "key required"),
    }
}

/// Builds a v2 PUT request. The value is the second argument, or else standard input.
fn put_request(call: &mut Invocation) -> Result<V2Request, StopReason> {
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
fn ttl_micros(call: &Invocation) -> u64 {
    let seconds = u64::try_from(call.flag_int("ttl")).unwrap_or(0);
    seconds.saturating_mul(1_000_000)
}

fn run_put_dir(call: &mut Invocation, prev_exist: Option<bool>) -> Result<NextStep, StopReason> {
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
    call: &mut Invocation,
    request: V2Request,
    subcommand: V2Subcommand,
) -> Result<NextStep, StopReason> {
    let request = cluster::Call::Store(Request::V2(request));
    build_run_step(call, V2ClientSubcommand::Call(request), subcommand)
}

fn run_get(
    call: &mut Invocation,
    path: String,
    subcommand: V2Subcommand,
) -> Result<NextStep, StopReason> {
    let request = V2Request {
        path,
        sorted: call.flag_bool("sort"),
        recursive: call.flag_bool("recursive"),
        ..V2Request::default()
    };
    let request = if call.flag_bool("quorum") {
        cluster::Call::Store(Request::V2(request))
    } else {
        cluster::Call::V2Get(request)
    };
    build_run_step(call, V2ClientSubcommand::Call(request), subcommand)
}

fn run_watch(
    call: &mut Invocation,
    key: String,
    subcommand: V2Subcommand,
) -> Result<NextStep, StopReason> {
    let after = call.flag_int("after-index").unsigned_abs();
    let wait = V2Wait {
        key,
        recursive: call.flag_bool("recursive"),
        index: (after > 0).then_some(after + 1),
    };
    // Always watch forever. Without `--forever`, the printer ends the command at the first non-directory change.
    build_run_step(call, V2ClientSubcommand::WatchForever(wait), subcommand)
}
