//! Steps that a user can jump to: the next commit, the previous election, …

use quorum_cluster::{Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Event, Role};

/// A kind of step that a user may want to jump to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum StepFilter {
    /// Any step: an event of the world or an action.
    #[default]
    Step,
    /// A message is delivered or lost.
    Message,
    /// An entry is committed: a leader learns that a quorum has it. Followers learn it later, from
    /// a message of the leader; this does not count.
    Commit,
    /// A member becomes leader.
    Election,
    /// The user acts on the world.
    Action,
    Violation,
}

impl StepFilter {
    pub const ALL: [StepFilter; 6] = [
        StepFilter::Step,
        StepFilter::Message,
        StepFilter::Commit,
        StepFilter::Election,
        StepFilter::Action,
        StepFilter::Violation,
    ];

    /// Returns whether a step with these facts has this landmark.
    pub(super) fn matches(self, events: &[TraceEvent]) -> bool {
        let any = |predicate: fn(&TraceEventKind) -> bool| {
            events.iter().any(|event| predicate(&event.fact))
        };
        let any_raft_event = |predicate: fn(&Event) -> bool| {
            let mut events = events.iter().map(|event| &event.fact);
            events.any(
                |kind| matches!(kind, TraceEventKind::Learned { event, .. } if predicate(event)),
            )
        };
        match self {
            StepFilter::Step => true,
            StepFilter::Message => any(|kind| {
                matches!(
                    kind,
                    TraceEventKind::Delivered { .. } | TraceEventKind::Lost { .. }
                )
            }),
            StepFilter::Commit => {
                any_raft_event(|event| matches!(event, Event::Committed { .. }))
                    && !any(is_leader_message)
            }
            StepFilter::Election => any_raft_event(
                |event| matches!(event, Event::RoleChanged { role, .. } if *role == Role::Leader),
            ),
            StepFilter::Action => any(|kind| matches!(kind, TraceEventKind::Acted(_))),
            StepFilter::Violation => any(|kind| matches!(kind, TraceEventKind::Violated(_))),
        }
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// Returns whether this is the delivery of a message from which followers learn the commit index.
pub(super) fn is_leader_message(kind: &TraceEventKind) -> bool {
    let TraceEventKind::Delivered { packet, .. } = kind else {
        return false;
    };
    matches!(&**packet, Packet::Raft(envelope) if envelope.message.is_from_leader())
}

/// The landmarks of one or more steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct StepFilterSet(u8);

impl StepFilterSet {
    /// The landmarks of a step with these facts.
    pub fn from_step_events(events: &[TraceEvent]) -> StepFilterSet {
        let bits = StepFilter::ALL
            .into_iter()
            .filter(|filter| filter.matches(events));
        StepFilterSet(bits.fold(0, |set, filter| set | filter.bit()))
    }

    /// The union of both sets.
    pub fn union(self, other: StepFilterSet) -> StepFilterSet {
        StepFilterSet(self.0 | other.0)
    }

    pub fn contains(self, filter: StepFilter) -> bool {
        self.0 & filter.bit() != 0
    }
}
