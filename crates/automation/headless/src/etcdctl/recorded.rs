//! Addresses and tokens as the recorded sessions have them.

use quorum_cluster::{CLUSTER_TOKEN, default_client_url};
use quorum_raft::NodeId;

/// The cluster token in the recorded sessions. It stands for the token of the world's first cluster.
pub(super) const RECORDED_TOKEN: &str = "etcd-cluster-2";

/// Where clients reach a member, as `@endpoint` names it.
pub(super) fn client_endpoint(number: u64) -> String {
    let url = default_client_url(NodeId(number));
    url.strip_prefix("http://").unwrap_or(&url).to_owned()
}

/// Swaps the token of the recorded clusters with that of the world's first cluster.
pub(super) fn swap_cluster_token(token: &mut String) {
    match token.as_str() {
        RECORDED_TOKEN => CLUSTER_TOKEN.clone_into(token),
        CLUSTER_TOKEN => RECORDED_TOKEN.clone_into(token),
        _ => {}
    }
}
