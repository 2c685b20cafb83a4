//! The v3 `endpoint` and `defrag` commands, which send the same request to each endpoint.

use super::connect::{
    Client, client_from_flags, connect, endpoints, read_login, set_flags_from_env,
};
use crate::certificates::TlsConfig;
use crate::command::{Command, Invocation, NextStep};
use crate::env::Env;
use crate::etcdutl;
use crate::flags::Flag;
use crate::output::{StopReason, exit, fail};
use crate::printer::{Printer, Subcommand};
use quorum_cluster::{self as cluster, ClientSubcommand, Member, member_flags};

pub(crate) const ENDPOINT: Command = Command::new("endpoint <subcommand>", "Inspect endpoints")
    .with_persistent_flags(&[CLUSTER_FLAG])
    .with_subcommands(&[
        Command::new("health", "Check the health of each endpoint").with_handler(check_health),
        Command::new("status", "Print the status of each endpoint").with_handler(|call| {
            let (rows, failed) = (Vec::new(), false);
            let quotas = configured_quotas(call.env);
            let subcommand = Subcommand::Status {
                rows,
                failed,
                quotas,
            };
            run_on_endpoints(call, cluster::Call::Status, subcommand)
        }),
        Command::new("hashkv", "Print a hash of all keys and their history")
            .with_handler(|call| {
                let (rows, error) = (Vec::new(), None);
                let revision = call.flag_int("rev");
                let subcommand = Subcommand::HashKv {
                    revision,
                    rows,
                    error,
                };
                run_on_endpoints(call, cluster::Call::HashKv(revision), subcommand)
            })
            .with_flags(&[Flag::int("rev", "only up to this revision")]),
    ]);

const CLUSTER_FLAG: Flag = Flag::bool_off("cluster", "query all members of the cluster");

/// Returns the member ID and the quota in bytes of each member that runs with `--quota-backend-bytes`.
fn configured_quotas(env: &Env) -> Vec<(u64, u64)> {
    let quota = |member: &Member| {
        let flags = member_flags(env.world()?, member.id());
        let (_, bytes) = flags
            .iter()
            .find(|(flag, _)| *flag == "--quota-backend-bytes")?;
        Some((member.data_dir_owner().member, bytes.parse().ok()?))
    };
    env.members().filter_map(quota).collect()
}

fn check_health(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let client = health_client(call)?;
    let cluster = call.flag_bool("cluster");
    if cluster && client.endpoints.is_empty() {
        return fail(exit::ERROR, "etcdclient: no available endpoints");
    }
    if client.endpoints.is_empty() {
        let mut printer = Printer {
            format: client.format,
            release: client.release,
            ..Printer::default()
        };
        printer.print_health(&[])?;
        call.out.append(printer.out);
        return Ok(NextStep::Done);
    }
    let subcommand = Subcommand::Health {
        endpoints: client.endpoints.clone(),
        rows: Vec::new(),
    };
    let job = if cluster {
        ClientSubcommand::HealthOfMembers
    } else {
        ClientSubcommand::Health
    };
    client.into_run_step(call.flag_micros("command-timeout"), job, subcommand)
}

/// Builds the client of `endpoint health`, which uses its endpoints without trimming them.
fn health_client(call: &mut Invocation) -> Result<Client, StopReason> {
    if call.release().health_checks_global_flags {
        let client = client_from_flags(call)?;
        let endpoints = endpoints(call);
        return Ok(Client {
            endpoints,
            ..client
        });
    }
    set_flags_from_env(call)?;
    Ok(Client {
        format: call.output_format()?,
        user: read_login(call)?,
        endpoints: endpoints(call),
        hex: call.flag_bool("hex"),
        tls: TlsConfig::from_flags(call)?,
        release: call.release(),
    })
}

pub(crate) const DEFRAG: Command =
    Command::new("defrag", "Defragment members to reclaim unused space")
        .with_handler(|call| {
            if call.flag_text("data-dir").is_empty() {
                let latency_us = call
                    .env
                    .world()
                    .map_or(0, |world| world.options().client_network.latency_us);
                let subcommand = Subcommand::Defrag {
                    failed: false,
                    round_trip_us: latency_us.saturating_mul(2),
                    timeout_us: call.flag_micros("command-timeout"),
                };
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
