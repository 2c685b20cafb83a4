//! The answers to requests, and the events of watches.

use super::auth::AuthResponse;
use super::lease::{Lease, LeaseId};
use super::request::AlarmType;
use super::v2::V2Response;
use bytes::Bytes;
use quorum_base::codec::{Codec, Coder, impl_enum_codec, impl_struct_codec, serde_as_bytes};
use serde::{Deserialize, Serialize};

/// The number of a change of the store. A new store is at revision 1, and every request that
/// changes something creates the next one (etcd, "data model").
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Revision(pub u64);

/// A key with its value and its revisions.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct KeyValue {
    pub key: Bytes,
    pub value: Bytes,
    /// The revision that created the key; after a delete, the one that created it again.
    pub create_revision: Revision,
    /// The revision of the last put.
    pub mod_revision: Revision,
    /// How many times the key was put since it was created.
    pub version: u64,
    /// The lease that the key is attached to, if any.
    pub lease: LeaseId,
}

/// The answer to a [`Request`](super::Request).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Response {
    /// The revision of the store after the request, as in etcd's header. Each operation of a
    /// transaction has its own.
    pub revision: Revision,
    pub body: ResponseBody,
}

/// The content of an answer, by the request that it belongs to.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum ResponseBody {
    Range(RangeResponse),
    /// The previous value, if the request asked for it and there was one.
    Put(Option<Box<KeyValue>>),
    DeleteRange(DeleteRangeResponse),
    Txn(TxnResponse),
    #[default]
    Compaction,
    LeaseGrant(Lease),
    /// The lease is deleted, and so are its keys.
    LeaseRevoke,
    /// The alarms that were listed, or the one that was raised or disarmed.
    Alarm(Vec<AlarmMember>),
    Auth(AuthResponse),
    V2(V2Response),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RangeResponse {
    /// In the order that the request asked for.
    pub kvs: Vec<KeyValue>,
    /// Whether the limit has cut off some keys.
    pub more: bool,
    /// The number of keys in the range, whatever the limit and the bounds of revisions.
    pub count: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeleteRangeResponse {
    /// The number of keys.
    pub deleted: u64,
    /// The previous values, if the request asked for them.
    pub prev_kvs: Vec<KeyValue>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnResponse {
    /// Whether all comparisons held.
    pub succeeded: bool,
    /// The answers to the operations that were carried out, in order.
    pub responses: Vec<Response>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct AlarmMember {
    /// The id by which clients know the member.
    pub member: u64,
    pub alarm: AlarmType,
}

/// A change of a key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Event {
    pub kind: EventType,
    /// The key after the change. After a delete, it has only its name and the revision.
    pub kv: KeyValue,
    /// The key before the change, if the watch asks for it and it is not compacted.
    pub prev_kv: Option<KeyValue>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum EventType {
    #[default]
    Put,
    /// The key was deleted by a client, or because its lease ended.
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
