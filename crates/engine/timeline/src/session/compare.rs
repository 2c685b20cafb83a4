//! Compares two branches (alternative histories) of a session: finds where their traces diverge and how their members'
//! states differ.

use super::{BranchError, BranchId, Session};
use crate::history::{BranchHistory, SeekTarget};
use crate::position::Position;
use crate::trace::Trace;
use quorum_cluster::{Member, TraceEvent, World};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use std::collections::BTreeSet;

/// The maximum number of trace events per branch in a comparison, counted from the first difference.
const MAX_REPORTED_EVENTS_PER_BRANCH: usize = 40;

/// The differences between two branches, as returned by [`Session::compare_branches`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The position of the first step whose trace events differ between the branches; `None` if the traces are
    /// identical.
    pub first_difference: Option<Position>,
    /// The trace events at which the branches diverge: for each branch, up to 40 events starting at `first_difference`.
    #[doc(alias = "events")]
    pub facts: [Vec<TraceEvent>; 2],
    /// The member attributes that differ between the branches at the time passed to [`Session::compare_branches`].
    pub differences: Vec<Difference>,
}

/// A member attribute that has different values in two branches at the same simulated time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// The member whose state differs between the branches.
    pub member: NodeId,
    /// The attribute that differs, such as the role or the term.
    #[doc(alias = "attribute")]
    pub aspect: MemberAttribute,
    /// The attribute's value in the first branch, as text; `None` if it has no value there, for example because the
    /// member is down or does not exist.
    pub first: Option<String>,
    /// The attribute's value in the second branch, as text; `None` if it has no value there, for example because the
    /// member is down or does not exist.
    pub second: Option<String>,
}

/// An attribute of a member's state that [`Session::compare_branches`] compares.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MemberAttribute {
    /// Whether the member's process is running or has crashed.
    Running,
    /// The member's Raft role, such as follower or leader.
    Role,
    /// The member's current Raft term.
    Term,
    /// The leader that the member currently recognizes.
    Leader,
    /// The index of the last entry in the member's Raft log.
    LastIndex,
    /// The member's commit index.
    Commit,
    /// The current revision of the member's key-value store.
    Revision,
    /// The keys and values in the member's store, one `key = value` pair per line.
    Keys,
}

impl MemberAttribute {
    /// All member attributes, in the order in which to show them: most important first.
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

    /// Formats this attribute of `member` as text. Returns `None` if the attribute has no value, for example because
    /// the member is down.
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
    /// Compares two branches, reporting where their traces diverge and how their members differ at time `at`. A branch
    /// that ends before `at` is compared in its final state.
    ///
    /// # Errors
    /// Returns an error if either branch does not exist.
    pub fn compare_branches(
        &self,
        first: BranchId,
        second: BranchId,
        at: SimTime,
    ) -> Result<Comparison, BranchError> {
        let (first, second) = (self.branch_history(first)?, self.branch_history(second)?);
        let histories = [&*first, &*second];
        let traces =
            histories.map(|history| Trace::new(history, history.head_state().event_count, None));
        let diverged_at = first_difference(histories, traces);
        let events = |trace: Trace<'_>| {
            let events =
                diverged_at.map(|from| trace.iter_from(from).take(MAX_REPORTED_EVENTS_PER_BRANCH));
            events.into_iter().flatten().cloned().collect()
        };
        let events: [Vec<TraceEvent>; 2] = traces.map(events);
        let starts = events.iter().filter_map(|events| events.first());
        Ok(Comparison {
            first_difference: starts.map(Position::after_event).min(),
            facts: events,
            differences: differences(&world_at(&first, at), &world_at(&second, at)),
        })
    }
}

/// Returns the index of the first trace event that differs between two branches.
fn first_difference(histories: [&BranchHistory; 2], traces: [Trace<'_>; 2]) -> Option<usize> {
    let [first, second] = histories.map(BranchHistory::to_actions);
    let last_common_step = first.last_common_step(&second);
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
