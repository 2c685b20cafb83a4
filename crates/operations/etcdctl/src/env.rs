//! The environment of commands: variables, and files that they have saved.

use super::manifest::{self, render_manifest};
use super::paths::{self, HOME, STANDARD_DIRS, absolute, is_within, split_parent};
use super::snapshot_file::SavedFile;
use quorum_base::CollectByInsert;
use quorum_base::calendar::{SIMULATION_START, Timestamp};
use quorum_cluster::{Directory, Member, World, WorldOptions};
use quorum_raft::NodeId;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The variable that names the member in whose container a command runs, unless the console talks to that one anyway.
pub(crate) const CONTAINER_ENV_VAR: &str = "QUORUM_CONTAINER";

/// The environment variables and files that commands see.
#[derive(Clone, Default, Debug)]
pub struct Env {
    pub(crate) variables: Variables,
    /// What commands have written, by its absolute path.
    files: BTreeMap<String, FsEntry>,
    /// The member to talk to by default, as `host:parse_port`; `None` for etcdctl's own default.
    endpoint: Option<String>,
    /// Whether `world` is no longer renewed, as for a command that a watch starts.
    is_clock_stale: bool,
    /// The cluster as it was when commands last looked at it.
    world: Option<Arc<World>>,
    /// How many records the database of each member has for the members of the cluster, by the member's id.
    member_record_counts: BTreeMap<u64, u64>,
}

/// Two are the same if commands see the same variables and files.
impl PartialEq for Env {
    fn eq(&self, other: &Env) -> bool {
        let visible = |env: &Env| {
            let data = env.data_dirs().into_iter();
            let data: Vec<_> = data
                .map(|(name, in_use, data)| (name, in_use, data.owner))
                .collect();
            (data, env.is_control_plane(), env.cert_days_left())
        };
        self.variables == other.variables
            && self.files == other.files
            && self.endpoint == other.endpoint
            && self.member_record_counts == other.member_record_counts
            && visible(self) == visible(other)
    }
}

impl Eq for Env {}

/// What commands can make on a disk, besides data directories.
#[derive(Clone, PartialEq, Eq, Debug)]
enum FsEntry {
    Directory,
    Text(String),
    Snapshot(SavedFile),
}

/// Variables by their names.
pub(crate) type Variables = BTreeMap<String, Variable>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Variable {
    value: String,
    /// Whether programs see it, not only the shell.
    exported: bool,
    /// Whether a flag may override it. Otherwise etcdctl refuses to run if a flag and its variable
    /// are both set.
    is_overridable: bool,
}

impl Env {
    /// The value of an exported variable. `None` also if it is empty: Go's `os.Getenv` does not
    /// tell the difference.
    pub(crate) fn getenv(&self, name: &str) -> Option<&str> {
        let variable = self.variables.get(name).filter(|v| v.exported)?;
        (!variable.value.is_empty()).then_some(&variable.value)
    }

    /// The value of a variable, exported or not.
    pub(crate) fn shell_var(&self, name: &str) -> Option<&str> {
        Some(&self.variables.get(name)?.value)
    }

    pub(crate) fn is_overridable(&self, name: &str) -> bool {
        self.variables.get(name).is_some_and(|v| v.is_overridable)
    }

    /// Sets the member, as `host:parse_port`, that commands talk to unless a flag or a variable names
    /// another.
    pub fn set_endpoint(&mut self, endpoint: Option<String>) {
        self.endpoint = endpoint;
    }

    /// The member that commands talk to by default, as `host:parse_port`; `None` for etcdctl's own default.
    pub(crate) fn default_endpoint(&self) -> Option<&str> {
        let container = self.getenv(CONTAINER_ENV_VAR);
        let inside = container.and_then(|name| self.members().find(|member| member.name() == name));
        inside.and_then(client_address).or(self.endpoint.as_deref())
    }

    /// Sets an exported variable.
    pub fn export(&mut self, name: &str, value: &str) {
        self.set_var(name, value, true, false);
    }

    /// Sets an exported variable that a flag may override. (Normally etcdctl refuses to run if both
    /// are set.)
    pub fn export_default(&mut self, name: &str, value: &str) {
        self.set_var(name, value, true, true);
    }

    /// Sets a variable as `NAME=value` does: it stays exported if it was.
    pub(crate) fn assign(&mut self, name: &str, value: &str) {
        let exported = self.variables.get(name).is_some_and(|v| v.exported);
        self.set_var(name, value, exported, false);
    }

    pub fn unset(&mut self, name: &str) {
        self.variables.remove(name);
    }

    fn set_var(&mut self, name: &str, value: &str, exported: bool, is_overridable: bool) {
        let variable = Variable {
            value: value.to_owned(),
            exported,
            is_overridable,
        };
        self.variables.insert(name.to_owned(), variable);
    }

    /// Removes what a new shell does not inherit: the variables that are not exported, or all of
    /// them.
    pub(crate) fn clear_uninherited_vars(&mut self, all: bool) {
        self.variables.retain(|_, v| v.exported && !all);
    }

    /// The names and values that `export` lists.
    pub(crate) fn exported_vars(&self) -> impl Iterator<Item = (&str, &str)> {
        let exported = self.variables.iter().filter(|(_, v)| v.exported);
        exported.map(|(name, v)| (name.as_str(), v.value.as_str()))
    }

    /// A snapshot file, or the database file in a member's data directory.
    pub(crate) fn snapshot_file(&self, path: &str) -> Option<SavedFile> {
        if let Some(FsEntry::Snapshot(file)) = self.files.get(&absolute(path)) {
            return Some(file.clone());
        }
        let (_, _, data) = self.find_data_dir_by_db(path)?;
        let records = self.member_record_count(data.owner.member);
        let content = data.store(self.world.as_ref()?.options()).save();
        Some(SavedFile::new(content, records, false))
    }

    /// Updates what commands can see of the world: data directories and certificates.
    pub fn sync_with(&mut self, world: &World) {
        self.world = Some(Arc::new(world.clone()));
        let running = world.members().filter_map(|member| {
            let membership = member.server()?.membership();
            Some((member.data_dir_owner().member, membership.record_count()))
        });
        // A member that has stopped keeps its last number, since its files do not change.
        self.member_record_counts.extend(running);
    }

    /// The options of the cluster, if it has a shop.
    pub(crate) fn kubernetes_options(&self) -> Option<&WorldOptions> {
        let world = self.world.as_ref().filter(|world| world.has_kubernetes())?;
        Some(world.options())
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = &Member> {
        self.world.iter().flat_map(|world| world.members())
    }

    /// Whether this is the control plane of a Kubernetes cluster that kubeadm has set up, with its certificates.
    pub(crate) fn is_control_plane(&self) -> bool {
        self.members().any(uses_tls)
    }

    /// The machine of the member that commands talk to by default. `kubeadm` renews its certificates.
    pub(crate) fn current_machine(&self) -> NodeId {
        let endpoint = self.default_endpoint();
        let is_default = |member: &&Member| client_address(member) == endpoint;
        self.members()
            .find(is_default)
            .map_or(NodeId(1), Member::machine)
    }

    /// The member that runs on a machine, or ran there last.
    pub(crate) fn member_on_machine(&self, machine: NodeId) -> Option<&Member> {
        self.world.as_ref()?.member_on_machine(machine)
    }

    /// A copy for a command that starts long after the last look at the world, so that it tells no time of the past.
    pub(crate) fn without_clock(&self) -> Env {
        Env {
            is_clock_stale: true,
            ..self.clone()
        }
    }

    /// What the clock of this machine shows; `None` if that is not known.
    pub(crate) fn time_of_day(&self) -> Option<Timestamp> {
        let elapsed = self.world.as_ref().map_or(0, |world| {
            let member = world.member_on_machine(self.current_machine());
            member.map_or(world.now().0, |member| member.clock().read(world.now()))
        });
        (!self.is_clock_stale).then(|| SIMULATION_START.saturating_add_unsigned(elapsed))
    }

    /// Whether the certificates of a machine have expired.
    pub(crate) fn has_expired_certs(&self, machine: NodeId) -> bool {
        let world = self.world.as_ref();
        world.is_some_and(|world| world.has_expired_certificates(machine))
    }

    /// The manifest of etcd on this machine, in a Kubernetes cluster.
    fn etcd_manifest(&self) -> Option<String> {
        let world = self.world.as_ref().filter(|_| self.is_control_plane())?;
        render_manifest(world, self.current_machine())
    }

    /// How many records the database of a member has for the members of the cluster.
    pub(crate) fn member_record_count(&self, member: u64) -> u64 {
        // A member that has never run has a record for itself, but none for the version of the
        // cluster.
        self.member_record_counts.get(&member).copied().unwrap_or(1)
    }

    /// The members that listen for clients at the port of this endpoint.
    fn members_listening_at(&self, endpoint: &str) -> impl Iterator<Item = &Member> {
        let port = |url: &str| {
            url.trim_end_matches('/')
                .rsplit(':')
                .next()
                .map(str::to_owned)
        };
        let wanted = port(endpoint);
        self.members()
            .filter(move |member| port(member.client_url()) == wanted)
    }

    /// Whether a client that connects to this endpoint with TLS finds that the server's certificate has expired.
    pub(crate) fn has_expired_certs_at(&self, endpoint: &str) -> bool {
        let is_plain = endpoint.to_ascii_lowercase().starts_with("http://");
        let mut listeners = self.members_listening_at(endpoint);
        !is_plain && listeners.any(|member| self.has_expired_certs(member.machine()))
    }

    /// Whether a process listens at this endpoint that ends connections without TLS.
    pub(crate) fn requires_tls_at(&self, endpoint: &str) -> bool {
        let mut listeners = self.members_listening_at(endpoint);
        listeners.any(|member| uses_tls(member) && member.server().is_some())
    }

    /// How many days are left of the year for which kubeadm makes certificates. The first day is not over.
    pub(crate) fn cert_days_left(&self) -> u64 {
        let now = self.world.as_ref().map_or(0, |world| world.now().0);
        364_u64.saturating_sub(now / 86_400_000_000)
    }

    /// The data directories: how the cluster calls each, whether a process has locked it, and its contents.
    fn data_dirs(&self) -> Vec<(String, bool, Directory)> {
        let world = self.world.as_ref();
        world.map_or(Vec::new(), |world| world.data_dirs())
    }

    /// The data directory whose `member/snap/db` this is.
    fn find_data_dir_by_db(&self, path: &str) -> Option<(String, bool, Directory)> {
        self.find_data_dir(absolute(path).strip_suffix("/member/snap/db")?)
    }

    fn find_data_dir(&self, path: &str) -> Option<(String, bool, Directory)> {
        let path = absolute(path);
        let mut all = self.data_dirs().into_iter();
        all.find(|(name, ..)| absolute(name) == path)
    }

    /// Whether a path names a database that a process has locked.
    pub(crate) fn is_db_locked(&self, path: &str) -> bool {
        self.find_data_dir_by_db(path)
            .is_some_and(|(_, in_use, _)| in_use)
    }

    /// Whether a process has locked the database in a data directory; `None` if there is no such directory.
    pub(crate) fn is_data_dir_locked(&self, directory: &str) -> Option<bool> {
        self.find_data_dir(directory).map(|(_, in_use, _)| in_use)
    }

    /// How the cluster calls a data directory with this path, also if there is none yet.
    pub(crate) fn data_dir_name(&self, path: &str) -> String {
        if let Some((name, ..)) = self.find_data_dir(path) {
            return name;
        }
        let path = absolute(path);
        let relative = path.strip_prefix(&format!("{HOME}/"));
        relative.map_or(path.clone(), str::to_owned)
    }

    /// The names of the data directories that are this directory, or in it.
    pub(crate) fn data_dirs_within(&self, directory: &str) -> Vec<String> {
        let directory = absolute(directory);
        let names = self.data_dirs().into_iter().map(|(name, ..)| name);
        names
            .filter(|name| is_within(&absolute(name), &directory))
            .collect()
    }

    /// All files and directories by their absolute paths, and whether each is a directory.
    pub(crate) fn file_tree(&self) -> BTreeMap<String, bool> {
        let standard = STANDARD_DIRS
            .into_iter()
            .map(|path| (path.to_owned(), true));
        let certificates = paths::certificate_files().filter(|_| self.is_control_plane());
        let written = self.files.iter();
        let written = written.map(|(path, entry)| (path.clone(), *entry == FsEntry::Directory));
        let data = self.data_dirs().into_iter().flat_map(|(name, ..)| {
            ["snap/db", "wal"].map(|file| (format!("{}/member/{file}", absolute(&name)), false))
        });
        let mut tree: BTreeMap<String, bool> = standard.chain(written).collect_by_insert();
        tree.extend(certificates.map(|path| (path, false)).chain(data));
        let manifest = self.etcd_manifest();
        tree.extend(manifest.map(|_| (manifest::PATH.to_owned(), false)));
        for path in tree.keys().cloned().collect::<Vec<_>>() {
            let mut parent = split_parent(&path).0;
            while !parent.is_empty() && tree.insert(parent.to_owned(), true).is_none() {
                parent = split_parent(parent).0;
            }
        }
        tree
    }

    /// Whether there is a file or directory with this path.
    pub(crate) fn path_exists(&self, path: &str) -> bool {
        self.file_tree().contains_key(&absolute(path))
    }

    pub(crate) fn is_directory(&self, path: &str) -> bool {
        self.file_tree().get(&absolute(path)) == Some(&true)
    }

    /// Whether this is a directory without anything in it.
    pub(crate) fn is_empty_directory(&self, path: &str) -> bool {
        let path = absolute(path);
        let tree = self.file_tree();
        let inside = tree.keys().filter(|other| is_within(other, &path));
        tree.get(&path) == Some(&true) && inside.count() == 1
    }

    /// Why no file can be written to this path, in the words of Linux; `None` if one can.
    pub(crate) fn write_error(&self, path: &str) -> Option<&'static str> {
        let (tree, absolute) = (self.file_tree(), absolute(path));
        match (tree.get(split_parent(&absolute).0), tree.get(&absolute)) {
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

    /// The content of a text file.
    pub(crate) fn read_file(&self, path: &str) -> Option<String> {
        match self.files.get(&absolute(path)) {
            Some(FsEntry::Text(text)) => Some(text.clone()),
            None if absolute(path) == manifest::PATH => self.etcd_manifest(),
            _ => None,
        }
    }

    /// Writes a text file. `appends`: keeps what is there, as `>>` does.
    pub(crate) fn write_file(&mut self, path: &str, text: &str, appends: bool) {
        let before = self.read_file(path).filter(|_| appends).unwrap_or_default();
        let text = before + text;
        self.files.insert(absolute(path), FsEntry::Text(text));
    }

    pub(crate) fn make_directory(&mut self, path: &str) {
        self.files.insert(absolute(path), FsEntry::Directory);
    }

    /// Copies what commands have written to this path, and what is in it, or the database of a member. Returns whether
    /// there is any of that.
    pub(crate) fn copy_path(&mut self, from: &str, to: &str) -> bool {
        let (from, to) = (absolute(from), absolute(to));
        let written = self.files.iter();
        let written = written.filter(|(path, _)| is_within(path, &from));
        let mut copies: Vec<(String, FsEntry)> = written
            .map(|(path, entry)| (to.clone() + &path[from.len()..], entry.clone()))
            .collect();
        if copies.is_empty() {
            let file = self.snapshot_file(&from).map(FsEntry::Snapshot);
            copies.extend(file.map(|file| (to, file)));
        }
        let found = !copies.is_empty();
        self.files.extend(copies);
        found
    }

    /// Removes what commands have written to this path, and what is in it. The directory around it stays.
    pub(crate) fn remove_path(&mut self, path: &str) {
        let path = absolute(path);
        self.files.retain(|other, _| !is_within(other, &path));
        self.make_directory(split_parent(&path).0);
    }

    /// Whether commands have written the same files in both.
    pub(crate) fn has_same_files(&self, other: &Env) -> bool {
        self.files == other.files
    }

    /// Saves a snapshot file. It replaces a file with the same path.
    pub fn save_snapshot(&mut self, path: &str, file: SavedFile) {
        self.files.insert(absolute(path), FsEntry::Snapshot(file));
    }
}

/// Where a member listens for clients, as `host:parse_port`.
fn client_address(member: &Member) -> Option<&str> {
    Some(member.client_url().split_once("://")?.1)
}

fn uses_tls(member: &Member) -> bool {
    member.client_url().starts_with("https://")
}
