//! Client endpoints and the cluster token, as they appear in the sessions recorded from a real etcd cluster.

use quorum_cluster::{CLUSTER_TOKEN, default_client_url};
use quorum_raft::NodeId;

/// The `--initial-cluster-token` in the sessions recorded from real etcd. It is replaced with the simulator's
/// `CLUSTER_TOKEN` when a session is replayed.
pub(super) const RECORDED_CLUSTER_TOKEN: &str = "etcd-cluster-2";

/// Returns the default client address of member `number`, as `host:port`.
pub(super) fn client_endpoint(number: u64) -> String {
    let url = default_client_url(NodeId(number));
    url.strip_prefix("http://").unwrap_or(&url).to_owned()
}

/// Replaces `RECORDED_CLUSTER_TOKEN` with the simulator's `CLUSTER_TOKEN` and vice versa. Leaves other tokens unchanged.
pub(super) fn swap_cluster_token(token: &mut String) {
    match token.as_str() {
        RECORDED_CLUSTER_TOKEN => CLUSTER_TOKEN.clone_into(token),
        CLUSTER_TOKEN => RECORDED_CLUSTER_TOKEN.clone_into(token),
        _ => {}
    }
}
