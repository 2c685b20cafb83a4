//! Snapshot backup files, as written by `snapshot save`.

use bytes::Bytes;
use quorum_kv::Store;

/// A snapshot backup file, with the statistics that `snapshot status` prints.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SnapshotFile {
    pub hash: u32,
    /// The store's latest revision, or 0 if no key has ever been written.
    pub revision: u64,
    /// The number of database records: every version of every key, plus etcd's internal records, such as membership.
    pub total_keys: u64,
    /// The size of the database in bytes.
    pub size: u64,
    pub content: Bytes,
    /// Whether the file ends with a checksum. `snapshot save` appends one; a copied database file has none.
    pub has_checksum: bool,
}

impl SnapshotFile {
    /// Creates a snapshot file from a serialized key-value store. `member_records` is the number of database records
    /// that hold the cluster's membership. `hashed` is whether the file ends with a checksum.
    pub(crate) fn new(content: Bytes, member_records: u64, has_checksum: bool) -> SnapshotFile {
        let store = Store::restore(&content)
            .unwrap_or_default()
            .into_restored_from_backup(0);
        let revision = store.revision().0;
        SnapshotFile {
            hash: crc::Crc::<u32>::new(&crc::CRC_32_ISCSI).checksum(&store.save()),
            // etcd reports the revision of the last key, so an empty store has revision 0.
            revision: if revision == 1 { 0 } else { revision },
            total_keys: store.db_record_count() + member_records + bump_records(&store),
            size: store.size_in_use(),
            content,
            has_checksum,
        }
    }

    pub(crate) fn store(&self) -> Store {
        Store::restore(&self.content).unwrap_or_default()
    }

    /// Returns the number of keys that exist at the latest revision. The record of a bumped revision counts as one.
    pub(crate) fn live_keys(&self) -> u64 {
        let store = self.store();
        store.iter().count() as u64 + bump_records(&store)
    }
}

/// Returns 1 if the latest revision was set by `--bump-revision`, which writes a record for it, and 0 otherwise.
fn bump_records(store: &Store) -> u64 {
    let latest = store.latest_versions().map(|kv| kv.mod_revision.0).max();
    u64::from(latest.is_some_and(|latest| latest < store.revision().0))
}
