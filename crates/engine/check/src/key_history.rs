//! Records the key changes of every revision by replaying the committed log against the sequential specification.
//!
//! The checker uses this record to verify watch events, and reads that are allowed to be stale.
//!
//! An entry is replayed when the first member applies it. If that member's revision stays the same, the replay assumes
//! that the entry changed nothing. It doesn't work out whether the request should have been rejected, for example for a
//! missing lease or permission.
//!
//! A lease revocation gets an extra check, because it should delete the lease's keys. If the keys remain, the history
//! is marked incomplete, and reads and watches can no longer be checked against it. The extra check is skipped once
//! authentication has been enabled, because the revocation may then have been denied.

use super::index_vec::LogIndexVec;
use super::linear::LogOutcome;
use super::linearizability::request_to_input;
use super::report::StepTime;
use super::spec::{Input, Record, Span, State};
use bytes::Bytes;
use quorum_cluster::Command;
use quorum_kv::{AuthRequest, Request, Revision};
use quorum_raft::{Entry, Index, Payload};
use quorum_sim::SmallMap;
use std::sync::Arc;
use xxhash_rust::xxh3::xxh3_64;

/// The changes to all keys, revision by revision. Clones share most of their memory.
#[derive(Clone, Debug)]
pub(super) struct KeyHistory {
    /// The contents of the store at the current revision.
    current_state: Arc<State>,
    /// The revision of the latest change to each key that has ever existed.
    last_change_by_key: Arc<SmallMap<Bytes, u64>>,
    changes_by_revision: LogIndexVec<Option<Arc<RevisionChanges>>>,
    applied_index: Index,
    /// The revision of the store after the last replayed entry.
    pub current_revision: u64,
    /// The highest compacted revision, or 0. Members may have discarded the history before it.
    pub compact_revision: u64,
    /// Whether any key has ever been attached to a lease. If so, keys may have expired without a client request.
    pub ever_had_leased_keys: bool,
    /// Whether authentication was ever enabled. If so, a lease revocation that deleted no keys may have been denied.
    auth_ever_enabled: bool,
    /// Whether the replay missed an entry or couldn't reproduce its effect. If so, reads and watches can no longer be
    /// checked against this history.
    pub is_incomplete: bool,
}

/// The key changes that one revision made, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct RevisionChanges {
    pub observed_at: StepTime,
    pub key_changes: Box<[KeyChange]>,
}

/// A put or a deletion of one key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct KeyChange {
    pub key: Bytes,
    /// The key's record after the change, or `None` if the key was deleted.
    pub new_record: Option<RecordDigest>,
    /// The previous revision that changed the key, or 0 if there is none.
    pub prev_revision: u64,
}

/// A key's metadata and a hash of its value, small enough to keep for the whole run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct RecordDigest {
    pub value_hash: u64,
    pub create_revision: u64,
    pub mod_revision: u64,
    pub version: u64,
    pub lease: i64,
}

impl Default for KeyHistory {
    fn default() -> KeyHistory {
        KeyHistory {
            current_state: Arc::default(),
            last_change_by_key: Arc::default(),
            changes_by_revision: LogIndexVec::default(),
            applied_index: Index(0),
            // A new store is at revision 1.
            current_revision: 1,
            compact_revision: 0,
            ever_had_leased_keys: false,
            auth_ever_enabled: false,
            is_incomplete: false,
        }
    }
}

impl KeyHistory {
    /// Returns the changes made by `revision`, or `None` if they weren't recorded.
    pub(crate) fn changes_at(&self, revision: u64) -> Option<&RevisionChanges> {
        self.changes_by_revision.get(Index(revision))?.as_deref()
    }

    /// Returns whether the entry at `index` has yet to be replayed into this history.
    pub(crate) fn is_unapplied(&self, index: Index) -> bool {
        index > self.applied_index
    }

    /// Replays the entry at `index` when the first member applies it, and returns whether it created a revision.
    ///
    /// `entry` is `None` if the member has already compacted it. `revision` is the store's revision after the entry.
    pub(crate) fn apply_entry(
        &mut self,
        now: StepTime,
        index: Index,
        entry: Option<&Entry>,
        revision: Revision,
    ) -> LogOutcome {
        self.is_incomplete |= entry.is_none();
        let command = match entry.map(|entry| &entry.payload) {
            Some(Payload::Command(data)) => Command::decode(data),
            _ => None,
        };
        let request = command.as_ref().and_then(Command::request);
        let compact_revision = match request {
            Some(Request::Compaction(compaction)) => u64::try_from(compaction.revision).ok(),
            _ => None,
        };
        self.auth_ever_enabled |= matches!(request, Some(Request::Auth(AuthRequest::Enable)));
        if let Some(Request::LeaseRevoke(lease)) = request
            && revision.0 == self.current_revision
        {
            let mut records = self.current_state.records().iter();
            let has_keys_left =
                lease.is_some() && records.any(|(_, record)| record.lease == lease.0);
            self.is_incomplete |= !self.auth_ever_enabled && has_keys_left;
        }
        let input = match request {
            // An entry that leaves the revision unchanged didn't modify any key.
            _ if revision.0 == self.current_revision => None,
            Some(Request::LeaseRevoke(lease)) => Some(Input::Revoke { lease: lease.0 }),
            other => other.and_then(request_to_input),
        };
        let before = self.current_revision;
        let succeeded = self.apply_input(now, index, revision.0, input.as_ref(), compact_revision);
        if revision.0 > before {
            LogOutcome::CreatedRevision {
                revision: revision.0,
                succeeded,
            }
        } else {
            LogOutcome::NoEffect
        }
    }

    /// Records the effect of the log entry at `index`, after which the store is at `revision`.
    ///
    /// `input` is the entry's key-value request, if any. If the entry is a compaction, `compact_revision` is the
    /// revision that it compacts to.
    ///
    /// For a transaction that changed a key, returns whether its comparisons held. For any other entry, returns `None`.
    fn apply_input(
        &mut self,
        now: StepTime,
        index: Index,
        revision: u64,
        input: Option<&Input>,
        compact_revision: Option<u64>,
    ) -> Option<bool> {
        self.is_incomplete |= index != self.applied_index.next();
        self.applied_index = index;
        if let Some(compact_revision) = compact_revision
            && compact_revision <= self.current_revision
        {
            self.compact_revision = self.compact_revision.max(compact_revision);
        }
        if revision == self.current_revision {
            return None;
        }
        let succeeded = match input {
            Some(Input::Txn { compare, .. }) => self.current_state.evaluate_compares(compare),
            _ => None,
        };
        let key_changes = input.map_or_else(Vec::new, |input| self.execute(input, revision));
        self.is_incomplete |= revision != self.current_revision + 1 || key_changes.is_empty();
        self.current_revision = revision;
        let key_changes = key_changes.into();
        *self.changes_by_revision.get_or_default_mut(Index(revision)) =
            Some(Arc::new(RevisionChanges {
                observed_at: now,
                key_changes,
            }));
        succeeded
    }

    /// Applies `input` to the current state as `revision`, and returns the resulting key changes.
    fn execute(&mut self, input: &Input, revision: u64) -> Vec<KeyChange> {
        // Most revisions change one key.
        let mut key_changes: Vec<KeyChange> = Vec::with_capacity(1);
        let (last, leased) = (
            Arc::make_mut(&mut self.last_change_by_key),
            &mut self.ever_had_leased_keys,
        );
        let state = Arc::make_mut(&mut self.current_state);
        self.is_incomplete |= !state.apply_committed(input, revision, &mut |key, record| {
            *leased |= record.is_some_and(|record| record.lease != 0);
            let known = last
                .iter_from(key)
                .next()
                .filter(|(known, _)| *known == key);
            let earlier = key_changes.iter().rfind(|change| change.key == *key);
            let before = known.map_or(0, |(_, last)| *last);
            key_changes.push(KeyChange {
                // Reuse the known key: the request's key may be a slice of a large buffer, which it would keep alive.
                key: known.map_or(key, |(known, _)| known).clone(),
                new_record: record.map(|record| RecordDigest::from_record(record, revision)),
                prev_revision: earlier.map_or(before, |earlier| earlier.prev_revision),
            });
        });
        for change in &key_changes {
            last.insert(change.key.clone(), revision);
        }
        key_changes
    }

    /// Returns the keys in `span` and their records as of `revision`, sorted by key.
    pub(crate) fn range_at_revision(
        &self,
        span: &Span,
        revision: u64,
    ) -> Vec<(Bytes, RecordDigest)> {
        let keys = self.last_change_by_key.iter_from(&span.start);
        let keys = keys.take_while(|(key, _)| span.contains(key));
        let found = keys.filter_map(|(key, last)| {
            let mut last = *last;
            while last > revision {
                last = self.key_change_at(key, last)?.prev_revision;
            }
            let digest = self.key_change_at(key, last)?.new_record?;
            Some((key.clone(), digest))
        });
        found.collect()
    }

    /// Returns the last change that `revision` made to `key`. There can be several, because a transaction may put a key
    /// and then delete it.
    pub(crate) fn key_change_at(&self, key: &[u8], revision: u64) -> Option<&KeyChange> {
        let changes = self.changes_at(revision)?;
        changes.key_changes.iter().rfind(|change| change.key == key)
    }
}

impl RecordDigest {
    fn from_record(record: &Record, revision: u64) -> RecordDigest {
        RecordDigest {
            value_hash: xxh3_64(&record.value),
            create_revision: record.created.unwrap_or_default(),
            mod_revision: revision,
            version: record.version.unwrap_or_default(),
            lease: record.lease,
        }
    }

    /// Creates the digest of a key-value pair that a member returned.
    pub(crate) fn from_key_value(kv: &quorum_kv::KeyValue) -> RecordDigest {
        RecordDigest {
            value_hash: xxh3_64(&kv.value),
            create_revision: kv.create_revision.0,
            mod_revision: kv.mod_revision.0,
            version: kv.version,
            lease: kv.lease.0,
        }
    }
}

#[cfg(test)]
impl KeyHistory {
    /// Simulates a compaction that discards the revisions below `before`.
    pub(crate) fn compact(&mut self, before: u64) {
        self.compact_revision = before;
    }
    /// Builds a history in which each request is one log entry and creates one revision. The first has index 1 and
    /// creates revision 2, because an empty store is at revision 1.
    pub(crate) fn from_requests(requests: impl IntoIterator<Item = Request>) -> KeyHistory {
        let mut history = KeyHistory::default();
        for (index, request) in (1..).zip(requests) {
            let command = Command {
                order: quorum_cluster::CommandKind::Request(request),
                ..Command::default()
            };
            let entry = Entry {
                index: Index(index),
                term: quorum_raft::Term(1),
                payload: Payload::Command(command.encode()),
            };
            let now = StepTime::default();
            history.apply_entry(now, entry.index, Some(&entry), Revision(index + 1));
        }
        assert!(!history.is_incomplete);
        history
    }
}

#[cfg(test)]
mod tests;
