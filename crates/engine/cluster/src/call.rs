//! Typed requests and responses for etcd's client API: the gRPC methods, and the HTTP paths of the v2 API.

use super::identity::MemberInfo;
use bytes::Bytes;
use quorum_base::Behaviour;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use quorum_kv::{
    AuthRequest, Caller, Event, LeaseId, Request, Response, Revision, V2Request, V2Response,
};
use serde::Serialize;

/// An API call from a client to a member. Most variants correspond to a method of etcd's gRPC services.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Call {
    /// A request that the key-value store handles. This covers reading and writing keys (including the v2 API's),
    /// transactions, granting and revoking leases, and managing users, roles and alarms.
    Store(Request),
    /// Opens a watch stream. The member sends [`CallResponseBody::Watch`] messages until the watch is canceled.
    Watch(WatchCall),
    /// Renews a lease, resetting it to its full time to live.
    LeaseKeepAlive(LeaseId),
    /// Returns the remaining time to live of a lease.
    LeaseTimeToLive(TimeToLive),
    /// Lists all leases in order of expiry, soonest first.
    LeaseList,
    /// Lists the cluster's members. If the field is `true`, the read is linearizable; otherwise the list may be stale.
    MemberList(bool),
    /// Adds a member to the cluster's membership. The new member's process has to be started separately.
    MemberAdd(NewMember),
    /// Removes the member with this [`MemberInfo::id`] from the cluster.
    MemberRemove(u64),
    /// Changes a member's peer URLs.
    MemberUpdate(MemberUrls),
    /// Promotes the learner with this [`MemberInfo::id`] to a voter.
    MemberPromote(u64),
    /// Returns the status of the member that receives the call.
    #[default]
    Status,
    /// Returns a hash of all keys and their history up to the given revision; 0 means the latest revision.
    HashKv(i64),
    /// Defragments the receiving member's database, releasing unused space.
    Defragment,
    /// Returns a snapshot backup of the receiving member's entire store.
    Snapshot,
    /// Transfers leadership to the member with this [`MemberInfo::id`]. Only the leader accepts this call.
    MoveLeader(u64),
    /// Returns the current leader (v2 API: `GET /v2/members/leader`).
    V2Leader,
    /// Checks whether the member can get an entry committed (v2 API: `GET /health`).
    V2Health,
    /// Waits for the next change to a key (v2 API: `GET ?wait=true`).
    V2Wait(V2Wait),
    /// Reads from the member's local store, which may be stale (v2 API: a `get` without `--quorum`).
    V2Get(V2Request),
}

/// The arguments of [`Call::Watch`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchCall {
    /// The keys and events to watch.
    pub request: WatchRequest,
    /// Whether the stream fails with "no leader" once the member has had no leader for three election timeouts
    /// (clientv3's `WithRequireLeader`).
    pub require_leader: bool,
}

/// The keys and events to watch (etcd's `WatchCreateRequest`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchRequest {
    /// The key to watch, or the first key of the range.
    pub key: Bytes,
    /// The exclusive end of the range. Empty to watch only `key`; a single zero byte to watch all keys from `key`
    /// onward.
    pub range_end: Bytes,
    /// The first revision to send events for, or 0 to watch only future changes.
    pub start_revision: i64,
    /// Whether each event includes the key's previous value.
    pub prev_kv: bool,
    /// Whether the member periodically reports the revision up to which it has sent all events.
    pub progress_notify: bool,
    /// Whether put events are filtered out.
    pub no_put: bool,
    /// Whether delete events are filtered out.
    pub no_delete: bool,
}

/// A request for the remaining time to live of a lease (etcd's `LeaseTimeToLiveRequest`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TimeToLive {
    /// The id of the lease.
    pub id: LeaseId,
    /// Whether the response lists the keys attached to the lease.
    pub keys: bool,
}

/// A request to add a member to the cluster (etcd's `MemberAddRequest`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct NewMember {
    /// The URLs at which the other members will reach the new member.
    pub peer_urls: Vec<String>,
    /// Whether the new member joins as a non-voting learner.
    pub learner: bool,
}

/// A request to change a member's peer URLs (etcd's `MemberUpdateRequest`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MemberUrls {
    /// The [`MemberInfo::id`] of the member to update.
    pub id: u64,
    /// The new URLs at which the other members reach this member.
    pub peer_urls: Vec<String>,
}

/// A request to wait for the next change to a key in etcd's v2 API.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Wait {
    /// The key to wait on. In etcd's v2 API, keys are paths, such as `/config/color`.
    pub key: String,
    /// Whether changes to the key's descendants also end the wait.
    pub recursive: bool,
    /// The index of the earliest change to report (`waitIndex`), or `None` to wait for the next change. The v2 API
    /// numbers changes with this index instead of a revision. It is not a Raft log index.
    pub index: Option<u64>,
}

impl_enum_codec! {
    Call {
        0 => Store(it), 1 => Watch(it), 2 => LeaseKeepAlive(it), 3 => LeaseTimeToLive(it),
        4 => LeaseList, 5 => MemberList(it), 6 => MemberAdd(it), 7 => MemberRemove(it),
        8 => MemberUpdate(it), 9 => MemberPromote(it), 10 => Status, 11 => HashKv(it),
        12 => Defragment, 13 => Snapshot, 14 => MoveLeader(it), 15 => V2Leader, 16 => V2Health,
        17 => V2Wait(it), 18 => V2Get(it),
    }
}

impl_struct_codec! {
    WatchRequest { key, range_end, start_revision, prev_kv, progress_notify, no_put, no_delete }
    WatchCall { request, require_leader }
    TimeToLive { id, keys }
    NewMember { peer_urls, learner }
    MemberUrls { id, peer_urls }
    V2Wait { key, recursive, index }
}

serde_as_bytes!(Call);

/// A member's successful response to a [`Call`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct CallResponse {
    /// The response header, with the responding member's id, revision and term.
    pub header: Header,
    /// The response body, whose variant depends on the call.
    pub body: CallResponseBody,
}

/// The header of every response (etcd's `ResponseHeader`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Header {
    /// The id of the cluster.
    pub cluster_id: u64,
    /// The [`MemberInfo::id`] of the responding member.
    pub member_id: u64,
    /// The revision of the responding member's key-value store, or 0 if etcd doesn't report a revision for this kind of
    /// call.
    pub revision: u64,
    /// The Raft term of the responding member.
    pub raft_term: u64,
}

/// The body of a response. The variant depends on the [`Call`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum CallResponseBody {
    /// The response to [`Call::Store`].
    Store(Response),
    /// A message on the stream opened by [`Call::Watch`].
    Watch(Box<WatchResponse>),
    /// The response to [`Call::LeaseKeepAlive`].
    KeptAlive {
        /// The lease that the client asked to renew.
        id: LeaseId,
        /// The lease's new time to live in seconds, or 0 if the lease doesn't exist.
        ttl: i64,
    },
    /// The response to [`Call::LeaseTimeToLive`].
    TimeToLive {
        /// The lease whose time to live was requested.
        id: LeaseId,
        /// The remaining time to live in seconds, or -1 if the lease doesn't exist.
        ttl: i64,
        /// The time to live that the lease was granted with, in seconds.
        granted_ttl: i64,
        /// The keys attached to the lease. Empty unless the call requested them.
        keys: Vec<Bytes>,
    },
    /// The response to [`Call::LeaseList`]: the ids of all leases.
    Leases(Vec<LeaseId>),
    /// The response to a call that lists or changes the cluster's members.
    Members {
        /// The new member in a response to [`Call::MemberAdd`]; `None` for other calls.
        member: Option<Box<MemberInfo>>,
        /// All members of the cluster, after any change made by the call.
        members: Vec<MemberInfo>,
    },
    /// The response to [`Call::Status`].
    Status(Box<Status>),
    /// The response to [`Call::HashKv`].
    HashKv {
        /// The hash of the keys and their history. Two members with consistent data return the same hash if they hash
        /// up to the same revision and have the same `compact_revision`.
        hash: u32,
        /// The revision of the last compaction, or -1 if the store has never been compacted.
        compact_revision: i64,
    },
    /// An empty response, returned by [`Call::Defragment`] and [`Call::MoveLeader`].
    Done,
    /// The response to [`Call::Snapshot`]: the output of [`quorum_kv::Store::save`].
    Snapshot(Bytes),
    /// The response to [`Call::V2Leader`]; `None` if the member doesn't know of a leader.
    Leader(Option<Box<MemberInfo>>),
    /// The response to [`Call::V2Health`]: whether the member is healthy.
    Health(bool),
    /// The response to [`Call::V2Wait`] and [`Call::V2Get`].
    V2(V2Response),
    /// The response to a login: an auth token that the client sends with every later call. The token itself identifies
    /// the user, like etcd's JWT tokens, so members keep no login sessions.
    Token(Caller),
}

/// A message on a watch stream.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct WatchResponse {
    /// Whether this is the stream's first message, which confirms that the watch was created.
    pub created: bool,
    /// etcd's reason for canceling the watch, or `None` while the watch is active.
    pub canceled: Option<String>,
    /// The revision of the store's last compaction, if that compaction canceled the watch; otherwise 0. A compaction
    /// cancels a watch by discarding events that the watch still needs.
    pub compact_revision: u64,
    /// The key changes, in revision order. The events of a revision are never split across messages.
    pub events: Vec<Event>,
}

/// The status of a member (etcd's `StatusResponse`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Status {
    /// The size of the member's database, in bytes.
    pub db_size: u64,
    /// The number of bytes in the database that hold live data. The rest of `db_size` is free space, which
    /// defragmentation releases.
    pub db_size_in_use: u64,
    /// The [`MemberInfo::id`] of the leader, or 0 if the member doesn't know of a leader.
    pub leader: u64,
    /// The commit index of the member.
    pub raft_index: u64,
    /// The term of the member.
    pub raft_term: u64,
    /// The index of the last entry that the member has applied.
    pub raft_applied_index: u64,
    /// The member's current problems, such as active alarms or a missing leader, as etcd's error messages.
    pub errors: Vec<String>,
    /// Whether the member is a learner.
    pub is_learner: bool,
}

impl Call {
    /// Returns the key-value request if this is a [`Call::Store`].
    pub fn request(&self) -> Option<&Request> {
        match self {
            Call::Store(request) => Some(request),
            _ => None,
        }
    }

    /// Returns whether the call adds, removes or promotes a member.
    pub fn changes_members(&self) -> bool {
        matches!(
            self,
            Call::MemberAdd(_) | Call::MemberRemove(_) | Call::MemberPromote(_)
        )
    }

    /// Returns a short display name for the call, such as "watch".
    pub fn name(&self) -> &'static str {
        match self {
            Call::Store(request) => request.name(),
            Call::Watch(_) => "watch",
            Call::LeaseKeepAlive(_) => "keep-alive",
            Call::LeaseTimeToLive(_) => "time to live",
            Call::LeaseList => "leases",
            Call::MemberList(_) => "members",
            Call::MemberAdd(_) => "add member",
            Call::MemberRemove(_) => "remove member",
            Call::MemberUpdate(_) => "update member",
            Call::MemberPromote(_) => "promote",
            Call::Status => "status",
            Call::HashKv(_) => "hash",
            Call::Defragment => "defrag",
            Call::Snapshot => "snapshot",
            Call::MoveLeader(_) => "move leader",
            Call::V2Leader => "leader",
            Call::V2Health => "health",
            Call::V2Wait(_) => "wait",
            Call::V2Get(_) => "get",
        }
    }

    /// Returns whether the call may modify state, in which case sending it twice may apply it twice.
    pub fn is_write(&self) -> bool {
        match self {
            Call::Store(request) => request.is_write(),
            Call::MemberAdd(_)
            | Call::MemberRemove(_)
            | Call::MemberUpdate(_)
            | Call::MemberPromote(_)
            | Call::MoveLeader(_)
            | Call::Defragment => true,
            _ => false,
        }
    }

    /// Returns whether etcd's client library retries the call even if it may already have been executed (`repeatable`
    /// in clientv3). This holds for reads and a few writes, such as revoking a lease.
    pub(super) fn is_repeatable(&self, behaviour: Behaviour) -> bool {
        let repeatable = match self {
            Call::Store(Request::Auth(request)) => matches!(
                request,
                AuthRequest::UserList
                    | AuthRequest::UserGet(_)
                    | AuthRequest::RoleList
                    | AuthRequest::RoleGet(_)
            ),
            Call::Store(request) => matches!(
                request,
                Request::LeaseGrant(_) | Request::LeaseRevoke(_) | Request::Alarm(_)
            ),
            Call::MoveLeader(_) => true,
            _ => false,
        };
        // Transactions are never retried, even if they are read-only.
        let never = matches!(self, Call::Store(Request::Txn(_))) && behaviour.txns_are_sent_once();
        !never && (!self.is_write() || repeatable && behaviour.clients_retry_like_etcd())
    }
}

impl CallResponse {
    /// Returns the key-value response if the call was a [`Call::Store`].
    pub fn response(&self) -> Option<&Response> {
        match &self.body {
            CallResponseBody::Store(response) => Some(response),
            _ => None,
        }
    }

    /// Returns the store revision from the response header.
    pub fn revision(&self) -> Revision {
        Revision(self.header.revision)
    }
}
