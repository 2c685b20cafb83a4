//! The trace: the sequence of events that happen in a simulation run.
//!
//! The trace is the simulation's only output. The code that draws, prints or checks a run reads the trace's events, or
//! inspects the state that they led to.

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
    /// The number of the simulation step that produced the event, starting at 1. A step is one call of
    /// [`World::step`](crate::World::step) or [`World::act`](crate::World::act), and can produce many trace events.
    pub step: u64,
    /// The fact that the event records: its kind and details, such as a message being sent or a member crashing.
    #[doc(alias = "kind")]
    pub fact: TraceEventKind,
}

/// The kind and details of a [`TraceEvent`].
///
/// A run is identified by a hash of its serialized trace. That hash depends on the order of the variants, both in this
/// enum and in every type that it contains, so new variants go at the end.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum TraceEventKind {
    /// An [`Action`], such as a client request or an injected fault, was executed.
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
        /// The id that identifies the message while it is in flight, and in later trace events.
        flight: FlightId,
        /// The member or client that sent the message.
        from: Address,
        /// The member or client that the message is addressed to.
        to: Address,
        /// The time at which the message will arrive, unless a fault delays or drops it.
        arrives: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message was delivered to its receiver.
    Delivered {
        /// The id of the delivered message.
        flight: FlightId,
        /// The member or client that sent the message.
        from: Address,
        /// The member or client that received the message.
        to: Address,
        /// The time at which the message was sent.
        sent: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message was lost instead of being delivered.
    Lost {
        /// The id of the lost message.
        flight: FlightId,
        /// The member or client that sent the lost message.
        from: Address,
        /// The member or client that the lost message was addressed to.
        to: Address,
        /// The time at which the message was sent.
        sent: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
        /// The reason why the message was lost.
        reason: LossReason,
    },
    /// A member's Raft node reported a protocol event, such as a role change, a vote or a commit.
    #[doc(alias = "RaftEvent")]
    Learned {
        /// The member whose Raft node reported the event.
        member: NodeId,
        /// The event that the member's Raft node reported, such as a role change or a vote.
        event: Event,
    },
    /// A member submitted a write to its disk. The write is not durable until [`TraceEventKind::Synced`].
    #[doc(alias = "WriteSubmitted")]
    Wrote {
        /// The member that submitted a write to its disk.
        member: NodeId,
        /// The indexes of the first and last log entry in the submitted disk write, or `None` if it contains no
        /// entries.
        entries: Option<(Index, Index)>,
        /// The time at which the disk write completes and its fsync begins. The data is not yet durable at that time.
        written_at: SimTime,
        /// The time at which the fsync completes and the write becomes durable, unless the disk stalls first.
        synced_at: SimTime,
    },
    /// A disk write was fsynced, and is now durable.
    Synced {
        /// The member whose disk completed the fsync.
        member: NodeId,
        /// The indexes of the first and last log entry that became durable, or `None` if the write contained no
        /// entries.
        entries: Option<(Index, Index)>,
    },
    /// A member applied a committed log entry to its store.
    Applied {
        /// The member that applied the entry.
        member: NodeId,
        /// The index of the log entry that the member applied.
        index: Index,
        /// The id of the client request that produced the applied entry, or `None` for an internal entry such as a
        /// no-op.
        operation: Option<OperationId>,
        /// The store's revision after applying the entry.
        revision: Revision,
    },
    /// A client sent a request. This begins an [`Operation`](crate::Operation), which ends with
    /// [`TraceEventKind::Returned`].
    #[doc(alias = "Invoked")]
    Called {
        /// The id of the new request. Its [`TraceEventKind::Returned`] event has the same id.
        operation: OperationId,
        /// The client that sent the request.
        client: ClientId,
        /// The member that the request was sent to.
        member: NodeId,
        /// The API method and its arguments.
        call: Arc<Call>,
        /// The id of the logical call (RPC) that this request is an attempt at. Retries are new requests that ask the
        /// same question, so they share this id. `None` unless an `etcdctl` command ([`Program`](crate::Program)) sent
        /// the request.
        #[doc(alias = "rpc")]
        question: Option<RpcId>,
    },
    /// A member is holding a client request in a queue, because it doesn't know of a leader.
    #[doc(alias = "RequestQueued")]
    Held {
        /// The member that queued a client's request because it doesn't know of a leader.
        member: NodeId,
        /// The id of the queued client request.
        operation: OperationId,
    },
    /// A client's request ([`TraceEventKind::Called`]) completed with a response, an error or a timeout.
    #[doc(alias = "Completed")]
    Returned {
        /// The id of the completed request, as in its [`TraceEventKind::Called`] event.
        operation: OperationId,
        /// The client that sent the completed request.
        client: ClientId,
        /// The result that the client got: a response or an error.
        outcome: Outcome,
    },
    /// The safety checks found a violation in this [step](TraceEvent::step) of the simulation. A
    /// [`World`](crate::World) never emits this event itself. The code that runs the checks appends it to the step's
    /// events.
    Violated(Box<Violation>),
    /// The network duplicated a message. The trace has no separate [`TraceEventKind::Sent`] event for the copy.
    Duplicated {
        /// The id of the message that the network duplicated.
        original: FlightId,
        /// The id of the duplicate message.
        flight: FlightId,
        /// The sender of both the original message and the duplicate.
        from: Address,
        /// The receiver of both the original message and the duplicate.
        to: Address,
        /// The time at which the duplicate message will arrive, unless a fault delays or drops it.
        arrives: SimTime,
        /// The message's payload.
        packet: Arc<Packet>,
    },
    /// A message has to wait before it is delivered, because a fault holds it back or its receiver is paused or busy.
    Waiting {
        /// The id of the waiting message.
        flight: FlightId,
        /// The member or client that sent the waiting message.
        from: Address,
        /// The member or client that the waiting message is addressed to.
        to: Address,
        /// The message's payload.
        packet: Arc<Packet>,
        /// The reason why the message can't be delivered yet.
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
    /// A running `etcdctl` command ([`Program`](crate::Program)) produced output, such as a response, or exited.
    #[doc(alias = "ProcessEvent")]
    Ran {
        /// The client that runs the `etcdctl` command.
        client: ClientId,
        /// The id of the process that runs the `etcdctl` command.
        #[doc(alias = "process")]
        run: ProcessId,
        /// The `etcdctl` command's output or exit, in structured form.
        event: Box<ProgramEvent>,
    },
    /// A temporary fault ([`Action::During`]) reached the end of its duration and was undone.
    #[doc(alias = "FaultEnded")]
    Ended {
        /// The action that injected the temporary fault, such as a crash or a partition.
        action: Box<Action>,
    },
    /// A scheduled action ([`Action::At`]) was rejected because it was invalid when it became due.
    #[doc(alias = "ActionRejected")]
    Refused {
        /// The rejected action.
        action: Box<Action>,
        /// The error message for the rejected action.
        ///
        /// This text never changes between releases, because it is part of the trace, whose hash identifies a run. The
        /// displayed [`ActionError`](crate::ActionError) may be worded differently.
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
    /// The message's link buffers all arriving messages until it is released ([`Action::HoldLinks`]).
    LinkHeld,
    /// This particular message was suspended by hand, with [`Action::HoldMessage`]. It waits until it is released.
    #[doc(alias = "MessageHeld")]
    Hand,
    /// The receiving process is paused.
    Paused,
    /// The receiving member is slowed down ([`Action::SlowDown`]), or is still working through earlier messages.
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
        /// The id of the client request. The response carries the same id.
        operation: OperationId,
        /// The API method and its arguments.
        call: Arc<Call>,
        /// The user on whose behalf the call is made.
        caller: Caller,
    },
    /// A member's response to a [`Packet::Request`].
    Response {
        /// The id of the client request that this packet responds to.
        operation: OperationId,
        /// The response, or the error that the call failed with.
        result: Result<Arc<CallResponse>, ClientError>,
    },
    /// A message from a member to a client on an open stream, such as a watch.
    #[doc(alias = "StreamResponse")]
    Streamed {
        /// The id of the request that opened the stream, which also identifies the stream.
        operation: OperationId,
        /// The message's sequence number in the stream, starting at 1. The client uses it to detect lost messages.
        #[doc(alias = "sequence_number")]
        number: u64,
        /// The content of the stream message, such as a watch's latest events.
        #[doc(alias = "response")]
        answer: Arc<CallResponse>,
    },
    /// A control message from a client to a member on an open stream, such as a watch.
    #[doc(alias = "StreamRequest")]
    Upstream {
        /// The id of the request that opened the stream, which also identifies the stream.
        operation: OperationId,
        /// The control message for the stream: a cancellation, a ping or a progress request.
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
    /// Checks that the member is still alive. The member responds with an empty message that repeats the sequence
    /// number of the stream's previous message. This lets the client detect whether it missed that message.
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

    /// Returns whether this packet carries the client request with the id `wanted`, either from the client itself or
    /// forwarded by a member.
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
    /// The message's link was down when the message was due to arrive. For example, a network partition had cut it.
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
