//! The v3 `lease` commands, and `lock` and `elect`, which are built on leases.

use super::connect::{connect, exact_args, kv_call, run_timed};
use crate::command::{Call, Command, NextStep};
use crate::flags::Flag;
use crate::go;
use crate::output::{Stop, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand, TimeToLive};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request};

pub(crate) const LEASE: Command = Command::new(
    "lease <subcommand>",
    "Manage leases, which make keys expire",
)
.subcommands(&[
    Command::new("grant <ttl>", "Create a lease with a TTL in seconds").run(|call| {
        let [ttl] = exact_args(call, "lease grant command needs TTL argument")?;
        let ttl = go::parse_int(&ttl, 10);
        let ttl = ttl.or_else(|why| fail(exit::BAD_ARGS, format!("bad TTL ({why})")))?;
        let id = LeaseId::NONE;
        let request = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
        run_timed(call, kv_call(request), Subcommand::LeaseGrant)
    }),
    Command::new("revoke <leaseID>", "Revoke a lease and delete its keys").run(|call| {
        let [id] = exact_args(call, "lease revoke command needs 1 argument")?;
        let id = parse_lease_id(&id)?;
        let revoke = kv_call(Request::LeaseRevoke(id));
        run_timed(call, revoke, Subcommand::LeaseRevoke(id))
    }),
    Command::new(
        "timetolive <leaseID> [options]",
        "Print a lease's remaining TTL",
    )
    .run(|call| {
        let [id] = exact_args(call, "lease timetolive command needs lease ID as argument")?;
        let client = connect(call)?;
        let id = parse_lease_id(&id)?;
        let keys = call.flag_on("keys");
        let request = cluster::Call::LeaseTimeToLive(TimeToLive { id, keys });
        let job = ClientSubcommand::Patient(request);
        client.run(0, job, Subcommand::LeaseQuery { show_keys: keys })
    })
    .flags(&[Flag::bool_off("keys", "also list the attached keys")]),
    Command::new("list", "List all leases").run(|call| {
        let job = ClientSubcommand::Patient(cluster::Call::LeaseList);
        connect(call)?.run(0, job, Subcommand::LeaseQuery { show_keys: false })
    }),
    Command::new(
        "keep-alive [options] <leaseID>",
        "Keep a lease alive until interrupted",
    )
    .run(|call| {
        let [id] = exact_args(call, "lease keep-alive command needs lease ID as argument")?;
        let id = parse_lease_id(&id)?;
        let client = connect(call)?;
        if call.flag_on("once") {
            let job = ClientSubcommand::Patient(cluster::Call::LeaseKeepAlive(id));
            client.run(0, job, Subcommand::LeaseQuery { show_keys: false })
        } else {
            client.run(0, ClientSubcommand::KeepAlive(id), Subcommand::KeepAlive)
        }
    })
    .flags(&[Flag::bool_off("once", "renew the lease once and exit")]),
]);

/// Parses a hexadecimal lease ID.
fn parse_lease_id(text: &str) -> Result<LeaseId, Stop> {
    go::parse_int(text, 16).map(LeaseId).or_else(|why| {
        let message = format!("bad lease ID arg ({why}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })
}

pub(crate) const LOCK: Command = Command::new(
    "lock <lockname> [command arg1 arg2 ...]",
    "Hold a lock until interrupted, or while a command runs",
)
.run(|call| {
    let [name, command @ ..] = call.args() else {
        let message = "lock takes a lock name argument and an optional command to execute";
        return fail(exit::BAD_ARGS, message);
    };
    let (name, command) = (name.clone().into(), command.to_vec());
    let client = connect(call)?;
    let (ttl, hold, held) = (call.flag_int("ttl"), true, false);
    let job = ClientSubcommand::Lock(cluster::Lock { name, ttl, hold });
    client.run(0, job, Subcommand::Lock { command, held })
})
.flags(&[Flag::int("ttl", "seconds until a disconnected client's lock expires").default("10")]);

pub(crate) const ELECT: Command = Command::new(
    "elect <election-name> [proposal]",
    "Join or observe an election",
)
.run(elect)
.flags(&[Flag::bool_off("listen", "only observe the election").short('l')]);

/// The TTL of the lease that `etcdctl elect` holds while it campaigns or leads.
const SESSION_TTL_SECS: i64 = 60;

fn elect(call: &mut Call) -> Result<NextStep, Stop> {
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
    let (listen, held) = (call.flag_on("listen"), false);
    let job = match (proposal, listen) {
        (None, true) => ClientSubcommand::Observe(name),
        (Some(proposal), false) => ClientSubcommand::Elect(cluster::Elect {
            name,
            proposal,
            ttl: SESSION_TTL_SECS,
        }),
        (None, false) => return fail(exit::BAD_ARGS, "no proposal argument but -l not set"),
        (Some(_), true) => return fail(exit::BAD_ARGS, "proposal given but -l is set"),
    };
    client.run(0, job, Subcommand::Elect { listen, held })
}
