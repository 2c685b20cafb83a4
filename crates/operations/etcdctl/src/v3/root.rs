//! The root command `etcdctl`, and commands that do not talk to the cluster.

use super::connect::{GLOBAL, exactly};
use super::{auth, cluster, endpoint, keys, lease, snapshot, txn, watch};
use crate::cobra::{find, known};
use crate::command::{Call, Command, Step};
use crate::flags::Flag;
use crate::help;
use crate::output::{Stop, Stream, exit, fail};
use crate::version::VERSION;

pub(crate) static ROOT: Command = Command::new("etcdctl", "A command line client for etcd")
    .persistent(GLOBAL)
    .sub(&[
        keys::GET,
        keys::PUT,
        keys::DEL,
        txn::TXN,
        keys::COMPACTION,
        cluster::ALARM,
        endpoint::DEFRAG,
        endpoint::ENDPOINT,
        cluster::MOVE_LEADER,
        watch::WATCH,
        Command::new("version", "Print the etcdctl version").run(|call| {
            call.out.line(&format!("etcdctl version: {VERSION}"));
            call.out.line("API version: 3.5");
            Ok(Step::Done)
        }),
        lease::LEASE,
        cluster::MEMBER,
        snapshot::SNAPSHOT,
        MAKE_MIRROR,
        lease::LOCK,
        lease::ELECT,
        auth::AUTH,
        auth::USER,
        auth::ROLE,
        CHECK,
        Command::new("help [command]", "Show help for a command").run(explain),
    ]);

fn explain(call: &mut Call) -> Result<Step, Stop> {
    let args = &call.values.args;
    let (mut path, rest) = find(&ROOT, args);
    if known(&path, &rest).is_err() {
        let words: Vec<String> = args.iter().map(|word| format!("`{word}`")).collect();
        let message = format!("Unknown help topic [{}]", words.join(" "));
        call.out.error(&message);
        path = vec![&ROOT];
    }
    call.out.print(Stream::Out, &help::usage(&path));
    Ok(Step::Done)
}

const MAKE_MIRROR: Command = Command::new(
    "make-mirror [options] <destination>",
    "Mirror changes to another cluster",
)
.run(|call| {
    let [_] = exactly(call, "make-mirror takes one destination argument")?;
    if call.on("no-dest-prefix") && !call.text("dest-prefix").is_empty() {
        let both =
            "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one";
        return fail(exit::BAD_ARGS, both);
    }
    let why = "only one cluster is simulated, so there is no destination";
    fail(exit::ERROR, why)
})
.flags(&[
    Flag::text("prefix", "key prefix to mirror"),
    Flag::text("dest-prefix", "key prefix at the destination"),
    Flag::off("no-dest-prefix", "drop the prefix at the destination"),
    Flag::text("dest-cert", "client certificate for the destination"),
    Flag::text("dest-key", "client key for the destination"),
    Flag::text("dest-cacert", "CA bundle for the destination"),
    Flag::on(
        "dest-insecure-transport",
        "connect to the destination without TLS",
    ),
    Flag::text("dest-user", "user name for the destination"),
    Flag::text("dest-password", "password for the destination"),
]);

const CHECK: Command = Command::new("check <subcommand>", "Benchmark a cluster").sub(&[
    Command::new("perf [options]", "Measure write performance")
        .run(check)
        .flags(CHECK_FLAGS),
    Command::new("datascale [options]", "Measure memory usage")
        .run(check)
        .flags(CHECK_FLAGS),
]);

const CHECK_FLAGS: &[Flag] = &[
    Flag::text("load", "workload size: s, m, l or xl").default("s"),
    Flag::text("prefix", "prefix for the test keys"),
    Flag::off("auto-compact", "compact when done"),
    Flag::off("auto-defrag", "defragment when done"),
];

fn check(call: &mut Call) -> Result<Step, Stop> {
    let load = call.text("load");
    if !["s", "small", "m", "medium", "l", "large", "xl", "xLarge"].contains(&load) {
        return fail(exit::BAD_FEATURE, format!("unknown load option {load}"));
    }
    let why = "time and memory are simulated, so a benchmark would be meaningless";
    fail(exit::ERROR, why)
}
