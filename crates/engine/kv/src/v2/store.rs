//! The v2 store and the execution of v2 requests.

use super::history::EventHistory;
use super::request::{V2Action, V2Error, V2Event, V2Method, V2Node, V2Request, V2Response};
use super::tree::{Tree, TreeNode, parent_path};
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

/// The store behind etcd's legacy v2 API: a tree of directories and files, independent of the v3 keys.
///
/// Each change increments a store-wide counter, the index. It corresponds to the [`Revision`](crate::Revision) of the
/// v3 API and is unrelated to the Raft log index.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct V2Store {
    index: u64,
    tree: Tree,
    history: EventHistory,
}

impl_struct_codec! { V2Store { index, tree, history } }

type V2Result = Result<V2Event, V2Error>;

impl V2Store {
    /// Returns the v2 store's index: the number of changes so far, including etcd's internal writes such as membership
    /// changes.
    pub fn index(&self) -> u64 {
        self.index
    }

    /// Returns the earliest expiration time of any file or directory, in microseconds since the Unix epoch, or `None`
    /// if nothing has a TTL.
    pub fn next_expiration(&self) -> Option<u64> {
        self.tree.first_to_expire().map(|entry| entry.expiration)
    }

    /// Reads the file or directory at the request's path.
    ///
    /// # Errors
    /// Returns [`V2Error::KEY_NOT_FOUND`] if the path does not exist, or [`V2Error::NOT_DIR`] if it uses a file as a
    /// directory.
    pub fn get(&self, request: &V2Request) -> V2Result {
        let path = normalize_path(&request.path);
        let root = TreeNode {
            dir: true,
            ..TreeNode::default()
        };
        let mut node = match self.find(&path)? {
            Some(entry) => entry.to_v2_node(request.time),
            None => root.to_v2_node(request.time),
        };
        if node.dir {
            node.nodes = self
                .tree
                .list_visible_children(&path, request.recursive, request.time);
        }
        Ok(V2Event {
            action: V2Action::Get,
            node,
            prev_node: None,
            etcd_index: self.index,
            refresh: false,
        })
    }

    /// Starts a watch by returning the first past change to `path` at or after `since`, a value of the store's counter
    /// of changes ([`V2Store::index`]). If `recursive` is true, changes to descendants of `path` also match.
    ///
    /// Returns `None` if there is no such change yet, or if `since` is 0, which asks for future changes only. The watch
    /// must then wait and poll [`V2Store::next_event`].
    ///
    /// # Errors
    /// Returns [`V2Error::EVENT_INDEX_CLEARED`] if `since` is older than the retained history.
    pub fn watch(
        &self,
        path: &str,
        recursive: bool,
        since: u64,
    ) -> Result<Option<V2Event>, V2Error> {
        if since == 0 {
            return Ok(None);
        }
        let watched = normalize_path(path);
        let found = self
            .history
            .first_event_for_new_watch(&watched, recursive, since, self.index)?;
        Ok(found.map(|event| V2Event {
            etcd_index: self.index,
            ..event.clone()
        }))
    }

    /// Returns the next change for an open watch on `path`, or `None` if there is none yet. If `recursive` is true,
    /// changes to descendants of `path` also match.
    ///
    /// Skips changes up to and including `after_index`, a value of the store's counter of changes ([`V2Store::index`]).
    /// Pass the last value that the watch has seen. For a watch that should start at a future change, such as number
    /// 10, pass the number before it: 9.
    pub fn next_event(&self, path: &str, recursive: bool, after_index: u64) -> Option<V2Event> {
        let watched = normalize_path(path);
        self.history
            .next_event(&watched, recursive, after_index)
            .cloned()
    }

    pub(crate) fn advance_index(&mut self, count: u64) {
        self.index += count;
    }

    pub(crate) fn apply(&mut self, request: &V2Request) -> V2Response {
        let path = normalize_path(&request.path);
        let compares = request.prev_index > 0 || !request.prev_value.is_empty();
        let result = match (request.method, request.prev_exist) {
            (V2Method::Sync, _) => {
                self.delete_expired(request.time);
                return V2Response::Synced;
            }
            (V2Method::Get, _) => self.get(request),
            (V2Method::Post, _) => {
                let name = self.index + 1;
                self.create(&format!("{path}/{name:020}"), V2Action::Create, request)
            }
            (V2Method::Put, Some(false)) => self.create(&path, V2Action::Create, request),
            (V2Method::Put, Some(true)) if !compares => self.update(&path, request),
            (V2Method::Put, _) if compares => self.compare_and_swap(&path, request),
            (V2Method::Put, _) => self.set(&path, request),
            (V2Method::Delete, _) if compares => self.compare_and_delete(&path, request),
            (V2Method::Delete, _) => self.delete(&path, request),
        };
        result.into()
    }

    fn new_error(&self, code: u64, cause: impl Into<String>) -> V2Error {
        V2Error {
            code,
            cause: cause.into(),
            index: self.index,
        }
    }

    /// Looks up the file or directory at a normalized path. Returns `Ok(None)` for the root, which is not stored in the
    /// tree.
    fn find(&self, path: &str) -> Result<Option<&Arc<TreeNode>>, V2Error> {
        let mut found = None;
        let ends = path.match_indices('/').map(|(at, _)| at).skip(1);
        for end in ends.chain([path.len()]).filter(|end| *end > 0) {
            let prefix = &path[..end];
            if let Some(entry) = self.tree.get(parent_path(prefix))
                && !entry.dir
            {
                return Err(self.new_error(V2Error::NOT_DIR, &entry.path));
            }
            let entry = self.tree.get(prefix);
            found = Some(entry.ok_or_else(|| self.new_error(V2Error::KEY_NOT_FOUND, prefix))?);
        }
        Ok(found)
    }

    /// Looks up a file or directory that is about to be changed. Fails for the root, which is read-only.
    fn find_writable(&self, path: &str) -> Result<Arc<TreeNode>, V2Error> {
        let entry = self.find(path)?;
        entry
            .cloned()
            .ok_or_else(|| self.new_error(V2Error::ROOT_READ_ONLY, "/"))
    }

    fn set(&mut self, path: &str, request: &V2Request) -> V2Result {
        match self.find(path) {
            Err(error) if error.code != V2Error::KEY_NOT_FOUND || request.refresh => Err(error),
            _ => self.create(path, V2Action::Set, request),
        }
    }

    /// Creates a file or directory, and any missing parent directories. If `action` is `Set`, an existing file is
    /// replaced.
    fn create(&mut self, path: &str, action: V2Action, request: &V2Request) -> V2Result {
        if path.is_empty() {
            return Err(self.new_error(V2Error::ROOT_READ_ONLY, "/"));
        }
        let next = self.index + 1;
        let ends = path.match_indices('/').map(|(at, _)| at).skip(1);
        let mut missing = Vec::new();
        for dir in ends.map(|end| &path[..end]) {
            match self.tree.get(dir) {
                Some(entry) if !entry.dir => return Err(self.new_error(V2Error::NOT_DIR, dir)),
                Some(_) => {}
                None => missing.push(TreeNode {
                    path: dir.to_owned(),
                    dir: true,
                    created_index: next,
                    modified_index: next,
                    ..TreeNode::default()
                }),
            }
        }
        let prev = self.tree.get(path).cloned();
        match &prev {
            Some(_) if action == V2Action::Create => {
                return Err(self.new_error(V2Error::NODE_EXIST, path));
            }
            Some(entry) if entry.dir => return Err(self.new_error(V2Error::NOT_FILE, path)),
            _ => {}
        }
        let kept = prev.as_ref().filter(|_| request.refresh);
        let value = kept.map_or(&request.value, |kept| &kept.value);
        let entry = TreeNode {
            path: path.to_owned(),
            value: if request.dir {
                String::new()
            } else {
                value.clone()
            },
            dir: request.dir,
            expiration: request.expiration,
            created_index: next,
            modified_index: next,
        };
        let node = entry.to_v2_node(request.time);
        for dir in missing {
            self.tree.insert(dir);
        }
        self.tree.insert(entry);
        let prev_node = prev.map(|prev| prev.to_v2_node(request.time));
        let refresh = request.refresh && action == V2Action::Set;
        Ok(self.advance_index_and_record_event(action, node, prev_node, refresh, Vec::new()))
    }

    /// Updates an existing file.
    ///
    /// Fails if `path` is a directory, with the same errors as etcd 3.5: `NOT_FILE` if the request has a value, and
    /// `RAFT_INTERNAL` if it has none.
    fn update(&mut self, path: &str, request: &V2Request) -> V2Result {
        let entry = self.find_writable(path)?;
        if entry.dir && !request.value.is_empty() {
            return Err(self.new_error(V2Error::NOT_FILE, path));
        }
        if entry.dir {
            return Err(V2Error {
                code: V2Error::RAFT_INTERNAL,
                cause: format!("nodePath /1{path} : Not a file ()"),
                index: 0,
            });
        }
        Ok(self.update_node(V2Action::Update, &entry, request))
    }

    fn compare_and_swap(&mut self, path: &str, request: &V2Request) -> V2Result {
        let entry = self.find_writable(path)?;
        self.check_preconditions(&entry, request)?;
        Ok(self.update_node(V2Action::CompareAndSwap, &entry, request))
    }

    /// Writes the request's value and expiration time to an existing file. If `request.refresh` is set, the file keeps
    /// its value.
    fn update_node(&mut self, action: V2Action, entry: &TreeNode, request: &V2Request) -> V2Event {
        let value = if request.refresh {
            &entry.value
        } else {
            &request.value
        };
        let written = TreeNode {
            value: value.clone(),
            expiration: request.expiration,
            modified_index: self.index + 1,
            ..entry.clone()
        };
        let node = written.to_v2_node(request.time);
        self.tree.insert(written);
        let prev_node = Some(entry.to_v2_node(request.time));
        self.advance_index_and_record_event(action, node, prev_node, request.refresh, Vec::new())
    }

    fn delete(&mut self, path: &str, request: &V2Request) -> V2Result {
        let entry = self.find_writable(path)?;
        if entry.dir && !request.dir && !request.recursive {
            return Err(self.new_error(V2Error::NOT_FILE, path));
        }
        if !request.recursive && !self.tree.descendants(path).is_empty() {
            return Err(self.new_error(V2Error::DIR_NOT_EMPTY, path));
        }
        Ok(self.remove(V2Action::Delete, &entry, request.time))
    }

    fn compare_and_delete(&mut self, path: &str, request: &V2Request) -> V2Result {
        let Some(entry) = self.find(path)?.cloned() else {
            return Err(self.new_error(V2Error::NOT_FILE, path));
        };
        self.check_preconditions(&entry, request)?;
        Ok(self.remove(V2Action::CompareAndDelete, &entry, request.time))
    }

    /// Checks a file against the request's `prev_value` and `prev_index`, if they are set. Fails for a directory.
    fn check_preconditions(&self, entry: &TreeNode, request: &V2Request) -> Result<(), V2Error> {
        if entry.dir {
            return Err(self.new_error(V2Error::NOT_FILE, &entry.path));
        }
        let (value, index) = (&request.prev_value, request.prev_index);
        let mut mismatches = Vec::new();
        if !value.is_empty() && *value != entry.value {
            mismatches.push(format!("[{value} != {}]", entry.value));
        }
        if index != 0 && index != entry.modified_index {
            mismatches.push(format!("[{index} != {}]", entry.modified_index));
        }
        if mismatches.is_empty() {
            Ok(())
        } else {
            Err(self.new_error(V2Error::TEST_FAILED, mismatches.join(" ")))
        }
    }

    /// Deletes the files and directories that have expired by `time`, earliest first, recording one event for each.
    fn delete_expired(&mut self, time: u64) {
        while let Some(entry) = self.tree.first_to_expire().cloned() {
            if entry.expiration > time {
                break;
            }
            self.remove(V2Action::Expire, &entry, time);
        }
    }

    fn remove(&mut self, action: V2Action, entry: &TreeNode, time: u64) -> V2Event {
        let removed = self.tree.remove(&entry.path);
        let node = V2Node {
            key: entry.path.clone(),
            dir: entry.dir,
            created_index: entry.created_index,
            modified_index: self.index + 1,
            ..V2Node::default()
        };
        self.advance_index_and_record_event(
            action,
            node,
            Some(entry.to_v2_node(time)),
            false,
            removed,
        )
    }

    /// Records a change: increments the store's counter of changes, adds an event to the history, and returns the
    /// event.
    ///
    /// `refresh` is true if the change only refreshed a TTL. `removed` lists the paths that the change deleted.
    fn advance_index_and_record_event(
        &mut self,
        action: V2Action,
        node: V2Node,
        prev_node: Option<V2Node>,
        refresh: bool,
        removed: Vec<String>,
    ) -> V2Event {
        self.index += 1;
        let event = V2Event {
            action,
            node,
            prev_node,
            etcd_index: self.index,
            refresh,
        };
        self.history.add(event.clone(), removed);
        event
    }
}

/// Returns `path` with a leading slash, without repeated or trailing slashes, and with `.` and `..` resolved. For
/// example, `a//b/../c/` becomes `/a/c`. The root becomes the empty string.
fn normalize_path(path: &str) -> String {
    let mut names = Vec::new();
    for name in path.split('/') {
        match name {
            "" | "." => {}
            ".." => {
                names.pop();
            }
            _ => names.push(name),
        }
    }
    names.iter().map(|name| format!("/{name}")).collect()
}
