//! The rows of the playground's list of writes: each write's state in the cluster, and the client's response.

use crate::wording::names::format_duration;
use quorum_cluster::{ClientError, ClientId, Operation, OperationId, Outcome};
use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_words::{key, tr};

/// A client write and its progress, as shown in the playground's list of writes.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct WriteView {
    pub operation: OperationId,
    pub client: ClientId,
    /// The member that the client sent the write to.
    pub via: NodeId,
    pub value: String,
    pub sent_at: SimTime,
    pub state: WriteState,
    pub response: Response,
    /// The number of voters that have persisted the write. While the leader that appended it is in office, this is that
    /// leader's count of acknowledgements. Afterwards, it is read from the members' disks.
    pub persisted_count: usize,
    pub voter_count: usize,
    /// The term of the write's log entry. `None` if it has no entry, or if the entry was discarded.
    pub term: Option<Term>,
}

/// The state of a write in the cluster. Its client may know less: see [`Response`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum WriteState {
    /// The write is in flight from the client to a member, or from that member to the leader.
    Sending,
    /// The member that the client sends the write to is down, and the client keeps trying to connect.
    Reconnecting,
    Replicating,
    /// The members that have the write cannot reach a quorum.
    NoMajority,
    /// The write is waiting for a leader to be elected.
    NoLeader,
    /// The client has given up, but the write is still in a log or in flight.
    Unknown,
    Committed,
    /// The write was committed after the client had given up.
    CommittedLate,
    /// A leader appended the write, but it can never be committed.
    Discarded,
    /// The write never reached a leader's log.
    RequestLost(DropCause),
}

/// The reason why a write never reached a leader's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum DropCause {
    /// The write was forwarded to the given leader, which was on the other side of a partition.
    CutLinkToLeader(NodeId),
    /// The write was forwarded to the given leader, which had crashed.
    SentToDeadLeader(NodeId),
    /// The request timed out while the member that received it was waiting for a leader.
    NoLeader,
    Other,
}

/// The result of a write as its client sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Response {
    Waiting,
    /// Success, with the latency in microseconds.
    Ok(u64),
    TimedOut,
    /// The member crashed, or refused the connection.
    Disconnected,
    Error,
}

/// The colour in which a write's state is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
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

    pub fn tone(self) -> WriteTone {
        match self {
            WriteState::Sending | WriteState::Replicating => WriteTone::Neutral,
            WriteState::Committed | WriteState::CommittedLate => WriteTone::Good,
            _ => WriteTone::Warning,
        }
    }
}

impl WriteView {
    pub fn quorum(&self) -> usize {
        majority(self.voter_count)
    }

    pub fn state_text(&self) -> &'static str {
        let timed_out = self.response == Response::TimedOut;
        tr(match self.state {
            WriteState::Sending => key!("writes.sending"),
            WriteState::Reconnecting => key!("writes.member-down"),
            WriteState::Replicating => key!("writes.replicating"),
            WriteState::NoMajority => key!("writes.no-majority"),
            WriteState::NoLeader => key!("writes.no-leader"),
            WriteState::Unknown if timed_out => key!("writes.timed-out"),
            WriteState::Unknown => key!("writes.unknown"),
            WriteState::Committed => key!("meter.committed"),
            WriteState::CommittedLate if timed_out => key!("writes.committed-late"),
            WriteState::CommittedLate => key!("writes.committed-despite-error"),
            WriteState::Discarded => key!("writes.discarded"),
            WriteState::RequestLost(DropCause::CutLinkToLeader(_)) => {
                key!("writes.lost-old-leader")
            }
            WriteState::RequestLost(DropCause::SentToDeadLeader(_)) => {
                key!("writes.lost-crashed-leader")
            }
            WriteState::RequestLost(DropCause::NoLeader) => key!("writes.lost-no-leader"),
            WriteState::RequestLost(DropCause::Other) => key!("writes.lost"),
        })
    }

    /// Returns the client's response as text, such as `OK after 41 ms`.
    pub fn response_text(&self) -> String {
        match self.response {
            Response::Ok(us) => tr!("writes.ok-after", time = format_duration(us)),
            other => other.text().to_owned(),
        }
    }
}

impl Response {
    pub(super) fn from_operation(operation: &Operation) -> Response {
        match &operation.returned {
            None => Response::Waiting,
            Some((at, Outcome::Answered(_))) => Response::Ok(at.since(operation.called)),
            Some((_, Outcome::Failed(error))) => match error {
                ClientError::DeadlineExceeded | ClientError::RequestTimedOut => Response::TimedOut,
                ClientError::ConnectionLost | ClientError::ConnectionRefused => {
                    Response::Disconnected
                }
                _ => Response::Error,
            },
        }
    }

    pub fn text(self) -> &'static str {
        tr(match self {
            Response::Waiting => key!("response.waiting"),
            Response::Ok(_) => key!("response.ok"),
            Response::TimedOut => key!("response.timed-out"),
            Response::Disconnected => key!("response.disconnected"),
            Response::Error => key!("response.error"),
        })
    }
}
