//! The events of watches: a function of the store's history.

use super::range::KeyRange;
use super::response::{Event, EventType, KeyValue, Revision};
use super::store::Store;

/// The most revisions in one batch of events (etcd's `watchBatchMaxRevs`).
const MAX_BATCH_REVISIONS: u64 = 1_000;

/// The events that a watch asks for.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct WatchFilter {
    pub range: KeyRange,
    /// Include the previous value.
    pub prev_kv: bool,
    pub no_put: bool,
    pub no_delete: bool,
}

/// The next events of a watch.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct WatchBatch {
    /// In order. Of a revision, it contains all events or none.
    pub events: Vec<Event>,
    /// The revision at which the next batch begins.
    pub next: i64,
}

impl Store {
    /// The events from a revision on that pass the filter. At most 1000 revisions with events come
    /// at once; if there are more, `next` is not above the store's revision yet.
    ///
    /// # Errors
    /// The compacted revision, if the watch asks for events before it: the watch ends.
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
        // A previous version that is compacted is left out.
        let prev_revision = version.mod_revision.0 - 1;
        let prev = match filter.prev_kv {
            true => self.mvcc.get_at(&version.key, prev_revision),
            false => None,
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
