//! `etcdutl`: works on snapshots, and on the files of a member that is not running.

use super::command::{Call, Command, Step};
use super::flags::{Flag, WRITE_OUT};
use super::output::{Stop, exit, fail};
use super::restore::{RESTORE_FLAGS, restore};
use super::show::saved;
use super::version::VERSION;

pub(crate) static ROOT: Command =
    Command::new("etcdutl", "An administrative command line tool for etcd")
        .persistent(&[WRITE_OUT])
        .sub(&[
            Command::new("defrag", "Defragment a database to reclaim unused space")
                .run(|call| {
                    require_data_dir(call)?;
                    defragment(call)
                })
                .flags(&[Flag::text("data-dir", "the data directory")]),
            Command::new("snapshot <subcommand>", "Manage snapshot files").sub(&[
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
                Command::new("status <filename>", "Print a snapshot file's status").run(status),
            ]),
            Command::new("version", "Print the etcdutl version").run(|call| {
                call.out.line(&format!("etcdutl version: {VERSION}"));
                call.out.line("API version: 3.5");
                Ok(Step::Done)
            }),
        ]);

/// Defragments the database in the data directory of `--data-dir`, also for `etcdctl defrag`.
pub(crate) fn defragment(call: &mut Call) -> Result<Step, Stop> {
    let directory = call.text("data-dir").trim_end_matches('/').to_owned();
    match call.env.is_in_use(&directory) {
        Some(true) => {
            let database = format!("{directory}/member/snap/db");
            call.out.error(&format!(
                "waiting for etcd to close and release its lock on {database:?}. To defrag a running etcd instance, omit --data-dir."
            ));
            Err(Stop::Wait)
        }
        Some(false) => Ok(Step::Done),
        None => fail(
            exit::ERROR,
            format!(
                "Failed to defragment etcd data[{directory}] (open {directory}/member/snap/db: no such file or directory)"
            ),
        ),
    }
}

/// `snapshot status` of both etcdctl and etcdutl.
pub(super) fn status(call: &mut Call) -> Result<Step, Stop> {
    let [path] = call.args() else {
        let why = "snapshot status requires exactly one argument";
        return fail(exit::BAD_ARGS, why);
    };
    let path = path.clone();
    let format = call.format()?;
    if call.env.is_locked(&path) {
        // The tool waits until the process has released its lock on the database.
        return Err(Stop::Wait);
    }
    let Some(file) = call.env.file(&path) else {
        let why = format!("stat {path}: no such file or directory");
        return fail(exit::ERROR, why);
    };
    saved(format, &file, &mut call.out)?;
    Ok(Step::Done)
}

/// cobra checks required flags before it runs the command.
fn require_data_dir(call: &Call) -> Result<(), Stop> {
    match call.values.given("data-dir") {
        true => Ok(()),
        false => Err(Stop::Usage("required flag(s) \"data-dir\" not set".into())),
    }
}
