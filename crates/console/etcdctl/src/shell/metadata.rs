//! The owners and modification times of files, which `ls -l` shows and `chown` changes.
//!
//! The simulated file system stores only contents. So the shell compares it before each command with what it saw last,
//! and attributes the differences to the previous command.

use crate::env::Env;
use crate::paths::{is_within, split_parent};
use crate::snapshot_file::SnapshotFile;
use quorum_base::SharedSort;
use quorum_base::calendar::{SIMULATION_START, Timestamp};
use std::collections::BTreeMap;

pub(super) const ROOT: &str = "root";

/// The end of the path of a member's database file.
pub(super) const DB_SUFFIX: &str = "/member/snap/db";

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Content {
    Directory,
    Text(String),
    Snapshot(SnapshotFile),
    /// A certificate or one of a member's files, whose changes aren't tracked.
    Other,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct FileInfo {
    pub content: Content,
    pub user: String,
    pub group: String,
    pub modified: CommandStart,
}

/// The start of a command: its time, and its number, which orders commands that start at the same simulated time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct CommandStart {
    pub time: Timestamp,
    command_number: u64,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Metadata {
    /// Every file and directory as of the last [`Metadata::refresh`], by absolute path.
    pub files: BTreeMap<String, FileInfo>,
    /// The paths in `files` that came from the machine and the run.
    system_paths: BTreeMap<String, bool>,
    previous_command: CommandStart,
}

impl Default for Metadata {
    fn default() -> Self {
        Metadata {
            files: BTreeMap::new(),
            system_paths: BTreeMap::new(),
            previous_command: CommandStart {
                time: SIMULATION_START,
                command_number: 0,
            },
        }
    }
}

impl Metadata {
    /// Records the changes to the file system since the previous command. Must be called before each command.
    pub(crate) fn refresh(&mut self, env: &mut Env) {
        let (system_paths, modified) =
            (env.system_paths_with(&mut [].iter()), self.previous_command);
        // Comparing every file each time would make a script that creates many files take quadratic time.
        let (paths, mut removed_files) = match env.take_written_paths() {
            Some(written) if system_paths == self.system_paths => {
                (env.system_paths_with(&mut written.iter()), Vec::new())
            }
            _ => {
                let paths = env.all_paths();
                let removed_files = self
                    .files
                    .extract_if(.., |path, _| !paths.contains_key(path))
                    .collect();
                (paths, removed_files)
            }
        };
        self.system_paths = system_paths;
        let mut changed_entries: Vec<String> =
            removed_files.iter().map(|(path, _)| path.clone()).collect();
        for (path, is_directory) in paths {
            let content = read_content(&path, is_directory, env);
            let known = self.files.get(&path);
            if known.is_some_and(|info| info.content == content) {
                continue;
            }
            changed_entries.extend(known.is_none().then(|| path.clone()));
            let (user, group) = known.map_or((ROOT, ROOT), |info| (&info.user, &info.group));
            // Contents that have disappeared from another path were moved, and keep their owner and time.
            let info = match removed_files
                .iter()
                .position(|(_, info)| info.content == content)
            {
                Some(index) => removed_files.remove(index).1,
                None => FileInfo {
                    content,
                    user: user.to_owned(),
                    group: group.to_owned(),
                    modified,
                },
            };
            self.files.insert(path, info);
        }
        // A directory is modified when it gains or loses an entry, but not when it moves with its entries.
        changed_entries.shared_sort();
        for path in &changed_entries {
            let parent = split_parent(path).0.to_owned();
            if changed_entries.binary_search(&parent).is_err()
                && let Some(info) = self.files.get_mut(&parent)
            {
                info.modified = modified;
            }
        }
        self.previous_command = CommandStart {
            time: env.time_of_day().unwrap_or(modified.time),
            command_number: modified.command_number + 1,
        };
    }

    /// Returns the entries of the directory at the absolute path `directory`, with their names, sorted by name.
    pub(crate) fn entries<'a>(
        &'a self,
        directory: &str,
    ) -> impl Iterator<Item = (&'a str, &'a FileInfo)> {
        self.files.iter().filter_map(move |(path, info)| {
            let (parent, name) = split_parent(path);
            (parent == directory && !name.is_empty()).then_some((name, info))
        })
    }

    /// Returns the file at the absolute path `top`, and if `is_recursive` also everything below it.
    pub(crate) fn select_mut(
        &mut self,
        top: &str,
        is_recursive: bool,
    ) -> impl Iterator<Item = &mut FileInfo> {
        self.files.iter_mut().filter_map(move |(path, info)| {
            (path == top || is_recursive && is_within(path, top)).then_some(info)
        })
    }
}

fn read_content(path: &str, is_directory: bool, env: &Env) -> Content {
    if is_directory {
        Content::Directory
    } else if let Some(text) = env.read_file(path) {
        Content::Text(text)
    } else if path.ends_with(DB_SUFFIX) {
        // Serializing every member's database before each command would be slow.
        Content::Other
    } else {
        env.snapshot_file(path)
            .map_or(Content::Other, Content::Snapshot)
    }
}
