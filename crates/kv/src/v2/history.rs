//! The recent changes, for watches.

use super::request::{V2Action, V2Error, V2Event};
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

/// The number of changes that are kept.
const CAPACITY: u64 = 1_000;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct EventHistory {
    entries: Arc<Vec<Arc<HistoryEntry>>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct HistoryEntry {
    event: V2Event,
    /// The paths that were removed with it.
    removed_paths: Vec<String>,
}

impl_struct_codec! {
    EventHistory { entries }
    HistoryEntry { event, removed_paths }
}

impl EventHistory {
    pub fn add(&mut self, event: V2Event, removed: Vec<String>) {
        let oldest = oldest_retained_index(event.node.modified_index);
        let past = Arc::make_mut(&mut self.entries);
        past.push(Arc::new(HistoryEntry {
            event,
            removed_paths: removed,
        }));
        while past.first().is_some_and(|past| past.index() < oldest) {
            past.remove(0);
        }
    }

    /// The first change from an index on, for a watch that begins now. `current` is the index of
    /// the store.
    pub fn scan(
        &self,
        (path, recursive): (&str, bool),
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
        Ok(self.find_event(since, &|entry| entry.matches_history_scan(path, recursive)))
    }

    /// The first change after an index, for a watch that was there before it happened.
    pub fn next_event(
        &self,
        (path, recursive): (&str, bool),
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

/// The oldest index that is kept when the store is at `current`. Every index belongs to a change,
/// if only to one of etcd's own records.
fn oldest_retained_index(current: u64) -> u64 {
    (current + 1).saturating_sub(CAPACITY).max(1)
}

impl HistoryEntry {
    fn index(&self) -> u64 {
        self.event.node.modified_index
    }

    /// The rule by which etcd searches its history. It also finds the removal of a directory if the
    /// watched path begins with that of the directory.
    fn matches_history_scan(&self, path: &str, recursive: bool) -> bool {
        let event = &self.event;
        let key = &event.node.key;
        let removes = matches!(event.action, V2Action::Delete | V2Action::Expire);
        let removed = event.prev_node.as_ref().filter(|prev| removes && prev.dir);
        let is_below = removed.is_some_and(|dir| path.starts_with(&dir.key));
        !event.refresh && (key == path || recursive && is_descendant(key, path) || is_below)
    }

    /// The rule by which etcd notifies watches of a new change. A watch of a directory does not see
    /// hidden files in it, but a watch sees when its path is removed with the directory.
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
