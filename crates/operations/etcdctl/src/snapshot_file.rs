//! Snapshot files.

use bytes::Bytes;
use quorum_kv::Store;

/// A snapshot file, with what `snapshot status` prints about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SavedFile {
    pub hash: u32,
    /// The revision of the last key; 0 without keys.
    pub revision: u64,
    /// The number of records in the database: all versions of all keys, and etcd's own records,
    /// such as those of the members.
    pub keys: u64,
    /// The size of the database in bytes.
    pub size: u64,
    pub content: Bytes,
    /// Whether it ends with a hash of the rest. `snapshot save` appends one, a copied database file
    /// has none.
    pub hashed: bool,
}

impl SavedFile {
    /// `member_records`: the number of records for the members of the cluster.
    pub(crate) fn new(content: Bytes, member_records: u64, hashed: bool) -> SavedFile {
        let store = Store::restore(&content)
            .unwrap_or_default()
            .into_restored_from_backup(0);
        let revision = store.revision().0;
        let latest = store.latest_versions().map(|kv| kv.mod_revision.0).max();
        // etcd takes the revision of the last key, so a store without keys has none. A revision that
        // was raised (`--bump-revision`) has a record of its own.
        let is_bumped = latest.is_some_and(|latest| latest < revision);
        SavedFile {
            hash: crc::Crc::<u32>::new(&crc::CRC_32_ISCSI).checksum(&store.save()),
            revision: if revision == 1 { 0 } else { revision },
            keys: store.db_record_count() + member_records + u64::from(is_bumped),
            size: store.size_in_use(),
            content,
            hashed,
        }
    }
}
