//! The simulated file system: files that commands have created, members' data directories, and system files.

use super::{Env, FsEntry};
use crate::manifests::MANIFEST_DIRECTORY;
use crate::paths::{self, HOME, STANDARD_DIRS, absolute, is_within, split_parent};
use crate::pki::Pem;
use crate::snapshot_file::SnapshotFile;
use quorum_base::CollectByInsert;
use quorum_cluster::Directory;
use std::collections::BTreeMap;

/// Linux's limit on the length of a path, in bytes with its terminating null. It also bounds the depth of directories.
const PATH_MAX: usize = 4096;

/// Returns the absolute path of the directory that holds the files of the data directory `name`. This is its
/// subdirectory `member`, unless that was renamed: the name is then the new path with a trailing slash.
pub(crate) fn member_directory(name: &str) -> String {
    if name.ends_with('/') {
        absolute(name)
    } else {
        absolute(&format!("{name}/member"))
    }
}

impl Env {
    /// Returns the absolute path of the working directory.
    pub(crate) fn working_directory(&self) -> &str {
        self.directory.as_deref().unwrap_or(HOME)
    }

    /// Returns the normalized absolute form of `path`, which may be relative to the working directory.
    pub(crate) fn resolve(&self, path: &str) -> String {
        paths::join(self.working_directory(), path)
    }

    /// Returns the certificates and keys that kubeadm created, with their paths. They are read-only.
    pub(crate) fn original_pems(&self) -> impl Iterator<Item = (String, Pem)> {
        let all = self.is_control_plane().then(Pem::all).into_iter().flatten();
        all.map(|pem| (pem.original_path(), pem))
    }

    /// Returns the certificate or key at `path`, if there is one.
    pub(crate) fn pem_file(&self, path: &str) -> Option<Pem> {
        let path = self.resolve(path);
        match self.files.get(&path) {
            Some(FsEntry::Pem(pem)) => Some(*pem),
            _ => Some(self.original_pems().find(|(at, _)| *at == path)?.1),
        }
    }

    /// Reads `path` for a [`ReadPem`](crate::pki::ReadPem) function. Errors call the file `name`.
    pub(crate) fn read_pem(&self, path: &str, name: &str) -> Result<Option<Pem>, String> {
        if !self.path_exists(path) {
            Err(format!("open {name}: no such file or directory"))
        } else if self.is_directory(path) {
            Err(format!("read {name}: is a directory"))
        } else {
            Ok(self.pem_file(path))
        }
    }

    /// Returns the snapshot file or the member's database file (`member/snap/db`) at `path`, if there is one.
    pub(crate) fn snapshot_file(&self, path: &str) -> Option<SnapshotFile> {
        if let Some(FsEntry::Snapshot(file)) = self.files.get(&self.resolve(path)) {
            return Some(file.clone());
        }
        let (_, _, data) = self.find_data_dir_by_db(path)?;
        let records = self.membership_record_count(data.owner.member);
        let content = data.store(self.world_copy.as_ref()?.options()).save();
        Some(SnapshotFile::new(content, records, false))
    }

    /// Returns all etcd data directories, as `(name in the simulation, whether a process has locked it, contents)`.
    pub(super) fn data_dirs(&self) -> Vec<(String, bool, Directory)> {
        let world = self.world_copy.as_ref();
        world.map_or(Vec::new(), |world| world.data_dirs())
    }

    /// Finds the data directory whose database file (`member/snap/db`) is at `path`. Returns the directory as
    /// `(name, whether a process has locked it, contents)`.
    fn find_data_dir_by_db(&self, path: &str) -> Option<(String, bool, Directory)> {
        let member = self.resolve(path).strip_suffix("/snap/db")?.to_owned();
        let mut all = self.data_dirs().into_iter();
        all.find(|(name, ..)| member_directory(name) == member)
    }

    fn find_data_dir(&self, path: &str) -> Option<(String, bool, Directory)> {
        self.find_data_dir_by_db(&format!("{}/member/snap/db", self.resolve(path)))
    }

    /// Returns whether `path` is a database file that a running member has locked.
    pub(crate) fn is_db_locked(&self, path: &str) -> bool {
        self.find_data_dir_by_db(path)
            .is_some_and(|(_, in_use, _)| in_use)
    }

    /// Returns whether a running member has locked the data directory, or `None` if the directory doesn't exist.
    pub(crate) fn is_data_dir_locked(&self, directory: &str) -> Option<bool> {
        self.find_data_dir(directory).map(|(_, in_use, _)| in_use)
    }

    /// Returns whether the simulation has a data directory called `name`.
    pub(crate) fn has_data_dir(&self, name: &str) -> bool {
        self.find_data_dir(&absolute(name)).is_some()
    }

    /// Returns the name that identifies the data directory at `path` in the simulation. An existing directory keeps its
    /// name. A new one is named by its path: relative to the home directory if it is inside it, and absolute otherwise.
    pub(crate) fn data_dir_name(&self, path: &str) -> String {
        if let Some((name, ..)) = self.find_data_dir(path) {
            return name;
        }
        let path = self.resolve(path);
        let relative = path.strip_prefix(&format!("{HOME}/"));
        relative.map_or(path.clone(), str::to_owned)
    }

    /// Returns the name of the data directory whose files are in the absolute path `member`. This is the inverse of
    /// [`member_directory`].
    pub(crate) fn data_dir_with_files_in(&self, member: &str) -> String {
        match split_parent(member) {
            (data_dir, "member") => self.data_dir_name(data_dir),
            _ => format!("{member}/"),
        }
    }

    /// Returns whether the data directory `name` exists, and no member has been started on it since it was created.
    pub(crate) fn is_new_data_dir(&self, name: &str) -> bool {
        let world = self.world_copy.as_ref();
        self.has_data_dir(name) && world.is_some_and(|world| world.data_dir_holder(name).is_none())
    }

    /// Returns whether the data in the directory `name` comes from `snapshot restore`.
    pub(crate) fn is_restored_data_dir(&self, name: &str) -> bool {
        self.find_data_dir(&absolute(name))
            .is_some_and(|(.., data)| data.is_restored())
    }

    /// Returns the names of the data directories whose files are all at or below `directory`.
    pub(crate) fn data_dirs_within(&self, directory: &str) -> Vec<String> {
        let directory = self.resolve(directory);
        let names = self.data_dirs().into_iter().map(|(name, ..)| name);
        names
            .filter(|name| is_within(&member_directory(name), &directory))
            .collect()
    }

    /// Returns a map from the absolute path of every file and directory to whether it is a directory.
    pub(crate) fn all_paths(&self) -> BTreeMap<String, bool> {
        self.system_paths_with(&mut self.files.keys())
    }

    /// Returns the paths that commands have written since the last call, or `None` if any may have been removed.
    pub(crate) fn take_written_paths(&mut self) -> Option<Vec<String>> {
        self.written_paths.replace(Vec::new())
    }

    /// Returns whether the absolute `path` is a directory, or `None` if it doesn't exist. Unlike [`Env::all_paths`], this
    /// doesn't visit every file.
    pub(crate) fn lookup(&self, path: &str) -> Option<bool> {
        let first_child = self.files.range(format!("{path}/")..).next();
        let nearby = self
            .files
            .get_key_value(path)
            .into_iter()
            .chain(first_child);
        self.system_paths_with(&mut nearby.map(|(path, _)| path))
            .remove(path)
    }

    /// Returns the part of [`Env::all_paths`] that comes from the machine and the run, with the `written` paths and
    /// their parents.
    pub(crate) fn system_paths_with<'a>(
        &'a self,
        written: &mut dyn Iterator<Item = &'a String>,
    ) -> BTreeMap<String, bool> {
        let standard = STANDARD_DIRS.into_iter();
        let standard = standard.map(|path| (path.to_owned(), true));
        let certificates = self.original_pems().map(|(path, _)| (path, false));
        let manifests = self.kubelet().into_iter().flat_map(|it| &it.manifests);
        let written = written.chain(manifests.map(|file| &file.path));
        let written = written
            .filter_map(|path| Some((path.clone(), *self.files.get(path)? == FsEntry::Directory)));
        let data = self.data_dirs().into_iter().flat_map(|(name, ..)| {
            ["snap/db", "wal"].map(|file| (format!("{}/{file}", member_directory(&name)), false))
        });
        let mut tree: BTreeMap<String, bool> = standard.chain(written).collect_by_insert();
        tree.extend(certificates.chain(data));
        for path in tree.keys().cloned().collect::<Vec<_>>() {
            let mut parent = split_parent(&path).0;
            while !parent.is_empty() && tree.insert(parent.to_owned(), true).is_none() {
                parent = split_parent(parent).0;
            }
        }
        tree
    }

    pub(crate) fn path_exists(&self, path: &str) -> bool {
        !path.is_empty() && self.lookup(&self.resolve(path)).is_some()
    }

    pub(crate) fn is_directory(&self, path: &str) -> bool {
        !path.is_empty() && self.lookup(&self.resolve(path)) == Some(true)
    }

    pub(crate) fn is_empty_directory(&self, path: &str) -> bool {
        let path = self.resolve(path);
        let tree = self.all_paths();
        let inside = tree.keys().filter(|other| is_within(other, &path));
        tree.get(&path) == Some(&true) && inside.count() == 1
    }

    /// Returns why a file can't be written at `path`, such as "Is a directory", or `None` if it can.
    pub(crate) fn unwritable_reason(&self, path: &str) -> Option<&'static str> {
        let absolute = self.resolve(path);
        match (
            self.lookup(split_parent(&absolute).0),
            self.lookup(&absolute),
        ) {
            _ if absolute.len() >= PATH_MAX => Some("File name too long"),
            (None, _) => Some("No such file or directory"),
            (Some(false), _) => Some("Not a directory"),
            (_, Some(true)) => Some("Is a directory"),
            (_, None) if path.ends_with('/') => Some("Is a directory"),
            (_, Some(false)) if !self.files.contains_key(&absolute) => {
                Some("that file is read-only in this console")
            }
            _ => None,
        }
    }

    /// Returns the contents of the text file at `path`, or `None` if there is no text file.
    pub(crate) fn read_file(&self, path: &str) -> Option<String> {
        match self.files.get(&self.resolve(path)) {
            Some(FsEntry::Text(text) | FsEntry::Manifest(text)) => Some(text.clone()),
            _ => None,
        }
    }

    /// Writes a text file. If `appends` is set, appends to it like `>>`.
    pub(crate) fn write_file(&mut self, path: &str, text: &str, appends: bool) {
        let before = self.read_file(path).filter(|_| appends).unwrap_or_default();
        self.insert_file(self.resolve(path), FsEntry::Text(before + text));
    }

    /// Stores a file. A text becomes a manifest if it replaces one, or if it is in the kubelet's directory.
    fn insert_file(&mut self, path: String, entry: FsEntry) {
        let is_manifest = matches!(self.files.get(&path), Some(FsEntry::Manifest(_)))
            || self.kubelet().is_some() && is_within(&path, MANIFEST_DIRECTORY);
        let entry = match entry {
            FsEntry::Text(text) if is_manifest => FsEntry::Manifest(text),
            entry => entry,
        };
        if let Some(written) = &mut self.written_paths {
            written.push(path.clone());
        }
        self.files.insert(path, entry);
    }

    pub(crate) fn make_directory(&mut self, path: &str) {
        self.insert_file(self.resolve(path), FsEntry::Directory);
    }

    /// Copies `from` to `to`, like `cp -r`. Only user-created files, manifests, certificates and a member's database file
    /// can be copied. Returns `false` if there is nothing to copy, or if one of kubeadm's certificates would change.
    pub(crate) fn copy_path(&mut self, from: &str, to: &str) -> bool {
        let (from, to) = (self.resolve(from), self.resolve(to));
        let written = self.files.iter();
        let pems = self
            .original_pems()
            .map(|(path, pem)| (path, FsEntry::Pem(pem)));
        let pems: BTreeMap<String, FsEntry> = pems.collect_by_insert();
        let written = written
            .chain(&pems)
            .filter(|(path, _)| is_within(path, &from));
        let mut copies: Vec<(String, FsEntry)> = written
            .map(|(path, entry)| {
                (
                    absolute(&format!("{to}/{}", &path[from.len()..])),
                    entry.clone(),
                )
            })
            .collect();
        if copies.is_empty() {
            let file = self.snapshot_file(&from).map(FsEntry::Snapshot);
            copies.extend(file.map(|file| (to, file)));
        }
        let changes_pem =
            |(path, entry): &(String, FsEntry)| pems.get(path).is_some_and(|pem| pem != entry);
        if copies.is_empty() || copies.iter().any(changes_pem) {
            return false;
        }
        copies.retain(|(path, _)| !pems.contains_key(path));
        for (path, entry) in copies {
            self.insert_file(path, entry);
        }
        true
    }

    /// Recursively removes the user-created files at `path`. The parent directory remains.
    pub(crate) fn remove_path(&mut self, path: &str) {
        let path = self.resolve(path);
        self.files.retain(|other, _| !is_within(other, &path));
        self.written_paths = None;
        self.make_directory(split_parent(&path).0);
    }

    /// Returns whether both environments contain the same user-created files.
    pub(crate) fn has_same_files(&self, other: &Env) -> bool {
        self.files == other.files
    }

    /// Saves a snapshot file at `path`, replacing any existing file.
    pub(crate) fn save_snapshot(&mut self, path: &str, file: SnapshotFile) {
        self.insert_file(self.resolve(path), FsEntry::Snapshot(file));
    }
}
