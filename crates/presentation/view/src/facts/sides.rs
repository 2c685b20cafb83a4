//! The sides of a network partition, and whether each has a quorum.

use crate::facts::reachability::{active_nodes, could_lead, has_standard_quorums, is_quorum};
use crate::facts::readiness::will_commit_writes;
use crate::model::members::is_running_unpaused;
use crate::model::replication::{PartitionSide, SideState};
use quorum_cluster::World;
use quorum_raft::{NodeId, Role};
use quorum_words::{key, tr};

impl PartitionSide {
    /// Returns the side's heading, such as `Majority: 3 of 5`.
    pub fn title(&self) -> String {
        if self.lacks_running_voters() {
            return tr!("side.running-here", n = self.running_voters);
        }
        format!("{}: {}", self.majority_label(), self.voter_count_text())
    }

    /// Returns the side's name, such as `Minority` or `Half`. Only a side with a quorum is called `Majority`.
    pub fn majority_label(&self) -> &'static str {
        tr(if self.has_quorum {
            key!("side.majority")
        } else if self.lacks_running_voters() {
            key!("side.too-few")
        } else if 2 * self.voter_count == self.total_voters {
            key!("side.half")
        } else {
            key!("side.minority")
        })
    }

    /// Returns whether the side has a quorum, but no leader yet.
    pub fn awaits_leader(&self) -> bool {
        self.has_quorum && self.state == SideState::NoLeader
    }

    /// Returns whether the side has no quorum, and its size alone would misdescribe it.
    fn lacks_running_voters(&self) -> bool {
        !self.has_quorum
            && (self.running_voters < self.voter_count || 2 * self.voter_count > self.total_voters)
    }

    /// Returns the number of running voters out of all voters, such as `3 of 5`. Under `Too few`, it is `2 up`,
    /// because the side has more members than that.
    pub fn voter_count_text(&self) -> String {
        if self.lacks_running_voters() {
            return tr!("side.here", n = self.running_voters);
        }
        let (running, total) = (self.running_voters, self.total_voters);
        tr!("meter.count", n = running, total = total)
    }

    /// Returns the side's state in words, such as `can commit` or `no leader yet`.
    pub fn can_commit_text(&self) -> &'static str {
        tr(match self.state {
            SideState::CanCommit => key!("side.can-commit"),
            SideState::HasLeader => key!("side.has-leader"),
            SideState::NoLeader => key!("side.no-leader"),
            SideState::CannotCommit => key!("side.cannot-commit"),
        })
    }
}

fn side_state(world: &World, side: &[NodeId]) -> SideState {
    let nodes = || active_nodes(world).filter(|node| side.contains(&node.id()));
    if has_standard_quorums(world) && !nodes().any(|node| could_lead(world, node)) {
        return SideState::CannotCommit;
    }
    let leaders = nodes().filter(|node| node.role() == Role::Leader);
    match leaders.max_by_key(|node| node.term()) {
        Some(leader) if will_commit_writes(world, leader) => SideState::CanCommit,
        Some(_) => SideState::HasLeader,
        None => SideState::NoLeader,
    }
}

/// Converts `groups`, the network's connected components, into the sides of a partition. Returns an empty list unless
/// there are several groups, all links between them are cut, and no link within a group is cut.
pub(crate) fn partition_sides(world: &World, groups: &[Vec<NodeId>]) -> Vec<PartitionSide> {
    let is_clean = |group: &Vec<NodeId>| {
        group.iter().all(|from| {
            let mut others = groups.iter().flatten().filter(|to| *to != from);
            others.all(|to| world.connected(*from, *to) == group.contains(to))
        })
    };
    if groups.len() < 2 || !groups.iter().all(is_clean) {
        return Vec::new();
    }
    let conf = world.conf_state();
    let side = |group: &Vec<NodeId>| {
        let voters = group.iter().copied().filter(|id| conf.is_voter(*id));
        let is_running = |id: &NodeId| world.member(*id).is_some_and(is_running_unpaused);
        let running: Vec<NodeId> = voters.clone().filter(is_running).collect();
        let state = side_state(world, group);
        PartitionSide {
            members: group.clone(),
            state,
            has_quorum: is_quorum(&conf, &running) && state != SideState::CannotCommit,
            voter_count: voters.count(),
            running_voters: running.len(),
            total_voters: conf.voters.len(),
        }
    };
    groups.iter().map(side).collect()
}
