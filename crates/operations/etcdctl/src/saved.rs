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
    /// `for_members`: the number of records for the members of the cluster.
    pub(crate) fn new(content: Bytes, for_members: u64, hashed: bool) -> SavedFile {
        let store = Store::restore(&content)
            .unwrap_or_default()
            .into_restored_from_backup(0);
        let revision = store.revision().0;
        let kept = store.latest_versions().map(|it| it.mod_revision.0).max();
        // etcd takes the revision of the last key, so a store without keys has none. A revision that
        // was raised (`--bump-revision`) has a record of its own.
        let raised = kept.is_some_and(|kept| kept < revision);
        SavedFile {
            hash: crc::Crc::<u32>::new(&crc::CRC_32_ISCSI).checksum(&store.save()),
            revision: if revision == 1 { 0 } else { revision },
            keys: store.db_record_count() + for_members + u64::from(raised),
            size: store.size_in_use(),
            content,
            hashed,
        }
    }
}
