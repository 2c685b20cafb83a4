//! The `etcdutl` command, which works offline on snapshot files and on the data directory of a stopped member.

use super::command::{Command, Invocation, NextStep};
use super::flags::{Flag, WRITE_OUT_FLAG};
use super::formatting::print_snapshot_status;
use super::output::{StopReason, exit, fail};
use super::restore::{RESTORE_FLAGS, restore};
use super::version::ETCD_VERSION;

pub(crate) static ROOT: Command =
    Command::new("etcdutl", "An administrative command line tool for etcd")
        .with_persistent_flags(&[WRITE_OUT_FLAG])
        .with_subcommands(&[
            Command::new("defrag", "Defragment a database to reclaim unused space")
                .with_handler(|call| {
                    check_data_dir_flag(call)?;
                    defragment(call)
                })
                .with_flags(&[Flag::text("data-dir", "the data directory")]),
            Command::new("snapshot <subcommand>", "Manage snapshot files").with_subcommands(&[
                Command::new("save <filename>", "Use etcdctl snapshot save").with_handler(|call| {
                    call.out.eprintln(
                "Command \"save\" is deprecated, Use `etcdctl snapshot save` to download snapshot",
            );
                    let why = "In order to download snapshot use: `etcdctl snapshot save ...`";
                    fail(exit::BAD_ARGS, why)
                }),
                Command::new(
                    "restore <filename> --data-dir <output dir> [options]",
                    "Restore a snapshot to a data directory",
                )
                .with_handler(|call| {
                    check_data_dir_flag(call)?;
                    restore(call)
                })
                .with_flags(RESTORE_FLAGS),
                Command::new("status <filename>", "Print a snapshot file's status")
                    .with_handler(snapshot_status),
            ]),
            Command::new("version", "Print the etcdutl version").with_handler(|call| {
                call.out
                    .println(&format!("etcdutl version: {ETCD_VERSION}"));
                call.out.println("API version: 3.5");
                Ok(NextStep::Done)
            }),
        ]);

/// Runs `defrag --data-dir` for etcdutl or etcdctl. Blocks if a running member has locked the database.
pub(crate) fn defragment(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let directory = call.flag_text("data-dir").trim_end_matches('/').to_owned();
    let database = format!("{directory}/member/snap/db");
    match call.env.is_data_dir_locked(&directory) {
        Some(true) => {
            call.out.eprintln(&format!(
                "waiting for etcd to close and release its lock on {database:?}. To defrag a running etcd instance, omit --data-dir."
            ));
            Err(StopReason::Hang)
        }
        Some(false) => Ok(NextStep::Done),
        None => {
            let why = format!("open {database}: no such file or directory");
            let message = format!("Failed to defragment etcd data[{directory}] ({why})");
            fail(exit::ERROR, message)
        }
    }
}

/// Runs `snapshot status` for etcdctl or etcdutl.
pub(super) fn snapshot_status(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [path] = call.args() else {
        let why = "snapshot status requires exactly one argument";
        return fail(exit::BAD_ARGS, why);
    };
    let path = path.clone();
    let format = call.output_format()?;
    if call.env.is_db_locked(&path) {
        // The real tool blocks until the member releases its lock on the database.
        return Err(StopReason::Hang);
    }
    let Some(file) = call.env.snapshot_file(&path) else {
        let why = format!("stat {path}: no such file or directory");
        return fail(exit::ERROR, why);
    };
    print_snapshot_status(format, &file, &mut call.out)?;
    Ok(NextStep::Done)
}

/// Fails with cobra's "required flag" error if `--data-dir` is missing.
fn check_data_dir_flag(call: &Invocation) -> Result<(), StopReason> {
    if call.parsed.has_flag("data-dir") {
        Ok(())
    } else {
        Err(StopReason::Usage(
            "required flag(s) \"data-dir\" not set".into(),
        ))
    }
}
