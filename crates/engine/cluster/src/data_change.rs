//! Operator changes to data directories and certificates. These are file operations, so they don't need a running
//! member.

use bytes::Bytes;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec};
use serde::Serialize;

/// An operator's change to a data directory (such as `infra1.etcd`) or to the TLS certificates on a simulated machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum DataChange {
    /// Copies a data directory (`cp -r`). The source may be in use by a running member.
    Copy(DataCopy),
    /// Deletes the data directory with this name (`rm -rf`).
    Remove(String),
    /// Truncates the write-ahead log (WAL) in a data directory.
    #[doc(alias = "TruncateWal")]
    CutLog(LogCut),
    /// Creates a data directory from a snapshot backup (`etcdutl snapshot restore`).
    Restore(Restore),
    /// Expires or renews the TLS certificates on a simulated machine.
    Certificates(Certificates),
}

/// The source and destination for copying a data directory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct DataCopy {
    /// The name of the directory to copy.
    pub from: String,
    /// The name of the copy. An existing directory with this name is replaced.
    pub to: String,
}

/// A truncation of the write-ahead log (WAL) in a data directory.
#[doc(alias = "WalTruncation")]
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct LogCut {
    /// The name of the data directory whose write-ahead log is truncated.
    pub directory: String,
    /// The number of bytes to remove from the end of the write-ahead log.
    pub bytes: u64,
}

/// A change that expires or renews the TLS certificates on a simulated machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Certificates {
    /// The number of the simulated machine whose certificates change. By default, member *n* runs on machine *n*.
    pub machine: u64,
    /// Whether the certificates are expired. Expired certificates prevent new connections to the member, but existing
    /// connections stay open.
    pub expired: bool,
}

/// The arguments of `etcdutl snapshot restore`, which creates the data directory for a member of a new cluster from a
/// snapshot backup.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Restore {
    /// The data directory to create (`--data-dir`).
    pub directory: String,
    /// The snapshot backup, as returned by [`Store::save`](quorum_kv::Store::save).
    #[serde(skip)]
    pub snapshot: Bytes,
    /// The name of the restored member (`--name`).
    pub name: String,
    /// The members of the new cluster, as `NAME=URL,NAME=URL` (`--initial-cluster`).
    pub initial_cluster: String,
    /// The token from which the new member and cluster ids are derived (`--initial-cluster-token`).
    pub token: String,
    /// The amount to add to the restored store's revision (`--bump-revision`), so that clients don't see the revision
    /// go backward. If it isn't 0, all earlier revisions count as compacted.
    pub bump_revision: u64,
}

impl Default for DataChange {
    fn default() -> Self {
        DataChange::Remove(String::new())
    }
}

impl_enum_codec! {
    DataChange { 0 => Copy(it), 1 => Remove(it), 2 => CutLog(it), 3 => Restore(it), 4 => Certificates(it) }
}

impl_struct_codec! {
    DataCopy { from, to }
    LogCut { directory, bytes }
    Certificates { machine, expired }
    Restore { directory, snapshot, name, initial_cluster, token, bump_revision }
}
