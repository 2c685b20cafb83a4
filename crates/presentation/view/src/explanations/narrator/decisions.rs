//! Finds the latest decision of a member, a client or the user, which outranks any claim about the cluster's state.
//! Deliveries of messages are not reported.

use super::claim::Claim;
use super::context::Facts;
use super::subjects::events::EventClaim;
use crate::facts::reachability::has_standard_quorums;
use crate::model::members::node_of;
use crate::model::operation_lookup::find_operation;
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter};
use crate::text::wording::describe::HEADLINE_VISIBLE_US;
use quorum_cluster::{OperationId, Packet, TraceEvent, TraceEventKind, World};
use quorum_kv::Request;
use quorum_raft::{Event, Message, Role, VoteVerdict};
use quorum_sim::SimTime;

impl Facts<'_> {
    /// Returns the latest notable event that still matches the cluster's state, and the last moment to show it.
    /// `shows_demo` says that the status line otherwise describes the Kubernetes demo instead of etcd.
    pub(crate) fn latest_decision(&self, shows_demo: bool) -> Option<(Claim, SimTime)> {
        let is_busy = shows_demo || self.has_load;
        // Normally, claims about the cluster's state cover crashes, partitions and elections.
        let reports_all = shows_demo || !has_standard_quorums(self.world);
        // The reader hasn't seen the history that has produced the given logs.
        let mut oldest_step = self.session.given_logs_end().map_or(0, |it| it.step + 1);
        for event in self.session.trace().iter().rev() {
            let until = event.time.after(HEADLINE_VISIBLE_US);
            if until < self.session.now() || event.step < oldest_step {
                break;
            }
            let fault = self.fault(event, reports_all).map(Claim::Event);
            let claim = fault.or_else(|| (!shows_demo).then(|| self.decision(event))?);
            if let Some(claim) = claim {
                return Some((claim, until));
            }
            if self.outdates_earlier_events(&event.fact, is_busy) {
                oldest_step = event.step;
            }
        }
        None
    }

    fn decision(&self, event: &TraceEvent) -> Option<Claim> {
        match &event.fact {
            TraceEventKind::Acted(action) => self.restart(action).map(Claim::Repair),
            TraceEventKind::Called { operation, .. }
            | TraceEventKind::Returned { operation, .. } => self.client_event(event, *operation),
            TraceEventKind::Learned {
                member,
                event: decision,
            } => self
                .election_decision(event, *member, decision)
                .map(Claim::Election)
                .or_else(|| {
                    self.log_decision(event, *member, decision)
                        .map(Claim::Repair)
                })
                .or_else(|| self.other_decision(event).map(Claim::Event)),
            _ => None,
        }
    }

    fn outdates_earlier_events(&self, fact: &TraceEventKind, is_busy: bool) -> bool {
        match fact {
            TraceEventKind::Acted(action) => !action.is_scheduling_decision(),
            TraceEventKind::Crashed { .. } => true,
            TraceEventKind::Learned {
                event: Event::RoleChanged { role, .. },
                ..
            } => *role != Role::Follower,
            _ if is_busy => false,
            TraceEventKind::Learned {
                member,
                event: Event::Committed { .. },
            } => node_of(self.world, *member).is_some_and(|it| it.role() == Role::Leader),
            _ => self
                .meters
                .iter()
                .any(|meter| raises_count(fact, meter, self.world)),
        }
    }

    fn client_event(&self, event: &TraceEvent, id: OperationId) -> Option<Claim> {
        let is_call = matches!(event.fact, TraceEventKind::Called { .. });
        let operation = find_operation(self.session.operations(), id)
            .filter(|it| self.is_from_user(it) && is_call == it.returned.is_none())?;
        if let Some(claim) = self.read_status(operation, (!is_call).then_some(event)) {
            return Some(Claim::Read(claim));
        }
        if let Some(claim) = self.gave_up(operation) {
            // The crash that broke a connection matters more than the error.
            return node_of(self.world, operation.member).map(|_| Claim::Write(claim));
        }
        if operation.request().is_some_and(Request::is_write)
            && has_standard_quorums(self.world)
            && !self.has_load
        {
            // While the write is pending, the claims about its progress say more.
            operation.returned.as_ref()?;
            if let Some(claim) = self.success(operation) {
                return Some(Claim::Write(claim));
            }
        }
        Some(Claim::Event(EventClaim::Event(event.clone())))
    }
}

/// Returns whether an event is an acknowledgement, a vote or a confirmation that a meter counts towards its quorum.
fn raises_count(fact: &TraceEventKind, meter: &QuorumMeter, world: &World) -> bool {
    use MeterSubject::{OtherEntry, PreVotes, Read, Votes};
    let (counter, is_counting) = (
        meter.leader_or_candidate,
        meter.state == MeterState::Counting,
    );
    match fact {
        TraceEventKind::Learned { member, event } if *member == counter => {
            match (event, &meter.subject) {
                (Event::Matched { match_index, .. }, OtherEntry(index)) => {
                    (is_counting || meter.state == MeterState::EarlierTerm)
                        && match_index >= index
                        && node_of(world, counter).and_then(|it| it.term_at(*match_index))
                            == Some(meter.term)
                }
                (Event::VoteCounted { verdict, .. }, Votes | PreVotes) => {
                    is_counting && *verdict == VoteVerdict::Granted
                }
                (Event::ReadWaits { .. }, Read(_)) => is_counting,
                (Event::ReadConfirmed { .. }, Read(_)) => true,
                _ => false,
            }
        }
        TraceEventKind::Delivered { packet, .. }
            if is_counting && matches!(meter.subject, Read(_)) =>
        {
            matches!(&**packet, Packet::Raft(sent) if sent.to == counter && matches!(sent.message, Message::HeartbeatResponse { round: Some(_), .. }))
        }
        _ => false,
    }
}
