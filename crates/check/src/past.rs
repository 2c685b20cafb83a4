//! What every revision has changed: the specification carries out the committed log again.
//!
//! Watches, and reads that may be stale, are compared with this. An entry counts when the first
//! member applies it. Whether it was refused (a missing lease, a missing permission) is not
//! computed again: an entry that leaves the revision as it was has changed nothing. But a lease
//! must not end without its keys, unless somebody may lack the permission to end it.

use super::by_index::ByIndex;
use super::histories::input_of;
use super::linear::Fate;
use super::report::Moment;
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
pub(super) struct Past {
    /// The present contents of the store.
    state: Arc<State>,
    /// The last revision that changed each key that ever existed.
    last: Arc<SmallMap<Bytes, u64>>,
    revisions: ByIndex<Option<Arc<Changes>>>,
    applied: Index,
    /// The newest revision.
    pub revision: u64,
    /// The compacted revision: members may have dropped what was before it.
    pub compacted: u64,
    /// Whether a key was ever put with a lease, and may have expired with it.
    pub leased: bool,
    /// Whether authentication was ever enabled.
    guarded: bool,
    /// Whether an entry was missed, or had an effect that it does not explain, so that nothing can be checked any more.
    pub blind: bool,
}

/// The changes of one revision, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    pub seen: Moment,
    pub list: Box<[Change]>,
}

/// A change of a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Change {
    pub key: Bytes,
    /// The key afterwards; `None` if it was deleted.
    pub now: Option<Print>,
    /// The revision before this one that changed the key; 0 if there is none.
    pub before: u64,
}

/// A record in a form that is small enough to be kept for the whole run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Print {
    pub value: u64,
    pub created: u64,
    pub modified: u64,
    pub version: u64,
    pub lease: i64,
}

impl Default for Past {
    fn default() -> Past {
        Past {
            state: Arc::default(),
            last: Arc::default(),
            revisions: ByIndex::default(),
            applied: Index(0),
            // A new store is at revision 1.
            revision: 1,
            compacted: 0,
            leased: false,
            guarded: false,
            blind: false,
        }
    }
}

impl Past {
    /// The changes of a revision; `None` if they were not seen.
    pub fn changes(&self, revision: u64) -> Option<&Changes> {
        self.revisions.get(Index(revision))?.as_deref()
    }

    /// Returns whether no member has applied the entry before.
    pub fn is_new(&self, index: Index) -> bool {
        index > self.applied
    }

    /// Called when an entry is applied for the first time. `entry` is `None` if it is compacted
    /// already.
    pub fn takes_in(
        &mut self,
        now: Moment,
        index: Index,
        entry: Option<&Entry>,
        revision: Revision,
    ) -> Fate {
        self.blind |= entry.is_none();
        let command = match entry.map(|entry| &entry.payload) {
            // An entry that leaves the revision as it was changed no key.
            Some(Payload::Command(data)) => Command::decode(data),
            _ => None,
        };
        let request = command.as_ref().and_then(Command::request);
        let compact = match request {
            Some(Request::Compaction(compaction)) => u64::try_from(compaction.revision).ok(),
            _ => None,
        };
        self.guarded |= matches!(request, Some(Request::Auth(AuthRequest::Enable)));
        if let Some(Request::LeaseRevoke(lease)) = request
            && revision.0 == self.revision
        {
            let mut records = self.state.records().iter();
            let is_left = lease.is_some() && records.any(|(_, record)| record.lease == lease.0);
            self.blind |= !self.guarded && is_left;
        }
        let input = match request {
            _ if revision.0 == self.revision => None,
            Some(Request::LeaseRevoke(lease)) => Some(Input::Revoke { lease: lease.0 }),
            other => other.and_then(input_of),
        };
        let before = self.revision;
        let succeeded = self.applies(now, index, revision.0, input.as_ref(), compact);
        match revision.0 > before {
            true => Fate::Made(revision.0, succeeded),
            false => Fate::Nothing,
        }
    }

    /// Carries out an entry that was applied for the first time, and after which the store has this
    /// revision. `input` is its request about keys, `compact` the revision at which it compacts.
    /// For a transaction that has changed something, returns whether its comparisons held.
    fn applies(
        &mut self,
        now: Moment,
        index: Index,
        revision: u64,
        input: Option<&Input>,
        compact: Option<u64>,
    ) -> Option<bool> {
        self.blind |= index != self.applied.next();
        self.applied = index;
        if let Some(compact) = compact
            && compact <= self.revision
        {
            self.compacted = self.compacted.max(compact);
        }
        if revision == self.revision {
            return None;
        }
        let succeeded = match input {
            Some(Input::Txn { compare, .. }) => self.state.holds(compare),
            _ => None,
        };
        let list = input.map_or_else(Vec::new, |input| self.carry_out(input, revision));
        self.blind |= revision != self.revision + 1 || list.is_empty();
        self.revision = revision;
        let list = list.into();
        *self.revisions.at(Index(revision)) = Some(Arc::new(Changes { seen: now, list }));
        succeeded
    }

    fn carry_out(&mut self, input: &Input, revision: u64) -> Vec<Change> {
        // Most revisions change one key.
        let mut list: Vec<Change> = Vec::with_capacity(1);
        let (last, leased) = (Arc::make_mut(&mut self.last), &mut self.leased);
        let state = Arc::make_mut(&mut self.state);
        self.blind |= !state.carry_out(input, revision, &mut |key, record| {
            *leased |= record.is_some_and(|record| record.lease != 0);
            let known = last
                .iter_from(key)
                .next()
                .filter(|(known, _)| *known == key);
            let earlier = list.iter().rfind(|change| change.key == *key);
            let before = known.map_or(0, |(_, last)| *last);
            list.push(Change {
                // The key of this request may be a part of a long one, which would stay in memory.
                key: known.map_or(key, |(known, _)| known).clone(),
                now: record.map(|record| Print::of(record, revision)),
                before: earlier.map_or(before, |earlier| earlier.before),
            });
        });
        for change in &list {
            last.insert(change.key.clone(), revision);
        }
        list
    }

    /// All keys of a span, as they were after a revision.
    pub fn at(&self, span: &Span, revision: u64) -> Vec<(Bytes, Print)> {
        let keys = self.last.iter_from(&span.start);
        let keys = keys.take_while(|(key, _)| span.contains(key));
        let found = keys.filter_map(|(key, last)| {
            let mut last = *last;
            while last > revision {
                last = self.change_of(key, last)?.before;
            }
            let print = self.change_of(key, last)?.now?;
            Some((key.clone(), print))
        });
        found.collect()
    }

    /// The last change of a key by a revision: a transaction may put the key and delete it.
    pub fn change_of(&self, key: &[u8], revision: u64) -> Option<&Change> {
        let changes = self.changes(revision)?;
        changes.list.iter().rfind(|change| change.key == key)
    }
}

impl Print {
    fn of(record: &Record, revision: u64) -> Print {
        Print {
            value: xxh3_64(&record.value),
            created: record.created.unwrap_or_default(),
            modified: revision,
            version: record.version.unwrap_or_default(),
            lease: record.lease,
        }
    }

    /// The key as a member has shown it.
    pub fn of_told(kv: &quorum_kv::KeyValue) -> Print {
        Print {
            value: xxh3_64(&kv.value),
            created: kv.create_revision.0,
            modified: kv.mod_revision.0,
            version: kv.version,
            lease: kv.lease.0,
        }
    }
}

#[cfg(test)]
impl Past {
    /// For tests: everything before a revision is compacted.
    pub fn forget(&mut self, before: u64) {
        self.compacted = before;
    }
    /// For tests: carries out these requests, each of them as one entry and one revision, from
    /// entry 1 and revision 2 on.
    pub fn of(requests: impl IntoIterator<Item = Request>) -> Past {
        let mut past = Past::default();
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
            let now = Moment::default();
            past.takes_in(now, entry.index, Some(&entry), Revision(index + 1));
        }
        assert!(!past.blind);
        past
    }
}

#[cfg(test)]
mod tests;
