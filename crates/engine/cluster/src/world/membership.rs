//! Cluster membership queries, answered from the simulation's global view of all members.

use super::World;
use crate::member::{HealthCheck, Member, Server, conf_state_at};
use quorum_raft::{ConfState, Index, NodeId, Payload, Role};

impl World {
    /// Returns the cluster's Raft configuration according to the leader. Without a leader, uses the running member with
    /// the highest applied index. If no member is running, uses the disk with the highest commit index.
    pub fn conf_state(&self) -> ConfState {
        match self.leader_or_most_applied_member() {
            Some((_, server)) => server.node().conf().clone(),
            None => {
                let disks = self.members().map(Member::persistent_state);
                let furthest = disks.max_by_key(|state| state.hard_state.commit);
                let conf = furthest.map(|state| conf_state_at(state, state.hard_state.commit));
                conf.unwrap_or_default()
            }
        }
    }

    /// Returns whether all members use the same Raft configuration, and no log holds an unapplied configuration change.
    ///
    /// Until this is true, members may disagree about the quorum for an election: a member that hasn't applied a change
    /// still campaigns under the old configuration.
    pub fn is_membership_stable(&self) -> bool {
        let conf = self.conf_state();
        let mut members = self.members().filter(|member| !member.was_removed());
        members.all(|member| match member.server() {
            Some(server) => {
                let node = server.node();
                let mut unapplied = node.entries(node.applied_index().next()..);
                *node.conf() == conf
                    && !unapplied.any(|entry| matches!(entry.payload, Payload::ConfChange(_)))
            }
            None => {
                let state = member.persistent_state();
                [state.hard_state.commit, Index(u64::MAX)]
                    .into_iter()
                    .all(|up_to| conf_state_at(state, up_to) == conf)
            }
        })
    }

    /// Returns the id of the main cluster, which is the cluster with the most running members. Several clusters can
    /// coexist, for example after a snapshot restore.
    pub fn main_cluster(&self) -> Option<u64> {
        let weight = |cluster: &u64| {
            let members = self.members_of(*cluster);
            let nodes = members.map(|member| Some(member.server()?.node().term()));
            nodes.fold((0, 0, None), |(running, all, latest), term| {
                let runs = usize::from(term.is_some());
                (running + runs, all + 1, term.max(latest))
            })
        };
        let clusters = self.members().map(|member| member.data_dir_owner().cluster);
        clusters.max_by_key(weight)
    }

    /// Returns the members whose data directories belong to the cluster with this id.
    pub fn members_of(&self, cluster: u64) -> impl Iterator<Item = &Member> {
        let members = self.members();
        members.filter(move |member| member.data_dir_owner().cluster == cluster)
    }

    /// Returns the leader with the highest term in the cluster with this id. Unlike [`World::leader`], this never falls
    /// back to the leader of another cluster.
    pub fn leader_of(&self, cluster: u64) -> Option<&Member> {
        let term = |member: &Member| {
            let node = member.server()?.node();
            (node.role() == Role::Leader).then_some(node.term())
        };
        let leaders = self.members_of(cluster).filter(|it| term(it).is_some());
        leaders.max_by_key(|leader| term(leader))
    }

    /// Returns the leader or, if there is none, the running member with the highest applied index.
    fn leader_or_most_applied_member(&self) -> Option<(&Member, &Server)> {
        let applied = |member: &&Member| Some(member.server()?.node().applied_index());
        let best = self
            .leader()
            .or_else(|| self.members().max_by_key(applied))?;
        Some((best, best.server()?))
    }

    /// Returns the members that have been removed from the cluster, including those that haven't learned of their
    /// removal.
    pub fn removed_members(&self) -> Vec<NodeId> {
        let conf = self.conf_state();
        // Members of other clusters aren't in this configuration either, but they weren't removed from it.
        let cluster = self
            .leader_or_most_applied_member()
            .map(|(member, _)| member.data_dir_owner().cluster);
        let is_in_cluster =
            |member: &&Member| cluster.is_none_or(|id| id == member.data_dir_owner().cluster);
        let is_removed = |member: &&Member| member.was_removed() || !conf.is_member(member.id());
        let removed = self.members().filter(is_in_cluster).filter(is_removed);
        removed.map(Member::id).collect()
    }

    /// Returns the health check that `member` would make now for the removal of `removed`, or else for an addition.
    /// Returns `None` if it is down.
    #[doc(hidden)]
    pub fn predict_health_check(
        &self,
        member: NodeId,
        removed: Option<NodeId>,
    ) -> Option<HealthCheck> {
        let server = self.member(member)?.server()?;
        Some(server.check_health_of(&self.active_peers(member), self.now(), removed))
    }

    /// Returns the members to display: all members except those that are both removed and down.
    pub fn visible_members(&self) -> impl Iterator<Item = &Member> {
        let removed = self.removed_members();
        let is_hidden =
            move |member: &Member| member.server().is_none() && removed.contains(&member.id());
        self.members().filter(move |member| !is_hidden(member))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Launch, WorldOptions, default_peer_url};
    use quorum_sim::SimTime;

    #[test]
    fn main_cluster_is_largest_even_without_leader() {
        let mut world = World::new(WorldOptions::with_members(5), 1).unwrap();
        world.advance_to(SimTime(1_000_000));
        let first = world.main_cluster().unwrap();
        assert_eq!(
            world.leader().map(Member::id),
            world.leader_of(first).map(Member::id)
        );
        let machine = NodeId(5);
        let defaults = Launch::for_machine(machine, world.options());
        let launch = Launch {
            data_dir: "other.etcd".to_owned(),
            initial_cluster: format!("{}={}", defaults.name, default_peer_url(machine)),
            token: "other".to_owned(),
            ..defaults
        };
        for member in [1, 2, 5].map(NodeId) {
            world.act(Action::Crash { member }).unwrap();
        }
        let launch = Box::new(launch);
        world.act(Action::Launch { machine, launch }).unwrap();
        world.advance_to(SimTime(10_000_000));
        assert_eq!(world.main_cluster(), Some(first));
        assert!(
            world.leader_of(first).is_none(),
            "two of five members are not a quorum"
        );
        let alone = world.leader().unwrap();
        assert!(alone.machine() == machine && alone.data_dir_owner().cluster != first);
    }
}
