//! The requests of clients: the messages of etcd's `rpc.proto` (3.5), field by field.

use super::auth::AuthRequest;
use super::lease::LeaseId;
use super::v2::V2Request;
use bytes::Bytes;
use quorum_base::codec::{
    DecodeError, decode, encode, impl_enum_codec, impl_struct_codec, serde_as_bytes,
};

/// The largest request that a member takes, in bytes (etcd's `--max-request-bytes`, 1.5 MiB).
pub const MAX_REQUEST_BYTES: usize = 1_572_864;

/// The most comparisons, or operations of a branch, that a transaction may have, including nested
/// ones (etcd's `--max-txn-ops`).
pub const MAX_TXN_OPS: usize = 128;

/// The longest time to live of a lease, in seconds (etcd's `MaxLeaseTTL`).
pub const MAX_LEASE_TTL: i64 = 9_000_000_000;

/// A request of a client, or one that a member makes by itself.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Request {
    Range(RangeRequest),
    Put(PutRequest),
    DeleteRange(DeleteRangeRequest),
    /// Compares keys, then carries out one of two lists of operations, all at once.
    Txn(TxnRequest),
    /// Drops what was before a revision.
    Compaction(CompactionRequest),
    LeaseGrant(LeaseGrantRequest),
    /// Deletes a lease, with the keys that are attached to it.
    LeaseRevoke(LeaseId),
    /// Lists, raises or disarms alarms.
    Alarm(AlarmRequest),
    Auth(AuthRequest),
    /// A request of the version 2 API, which has a store of its own.
    V2(V2Request),
}

/// Reads the keys from `key` to `range_end`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RangeRequest {
    /// The first key, at least one byte.
    pub key: Bytes,
    /// The end of the range, excluded. Empty for the one key; a single zero byte for all keys from
    /// `key` on.
    pub range_end: Bytes,
    /// The most keys to return; 0 for all.
    pub limit: i64,
    /// The revision to read at; 0 or less for the current one.
    pub revision: i64,
    pub sort_order: SortOrder,
    pub sort_target: SortTarget,
    /// Answer from the member's own store, possibly stale, without asking the leader first
    /// (`--consistency=s`).
    pub serializable: bool,
    pub keys_only: bool,
    /// Return only the number of keys.
    pub count_only: bool,
    /// Leave out keys that were last put before this revision; 0 for no limit.
    pub min_mod_revision: i64,
    /// Leave out keys that were last put after this revision; 0 for no limit.
    pub max_mod_revision: i64,
    /// Leave out keys that were created before this revision; 0 for no limit.
    pub min_create_revision: i64,
    /// Leave out keys that were created after this revision; 0 for no limit.
    pub max_create_revision: i64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum SortOrder {
    /// By key; ascending if the target is not the key.
    #[default]
    None,
    Ascend,
    Descend,
}

/// What an answer is sorted by.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum SortTarget {
    #[default]
    Key,
    /// The number of puts since the key was created.
    Version,
    /// The revision that created the key.
    Create,
    /// The revision of the last put.
    Mod,
    Value,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PutRequest {
    /// At least one byte.
    pub key: Bytes,
    /// May be empty.
    pub value: Bytes,
    /// The lease to which the key is attached; [`LeaseId::NONE`] detaches it.
    pub lease: LeaseId,
    /// Return the previous value, too.
    pub prev_kv: bool,
    /// Keep the current value of the key.
    pub ignore_value: bool,
    /// Keep the current lease of the key.
    pub ignore_lease: bool,
}

/// Deletes the keys from `key` to `range_end`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeleteRangeRequest {
    /// The first key, at least one byte.
    pub key: Bytes,
    /// As in [`RangeRequest::range_end`].
    pub range_end: Bytes,
    /// Return the previous values, too.
    pub prev_kv: bool,
}

/// Carries out `success` if all comparisons hold, otherwise `failure`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnRequest {
    /// Comparisons with the state before the transaction.
    pub compare: Vec<Compare>,
    pub success: Vec<RequestOp>,
    pub failure: Vec<RequestOp>,
}

/// An operation of a transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum RequestOp {
    /// Sees what the operations before it have changed.
    Range(RangeRequest),
    Put(PutRequest),
    DeleteRange(DeleteRangeRequest),
    /// A nested transaction. Its comparisons are made before anything is written.
    Txn(TxnRequest),
}

/// A comparison of the keys from `key` to `range_end`, which must hold for each of them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Compare {
    /// The first key, at least one byte.
    pub key: Bytes,
    /// As in [`RangeRequest::range_end`].
    pub range_end: Bytes,
    /// How the key must compare with the given value.
    pub result: CompareResult,
    /// What is compared, and the value to compare it with.
    pub target: CompareTarget,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum CompareResult {
    /// `=`
    #[default]
    Equal,
    /// `>`
    Greater,
    /// `<`
    Less,
    /// `!=`
    NotEqual,
}

/// What is compared, and the value to compare it with. A key that does not exist has 0 for each
/// number, and no comparison of its value holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum CompareTarget {
    /// The number of puts since the key was created.
    Version(i64),
    /// The revision that created the key.
    Create(i64),
    /// The revision of the last put.
    Mod(i64),
    Value(Bytes),
    /// The id of the lease.
    Lease(i64),
}

impl Default for CompareTarget {
    fn default() -> Self {
        CompareTarget::Version(0)
    }
}

/// Drops what was before a revision.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct CompactionRequest {
    /// The oldest revision that can be read afterwards.
    pub revision: i64,
    /// Answer only when the space is free.
    pub physical: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseGrantRequest {
    /// The time to live in seconds. The member that takes the request raises it to the shortest
    /// that is allowed.
    pub ttl: i64,
    /// 0 lets the member choose an id, before the request goes into the log.
    pub id: LeaseId,
}

/// Lists, raises or disarms alarms.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct AlarmRequest {
    pub action: AlarmAction,
    /// The id by which clients know the member that the alarm is about. 0 lists the alarms of all
    /// members.
    pub member: u64,
    pub alarm: AlarmType,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum AlarmAction {
    /// List alarms.
    #[default]
    Get,
    /// Raise an alarm.
    Activate,
    /// Disarm an alarm.
    Deactivate,
}

/// The reason for an alarm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum AlarmType {
    /// Lists alarms for any reason.
    #[default]
    None,
    /// A member has no space left: nothing can be put until an operator disarms the alarm.
    NoSpace,
    /// The data of a member differ from those of the others: nothing can be changed.
    Corrupt,
}

impl Request {
    /// A put without any options.
    pub fn put(key: impl Into<Bytes>, value: impl Into<Bytes>) -> Request {
        Request::Put(PutRequest {
            key: key.into(),
            value: value.into(),
            ..PutRequest::default()
        })
    }

    /// A read of one key. If it is serializable, the member answers from its own store.
    pub fn get(key: impl Into<Bytes>, serializable: bool) -> Request {
        Request::Range(RangeRequest {
            key: key.into(),
            serializable,
            ..RangeRequest::default()
        })
    }

    /// A delete of one key.
    pub fn delete(key: impl Into<Bytes>) -> Request {
        Request::DeleteRange(DeleteRangeRequest {
            key: key.into(),
            ..DeleteRangeRequest::default()
        })
    }

    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes a request.
    ///
    /// # Errors
    /// The bytes were not made by [`Request::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Request, DecodeError> {
        decode(bytes)
    }

    /// A short name: that of etcdctl, where it has one.
    pub fn name(&self) -> &'static str {
        match self {
            Request::Range(_) => "get",
            Request::Put(_) => "put",
            Request::DeleteRange(_) => "del",
            Request::Txn(_) => "txn",
            Request::Compaction(_) => "compaction",
            Request::LeaseGrant(_) => "lease grant",
            Request::LeaseRevoke(_) => "lease revoke",
            Request::Alarm(_) => "alarm",
            Request::Auth(_) => "auth",
            Request::V2(_) => "v2",
        }
    }

    /// The key of a read, a put or a delete; `None` for other requests.
    pub fn key(&self) -> Option<&Bytes> {
        match self {
            Request::Range(range) => Some(&range.key),
            Request::Put(put) => Some(&put.key),
            Request::DeleteRange(delete) => Some(&delete.key),
            _ => None,
        }
    }
}

impl Default for Request {
    fn default() -> Self {
        Request::Range(RangeRequest::default())
    }
}

impl Default for RequestOp {
    fn default() -> Self {
        RequestOp::Range(RangeRequest::default())
    }
}

impl_enum_codec! {
    Request {
        0 => Range(it), 1 => Put(it), 2 => DeleteRange(it), 3 => Txn(it), 4 => Compaction(it),
        5 => LeaseGrant(it), 6 => LeaseRevoke(it), 7 => Alarm(it), 8 => Auth(it), 9 => V2(it),
    }
    RequestOp { 0 => Range(it), 1 => Put(it), 2 => DeleteRange(it), 3 => Txn(it) }
    SortOrder { 0 => None, 1 => Ascend, 2 => Descend }
    SortTarget { 0 => Key, 1 => Version, 2 => Create, 3 => Mod, 4 => Value }
    CompareResult { 0 => Equal, 1 => Greater, 2 => Less, 3 => NotEqual }
    CompareTarget { 0 => Version(it), 1 => Create(it), 2 => Mod(it), 3 => Value(it), 4 => Lease(it) }
    AlarmAction { 0 => Get, 1 => Activate, 2 => Deactivate }
    AlarmType { 0 => None, 1 => NoSpace, 2 => Corrupt }
}

impl_struct_codec! {
    RangeRequest {
        key, range_end, limit, revision, sort_order, sort_target, serializable, keys_only,
        count_only, min_mod_revision, max_mod_revision, min_create_revision, max_create_revision,
    }
    PutRequest { key, value, lease, prev_kv, ignore_value, ignore_lease }
    DeleteRangeRequest { key, range_end, prev_kv }
    TxnRequest { compare, success, failure }
    Compare { key, range_end, result, target }
    CompactionRequest { revision, physical }
    LeaseGrantRequest { ttl, id }
    AlarmRequest { action, member, alarm }
}

serde_as_bytes!(Request);
