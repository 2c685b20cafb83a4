//! Steps that a user can jump to: the next commit, the previous election, …

use quorum_cluster::{Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Event, Role};

/// A kind of step that a user may want to jump to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Landmark {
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

impl Landmark {
    pub const ALL: [Landmark; 6] = [
        Landmark::Step,
        Landmark::Message,
        Landmark::Commit,
        Landmark::Election,
        Landmark::Action,
        Landmark::Violation,
    ];

    /// Returns whether a step with these facts has this landmark.
    pub(super) fn is(self, facts: &[TraceEvent]) -> bool {
        let any = |is: fn(&TraceEventKind) -> bool| facts.iter().any(|event| is(&event.fact));
        let learned = |is: fn(&Event) -> bool| {
            let mut facts = facts.iter().map(|event| &event.fact);
            facts.any(|fact| matches!(fact, TraceEventKind::Learned { event, .. } if is(event)))
        };
        match self {
            Landmark::Step => true,
            Landmark::Message => any(|fact| {
                matches!(
                    fact,
                    TraceEventKind::Delivered { .. } | TraceEventKind::Lost { .. }
                )
            }),
            Landmark::Commit => {
                learned(|event| matches!(event, Event::Committed { .. })) && !any(is_from_leader)
            }
            Landmark::Election => learned(
                |event| matches!(event, Event::RoleChanged { role, .. } if *role == Role::Leader),
            ),
            Landmark::Action => any(|fact| matches!(fact, TraceEventKind::Acted(_))),
            Landmark::Violation => any(|fact| matches!(fact, TraceEventKind::Violated(_))),
        }
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// Returns whether this is the delivery of a message from which followers learn the commit index.
pub(super) fn is_from_leader(fact: &TraceEventKind) -> bool {
    let TraceEventKind::Delivered { packet, .. } = fact else {
        return false;
    };
    matches!(&**packet, Packet::Raft(envelope) if envelope.message.is_from_leader())
}

/// The landmarks of one or more steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct LandmarkSet(u8);

impl LandmarkSet {
    /// The landmarks of a step with these facts.
    pub fn of_step(facts: &[TraceEvent]) -> LandmarkSet {
        let bits = Landmark::ALL
            .into_iter()
            .filter(|landmark| landmark.is(facts));
        LandmarkSet(bits.fold(0, |set, landmark| set | landmark.bit()))
    }

    /// The union of both sets.
    pub fn and(self, other: LandmarkSet) -> LandmarkSet {
        LandmarkSet(self.0 | other.0)
    }

    pub fn contains(self, landmark: Landmark) -> bool {
        self.0 & landmark.bit() != 0
    }
}
