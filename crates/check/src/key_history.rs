//! What every revision has changed: the specification carries out the committed log again.
//!
//! Watches, and reads that may be stale, are compared with this. An entry counts when the first
//! member applies it. Whether it was refused (a missing lease, a missing permission) is not
//! computed again: an entry that leaves the revision as it was has changed nothing. But a lease
//! must not end without its keys, unless somebody may lack the permission to end it.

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

/// The history of all keys. Clones share most of its memory.
#[derive(Clone, Debug)]
pub(super) struct KeyHistory {
    /// The present contents of the store.
    current_state: Arc<State>,
    /// The last revision that changed each key that ever existed.
    last_change_by_key: Arc<SmallMap<Bytes, u64>>,
    changes_by_revision: LogIndexVec<Option<Arc<RevisionChanges>>>,
    applied_index: Index,
    /// The newest revision.
    pub current_revision: u64,
    /// The compacted revision: members may have dropped what was before it.
    pub compact_revision: u64,
    /// Whether a key was ever put with a lease, and may have expired with it.
    pub has_leased_keys: bool,
    /// Whether authentication was ever enabled.
    auth_ever_enabled: bool,
    /// Whether an entry was missed, or had an effect that it does not explain, so that nothing can be checked any more.
    pub is_incomplete: bool,
}

/// The changes of one revision, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct RevisionChanges {
    pub observed_at: StepTime,
    pub key_changes: Box<[KeyChange]>,
}

/// A change of a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct KeyChange {
    pub key: Bytes,
    /// The key afterwards; `None` if it was deleted.
    pub new_record: Option<RecordDigest>,
    /// The revision before this one that changed the key; 0 if there is none.
    pub prev_revision: u64,
}

/// A record in a form that is small enough to be kept for the whole run.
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
            has_leased_keys: false,
            auth_ever_enabled: false,
            is_incomplete: false,
        }
    }
}

impl KeyHistory {
    /// The changes of a revision; `None` if they were not seen.
    pub fn changes_at(&self, revision: u64) -> Option<&RevisionChanges> {
        self.changes_by_revision.get(Index(revision))?.as_deref()
    }

    /// Returns whether no member has applied the entry before.
    pub fn is_unapplied(&self, index: Index) -> bool {
        index > self.applied_index
    }

    /// Called when an entry is applied for the first time. `entry` is `None` if it is compacted
    /// already.
    pub fn apply_entry(
        &mut self,
        now: StepTime,
        index: Index,
        entry: Option<&Entry>,
        revision: Revision,
    ) -> LogOutcome {
        self.is_incomplete |= entry.is_none();
        let command = match entry.map(|entry| &entry.payload) {
            // An entry that leaves the revision as it was changed no key.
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
            _ if revision.0 == self.current_revision => None,
            Some(Request::LeaseRevoke(lease)) => Some(Input::Revoke { lease: lease.0 }),
            other => other.and_then(request_to_input),
        };
        let before = self.current_revision;
        let succeeded = self.apply_input(now, index, revision.0, input.as_ref(), compact_revision);
        match revision.0 > before {
            true => LogOutcome::CreatedRevision(revision.0, succeeded),
            false => LogOutcome::NoEffect,
        }
    }

    /// Carries out an entry that was applied for the first time, and after which the store has this
    /// revision. `input` is its request about keys, `compact` the revision at which it compacts.
    /// For a transaction that has changed something, returns whether its comparisons held.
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

    fn execute(&mut self, input: &Input, revision: u64) -> Vec<KeyChange> {
        // Most revisions change one key.
        let mut key_changes: Vec<KeyChange> = Vec::with_capacity(1);
        let (last, leased) = (
            Arc::make_mut(&mut self.last_change_by_key),
            &mut self.has_leased_keys,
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
                // The key of this request may be a part of a long one, which would stay in memory.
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

    /// All keys of a span, as they were after a revision.
    pub fn range_at_revision(&self, span: &Span, revision: u64) -> Vec<(Bytes, RecordDigest)> {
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

    /// The last change of a key by a revision: a transaction may put the key and delete it.
    pub fn key_change_at(&self, key: &[u8], revision: u64) -> Option<&KeyChange> {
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

    /// The key as a member has shown it.
    pub fn from_key_value(kv: &quorum_kv::KeyValue) -> RecordDigest {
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
    /// For tests: everything before a revision is compacted.
    pub fn compact(&mut self, before: u64) {
        self.compact_revision = before;
    }
    /// For tests: carries out these requests, each of them as one entry and one revision, from
    /// entry 1 and revision 2 on.
    pub fn from_requests(requests: impl IntoIterator<Item = Request>) -> KeyHistory {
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
