//! The rows of the list of writes: each write's state in the cluster, and the client's response.

use crate::facts::shown_key::can_omit_key;
pub use crate::facts::write_state::{DropCause, WriteState, WriteTone};
use crate::text::wording::names::format_duration;
use quorum_cluster::{CallResponseBody, ClientError, ClientId, Operation, OperationId, Outcome};
use quorum_kv::{ResponseBody, V2Response};
use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_words::{key, tr};

/// A client write and its progress, as shown in the playground's list of writes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteView {
    pub operation: OperationId,
    pub client: ClientId,
    /// The member that the client sent the write to.
    pub via: NodeId,
    /// The key of a put or a delete. Empty for other writes.
    pub key: String,
    pub value: String,
    pub is_delete: bool,
    /// The write's position, from 1, among identical writes. `None` if it is unique.
    pub attempt: Option<usize>,
    pub sent_at: SimTime,
    pub state: WriteState,
    pub response: Response,
    /// The number of voters that have persisted the write. While the leader that appended it is in office, this is that
    /// leader's count of acknowledgements. Afterwards, it is read from the members' disks.
    pub persisted_count: usize,
    /// Whether `persisted_count` is read from the disks. Unlike acknowledgements, such copies don't commit the write.
    pub is_counted_from_disks: bool,
    pub voter_count: usize,
    /// The term of the write's log entry. `None` if it has no entry, or if the entry was discarded.
    pub term: Option<Term>,
}

/// The result of a request as its client sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Response {
    Waiting,
    /// Success, with the latency in microseconds.
    Ok(u64),
    TimedOut,
    /// The member crashed, or refused the connection.
    Disconnected,
    Error,
}

impl WriteView {
    pub fn quorum(&self) -> usize {
        majority(self.voter_count)
    }

    /// Returns the write as `name = ann` or `del name`.
    pub(crate) fn command(&self) -> String {
        if self.is_delete {
            format!("del {}", self.key)
        } else {
            format!("{} = {}", self.key, self.value)
        }
    }

    /// Returns [`Self::command`], or only the value if the key goes without saying.
    pub(crate) fn short_command(&self) -> String {
        if can_omit_key(&self.key, &self.value) {
            self.value.clone()
        } else {
            self.command()
        }
    }

    pub(crate) fn state_text(&self) -> &'static str {
        let timed_out = self.response == Response::TimedOut;
        tr(match self.state {
            WriteState::Sending => key!("writes.sending"),
            WriteState::Reconnecting => key!("writes.member-down"),
            WriteState::Replicating if self.is_counted_from_disks => key!("writes.earlier-term"),
            WriteState::Replicating => key!("writes.replicating"),
            WriteState::NoQuorum => key!("writes.no-majority"),
            WriteState::NoLeader => key!("writes.no-leader"),
            WriteState::Uncommitted => key!("writes.uncommitted"),
            WriteState::Indeterminate if timed_out => key!("writes.timed-out"),
            WriteState::Indeterminate => key!("writes.unknown"),
            WriteState::Committed => key!("meter.committed"),
            WriteState::CommittedLate if timed_out => key!("writes.committed-late"),
            WriteState::CommittedLate => key!("writes.committed-despite-error"),
            WriteState::Discarded => key!("writes.discarded"),
            WriteState::RequestLost(DropCause::CutLinkToLeader(_)) => {
                key!("writes.dropped")
            }
            WriteState::RequestLost(DropCause::SentToDeadLeader(_)) => {
                key!("writes.lost-crashed-leader")
            }
            WriteState::RequestLost(DropCause::SentToFormerLeader(_)) => {
                key!("writes.lost-former-leader")
            }
            WriteState::RequestLost(DropCause::NoLeader) => key!("writes.lost-no-leader"),
            WriteState::RequestLost(DropCause::Other) => key!("writes.lost"),
        })
    }
}

/// Returns whether a response is an error of the v2 API, which the client doesn't report as a failed call.
fn is_v2_error(body: &CallResponseBody) -> bool {
    match body {
        CallResponseBody::V2(response) => matches!(response, V2Response::Error(_)),
        CallResponseBody::Store(response) => {
            matches!(response.body, ResponseBody::V2(V2Response::Error(_)))
        }
        _ => false,
    }
}

impl Response {
    pub(crate) fn from_operation(operation: &Operation) -> Response {
        match &operation.returned {
            None => Response::Waiting,
            Some((_, Outcome::Answered(call_response))) if is_v2_error(&call_response.body) => {
                Response::Error
            }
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

    /// Returns `Self::text`, or for a success a text such as `OK after 41 ms`.
    pub fn text_with_latency(self) -> String {
        match self {
            Response::Ok(us) => tr!("writes.ok-after", time = format_duration(us)),
            other => other.text().to_owned(),
        }
    }

    pub(crate) fn text(self) -> &'static str {
        tr(match self {
            Response::Waiting => key!("response.waiting"),
            Response::Ok(_) => key!("response.ok"),
            Response::TimedOut => key!("response.timed-out"),
            Response::Disconnected => key!("response.disconnected"),
            Response::Error => key!("response.error"),
        })
    }
}
