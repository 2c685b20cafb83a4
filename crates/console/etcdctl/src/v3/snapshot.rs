//! The v3 `snapshot` commands: `save`, and `restore` and `status`, which etcdutl has taken over.

use super::connect::{client_from_flags, exact_args};
use crate::command::{Command, Invocation, NextStep};
use crate::etcdutl::snapshot_status;
use crate::output::{StopReason, exit, fail};
use crate::printer::Subcommand;
use crate::restore::{RESTORE_FLAGS, restore};
use quorum_cluster::{self as cluster, ClientSubcommand};

pub(crate) const SNAPSHOT: Command = Command::new("snapshot <subcommand>", "Manage snapshot files")
    .with_subcommands(&[
        Command::new("save <filename>", "Save a snapshot of one member to a file")
            .with_handler(save),
        Command::new(
            "restore <filename> [options]",
            "Restore a snapshot to a data directory",
        )
        .with_handler(|call| {
            warn_deprecated(call, "restore");
            restore(call)
        })
        .with_flags(RESTORE_FLAGS),
        Command::new("status <filename>", "Print a snapshot file's status").with_handler(|call| {
            warn_deprecated(call, "status");
            snapshot_status(call)
        }),
    ]);

/// Warns that `etcdctl snapshot <command>` is deprecated in favor of etcdutl.
fn warn_deprecated(call: &mut Invocation, command: &str) {
    let line = format!("Deprecated: Use `etcdutl snapshot {command}` instead.\n");
    call.out.eprintln(&line);
}

fn save(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [path] = exact_args(call, call.release().snapshot_save_args_error)?;
    let client = client_from_flags(call)?;
    if client.endpoints.len() != 1 {
        let all = client.endpoints.join(" ");
        let message =
            format!("snapshot must be requested to one selected node, not multiple [{all}]");
        return fail(exit::INTERRUPTED, message);
    }
    // etcdctl writes to a temporary `.part` file and then renames it.
    let part = format!("{path}.part");
    if let Some(reason) = call.env.unwritable_reason(&part) {
        let reason = reason.to_lowercase();
        let message = format!("could not open {part} (open {part}: {reason})");
        return fail(exit::INTERRUPTED, message);
    }
    let rename_error = if path.is_empty() {
        Some("no such file or directory")
    } else {
        call.env.is_directory(&path).then_some("file exists")
    };
    let job = if call.parsed.has_flag("command-timeout") {
        ClientSubcommand::Call(cluster::Call::Snapshot)
    } else {
        ClientSubcommand::Patient(cluster::Call::Snapshot)
    };
    let timeout = call.flag_micros("command-timeout");
    let subcommand = Subcommand::SnapshotSave { path, rename_error };
    client.into_run_step(timeout, job, subcommand)
}
