//! The command-line flags of an `etcd` process, and the checks that etcd performs on them at startup.

mod initial_cluster;
mod urls;

pub use initial_cluster::InitialCluster;
pub(super) use initial_cluster::check_urls_equal;
pub use urls::check_url;

use super::identity::{default_client_url, default_name, default_peer_url, machine_by_peer_url};
use super::options::WorldOptions;
use quorum_base::codec::impl_struct_codec;
use quorum_raft::NodeId;
use serde::Serialize;

/// The `--initial-cluster-token` of the cluster that a simulation starts with.
pub const CLUSTER_TOKEN: &str = "etcd-cluster-1";

/// The command-line flags for starting an `etcd` process, limited to those that affect the simulation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Launch {
    /// The member's name (`--name`).
    pub name: String,
    /// The member's data directory (`--data-dir`).
    pub data_dir: String,
    /// The URLs on which the member listens for clients (`--listen-client-urls`).
    pub listen_client_urls: Vec<String>,
    /// The client URLs that the member advertises to the cluster (`--advertise-client-urls`).
    pub client_urls: Vec<String>,
    /// The peer URLs that the member advertises to the cluster (`--initial-advertise-peer-urls`).
    pub peer_urls: Vec<String>,
    /// The cluster's initial members, as unparsed `NAME=URL,NAME=URL` text (`--initial-cluster`).
    pub initial_cluster: String,
    /// The token from which a new cluster's member and cluster ids are derived (`--initial-cluster-token`).
    pub token: String,
    /// Whether the member joins an existing cluster instead of bootstrapping a new one
    /// (`--initial-cluster-state=existing`).
    pub existing: bool,
    /// Whether the member removes all other members and forms a cluster of its own (`--force-new-cluster`).
    pub force_new_cluster: bool,
    /// The tuning flags that override [`WorldOptions`] for this process.
    pub settings: LaunchSettings,
}

/// The tuning flags of an `etcd` process, which override [`WorldOptions`]. A value of 0 means no override.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct LaunchSettings {
    /// The heartbeat interval in milliseconds (`--heartbeat-interval`), or 0 for the cluster-wide value.
    pub heartbeat_ms: u64,
    /// The election timeout in milliseconds (`--election-timeout`), or 0 for the cluster-wide value.
    pub election_ms: u64,
    /// The number of log entries between Raft snapshots (`--snapshot-count`), or 0 for the cluster-wide value.
    pub snapshot_count: u64,
    /// The maximum database size in bytes (`--quota-backend-bytes`), or 0 for the cluster-wide value.
    pub quota_bytes: u64,
    /// Whether pre-vote is disabled (`--pre-vote=false`).
    pub no_pre_vote: bool,
}

impl_struct_codec! {
    Launch {
        name, data_dir, listen_client_urls, client_urls, peer_urls, initial_cluster, token, existing, force_new_cluster, settings,
    }
    LaunchSettings { heartbeat_ms, election_ms, snapshot_count, quota_bytes, no_pre_vote }
}

/// Returns the data directory that etcd uses without `--data-dir`: `NAME.etcd`.
pub fn default_data_dir(name: &str) -> String {
    format!("{name}.etcd")
}

impl Launch {
    /// Returns the flags for one of the simulation's initial members. The number of the simulated `machine` determines
    /// the member's name and URLs: machine 2 runs `infra2`.
    pub fn for_machine(machine: NodeId, options: &WorldOptions) -> Launch {
        let initial_members = options.member_ids();
        let initial_members =
            initial_members.map(|id| format!("{}={}", default_name(id), default_peer_url(id)));
        let name = default_name(machine);
        Launch {
            data_dir: default_data_dir(&name),
            name,
            listen_client_urls: vec![default_client_url(machine)],
            client_urls: vec![default_client_url(machine)],
            peer_urls: vec![default_peer_url(machine)],
            initial_cluster: initial_members.collect::<Vec<_>>().join(","),
            token: CLUSTER_TOKEN.to_owned(),
            ..Launch::default()
        }
    }

    /// Returns etcd's defaults, which apply when it is started without any flags.
    pub fn default_flags() -> Launch {
        let [client, peer] = ["http://localhost:2379", "http://localhost:2380"].map(str::to_owned);
        Launch {
            name: "default".to_owned(),
            listen_client_urls: vec![client.clone()],
            client_urls: vec![client],
            peer_urls: vec![peer],
            token: "etcd-cluster".to_owned(),
            ..Launch::default()
        }
    }

    /// Returns the number of the simulated machine that this process runs on, based on its first peer URL. For example,
    /// the default peer URL of `infra2` gives 2. Returns `None` if the URL belongs to no machine.
    pub fn machine(&self) -> Option<NodeId> {
        machine_by_peer_url(self.peer_urls.first()?)
    }

    /// Returns the flags that kubeadm uses for etcd on a single control plane node.
    pub fn kubeadm() -> Launch {
        Launch::control_plane(NodeId(1), 1)
    }

    /// Returns kubeadm-style flags for the etcd member on `machine`, in a Kubernetes control plane that has `members`
    /// machines.
    ///
    /// The setup differs from kubeadm's in three ways:
    ///
    /// - The members bootstrap the cluster together, instead of being added one by one.
    /// - Their names are shortened to `cp1`, `cp2` and so on, to fit the UI's log display.
    /// - Every machine but the first appends its number to `/var/lib/etcd`, because data directory names must be unique
    ///   within a simulation.
    pub fn control_plane(machine: NodeId, members: usize) -> Launch {
        let to_https = |url: String| url.replacen("http:", "https:", 1);
        let name = |machine: NodeId| match members {
            1 => "controlplane".to_owned(),
            _ => format!("cp{machine}"),
        };
        let peers = (1..=members as u64).map(NodeId);
        let peers = peers.map(|id| format!("{}={}", name(id), to_https(default_peer_url(id))));
        let suffix = if machine.0 == 1 {
            String::new()
        } else {
            machine.to_string()
        };
        let client_urls = vec![to_https(default_client_url(machine))];
        Launch {
            initial_cluster: peers.collect::<Vec<_>>().join(","),
            name: name(machine),
            data_dir: format!("/var/lib/etcd{suffix}"),
            listen_client_urls: client_urls.clone(),
            client_urls,
            peer_urls: vec![to_https(default_peer_url(machine))],
            token: "etcd-cluster".to_owned(),
            ..Launch::default()
        }
    }

    /// Returns the cluster-wide options with this process's overrides applied.
    pub(super) fn effective_options(&self, world: &WorldOptions) -> WorldOptions {
        let mut options = world.clone();
        let set = |option: &mut u64, value: u64| {
            if value > 0 {
                *option = value;
            }
        };
        let raft = &mut options.raft;
        set(&mut raft.heartbeat_interval, self.settings.heartbeat_ms);
        set(&mut raft.election_timeout, self.settings.election_ms);
        set(
            &mut raft.election_timeout_max,
            self.settings.election_ms.saturating_mul(2),
        );
        set(&mut raft.compaction_distance, self.settings.snapshot_count);
        raft.pre_vote &= !self.settings.no_pre_vote;
        set(&mut options.quota_bytes, self.settings.quota_bytes);
        options
    }
}
