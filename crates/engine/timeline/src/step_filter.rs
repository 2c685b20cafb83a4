//! Filters that select the steps to jump to, such as the next commit or the previous election.

use quorum_cluster::{Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Event, Role};

/// A kind of simulation step for [`Session::step_forward`](crate::Session::step_forward) and
/// [`Session::step_back`](crate::Session::step_back) to stop at.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum StepFilter {
    /// Any step: a simulator event or a user action.
    #[default]
    Step,
    /// A step in which a message is delivered or lost.
    Message,
    /// A step in which a leader commits an entry. Steps in which followers learn of the commit from the leader don't
    /// match.
    Commit,
    /// A step in which a member becomes leader.
    Election,
    /// A step that executes a user action, such as a request or an injected fault.
    Action,
    /// A step in which a checker reports a safety violation.
    Violation,
}

impl StepFilter {
    /// All step filters, in declaration order.
    pub const ALL: [StepFilter; 6] = [
        StepFilter::Step,
        StepFilter::Message,
        StepFilter::Commit,
        StepFilter::Election,
        StepFilter::Action,
        StepFilter::Violation,
    ];

    /// Returns whether the step that emitted `events` matches this filter.
    pub(super) fn matches_step(self, events: &[TraceEvent]) -> bool {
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
                    && !any(is_delivery_from_leader)
            }
            StepFilter::Election => any_raft_event(
                |event| matches!(event, Event::RoleChanged { role, .. } if *role == Role::Leader),
            ),
            StepFilter::Action => any(
                |kind| matches!(kind, TraceEventKind::Acted(action) if !action.is_scheduling_decision()),
            ),
            StepFilter::Violation => any(|kind| matches!(kind, TraceEventKind::Violated(_))),
        }
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// Returns whether the event is the delivery of a Raft message from a leader. Followers learn the commit index from
/// these messages.
pub(super) fn is_delivery_from_leader(kind: &TraceEventKind) -> bool {
    let TraceEventKind::Delivered { packet, .. } = kind else {
        return false;
    };
    matches!(&**packet, Packet::Raft(envelope) if envelope.message.is_from_leader())
}

/// A set of [`StepFilter`]s, one bit each. It records which kinds of step occur in a part of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct StepFilterSet(u8);

impl StepFilterSet {
    /// Returns the set of filters that match the step that emitted `events`.
    pub(crate) fn from_step_events(events: &[TraceEvent]) -> StepFilterSet {
        let bits = StepFilter::ALL
            .into_iter()
            .filter(|filter| filter.matches_step(events));
        StepFilterSet(bits.fold(0, |set, filter| set | filter.bit()))
    }

    pub(crate) fn union(self, other: StepFilterSet) -> StepFilterSet {
        StepFilterSet(self.0 | other.0)
    }

    pub(crate) fn contains(self, filter: StepFilter) -> bool {
        self.0 & filter.bit() != 0
    }
}
