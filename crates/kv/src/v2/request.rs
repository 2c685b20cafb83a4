//! The requests to the version 2 store, and the answers.

use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use thiserror::Error;

/// A request of the version 2 API (etcd's `RequestV2`). Paths are as clients write them, below `/`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Request {
    pub method: V2Method,
    pub path: String,
    pub value: String,
    /// Whether the path shall be a directory.
    pub dir: bool,
    /// Carry out the request only if the file has this value; empty for any.
    pub prev_value: String,
    /// Carry out the request only if the file was last changed at this index; 0 for any.
    pub prev_index: u64,
    /// Carry out the request only if the path exists, or only if it does not.
    pub prev_exist: Option<bool>,
    /// Include everything below the path.
    pub recursive: bool,
    /// Sort the contents of directories by name.
    pub sorted: bool,
    /// Keep the value, and notify no watch.
    pub refresh: bool,
    /// When the node expires, in microseconds on the clock of `time`; 0 for never. (A client gives
    /// the time to live, to which the member that takes the request adds `time`.)
    pub expiration: u64,
    /// The clock of the member that took the request, in microseconds since 1970. Times to live are
    /// counted from it, and [`V2Method::Sync`] removes what has expired by then.
    pub time: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Method {
    /// Read. Only a read with `--quorum` goes through the log.
    #[default]
    Get,
    /// Set, create, update, or compare and swap: the `prev_` fields say which.
    Put,
    /// Create a file, whose name is the next in order.
    Post,
    /// Delete, or compare and delete.
    Delete,
    /// Remove everything that has expired. The leader proposes this when something has.
    Sync,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Response {
    Event(Box<V2Event>),
    Error(V2Error),
    /// The answer to [`V2Method::Sync`].
    #[default]
    Synced,
}

/// A node that was read or changed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Event {
    pub action: V2Action,
    /// The node afterwards.
    pub node: V2Node,
    /// The node before the change, if it existed.
    pub prev_node: Option<V2Node>,
    /// The index of the store at that time.
    pub etcd_index: u64,
    /// Only the time to live was changed.
    pub refresh: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Action {
    #[default]
    Get,
    Create,
    Set,
    Update,
    Delete,
    CompareAndSwap,
    CompareAndDelete,
    Expire,
}

/// A file or a directory, as clients see it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Node {
    /// The path of the node.
    pub key: String,
    /// `None` for a directory, and for a deleted file.
    pub value: Option<String>,
    pub dir: bool,
    /// When the node expires, in microseconds since 1970; 0 for never.
    pub expiration: u64,
    /// The seconds until the node expires, rounded up; 0 if it never does.
    pub ttl: i64,
    /// The contents of a directory that was read.
    pub nodes: Vec<V2Node>,
    /// The index of the last change.
    pub modified_index: u64,
    /// The index of the creation.
    pub created_index: u64,
}

/// An error of the version 2 store, in etcd's words (`v2error`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Error)]
#[error("{}: {} ({cause}) [{index}]", self.code, self.message())]
pub struct V2Error {
    /// One of the constants below.
    pub code: u64,
    /// A path, or what differs.
    pub cause: String,
    /// The index of the store at that time.
    pub index: u64,
}

impl From<Result<V2Event, V2Error>> for V2Response {
    fn from(result: Result<V2Event, V2Error>) -> V2Response {
        match result {
            Ok(event) => V2Response::Event(Box::new(event)),
            Err(error) => V2Response::Error(error),
        }
    }
}

impl V2Action {
    /// The name of the action in answers.
    pub fn name(self) -> &'static str {
        match self {
            V2Action::Get => "get",
            V2Action::Create => "create",
            V2Action::Set => "set",
            V2Action::Update => "update",
            V2Action::Delete => "delete",
            V2Action::CompareAndSwap => "compareAndSwap",
            V2Action::CompareAndDelete => "compareAndDelete",
            V2Action::Expire => "expire",
        }
    }
}

impl V2Error {
    pub const KEY_NOT_FOUND: u64 = 100;
    /// The file does not have the expected value or index.
    pub const TEST_FAILED: u64 = 101;
    pub const NOT_FILE: u64 = 102;
    pub const NOT_DIR: u64 = 104;
    pub const NODE_EXIST: u64 = 105;
    pub const ROOT_READ_ONLY: u64 = 107;
    pub const DIR_NOT_EMPTY: u64 = 108;
    /// An internal error of etcd.
    pub const RAFT_INTERNAL: u64 = 300;
    /// The index is too old: only the last 1000 changes are kept.
    pub const EVENT_INDEX_CLEARED: u64 = 401;

    /// The message that belongs to the code.
    pub fn message(&self) -> &'static str {
        match self.code {
            V2Error::KEY_NOT_FOUND => "Key not found",
            V2Error::TEST_FAILED => "Compare failed",
            V2Error::NOT_FILE => "Not a file",
            V2Error::NOT_DIR => "Not a directory",
            V2Error::NODE_EXIST => "Key already exists",
            V2Error::ROOT_READ_ONLY => "Root is read only",
            V2Error::DIR_NOT_EMPTY => "Directory not empty",
            V2Error::RAFT_INTERNAL => "Raft Internal Error",
            V2Error::EVENT_INDEX_CLEARED => "The event in requested index is outdated and cleared",
            _ => "Unknown error",
        }
    }
}

impl_enum_codec! {
    V2Method { 0 => Get, 1 => Put, 2 => Post, 3 => Delete, 4 => Sync }
    V2Response { 0 => Event(it), 1 => Error(it), 2 => Synced }
    V2Action {
        0 => Get, 1 => Create, 2 => Set, 3 => Update, 4 => Delete, 5 => CompareAndSwap,
        6 => CompareAndDelete, 7 => Expire,
    }
}

impl_struct_codec! {
    V2Request {
        method, path, value, dir, prev_value, prev_index, prev_exist, recursive, sorted, refresh,
        expiration, time,
    }
    V2Event { action, node, prev_node, etcd_index, refresh }
    V2Node { key, value, dir, expiration, ttl, nodes, modified_index, created_index }
    V2Error { code, cause, index }
}

serde_as_bytes!(V2Event, V2Error, V2Response);
