//! All versions of the keys (etcd's `mvcc`), in structures that clones share.

use super::error::{KvError, require};
use super::lease::LeaseId;
use super::range::KeyRange;
use super::response::{KeyValue, Revision};
use bytes::Bytes;
use quorum_base::SharedVec;
use quorum_base::codec::{Codec, Coder, encode};
use rpds::RedBlackTreeMapSync;
use std::sync::Arc;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// A key after a put or a delete. A delete has the version 0.
pub(super) type KeyVersion = Arc<KeyValue>;

/// The bytes that are counted for a version beside its key and value: revisions and the like.
const VERSION_OVERHEAD: u64 = 40;

#[derive(Clone, Debug)]
pub(super) struct Mvcc {
    /// The revision of the last change.
    pub revision: u64,
    /// The lowest revision that can be read; -1 if nothing was ever compacted.
    pub compact_revision: i64,
    /// All puts and deletes, in order. Those of a transaction share a revision.
    change_log: SharedVec<KeyVersion>,
    /// The versions of each key, in order: the same ones as in the log.
    key_index: RedBlackTreeMapSync<Bytes, SharedVec<KeyVersion>>,
    /// The size of all versions.
    pub size_bytes: u64,
}

impl Default for Mvcc {
    fn default() -> Self {
        Mvcc {
            revision: 1,
            compact_revision: -1,
            change_log: SharedVec::default(),
            key_index: RedBlackTreeMapSync::new_sync(),
            size_bytes: 0,
        }
    }
}

impl PartialEq for Mvcc {
    fn eq(&self, other: &Self) -> bool {
        let numbers = |mvcc: &Mvcc| (mvcc.revision, mvcc.compact_revision, mvcc.change_log.len());
        numbers(self) == numbers(other) && self.change_log == other.change_log
    }
}

impl Eq for Mvcc {}

impl Mvcc {
    /// The number of versions of all keys.
    pub fn version_count(&self) -> usize {
        self.change_log.len()
    }

    /// The current version of a key; `None` if it does not exist.
    pub fn get(&self, key: &[u8]) -> Option<&KeyVersion> {
        filter_tombstone(self.key_index.get(key)?.last())
    }

    /// The version of a key at a revision; `None` if it did not exist then.
    pub fn get_at(&self, key: &[u8], revision: u64) -> Option<&KeyVersion> {
        live_version_at(self.key_index.get(key)?, revision)
    }

    /// The current versions of all keys, in the order of the keys.
    pub fn iter(&self) -> impl Iterator<Item = &KeyVersion> {
        // Like `each`, so that the page needs the code to walk the tree only once.
        let all = self.key_index.range::<[u8], _>(..);
        all.filter_map(|(_, versions)| filter_tombstone(versions.last()))
    }

    /// Calls `see` for each key of a range that existed at a revision, in order.
    pub fn for_each_in_range<'a>(
        &'a self,
        range: &KeyRange,
        revision: u64,
        visit: &mut dyn FnMut(&'a KeyVersion),
    ) {
        let Some(bounds) = range.bounds() else {
            return;
        };
        for (_, versions) in self.key_index.range::<[u8], _>(bounds) {
            if let Some(version) = live_version_at(versions, revision) {
                visit(version);
            }
        }
    }

    /// The newest version of every key of which one is kept, in order. For a deleted key that is
    /// the delete.
    pub fn latest_versions(&self) -> impl Iterator<Item = &KeyVersion> {
        let all = self.key_index.range::<[u8], _>(..);
        all.filter_map(|(_, versions)| versions.last())
    }

    /// All versions that are kept of a key, oldest first. Deletes have the version 0.
    pub fn history(&self, key: &[u8]) -> Option<&SharedVec<KeyVersion>> {
        self.key_index.get(key)
    }

    /// The revision at which a request for this one reads.
    ///
    /// # Errors
    /// The revision does not exist yet, or is compacted.
    pub fn resolve_read_revision(&self, revision: i64) -> Result<u64, KvError> {
        require(revision <= self.revision as i64, KvError::FutureRev)?;
        let read_at = match revision {
            ..=0 => self.revision,
            _ => revision as u64,
        };
        require(read_at as i64 >= self.compact_revision, KvError::Compacted)?;
        Ok(read_at)
    }

    /// Puts a key. `revision` is the current one or the next.
    pub fn put(&mut self, revision: u64, key: &Bytes, value: &Bytes, lease: LeaseId) {
        let prev = self.get(key);
        let create_revision = prev.map_or(Revision(revision), |kv| kv.create_revision);
        let version = prev.map_or(0, |kv| kv.version) + 1;
        self.push_version(Arc::new(KeyValue {
            key: key.clone(),
            value: value.clone(),
            create_revision,
            mod_revision: Revision(revision),
            version,
            lease,
        }));
    }

    /// Deletes a key that exists. `revision` is the current one or the next.
    pub fn delete(&mut self, revision: u64, key: &Bytes) {
        self.push_version(Arc::new(KeyValue {
            key: key.clone(),
            mod_revision: Revision(revision),
            ..KeyValue::default()
        }));
    }

    fn push_version(&mut self, version: KeyVersion) {
        self.revision = version.mod_revision.0;
        self.size_bytes += VERSION_OVERHEAD + version.key.len() as u64 + version.value.len() as u64;
        self.change_log.push(version.clone());
        match self.key_index.get_mut(&version.key) {
            Some(versions) => versions.push(version),
            None => {
                let key = version.key.clone();
                self.key_index
                    .insert_mut(key, [version].into_iter().collect());
            }
        }
    }

    /// Drops the versions that cannot be read at this revision or a later one. Deletes of exactly
    /// this revision stay, for watches that begin there.
    ///
    /// # Errors
    /// The revision is compacted already, or does not exist yet.
    pub fn compact(&mut self, revision: i64) -> Result<(), KvError> {
        require(revision > self.compact_revision, KvError::Compacted)?;
        require(revision <= self.revision as i64, KvError::FutureRev)?;
        let at = revision as u64;
        let kept = |version: &&KeyVersion| {
            let mod_revision = version.mod_revision.0;
            mod_revision > at || {
                let versions = self.key_index.get(&version.key);
                let last = versions.and_then(|versions| last_version_at(versions, at));
                let is_last = last.is_some_and(|last| Arc::ptr_eq(last, version));
                is_last && (version.version > 0 || mod_revision == at)
            }
        };
        let mut compacted = Mvcc {
            compact_revision: revision,
            ..Mvcc::default()
        };
        for version in self.change_log.iter().filter(kept) {
            compacted.push_version(version.clone());
        }
        compacted.revision = self.revision;
        *self = compacted;
        Ok(())
    }

    /// Raises the revision, and compacts everything before the new one.
    pub fn bump_revision(&mut self, by: u64) {
        if by > 0 {
            self.revision += by;
            // This always succeeds: the revision exists, and is not compacted yet.
            let _ = self.compact(self.revision as i64);
        }
    }

    /// All puts and deletes from a revision on, in order.
    pub fn changes_from_revision(&self, revision: u64) -> impl Iterator<Item = &KeyVersion> {
        let before = |version: &KeyVersion| version.mod_revision.0 < revision;
        self.change_log.range(
            self.change_log.partition_point(before),
            self.change_log.len(),
        )
    }

    /// All puts and deletes since an earlier copy was made, in order; `None` if the copy has
    /// versions that are gone here. (What both share is not looked at.)
    pub fn changes_since(&self, earlier: &Mvcc) -> Option<impl Iterator<Item = &KeyVersion>> {
        let prefix_len = earlier.change_log.len();
        let mut prefix = self.change_log.clone();
        prefix.truncate(prefix_len);
        (prefix == earlier.change_log)
            .then(|| self.change_log.range(prefix_len, self.change_log.len()))
    }

    /// Removes all keys, but keeps the revisions.
    pub fn clear(&mut self) {
        *self = Mvcc {
            revision: self.revision,
            compact_revision: self.compact_revision,
            ..Mvcc::default()
        };
    }

    /// A hash of all puts and deletes up to a revision. As in etcd, deletes of the compacted
    /// revision do not count.
    pub fn hash(&self, revision: i64) -> u32 {
        let is_included = |version: &&KeyVersion| {
            let mod_revision = version.mod_revision.0 as i64;
            mod_revision <= revision
                && !(mod_revision == self.compact_revision && version.version == 0)
        };
        let hash = self
            .change_log
            .iter()
            .filter(is_included)
            .fold(0, |hash, version| {
                xxh3_64_with_seed(&encode(&**version), hash)
            });
        hash as u32
    }
}

fn filter_tombstone(version: Option<&KeyVersion>) -> Option<&KeyVersion> {
    version.filter(|version| version.version > 0)
}

/// The last of the versions up to a revision.
fn last_version_at(versions: &SharedVec<KeyVersion>, revision: u64) -> Option<&KeyVersion> {
    let last = versions.last()?;
    if last.mod_revision.0 <= revision {
        return Some(last);
    }
    let count = versions.partition_point(|version| version.mod_revision.0 <= revision);
    versions.get(count.checked_sub(1)?)
}

fn live_version_at(versions: &SharedVec<KeyVersion>, revision: u64) -> Option<&KeyVersion> {
    filter_tombstone(last_version_at(versions, revision))
}

/// Only the log is written: everything else follows from it.
impl Codec for Mvcc {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.revision.code(coder);
        self.compact_revision.code(coder);
        let length = coder.length(self.change_log.len());
        if !coder.is_decoding() {
            coder.reserve(self.size_bytes);
            for version in self.change_log.iter() {
                // A copy shares the key and the value.
                KeyValue::clone(version).code(coder);
            }
            return;
        }
        let (revision, compacted) = (self.revision, self.compact_revision);
        let mut last = 0;
        for _ in 0..length {
            let mut version = KeyValue::default();
            version.code(coder);
            let mod_revision = version.mod_revision.0;
            if mod_revision == 0
                || mod_revision < last
                || mod_revision > revision
                || version.version > revision
            {
                return coder.fail();
            }
            last = mod_revision;
            self.push_version(Arc::new(version));
        }
        if revision == 0 || revision > i64::MAX as u64 / 2 || compacted > revision as i64 {
            return coder.fail();
        }
        self.revision = revision;
    }
}
