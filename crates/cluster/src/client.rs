//! Clients: actors outside the cluster that send requests and wait for answers.

use super::call::{Call, CallResponse};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_kv::{KvError, Request};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use serde::Serialize;
use std::sync::Arc;

/// The id of a client, counted from 0 and shown as a letter. Those of a [shop](crate::shop) have names.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The number of clients with letters.
    pub const COUNT: u8 = 26;
}

impl Localize for ClientId {
    fn phrase(&self) -> Phrase {
        if let Some(n) = self.worker_number() {
            return phrase!("name.worker", "worker{n}", n = n);
        }
        match *self {
            ClientId::KUBECTL => return phrase!("name.kubectl", "kubectl"),
            ClientId::CONTROLLERS => return phrase!("name.controllers", "controllers"),
            _ => {}
        }
        let letter = char::from(b'A'.saturating_add(self.0));
        phrase!("name.client", "client {letter}", letter = letter)
    }
}

impl_localized_display!(ClientId);

/// The id of an operation, unique in a run and counted from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct OperationId(pub u64);

/// One request of a client and what became of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The id of the operation.
    pub id: OperationId,
    /// The client that asks.
    pub client: ClientId,
    /// The member that was asked.
    pub member: NodeId,
    /// The call, with its arguments.
    pub call: Arc<Call>,
    /// When the client sent the call.
    pub called: SimTime,
    /// When the answer arrived or the client gave up; `None` while it waits.
    pub returned: Option<(SimTime, Outcome)>,
}

impl Operation {
    /// The request to the store, if the call is one.
    pub fn request(&self) -> Option<&Request> {
        self.call.request()
    }
}

/// The result of an operation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Outcome {
    /// The member answered. For a stream, this is the last answer before it ended.
    Answered(Arc<CallResponse>),
    /// The member refused, or the client's time limit ran out. Unless [`ClientError::is_definite_failure`],
    /// a write may have happened all the same, or may still happen.
    Failed(ClientError),
}

/// The error that a client gets instead of an answer, in etcd's words.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, thiserror::Error)]
pub enum ClientError {
    /// The client's own time limit ran out (etcdctl's `--command-timeout`).
    #[error("context deadline exceeded")]
    DeadlineExceeded,
    /// The caller stopped waiting for the answer.
    #[error("context canceled")]
    Canceled,
    /// The member gave up waiting for the entry to commit.
    #[error("etcdserver: request timed out")]
    RequestTimedOut,
    /// The leader has too many uncommitted entries, or the member is too far behind.
    #[error("etcdserver: too many requests")]
    TooManyRequests,
    /// The member does not lead and forwarding is switched off, or only a leader can do this.
    #[error("etcdserver: not leader")]
    NotLeader,
    /// The store refuses the request.
    #[error("{0}")]
    Refused(#[from] KvError),
    /// The member knows no leader, and the call needs one.
    #[error("etcdserver: no leader")]
    NoLeader,
    /// The leader changed while the member waited for it.
    #[error("etcdserver: leader changed")]
    LeaderChanged,
    /// The member's process ended while the call was under way.
    #[error("error reading from server: EOF")]
    ConnectionLost,
    /// Learners answer only serializable reads and questions about themselves.
    #[error("etcdserver: rpc not supported for learner")]
    NotSupportedForLearner,
    /// The leadership cannot go to a member that does not vote.
    #[error("etcdserver: bad leader transferee")]
    BadTransferee,
    /// The leadership was not handed over in time.
    #[error("etcdserver: request timed out, leader transfer took too long")]
    TimeoutLeaderTransfer,
    /// Too few members would be left, or a member that was added has not started.
    #[error("etcdserver: unhealthy cluster")]
    UnhealthyCluster,
    /// Too few started members would be left for a quorum.
    #[error("etcdserver: re-configuration failed due to not enough started members")]
    NotEnoughStarted,
    /// The cluster has this member already.
    #[error("etcdserver: member ID already exist")]
    MemberExists,
    /// Another member has one of the URLs already.
    #[error("etcdserver: Peer URLs already exists")]
    PeerUrlExists,
    /// There is no such member.
    #[error("etcdserver: member not found")]
    MemberNotFound,
    /// The member would have no URLs.
    #[error("etcdserver: given member URLs are invalid")]
    BadUrls,
    /// Only learners are promoted.
    #[error("etcdserver: can only promote a learner member")]
    NotLearner,
    /// The learner has not caught up.
    #[error("etcdserver: can only promote a learner member which is in sync with leader")]
    LearnerNotReady,
    /// The cluster has a learner already, and etcd allows one.
    #[error("etcdserver: too many learner members in cluster")]
    TooManyLearners,
    /// No process listens at the member's address: the request has reached nobody.
    #[error("connect: connection refused")]
    ConnectionRefused,
}

impl ClientError {
    /// Returns whether a login failed because authentication is disabled.
    pub(super) fn is_auth_disabled(self) -> bool {
        self == ClientError::Refused(KvError::AuthNotEnabled)
    }

    /// Returns whether the token is no longer valid, so that the client has to log in again.
    pub(super) fn is_stale_token(self) -> bool {
        let (invalid, old) = (KvError::InvalidAuthToken, KvError::AuthOldRevision);
        self == ClientError::Refused(invalid) || self == ClientError::Refused(old)
    }

    /// Returns whether the request was certainly not executed, and never will be.
    pub fn is_definite_failure(self) -> bool {
        !matches!(
            self,
            ClientError::DeadlineExceeded
                | ClientError::Canceled
                | ClientError::RequestTimedOut
                | ClientError::LeaderChanged
                | ClientError::ConnectionLost
                | ClientError::TimeoutLeaderTransfer
        )
    }
}
