//! The v2 store's recent changes, from which watches are served.

use super::request::{V2Action, V2Error, V2Event};
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

/// The number of most recent changes that the history retains.
const CAPACITY: u64 = 1_000;

/// The most recent changes to the v2 store, oldest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct EventHistory {
    entries: Arc<Vec<Arc<HistoryEntry>>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct HistoryEntry {
    event: V2Event,
    /// The paths that the event removed: a deleted node and all its descendants. Empty for other events.
    removed_paths: Vec<String>,
}

impl_struct_codec! {
    EventHistory { entries }
    HistoryEntry { event, removed_paths }
}

impl EventHistory {
    pub(crate) fn add(&mut self, event: V2Event, removed: Vec<String>) {
        let oldest = oldest_retained_index(event.node.modified_index);
        let entries = Arc::make_mut(&mut self.entries);
        entries.push(Arc::new(HistoryEntry {
            event,
            removed_paths: removed,
        }));
        while entries.first().is_some_and(|entry| entry.index() < oldest) {
            entries.remove(0);
        }
    }

    /// Searches the history for the first change that a new watch on `path` should report.
    ///
    /// `since` is the first index to search and `current` is the latest, both values of the v2 store's counter of
    /// changes. Fails if the history no longer reaches back to `since`.
    pub(crate) fn first_event_for_new_watch(
        &self,
        path: &str,
        recursive: bool,
        since: u64,
        current: u64,
    ) -> Result<Option<&V2Event>, V2Error> {
        let oldest = oldest_retained_index(current);
        if since < oldest {
            return Err(V2Error {
                code: V2Error::EVENT_INDEX_CLEARED,
                cause: format!("the requested history has been cleared [{oldest}/{since}]"),
                index: current,
            });
        }
        Ok(self.find_event(since, &|entry| entry.matches_new_watch(path, recursive)))
    }

    /// Returns the first change after `after_index` that matches an open watch on `path`.
    ///
    /// As in etcd, changes made while a watch is open follow slightly different rules than the past changes that `scan`
    /// searches when a watch starts. For example, only this method skips hidden descendants, whose names start with
    /// `_`.
    pub(crate) fn next_event(
        &self,
        path: &str,
        recursive: bool,
        after_index: u64,
    ) -> Option<&V2Event> {
        self.find_event(after_index + 1, &|entry| {
            entry.should_notify_watcher(path, recursive)
        })
    }

    fn find_event(
        &self,
        since: u64,
        predicate: &dyn Fn(&HistoryEntry) -> bool,
    ) -> Option<&V2Event> {
        let start = self.entries.partition_point(|entry| entry.index() < since);
        let found = self.entries[start..].iter().find(|entry| predicate(entry));
        found.map(|entry| &entry.event)
    }
}

/// Returns the oldest index from which a watch can start. `current` is the v2 store's index (its counter of changes).
///
/// The history covers the last `CAPACITY` indexes. It may hold fewer than `CAPACITY` events, because etcd's internal
/// writes, such as membership changes, advance the index without adding an event.
fn oldest_retained_index(current: u64) -> u64 {
    (current + 1).saturating_sub(CAPACITY).max(1)
}

impl HistoryEntry {
    fn index(&self) -> u64 {
        self.event.node.modified_index
    }

    /// Returns whether a newly started watch on `path` reports this past event.
    ///
    /// As in etcd, the removal of a directory matches if the directory's path is a string prefix of `path`. For
    /// example, removing `/a` matches watches on both `/a/b` and `/ab`.
    fn matches_new_watch(&self, path: &str, recursive: bool) -> bool {
        let event = &self.event;
        let key = &event.node.key;
        let removes = matches!(event.action, V2Action::Delete | V2Action::Expire);
        let removed = event.prev_node.as_ref().filter(|prev| removes && prev.dir);
        let is_below = removed.is_some_and(|dir| path.starts_with(&dir.key));
        !event.refresh && (key == path || recursive && is_descendant(key, path) || is_below)
    }

    /// Returns whether this event notifies a watch on `path` that was already open when the event happened.
    ///
    /// The event matches if it changes `path` or removes a directory that contains `path`. If `recursive` is true,
    /// changes to descendants also match, except for hidden ones (names starting with `_`). A TTL refresh never
    /// matches.
    fn should_notify_watcher(&self, path: &str, recursive: bool) -> bool {
        let key = &self.event.node.key;
        let below = recursive && is_descendant(key, path) && !key[path.len()..].contains("/_");
        let removed = self.removed_paths.iter().any(|removed| removed == path);
        !self.event.refresh && (key == path || below || removed)
    }
}

fn is_descendant(key: &str, path: &str) -> bool {
    let rest = key.strip_prefix(path);
    rest.is_some_and(|rest| rest.starts_with('/'))
}
