//! What an operator can do to data directories. The tools work on files, so no process needs to
//! run.

use bytes::Bytes;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec};
use serde::Serialize;

/// A change of data directories, which have names such as `infra1.etcd`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum DataChange {
    /// Copies a directory, which may be in use (`cp -r`).
    Copy(DataCopy),
    /// Deletes a directory (`rm -rf`).
    Remove(String),
    /// Cuts off the end of a log.
    CutLog(LogCut),
    /// Creates a directory from a snapshot (`etcdutl snapshot restore`).
    Restore(Restore),
    /// Lets the certificates on a machine expire, or renews them.
    Certificates(Certificates),
}

/// One data directory becomes a copy of another.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct DataCopy {
    /// The directory to copy.
    pub from: String,
    /// The name of the copy. A directory of this name is replaced.
    pub to: String,
}

/// The last bytes of a log are cut off.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct LogCut {
    /// The directory with the log.
    pub directory: String,
    /// The number of bytes to cut off.
    pub bytes: u64,
}

/// The TLS certificates of the member on a machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Certificates {
    /// The number of the machine: that of the member whose usual addresses it has.
    pub machine: u64,
    /// Whether they have expired. Then no new connection to the member is possible, but those that
    /// exist stay.
    pub expired: bool,
}

/// A data directory that is created from a snapshot, for a member of a new cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Restore {
    /// `--data-dir`
    pub directory: String,
    /// The snapshot, as [`Store::save`](quorum_kv::Store::save) returns it.
    #[serde(skip)]
    pub snapshot: Bytes,
    /// `--name`
    pub name: String,
    /// `--initial-cluster`
    pub initial_cluster: String,
    /// `--initial-cluster-token`
    pub token: String,
    /// `--bump-revision`. Everything before the new revision then counts as compacted.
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
