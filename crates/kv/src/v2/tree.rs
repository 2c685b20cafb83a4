//! The files and directories, sorted by path.
//!
//! The list is flat, so that a path can be looked up without going down the tree. It is copied when
//! it is changed while a clone shares it, which is fast enough for the few files of this old API.

use super::request::V2Node;
use quorum_base::codec::impl_struct_codec;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct File {
    /// Without a slash at the end; empty for the root.
    pub path: String,
    /// Empty for a directory.
    pub value: String,
    pub dir: bool,
    /// When it expires, in microseconds since 1970; 0 for never.
    pub expiration: u64,
    /// The index of the creation.
    pub created: u64,
    /// The index of the last change.
    pub modified: u64,
}

/// All files and directories except the root.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Tree {
    files: Arc<Vec<Arc<File>>>,
}

impl_struct_codec! {
    File { path, value, dir, expiration, created, modified }
    Tree { files }
}

impl File {
    /// The last part of the path.
    pub fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    /// The node as clients see it at a time, without the contents of a directory.
    pub fn shown(&self, time: u64) -> V2Node {
        V2Node {
            key: self.path.clone(),
            value: (!self.dir).then(|| self.value.clone()),
            dir: self.dir,
            expiration: self.expiration,
            ttl: ttl(self.expiration, time),
            nodes: Vec::new(),
            modified_index: self.modified,
            created_index: self.created,
        }
    }
}

/// The seconds until a node expires, rounded up; 0 if it never does.
pub(super) fn ttl(expiration: u64, time: u64) -> i64 {
    const SECOND: u64 = 1_000_000;
    match expiration {
        0 => 0,
        _ => expiration.saturating_sub(time).div_ceil(SECOND) as i64,
    }
}

/// The directory that contains a path.
pub(super) fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

impl Tree {
    pub fn get(&self, path: &str) -> Option<&Arc<File>> {
        self.files.get(self.place_of(path).ok()?)
    }

    /// Inserts a node, or replaces the one with the same path.
    pub fn insert(&mut self, file: File) {
        let place = self.place_of(&file.path);
        let files = Arc::make_mut(&mut self.files);
        match place {
            Ok(place) => files[place] = Arc::new(file),
            Err(place) => files.insert(place, Arc::new(file)),
        }
    }

    /// Everything below a path, at any depth.
    pub fn below(&self, path: &str) -> &[Arc<File>] {
        let first = format!("{path}/");
        let start = self.files.partition_point(|file| file.path < first);
        let rest = &self.files[start..];
        let end = rest.partition_point(|file| file.path.starts_with(&first));
        &rest[..end]
    }

    /// Removes a path and everything below it. Returns the paths that were removed, its own last.
    pub fn remove(&mut self, path: &str) -> Vec<String> {
        let below = self.below(path).iter().map(|file| file.path.clone());
        let mut removed: Vec<String> = below.collect();
        removed.push(path.to_owned());
        let gone = |file: &File| {
            let rest = file.path.strip_prefix(path);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        Arc::make_mut(&mut self.files).retain(|file| !gone(file));
        removed
    }

    /// The node that expires next; `None` if none does.
    pub fn first_to_expire(&self) -> Option<&Arc<File>> {
        let expiring = self.files.iter().filter(|file| file.expiration > 0);
        expiring.min_by_key(|file| file.expiration)
    }

    /// The contents of a directory, as clients see them at a time. Names that begin with `_` are
    /// hidden, and directories in it are shown empty unless `recursive` is set.
    pub fn list(&self, path: &str, recursive: bool, time: u64) -> Vec<V2Node> {
        let children = self
            .below(path)
            .iter()
            .filter(|file| parent(&file.path) == path && !file.name().starts_with('_'))
            .map(|file| {
                let mut node = file.shown(time);
                if recursive && file.dir {
                    node.nodes = self.list(&file.path, recursive, time);
                }
                node
            });
        children.collect()
    }

    fn place_of(&self, path: &str) -> Result<usize, usize> {
        self.files
            .binary_search_by(|file| file.path.as_str().cmp(path))
    }
}
