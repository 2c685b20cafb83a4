//! The trace: everything that happens in a run, as a list of facts. It is the only way out of a
//! world: everything that is drawn, printed or checked comes from the trace, or from the state that
//! it explains.

use super::action::Action;
use super::address::Address;
use super::call::{Call, CallResponse};
use super::client::{ClientError, ClientId, OperationId, Outcome};
use super::program::{ProcessId, ProgramEvent, RpcId};
use super::violation::Violation;
use quorum_kv::{Caller, Revision};
use quorum_raft::{Envelope, Event, Index, NodeId};
use quorum_sim::{Flight, FlightId, SimTime};
use serde::Serialize;
use std::sync::Arc;

/// A fact, with its time and its step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct TraceEvent {
    /// When it happened.
    pub time: SimTime,
    /// The step that it belongs to: steps are the events and actions of a run, counted from 1.
    /// One step can have many facts.
    pub step: u64,
    /// What happened.
    pub fact: TraceEventKind,
}

/// What happened.
///
/// The hash of a trace depends on the order of the variants, here and in all types that a fact
/// contains. So new variants go last.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum TraceEventKind {
    /// An action from outside was carried out.
    Acted(Box<Action>),
    /// A member started, for the first time or again.
    Started {
        /// The member that started.
        member: NodeId,
    },
    /// A member crashed.
    Crashed {
        /// The member that crashed.
        member: NodeId,
        /// How many writes were not synced, and are lost.
        lost_writes: usize,
    },
    /// A message was sent.
    Sent {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// When it arrives, unless it is held or lost.
        arrives: SimTime,
        /// The content.
        packet: Arc<Packet>,
    },
    /// A message arrived.
    Delivered {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// When it was sent.
        sent: SimTime,
        /// The content.
        packet: Arc<Packet>,
    },
    /// A message was lost at the end of its way.
    Lost {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// When it was sent.
        sent: SimTime,
        /// The content.
        packet: Arc<Packet>,
        /// Why it was lost.
        reason: LossReason,
    },
    /// A member's Raft node learned or decided something.
    Learned {
        /// The member whose node it is.
        member: NodeId,
        /// What the node learned or decided.
        event: Event,
    },
    /// A member handed a write to its disk.
    Wrote {
        /// The member.
        member: NodeId,
        /// The indexes of the first and the last entry, if it holds entries.
        entries: Option<(Index, Index)>,
        /// When the disk has all of it. A power failure would still lose it.
        written_at: SimTime,
        /// When it will be durable, unless the disk stalls before.
        synced_at: SimTime,
    },
    /// A write became durable.
    Synced {
        /// The member.
        member: NodeId,
        /// The indexes of the first and the last entry, if it holds entries.
        entries: Option<(Index, Index)>,
    },
    /// A member applied an entry to its store.
    Applied {
        /// The member.
        member: NodeId,
        /// The index of the entry.
        index: Index,
        /// The operation that the entry belongs to; `None` for entries of Raft's own.
        operation: Option<OperationId>,
        /// The revision of the store afterwards.
        revision: Revision,
    },
    /// A client sent a request.
    Called {
        /// The id of the operation.
        operation: OperationId,
        /// The client.
        client: ClientId,
        /// The member to which it is sent.
        member: NodeId,
        /// The call, with its arguments.
        call: Arc<Call>,
        /// The question of a program to which the request belongs, perhaps not for the first time;
        /// `None` if no program asks.
        question: Option<RpcId>,
    },
    /// A member holds a request, since it knows no leader.
    Held {
        /// The member that holds it.
        member: NodeId,
        /// The operation of the request.
        operation: OperationId,
    },
    /// An operation ended for its client.
    Returned {
        /// The id of the operation.
        operation: OperationId,
        /// The client.
        client: ClientId,
        /// How it ended.
        outcome: Outcome,
    },
    /// A property that must always hold was violated in this step. The world does not check
    /// properties: an observer of the run appends this fact after the step.
    Violated(Box<Violation>),
    /// The network made a second copy of a message. It counts as sent.
    Duplicated {
        /// The id of the original.
        original: FlightId,
        /// The id of the copy.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// When the copy arrives, if it arrives.
        arrives: SimTime,
        /// The content.
        packet: Arc<Packet>,
    },
    /// A message is held on its way, or has reached a receiver that does not handle it yet.
    Waiting {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The content.
        packet: Arc<Packet>,
        /// Why it waits.
        reason: WaitReason,
    },
    /// A crash left half of a record on a disk.
    Torn {
        /// The member whose disk it is.
        member: NodeId,
    },
    /// A member that starts found half of a record at the end of its disk, and cut it off.
    Repaired {
        /// The member.
        member: NodeId,
    },
    /// A process refused to start, or ended by itself.
    FailedToStart {
        /// The member.
        member: NodeId,
        /// Its last message, in etcd's words.
        error: String,
    },
    /// A program of a client reports an event.
    Ran {
        /// The client that runs the program.
        client: ClientId,
        /// The run of the program.
        run: ProcessId,
        /// The event.
        event: Box<ProgramEvent>,
    },
    /// A fault with a limited duration has ended.
    Ended {
        /// The action that had caused the fault.
        action: Box<Action>,
    },
    /// A planned action was impossible when its time came.
    Refused {
        /// The planned action.
        action: Box<Action>,
        /// The error message. It is part of the trace hash, so its wording never changes.
        reason: String,
    },
}

impl TraceEventKind {
    #[inline]
    pub(super) fn delivered(
        flight: FlightId,
        message: &Flight<Address, SharedPacket>,
    ) -> TraceEventKind {
        TraceEventKind::Delivered {
            flight,
            from: message.from,
            to: message.to,
            sent: message.sent,
            packet: message.payload.clone(),
        }
    }

    pub(super) fn lost(
        flight: FlightId,
        message: Flight<Address, SharedPacket>,
        reason: LossReason,
    ) -> TraceEventKind {
        TraceEventKind::Lost {
            flight,
            from: message.from,
            to: message.to,
            sent: message.sent,
            packet: message.payload,
            reason,
        }
    }
}

/// Why a message waits.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum WaitReason {
    /// Its link is held.
    LinkHeld,
    /// The message itself is held.
    Hand,
    /// The receiving process is paused.
    Paused,
    /// The receiving process is busy with earlier messages.
    Busy,
}

/// What the network carries. Copies and facts share it.
pub(super) type SharedPacket = Arc<Packet>;

/// The content of a message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Packet {
    /// Member to member: a message of Raft.
    Raft(Envelope),
    /// Client to member: a call. Members also forward calls to the leader in this way.
    Request {
        /// The id of the operation.
        operation: OperationId,
        /// The call, with its arguments.
        call: Arc<Call>,
        /// The user who asks.
        caller: Caller,
    },
    /// The answer to a request.
    Response {
        /// The operation that is answered.
        operation: OperationId,
        /// The answer, or an error in its place.
        result: Result<Arc<CallResponse>, ClientError>,
    },
    /// Member to client: a message of a stream.
    Streamed {
        /// The operation that began the stream.
        operation: OperationId,
        /// The number of the message in its stream, from 1, so that a lost one is noticed.
        number: u64,
        /// The content.
        answer: Arc<CallResponse>,
    },
    /// Client to member: a message about a stream that is under way.
    Upstream {
        /// The operation that began the stream.
        operation: OperationId,
        /// What the client wants.
        note: StreamRequest,
    },
    /// Member to member: you were removed from the cluster.
    Removed,
    /// Client to member: a program opens a connection.
    Dial {
        /// The run of the program.
        run: ProcessId,
    },
    /// Member to client: the connection is open.
    Accepted {
        /// The run of the program.
        run: ProcessId,
    },
    /// The machine of a member to a client: no process listens here, or the one that did is gone.
    Closed {
        /// The run of the program.
        run: ProcessId,
    },
}

/// What a client wants of a stream.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum StreamRequest {
    /// The member shall end the stream.
    Cancel,
    /// The member shall answer, if it is still there. The answer is a message without events that
    /// does not count.
    Ping,
    /// The member shall say up to which revision it has sent everything, in a message without
    /// events.
    Progress,
}

impl Packet {
    pub(super) fn response(
        operation: OperationId,
        result: Result<CallResponse, ClientError>,
    ) -> Packet {
        Packet::Response {
            operation,
            result: result.map(Arc::new),
        }
    }

    /// Returns whether it brings an operation to a member: from its client, or from a member that forwards it.
    pub fn carries_request(&self, wanted: OperationId) -> bool {
        match self {
            Packet::Request { operation, .. } => *operation == wanted,
            Packet::Raft(envelope) => wanted.is_proposed_in(envelope),
            _ => false,
        }
    }
}

/// Why a message was lost.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum LossReason {
    /// Its link was cut when it would have arrived.
    Cut,
    /// The receiver was down when the message arrived, or crashed before it handled the message.
    ReceiverCrashed,
    /// Its link loses messages at random.
    Chance,
    /// An action from outside dropped it.
    Dropped,
    /// The receiver has got the message already: this is a copy.
    Repeated,
    /// The sender belongs to another cluster than the receiver.
    OtherCluster,
    /// The certificate of one side has expired, and the two have no connection yet.
    Expired,
}

#[cfg(all(test, target_pointer_width = "64"))]
mod tests {
    use super::*;

    /// Every step creates facts and moves them around, so rare and large ones are boxed.
    #[test]
    fn trace_event_kind_fits_in_72_bytes() {
        assert!(
            size_of::<TraceEventKind>() <= 72,
            "{}",
            size_of::<TraceEventKind>()
        );
    }
}
