//! Compares two branches.

use super::{BranchError, BranchId, Session};
use crate::history::{BranchHistory, SeekTarget};
use crate::position::Position;
use crate::trace::Trace;
use quorum_cluster::{Member, TraceEvent, World};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use std::collections::BTreeSet;

/// The most facts of each branch that a comparison holds, from the first difference on.
const MAX_DIFF_EVENTS: usize = 40;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The position of the first step whose facts are not the same in both branches. `None` if
    /// there is none.
    pub first_difference: Option<Position>,
    /// The first facts of each branch from there on.
    pub facts: [Vec<TraceEvent>; 2],
    /// What differs between the members at the time that was asked for.
    pub differences: Vec<Difference>,
}

/// Something about a member that is not the same in both branches at the same time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    pub member: NodeId,
    pub aspect: MemberAttribute,
    /// The value in the first branch; `None` if the member has none there.
    pub first: Option<String>,
    /// The value in the second branch; `None` if the member has none there.
    pub second: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MemberAttribute {
    Running,
    Role,
    Term,
    /// The leader that the member follows.
    Leader,
    LastIndex,
    Commit,
    Revision,
    Keys,
}

impl MemberAttribute {
    /// All of them, the most important first.
    pub const ALL: [MemberAttribute; 8] = [
        MemberAttribute::Running,
        MemberAttribute::Role,
        MemberAttribute::Term,
        MemberAttribute::Leader,
        MemberAttribute::LastIndex,
        MemberAttribute::Commit,
        MemberAttribute::Revision,
        MemberAttribute::Keys,
    ];

    /// The value of this aspect for a member, as text.
    fn format_value(self, member: &Member) -> Option<String> {
        let Some(server) = member.server() else {
            return (self == MemberAttribute::Running).then(|| "crashed".to_owned());
        };
        let node = server.node();
        match self {
            MemberAttribute::Running => Some("running".to_owned()),
            MemberAttribute::Role => Some(format!("{:?}", node.role())),
            MemberAttribute::Term => Some(node.term().to_string()),
            MemberAttribute::Leader => node.leader().map(|leader| format!("infra{leader}")),
            MemberAttribute::LastIndex => Some(node.last_index().to_string()),
            MemberAttribute::Commit => Some(node.commit_index().to_string()),
            MemberAttribute::Revision => Some(server.store().revision().0.to_string()),
            MemberAttribute::Keys => {
                let pairs = server.store().iter().map(|kv| {
                    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
                    format!("{} = {}", text(&kv.key), text(&kv.value))
                });
                Some(pairs.collect::<Vec<_>>().join("\n"))
            }
        }
    }
}

impl Session {
    /// Compares two branches: returns where their histories diverge, and what differs at the time
    /// `at`. A branch that ends before this time is compared as it is at its end.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn compare_branches(
        &self,
        first: BranchId,
        second: BranchId,
        at: SimTime,
    ) -> Result<Comparison, BranchError> {
        let (first, second) = (self.branch_history(first)?, self.branch_history(second)?);
        let histories = [first, second];
        let traces =
            histories.map(|history| Trace::new(history, history.head_state().event_count, None));
        let diverged_at = first_difference(histories, traces);
        let events = |trace: Trace<'_>| {
            let events = diverged_at.map(|from| trace.iter_from(from).take(MAX_DIFF_EVENTS));
            events.into_iter().flatten().cloned().collect()
        };
        let events: [Vec<TraceEvent>; 2] = traces.map(events);
        let starts = events.iter().filter_map(|events| events.first());
        Ok(Comparison {
            first_difference: starts.map(Position::after_event).min(),
            facts: events,
            differences: differences(&world_at(first, at), &world_at(second, at)),
        })
    }
}

/// The index of the first fact that is not the same in both branches. Branches start alike, and
/// stay alike until one of them ends or has an action that the other does not have.
fn first_difference(histories: [&BranchHistory; 2], traces: [Trace<'_>; 2]) -> Option<usize> {
    let [first, second] = histories.map(|history| history.actions_from(0));
    let same = first.zip(second).take_while(|(a, b)| a == b);
    let same = same.count();
    let action_steps = histories.map(|history| history.action(same).map(|action| action.step - 1));
    let ends = histories.map(|history| history.end().step);
    let last_common_step = action_steps.into_iter().flatten().chain(ends).min()?;
    let mut position = histories[0].count_events_until_step(last_common_step);
    let [mut first_events, mut second_events] = traces.map(|trace| trace.iter_from(position));
    loop {
        match (first_events.next(), second_events.next()) {
            (None, None) => return None,
            (a, b) if a != b => return Some(position),
            _ => position += 1,
        }
    }
}

fn world_at(history: &BranchHistory, time: SimTime) -> World {
    let target = SeekTarget::Time(time);
    let mut state = history.checkpoint(history.segment_at(target)).clone();
    history.replay(&mut state, target, u64::MAX, &mut drop, &mut |_| ());
    state.world
}

fn differences(first: &World, second: &World) -> Vec<Difference> {
    let mut differences = Vec::new();
    let both = first.members().chain(second.members());
    let members: BTreeSet<NodeId> = both.map(Member::id).collect();
    for member in members {
        let versions = [first, second].map(|world| world.member(member));
        for aspect in MemberAttribute::ALL {
            let [first, second] = versions.map(|version| aspect.format_value(version?));
            if first != second {
                differences.push(Difference {
                    member,
                    aspect,
                    first,
                    second,
                });
            }
        }
    }
    differences
}
