//! Watch events, computed from the store's key history.

use super::range::KeyRange;
use super::response::{Event, EventType, KeyValue, Revision};
use super::store::Store;

/// The maximum number of revisions in one batch of watch events (etcd's `watchBatchMaxRevs`).
const MAX_BATCH_REVISIONS: u64 = 1_000;

/// The options of a watch: the keys to watch, the event types to omit, and whether to include previous values.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchFilter {
    /// The watched key or key range.
    pub range: KeyRange,
    /// Whether each event includes the previous key-value pair.
    pub prev_kv: bool,
    /// Whether to omit put events (etcd's `NOPUT` filter).
    pub no_put: bool,
    /// Whether to omit delete events (etcd's `NODELETE` filter).
    pub no_delete: bool,
}

/// A batch of watch events, as returned by [`Store::watch`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct WatchBatch {
    /// The events, oldest first. The events of one revision are never split across batches.
    pub events: Vec<Event>,
    /// The start revision to pass to [`Store::watch`] for the next batch.
    pub next: i64,
}

impl Store {
    /// Returns the events at `start_revision` or later that match `filter`.
    ///
    /// A batch holds the events of at most 1,000 revisions. To continue, call this method again with
    /// [`WatchBatch::next`]. The watch has caught up once `next` is greater than the store's current revision.
    ///
    /// # Errors
    /// If `start_revision` has been compacted, returns the oldest revision that is still available
    /// ([`Store::compact_revision`]). The watch can't continue.
    pub fn watch(&self, filter: &WatchFilter, start_revision: i64) -> Result<WatchBatch, i64> {
        if start_revision < self.compact_revision() {
            return Err(self.compact_revision());
        }
        let mut batch = WatchBatch {
            events: Vec::new(),
            next: start_revision.max(self.revision().0 as i64 + 1),
        };
        let (mut revisions, mut last) = (0, Revision(0));
        for version in self
            .mvcc
            .changes_from_revision(start_revision.max(0) as u64)
        {
            if !self.matches_filter(filter, version) {
                continue;
            }
            if version.mod_revision != last {
                if revisions == MAX_BATCH_REVISIONS {
                    batch.next = version.mod_revision.0 as i64;
                    break;
                }
                last = version.mod_revision;
                revisions += 1;
            }
            batch.events.push(self.build_event(filter, version));
        }
        Ok(batch)
    }

    fn matches_filter(&self, filter: &WatchFilter, version: &KeyValue) -> bool {
        let unwanted = match event_type(version) {
            EventType::Put => filter.no_put,
            EventType::Delete => filter.no_delete,
        };
        !unwanted && filter.range.contains(&version.key)
    }

    fn build_event(&self, filter: &WatchFilter, version: &KeyValue) -> Event {
        // `prev_kv` stays `None` if the previous version has been compacted.
        let prev_revision = version.mod_revision.0 - 1;
        let prev = if filter.prev_kv {
            self.mvcc.get_at(&version.key, prev_revision)
        } else {
            None
        };
        Event {
            kind: event_type(version),
            kv: version.clone(),
            prev_kv: prev.map(|kv| KeyValue::clone(kv)),
        }
    }
}

fn event_type(version: &KeyValue) -> EventType {
    match version.version {
        0 => EventType::Delete,
        _ => EventType::Put,
    }
}
