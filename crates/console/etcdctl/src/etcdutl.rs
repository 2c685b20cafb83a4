//! The `etcdutl` command, which works offline on snapshot files and on the data directory of a stopped member.

use super::cobra::{check_arg_count, check_required_flags};
use super::command::{Command, Invocation, NextStep};
use super::common_commands::{COMPLETION, HELP, print_version};
use super::flags::{Flag, WRITE_OUT_FLAG};
use super::formatting::{print_file_hash, print_snapshot_status};
use super::output::{StopReason, exit, fail};
use super::responses::EMPTY_STORE_HASH;
use super::restore::{RESTORE_FLAGS, restore};
use super::snapshot_file::SnapshotFile;
use quorum_kv::LeaseId;

pub(crate) static ROOT: Command =
    Command::new("etcdutl", "An administrative command line tool for etcd")
        .with_persistent_flags(&[WRITE_OUT_FLAG])
        .with_subcommands(&[
            BACKUP,
            Command::new("defrag", "Defragment a database to reclaim unused space")
                .with_handler(|call| {
                    check_required_flags(call, &["data-dir"])?;
                    defragment(call)
                })
                .with_flags(&[DATA_DIR_FLAG]),
            Command::new("snapshot <subcommand>", "Manage snapshot files").with_subcommands(&[
                Command::new("save <filename>", "Use etcdctl snapshot save").with_handler(|call| {
                    call.out.eprintln(
                "Command \"save\" is deprecated, Use `etcdctl snapshot save` to download snapshot",
            );
                    let reason = "In order to download snapshot use: `etcdctl snapshot save ...`";
                    fail(exit::BAD_ARGS, reason)
                }),
                Command::new(
                    "restore <filename> --data-dir <output dir> [options]",
                    "Restore a snapshot to a data directory",
                )
                .with_handler(|call| {
                    if call.release().restore_requires_data_dir {
                        check_required_flags(call, &["data-dir"])?;
                    }
                    restore(call)
                })
                .with_flags(RESTORE_FLAGS),
                Command::new("status <filename>", "Print a snapshot file's status")
                    .with_handler(snapshot_status),
            ]),
            Command::new(
                "hashkv <filename>",
                "Print a hash of a database file's keys and their history",
            )
            .with_handler(hash_file)
            .with_flags(&[Flag::int("rev", "only up to this revision")]),
            Command::new("version", "Print the etcdutl version").with_handler(print_version),
            COMPLETION,
            MIGRATE,
            HELP,
        ]);

const DATA_DIR_FLAG: Flag = Flag::text("data-dir", "the data directory");

const BACKUP: Command = Command::new("backup", "Back up a data directory (not simulated)")
    .with_handler(|call| {
        check_required_flags(call, &["backup-dir", "data-dir"])?;
        call.not_simulated(
            "Use `etcdctl snapshot save FILE`, or copy the data directory with `cp -r`.",
        )
    })
    .with_flags(&[
        DATA_DIR_FLAG,
        Flag::text("wal-dir", "the WAL directory, if separate"),
        Flag::text("backup-dir", "the directory to create"),
        Flag::text("backup-wal-dir", "the WAL directory to create"),
        Flag::bool_on("with-v3", "include the v3 data"),
    ]);

const MIGRATE: Command = Command::new(
    "migrate",
    "Convert a data directory for another version (not simulated)",
)
.with_handler(|call| {
    check_required_flags(call, &["data-dir", "target-version"])?;
    call.not_simulated("A simulated cluster keeps the version that it was created with.")
})
.with_flags(&[
    DATA_DIR_FLAG,
    Flag::text("target-version", "the version to convert to, such as 3.5"),
    Flag::bool_off("force", "set the version even if the conversion fails"),
]);

/// Runs `defrag --data-dir` for etcdutl or etcdctl. Blocks if a running member has locked the database.
pub(crate) fn defragment(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let directory = call.flag_text("data-dir").trim_end_matches('/').to_owned();
    let database = format!("{directory}/member/snap/db");
    match call.env.is_data_dir_locked(&directory) {
        Some(true) => {
            let advice = call.release().online_defrag_advice;
            call.out.eprintln(&format!(
                "waiting for etcd to close and release its lock on {database:?}. To defrag a running etcd instance, {advice}."
            ));
            Err(StopReason::Hang)
        }
        Some(false) => Ok(NextStep::Done),
        None => {
            let syscall = if call.release().checks_file_first {
                "stat"
            } else {
                "open"
            };
            let reason = format!("{syscall} {database}: no such file or directory");
            let message = format!("Failed to defragment etcd data[{directory}] ({reason})");
            fail(exit::ERROR, message)
        }
    }
}

/// Runs `snapshot status` for etcdctl or etcdutl.
pub(super) fn snapshot_status(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [path] = call.args() else {
        let reason = "snapshot status requires exactly one argument";
        return fail(exit::BAD_ARGS, reason);
    };
    if call.release().checks_file_first {
        find_file(call, path)?;
    }
    let format = call.output_format()?;
    let file = open_file(call, path)?;
    print_snapshot_status(call.release(), format, &file, &mut call.out)?;
    Ok(NextStep::Done)
}

fn hash_file(call: &mut Invocation) -> Result<NextStep, StopReason> {
    check_arg_count(call, 1)?;
    let format = call.output_format()?;
    let store = open_file(call, &call.args()[0])?.store();
    if store.iter().any(|kv| kv.lease != LeaseId::NONE) {
        call.out.eprintln("panic: no lessor to attach lease");
        call.out.hint(
            "the real etcdutl also crashes if a key has a lease. Use `etcdctl endpoint hashkv`.",
        );
        return Err(StopReason::Exit(2));
    }
    let revision = match call.flag_int("rev") {
        0 => store.revision().0.cast_signed(),
        revision => revision,
    };
    let result = store.hash_kv(revision).or_else(|reason| {
        // No server is involved, so the error lacks the server's prefix.
        fail(
            exit::ERROR,
            reason.to_string().trim_start_matches("etcdserver: "),
        )
    })?;
    let hash = result.hash ^ EMPTY_STORE_HASH;
    print_file_hash(
        format,
        hash,
        revision,
        result.compact_revision,
        &mut call.out,
    )?;
    Ok(NextStep::Done)
}

/// Opens a snapshot or a member's database file. Like the real tool, blocks while a member has locked it.
fn open_file(call: &Invocation, path: &str) -> Result<SnapshotFile, StopReason> {
    if call.env.is_db_locked(path) {
        return Err(StopReason::Hang);
    }
    find_file(call, path)
}

fn find_file(call: &Invocation, path: &str) -> Result<SnapshotFile, StopReason> {
    let missing = || {
        fail(
            exit::ERROR,
            format!("stat {path}: no such file or directory"),
        )
    };
    call.env.snapshot_file(path).map_or_else(missing, Ok)
}
