//! The v3 root command, and `make-mirror` and `check`, which can't be simulated.

use super::connect::{GLOBAL_FLAGS, exact_args};
use super::{auth, cluster, downgrade, endpoint, keys, lease, snapshot, txn, watch};
use crate::command::{Command, Invocation, NextStep};
use crate::common_commands::{COMPLETION, HELP, print_version};
use crate::flags::Flag;
use crate::output::{StopReason, exit, fail};

pub(crate) static ROOT: Command = Command::new("etcdctl", "A command line client for etcd")
    .with_persistent_flags(GLOBAL_FLAGS)
    .with_subcommands(&[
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
        Command::new("version", "Print the etcdctl version").with_handler(print_version),
        lease::LEASE,
        cluster::MEMBER,
        snapshot::SNAPSHOT,
        MAKE_MIRROR,
        lease::LOCK,
        lease::ELECT,
        auth::AUTH_COMMAND,
        auth::USER_COMMAND,
        auth::ROLE,
        CHECK,
        COMPLETION,
        downgrade::DOWNGRADE,
        HELP,
    ]);

const MAKE_MIRROR: Command = Command::new(
    "make-mirror [options] <destination>",
    "Mirror changes to another cluster",
)
.with_handler(|call| {
    let [_] = exact_args(call, "make-mirror takes one destination argument")?;
    if call.flag_bool("no-dest-prefix") && !call.flag_text("dest-prefix").is_empty() {
        let conflict =
            "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one";
        return fail(exit::BAD_ARGS, conflict);
    }
    let message = "only one cluster is simulated, so there is no destination";
    fail(exit::ERROR, message)
})
.with_flags(&[
    Flag::text("prefix", "key prefix to mirror"),
    Flag::int("rev", "revision to start from"),
    Flag::uint("max-txn-ops", "maximum operations per transaction").with_default("128"),
    Flag::text("dest-prefix", "key prefix at the destination"),
    Flag::bool_off("no-dest-prefix", "drop the prefix at the destination"),
    Flag::text("dest-cert", "client certificate for the destination"),
    Flag::text("dest-key", "client key for the destination"),
    Flag::text("dest-cacert", "CA bundle for the destination"),
    Flag::bool_on(
        "dest-insecure-transport",
        "connect to the destination without TLS",
    ),
    Flag::text("dest-user", "user name for the destination"),
    Flag::text("dest-password", "password for the destination"),
]);

const CHECK: Command =
    Command::new("check <subcommand>", "Benchmark a cluster").with_subcommands(&[
        Command::new("perf [options]", "Measure write performance")
            .with_handler(run_check)
            .with_flags(CHECK_FLAGS),
        Command::new("datascale [options]", "Measure memory usage")
            .with_handler(run_check)
            .with_flags(CHECK_FLAGS),
    ]);

const CHECK_FLAGS: &[Flag] = &[
    Flag::text("load", "workload size: s, m, l or xl").with_default("s"),
    Flag::text("prefix", "prefix for the test keys"),
    Flag::bool_off("auto-compact", "compact when done"),
    Flag::bool_off("auto-defrag", "defragment when done"),
];

fn run_check(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let load = call.flag_text("load");
    if !["s", "small", "m", "medium", "l", "large", "xl", "xLarge"].contains(&load) {
        return fail(exit::BAD_FEATURE, format!("unknown load option {load}"));
    }
    let message = "time and memory are simulated, so a benchmark would be meaningless";
    fail(exit::ERROR, message)
}
