//! The trace: the sequence of events that happen in a simulation run.
//!
//! The trace is the simulation's only output. Everything that is drawn, printed or checked comes from the trace, or
//! from the state that the traced events led to.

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

/// An event in the trace of a simulation run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct TraceEvent {
    /// The simulated time of the event.
    pub time: SimTime,
    /// The simulation step that produced the event, starting at 1. A step handles one scheduled event or one action,
    /// and can produce many trace events.
    pub step: u64,
    /// The kind of event, with its details.
    #[doc(alias = "kind")]
    pub fact: TraceEventKind,
}

/// The kind and details of a [`TraceEvent`].
///
/// Trace hashes depend on the order of the variants, both in this enum and in every type that it contains, so new
/// variants go at the end.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum TraceEventKind {
    /// An external [`Action`] was executed.
    #[doc(alias = "ActionExecuted")]
    Acted(Box<Action>),
    /// A member's process started or restarted.
    Started {
        /// The member that started.
        member: NodeId,
    },
    /// A member's process crashed or exited.
    Crashed {
        /// The member whose process ended.
        member: NodeId,
        /// The number of disk writes that were lost because they hadn't been synced.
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
        /// The time at which the message will arrive, unless it is held or lost.
        arrives: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message was delivered to its receiver.
    Delivered {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The time at which the message was sent.
        sent: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message was lost instead of being delivered.
    Lost {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The time at which the message was sent.
        sent: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
        /// The cause of the loss.
        reason: LossReason,
    },
    /// A member's Raft node reported a protocol event, such as a role change, a vote or a commit.
    #[doc(alias = "RaftEvent")]
    Learned {
        /// The member whose Raft node reported the event.
        member: NodeId,
        /// The Raft protocol event.
        event: Event,
    },
    /// A member submitted a write to its disk. The write is not durable until [`TraceEventKind::Synced`].
    #[doc(alias = "WriteSubmitted")]
    Wrote {
        /// The member that submitted the write.
        member: NodeId,
        /// The indexes of the first and last log entry in the write, or `None` if it contains no entries.
        entries: Option<(Index, Index)>,
        /// The time at which the write completes, before the fsync. A power failure at that time would still lose it.
        written_at: SimTime,
        /// The time at which the fsync completes and the write becomes durable, unless the disk stalls first.
        synced_at: SimTime,
    },
    /// A disk write was fsynced, and is now durable.
    Synced {
        /// The member that owns the disk.
        member: NodeId,
        /// The indexes of the first and last log entry in the write, or `None` if it contains no entries.
        entries: Option<(Index, Index)>,
    },
    /// A member applied a committed log entry to its store.
    Applied {
        /// The member that applied the entry.
        member: NodeId,
        /// The log index of the entry.
        index: Index,
        /// The client operation that produced the entry, or `None` for an internal entry such as a no-op.
        operation: Option<OperationId>,
        /// The store's revision after applying the entry.
        revision: Revision,
    },
    /// A client invoked an operation by sending a request.
    #[doc(alias = "Invoked")]
    Called {
        /// The id of the operation.
        operation: OperationId,
        /// The client that sent the request.
        client: ClientId,
        /// The member that the request was sent to.
        member: NodeId,
        /// The API method and its arguments.
        call: Arc<Call>,
        /// The client program's RPC that this operation is an attempt of; retries share the same id. `None` if the
        /// request didn't come from a client program.
        #[doc(alias = "rpc")]
        question: Option<RpcId>,
    },
    /// A member queued a client request because it doesn't know of a leader.
    #[doc(alias = "RequestQueued")]
    Held {
        /// The member that queued the request.
        member: NodeId,
        /// The id of the queued operation.
        operation: OperationId,
    },
    /// A client operation completed with a response, an error or a timeout.
    #[doc(alias = "Completed")]
    Returned {
        /// The id of the operation.
        operation: OperationId,
        /// The client that invoked the operation.
        client: ClientId,
        /// The response or the error.
        outcome: Outcome,
    },
    /// A safety property was violated in this step. A [`World`](crate::World) never emits this event itself: the code
    /// that runs the checkers appends it after the step.
    Violated(Box<Violation>),
    /// The network duplicated a message. The copy gets this event instead of a [`TraceEventKind::Sent`].
    Duplicated {
        /// The id of the original message.
        original: FlightId,
        /// The id of the copy.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The time at which the copy will arrive, unless it is held or lost.
        arrives: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message's delivery is delayed, because it is on hold or its receiver is paused or busy.
    Waiting {
        /// The id of the message.
        flight: FlightId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The message's payload.
        packet: Arc<Packet>,
        /// The cause of the delay.
        reason: WaitReason,
    },
    /// A crash left a torn (partially written) record in a member's write-ahead log.
    #[doc(alias = "TornWrite")]
    Torn {
        /// The member that crashed.
        member: NodeId,
    },
    /// A starting member found a torn record at the end of its write-ahead log, and truncated it.
    #[doc(alias = "WalRepaired")]
    Repaired {
        /// The member that repaired its write-ahead log.
        member: NodeId,
    },
    /// A member's process failed to start, or exited with a fatal error.
    FailedToStart {
        /// The member whose process failed.
        member: NodeId,
        /// The process's final log message, worded as in etcd.
        error: String,
    },
    /// A running client program reported an event, such as a response or its exit.
    #[doc(alias = "ProcessEvent")]
    Ran {
        /// The client that runs the program.
        client: ClientId,
        /// The id of the client process.
        #[doc(alias = "process")]
        run: ProcessId,
        /// The event that the program reported.
        event: Box<ProgramEvent>,
    },
    /// A temporary fault ([`Action::During`]) reached the end of its duration and was undone.
    #[doc(alias = "FaultEnded")]
    Ended {
        /// The action that injected the fault.
        action: Box<Action>,
    },
    /// A scheduled action ([`Action::At`]) was rejected because it was invalid when it became due.
    #[doc(alias = "ActionRejected")]
    Refused {
        /// The rejected action.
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

/// The reason why a message's delivery is delayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum WaitReason {
    /// The message's link is on hold ([`Action::HoldLinks`]).
    LinkHeld,
    /// The individual message is on hold ([`Action::HoldMessage`]).
    #[doc(alias = "MessageHeld")]
    Hand,
    /// The receiving process is paused.
    Paused,
    /// The receiving process is busy with earlier messages.
    Busy,
}

/// A reference-counted packet, shared by the in-flight message, its duplicates and its trace events.
pub(super) type SharedPacket = Arc<Packet>;

/// The payload of a message on the simulated network.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Packet {
    /// A Raft message between two members.
    Raft(Envelope),
    /// A call from a client to a member, or from a member that forwards the call to the leader.
    Request {
        /// The id of the operation.
        operation: OperationId,
        /// The API method and its arguments.
        call: Arc<Call>,
        /// The user on whose behalf the call is made.
        caller: Caller,
    },
    /// A member's response to a [`Packet::Request`].
    Response {
        /// The id of the operation that this packet responds to.
        operation: OperationId,
        /// The response, or the error that the call failed with.
        result: Result<Arc<CallResponse>, ClientError>,
    },
    /// A message from a member to a client on an open stream, such as a watch.
    #[doc(alias = "StreamResponse")]
    Streamed {
        /// The operation that opened the stream.
        operation: OperationId,
        /// The message's sequence number in the stream, starting at 1. The client uses it to detect lost messages.
        #[doc(alias = "sequence_number")]
        number: u64,
        /// The streamed response.
        #[doc(alias = "response")]
        answer: Arc<CallResponse>,
    },
    /// A control message from a client to a member on an open stream, such as a watch.
    #[doc(alias = "StreamRequest")]
    Upstream {
        /// The operation that opened the stream.
        operation: OperationId,
        /// The client's request: a cancellation, a ping or a progress request.
        #[doc(alias = "request")]
        note: StreamRequest,
    },
    /// A notice from another member that the receiver has been removed from the cluster.
    Removed,
    /// A client process's request to open a connection to a member.
    Dial {
        /// The client process that is connecting.
        #[doc(alias = "process")]
        run: ProcessId,
    },
    /// A member's confirmation that it has accepted a client's connection.
    Accepted {
        /// The client process that opened the connection.
        #[doc(alias = "process")]
        run: ProcessId,
    },
    /// A notice to a client that its connection was refused or closed, because the member isn't serving or has exited.
    Closed {
        /// The client process that owns the connection.
        #[doc(alias = "process")]
        run: ProcessId,
    },
}

/// A control message that a client sends on an open stream, such as a watch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum StreamRequest {
    /// Cancels the stream.
    Cancel,
    /// Checks that the member is still alive. The member responds with an empty message that doesn't advance the
    /// stream's sequence number.
    Ping,
    /// Requests a progress notification: a message without events that reports the revision up to which all events have
    /// been sent.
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

    /// Returns whether this packet carries the request of operation `wanted`, either from its client or forwarded by a
    /// member.
    pub fn carries_request(&self, wanted: OperationId) -> bool {
        match self {
            Packet::Request { operation, .. } => *operation == wanted,
            Packet::Raft(envelope) => wanted.is_proposed_in(envelope),
            _ => false,
        }
    }
}

/// The reason why a message was lost.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum LossReason {
    /// The link was cut at the time the message would have arrived.
    #[doc(alias = "Partitioned")]
    Cut,
    /// The receiver was down when the message arrived, or crashed before it handled the message.
    ReceiverCrashed,
    /// A lossy link dropped the message at random.
    #[doc(alias = "RandomLoss")]
    Chance,
    /// An [`Action::DropMessage`] dropped the message.
    Dropped,
    /// The message is a duplicate of a request that was already delivered. As with TCP, a request is delivered at most
    /// once.
    #[doc(alias = "Duplicate")]
    Repeated,
    /// The sender and the receiver belong to different clusters.
    #[doc(alias = "ClusterIdMismatch")]
    OtherCluster,
    /// The message needed a new TLS connection, but the sender's or receiver's certificate has expired.
    #[doc(alias = "CertificateExpired")]
    Expired,
}

#[cfg(all(test, target_pointer_width = "64"))]
mod tests {
    use super::*;

    /// Every step creates and moves trace events, so large and rare variants must be boxed.
    #[test]
    fn trace_event_kind_fits_in_72_bytes() {
        assert!(
            size_of::<TraceEventKind>() <= 72,
            "{}",
            size_of::<TraceEventKind>()
        );
    }
}
