//! The role changes and votes of a run, from which the *States* view draws its arrows and terms.

use super::RunSummary;
use crate::position::Position;
use quorum_cluster::World;
use quorum_raft::{Event, NodeId, Role, RoleReason, Term};

/// An event that changes a member's role or term, or its part in an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ElectionEvent {
    /// The position just after the step in which the event occurred.
    pub at: Position,
    /// The member to which it happened.
    pub member: NodeId,
    /// The member's term after the event.
    pub term: Term,
    /// For a role change, the number of voters in the member's configuration at the end of the step.
    pub voters: usize,
    /// The kind of event, with its details.
    pub kind: ElectionEventKind,
}

/// The kind of an [`ElectionEvent`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ElectionEventKind {
    /// The member took a role, which may be the one that it had.
    Became(Role, RoleReason),
    /// The member granted its vote to this candidate. Pre-votes are not recorded.
    Voted(NodeId),
    /// The member's process stopped.
    Stopped,
}

impl RunSummary {
    /// Returns all role changes, votes and process exits, oldest first.
    #[doc(hidden)]
    pub fn election_events(&self) -> &[ElectionEvent] {
        &self.election_events
    }

    pub(super) fn record_raft_event(&mut self, at: Position, member: NodeId, event: &Event) {
        let (term, kind) = match *event {
            Event::RoleChanged {
                role, term, reason, ..
            } => (term, ElectionEventKind::Became(role, reason)),
            Event::VoteGranted {
                candidate,
                term,
                pre: false,
            } => (term, ElectionEventKind::Voted(candidate)),
            _ => return,
        };
        self.add_election_event(at, member, term, kind);
    }

    pub(super) fn add_election_event(
        &mut self,
        at: Position,
        member: NodeId,
        term: Term,
        kind: ElectionEventKind,
    ) {
        self.election_events.push(ElectionEvent {
            at,
            member,
            term,
            voters: 0,
            kind,
        });
    }

    /// Sets the number of voters in the events of the step that has ended at `at`.
    pub(super) fn count_voters(&mut self, at: Position, world: &World) {
        let latest = self.election_events.iter_mut().rev();
        for event in latest.take_while(|it| it.at.step == at.step) {
            let server = world.member(event.member).and_then(|it| it.server());
            event.voters = server.map_or(0, |it| it.node().conf().voters.len());
        }
    }
}
