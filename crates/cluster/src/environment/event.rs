//! Scheduled simulation events, timers, and the deferred side effects of members.

use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::program::ProcessId;
use crate::trace::{SharedPacket, TraceEventKind};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, SimTime};

/// An event in the simulation's event queue.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ScheduledEvent {
    /// A message reaches the end of its link.
    MessageArrival(FlightId),
    /// A member's timer fires.
    MemberTimer {
        member: NodeId,
        /// The member's count of process starts when it set the timer. A restarted process ignores old timers.
        incarnation: u64,
        timer: MemberTimer,
    },
    /// A client operation reaches its deadline.
    ClientTimeout(OperationId),
    /// A client retries a single request.
    RetryRequest(OperationId),
    /// A workload sends its next request.
    WorkloadRequest { client: ClientId, workload_id: u64 },
    /// A workload retries a request.
    WorkloadRetry {
        client: ClientId,
        workload_id: u64,
        sequence_number: u64,
    },
    /// A client process's timer fires.
    ProcessTimer(ProcessId, ProcessTimer),
    /// A scheduled action becomes due, or a temporary fault ends.
    TimedAction(FaultId),
}

/// A member's side effect that is deferred until the member has finished handling the current event. See
/// [`Effects`](super::Effects).
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Appends an event to the trace.
    Emit(TraceEventKind),
    /// Sends a message.
    Send(Address, SharedPacket),
    /// Adds an event to the event queue.
    Schedule(SimTime, ScheduledEvent),
    /// Terminates the member's process because the member was removed from the cluster.
    ExitRemoved,
    /// Terminates the member's process with a fatal error message.
    ExitWithError(String),
    /// Terminates the member's process at the end of a graceful shutdown.
    Shutdown,
}

/// A timer of a member's process, other than Raft's election and heartbeat timers.
#[derive(Clone, Copy, Debug)]
pub(crate) enum MemberTimer {
    /// The oldest pending disk write has become durable.
    DiskSynced,
    /// The process is ready to handle the next item in its inbox.
    ProcessInbox,
    /// A client request has reached the member's request timeout.
    RequestTimedOut(OperationId),
    /// A ReadIndex request is due to be retried, if it still has no response.
    RetryReadIndex(OperationId),
    /// Watches that require a leader are due to be canceled, if the member has had no leader since the given time.
    NoLeaderTimeout(SimTime),
    /// A newly started process checks whether its peers are up, and if so shortens its first election timeout. The
    /// field is the number of checks remaining.
    AdvanceElectionTicks(u8),
    /// The process publishes its name and client URLs again, in case the last proposal was lost.
    RetryPublish,
    /// The grace period after the member's removal from the cluster has elapsed, so its process should exit.
    ExitAfterRemoval,
    /// A graceful shutdown stops waiting for the leadership transfer, and the process exits.
    ShutdownTimeout,
}

/// A timer of a client process.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ProcessTimer {
    /// The RPC with this sequence number reaches its deadline.
    RpcDeadline(u64),
    /// The RPC with this sequence number is due to be retried.
    RetryRpc(u64),
    /// The streaming RPC with this sequence number is due to check that its member is still alive.
    PingStream(u64),
    /// The connection with this index is due to be dialed again.
    Redial(usize),
    /// The process's lease is due to be renewed.
    LeaseKeepAlive,
    /// A Kubernetes component is due to renew its Lease object, which shows that it is alive.
    KubernetesHeartbeat,
}
