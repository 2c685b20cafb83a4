//! Which cluster a member belongs to. Two clusters know nothing of each other, so what their members say and store is
//! not compared.

use quorum_cluster::{CLUSTER_ID, Member, World};
use quorum_raft::{Index, NodeId};

/// The clusters of a run, as the checker of one of them knows them.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterFilter {
    /// The cluster that is checked; `None` for the first one of the run, and all that took its place.
    checked_cluster_id: Option<u64>,
    /// Those that took the place of the first one: restored from a snapshot, or founded when its data were gone.
    successor_ids: Vec<u64>,
    /// Those that were founded beside it. Each has a checker of its own.
    coexisting_ids: Vec<u64>,
}

impl ClusterFilter {
    /// Only this cluster.
    pub fn for_cluster(cluster: u64) -> ClusterFilter {
        ClusterFilter {
            checked_cluster_id: Some(cluster),
            ..ClusterFilter::default()
        }
    }

    /// Returns whether this is the first cluster of the run.
    pub fn is_original_cluster(&self) -> bool {
        self.checked_cluster_id.is_none()
    }

    /// Called when a process has started. Returns its cluster if that has just been founded beside the first one.
    pub fn detect_new_cluster(&mut self, id: NodeId, world: &World) -> Option<u64> {
        let member = world.member(id)?;
        let cluster = member.data_dir_owner().cluster;
        let is_original = |cluster| cluster == CLUSTER_ID || self.successor_ids.contains(&cluster);
        let is_known = is_original(cluster) || self.coexisting_ids.contains(&cluster);
        let checks_separately = world.options().behaviour().checks_clusters_separately();
        if !self.is_original_cluster() || is_known || !checks_separately {
            return None;
        }
        // A restored cluster begins with a snapshot.
        let is_restored = member.persistent_state().snapshot.index > Index(0);
        let mut data = world.data_dirs().into_iter();
        let coexists = !is_restored && data.any(|(_, _, data)| is_original(data.owner.cluster));
        match coexists {
            true => self.coexisting_ids.push(cluster),
            false => self.successor_ids.push(cluster),
        }
        coexists.then_some(cluster)
    }

    /// Returns whether a member belongs to the cluster that is checked, or does not exist.
    #[inline]
    pub fn contains_or_unknown(&self, id: NodeId, world: &World) -> bool {
        // Nearly all runs have one cluster.
        let is_only = self.checked_cluster_id.is_none() && self.coexisting_ids.is_empty();
        is_only
            || world
                .member(id)
                .is_none_or(|member| self.contains_member(member))
    }

    /// Returns whether a member belongs to the cluster that is checked.
    #[inline]
    pub fn contains_member(&self, member: &Member) -> bool {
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
