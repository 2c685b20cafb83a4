//! The files and directories, sorted by path.
//!
//! The list is flat, so that a path can be looked up without going down the tree. It is copied when
//! it is changed while a clone shares it, which is fast enough for the few files of this old API.

use super::request::V2Node;
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct TreeNode {
    /// Without a slash at the end; empty for the root.
    pub path: String,
    /// Empty for a directory.
    pub value: String,
    pub dir: bool,
    /// When it expires, in microseconds since 1970; 0 for never.
    pub expiration: u64,
    /// The index of the creation.
    pub created_index: u64,
    /// The index of the last change.
    pub modified_index: u64,
}

/// All files and directories except the root.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Tree {
    nodes: Arc<Vec<Arc<TreeNode>>>,
}

impl_struct_codec! {
    TreeNode { path, value, dir, expiration, created_index, modified_index }
    Tree { nodes }
}

impl TreeNode {
    /// The last part of the path.
    pub fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    /// The node as clients see it at a time, without the contents of a directory.
    pub fn to_v2_node(&self, time: u64) -> V2Node {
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

/// The seconds until a node expires, rounded up; 0 if it never does.
pub(super) fn remaining_ttl(expiration: u64, time: u64) -> i64 {
    const MICROS_PER_SECOND: u64 = 1_000_000;
    match expiration {
        0 => 0,
        _ => expiration.saturating_sub(time).div_ceil(MICROS_PER_SECOND) as i64,
    }
}

/// The directory that contains a path.
pub(super) fn parent_path(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

impl Tree {
    pub fn get(&self, path: &str) -> Option<&Arc<TreeNode>> {
        self.nodes.get(self.search_path(path).ok()?)
    }

    /// Inserts a node, or replaces the one with the same path.
    pub fn insert(&mut self, entry: TreeNode) {
        let index = self.search_path(&entry.path);
        let nodes = Arc::make_mut(&mut self.nodes);
        match index {
            Ok(index) => nodes[index] = Arc::new(entry),
            Err(index) => nodes.insert(index, Arc::new(entry)),
        }
    }

    /// Everything below a path, at any depth.
    pub fn descendants(&self, path: &str) -> &[Arc<TreeNode>] {
        let prefix = format!("{path}/");
        let start = self.nodes.partition_point(|entry| entry.path < prefix);
        let rest = &self.nodes[start..];
        let end = rest.partition_point(|entry| entry.path.starts_with(&prefix));
        &rest[..end]
    }

    /// Removes a path and everything below it. Returns the paths that were removed, its own last.
    pub fn remove(&mut self, path: &str) -> Vec<String> {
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

    /// The node that expires next; `None` if none does.
    pub fn first_to_expire(&self) -> Option<&Arc<TreeNode>> {
        let expiring = self.nodes.iter().filter(|entry| entry.expiration > 0);
        expiring.min_by_key(|entry| entry.expiration)
    }

    /// The contents of a directory, as clients see them at a time. Names that begin with `_` are
    /// hidden, and directories in it are shown empty unless `recursive` is set.
    pub fn list(&self, path: &str, recursive: bool, time: u64) -> Vec<V2Node> {
        let children = self
            .descendants(path)
            .iter()
            .filter(|entry| parent_path(&entry.path) == path && !entry.name().starts_with('_'))
            .map(|entry| {
                let mut node = entry.to_v2_node(time);
                if recursive && entry.dir {
                    node.nodes = self.list(&entry.path, recursive, time);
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
