//! Which cluster a member belongs to. Two clusters know nothing of each other, so what their members say and store is
//! not compared.

use quorum_cluster::{CLUSTER_ID, Member, World};
use quorum_raft::{Index, NodeId};

/// The clusters of a run, as the checker of one of them knows them.
#[derive(Clone, Debug, Default)]
pub(super) struct Clusters {
    /// The cluster that is checked; `None` for the first one of the run, and all that took its place.
    own: Option<u64>,
    /// Those that took the place of the first one: restored from a snapshot, or founded when its data were gone.
    later: Vec<u64>,
    /// Those that were founded beside it. Each has a checker of its own.
    beside: Vec<u64>,
}

impl Clusters {
    /// Only this cluster.
    pub fn only(cluster: u64) -> Clusters {
        Clusters {
            own: Some(cluster),
            ..Clusters::default()
        }
    }

    /// Returns whether this is the first cluster of the run.
    pub fn is_first(&self) -> bool {
        self.own.is_none()
    }

    /// Called when a process has started. Returns its cluster if that has just been founded beside the first one.
    pub fn meet(&mut self, id: NodeId, world: &World) -> Option<u64> {
        let member = world.member(id)?;
        let cluster = member.data_dir_owner().cluster;
        let is_first = |cluster| cluster == CLUSTER_ID || self.later.contains(&cluster);
        let is_known = is_first(cluster) || self.beside.contains(&cluster);
        let is_apart = world.options().behaviour().checks_clusters_separately();
        if !self.is_first() || is_known || !is_apart {
            return None;
        }
        // A restored cluster begins with a snapshot.
        let is_restored = member.persistent_state().snapshot.index > Index(0);
        let mut data = world.data_dirs().into_iter();
        let is_beside = !is_restored && data.any(|(_, _, data)| is_first(data.owner.cluster));
        match is_beside {
            true => self.beside.push(cluster),
            false => self.later.push(cluster),
        }
        is_beside.then_some(cluster)
    }

    /// Returns whether a member belongs to the cluster that is checked, or does not exist.
    #[inline]
    pub fn may_have(&self, id: NodeId, world: &World) -> bool {
        // Nearly all runs have one cluster.
        let is_only = self.own.is_none() && self.beside.is_empty();
        is_only || world.member(id).is_none_or(|member| self.has(member))
    }

    /// Returns whether a member belongs to the cluster that is checked.
    #[inline]
    pub fn has(&self, member: &Member) -> bool {
        match self.own {
            Some(own) => member.data_dir_owner().cluster == own,
            None => {
                self.beside.is_empty() || !self.beside.contains(&member.data_dir_owner().cluster)
            }
        }
    }
}
