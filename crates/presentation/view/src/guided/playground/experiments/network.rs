//! The crashes and partitions of a run over time, reconstructed from its actions.

use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The faults under which a member handles a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Situation {
    /// This many other members are down, and there is no partition.
    WithDown(usize),
    /// The member is on a side of this size, there is one other side, and no member is down.
    OnSideOf(usize),
    /// The sides have these sizes, and no member is down.
    Split(&'static [usize]),
}

/// The faults from `since` until the next action that changes them.
#[derive(Clone, Default)]
pub(super) struct FaultPeriod {
    pub since: SimTime,
    pub down: Vec<NodeId>,
    /// The sides of the partition. Empty if there is none.
    pub sides: Vec<Vec<NodeId>>,
}

impl FaultPeriod {
    /// Returns the periods up to the playhead, oldest first. There is at least one.
    pub(crate) fn all(session: &Session) -> Vec<FaultPeriod> {
        let (mut periods, mut next) = (vec![FaultPeriod::default()], FaultPeriod::default());
        for recorded in Vec::from_iter(session.past_actions()).into_iter().rev() {
            match recorded.action {
                Action::Crash { member } => next.down.push(member),
                Action::Restart { member } => next.down.retain(|id| *id != member),
                Action::Partition { groups } => next.sides = groups,
                Action::Heal => next.sides.clear(),
                _ => continue,
            }
            next.since = recorded.time;
            periods.push(next.clone());
        }
        periods
    }

    /// Returns whether the sides have these sizes, in any order.
    pub(crate) fn has_sides(&self, sizes: &[usize]) -> bool {
        self.sides.len() == sizes.len()
            && sizes.iter().all(|size| {
                self.sides.iter().filter(|it| it.len() == *size).count()
                    == sizes.iter().filter(|it| *it == size).count()
            })
    }

    pub(crate) fn matches_situation(&self, situation: Situation, member: NodeId) -> bool {
        match situation {
            Situation::Split(sizes) => self.down.is_empty() && self.has_sides(sizes),
            Situation::WithDown(count) => {
                self.sides.is_empty() && self.down.len() == count && !self.down.contains(&member)
            }
            Situation::OnSideOf(size) => {
                let mut sides = self.sides.iter();
                self.down.is_empty()
                    && sides.len() == 2
                    && sides.any(|it| it.len() == size && it.contains(&member))
            }
        }
    }
}
