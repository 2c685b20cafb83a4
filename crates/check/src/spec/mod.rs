//! The sequential specification: the behaviour of a key-value store that handles one request at a
//! time.
//!
//! [`State::step`] says whether a reply is possible for a request in some state, and what the state
//! is after it. It is a pure function, written from etcd's documentation, and shares no logic with
//! the store that the members run.
//!
//! A client often sees less than there is, and a state must not pretend to know more: a number that
//! nobody has seen is `None`, or known to be above another one ([`RevisionBound`]). It becomes known with
//! the first reply that shows it, and no later reply may contradict that. A plain register is a
//! store with one key, whose numbers nobody ever sees.

mod compare;
mod span;
mod state;

pub use compare::{Compare, Relation, Target};
pub use span::Span;
pub use state::{Record, RevisionBound, State};

use bytes::Bytes;

/// A request of a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    Get {
        span: Span,
        /// The most records in the answer, which has the first ones; 0 for all.
        limit: u64,
        /// Whether the answer may leave out records for other reasons, or has another order.
        filtered: bool,
    },
    Put {
        key: Bytes,
        /// `None` keeps the current value.
        value: Option<Bytes>,
        /// 0 for no lease; `None` keeps the current one.
        lease: Option<i64>,
    },
    Delete {
        span: Span,
    },
    /// Delete all keys of a lease.
    Revoke {
        lease: i64,
    },
    /// Compare keys, then carry out one of two lists, all at once.
    Txn {
        /// All of these must hold.
        compare: Vec<Compare>,
        /// Carried out if all comparisons hold.
        then: Vec<Input>,
        /// Carried out if one does not.
        otherwise: Vec<Input>,
    },
}

impl Input {
    /// Returns whether the request can change anything.
    pub fn is_write(&self) -> bool {
        match self {
            Input::Get { .. } => false,
            Input::Put { .. } | Input::Delete { .. } | Input::Revoke { .. } => true,
            Input::Txn {
                then, otherwise, ..
            } => then.iter().chain(otherwise).any(Input::is_write),
        }
    }

    /// The key that the request overwrites without looking at anything; `None` for other requests.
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

    /// The keys that the request reads or changes. (Those of a lease are not known.)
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

/// The content of an answer. What the client was not told is `None`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Output {
    Got {
        /// The records, in the order of the answer.
        records: Vec<(Bytes, ObservedRecord)>,
        /// The number of records that exist.
        count: Option<u64>,
    },
    Put {
        /// The previous record; `Some(None)` if there was none.
        before: Option<Option<ObservedRecord>>,
    },
    Deleted {
        /// The number of keys.
        count: Option<u64>,
        /// The previous records.
        before: Option<Vec<(Bytes, ObservedRecord)>>,
    },
    Txn {
        /// Whether all comparisons held.
        succeeded: bool,
        /// The answers to the operations of the branch that was taken.
        outputs: Option<Vec<Output>>,
    },
}

/// The parts of a record that an answer shows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ObservedRecord {
    pub value: Option<Bytes>,
    /// The revision that created the key.
    pub created: Option<u64>,
    /// The revision of the last change.
    pub modified: Option<u64>,
    /// The number of puts since the key was created.
    pub version: Option<u64>,
    /// 0 for no lease.
    pub lease: Option<i64>,
}

/// What a client was told.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Reply {
    pub revision: Option<u64>,
    /// `None` if nobody knows what the answer would have been.
    pub output: Option<Output>,
}

quorum_base::renamed! {
    "ObservedRecord" => pub type Seen = ObservedRecord;
    "RevisionBound" => pub use self::RevisionBound as Mark;
}
