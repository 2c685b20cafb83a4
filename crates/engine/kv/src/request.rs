//! Requests to the store. They mirror the messages of etcd 3.5's `rpc.proto` field by field.

use super::auth::AuthRequest;
use super::lease::LeaseId;
use super::v2::V2Request;
use bytes::Bytes;
use quorum_base::codec::{
    DecodeError, decode, encode, impl_enum_codec, impl_struct_codec, serde_as_bytes,
};

/// The maximum total size of the keys and values in a request, in bytes (etcd's `--max-request-bytes`, 1.5 MiB).
pub const MAX_REQUEST_BYTES: usize = 1_572_864;

/// The maximum length of each of a transaction's three lists: `compare`, `success` and `failure` (etcd's
/// `--max-txn-ops`).
///
/// The limit for a nested transaction is its parent's limit minus the length of the parent's longest list.
pub const MAX_TXN_OPS: usize = 128;

/// The maximum time to live (TTL) of a lease, in seconds (etcd's `MaxLeaseTTL`).
pub const MAX_LEASE_TTL: i64 = 9_000_000_000;

/// A request to the store. Most come from clients, but members also generate some, for example to revoke an expired
/// lease.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Request {
    /// A read of a key or a range of keys.
    Range(RangeRequest),
    /// A write of one key.
    Put(PutRequest),
    /// A delete of a key or a range of keys.
    DeleteRange(DeleteRangeRequest),
    /// A transaction: evaluates comparisons, then atomically executes one of two lists of operations.
    Txn(TxnRequest),
    /// A compaction: discards the key history before a revision.
    Compaction(CompactionRequest),
    /// A request to create a lease.
    LeaseGrant(LeaseGrantRequest),
    /// A request to delete a lease and all keys attached to it.
    LeaseRevoke(LeaseId),
    /// A request to list, raise or disarm alarms.
    Alarm(AlarmRequest),
    /// A request about authentication, users or roles.
    Auth(AuthRequest),
    /// A request of etcd's legacy v2 API, which has a separate store.
    V2(V2Request),
}

/// A request to read a key or the keys in `[key, range_end)` (`etcdctl get`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RangeRequest {
    /// The key to read, or the first key of the range. Must not be empty.
    pub key: Bytes,
    /// The exclusive end of the range. If empty, only `key` is read. If it is a single zero byte, the range has no
    /// upper bound.
    pub range_end: Bytes,
    /// The maximum number of keys to return, or 0 for no limit.
    pub limit: i64,
    /// The revision to read at. 0 or less means the current revision.
    pub revision: i64,
    /// The direction in which the results are sorted.
    pub sort_order: SortOrder,
    /// The field by which the results are sorted.
    pub sort_target: SortTarget,
    /// Whether the member serves the read from its local store without contacting the leader, so that the result may be
    /// stale (`--consistency=s`). Otherwise the read is linearizable.
    pub serializable: bool,
    /// Whether to return the keys without their values.
    pub keys_only: bool,
    /// Whether to return only the number of keys.
    pub count_only: bool,
    /// The minimum `mod_revision` of the returned keys (inclusive), or 0 for no bound.
    pub min_mod_revision: i64,
    /// The maximum `mod_revision` of the returned keys (inclusive), or 0 for no bound.
    pub max_mod_revision: i64,
    /// The minimum `create_revision` of the returned keys (inclusive), or 0 for no bound.
    pub min_create_revision: i64,
    /// The maximum `create_revision` of the returned keys (inclusive), or 0 for no bound.
    pub max_create_revision: i64,
}

/// The direction in which the results of a [`RangeRequest`] are sorted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum SortOrder {
    /// No explicit direction. The results are in ascending order.
    ///
    /// As in etcd, only the first `limit + 1` keys of the range are then sorted, unless the request has a revision
    /// filter such as `min_mod_revision`. A limited read sorted by value can therefore miss the smallest value. Use
    /// [`SortOrder::Ascend`] to sort the whole range.
    #[default]
    None,
    /// Ascending order of the request's [`SortTarget`].
    Ascend,
    /// Descending order of the request's [`SortTarget`].
    Descend,
}

/// The field by which the results of a [`RangeRequest`] are sorted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum SortTarget {
    /// The key, compared byte by byte.
    #[default]
    Key,
    /// The key's version: the number of puts since the key was created.
    Version,
    /// The revision at which the key was created.
    Create,
    /// The revision at which the key was last modified.
    Mod,
    /// The value, compared byte by byte.
    Value,
}

/// A request to create or update one key (`etcdctl put`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PutRequest {
    /// The key to write. Must not be empty.
    pub key: Bytes,
    /// The value to write. May be empty.
    pub value: Bytes,
    /// The lease to attach the key to. [`LeaseId::NONE`] detaches the key from its current lease.
    pub lease: LeaseId,
    /// Whether to return the previous key-value pair.
    pub prev_kv: bool,
    /// Whether to keep the key's current value. If set, the key must exist and `value` must be empty.
    pub ignore_value: bool,
    /// Whether to keep the key's current lease. If set, the key must exist and `lease` must be [`LeaseId::NONE`].
    pub ignore_lease: bool,
}

/// A request to delete a key or the keys in `[key, range_end)` (`etcdctl del`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeleteRangeRequest {
    /// The key to delete, or the first key of the range. Must not be empty.
    pub key: Bytes,
    /// The exclusive end of the range. If empty, only `key` is deleted. If it is a single zero byte, the range has no
    /// upper bound.
    pub range_end: Bytes,
    /// Whether to return the deleted key-value pairs.
    pub prev_kv: bool,
}

/// An atomic transaction: executes `success` if all comparisons are true, and `failure` otherwise.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnRequest {
    /// The comparisons that decide whether `success` or `failure` executes. They are evaluated against the state before
    /// the transaction.
    pub compare: Vec<Compare>,
    /// The operations to execute, in order, if all comparisons are true.
    pub success: Vec<RequestOp>,
    /// The operations to execute, in order, if any comparison is false.
    pub failure: Vec<RequestOp>,
}

/// An operation in the `success` or `failure` list of a [`TxnRequest`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum RequestOp {
    /// A read, which sees the writes of earlier operations in the same transaction.
    Range(RangeRequest),
    /// A write of one key.
    Put(PutRequest),
    /// A delete of a key or a range of keys.
    DeleteRange(DeleteRangeRequest),
    /// A nested transaction. Its comparisons see the state before the outermost transaction.
    Txn(TxnRequest),
}

/// A condition of a transaction, on a key or a range of keys. For a range, the condition must be true of every key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Compare {
    /// The key to compare, or the first key of the range. Must not be empty.
    pub key: Bytes,
    /// The exclusive end of the range. If empty, only `key` is compared. If it is a single zero byte, the range has no
    /// upper bound.
    pub range_end: Bytes,
    /// The comparison operator. The key's field is on its left, and the operand in `target` is on its right.
    #[doc(alias = "operator")]
    pub result: CompareResult,
    /// The field of the key to compare, and the operand to compare it with.
    pub target: CompareTarget,
}

/// The operator of a [`Compare`]: `=`, `>`, `<` or `!=`. etcd's API calls the operator the comparison's "result".
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum CompareResult {
    /// The compared field of the key equals the operand in [`Compare::target`] (`=`).
    #[default]
    Equal,
    /// The compared field of the key is greater than the operand in [`Compare::target`] (`>`).
    Greater,
    /// The compared field of the key is less than the operand in [`Compare::target`] (`<`).
    Less,
    /// The compared field of the key differs from the operand in [`Compare::target`] (`!=`).
    NotEqual,
}

/// The field of a key that a [`Compare`] examines, with the operand to compare it with.
///
/// For a key that does not exist, all numeric fields count as 0 and every comparison of the value is false.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum CompareTarget {
    /// Compares the key's version (the number of puts since the key was created) with this number.
    Version(i64),
    /// Compares the revision at which the key was created with this revision.
    Create(i64),
    /// Compares the revision at which the key was last modified with this revision.
    Mod(i64),
    /// Compares the key's value with these bytes, in lexicographic order.
    Value(Bytes),
    /// Compares the ID of the key's lease (0 if it has none) with this ID.
    Lease(i64),
}

impl Default for CompareTarget {
    fn default() -> Self {
        CompareTarget::Version(0)
    }
}

/// A request to discard the key history before a revision (`etcdctl compaction`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct CompactionRequest {
    /// The oldest revision that remains readable after the compaction.
    pub revision: i64,
    /// Whether etcd should respond only after the old revisions are physically removed. The store ignores this flag,
    /// because it always removes them immediately.
    pub physical: bool,
}

/// A request to create a lease (`etcdctl lease grant`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseGrantRequest {
    /// The requested time to live, in seconds. The minimum is 1.5 election timeouts, rounded up to whole seconds. The
    /// member that receives the request raises a smaller value to that minimum.
    pub ttl: i64,
    /// The ID for the new lease. If it is 0, the receiving member chooses an ID before it proposes the request to Raft.
    pub id: LeaseId,
}

/// A request to list, raise or disarm alarms (`etcdctl alarm`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct AlarmRequest {
    /// The operation to perform.
    pub action: AlarmAction,
    /// The ID of the member whose alarm is raised or disarmed, as shown by `etcdctl member list`.
    ///
    /// [`AlarmAction::Get`] lists the alarms of all members and ignores this field, so clients set it to 0.
    pub member: u64,
    /// The type of alarm to list, raise or disarm.
    pub alarm: AlarmType,
}

/// The operation that an [`AlarmRequest`] performs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum AlarmAction {
    /// Lists the active alarms.
    #[default]
    Get,
    /// Raises an alarm.
    Activate,
    /// Disarms an alarm.
    Deactivate,
}

/// The type of an alarm. An alarm is a cluster-wide flag that makes the store reject some requests.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum AlarmType {
    /// No particular type. With [`AlarmAction::Get`], it matches alarms of every type.
    #[default]
    None,
    /// A member's database has exceeded its quota. Puts and lease grants are rejected until an operator disarms the
    /// alarm.
    NoSpace,
    /// One member's data differs from that of the other members. Compactions and changes to keys or leases are
    /// rejected. The legacy v2 API is not affected.
    Corrupt,
}

impl Request {
    /// Creates a request that sets `key` to `value`, with default options.
    pub fn put(key: impl Into<Bytes>, value: impl Into<Bytes>) -> Request {
        Request::Put(PutRequest {
            key: key.into(),
            value: value.into(),
            ..PutRequest::default()
        })
    }

    /// Creates a request that reads one key. A `serializable` read is served from the member's local store and may be
    /// stale.
    pub fn get(key: impl Into<Bytes>, serializable: bool) -> Request {
        Request::Range(RangeRequest {
            key: key.into(),
            serializable,
            ..RangeRequest::default()
        })
    }

    /// Creates a request that deletes one key.
    pub fn delete(key: impl Into<Bytes>) -> Request {
        Request::DeleteRange(DeleteRangeRequest {
            key: key.into(),
            ..DeleteRangeRequest::default()
        })
    }

    /// Serializes the request in Quorum's binary format. [`Request::decode`] is the inverse.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes a request.
    ///
    /// # Errors
    /// Returns an error if `bytes` is not a valid output of [`Request::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Request, DecodeError> {
        decode(bytes)
    }

    /// Returns a short name for the type of request: the etcdctl command, if there is one.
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

    /// Returns the key of a read, put or delete, or `None` for any other request. For a range of keys, this is the
    /// start of the range.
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
