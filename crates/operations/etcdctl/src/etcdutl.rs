//! The `etcdutl` command, which works offline on snapshot files and on the data directory of a stopped member.

use super::command::{Call, Command, NextStep};
use super::flags::{Flag, WRITE_OUT};
use super::formatting::print_snapshot_status;
use super::output::{Stop, exit, fail};
use super::restore::{RESTORE_FLAGS, restore};
use super::version::VERSION;

pub(crate) static ROOT: Command =
    Command::new("etcdutl", "An administrative command line tool for etcd")
        .persistent_flags(&[WRITE_OUT])
        .subcommands(&[
            Command::new("defrag", "Defragment a database to reclaim unused space")
                .run(|call| {
                    require_data_dir(call)?;
                    defragment(call)
                })
                .flags(&[Flag::text("data-dir", "the data directory")]),
            Command::new("snapshot <subcommand>", "Manage snapshot files").subcommands(&[
                Command::new("save <filename>", "Use etcdctl snapshot save").run(|call| {
                    call.out.error(
                "Command \"save\" is deprecated, Use `etcdctl snapshot save` to download snapshot",
            );
                    let why = "In order to download snapshot use: `etcdctl snapshot save ...`";
                    fail(exit::BAD_ARGS, why)
                }),
                Command::new(
                    "restore <filename> --data-dir <output dir> [options]",
                    "Restore a snapshot to a data directory",
                )
                .run(|call| {
                    require_data_dir(call)?;
                    restore(call)
                })
                .flags(RESTORE_FLAGS),
                Command::new("status <filename>", "Print a snapshot file's status")
                    .run(snapshot_status),
            ]),
            Command::new("version", "Print the etcdutl version").run(|call| {
                call.out.line(&format!("etcdutl version: {VERSION}"));
                call.out.line("API version: 3.5");
                Ok(NextStep::Done)
            }),
        ]);

/// Runs `defrag --data-dir` for etcdutl or etcdctl. Blocks if a running member has locked the database.
pub(crate) fn defragment(call: &mut Call) -> Result<NextStep, Stop> {
    let directory = call.flag_text("data-dir").trim_end_matches('/').to_owned();
    let database = format!("{directory}/member/snap/db");
    match call.env.is_data_dir_locked(&directory) {
        Some(true) => {
            call.out.error(&format!(
                "waiting for etcd to close and release its lock on {database:?}. To defrag a running etcd instance, omit --data-dir."
            ));
            Err(Stop::Hang)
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
pub(super) fn snapshot_status(call: &mut Call) -> Result<NextStep, Stop> {
    let [path] = call.args() else {
        let why = "snapshot status requires exactly one argument";
        return fail(exit::BAD_ARGS, why);
    };
    let path = path.clone();
    let format = call.output_format()?;
    if call.env.is_db_locked(&path) {
        // The real tool blocks until the member releases its lock on the database.
        return Err(Stop::Hang);
    }
    let Some(file) = call.env.snapshot_file(&path) else {
        let why = format!("stat {path}: no such file or directory");
        return fail(exit::ERROR, why);
    };
    print_snapshot_status(format, &file, &mut call.out)?;
    Ok(NextStep::Done)
}

/// Fails with cobra's "required flag" error if `--data-dir` is missing.
fn require_data_dir(call: &Call) -> Result<(), Stop> {
    if call.parsed.has_flag("data-dir") {
        Ok(())
    } else {
        Err(Stop::Usage("required flag(s) \"data-dir\" not set".into()))
    }
}
