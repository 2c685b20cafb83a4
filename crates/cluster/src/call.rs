//! The calls of clients, and their answers: the methods of etcd's gRPC services and the paths of
//! its version 2 API, typed.

use super::identity::MemberInfo;
use bytes::Bytes;
use quorum_base::Behaviour;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use quorum_kv::{
    AuthRequest, Caller, Event, LeaseId, Request, Response, Revision, V2Request, V2Response,
};
use serde::Serialize;

/// A call from a client. Most of them are methods of etcd's gRPC services.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Call {
    /// A request that the store answers: keys, transactions, leases granted and revoked, users and
    /// roles, alarms, keys of the version 2 API.
    Store(Request),
    /// A stream of events. It is answered by [`CallResponseBody::Watch`]es until it is cancelled.
    Watch(WatchCall),
    /// Renews a lease: it gets its whole time to live again.
    LeaseKeepAlive(LeaseId),
    /// Asks how much time a lease has left.
    LeaseTimeToLive(TimeToLive),
    /// Lists all leases, the one that expires first before the others.
    LeaseList,
    /// Lists the members; `true` asks for a linearizable answer.
    MemberList(bool),
    /// Adds a member; its process is started later.
    MemberAdd(NewMember),
    /// Removes the member with this id.
    MemberRemove(u64),
    /// Changes the URLs at which the other members reach a member.
    MemberUpdate(MemberUrls),
    /// Promotes the learner with this id to a voter.
    MemberPromote(u64),
    /// Asks for the status of the member that is called.
    #[default]
    Status,
    /// Asks for the hash of all keys with their history up to a revision; 0 means the newest.
    HashKv(i64),
    /// Makes the member that is called release the space that deleted keys took.
    Defragment,
    /// Asks for the whole store of the member that is called.
    Snapshot,
    /// Transfers the leadership to the member with this id. Only the leader accepts this call.
    MoveLeader(u64),
    /// The version 2 API: who leads (`GET /v2/members/leader`).
    V2Leader,
    /// The version 2 API: whether the member can get an entry committed (`GET /health`).
    V2Health,
    /// The version 2 API: the next change of a key (`GET ?wait=true`).
    V2Wait(V2Wait),
    /// The version 2 API: a read of the member's own store, possibly stale (without `--quorum`).
    V2Get(V2Request),
}

/// A watch, and whether it needs a leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchCall {
    /// The keys and events to watch.
    pub request: WatchRequest,
    /// If set, the stream ends with "no leader" when the member has known no leader for three
    /// election timeouts (`WithRequireLeader`).
    pub require_leader: bool,
}

/// The keys and events to watch (etcd's `WatchCreateRequest`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchRequest {
    /// The first key.
    pub key: Bytes,
    /// The end of the range, excluded. Empty for the one key; a single zero byte for all keys from
    /// `key` on.
    pub range_end: Bytes,
    /// The first revision whose changes are sent; 0 for those from now on.
    pub start_revision: i64,
    /// Whether events contain the previous value, too.
    pub prev_kv: bool,
    /// Whether the member reports now and then up to which revision it has sent everything.
    pub progress_notify: bool,
    /// Whether puts are left out.
    pub no_put: bool,
    /// Whether deletes are left out.
    pub no_delete: bool,
}

/// Asks how much time a lease has left.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TimeToLive {
    /// The id of the lease.
    pub id: LeaseId,
    /// Whether the answer lists the keys that are attached to the lease.
    pub keys: bool,
}

/// A member to add.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct NewMember {
    /// The URLs at which the other members will reach it.
    pub peer_urls: Vec<String>,
    /// Whether it joins as a learner.
    pub learner: bool,
}

/// New peer URLs for a member.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MemberUrls {
    /// The id of the member.
    pub id: u64,
    /// The URLs at which the other members reach it from now on.
    pub peer_urls: Vec<String>,
}

/// Waits for the next change of a key of the version 2 API.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Wait {
    /// The path of the key.
    pub key: String,
    /// Whether changes below the key count, too.
    pub recursive: bool,
    /// The first index that counts; `None` for changes from now on.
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

/// The answer to a [`Call`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct CallResponse {
    /// The member that answers, with its revision and its term.
    pub header: Header,
    /// The content, which depends on the call.
    pub body: CallResponseBody,
}

/// The beginning of every answer (etcd's `ResponseHeader`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Header {
    /// The id of the cluster.
    pub cluster_id: u64,
    /// The id of the member that answers.
    pub member_id: u64,
    /// The revision of its store; 0 where etcd does not fill it in.
    pub revision: u64,
    /// The term of the member.
    pub raft_term: u64,
}

/// The content of an answer, by the call that it belongs to.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum CallResponseBody {
    /// The answer to [`Call::Store`].
    Store(Response),
    /// A message of the stream that answers [`Call::Watch`].
    Watch(Box<WatchResponse>),
    /// The answer to [`Call::LeaseKeepAlive`].
    KeptAlive {
        /// The id of the lease.
        id: LeaseId,
        /// Its time to live in seconds; 0 if there is no such lease.
        ttl: i64,
    },
    /// The answer to [`Call::LeaseTimeToLive`].
    TimeToLive {
        /// The id of the lease.
        id: LeaseId,
        /// The seconds that it has left; -1 if there is no such lease.
        ttl: i64,
        /// The seconds for which it was granted.
        granted_ttl: i64,
        /// The keys that are attached to it, if the call asked for them.
        keys: Vec<Bytes>,
    },
    /// The answer to [`Call::LeaseList`]: the ids.
    Leases(Vec<LeaseId>),
    /// The answer to the calls that list or change members.
    Members {
        /// The member that was added; `None` for other calls.
        member: Option<Box<MemberInfo>>,
        /// All members, after the change.
        members: Vec<MemberInfo>,
    },
    /// The answer to [`Call::Status`].
    Status(Box<Status>),
    /// The answer to [`Call::HashKv`].
    HashKv {
        /// The hash, which is equal on all healthy members.
        hash: u32,
        /// The revision up to which the store is compacted; -1 if it never was.
        compact_revision: i64,
    },
    /// The answer to [`Call::Defragment`] and [`Call::MoveLeader`].
    Done,
    /// The answer to [`Call::Snapshot`]: the output of [`quorum_kv::Store::save`].
    Snapshot(Bytes),
    /// The answer to [`Call::V2Leader`]; `None` if no leader is known.
    Leader(Option<Box<MemberInfo>>),
    /// The answer to [`Call::V2Health`].
    Health(bool),
    /// The answer to [`Call::V2Wait`] and [`Call::V2Get`].
    V2(V2Response),
    /// The answer to a login. The client sends this token with every later call. As with etcd's
    /// signed tokens, a member needs nothing else to know the caller.
    Token(Caller),
}

/// A message of a watch stream.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct WatchResponse {
    /// True in the first message: the watch is set up.
    pub created: bool,
    /// Why the stream has ended, in etcd's words; `None` while it goes on.
    pub canceled: Option<String>,
    /// The revision up to which the store is compacted, if the stream has ended for that reason.
    pub compact_revision: u64,
    /// The changes, in order. All events of a revision come together.
    pub events: Vec<Event>,
}

/// The status of a member (etcd's `StatusResponse`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Status {
    /// The size of its database, in bytes.
    pub db_size: u64,
    /// The bytes of the database that are in use.
    pub db_size_in_use: u64,
    /// The id of the leader; 0 if the member knows none.
    pub leader: u64,
    /// The commit index of the member.
    pub raft_index: u64,
    /// The term of the member.
    pub raft_term: u64,
    /// The index of the last entry that the member has applied.
    pub raft_applied_index: u64,
    /// Problems of the member, in etcd's words: alarms, no leader.
    pub errors: Vec<String>,
    /// Whether the member is a learner.
    pub is_learner: bool,
}

impl Call {
    /// The request to the store, if the call is one.
    pub fn request(&self) -> Option<&Request> {
        match self {
            Call::Store(request) => Some(request),
            _ => None,
        }
    }

    /// Returns whether the call changes which members there are, or which of them vote.
    pub fn changes_members(&self) -> bool {
        matches!(
            self,
            Call::MemberAdd(_) | Call::MemberRemove(_) | Call::MemberPromote(_)
        )
    }

    /// A short name for the call, for display.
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

    /// Returns whether the call may change something, so that sending it twice may do so twice.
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

    /// Returns whether etcd's client library sends the call again when it may have been carried out
    /// already. That goes for reads and some writes (`repeatable` in clientv3).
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
        // A transaction is never repeated, even if it only reads.
        let never = matches!(self, Call::Store(Request::Txn(_))) && behaviour.txns_are_sent_once();
        !never && (!self.is_write() || repeatable && behaviour.clients_retry_like_etcd())
    }
}

impl CallResponse {
    /// The response of the store, if the call was a request to it.
    pub fn response(&self) -> Option<&Response> {
        match &self.body {
            CallResponseBody::Store(response) => Some(response),
            _ => None,
        }
    }

    /// The revision of the store that answered.
    pub fn revision(&self) -> Revision {
        Revision(self.header.revision)
    }
}
