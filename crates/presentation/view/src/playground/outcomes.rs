//! Determines the state of each client write from the members' logs, the messages in flight and the trace.

use super::KEY;
use super::writes::{DropCause, Response, WriteState, WriteView};
use crate::members::{last_index, log_entry, persisted_index, running_nodes};
use crate::reachability::reaches_quorum;
use crate::replication::entries::{
    committed_index, entries_newest_first, find_commit, written_value,
};
use crate::replication::quorum_meter::{acked_members, can_reach_ack_quorum};
use crate::wording::labels::lossy_text;
use quorum_cluster::{
    Address, ClientError, LossReason, Member, Operation, OperationId, Outcome, Packet,
    TraceEventKind, World,
};
use quorum_kv::Request;
use quorum_raft::{Entry, Event, Index, Message, Node, NodeId, Role, Term};
use quorum_timeline::{EntryOutcome, Session};

/// The maximum length of the playground's list of writes.
const MAX_LISTED_WRITES: usize = 100;
/// The maximum number of entries at the end of a Raft log that are searched for client writes.
const MAX_SCAN_ENTRIES: usize = 400;

/// Computes the states of client writes on one timeline branch. Caches the states of failed writes, because finding the
/// cause of a failure requires scanning the trace.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct WriteTracker {
    /// The writes that can never commit, as `(id, simulation step at which the failure was detected, final state)`.
    failed_writes: Vec<(OperationId, u64, WriteState)>,
}

impl WriteTracker {
    /// Returns the writes to the playground's key up to the playhead, newest first. The tracker caches results, so it
    /// must not be reused on another timeline branch.
    pub fn recent_writes(&mut self, session: &Session) -> Vec<WriteView> {
        let newest = session.operations().iter().rev().take(MAX_LISTED_WRITES);
        let writes =
            newest.filter(|it| it.request().and_then(|it| written_value(it, KEY)).is_some());
        self.write_views(session, writes.collect())
    }

    /// Builds a [`WriteView`] for each operation in `writes`. A view's `value` is empty unless the operation is a put.
    pub fn write_views(&mut self, session: &Session, writes: Vec<&Operation>) -> Vec<WriteView> {
        if writes.is_empty() {
            return Vec::new();
        }
        let (world, logs) = (session.world(), ClusterLogs::new(session));
        let voters = world.conf_state().voters;
        let view = |operation: &Operation| {
            let value = match operation.request()? {
                Request::Put(put) => lossy_text(&put.value),
                _ => String::new(),
            };
            let mut proposals = logs.proposals.iter();
            let proposal = proposals.find(|proposal| proposal.operation == operation.id);
            let state = self.write_state(session, &logs, operation, proposal);
            let is_failed = matches!(state, WriteState::Discarded | WriteState::RequestLost(_));
            let proposal = proposal.filter(|_| !is_failed);
            let mut copies =
                proposal.map_or_else(Vec::new, |proposal| members_storing_entry(world, proposal));
            copies.retain(|id| voters.contains(id));
            Some(WriteView {
                operation: operation.id,
                client: operation.client,
                via: operation.member,
                value,
                sent_at: operation.called,
                state,
                response: Response::from_operation(operation),
                persisted_count: copies.len(),
                voter_count: voters.len(),
                term: proposal.map(|proposal| proposal.term),
            })
        };
        writes.into_iter().filter_map(view).collect()
    }

    fn write_state(
        &mut self,
        session: &Session,
        logs: &ClusterLogs,
        operation: &Operation,
        proposal: Option<&Proposal>,
    ) -> WriteState {
        let (id, world, step) = (operation.id, session.world(), session.steps());
        let mut failed = self.failed_writes.iter();
        if let Some((.., state)) = failed.find(|(other, since, _)| *other == id && *since <= step) {
            return *state;
        }
        let state = match (proposal, &operation.returned) {
            (_, Some((_, Outcome::Answered(_)))) => return WriteState::Committed,
            (Some(proposal), returned) if logs.is_committed(proposal) => {
                let at = find_commit(session, proposal.index).map(|(_, at)| at);
                return match returned {
                    Some((gave_up, _)) if at > Some(*gave_up) => WriteState::CommittedLate,
                    _ => WriteState::Committed,
                };
            }
            // Wait until no running member has the entry, so that the user sees it being overwritten.
            (Some(proposal), _)
                if logs.can_never_commit(proposal)
                    && nodes_with_entry(world, proposal).next().is_none() =>
            {
                WriteState::Discarded
            }
            (Some(proposal), None) => return uncommitted_write_state(world, proposal),
            (Some(_), Some(_)) => return WriteState::Unknown,
            // The write's entry has been compacted, or is too far back in the log to be scanned.
            (None, _) if is_certain_to_commit(session, id) => return WriteState::Committed,
            (None, returned) => match state_before_append(world, id) {
                Some(state) if returned.is_none() => return state,
                Some(_) => return WriteState::Unknown,
                None => failure_from_trace(session, operation),
            },
        };
        self.failed_writes.push((id, step, state));
        state
    }
}

/// The Raft log position of a client write.
struct Proposal {
    operation: OperationId,
    index: Index,
    term: Term,
}

impl Proposal {
    fn from_entry(entry: &Entry) -> Option<Proposal> {
        Some(Proposal {
            operation: OperationId::from_payload(&entry.payload)?,
            index: entry.index,
            term: entry.term,
        })
    }

    /// Returns whether the member's log contains this entry. By Log Matching, index and term identify it.
    fn is_in_log_of(&self, member: &Member) -> bool {
        log_entry(member, self.index).is_some_and(|entry| entry.term == self.term)
    }
}

fn is_certain_to_commit(session: &Session, write: OperationId) -> bool {
    let outcome = session.summary().write_outcome(write, session.position());
    matches!(outcome, Some(EntryOutcome::Certain(_)))
}

/// The client writes found in the members' Raft logs and in AppendEntries messages in flight.
struct ClusterLogs<'a> {
    proposals: Vec<Proposal>,
    commit_index: Index,
    /// The member with the most up-to-date log, which contains every committed entry.
    most_up_to_date_member: Option<&'a Member>,
}

impl<'a> ClusterLogs<'a> {
    fn new(session: &'a Session) -> ClusterLogs<'a> {
        let world = session.world();
        let last = |member: &&Member| {
            let index = last_index(member);
            let snapshot = member.persistent_state().snapshot.term;
            let term = log_entry(member, index).map_or(snapshot, |entry| entry.term);
            (term, index)
        };
        let reference = world.members().max_by_key(last);
        let term_in_reference = |index| Some(log_entry(reference?, index)?.term);
        // By Log Matching, another log equals the reference log up to the last entry that they share.
        let diverging = world.members().flat_map(|member| {
            let entries = entries_newest_first(member).take(MAX_SCAN_ENTRIES);
            entries.take_while(|it| term_in_reference(it.index) != Some(it.term))
        });
        let in_flight = world
            .messages_in_flight()
            .flat_map(|(_, it)| match &*it.payload {
                Packet::Raft(envelope) => match &envelope.message {
                    Message::AppendRequest { entries, .. } => &entries[..],
                    _ => &[],
                },
                _ => &[],
            });
        let entries = reference.into_iter().flat_map(entries_newest_first);
        let entries = entries.take(MAX_SCAN_ENTRIES);
        let entries = entries.chain(diverging).chain(in_flight);
        ClusterLogs {
            proposals: entries.filter_map(Proposal::from_entry).collect(),
            commit_index: committed_index(session),
            most_up_to_date_member: reference,
        }
    }

    fn is_committed(&self, proposal: &Proposal) -> bool {
        let has_entry = |member| proposal.is_in_log_of(member);
        proposal.index <= self.commit_index && self.most_up_to_date_member.is_some_and(has_entry)
    }

    /// Returns whether an uncommitted entry can never commit. That is the case once another entry is committed at the
    /// same index, or any entry from a later term is committed.
    fn can_never_commit(&self, proposal: &Proposal) -> bool {
        let reference = self.most_up_to_date_member;
        let last = reference.and_then(|member| log_entry(member, self.commit_index));
        proposal.index <= self.commit_index || last.is_some_and(|last| last.term > proposal.term)
    }
}

/// Returns the running nodes whose log contains the proposal's entry.
fn nodes_with_entry<'a>(
    world: &'a World,
    proposal: &'a Proposal,
) -> impl Iterator<Item = &'a Node> {
    running_nodes(world).filter(|node| node.term_at(proposal.index) == Some(proposal.term))
}

/// Returns the highest-term leader whose log contains the proposal's entry.
fn leader_with_entry<'a>(world: &'a World, proposal: &'a Proposal) -> Option<&'a Node> {
    let leaders = nodes_with_entry(world, proposal).filter(|node| node.role() == Role::Leader);
    leaders.max_by_key(|node| node.term())
}

fn members_storing_entry(world: &World, proposal: &Proposal) -> Vec<NodeId> {
    let leader = leader_with_entry(world, proposal);
    if let Some(leader) = leader.filter(|node| node.term() == proposal.term) {
        return acked_members(leader, proposal.index);
    }
    let has_entry = |member: &&Member| {
        proposal.is_in_log_of(member) && proposal.index <= persisted_index(member)
    };
    world.members().filter(has_entry).map(Member::id).collect()
}

/// Returns the state of an uncommitted write that has a log entry.
fn uncommitted_write_state(world: &World, proposal: &Proposal) -> WriteState {
    let awaits_election = || {
        !world.is_write_available()
            && nodes_with_entry(world, proposal).any(|node| reaches_quorum(world, node))
    };
    match leader_with_entry(world, proposal) {
        Some(leader) if can_reach_ack_quorum(world, leader, proposal.index) => {
            WriteState::Replicating
        }
        None if awaits_election() => WriteState::NoLeader,
        _ => WriteState::NoMajority,
    }
}

/// Returns the state of a write that no leader has appended to its log yet, or `None` if no leader ever will.
fn state_before_append(world: &World, id: OperationId) -> Option<WriteState> {
    let in_flight = |test: &dyn Fn(&Packet) -> bool| {
        world.messages_in_flight().any(|(_, it)| test(&it.payload))
    };
    let is_refusal = |packet: &Packet| {
        let refused = ClientError::ConnectionRefused;
        matches!(packet, Packet::Response { operation, result: Err(error) } if *operation == id && *error == refused)
    };
    let is_unsent = |node: &Node| {
        let mut unsent = node.unsent().iter().cloned();
        unsent.any(|envelope| Packet::Raft(envelope).carries_request(id))
    };
    if in_flight(&|packet| packet.carries_request(id)) || running_nodes(world).any(is_unsent) {
        Some(WriteState::Sending)
    } else if world.next_retry_time(id).is_some() || in_flight(&is_refusal) {
        Some(WriteState::Reconnecting)
    } else {
        world.is_write_in_flight(id).then_some(WriteState::NoLeader)
    }
}

/// Scans the trace for the reason why a write failed. The write must be in no log and in no message in flight.
fn failure_from_trace(session: &Session, operation: &Operation) -> WriteState {
    let deadline = operation.called.after(session.options().request_timeout_us);
    let events = session.trace().between(operation.called, deadline);
    let mut state = WriteState::RequestLost(DropCause::Other);
    let mut receiver = None;
    for event in events {
        match &event.fact {
            TraceEventKind::Delivered { to, packet, .. }
                if packet.carries_request(operation.id) =>
            {
                receiver = Some(*to);
                state = WriteState::RequestLost(DropCause::Other);
            }
            TraceEventKind::Sent { packet, .. } if packet.carries_request(operation.id) => {
                receiver = None
            }
            TraceEventKind::Held { operation: id, .. } if *id == operation.id => {
                state = WriteState::RequestLost(DropCause::NoLeader);
            }
            TraceEventKind::Lost {
                from: Address::Member(_),
                to: Address::Member(leader),
                packet,
                reason,
                ..
            } if packet.carries_request(operation.id) => {
                state = WriteState::RequestLost(match reason {
                    LossReason::Cut => DropCause::CutLinkToLeader(*leader),
                    LossReason::ReceiverCrashed => DropCause::SentToDeadLeader(*leader),
                    _ => DropCause::Other,
                });
            }
            // The receiver has neither forwarded nor dropped the write, so it must have appended it as the leader.
            TraceEventKind::Learned {
                member,
                event: Event::Appended { .. },
            } if receiver == Some(Address::Member(*member)) => return WriteState::Discarded,
            TraceEventKind::Crashed { member, .. }
            | TraceEventKind::Learned {
                member,
                event: Event::Dropped { .. },
            } if receiver == Some(Address::Member(*member))
                && state != WriteState::RequestLost(DropCause::NoLeader) =>
            {
                receiver = None
            }
            TraceEventKind::Returned { operation: id, .. } if *id == operation.id => {
                receiver = None
            }
            _ => {}
        }
    }
    state
}
