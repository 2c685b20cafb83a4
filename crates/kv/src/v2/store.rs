//! The store of version 2, and what requests do to it.

use super::history::EventHistory;
use super::request::{V2Action, V2Error, V2Event, V2Method, V2Node, V2Request, V2Response};
use super::tree::{Tree, TreeNode, parent_path};
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct V2Store {
    index: u64,
    tree: Tree,
    history: EventHistory,
}

impl_struct_codec! { V2Store { index, tree, history } }

type V2Result = Result<V2Event, V2Error>;

impl V2Store {
    /// The index of the last change, including those of etcd's own records.
    pub fn index(&self) -> u64 {
        self.index
    }

    /// When the next node expires, in microseconds since 1970; `None` if none does.
    pub fn next_expiration(&self) -> Option<u64> {
        self.tree.first_to_expire().map(|entry| entry.expiration)
    }

    /// Reads the path of a request.
    ///
    /// # Errors
    /// [`V2Error::KEY_NOT_FOUND`] and [`V2Error::NOT_DIR`].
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
            node.nodes = self.tree.list(&path, request.recursive, request.time);
        }
        Ok(V2Event {
            action: V2Action::Get,
            node,
            prev_node: None,
            etcd_index: self.index,
            refresh: false,
        })
    }

    /// The first change for a watch that begins now: at a path, or anywhere below it if
    /// `recursive`, from the index `since` on; 0 for the next change. `None` if it has not happened
    /// yet, see [`V2Store::next_event`].
    ///
    /// # Errors
    /// [`V2Error::EVENT_INDEX_CLEARED`] if the index is too old.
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
            .scan((&watched, recursive), since, self.index)?;
        Ok(found.map(|event| V2Event {
            etcd_index: self.index,
            ..event.clone()
        }))
    }

    /// The first change for a watch that waits: the one after the index `seen`, up to which the
    /// watch knows the store. A watch that began with an index in the future has seen everything
    /// before that.
    pub fn next_event(&self, path: &str, recursive: bool, after_index: u64) -> Option<V2Event> {
        let watched = normalize_path(path);
        self.history
            .next_event((&watched, recursive), after_index)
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

    /// The node at a path; `None` for the root.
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

    /// The node at a path that is to be changed. The root cannot be.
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

    /// Creates a file or a directory, with the directories that contain it. `Set` replaces a file
    /// that exists.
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
        Ok(self.record_event(action, node, prev_node, refresh, Vec::new()))
    }

    /// etcd 3.5 refuses to update a directory with an internal message that is not meant for
    /// clients.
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

    /// Changes the value and the time to live of a file.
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
        self.record_event(action, node, prev_node, request.refresh, Vec::new())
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

    /// Compares a file with the expected value, the expected index of its last change, or both. A
    /// directory cannot be compared.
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
        match mismatches.is_empty() {
            true => Ok(()),
            false => Err(self.new_error(V2Error::TEST_FAILED, mismatches.join(" "))),
        }
    }

    /// Removes the nodes that have expired, one after the other.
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
        self.record_event(action, node, Some(entry.to_v2_node(time)), false, removed)
    }

    /// Records a change, which gets the next index.
    fn record_event(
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

/// Normalizes a path: one slash before each name and none at the end; empty for the root. `.` and
/// `..` have their usual meaning.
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
