//! Decides whether `kubectl` reaches an API server on a kubeadm cluster.
//!
//! Each machine has an API server for as long as it has that manifest, and the API server uses the machine's own etcd
//! member. With one machine, kubectl connects to it directly. With several, it connects through a load balancer.

use crate::env::Env;
use crate::kubelet;
use crate::manifests::MANIFEST_DIRECTORY;
use crate::output::HINT_PREFIX;
use quorum_cluster::{Member, World};
use quorum_raft::{NodeId, quorum::majority};

const REFUSED_ERROR: &str = "The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?";

/// The error of Kubernetes 1.34 when the API server gives up waiting for etcd.
const NO_ETCD_ERROR: &str = "Unable to connect to the server: stream error: stream ID 1; INTERNAL_ERROR; received from peer";

/// The error when a load balancer has no healthy API server.
const LOAD_BALANCER_ERROR: &str = "Unable to connect to the server: EOF";

/// Returns the cluster if an API server can respond. Otherwise fails with kubectl's error and a hint.
pub(crate) fn connect(env: &Env) -> Result<&World, String> {
    let members: Vec<&Member> = env.members().collect();
    let with_api_server: Vec<&Member> = members
        .iter()
        .copied()
        .filter(|member| has_api_server(member.machine(), env))
        .collect();
    let can_respond = |world: &&World| with_api_server.iter().any(|it| has_quorum(it.id(), world));
    if let Some(world) = env.world().filter(can_respond) {
        return Ok(world);
    }
    let is_single_node = members.iter().all(|it| it.machine() == env.host_machine());
    let reason = if has_api_server(env.host_machine(), env) {
        let reason =
            kubelet::outage_reason(env).unwrap_or_else(|| "etcd has no quorum.".to_owned());
        format!("the API server needs etcd, and {reason}")
    } else {
        format!(
            "the API server is down: {MANIFEST_DIRECTORY} has no manifest for it. To start it, put kube-apiserver.yaml there."
        )
    };
    let (error, note) = if !is_single_node {
        (
            LOAD_BALANCER_ERROR,
            " The error is that of a load balancer without a healthy API server.",
        )
    } else if with_api_server.is_empty() {
        (REFUSED_ERROR, "")
    } else {
        (
            NO_ETCD_ERROR,
            " Real kubectl first waits for a minute. Once the API server begins to restart, the connection is refused or the TLS handshake times out.",
        )
    };
    Err(format!("{error}\n{HINT_PREFIX}{reason}{note}"))
}

fn has_api_server(machine: NodeId, env: &Env) -> bool {
    // A kubelet without recorded state still has all of kubeadm's manifests.
    let state = env.world().and_then(|world| world.kubelet(machine));
    state.is_none_or(|state| kubelet::defines_pod(&state.manifests, "kube-apiserver"))
}

/// Returns whether the member `id` is running and connected to a quorum of its voters.
fn has_quorum(id: NodeId, world: &World) -> bool {
    let node = |id: NodeId| {
        let member = world.member(id).filter(|it| !it.settings().paused)?;
        Some(member.server()?.node())
    };
    node(id).is_some_and(|from| {
        let voters = &from.conf().voters;
        let is_linked = |to: NodeId| to == id || world.connected(id, to) && world.connected(to, id);
        let reachable = voters
            .iter()
            .filter(|to| node(**to).is_some() && is_linked(**to));
        reachable.count() >= majority(voters.len())
    })
}
