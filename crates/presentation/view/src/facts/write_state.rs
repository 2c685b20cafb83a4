//! Determines the state of a client write. The narrator and the lists of writes both use it.

use crate::facts::entries::{committed_index, find_commit};
use crate::facts::quorum_meter::{acked_members, can_reach_ack_quorum};
use crate::facts::reachability::{active_nodes, could_lead, is_quorum, reachable_members};
use crate::model::members::{log_entry, node_of, persisted_index, running_nodes};
use quorum_cluster::{
    Address, ClientError, LossReason, Member, Operation, OperationId, Outcome, Packet,
    TraceEventKind, World,
};
use quorum_raft::{DropReason, Entry, Envelope, Event, Index, Message, Node, NodeId, Role, Term};
use quorum_timeline::{EntryOutcome, Session};

/// The state of a write in the cluster. Its client may know less: see [`Response`](crate::playground::Response).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteState {
    /// The write is in flight from the client to a member, or from that member to the leader.
    Sending,
    /// The member that the client sends the write to is down, and the client keeps trying to connect.
    Reconnecting,
    Replicating,
    /// The members that have the write cannot reach a quorum.
    NoQuorum,
    /// The write is in no log yet, and the client's member doesn't know of a leader.
    NoLeader,
    /// The client has given up, but the write is still in a log or in flight.
    Indeterminate,
    Committed,
    /// The write was committed after the client had given up.
    CommittedLate,
    /// A leader appended the write, but it can never be committed.
    Discarded,
    /// The write never reached a leader's log.
    RequestLost(DropCause),
    /// A leader has appended the write, but no leader that can reach a quorum is replicating it.
    Uncommitted,
}

/// The reason why a write never reached a leader's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DropCause {
    /// The write was forwarded to the given leader, which was on the other side of a partition.
    CutLinkToLeader(NodeId),
    /// The write was forwarded to the given leader, which had crashed.
    SentToDeadLeader(NodeId),
    /// The request timed out while the member that received it was waiting for a leader.
    NoLeader,
    Other,
    /// The write was forwarded to the given member, which was no longer the leader and knew of no other.
    SentToFormerLeader(NodeId),
}

/// The colour in which a write's state is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum WriteTone {
    #[default]
    Neutral,
    Good,
    Warning,
}

impl WriteState {
    pub fn is_committed(self) -> bool {
        matches!(self, WriteState::Committed | WriteState::CommittedLate)
    }

    pub(crate) fn tone(self) -> WriteTone {
        match self {
            WriteState::Sending | WriteState::Replicating => WriteTone::Neutral,
            WriteState::Committed | WriteState::CommittedLate => WriteTone::Good,
            _ => WriteTone::Warning,
        }
    }
}

/// A log entry. By Log Matching, its index and term identify it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct EntryId {
    pub index: Index,
    pub term: Term,
    /// The client request that the entry contains.
    pub write: Option<OperationId>,
}

impl EntryId {
    pub(crate) fn new(entry: &Entry) -> EntryId {
        EntryId {
            index: entry.index,
            term: entry.term,
            write: OperationId::from_payload(&entry.payload),
        }
    }

    /// Returns a write's entry and its outcome, or `None` if no leader has appended the write by the playhead.
    pub(crate) fn of_write(
        session: &Session,
        write: OperationId,
    ) -> Option<(EntryId, EntryOutcome)> {
        let outcome = session.summary().write_outcome(write, session.position())?;
        let (index, term) = session.summary().entry_for_write(write)?;
        Some((
            EntryId {
                index,
                term,
                write: Some(write),
            },
            outcome,
        ))
    }

    /// Returns the members whose log contains the entry, including crashed ones.
    pub(crate) fn holders(self, world: &World) -> impl Iterator<Item = &Member> {
        let has_entry = move |member: &&Member| {
            log_entry(member, self.index).is_some_and(|it| it.term == self.term)
        };
        world.members().filter(has_entry)
    }

    /// Returns the highest-term leader whose log contains the entry.
    pub(crate) fn leader(self, world: &World) -> Option<&Node> {
        let leaders =
            running_nodes(world).filter(|node| node.role() == Role::Leader && self.is_in(node));
        leaders.max_by_key(|node| node.term())
    }

    /// Returns the leader that appended the entry, unless it has lost its role or a later leader has the entry.
    pub(crate) fn original_leader(self, world: &World) -> Option<&Node> {
        self.leader(world).filter(|node| node.term() == self.term)
    }

    /// Returns the members known to have persisted the entry. While its leader is in office, those are the members that
    /// have acknowledged it.
    pub(crate) fn replicas(self, world: &World) -> Vec<NodeId> {
        if let Some(leader) = self.original_leader(world) {
            return acked_members(leader, self.index);
        }
        let persisted = self
            .holders(world)
            .filter(|it| self.index <= persisted_index(it));
        persisted.map(Member::id).collect()
    }

    fn is_in(self, node: &Node) -> bool {
        node.term_at(self.index) == Some(self.term)
    }

    /// Returns the sender and receiver of each in-flight message that carries the entry.
    pub(crate) fn links_in_flight(self, world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
        let is_same = move |entry: &Entry| (entry.index, entry.term) == (self.index, self.term);
        world
            .messages_in_flight()
            .filter_map(move |(_, it)| match &*it.payload {
                Packet::Raft(Envelope {
                    from,
                    to,
                    message: Message::AppendRequest { entries, .. },
                    ..
                }) if entries.iter().any(is_same) => Some((*from, *to)),
                _ => None,
            })
    }

    /// Returns whether a copy of the entry may exist on a disk, in a message or in a member's queue.
    fn may_exist_outside_memory(self, world: &World) -> bool {
        self.links_in_flight(world).next().is_some()
            || world.members().any(|member| {
                member
                    .persistent_state()
                    .entry(self.index)
                    .is_some_and(|it| it.term == self.term)
                    || member.server().is_some_and(|it| it.inbox_len() > 0)
            })
    }
}

/// Returns the state of a write at the playhead. A lost request has the cause [`DropCause::Other`], because finding the
/// real cause is expensive: see [`drop_cause`].
pub(crate) fn write_state(session: &Session, write: &Operation) -> WriteState {
    let world = session.world();
    let gave_up_at = match &write.returned {
        Some((_, Outcome::Answered(_))) => return WriteState::Committed,
        Some((at, Outcome::Failed(_))) => Some(*at),
        None => None,
    };
    let Some((entry, outcome)) = EntryId::of_write(session, write.id) else {
        return match state_before_append(world, write) {
            Some(_) if gave_up_at.is_some() => WriteState::Indeterminate,
            state => state.unwrap_or(WriteState::RequestLost(DropCause::Other)),
        };
    };
    // An entry counts as discarded only once no running member has it, so that the user sees it being overwritten.
    let is_in_memory = running_nodes(world).any(|node| entry.is_in(node));
    match outcome {
        EntryOutcome::Certain(_) if entry.index <= committed_index(session) => {
            let is_late =
                |gave_up| find_commit(session, entry.index).is_some_and(|(_, at)| at > gave_up);
            if gave_up_at.is_some_and(is_late) {
                WriteState::CommittedLate
            } else {
                WriteState::Committed
            }
        }
        EntryOutcome::Gone(_) if !is_in_memory => WriteState::Discarded,
        EntryOutcome::Open if !is_in_memory && !entry.may_exist_outside_memory(world) => {
            WriteState::Discarded
        }
        _ if gave_up_at.is_some() => WriteState::Indeterminate,
        _ => uncommitted_state(world, entry),
    }
}

fn uncommitted_state(world: &World, entry: EntryId) -> WriteState {
    let leader = entry.leader(world);
    if leader.is_some_and(|leader| can_reach_ack_quorum(world, leader, entry.index)) {
        return WriteState::Replicating;
    }
    let holders: Vec<NodeId> = entry.holders(world).map(Member::id).collect();
    let may_receive = |node: &Node| {
        let id = node.id();
        let in_flight = entry.links_in_flight(world).filter(|(_, to)| *to == id);
        let mut senders = in_flight.map(|(from, _)| from).chain(leader.map(Node::id));
        let server = world.member(id).and_then(Member::server);
        entry.is_in(node)
            || senders.any(|from| world.connected(from, id))
            || server.is_some_and(|it| it.inbox_len() > 0)
    };
    // A member that has just joined doesn't know the voters yet.
    let may_lead = |node: &Node| {
        could_lead(world, node) || is_quorum(&world.conf_state(), &reachable_members(world, node))
    };
    let may_spread = active_nodes(world).any(|node| may_receive(node) && may_lead(node));
    let has_active_holder = active_nodes(world).any(|node| entry.is_in(node));
    if has_active_holder && !may_spread && !is_quorum(&world.conf_state(), &holders) {
        WriteState::NoQuorum
    } else {
        WriteState::Uncommitted
    }
}

/// Returns the state of a write that no leader has appended to its log yet, or `None` if no leader ever will.
fn state_before_append(world: &World, write: &Operation) -> Option<WriteState> {
    let id = write.id;
    let in_flight = |test: &dyn Fn(&Packet) -> bool| {
        world.messages_in_flight().any(|(_, it)| test(&it.payload))
    };
    let is_refusal = |packet: &Packet| {
        let refused = ClientError::ConnectionRefused;
        matches!(packet, Packet::Response { operation, result: Err(error) } if *operation == id && *error == refused)
    };
    let via = node_of(world, write.member);
    if in_flight(&|packet| packet.carries_request(id)) {
        Some(WriteState::Sending)
    } else if world.next_retry_time(id).is_some() || in_flight(&is_refusal) {
        Some(if via.is_some() {
            WriteState::Sending
        } else {
            WriteState::Reconnecting
        })
    } else if !world.is_write_in_flight(id) {
        None
    } else if via.is_some_and(|node| node.leader().is_none()) {
        Some(WriteState::NoLeader)
    } else {
        // The write is queued at a member that is paused, slow or waiting for its disk.
        Some(WriteState::Sending)
    }
}

/// Scans the trace for the reason why a write never reached a leader's log.
pub(crate) fn drop_cause(session: &Session, write: &Operation) -> DropCause {
    let deadline = write.called.after(session.options().request_timeout_us);
    let (mut cause, mut forwarded_at_step) = (DropCause::Other, None);
    for event in session.trace().between(write.called, deadline) {
        match &event.fact {
            TraceEventKind::Delivered { packet, .. } if packet.carries_request(write.id) => {
                cause = DropCause::Other;
                forwarded_at_step = matches!(**packet, Packet::Raft(_)).then_some(event.step);
            }
            TraceEventKind::Learned {
                member,
                event:
                    Event::Dropped {
                        reason: DropReason::NoLeader,
                    },
            } if forwarded_at_step == Some(event.step) => {
                return DropCause::SentToFormerLeader(*member);
            }
            TraceEventKind::Held { operation, .. } if *operation == write.id => {
                cause = DropCause::NoLeader
            }
            // A crash loses the writes that wait for a leader.
            TraceEventKind::Crashed { member, .. }
                if *member == write.member
                    && write.returned.as_ref().is_none_or(|it| event.time <= it.0) =>
            {
                cause = DropCause::Other
            }
            TraceEventKind::Lost {
                from: Address::Member(_),
                to: Address::Member(leader),
                packet,
                reason,
                ..
            } if packet.carries_request(write.id) && *reason != LossReason::Repeated => {
                return match reason {
                    LossReason::Cut => DropCause::CutLinkToLeader(*leader),
                    LossReason::ReceiverCrashed => DropCause::SentToDeadLeader(*leader),
                    _ => DropCause::Other,
                };
            }
            _ => {}
        }
    }
    cause
}
