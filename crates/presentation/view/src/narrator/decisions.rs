//! Claims about what a member, a client or the user has just decided. Deliveries of messages are not reported.

use super::choose::Facts;
use super::claim::{Claim, ClientRequest};
use crate::facts::reachability::{has_standard_quorums, reaches_quorum};
use crate::members::node_of;
use crate::operation_lookup::{find_operation, is_retried};
use crate::wording::describe::{HEADLINE_VISIBLE_US, is_described_by_its_effect};
use quorum_cluster::{
    Action, LossReason, OperationId, Outcome, Packet, TraceEvent, TraceEventKind, WaitReason,
};
use quorum_kv::Request;
use quorum_raft::{Event, Index, Message, Node, NodeId, Role, RoleReason, Term};
use quorum_sim::SimTime;
use quorum_timeline::MemberStatus;

impl Facts<'_> {
    /// Returns the latest notable event that still matches the cluster's state, and the last moment to show it.
    /// `shows_demo` says that the status line otherwise describes the Kubernetes demo instead of etcd.
    pub fn latest_decision(&self, shows_demo: bool) -> Option<(Claim, SimTime)> {
        let is_busy = shows_demo || self.has_load;
        // Normally, claims about the cluster's state cover crashes, partitions and elections.
        let reports_all = shows_demo || !has_standard_quorums(self.world);
        let mut oldest_step = 0;
        for event in self.session.trace().iter().rev() {
            let until = event.time.after(HEADLINE_VISIBLE_US);
            if until < self.session.now() || event.step < oldest_step {
                break;
            }
            let claim = match &event.fact {
                TraceEventKind::Violated(_) | TraceEventKind::FailedToStart { .. } => {
                    Some(Claim::Failure(event.clone()))
                }
                fact if is_fault(fact) || reports_all && changes_cluster_state(fact) => {
                    Some(Claim::Event(event.clone()))
                }
                _ if shows_demo => None,
                TraceEventKind::Acted(action) => self.restart(action),
                TraceEventKind::Called { operation, .. }
                | TraceEventKind::Returned { operation, .. } => {
                    self.client_event(event, *operation)
                }
                TraceEventKind::Learned {
                    member,
                    event: decision,
                } => self
                    .election_decision(event, *member, decision)
                    .or_else(|| self.log_decision(event, *member, decision)),
                _ => None,
            };
            if let Some(claim) = claim {
                return Some((claim, until));
            }
            if self.outdates_earlier_events(&event.fact, is_busy) {
                oldest_step = event.step;
            }
        }
        None
    }

    fn outdates_earlier_events(&self, fact: &TraceEventKind, is_busy: bool) -> bool {
        match fact {
            TraceEventKind::Acted(_) | TraceEventKind::Crashed { .. } => true,
            TraceEventKind::Learned { member, event } => match event {
                Event::RoleChanged { role, .. } => *role != Role::Follower,
                Event::Committed { .. } => {
                    !is_busy && self.leader.is_some_and(|it| it.id() == *member)
                }
                _ => false,
            },
            _ => false,
        }
    }

    fn restart(&self, action: &Action) -> Option<Claim> {
        let Action::Restart { member } = *action else {
            return None;
        };
        // Once the member has heard from a leader, its state is no longer the one from its disk.
        let node = node_of(self.world, member)
            .filter(|it| it.role() == Role::Follower && it.leader().is_none())?;
        Some(Claim::Restarted {
            member,
            term: node.term(),
            last: node.last_index(),
        })
    }

    fn client_event(&self, event: &TraceEvent, id: OperationId) -> Option<Claim> {
        let operation = find_operation(self.session.operations(), id)?;
        if !self.is_from_user(operation) {
            return None;
        }
        let is_call = matches!(event.fact, TraceEventKind::Called { .. });
        if is_call == operation.returned.is_none()
            && let Some(claim) = self.read_outcome(operation)
        {
            return Some(claim);
        }
        let request = ClientRequest::new(operation);
        let is_write = operation.request().is_some_and(Request::is_write);
        let outcome = operation.returned.as_ref().map(|(_, outcome)| outcome);
        let is_tracked = has_standard_quorums(self.world) && !self.has_load;
        match (operation.request(), outcome) {
            (_, Some(_)) if is_call => None,
            (Some(Request::Range(range)), None | Some(Outcome::Answered(_))) => Some(Claim::Read {
                read: request,
                is_serializable: range.serializable,
                response: outcome.map(|_| event.clone()),
            }),
            (_, Some(Outcome::Failed(error)))
                if is_write
                    && !error.is_definite_failure()
                    && !is_retried(self.session, operation) =>
            {
                // The crash that broke a connection matters more than the error.
                node_of(self.world, request.via).map(|_| Claim::GaveUp(request))
            }
            // The claims about the write's progress say more.
            (Some(Request::Put(_)), Some(Outcome::Answered(_))) | (_, None)
                if is_write && is_tracked =>
            {
                None
            }
            _ => Some(Claim::Event(event.clone())),
        }
    }

    fn election_decision(
        &self,
        event: &TraceEvent,
        member: NodeId,
        decision: &Event,
    ) -> Option<Claim> {
        match *decision {
            Event::VoteRefused {
                candidate,
                term,
                pre,
                reason,
            } => {
                // Members without a quorum repeat their campaigns indefinitely. The missing quorum is what matters.
                node_of(self.world, candidate).filter(|node| reaches_quorum(self.world, node))?;
                let (candidate_last, _) = self.position_in_request(event, candidate, member)?;
                Some(Claim::VoteDenied {
                    voter: member,
                    candidate,
                    term,
                    pre,
                    reason,
                    candidate_last,
                })
            }
            Event::RoleChanged {
                role: Role::Follower,
                term,
                reason,
                ..
            } => {
                // A leader that is shutting down exits in the same step.
                node_of(self.world, member)?;
                let higher_term = match reason {
                    RoleReason::LostQuorum => None,
                    RoleReason::HigherTerm { from }
                        if self.was_leader_before(member, event.step) =>
                    {
                        Some((from, term))
                    }
                    RoleReason::Removed => return Some(Claim::Event(event.clone())),
                    _ => return None,
                };
                Some(Claim::SteppedDown {
                    member,
                    higher_term,
                })
            }
            Event::CampaignRefused { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAborted { .. } => Some(Claim::Event(event.clone())),
            _ => None,
        }
    }

    fn log_decision(&self, event: &TraceEvent, member: NodeId, decision: &Event) -> Option<Claim> {
        let node = node_of(self.world, member).filter(|_| !self.has_load)?;
        match *decision {
            // A new member rejects index 0 to ask for a snapshot.
            Event::AppendRefused { leader, prev_index } if prev_index > node.snapshot_index() => {
                let ((index, expected), message) =
                    self.position_in_request(event, leader, member)?;
                let found = node.term_at(index);
                (index == prev_index && found != Some(expected)).then_some(Claim::AppendRejected {
                    member,
                    leader,
                    index,
                    expected,
                    found,
                    is_empty: matches!(message, Message::AppendRequest { entries, .. } if entries.is_empty()),
                })
            }
            Event::Mismatched {
                node: follower,
                next_index,
                prev_index,
            } if node.role() == Role::Leader && next_index <= prev_index => {
                // A late rejection is no news if the follower has caught up meanwhile.
                let matches = |it: &Node| it.term_at(prev_index) == node.term_at(prev_index);
                (!node_of(self.world, follower).is_some_and(matches)).then_some(Claim::BacksUp {
                    leader: member,
                    member: follower,
                    next: next_index,
                })
            }
            Event::Truncated { from, to } => Some(Claim::Truncated {
                member,
                leader: node.leader()?,
                from,
                to,
            }),
            Event::ConfChanged { .. } if node.role() == Role::Leader => {
                Some(Claim::Event(event.clone()))
            }
            Event::SnapshotSent { .. }
            | Event::SnapshotRestored { .. }
            | Event::Compacted { .. }
            | Event::ConfChangeRefused { .. }
            | Event::Nonsense { .. } => Some(Claim::Event(event.clone())),
            _ => None,
        }
    }

    /// Returns the index and term in the request that `decision` answers: a candidate's last entry, or the entry that
    /// precedes those in an AppendEntries request. Also returns the request. Returns `None` unless the step delivered
    /// exactly one such request.
    fn position_in_request(
        &self,
        decision: &TraceEvent,
        from: NodeId,
        to: NodeId,
    ) -> Option<((Index, Term), &Message)> {
        let events = self
            .session
            .trace()
            .between(decision.time, decision.time.after(1));
        let mut positions = events
            .filter(|it| it.step == decision.step)
            .filter_map(|event| {
                let TraceEventKind::Delivered { packet, .. } = &event.fact else {
                    return None;
                };
                match &**packet {
                    Packet::Raft(sent) if (sent.from, sent.to) == (from, to) => {
                        match sent.message {
                            Message::AppendRequest {
                                prev_index,
                                prev_term,
                                ..
                            } => Some(((prev_index, prev_term), &sent.message)),
                            Message::VoteRequest {
                                last_index,
                                last_term,
                                ..
                            }
                            | Message::PreVoteRequest {
                                last_index,
                                last_term,
                            } => Some(((last_index, last_term), &sent.message)),
                            _ => None,
                        }
                    }
                    _ => None,
                }
            });
        positions.next().filter(|_| positions.next().is_none())
    }

    fn was_leader_before(&self, member: NodeId, step: u64) -> bool {
        let mut timelines = self.session.summary().member_timelines().iter();
        timelines
            .find(|it| it.member == member)
            .is_some_and(|timeline| {
                let mut past = timeline.stretches.iter().rev();
                past.find(|it| it.from.step < step && it.standing != MemberStatus::Paused)
                    .is_some_and(|it| it.standing == MemberStatus::Leader)
            })
    }
}

/// Returns whether an event is a crash, a restart, a partition, its healing or an election win.
fn changes_cluster_state(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Acted(action) => matches!(
            **action,
            Action::Restart { .. } | Action::Partition { .. } | Action::Heal
        ),
        TraceEventKind::Learned { event, .. } => matches!(
            event,
            Event::RoleChanged {
                role: Role::Leader,
                ..
            }
        ),
        _ => matches!(fact, TraceEventKind::Crashed { .. }),
    }
}

/// Returns whether an event is an action or a fault that no claim about the cluster's state would mention.
fn is_fault(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Acted(action) => {
            !changes_cluster_state(fact)
                && !action.is_setup()
                && !is_described_by_its_effect(action)
        }
        TraceEventKind::Lost { reason, .. } => *reason == LossReason::Dropped,
        TraceEventKind::Waiting { reason, .. } => *reason == WaitReason::Hand,
        TraceEventKind::Torn { .. }
        | TraceEventKind::Repaired { .. }
        | TraceEventKind::Ended { .. }
        | TraceEventKind::Refused { .. } => true,
        _ => false,
    }
}
