//! Starting a member as an operator does: the flags of `etcd`, and what it checks before it begins.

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

/// The token of the first cluster of a world (`--initial-cluster-token`).
pub const CLUSTER_TOKEN: &str = "etcd-cluster-1";

/// The flags of an `etcd` process that matter in a simulation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Launch {
    /// `--name`
    pub name: String,
    /// `--data-dir`
    pub data_dir: String,
    /// `--listen-client-urls`
    pub listen_client_urls: Vec<String>,
    /// `--advertise-client-urls`
    pub client_urls: Vec<String>,
    /// `--initial-advertise-peer-urls`
    pub peer_urls: Vec<String>,
    /// `--initial-cluster`, as it was typed
    pub initial_cluster: String,
    /// `--initial-cluster-token`
    pub token: String,
    /// `--initial-cluster-state=existing`
    pub existing: bool,
    /// `--force-new-cluster`
    pub force_new_cluster: bool,
    /// Settings that differ from the options of the world.
    pub settings: LaunchSettings,
}

/// Settings of a process. 0 stands for the value in the options of the world.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct LaunchSettings {
    /// `--heartbeat-interval`, in milliseconds
    pub heartbeat_ms: u64,
    /// `--election-timeout`, in milliseconds
    pub election_ms: u64,
    /// `--snapshot-count`
    pub snapshot_count: u64,
    /// `--quota-backend-bytes`
    pub quota_bytes: u64,
    /// `--pre-vote=false`
    pub no_pre_vote: bool,
}

impl_struct_codec! {
    Launch {
        name, data_dir, listen_client_urls, client_urls, peer_urls, initial_cluster, token, existing, force_new_cluster, settings,
    }
    LaunchSettings { heartbeat_ms, election_ms, snapshot_count, quota_bytes, no_pre_vote }
}

/// The data directory of a member that is started without `--data-dir`.
pub fn default_data_dir(name: &str) -> String {
    format!("{name}.etcd")
}

impl Launch {
    /// The flags of a machine's member in the first cluster of a world.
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

    /// The flags of an `etcd` that is started without any.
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

    /// The machine to which the first peer URL belongs.
    pub fn machine(&self) -> Option<NodeId> {
        machine_by_peer_url(self.peer_urls.first()?)
    }

    /// The flags with which kubeadm starts the only member of a control plane.
    pub fn kubeadm() -> Launch {
        Launch::control_plane(NodeId(1), 1)
    }

    /// The flags with which a member runs that kubeadm has set up, on one of the machines of a control plane. They found
    /// the cluster together, where kubeadm adds one after the other. Their names are short, so that the logs have room
    /// for them. Each machine has its data in `/var/lib/etcd`; here all directories need names of their own.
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

    /// The options of the world, with the settings of this process.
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
