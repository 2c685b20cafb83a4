//! The file table shown in lessons, which lists a machine's snapshot backups and data directories with their keys.

use quorum_cluster::{CallResponseBody, Outcome};
use quorum_kv::Store;
use quorum_timeline::Session;
use quorum_view::inspector::keys::{clipped, escape_bytes};
use quorum_words::tr;

/// The length at which a row's list of keys is truncated.
const MAX_KEYS_CHARS: usize = 40;
/// The number of recent operations that are searched for a backup from the console.
const MAX_SCAN_OPS: usize = 200;

/// A snapshot backup or a data directory.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FileRow {
    /// The path. It is empty for a backup from the console, whose path only the shell knows.
    pub path: String,
    /// A translated label: backup, in use or not in use.
    pub status: &'static str,
    /// The keys, separated by commas, or a dash if there are none.
    pub keys: String,
    pub is_unused_directory: bool,
}

/// Returns the backups, then the data directories. Empty unless the cluster is on one machine and has a backup.
pub fn file_rows(session: &Session) -> Vec<FileRow> {
    let world = session.world();
    if world.members().any(|member| member.machine().0 > 1) {
        return Vec::new();
    }
    let mut recent = session.operations().iter().rev().take(MAX_SCAN_OPS);
    let from_console = recent.find_map(|operation| match &operation.returned {
        Some((_, Outcome::Answered(response))) => match &response.body {
            CallResponseBody::Snapshot(content) => Some(("", content)),
            _ => None,
        },
        _ => None,
    });
    let mut rows = Vec::new();
    for (path, content) in world.saved_snapshots().chain(from_console) {
        rows.extend(
            Store::restore(content).map(|store| row(path, tr!("lesson.file-backup"), &store)),
        );
    }
    if rows.is_empty() {
        return rows;
    }
    for (path, is_in_use, directory) in world.data_dirs() {
        let status = if is_in_use {
            tr!("lesson.file-in-use")
        } else {
            tr!("lesson.file-unused")
        };
        let store = directory.store(world.options());
        // `start-kubeadm` leaves behind the member's first directory, which the student has never seen.
        if is_in_use || directory.is_restored() || store.iter().next().is_some() {
            rows.push(FileRow {
                is_unused_directory: !is_in_use,
                ..row(&path, status, &store)
            });
        }
    }
    rows
}

fn row(path: &str, status: &'static str, store: &Store) -> FileRow {
    let pairs = store.iter().take(MAX_KEYS_CHARS);
    let keys: Vec<String> = pairs.map(|pair| escape_bytes(&pair.key)).collect();
    FileRow {
        path: path.to_owned(),
        status,
        is_unused_directory: false,
        keys: if keys.is_empty() {
            "–".to_owned()
        } else {
            clipped(&keys.join(", "), MAX_KEYS_CHARS)
        },
    }
}
