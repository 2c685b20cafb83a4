//! Responses and watch events.

use super::auth::AuthResponse;
use super::lease::{Lease, LeaseId};
use super::request::AlarmType;
use super::v2::V2Response;
use bytes::Bytes;
use quorum_base::codec::{Codec, Coder, impl_enum_codec, impl_struct_codec, serde_as_bytes};
use serde::{Deserialize, Serialize};

/// A revision of the store: a store-wide counter of changes to keys.
///
/// A new store is at revision 1, and every request that changes at least one key increments the revision by one (etcd
/// documentation, "Data model").
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Revision(pub u64);

/// A key-value pair with its revisions, version and lease (etcd's `mvccpb.KeyValue`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct KeyValue {
    /// The key, an arbitrary byte string.
    pub key: Bytes,
    /// The value. It is empty in a tombstone (the record of a delete) and in the response to a `keys_only` read.
    pub value: Bytes,
    /// The revision at which the key was created, or most recently re-created after a delete.
    pub create_revision: Revision,
    /// The revision at which the key was last modified.
    pub mod_revision: Revision,
    /// The number of puts to the key since it was created, starting at 1. The value 0 marks a tombstone (the record of
    /// a delete).
    pub version: u64,
    /// The lease that the key is attached to, or [`LeaseId::NONE`].
    pub lease: LeaseId,
}

/// The response to a successful [`Request`](super::Request).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Response {
    /// The store's revision after the request, as in etcd's response header.
    ///
    /// In [`TxnResponse::responses`], this is the revision after the individual operation. If that operation is a
    /// nested transaction, the revision is 0, as in etcd.
    pub revision: Revision,
    /// The request-specific result.
    pub body: ResponseBody,
}

/// The request-specific part of a [`Response`], with one variant for each variant of [`Request`](super::Request).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum ResponseBody {
    /// The result of a read.
    Range(RangeResponse),
    /// The result of a put: the previous key-value pair, if the request set `prev_kv` and the key existed.
    Put(Option<Box<KeyValue>>),
    /// The result of a delete.
    DeleteRange(DeleteRangeResponse),
    /// The result of a transaction.
    Txn(TxnResponse),
    /// Confirmation that the history was compacted.
    #[default]
    Compaction,
    /// The lease that was granted.
    LeaseGrant(Lease),
    /// Confirmation that the lease and its attached keys were deleted.
    LeaseRevoke,
    /// The alarms that the request listed, or the single alarm that it raised or disarmed. Disarming an alarm that is
    /// not active returns an empty list.
    Alarm(Vec<AlarmMember>),
    /// The result of a request about authentication, users or roles.
    Auth(AuthResponse),
    /// The result of a request of the legacy v2 API. A failed v2 operation is also reported here, as
    /// [`V2Response::Error`].
    V2(V2Response),
}

/// The response to a [`RangeRequest`](super::RangeRequest).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RangeResponse {
    /// The matching key-value pairs, in the requested sort order.
    pub kvs: Vec<KeyValue>,
    /// Whether more keys matched than the request's `limit` allowed.
    pub more: bool,
    /// The total number of keys in the range, including keys that the request's `limit` or its filters (such as
    /// `min_mod_revision`) leave out of `kvs`.
    pub count: u64,
}

/// The response to a [`DeleteRangeRequest`](super::DeleteRangeRequest).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeleteRangeResponse {
    /// The number of keys that were deleted.
    pub deleted: u64,
    /// The deleted key-value pairs. Empty unless the request set `prev_kv`.
    pub prev_kvs: Vec<KeyValue>,
}

/// The response to a [`TxnRequest`](super::TxnRequest).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnResponse {
    /// Whether all comparisons were true, so that the `success` branch was executed instead of the `failure` branch.
    pub succeeded: bool,
    /// One response for each operation that the transaction executed, in the order of its `success` or `failure` list.
    pub responses: Vec<Response>,
}

/// An alarm together with the member that it was raised for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct AlarmMember {
    /// The ID of the member that the alarm was raised for, as shown by `etcdctl member list`.
    pub member: u64,
    /// The type of the alarm.
    pub alarm: AlarmType,
}

/// A watch event: a put or delete of one key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Event {
    /// The type of the change: put or delete.
    pub kind: EventType,
    /// The key-value pair after the change. For a delete, only `key` and `mod_revision` are set.
    pub kv: KeyValue,
    /// The key-value pair before the change. `None` if the watch did not set `prev_kv`, the key did not exist, or the
    /// previous version has been compacted.
    pub prev_kv: Option<KeyValue>,
}

/// The type of a watch [`Event`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum EventType {
    /// The key was created or updated.
    #[default]
    Put,
    /// The key was deleted, either by a client or because its lease expired or was revoked.
    Delete,
}

impl Codec for Revision {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.0.code(coder);
    }
}

impl_enum_codec! {
    ResponseBody {
        0 => Range(it), 1 => Put(it), 2 => DeleteRange(it), 3 => Txn(it), 4 => Compaction,
        5 => LeaseGrant(it), 6 => LeaseRevoke, 7 => Alarm(it), 8 => Auth(it), 9 => V2(it),
    }
    EventType { 0 => Put, 1 => Delete }
}

impl_struct_codec! {
    KeyValue { key, value, create_revision, mod_revision, version, lease }
    Response { revision, body }
    RangeResponse { kvs, more, count }
    DeleteRangeResponse { deleted, prev_kvs }
    TxnResponse { succeeded, responses }
    AlarmMember { member, alarm }
    Event { kind, kv, prev_kv }
}

serde_as_bytes!(KeyValue, Response, Event);
