//! Assigns members to clusters when a run has more than one.
//!
//! Independent clusters have unrelated terms and logs, so each needs its own checker.

use quorum_cluster::{CLUSTER_ID, Member, World};
use quorum_raft::{Index, NodeId};

/// Selects the members that belong to one checker's cluster. The default selects the *original* cluster: the one that
/// the run started with.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterFilter {
    /// The ID of the cluster that this filter selects. `None` selects the cluster that the run started with, and any
    /// clusters that replaced it.
    checked_cluster_id: Option<u64>,
    /// The IDs of clusters that replaced the original cluster. Each was restored from a snapshot, or bootstrapped after
    /// all of the original cluster's data was gone.
    successor_ids: Vec<u64>,
    /// The IDs of clusters that were bootstrapped alongside the one that the run started with. Each has its own
    /// checker.
    coexisting_ids: Vec<u64>,
}

impl ClusterFilter {
    /// Creates a filter that selects only the cluster with this ID.
    pub(crate) fn for_cluster(cluster: u64) -> ClusterFilter {
        ClusterFilter {
            checked_cluster_id: Some(cluster),
            ..ClusterFilter::default()
        }
    }

    /// Returns whether this filter selects the cluster that the run started with.
    pub(crate) fn is_original_cluster(&self) -> bool {
        self.checked_cluster_id.is_none()
    }

    /// Records the cluster of member `id`, which has just started. Returns the cluster's ID if it is new and needs its
    /// own checker.
    ///
    /// A new cluster needs its own checker if it runs alongside the cluster that the run started with. If it replaces
    /// that cluster instead, it shares the existing checker.
    pub(crate) fn detect_new_cluster(&mut self, id: NodeId, world: &World) -> Option<u64> {
        let member = world.member(id)?;
        let cluster = member.data_dir_owner().cluster;
        let is_original = |cluster| cluster == CLUSTER_ID || self.successor_ids.contains(&cluster);
        let is_known = is_original(cluster) || self.coexisting_ids.contains(&cluster);
        let checks_separately = world.options().behaviour().checks_clusters_separately();
        if !self.is_original_cluster() || is_known || !checks_separately {
            return None;
        }
        // A restored cluster starts with a snapshot.
        let is_restored = member.persistent_state().snapshot.index > Index(0);
        let mut data = world.data_dirs().into_iter();
        let coexists = !is_restored && data.any(|(_, _, data)| is_original(data.owner.cluster));
        if coexists {
            self.coexisting_ids.push(cluster);
        } else {
            self.successor_ids.push(cluster);
        }
        coexists.then_some(cluster)
    }

    /// Returns whether member `id` belongs to the selected cluster. Also returns `true` if the world has no such
    /// member.
    #[inline]
    pub(crate) fn contains_or_missing(&self, id: NodeId, world: &World) -> bool {
        // Nearly all runs have one cluster.
        let is_only = self.checked_cluster_id.is_none() && self.coexisting_ids.is_empty();
        is_only
            || world
                .member(id)
                .is_none_or(|member| self.contains_member(member))
    }

    /// Returns whether `member` belongs to the selected cluster.
    #[inline]
    pub(crate) fn contains_member(&self, member: &Member) -> bool {
        match self.checked_cluster_id {
            Some(checked) => member.data_dir_owner().cluster == checked,
            None => {
                self.coexisting_ids.is_empty()
                    || !self
                        .coexisting_ids
                        .contains(&member.data_dir_owner().cluster)
            }
        }
    }
}
