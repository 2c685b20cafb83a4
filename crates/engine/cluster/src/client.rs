//! Client ids, and the operations that clients perform on the cluster with their outcomes and errors.

use super::call::{Call, CallResponse};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_kv::{KvError, Request};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use serde::Serialize;
use std::sync::Arc;

/// The id of a client. Ids 0 to 25 are displayed as the letters A to Z. The clients of the [Kubernetes
/// demo](crate::kubernetes) have higher ids and are displayed by name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The number of clients named A to Z. It excludes the clients of the [Kubernetes demo](crate::kubernetes).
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

/// The id of a client operation. Ids start at 1 and are unique within a simulation run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct OperationId(pub u64);

/// A client request, with its invocation time and, once it has completed, its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The id that identifies this request in trace events and log entries.
    pub id: OperationId,
    /// The client that sent the request.
    pub client: ClientId,
    /// The member that the request was sent to.
    pub member: NodeId,
    /// The API method and its arguments.
    pub call: Arc<Call>,
    /// The time at which the client sent the request.
    #[doc(alias = "invoked_at")]
    pub called: SimTime,
    /// The time at which the client received a response or gave up, and the outcome. `None` while the operation is
    /// pending.
    #[doc(alias = "completed")]
    pub returned: Option<(SimTime, Outcome)>,
}

impl Operation {
    /// Returns the key-value request if the call is a [`Call::Store`].
    pub fn request(&self) -> Option<&Request> {
        self.call.request()
    }
}

/// The result of a client request ([`Operation`]): a response or an error.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Outcome {
    /// The member responded successfully. For a stream, such as a watch, the field is the stream's last response.
    #[doc(alias = "Succeeded")]
    Answered(Arc<CallResponse>),
    /// The member returned an error, or the client timed out. Unless [`ClientError::is_definite_failure`] is true, the
    /// outcome is indeterminate: a write may have taken effect, or may still take effect later.
    Failed(ClientError),
}

/// An error returned to a client. The messages match etcd's.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, thiserror::Error)]
pub enum ClientError {
    /// The client's deadline passed before a response arrived (etcdctl's `--command-timeout`).
    #[error("context deadline exceeded")]
    DeadlineExceeded,
    /// The client canceled the request before a response arrived.
    #[error("context canceled")]
    Canceled,
    /// The member timed out waiting for the request to commit.
    #[error("etcdserver: request timed out")]
    RequestTimedOut,
    /// The leader has too many uncommitted entries, or the member is too far behind in applying committed entries.
    #[error("etcdserver: too many requests")]
    TooManyRequests,
    /// The member is not the leader and can't pass the call on: either proposal forwarding is disabled, or only the
    /// leader accepts this call (a leadership transfer).
    #[error("etcdserver: not leader")]
    NotLeader,
    /// The key-value store rejected the request.
    #[doc(alias = "Rejected")]
    #[error("{0}")]
    Refused(#[from] KvError),
    /// The call requires a leader, but the member doesn't know of one.
    #[error("etcdserver: no leader")]
    NoLeader,
    /// The leader changed while a linearizable read was pending.
    #[error("etcdserver: leader changed")]
    LeaderChanged,
    /// The member's process exited while the call was in flight.
    #[error("error reading from server: EOF")]
    ConnectionLost,
    /// The member is a learner, and learners serve only a few local calls, such as serializable reads and status.
    #[error("etcdserver: rpc not supported for learner")]
    NotSupportedForLearner,
    /// The target of a leadership transfer is not a voter.
    #[error("etcdserver: bad leader transferee")]
    BadTransferee,
    /// The leadership transfer didn't complete in time.
    #[error("etcdserver: request timed out, leader transfer took too long")]
    TimeoutLeaderTransfer,
    /// The membership change was rejected as unsafe (etcd's `--strict-reconfig-check`). The member that received the
    /// request has a stable connection to too few voters.
    #[error("etcdserver: unhealthy cluster")]
    UnhealthyCluster,
    /// The membership change was rejected because the new configuration wouldn't have a quorum of started voters. A
    /// voter counts as started once its process has run.
    #[error("etcdserver: re-configuration failed due to not enough started members")]
    NotEnoughStarted,
    /// The cluster already has a member with this id.
    #[error("etcdserver: member ID already exist")]
    MemberExists,
    /// Another member already uses one of the peer URLs.
    #[error("etcdserver: Peer URLs already exists")]
    PeerUrlExists,
    /// The cluster has no member with this id.
    #[error("etcdserver: member not found")]
    MemberNotFound,
    /// The membership change specifies no peer URLs.
    #[error("etcdserver: given member URLs are invalid")]
    BadUrls,
    /// The member to promote is not a learner.
    #[error("etcdserver: can only promote a learner member")]
    NotLearner,
    /// The learner can't be promoted because it hasn't caught up with the leader.
    #[error("etcdserver: can only promote a learner member which is in sync with leader")]
    LearnerNotReady,
    /// The cluster already has a learner, and etcd allows only one.
    #[error("etcdserver: too many learner members in cluster")]
    TooManyLearners,
    /// No process is listening at the member's address, so the request was never received.
    #[error("connect: connection refused")]
    ConnectionRefused,
}

impl ClientError {
    /// Returns whether a login failed because authentication is disabled.
    pub(super) fn is_auth_disabled(self) -> bool {
        self == ClientError::Refused(KvError::AuthNotEnabled)
    }

    /// Returns whether the auth token is no longer valid, so that the client has to log in again.
    pub(super) fn is_stale_token(self) -> bool {
        let (invalid, old) = (KvError::InvalidAuthToken, KvError::AuthOldRevision);
        self == ClientError::Refused(invalid) || self == ClientError::Refused(old)
    }

    /// Returns whether the request definitely didn't take effect and never will. For other errors, such as timeouts,
    /// the outcome is indeterminate.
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
