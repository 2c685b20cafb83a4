//! etcd's key-value store as a pure, deterministic state machine.
//!
//! This crate is the state machine to which a simulated etcd member applies its Raft log. The result of
//! [`Store::apply`] depends only on the store and the request, so all members that apply the same log reach the same
//! state. Requests, responses and error messages follow etcd 3.5.
//!
//! # Main types
//!
//! In reading order:
//!
//! - [`Request`], [`Response`] and [`KvError`] are the API: reads, puts, deletes, transactions, compaction, leases and
//!   alarms. [`Request::validate`] checks the limits that etcd enforces before a request enters the log.
//! - [`Store`] holds the state. Every request that changes keys creates a new [`Revision`], and earlier revisions stay
//!   readable until they are compacted (multi-version concurrency control, MVCC).
//! - [`Store::watch`] computes the [`Event`]s of a watch from that history.
//! - [`Auth`] holds the users, roles and permissions.
//! - [`V2Store`] is the separate store behind etcd's legacy v2 API.
//!
//! # Example
//!
//! ```
//! use quorum_kv::{CompactionRequest, KvError, RangeRequest, Request, ResponseBody, Revision, Store};
//!
//! // A new store is at revision 1, and each put creates the next revision.
//! let mut store = Store::default();
//! store.apply(&Request::put("color", "red"))?;
//! let response = store.apply(&Request::put("color", "blue"))?;
//! assert_eq!(response.revision, Revision(3));
//!
//! // The old value is still readable at revision 2.
//! let read_old = Request::Range(RangeRequest {
//!     key: "color".into(),
//!     revision: 2,
//!     ..RangeRequest::default()
//! });
//! let ResponseBody::Range(range) = store.apply(&read_old)?.body else {
//!     unreachable!("a range request has a range response");
//! };
//! assert_eq!(range.kvs[0].value, "red");
//!
//! // Compaction discards the history before revision 3.
//! store.apply(&Request::Compaction(CompactionRequest { revision: 3, physical: false }))?;
//! assert_eq!(store.apply(&read_old), Err(KvError::Compacted));
//! # Ok::<(), KvError>(())
//! ```
//!
//! # Limits
//!
//! - The store lives in memory and has no clock, network or disk. Lease expiry, open watch streams, auth tokens and the
//!   space quota are left to the member that owns the store (see `quorum-cluster`).
//! - Requests and snapshots use Quorum's own binary encoding, not etcd's protobuf messages or database file. Hashes
//!   differ from etcd's, and database sizes are estimates.
//! - Passwords are hashed with a fast, non-cryptographic hash. Don't use this crate to protect real data.

#![warn(missing_docs)]

mod auth;
mod error;
mod lease;
mod mvcc;
mod range;
mod request;
mod response;
mod store;
mod txn;
mod v2;
mod validate;
mod watch;

pub use auth::{
    Auth, AuthRequest, AuthResponse, AuthStatus, Caller, Credentials, Permission, PermissionType,
    RoleName, RolePermission, UserAddRequest, UserName, UserRole, password_digest,
};
pub use error::KvError;
pub use lease::{Lease, LeaseId};
pub use quorum_base::codec::DecodeError;
pub use range::{KeyRange, prefix_end};
pub use request::{
    AlarmAction, AlarmRequest, AlarmType, CompactionRequest, Compare, CompareResult, CompareTarget,
    DeleteRangeRequest, LeaseGrantRequest, MAX_LEASE_TTL, MAX_REQUEST_BYTES, MAX_TXN_OPS,
    PutRequest, RangeRequest, Request, RequestOp, SortOrder, SortTarget, TxnRequest,
};
pub use response::{
    AlarmMember, DeleteRangeResponse, Event, EventType, KeyValue, RangeResponse, Response,
    ResponseBody, Revision, TxnResponse,
};
pub use store::{HashKv, Store};
pub use v2::{V2Action, V2Error, V2Event, V2Method, V2Node, V2Request, V2Response, V2Store};
pub use watch::{WatchBatch, WatchFilter};
