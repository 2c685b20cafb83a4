//! The sides of a network partition, and whether each has a quorum.

use crate::members::is_running_unpaused;
use crate::reachability::is_quorum;
use quorum_cluster::World;
use quorum_raft::NodeId;
use quorum_words::{key, tr};

/// One side of a network partition: members that can reach each other but no other member.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PartitionSide {
    pub members: Vec<NodeId>,
    /// Whether the side's running voters form a quorum.
    pub has_quorum: bool,
    /// The number of voters on this side. `running_voters` counts those that are neither down nor paused.
    pub voter_count: usize,
    pub running_voters: usize,
    /// The number of voters in the cluster.
    pub total_voters: usize,
}

impl PartitionSide {
    /// Returns the side's heading, such as `Majority: 3 of 5`.
    pub fn title(&self) -> String {
        format!("{}: {}", self.majority_label(), self.voter_count_text())
    }

    /// Returns the side's name, such as `Minority` or `Half`. Only a side with a quorum is called `Majority`.
    pub fn majority_label(&self) -> &'static str {
        tr(if self.has_quorum {
            key!("side.majority")
        } else if 2 * self.voter_count > self.total_voters {
            key!("side.too-few")
        } else if 2 * self.voter_count == self.total_voters {
            key!("side.half")
        } else {
            key!("side.minority")
        })
    }

    /// Returns the number of running voters out of all voters, such as `3 of 5`.
    pub fn voter_count_text(&self) -> String {
        let (running, total) = (self.running_voters, self.total_voters);
        tr!("meter.count", n = running, total = total)
    }

    /// Returns `can commit` or `cannot commit`.
    pub fn can_commit_text(&self) -> &'static str {
        if self.has_quorum {
            tr!("side.can-commit")
        } else {
            tr!("side.cannot-commit")
        }
    }
}

/// Converts `groups`, the network's connected components, into the sides of a partition. Returns an empty list unless
/// there are several groups, all links between them are cut, and no link within a group is cut.
pub(super) fn partition_sides(world: &World, groups: &[Vec<NodeId>]) -> Vec<PartitionSide> {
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
        PartitionSide {
            members: group.clone(),
            has_quorum: is_quorum(&conf, &running),
            voter_count: voters.count(),
            running_voters: running.len(),
            total_voters: conf.voters.len(),
        }
    };
    groups.iter().map(side).collect()
}
