//! The sequential specification of etcd's key-value store: a model of how it behaves when requests run one at a time.
//!
//! [`State::step`] takes a request ([`Input`]) and its response ([`Reply`]), and returns the next state if the response
//! is legal. It is a pure function, written from etcd's documentation, and shares no logic with the store that the
//! members run.
//!
//! Responses often reveal only part of a key's metadata, so a [`State`] can be partially known. A version or revision
//! that no client has seen is `None` or a lower bound ([`RevisionBound`]). Once a response reveals the number, the
//! state records it, and later responses must agree.
//!
//! The same model can check a plain read/write register: that is a store with one key whose metadata is never revealed.

mod compare;
mod span;
mod state;

pub use compare::{Compare, Relation, Target};
pub use span::Span;
pub use state::{Record, RevisionBound, State};

use bytes::Bytes;

/// A client's request to the key-value store: the input of an operation.
#[doc(alias = "Request")]
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    /// A read of a key range (etcd's `Range`).
    #[doc(alias = "Range")]
    Get {
        /// The keys to read.
        span: Span,
        /// The maximum number of records to return, counted from the first key; 0 for no limit.
        limit: u64,
        /// Whether the request uses an option that the model doesn't implement: a filter (such as etcd's
        /// `min_mod_revision` or `count_only`), a past revision, or a sort order other than ascending by key. If so,
        /// the model allows the response to omit any record.
        filtered: bool,
    },
    /// A write of one key.
    Put {
        /// The key to write.
        key: Bytes,
        /// The new value, or `None` to keep the current one (etcd's `ignore_value`).
        value: Option<Bytes>,
        /// The ID of the lease to attach the key to. `Some(0)` means no lease, and `None` keeps the current one (etcd's
        /// `ignore_lease`).
        lease: Option<i64>,
    },
    /// A deletion of a key range (etcd's `DeleteRange`).
    #[doc(alias = "DeleteRange")]
    Delete {
        /// The keys to delete.
        span: Span,
    },
    /// A lease revocation, which deletes all keys attached to the lease.
    Revoke {
        /// The ID of the lease to revoke. 0 means "no lease", so revoking it deletes nothing.
        lease: i64,
    },
    /// A transaction, which atomically evaluates comparisons and executes one of two branches.
    Txn {
        /// The comparisons that must all hold for the transaction to take the `then` branch.
        compare: Vec<Compare>,
        /// The requests to execute if all comparisons hold (etcd's `success`).
        #[doc(alias = "success")]
        then: Vec<Input>,
        /// The requests to execute if any comparison fails (etcd's `failure`).
        #[doc(alias = "failure")]
        otherwise: Vec<Input>,
    },
}

impl Input {
    /// Returns whether the request can modify the store.
    pub fn is_write(&self) -> bool {
        match self {
            Input::Get { .. } => false,
            Input::Put { .. } | Input::Delete { .. } | Input::Revoke { .. } => true,
            Input::Txn {
                then, otherwise, ..
            } => then.iter().chain(otherwise).any(Input::is_write),
        }
    }

    /// Returns the key if the request is a blind write: a put that sets both the value and the lease, so that it
    /// doesn't depend on what the key held before.
    pub fn blind_write_key(&self) -> Option<&Bytes> {
        match self {
            Input::Put {
                key,
                value: Some(_),
                lease: Some(_),
            } => Some(key),
            _ => None,
        }
    }

    /// Returns the key ranges that the request may read or write. The list is empty for a lease revocation, whose keys
    /// depend on the state.
    pub fn spans(&self) -> Vec<Span> {
        let mut spans = Vec::new();
        self.collect_spans(&mut spans);
        spans
    }

    fn collect_spans(&self, spans: &mut Vec<Span>) {
        match self {
            Input::Get { span, .. } | Input::Delete { span } => spans.push(span.clone()),
            Input::Put { key, .. } => spans.push(Span::key(key)),
            Input::Revoke { .. } => {}
            Input::Txn {
                compare,
                then,
                otherwise,
            } => {
                spans.extend(compare.iter().map(|compare| compare.span.clone()));
                for input in then.iter().chain(otherwise) {
                    input.collect_spans(spans);
                }
            }
        }
    }
}

/// The body of a response: the output of an operation. Parts that the client didn't receive are `None`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Output {
    /// The result of an [`Input::Get`] (etcd's `RangeResponse`).
    #[doc(alias = "RangeResponse")]
    Got {
        /// The returned keys and their records, in response order.
        records: Vec<(Bytes, ObservedRecord)>,
        /// The total number of keys in the range, regardless of the limit, or `None` if not reported.
        count: Option<u64>,
    },
    /// The result of an [`Input::Put`].
    Put {
        /// The key's previous record (etcd's `prev_kv`). `Some(None)` means that the key didn't exist, and `None` that
        /// the response doesn't say.
        #[doc(alias = "prev_kv")]
        before: Option<Option<ObservedRecord>>,
    },
    /// The result of an [`Input::Delete`] (etcd's `DeleteRangeResponse`).
    Deleted {
        /// The number of deleted keys, or `None` if not reported.
        count: Option<u64>,
        /// The deleted keys and their records (etcd's `prev_kvs`), or `None` if not reported.
        #[doc(alias = "prev_kvs")]
        before: Option<Vec<(Bytes, ObservedRecord)>>,
    },
    /// The result of an [`Input::Txn`].
    Txn {
        /// Whether all of the transaction's comparisons held.
        succeeded: bool,
        /// One output per request that the transaction executed (from `then` or `otherwise`), or `None` if not
        /// reported.
        outputs: Option<Vec<Output>>,
    },
}

/// A key's value and metadata as seen in a response. Fields that the response doesn't reveal are `None`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ObservedRecord {
    /// The key's value, or `None` if it wasn't returned, as in a keys-only read.
    pub value: Option<Bytes>,
    /// The revision that created the key (etcd's `create_revision`).
    #[doc(alias = "create_revision")]
    pub created: Option<u64>,
    /// The revision that last modified the key (etcd's `mod_revision`).
    #[doc(alias = "mod_revision")]
    pub modified: Option<u64>,
    /// The number of puts to the key since its creation, starting at 1.
    pub version: Option<u64>,
    /// The ID of the key's lease; `Some(0)` if it has none.
    pub lease: Option<i64>,
}

/// The response to a request, as far as the client knows it. The default represents no response.
#[doc(alias = "Response")]
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Reply {
    /// The store's revision after the request, from the response header, or `None` if unknown.
    pub revision: Option<u64>,
    /// The response body, or `None` if unknown, for example because the request timed out.
    pub output: Option<Output>,
}
