//! Reads: their confirmation by a quorum, and their results.

use super::events::quote_event;
use crate::explanations::narrator::context::{ClientRequest, Facts};
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{
    AnswerTemplate, CLIENT, Statement, new_statement, why,
};
use crate::facts::reachability::{active_nodes, could_lead, has_standard_quorums};
use crate::facts::reads::{ReadResult, read_result};
use crate::model::members::node_of;
use crate::model::operation_lookup::{find_operation, single_key_read};
use crate::model::packets::carries_operation;
use crate::model::replication::{MeterState, MeterSubject, Tally};
use quorum_cluster::{ClientError, Operation, Outcome, TraceEvent, TraceEventKind};
use quorum_kv::Request;
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Node, NodeId, ReadMode, Term};
use quorum_words::key;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum ReadClaim {
    /// The client is waiting for a read, or has just received `response`.
    Read {
        read: ClientRequest,
        is_serializable: bool,
        response: Option<TraceEvent>,
    },
    /// The read is pending, and `acks` have confirmed that `leader` still leads.
    ConfirmsRead {
        read: ClientRequest,
        leader: NodeId,
        acks: Tally,
    },
    /// The member of a linearizable read is connected to no quorum. The read is pending, or has just timed out.
    ReadWithoutQuorum {
        read: ClientRequest,
        has_timed_out: bool,
    },
    /// The leader has no entry from its `term`, so it can't serve the read, which is pending or has just timed out.
    ReadAwaitsCommit {
        read: ClientRequest,
        leader: NodeId,
        term: Term,
        has_timed_out: bool,
    },
    /// A read of one key has just returned `result`.
    ReadReturned {
        read: ClientRequest,
        is_serializable: bool,
        result: ReadResult,
    },
}

impl ReadClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Read { read, is_serializable, ref response } => {
                args.request(read);
                let answer = source_of_result(is_serializable);
                match response {
                    Some(event) => Statement { answer: Some(answer), ..quote_event(args.session, event) }.about_request(read),
                    None => new_statement(key!("status.reading"), answer).about_request(read),
                }
            }
            Self::ConfirmsRead { read, leader, ref acks } => {
                args.request(read).leader(leader).tally(acks);
                let message = if acks.missing() == 0 { key!("status.read-confirmed") } else { key!("status.read-confirming") };
                new_statement(message, why!("answer.read-confirming?", "answer.read-confirming", Raft(Rule::ReadFreshRound), OLD_READS))
                    .with_quorum_stops(acks).about_request(read)
            }
            Self::ReadWithoutQuorum { read, has_timed_out } => {
                args.request(read);
                let message = if has_timed_out { key!("status.read-timed-out") } else { key!("status.read-blocked") };
                new_statement(message, why!("answer.read-blocked?", "answer.read-blocked", Raft(Rule::ReadFreshRound), OLD_READS))
                    .about_request(read).warning()
            }
            Self::ReadAwaitsCommit { read, leader, term, has_timed_out } => {
                args.request(read).leader(leader).text("term", &term);
                let message = if has_timed_out { key!("status.read-no-commit-timed-out") } else { key!("status.read-no-commit") };
                new_statement(message, why!("answer.read-no-commit?", "answer.read-no-commit", Raft(Rule::ReadAfterOwnCommit), STORED_IS_NOT_COMMITTED))
                    .about_request(read).warning()
            }
            Self::ReadReturned { read, is_serializable, ref result } => {
                args.request(read).read_value(read.id, result.value.as_deref());
                let message = match (&result.value, result.is_stale) {
                    (Some(_), false) => key!("status.read-value"),
                    (Some(_), true) => key!("status.read-stale"),
                    (None, false) => key!("status.read-missing"),
                    (None, true) => key!("status.read-missing-stale"),
                };
                let answer = match result.value {
                    Some(_) => source_of_result(is_serializable),
                    None if is_serializable => why!("answer.missing?", "answer.missing-serializable", CLIENT, OLD_READS),
                    None => why!("answer.missing?", "answer.missing", CLIENT, OLD_READS),
                };
                new_statement(message, answer).about_request(read).warning()
            }
        }
    }
}

fn source_of_result(is_serializable: bool) -> AnswerTemplate {
    if is_serializable {
        why!("answer.read?", "answer.serializable", CLIENT, OLD_READS)
    } else {
        why!(
            "answer.read?",
            "answer.linearizable",
            Raft(Rule::ReadFreshRound),
            OLD_READS
        )
    }
}

impl Facts<'_> {
    /// Reports the pending read that a meter is counting.
    pub(crate) fn read_in_progress(&self) -> Option<ReadClaim> {
        self.meters.iter().find_map(|meter| {
            let MeterSubject::Read(id) = meter.subject else {
                return None;
            };
            let read = find_operation(self.session.operations(), id)?;
            (read.returned.is_none() && meter.state != MeterState::NoQuorum).then(|| {
                ReadClaim::ConfirmsRead {
                    read: ClientRequest::new(read),
                    leader: meter.leader_or_candidate,
                    acks: meter.tallies[0].clone(),
                }
            })
        })
    }

    /// Reports any read that is pending, or that has succeeded with the event `response`.
    pub(crate) fn read_status(
        &self,
        operation: &Operation,
        response: Option<&TraceEvent>,
    ) -> Option<ReadClaim> {
        let Request::Range(range) = operation.request()? else {
            return None;
        };
        let has_failed = matches!(operation.returned, Some((_, Outcome::Failed(_))));
        self.read_outcome(operation).or_else(|| {
            (!has_failed).then(|| ReadClaim::Read {
                read: ClientRequest::new(operation),
                is_serializable: range.serializable,
                response: response.cloned(),
            })
        })
    }

    /// Reports a read's result, or the reason why it has none.
    pub(crate) fn read_outcome(&self, operation: &Operation) -> Option<ReadClaim> {
        let (read, is_serializable) = (
            ClientRequest::new(operation),
            single_key_read(operation)?.serializable,
        );
        if let Some(result) = read_result(self.session, operation) {
            return Some(ReadClaim::ReadReturned {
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
            return Some(ReadClaim::ReadWithoutQuorum {
                read,
                has_timed_out,
            });
        }
        let leader = self
            .leader_without_own_entry(operation)
            .filter(|it| !is_serializable && side.contains(&it.id()))?;
        Some(ReadClaim::ReadAwaitsCommit {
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
