//! Requests, responses and errors of the v2 API.

use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use thiserror::Error;

/// A request of etcd's legacy v2 API (etcd's `RequestV2`), which treats keys as files in a directory tree.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Request {
    /// The operation to perform.
    pub method: V2Method,
    /// The path of the file or directory, such as `/dir/file`. The leading slash is optional, because the store
    /// normalizes the path.
    pub path: String,
    /// The value to write to the file.
    pub value: String,
    /// Whether the request creates or deletes a directory instead of a file.
    pub dir: bool,
    /// The value that the file must have for the request to succeed. Empty means no condition.
    pub prev_value: String,
    /// The `modified_index` that the file must have for the request to succeed. 0 means no condition.
    pub prev_index: u64,
    /// Whether the path must already exist (`Some(true)`) or must not (`Some(false)`) for a put to succeed. `None`
    /// means no condition.
    pub prev_exist: Option<bool>,
    /// Whether a get or delete includes all descendants of a directory.
    pub recursive: bool,
    /// Whether the client asked for directory listings sorted by name. This has no effect, because the store always
    /// sorts them.
    pub sorted: bool,
    /// Whether to update only the TTL, keeping the value and not notifying watches.
    pub refresh: bool,
    /// The expiration time of the file or directory in microseconds since the Unix epoch, or 0 if it never expires. The
    /// member that receives the request computes it by adding the client's TTL to the current time.
    pub expiration: u64,
    /// The current time on the member that received the request, in microseconds since the Unix epoch. TTLs are
    /// measured from this time, and [`V2Method::Sync`] deletes the files and directories that have expired by then.
    pub time: u64,
}

/// The operation of a [`V2Request`]. Except for `Sync`, the variants are named after HTTP methods.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Method {
    /// Reads a file or directory. The member serves the read from its local store, unless the client passes `--quorum`
    /// to send it through the Raft log.
    #[default]
    Get,
    /// Writes a file or creates a directory.
    ///
    /// [`V2Request::prev_exist`] can require that the path exists, or that it does not. If `prev_value` or `prev_index`
    /// is set, the write is a compare-and-swap.
    Put,
    /// Creates a file with a generated name in the given directory (etcd's "in-order key"). The name is the store's
    /// counter of changes ([`V2Store::index`](super::V2Store::index)), so the files sort in creation order.
    Post,
    /// Deletes a file or directory. If `prev_value` or `prev_index` is set, this is a compare-and-delete.
    Delete,
    /// Deletes all expired files and directories. The leader proposes this request when a TTL has run out.
    Sync,
}

/// The response to a [`V2Request`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Response {
    /// The result of a successful read or write.
    Event(Box<V2Event>),
    /// The reason why the request failed.
    Error(V2Error),
    /// Confirmation that a [`V2Method::Sync`] request deleted all expired files and directories.
    #[default]
    Synced,
}

/// The result of a v2 read or write. Watches also report each change as a `V2Event`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Event {
    /// The operation that was performed.
    pub action: V2Action,
    /// The file or directory that the request read or changed. For a change, this is its new state.
    pub node: V2Node,
    /// The file or directory before the change, if it existed.
    pub prev_node: Option<V2Node>,
    /// The v2 store's counter of changes after the request (etcd's `X-Etcd-Index` response header). In the response to
    /// a watch, this is the counter's value when the watch started.
    pub etcd_index: u64,
    /// Whether the change only refreshed the TTL.
    pub refresh: bool,
}

/// The operation that a [`V2Event`] reports.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2Action {
    /// A file or directory was read.
    #[default]
    Get,
    /// A file or directory was created by a [`V2Method::Post`], or by a put that required the path not to exist.
    Create,
    /// A file or directory was created, or a file was replaced, by an unconditional put.
    Set,
    /// The value or TTL of an existing file was changed.
    Update,
    /// A file or directory was deleted by a client.
    Delete,
    /// A file was updated after its value or index matched the request's condition.
    CompareAndSwap,
    /// A file was deleted after its value or index matched the request's condition.
    CompareAndDelete,
    /// A file or directory was deleted because its TTL ran out.
    Expire,
}

/// A file or directory of the v2 store, as it appears in responses.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct V2Node {
    /// The node's absolute path, or an empty string for the root.
    pub key: String,
    /// The file's value, or `None` for a directory or a deleted file.
    pub value: Option<String>,
    /// Whether the node is a directory.
    pub dir: bool,
    /// The expiration time in microseconds since the Unix epoch, or 0 if the node never expires.
    pub expiration: u64,
    /// The remaining time to live in seconds, rounded up, or 0 if the node never expires.
    pub ttl: i64,
    /// The directory's children. Only the response to a read includes them.
    pub nodes: Vec<V2Node>,
    /// The v2 store's counter of changes ([`V2Store::index`](super::V2Store::index)) when the file or directory was
    /// last changed.
    pub modified_index: u64,
    /// The v2 store's counter of changes ([`V2Store::index`](super::V2Store::index)) when the file or directory was
    /// created.
    pub created_index: u64,
}

/// An error of the v2 API. The codes and messages are those of etcd's `v2error` package.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Error)]
#[error("{}: {} ({cause}) [{index}]", self.code, self.message())]
pub struct V2Error {
    /// The error code: one of this type's constants, such as [`V2Error::KEY_NOT_FOUND`].
    pub code: u64,
    /// Details of the error, such as the offending path or the values that failed a comparison.
    pub cause: String,
    /// The v2 store's counter of changes ([`V2Store::index`](super::V2Store::index)) when the error occurred.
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
    /// Returns the action's name as it appears in etcd's responses, such as `compareAndSwap`.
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
    /// The error code for a path that does not exist.
    pub const KEY_NOT_FOUND: u64 = 100;
    /// The error code for a failed comparison: the file does not have the expected value or index.
    pub const TEST_FAILED: u64 = 101;
    /// The error code for a file operation on a directory.
    pub const NOT_FILE: u64 = 102;
    /// The error code for a path that uses a file as a directory.
    pub const NOT_DIR: u64 = 104;
    /// The error code for an attempt to create a path that already exists.
    pub const NODE_EXIST: u64 = 105;
    /// The error code for an attempt to change or delete the root directory.
    pub const ROOT_READ_ONLY: u64 = 107;
    /// The error code for a non-recursive delete of a directory that is not empty.
    pub const DIR_NOT_EMPTY: u64 = 108;
    /// The error code for an internal error, which etcd reports as "Raft Internal Error" even if Raft is not involved.
    pub const RAFT_INTERNAL: u64 = 300;
    /// The error code for a watch whose start index is too old. Only the last 1,000 changes are kept.
    pub const EVENT_INDEX_CLEARED: u64 = 401;

    /// Returns etcd's message for the error code.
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
