//! Claims about reads of one key.

use super::choose::Facts;
use super::claim::{Claim, ClientRequest};
use super::requests::RESULT_SHOWN_US;
use crate::facts::quorum_meter::{MeterState, MeterSubject};
use crate::facts::reachability::{active_nodes, could_lead, has_standard_quorums};
use crate::facts::reads::read_result;
use crate::members::node_of;
use crate::operation_lookup::find_operation;
use crate::operation_lookup::single_key_read;
use crate::packets::carries_operation;
use quorum_cluster::{ClientError, Operation, Outcome, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Node, ReadMode};
use quorum_sim::SimTime;

impl Facts<'_> {
    /// Reports the pending read that a meter is counting.
    pub fn read_in_progress(&self) -> Option<Claim> {
        self.meters.iter().find_map(|meter| {
            let MeterSubject::Read(id) = meter.subject else {
                return None;
            };
            let read = find_operation(self.session.operations(), id)?;
            (read.returned.is_none() && meter.state != MeterState::NoQuorum).then(|| {
                Claim::ConfirmsRead {
                    read: ClientRequest::new(read),
                    leader: meter.leader_or_candidate,
                    acks: meter.tallies[0].clone(),
                }
            })
        })
    }

    /// Keeps reporting the end of a read until the user acts, so that there is time to ask *Why?*.
    pub fn lingering_read(&self) -> Option<(Claim, SimTime)> {
        let read = self.recent_requests().next()?;
        let (at, _) = read.returned.as_ref()?;
        let until = Some(at.after(RESULT_SHOWN_US)).filter(|until| *until >= self.session.now())?;
        let claim = self
            .read_outcome(read)
            .filter(|_| !self.has_acted_since(*at, |_| true))?;
        Some((claim, until))
    }

    /// Reports a read's result, or the reason why it has none.
    pub fn read_outcome(&self, operation: &Operation) -> Option<Claim> {
        let (read, is_serializable) = (
            ClientRequest::new(operation),
            single_key_read(operation)?.serializable,
        );
        if let Some(result) = read_result(self.session, operation) {
            return Some(Claim::ReadReturned {
                read,
                is_serializable,
                result,
            });
        }
        let has_timed_out = match operation.returned {
            None => false,
            Some((
                _,
                Outcome::Failed(ClientError::DeadlineExceeded | ClientError::RequestTimedOut),
            )) => true,
            Some(_) => return None,
        };
        let world = self.world;
        let side = self.groups.iter().find(|it| it.contains(&read.via))?;
        let is_blocked = !is_serializable
            && has_standard_quorums(world)
            && world.options().raft.read_mode != ReadMode::LeaseBased
            && node_of(world, read.via).is_some()
            && self
                .tally(
                    &mut active_nodes(world)
                        .map(|it| it.id())
                        .filter(|id| side.contains(id)),
                )
                .missing()
                > 0
            && !active_nodes(world).any(|it| side.contains(&it.id()) && could_lead(world, it))
            && !world
                .messages_in_flight()
                .any(|(_, it)| carries_operation(&it.payload, read.id));
        if is_blocked {
            return Some(Claim::ReadWithoutQuorum {
                read,
                has_timed_out,
            });
        }
        let leader = self
            .leader_without_own_entry(operation)
            .filter(|it| !is_serializable && side.contains(&it.id()))?;
        Some(Claim::ReadAwaitsCommit {
            read,
            leader: leader.id(),
            term: leader.term(),
            has_timed_out,
        })
    }

    /// Returns the leader on which a read depends, if it has no entry from its own term. A no-op entry prevents that.
    fn leader_without_own_entry(&self, read: &Operation) -> Option<&Node> {
        let leader = self
            .leader
            .filter(|it| it.term_at(it.last_index()) != Some(it.term()))?;
        // An earlier leader may have confirmed the read.
        let mut since_call = self
            .session
            .trace()
            .iter()
            .rev()
            .take_while(|it| it.time >= read.called);
        let waits = self
            .world
            .options()
            .raft
            .rules
            .is_on(Rule::ReadAfterOwnCommit)
            && node_of(self.world, read.member)?
                .leader()
                .is_none_or(|id| id == leader.id())
            && !since_call.any(|it| {
                matches!(
                    it.fact,
                    TraceEventKind::Learned {
                        event: Event::ReadConfirmed { .. },
                        ..
                    }
                )
            });
        waits.then_some(leader)
    }
}
