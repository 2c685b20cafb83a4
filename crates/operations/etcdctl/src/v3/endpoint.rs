//! `endpoint …` and `defrag`: they send the same request to each member.

use super::connect::{Client, connect, endpoints, flags_from_environment, user};
use crate::certificates::Trust;
use crate::command::{Call, Command, Step};
use crate::flags::Flag;
use crate::output::{Stop, exit, fail};
use crate::printer::Subcommand;
use crate::show;
use crate::utl;
use quorum_cluster::{self as cluster, ClientSubcommand};

pub(crate) const ENDPOINT: Command = Command::new("endpoint <subcommand>", "Inspect endpoints")
    .persistent(&[CLUSTER])
    .sub(&[
        Command::new("health", "Check the health of each endpoint").run(health),
        Command::new("status", "Print the status of each endpoint").run(|call| {
            let (rows, failed) = (Vec::new(), false);
            each(
                call,
                cluster::Call::Status,
                Subcommand::Status { rows, failed },
            )
        }),
        Command::new("hashkv", "Print a hash of all keys and their history")
            .run(|call| {
                let (rows, error) = (Vec::new(), None);
                let request = cluster::Call::HashKv(call.int("rev"));
                each(call, request, Subcommand::HashKv { rows, error })
            })
            .flags(&[Flag::int("rev", "only up to this revision")]),
    ]);

const CLUSTER: Flag = Flag::off("cluster", "query all members of the cluster");

fn health(call: &mut Call) -> Result<Step, Stop> {
    flags_from_environment(call)?;
    let format = call.format()?;
    let user = user(call)?;
    let cluster = call.on("cluster");
    let endpoints = endpoints(call);
    let trust = Trust::read(call)?;
    if cluster && endpoints.is_empty() {
        return fail(exit::ERROR, "etcdclient: no available endpoints");
    }
    if endpoints.is_empty() {
        show::health(format, &[], &mut call.out)?;
        return Ok(Step::Done);
    }
    let subcommand = Subcommand::Health {
        endpoints: endpoints.clone(),
        rows: Vec::new(),
    };
    let client = Client {
        endpoints,
        user,
        format,
        hex: call.on("hex"),
        trust,
    };
    let job = if cluster {
        ClientSubcommand::HealthOfMembers
    } else {
        ClientSubcommand::Health
    };
    client.run(call.span("command-timeout"), job, subcommand)
}

pub(crate) const DEFRAG: Command =
    Command::new("defrag", "Defragment members to reclaim unused space")
        .run(|call| {
            if call.text("data-dir").is_empty() {
                let subcommand = Subcommand::Defrag { failed: false };
                return each(call, cluster::Call::Defragment, subcommand);
            }
            call.out.error(
        "Use `etcdutl defrag` instead. The --data-dir is going to be decomissioned in v3.6.\n",
    );
            utl::defragment(call)
        })
        .persistent(&[CLUSTER])
        .flags(&[Flag::text(
            "data-dir",
            "defragment a stopped member's data directory",
        )]);

/// Asks each endpoint in turn, or with `--cluster` each member.
fn each(call: &mut Call, request: cluster::Call, subcommand: Subcommand) -> Result<Step, Stop> {
    let client = connect(call)?;
    let job = if call.on("cluster") {
        ClientSubcommand::EachMember(request)
    } else {
        ClientSubcommand::Each(request)
    };
    client.run(call.span("command-timeout"), job, subcommand)
}
