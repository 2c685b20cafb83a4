//! The shell's environment: variables, a simulated file system, and a read-only copy of the cluster.

mod files;
mod machine;
mod saved_files;

pub(crate) use files::member_directory;
pub(crate) use saved_files::StoredFile;

use super::paths::HOME;
use super::pki::Pem;
use super::snapshot_file::SnapshotFile;
use super::version::Release;
use bytes::Bytes;
use quorum_base::calendar::{SIMULATION_START, Timestamp};
use quorum_cluster::{EtcdVersion, Kubelet, Member, World};
use quorum_raft::NodeId;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The environment variable in which `docker exec` passes the name of the container's etcd member to the inner command.
/// It is left unset if that member runs on the same machine as the shell.
pub(crate) const CONTAINER_ENV_VAR: &str = "QUORUM_CONTAINER";

/// The environment variables and files that commands see.
#[derive(Clone, Default, Debug)]
pub struct Env {
    pub(crate) variables: Variables,
    /// The absolute path of the working directory, or `None` for the home directory.
    pub(crate) directory: Option<String>,
    /// The files and directories that commands have created, by absolute path.
    files: BTreeMap<String, FsEntry>,
    /// The paths written since [`Env::take_written_paths`], or `None` if paths may also have been removed.
    written_paths: Option<Vec<String>>,
    /// The default endpoint as `host:port`, or `None` for etcdctl's built-in default.
    endpoint: Option<String>,
    /// Whether the time in `world_copy` is out of date, so that [`Env::time_of_day`] must return `None`.
    is_clock_stale: bool,
    /// A copy of the simulated cluster as of the last [`Env::sync_with`].
    world_copy: Option<Arc<World>>,
    /// The number of database records that each member uses to store the cluster's membership, by member ID.
    membership_record_counts: BTreeMap<u64, u64>,
    /// The kubelet of the current machine, with the manifests as it last saw them.
    kubelet: Option<Arc<Kubelet>>,
    is_kubelet_recorded: bool,
    /// The snapshot backups of scripts that have been copied to `files`, by path.
    loaded_snapshots: BTreeMap<String, Bytes>,
}

/// Two environments are equal if commands see the same variables and files in both.
impl PartialEq for Env {
    fn eq(&self, other: &Env) -> bool {
        let visible = |env: &Env| {
            let dirs = env.data_dirs().into_iter();
            let dirs = dirs.map(|(name, in_use, data)| (name, in_use, data.owner));
            let data: Vec<_> = dirs.collect();
            (data, env.is_control_plane(), env.cert_days_left())
        };
        self.variables == other.variables
            && self.working_directory() == other.working_directory()
            && self.files == other.files
            && self.endpoint == other.endpoint
            && self.membership_record_counts == other.membership_record_counts
            && visible(self) == visible(other)
    }
}

impl Eq for Env {}

/// A file or directory that a command has created. Members' data directories are tracked separately.
#[derive(Clone, PartialEq, Eq, Debug)]
enum FsEntry {
    Directory,
    Text(String),
    /// A static Pod manifest or a copy of one, which exists only on the current machine.
    Manifest(String),
    Snapshot(SnapshotFile),
    /// A copy of a certificate or a private key.
    Pem(Pem),
}

pub(crate) type Variables = BTreeMap<String, Variable>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Variable {
    value: String,
    exported: bool,
    /// Whether a command-line flag may override this variable. If `false`, etcdctl fails when both the variable and the
    /// matching flag are set.
    flag_may_override: bool,
}

impl Env {
    /// Returns the value of an exported variable. Like Go's `os.Getenv`, it treats an empty variable as unset.
    pub(crate) fn getenv(&self, name: &str) -> Option<&str> {
        let variable = self.variables.get(name).filter(|v| v.exported)?;
        (!variable.value.is_empty()).then_some(&variable.value)
    }

    /// Returns the value of a variable, exported or not.
    pub(crate) fn shell_var(&self, name: &str) -> Option<String> {
        let assigned = self.variables.get(name).map(|it| it.value.clone());
        assigned.or_else(|| self.login_var(name))
    }

    /// Returns the value of a variable that root's login shell defines.
    fn login_var(&self, name: &str) -> Option<String> {
        let value = match name {
            "HOME" => HOME,
            "PWD" => self.working_directory(),
            "USER" | "LOGNAME" => "root",
            "UID" | "EUID" => "0",
            "SHELL" => "/bin/bash",
            "PATH" => "/usr/local/bin:/usr/bin:/bin",
            "HOSTNAME" => {
                return self
                    .member_on_machine(self.current_machine())
                    .map(Member::name);
            }
            _ => return None,
        };
        Some(value.to_owned())
    }

    pub(crate) fn flag_may_override(&self, name: &str) -> bool {
        self.variables
            .get(name)
            .is_some_and(|v| v.flag_may_override)
    }

    /// Sets the endpoint (`host:port`) that commands use unless a flag or an environment variable overrides it.
    pub fn set_endpoint(&mut self, endpoint: Option<String>) {
        self.endpoint = endpoint;
    }

    /// Returns the default endpoint as `host:port`, or `None` for etcdctl's built-in default. Inside a member's
    /// container, it is that member's address.
    pub(crate) fn default_endpoint(&self) -> Option<&str> {
        let container = self.getenv(CONTAINER_ENV_VAR);
        let inside = container.and_then(|name| self.members().find(|member| member.name() == name));
        inside.and_then(client_address).or(self.endpoint.as_deref())
    }

    /// Sets an exported variable.
    pub(crate) fn export(&mut self, name: &str, value: &str) {
        self.set_var(name, value, true, false);
    }

    /// Sets an exported variable as a default that the matching command-line flag may override. For ordinary variables,
    /// etcdctl rejects such a flag as a conflict.
    pub fn export_overridable(&mut self, name: &str, value: &str) {
        self.set_var(name, value, true, true);
    }

    /// Sets a variable like the shell's `NAME=value`. An exported variable stays exported.
    pub(crate) fn assign(&mut self, name: &str, value: &str) {
        let exported = self.variables.get(name).is_some_and(|v| v.exported);
        self.set_var(name, value, exported, false);
    }

    pub fn unset(&mut self, name: &str) {
        self.variables.remove(name);
        if self.login_var(name).is_some() {
            self.assign(name, "");
        }
    }

    fn set_var(&mut self, name: &str, value: &str, exported: bool, is_overridable: bool) {
        let variable = Variable {
            value: value.to_owned(),
            exported,
            flag_may_override: is_overridable,
        };
        self.variables.insert(name.to_owned(), variable);
    }

    /// Removes the variables that aren't exported, as for a child shell. If `all` is set, removes every variable.
    pub(crate) fn clear_uninherited_vars(&mut self, all: bool) {
        self.variables.retain(|_, v| v.exported && !all);
    }

    /// Returns a copy of the environment without the shell's variables and working directory, as a container sees it.
    pub(crate) fn without_variables(&self) -> Env {
        Env {
            variables: Variables::new(),
            directory: None,
            ..self.clone()
        }
    }

    pub(crate) fn exported_vars(&self) -> impl Iterator<Item = (&str, &str)> {
        let exported = self.variables.iter().filter(|(_, v)| v.exported);
        exported.map(|(name, v)| (name.as_str(), v.value.as_str()))
    }

    /// Refreshes the copy of the cluster from which commands read data directories, certificates and the time.
    pub fn sync_with(&mut self, world: &World) {
        self.world_copy = Some(Arc::new(world.clone()));
        let running = world.members().filter_map(|member| {
            let membership = member.server()?.membership();
            Some((member.data_dir_owner().member, membership.record_count()))
        });
        // A stopped member keeps its last count, because its files don't change.
        self.membership_record_counts.extend(running);
        self.load_manifests();
        self.load_saved_snapshots();
    }

    /// Returns the copy of the cluster, or `None` before the first [`Env::sync_with`].
    pub(crate) fn world(&self) -> Option<&World> {
        self.world_copy.as_deref()
    }

    /// Returns the version of the cluster's members, and of `etcdctl` and `etcdutl`.
    pub(crate) fn etcd_version(&self) -> EtcdVersion {
        let world = self.world_copy.as_ref();
        world.map_or_else(EtcdVersion::default, |world| world.etcd_version())
    }

    /// Returns the column of the version table for the cluster's version.
    pub(crate) fn release(&self) -> &'static Release {
        Release::of(self.etcd_version())
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = &Member> {
        self.world_copy.iter().flat_map(|world| world.members())
    }

    /// Returns whether the shell runs on a kubeadm control plane node, which is assumed if any member uses TLS or
    /// has a kubelet.
    pub(crate) fn is_control_plane(&self) -> bool {
        let world = self.world_copy.as_ref();
        let has_kubelet =
            |member: &Member| world.is_some_and(|world| world.kubelet(member.machine()).is_some());
        self.members()
            .any(|member| member.uses_tls() || has_kubelet(member))
    }

    /// Returns the machine that the shell runs on. This is the machine of the member at the default endpoint, or
    /// machine 1 if no member has that address.
    pub(crate) fn current_machine(&self) -> NodeId {
        self.machine_at(self.default_endpoint())
    }

    /// Returns the machine that the console is logged in to, even while a command runs in another member's container.
    pub(crate) fn host_machine(&self) -> NodeId {
        self.machine_at(self.endpoint.as_deref())
    }

    /// Returns the member that is running on the console's machine, or that last ran there.
    pub(crate) fn host_member(&self) -> Option<&Member> {
        self.member_on_machine(self.host_machine())
    }

    /// Returns whether the kubelet, rather than systemd, runs etcd on the console's machine.
    pub(crate) fn has_static_pod(&self) -> bool {
        self.is_kubelet_recorded || self.host_member().is_some_and(Member::uses_tls)
    }

    fn machine_at(&self, endpoint: Option<&str>) -> NodeId {
        let is_default = |member: &&Member| client_address(member) == endpoint;
        let member = self.members().find(is_default);
        member.map_or(NodeId(1), Member::machine)
    }

    /// Returns the member that is running on `machine`, or that last ran there.
    pub(crate) fn member_on_machine(&self, machine: NodeId) -> Option<&Member> {
        self.world_copy.as_ref()?.member_on_machine(machine)
    }

    /// Returns a copy of the environment without a time of day and a kubelet. It is for child commands, such as `CMD`
    /// in `etcdctl watch -- CMD`, which may start long after the environment's clock was last updated.
    pub(crate) fn with_stale_clock(&self) -> Env {
        Env {
            is_clock_stale: true,
            kubelet: None,
            ..self.clone()
        }
    }

    /// Returns the time on the current machine's clock, or `None` if it is unknown.
    pub(crate) fn time_of_day(&self) -> Option<Timestamp> {
        let elapsed = self.world_copy.as_ref().map_or(0, |world| {
            let member = world.member_on_machine(self.current_machine());
            member.map_or(world.now().0, |member| member.clock().read(world.now()))
        });
        (!self.is_clock_stale).then(|| SIMULATION_START.saturating_add_unsigned(elapsed))
    }

    pub(crate) fn has_expired_certs(&self, machine: NodeId) -> bool {
        let world = self.world_copy.as_ref();
        world.is_some_and(|world| world.has_expired_certificates(machine))
    }

    /// Returns the number of records in `member`'s database that store the cluster's membership: one per current or
    /// removed member, and one for the cluster version.
    pub(crate) fn membership_record_count(&self, member: u64) -> u64 {
        // A member that has never run has a record for itself, but none for the cluster version.
        self.membership_record_counts
            .get(&member)
            .copied()
            .unwrap_or(1)
    }

    /// Returns the members whose client URL has the same port as `endpoint`.
    fn members_listening_at(&self, endpoint: &str) -> impl Iterator<Item = &Member> {
        fn port(url: &str) -> Option<&str> {
            url.trim_end_matches('/').rsplit(':').next()
        }
        self.members()
            .filter(move |member| port(member.client_url()) == port(endpoint))
    }

    /// Returns whether a TLS connection to `endpoint` would find an expired server certificate.
    pub(crate) fn endpoint_certs_expired(&self, endpoint: &str) -> bool {
        let is_plain = endpoint.to_ascii_lowercase().starts_with("http://");
        let mut listeners = self.members_listening_at(endpoint);
        !is_plain && listeners.any(|member| self.has_expired_certs(member.machine()))
    }

    /// Returns whether a running member listens at `endpoint` and accepts only TLS connections.
    pub(crate) fn requires_tls_at(&self, endpoint: &str) -> bool {
        let mut listeners = self.members_listening_at(endpoint);
        listeners.any(|member| member.uses_tls() && member.server().is_some())
    }

    /// Returns the number of whole days until the certificates expire. kubeadm issues them for one year.
    pub(crate) fn cert_days_left(&self) -> u64 {
        let now = self.world_copy.as_ref().map_or(0, |world| world.now().0);
        364_u64.saturating_sub(now / 86_400_000_000)
    }
}

/// Returns the member's client URL without its scheme, as `host:port`.
fn client_address(member: &Member) -> Option<&str> {
    Some(member.client_url().split_once("://")?.1)
}
