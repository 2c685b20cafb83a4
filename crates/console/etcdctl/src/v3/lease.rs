//! The v3 `lease` commands, and `lock` and `elect`, which are built on leases.

use super::connect::{connect, exact_args, run_with_timeout, wrap_store_request};
use crate::command::{Command, Invocation, NextStep};
use crate::flags::Flag;
use crate::go;
use crate::output::{StopReason, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand, TimeToLive};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request};

pub(crate) const LEASE: Command = Command::new(
    "lease <subcommand>",
    "Manage leases, which make keys expire",
)
.with_subcommands(&[
    Command::new("grant <ttl>", "Create a lease with a TTL in seconds").with_handler(|call| {
        let [ttl] = exact_args(call, "lease grant command needs TTL argument")?;
        let ttl = go::parse_int(&ttl, 10);
        let ttl = ttl.or_else(|error| fail(exit::BAD_ARGS, format!("bad TTL ({error})")))?;
        let id = LeaseId::NONE;
        let request = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
        run_with_timeout(call, wrap_store_request(request), Subcommand::LeaseGrant)
    }),
    Command::new("revoke <leaseID>", "Revoke a lease and delete its keys").with_handler(|call| {
        let [id] = exact_args(call, "lease revoke command needs 1 argument")?;
        let id = parse_lease_id(&id)?;
        let revoke = wrap_store_request(Request::LeaseRevoke(id));
        run_with_timeout(call, revoke, Subcommand::LeaseRevoke(id))
    }),
    Command::new(
        "timetolive <leaseID> [options]",
        "Print a lease's remaining TTL",
    )
    .with_handler(|call| {
        let [id] = exact_args(call, "lease timetolive command needs lease ID as argument")?;
        let client = connect(call)?;
        let id = parse_lease_id(&id)?;
        let keys = call.flag_bool("keys");
        let request = cluster::Call::LeaseTimeToLive(TimeToLive { id, keys });
        let job = ClientSubcommand::Patient(request);
        client.into_run_step(0, job, Subcommand::LeaseReadOrRenew { show_keys: keys })
    })
    .with_flags(&[Flag::bool_off("keys", "also list the attached keys")]),
    Command::new("list", "List all leases").with_handler(|call| {
        let job = ClientSubcommand::Patient(cluster::Call::LeaseList);
        connect(call)?.into_run_step(0, job, Subcommand::LeaseReadOrRenew { show_keys: false })
    }),
    Command::new(
        "keep-alive [options] <leaseID>",
        "Keep a lease alive until interrupted",
    )
    .with_handler(|call| {
        let [id] = exact_args(call, "lease keep-alive command needs lease ID as argument")?;
        let id = parse_lease_id(&id)?;
        let client = connect(call)?;
        if call.flag_bool("once") {
            let job = ClientSubcommand::Patient(cluster::Call::LeaseKeepAlive(id));
            client.into_run_step(0, job, Subcommand::LeaseReadOrRenew { show_keys: false })
        } else {
            client.into_run_step(0, ClientSubcommand::KeepAlive(id), Subcommand::KeepAlive)
        }
    })
    .with_flags(&[Flag::bool_off("once", "renew the lease once and exit")]),
]);

/// Parses a hexadecimal lease ID.
fn parse_lease_id(text: &str) -> Result<LeaseId, StopReason> {
    go::parse_int(text, 16).map(LeaseId).or_else(|error| {
        let message = format!("bad lease ID arg ({error}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })
}

pub(crate) const LOCK: Command = Command::new(
    "lock <lockname> [command arg1 arg2 ...]",
    "Hold a lock until interrupted, or while a command runs",
)
.with_handler(|call| {
    let [name, command @ ..] = call.args() else {
        let message = "lock takes a lock name argument and an optional command to execute";
        return fail(exit::BAD_ARGS, message);
    };
    let (name, command) = (name.clone().into(), command.to_vec());
    let client = connect(call)?;
    let (ttl, hold, held) = (call.flag_int("ttl"), true, false);
    let job = ClientSubcommand::Lock(cluster::Lock { name, ttl, hold });
    client.into_run_step(0, job, Subcommand::Lock { command, held })
})
.with_flags(&[
    Flag::int("ttl", "seconds until a disconnected client's lock expires").with_default("10"),
]);

pub(crate) const ELECT: Command = Command::new(
    "elect <election-name> [proposal]",
    "Join or observe an election",
)
.with_handler(elect)
.with_flags(&[Flag::bool_off("listen", "only observe the election").with_short('l')]);

/// The TTL of the lease that `etcdctl elect` holds while it campaigns or leads.
const ELECT_TTL_SECS: i64 = 60;

fn elect(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let (name, proposal) = match call.args() {
        [name] => (name.clone().into(), None),
        [name, proposal] => (name.clone().into(), Some(proposal.clone().into())),
        _ => {
            let message =
                "elect takes one election name argument and an optional proposal argument";
            return fail(exit::BAD_ARGS, message);
        }
    };
    let client = connect(call)?;
    let (listen, held) = (call.flag_bool("listen"), false);
    let job = match (proposal, listen) {
        (None, true) => ClientSubcommand::Observe(name),
        (Some(proposal), false) => ClientSubcommand::Elect(cluster::Elect {
            name,
            proposal,
            ttl: ELECT_TTL_SECS,
        }),
        (None, false) => return fail(exit::BAD_ARGS, "no proposal argument but -l not set"),
        (Some(_), true) => return fail(exit::BAD_ARGS, "proposal given but -l is set"),
    };
    client.into_run_step(
        0,
        job,
        Subcommand::Elect {
            listen,
            has_printed_leader: held,
        },
    )
}
