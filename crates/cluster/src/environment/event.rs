//! Events that will happen, and effects that have to wait.

use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::program::RunId;
use crate::trace::{Fact, SharedPacket};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, SimTime};

/// An event in the queue.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pending {
    /// A message arrives.
    Land(FlightId),
    /// An alarm of a member's process, which is known by the number of its start. A process that
    /// started later ignores it.
    Alarm(NodeId, u64, Alarm),
    /// The time limit of a client's operation is reached.
    ClientTimeout(OperationId),
    /// A client sends a request again.
    Retry(OperationId),
    /// A client's workload sends its next request.
    Work(ClientId, u64),
    /// A client's workload sends a request again.
    WorkRetry(ClientId, u64, u64),
    /// A timer of a program runs out.
    Run(RunId, RunTimer),
    /// A planned action is due, or a fault ends.
    Timed(FaultId),
}

/// Something that a member wants to happen, and that waits until the member has acted: see
/// [`Effects`](super::Effects).
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Adds a fact to the trace.
    Note(Fact),
    /// Sends a message.
    Send(Address, SharedPacket),
    /// Plans an event.
    Schedule(SimTime, Pending),
    /// Ends the process, because the member was removed from the cluster.
    Leave,
    /// Ends the process with an error, which is its last message.
    Fail(String),
    /// Ends the process, as it was asked to.
    Stop,
}

/// The reason for which a member wants to be called later.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Alarm {
    /// The oldest write is durable.
    Synced,
    /// The process has time for the next item in its inbox.
    TakeIn,
    /// A request has reached its time limit.
    RequestTimedOut(OperationId),
    /// A read index was asked for, and there may be no answer yet.
    RetryRead(OperationId),
    /// There may have been no leader since this time.
    Leaderless(SimTime),
    /// A new process checks whether others are there, so that it need not wait long for a leader. The number is that of
    /// the checks left.
    Advance(u8),
    /// The process announces its name again, if the last attempt got lost.
    Introduce,
    /// The member was removed a while ago, so its process should end.
    Leave,
    /// The process was asked to end, and stops waiting for another member to take over.
    Stop,
}

/// The reason for which a program wants to be called later.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RunTimer {
    /// The time limit of a question.
    Deadline(u64),
    /// A question is to be sent again.
    Again(u64),
    /// Checks whether the member at the other end of a stream is still there.
    Ping(u64),
    /// A connection is to be tried again.
    Redial(usize),
    /// A lease is to be renewed.
    KeepAlive,
    /// A program of a shop is to say that it is alive.
    Tick,
}
