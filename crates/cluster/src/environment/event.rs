//! Events that will happen, and effects that have to wait.

use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::program::ProcessId;
use crate::trace::{SharedPacket, TraceEventKind};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, SimTime};

/// An event in the queue.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ScheduledEvent {
    /// A message arrives.
    MessageArrival(FlightId),
    /// An alarm of a member's process, which is known by the number of its start. A process that
    /// started later ignores it.
    MemberTimer(NodeId, u64, MemberTimer),
    /// The time limit of a client's operation is reached.
    ClientTimeout(OperationId),
    /// A client sends a request again.
    RetryRequest(OperationId),
    /// A client's workload sends its next request.
    WorkloadRequest(ClientId, u64),
    /// A client's workload sends a request again.
    WorkloadRetry(ClientId, u64, u64),
    /// A timer of a program runs out.
    ProcessTimer(ProcessId, ProcessTimer),
    /// A planned action is due, or a fault ends.
    TimedAction(FaultId),
}

/// Something that a member wants to happen, and that waits until the member has acted: see
/// [`Effects`](super::Effects).
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Adds a fact to the trace.
    Emit(TraceEventKind),
    /// Sends a message.
    Send(Address, SharedPacket),
    /// Plans an event.
    Schedule(SimTime, ScheduledEvent),
    /// Ends the process, because the member was removed from the cluster.
    ExitRemoved,
    /// Ends the process with an error, which is its last message.
    ExitWithError(String),
    /// Ends the process, as it was asked to.
    Shutdown,
}

/// The reason for which a member wants to be called later.
#[derive(Clone, Copy, Debug)]
pub(crate) enum MemberTimer {
    /// The oldest write is durable.
    DiskSynced,
    /// The process has time for the next item in its inbox.
    ProcessInbox,
    /// A request has reached its time limit.
    RequestTimedOut(OperationId),
    /// A read index was asked for, and there may be no answer yet.
    RetryReadIndex(OperationId),
    /// There may have been no leader since this time.
    NoLeaderTimeout(SimTime),
    /// A new process checks whether others are there, so that it need not wait long for a leader. The number is that of
    /// the checks left.
    AdvanceElectionTicks(u8),
    /// The process announces its name again, if the last attempt got lost.
    RetryPublish,
    /// The member was removed a while ago, so its process should end.
    ExitAfterRemoval,
    /// The process was asked to end, and stops waiting for another member to take over.
    ShutdownTimeout,
}

/// The reason for which a program wants to be called later.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ProcessTimer {
    /// The time limit of a question.
    RpcDeadline(u64),
    /// A question is to be sent again.
    RetryRpc(u64),
    /// Checks whether the member at the other end of a stream is still there.
    PingStream(u64),
    /// A connection is to be tried again.
    Redial(usize),
    /// A lease is to be renewed.
    LeaseKeepAlive,
    /// A program of a shop is to say that it is alive.
    KubernetesHeartbeat,
}
