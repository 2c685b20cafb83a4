//! `snapshot …`: the store of a member as a file.

use super::connect::{exactly, prepare};
use crate::command::{Call, Command, Step};
use crate::output::{Stop, exit, fail};
use crate::printer::Subcommand;
use crate::restore::{RESTORE_FLAGS, restore};
use crate::utl::status;
use quorum_cluster::{self as cluster, ClientSubcommand};

pub(crate) const SNAPSHOT: Command = Command::new("snapshot <subcommand>", "Manage snapshot files")
    .sub(&[
        Command::new("save <filename>", "Save a snapshot of one member to a file").run(save),
        Command::new(
            "restore <filename> [options]",
            "Restore a snapshot to a data directory",
        )
        .run(|call| {
            deprecated(call, "restore");
            restore(call)
        })
        .flags(RESTORE_FLAGS),
        Command::new("status <filename>", "Print a snapshot file's status").run(|call| {
            deprecated(call, "status");
            status(call)
        }),
    ]);

/// Prints that etcdutl replaces this command.
fn deprecated(call: &mut Call, command: &str) {
    let line = format!("Deprecated: Use `etcdutl snapshot {command}` instead.\n");
    call.out.error(&line);
}

fn save(call: &mut Call) -> Result<Step, Stop> {
    let [path] = exactly(call, "snapshot save expects one argument")?;
    let client = prepare(call)?;
    if client.endpoints.len() != 1 {
        let all = client.endpoints.join(" ");
        let message =
            format!("snapshot must be requested to one selected node, not multiple [{all}]");
        return fail(exit::INTERRUPTED, message);
    }
    // etcdctl first writes to a temporary file, which gets its name in the end.
    let part = format!("{path}.part");
    if let Some(why) = call.env.obstacle(&part) {
        let why = why.to_lowercase();
        let message = format!("could not open {part} (open {part}: {why})");
        return fail(exit::INTERRUPTED, message);
    }
    let obstacle = match call.env.is_directory(&path) {
        _ if path.is_empty() => Some("no such file or directory"),
        true => Some("file exists"),
        false => None,
    };
    let job = match call.values.given("command-timeout") {
        true => ClientSubcommand::Call(cluster::Call::Snapshot),
        false => ClientSubcommand::Patient(cluster::Call::Snapshot),
    };
    let limit = call.span("command-timeout");
    client.run(limit, job, Subcommand::Save { path, obstacle })
}
