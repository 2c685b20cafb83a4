//! The files and directories of the v2 store, as a flat list sorted by path.
//!
//! A flat list allows a lookup by binary search instead of a walk down the tree. Clones of the store share the list
//! until one of them writes, which copies the whole list. That is fast enough for the few files that this legacy API
//! holds.

use super::request::V2Node;
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

/// A file or directory, as the v2 store keeps it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct TreeNode {
    /// The absolute path without a trailing slash, or an empty string for the root.
    pub path: String,
    /// The file's value, or an empty string for a directory.
    pub value: String,
    pub dir: bool,
    /// The expiration time in microseconds since the Unix epoch, or 0 if the node never expires.
    pub expiration: u64,
    /// The v2 store's counter of changes (`V2Store::index`) when the file or directory was created.
    pub created_index: u64,
    /// The v2 store's counter of changes (`V2Store::index`) when the file or directory was last changed.
    pub modified_index: u64,
}

/// All files and directories of the v2 store except the root, sorted by path.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Tree {
    nodes: Arc<Vec<Arc<TreeNode>>>,
}

impl_struct_codec! {
    TreeNode { path, value, dir, expiration, created_index, modified_index }
    Tree { nodes }
}

impl TreeNode {
    /// Returns the last component of the node's path.
    pub(crate) fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    /// Converts the file or directory to the form used in responses, without its children. `time` is the current time
    /// in microseconds since the Unix epoch, from which the remaining TTL is computed.
    pub(crate) fn to_v2_node(&self, time: u64) -> V2Node {
        V2Node {
            key: self.path.clone(),
            value: (!self.dir).then(|| self.value.clone()),
            dir: self.dir,
            expiration: self.expiration,
            ttl: remaining_ttl(self.expiration, time),
            nodes: Vec::new(),
            modified_index: self.modified_index,
            created_index: self.created_index,
        }
    }
}

/// Returns the seconds from `time` to `expiration` (both in microseconds), rounded up. Returns 0 if `expiration` is 0,
/// which means no expiry.
pub(super) fn remaining_ttl(expiration: u64, time: u64) -> i64 {
    const MICROS_PER_SECOND: u64 = 1_000_000;
    match expiration {
        0 => 0,
        _ => expiration.saturating_sub(time).div_ceil(MICROS_PER_SECOND) as i64,
    }
}

/// Returns the path of the parent directory. The root is the empty string.
pub(super) fn parent_path(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

impl Tree {
    pub(crate) fn get(&self, path: &str) -> Option<&Arc<TreeNode>> {
        self.nodes.get(self.search_path(path).ok()?)
    }

    /// Inserts a node, replacing any node with the same path.
    pub(crate) fn insert(&mut self, entry: TreeNode) {
        let index = self.search_path(&entry.path);
        let nodes = Arc::make_mut(&mut self.nodes);
        match index {
            Ok(index) => nodes[index] = Arc::new(entry),
            Err(index) => nodes.insert(index, Arc::new(entry)),
        }
    }

    /// Returns all nodes below `path`, at any depth.
    pub(crate) fn descendants(&self, path: &str) -> &[Arc<TreeNode>] {
        let prefix = format!("{path}/");
        let start = self.nodes.partition_point(|entry| entry.path < prefix);
        let rest = &self.nodes[start..];
        let end = rest.partition_point(|entry| entry.path.starts_with(&prefix));
        &rest[..end]
    }

    /// Removes the node at `path` and its descendants. Returns the removed paths, with `path` last.
    pub(crate) fn remove(&mut self, path: &str) -> Vec<String> {
        let descendants = self
            .descendants(path)
            .iter()
            .map(|entry| entry.path.clone());
        let mut removed: Vec<String> = descendants.collect();
        removed.push(path.to_owned());
        let is_removed = |entry: &TreeNode| {
            let rest = entry.path.strip_prefix(path);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        Arc::make_mut(&mut self.nodes).retain(|entry| !is_removed(entry));
        removed
    }

    /// Returns the node with the earliest expiration time, or `None` if no node has a TTL.
    pub(crate) fn first_to_expire(&self) -> Option<&Arc<TreeNode>> {
        let expiring = self.nodes.iter().filter(|entry| entry.expiration > 0);
        expiring.min_by_key(|entry| entry.expiration)
    }

    /// Lists the children of the directory at `path`. Omits hidden nodes, whose names start with `_`. Subdirectories
    /// appear empty unless `recursive` is true.
    ///
    /// `time` is the current time in microseconds since the Unix epoch, from which the remaining TTLs are computed.
    pub(crate) fn list_visible_children(
        &self,
        path: &str,
        recursive: bool,
        time: u64,
    ) -> Vec<V2Node> {
        let children = self
            .descendants(path)
            .iter()
            .filter(|entry| parent_path(&entry.path) == path && !entry.name().starts_with('_'))
            .map(|entry| {
                let mut node = entry.to_v2_node(time);
                if recursive && entry.dir {
                    node.nodes = self.list_visible_children(&entry.path, recursive, time);
                }
                node
            });
        children.collect()
    }

    fn search_path(&self, path: &str) -> Result<usize, usize> {
        self.nodes
            .binary_search_by(|entry| entry.path.as_str().cmp(path))
    }
}
