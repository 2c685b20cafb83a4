//! Scheduled simulation events, timers, and the deferred side effects of members.

use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::program::ProcessId;
use crate::trace::{SharedPacket, TraceEventKind};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, SimTime};

/// Something that is due to happen at a simulated time, such as the arrival of a message or a timeout.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ScheduledEvent {
    /// A message has finished crossing the network, and is due to be delivered unless a fault prevents that.
    MessageArrival(FlightId),
    /// A member's timer fires.
    MemberTimer {
        member: NodeId,
        /// The number of times that the member had been started when it set the timer. If the member has restarted
        /// since, the numbers differ and the timer is ignored.
        incarnation: u64,
        timer: MemberTimer,
    },
    /// A client stops waiting for the response to this request, because its timeout has elapsed.
    ClientTimeout(OperationId),
    /// A client resends a failed [`Action::Request`](crate::Action::Request).
    RetryRequest(OperationId),
    /// A client's workload (its generator of random requests) sends its next request.
    WorkloadRequest { client: ClientId, workload_id: u64 },
    /// A client's workload (its generator of random requests) retries a failed request.
    WorkloadRetry {
        client: ClientId,
        workload_id: u64,
        sequence_number: u64,
    },
    /// A client process's timer fires.
    ProcessTimer(ProcessId, ProcessTimer),
    /// An [`Action::At`](crate::Action::At) becomes due, or the fault of an [`Action::During`](crate::Action::During)
    /// ends.
    TimedAction(FaultId),
}

/// A member's side effect that waits until the member has finished handling the current event. Only a process exit and
/// the side effects after it have to wait; see [`Effects`](super::Effects).
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Appends an event to the trace.
    Emit(TraceEventKind),
    /// Sends a message from the member to the given address.
    Send(Address, SharedPacket),
    /// Adds an event to the event queue.
    Schedule(SimTime, ScheduledEvent),
    /// Terminates the member's process because the member was removed from the cluster.
    ExitAfterRemoval,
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
    /// The process handles the next item in its inbox. Messages and timers wait there while the process is paused or
    /// slowed down.
    HandleNextInboxItem,
    /// The member stops waiting for this client request to complete, and responds with a timeout error.
    RequestTimedOut(OperationId),
    /// A ReadIndex request is due to be retried, if it still has no response.
    RetryReadIndex(OperationId),
    /// The member cancels the watches that were opened with `require_leader`. The field is the time at which the member
    /// lost its leader. The timer has no effect if the member has had a leader since then.
    NoLeaderTimeout(SimTime),
    /// A newly started process checks whether enough peers are connected. If so, it shortens its first election
    /// timeout, so that a leader is elected sooner. If not, it checks again later. The field is the number of retries
    /// left.
    AdvanceElectionTicks(u8),
    /// The member again proposes the log entry that announces its name and client URLs, in case the last proposal was
    /// lost.
    RetryPublish,
    /// A removed member's process is due to exit. The timer is set for one election timeout after the member applies
    /// its own removal.
    ExitAfterRemoval,
    /// A leader that is shutting down gracefully stops waiting for its leadership transfer, and exits.
    ShutdownTimeout,
}

/// A timer of a client process, such as a running `etcdctl` command or a kubelet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ProcessTimer {
    /// The RPC with this sequence number reaches its deadline.
    RpcDeadline(u64),
    /// The RPC with this sequence number is due to be retried.
    RetryRpc(u64),
    /// The client pings the member that serves a stream, such as a watch, to check that the member is still alive. The
    /// field is the sequence number of the stream's RPC.
    PingStream(u64),
    /// The client tries to reconnect. The field is an index into the process's list of connections.
    Redial(usize),
    /// The client renews the etcd lease that it is keeping alive, such as the lease of a lock.
    LeaseKeepAlive,
    /// A Kubernetes component is due to renew its Lease object, which shows that it is alive.
    KubernetesHeartbeat,
}
