//! The v3 `endpoint` and `defrag` commands, which send the same request to each endpoint.

use super::connect::{Client, connect, endpoints, read_login, set_flags_from_env};
use crate::certificates::TlsConfig;
use crate::command::{Command, Invocation, NextStep};
use crate::etcdutl;
use crate::flags::Flag;
use crate::formatting;
use crate::output::{StopReason, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand};

pub(crate) const ENDPOINT: Command = Command::new("endpoint <subcommand>", "Inspect endpoints")
    .with_persistent_flags(&[CLUSTER_FLAG])
    .with_subcommands(&[
        Command::new("health", "Check the health of each endpoint").with_handler(check_health),
        Command::new("status", "Print the status of each endpoint").with_handler(|call| {
            let (rows, failed) = (Vec::new(), false);
            let subcommand = Subcommand::Status { rows, failed };
            run_on_endpoints(call, cluster::Call::Status, subcommand)
        }),
        Command::new("hashkv", "Print a hash of all keys and their history")
            .with_handler(|call| {
                let (rows, error) = (Vec::new(), None);
                let request = cluster::Call::HashKv(call.flag_int("rev"));
                run_on_endpoints(call, request, Subcommand::HashKv { rows, error })
            })
            .with_flags(&[Flag::int("rev", "only up to this revision")]),
    ]);

const CLUSTER_FLAG: Flag = Flag::bool_off("cluster", "query all members of the cluster");

fn check_health(call: &mut Invocation) -> Result<NextStep, StopReason> {
    set_flags_from_env(call)?;
    let format = call.output_format()?;
    let user = read_login(call)?;
    let cluster = call.flag_bool("cluster");
    let endpoints = endpoints(call);
    let tls = TlsConfig::from_flags(call)?;
    if cluster && endpoints.is_empty() {
        return fail(exit::ERROR, "etcdclient: no available endpoints");
    }
    if endpoints.is_empty() {
        formatting::print_health(format, &[], &mut call.out)?;
        return Ok(NextStep::Done);
    }
    let subcommand = Subcommand::Health {
        endpoints: endpoints.clone(),
        rows: Vec::new(),
    };
    let client = Client {
        endpoints,
        user,
        format,
        hex: call.flag_bool("hex"),
        tls,
    };
    let job = if cluster {
        ClientSubcommand::HealthOfMembers
    } else {
        ClientSubcommand::Health
    };
    client.into_run_step(call.flag_micros("command-timeout"), job, subcommand)
}

pub(crate) const DEFRAG: Command =
    Command::new("defrag", "Defragment members to reclaim unused space")
        .with_handler(|call| {
            if call.flag_text("data-dir").is_empty() {
                let subcommand = Subcommand::Defrag { failed: false };
                return run_on_endpoints(call, cluster::Call::Defragment, subcommand);
            }
            call.out.eprintln(
        "Use `etcdutl defrag` instead. The --data-dir is going to be decomissioned in v3.6.\n",
    );
            etcdutl::defragment(call)
        })
        .with_persistent_flags(&[CLUSTER_FLAG])
        .with_flags(&[Flag::text(
            "data-dir",
            "defragment a stopped member's data directory",
        )]);

/// Sends `request` to each endpoint in turn, or to every member if `--cluster` is given.
fn run_on_endpoints(
    call: &mut Invocation,
    request: cluster::Call,
    subcommand: Subcommand,
) -> Result<NextStep, StopReason> {
    let client = connect(call)?;
    let job = if call.flag_bool("cluster") {
        ClientSubcommand::EachMember(request)
    } else {
        ClientSubcommand::Each(request)
    };
    client.into_run_step(call.flag_micros("command-timeout"), job, subcommand)
}
