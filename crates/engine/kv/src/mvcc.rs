//! Multi-version key storage (etcd's `mvcc` package). Clones are cheap because they share memory.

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

/// One version of a key, created by a put or a delete. A delete creates a tombstone, whose `version` is 0.
pub(super) type KeyVersion = Arc<KeyValue>;

/// The estimated size of a key version's metadata, such as its revisions, in bytes. It counts towards the database
/// size, together with the key and value.
const VERSION_OVERHEAD: u64 = 40;

/// All key versions that compaction has not discarded, ordered by revision and indexed by key.
#[derive(Clone, Debug)]
pub(super) struct Mvcc {
    pub revision: u64,
    /// The revision of the latest compaction, or -1 if there has been none. Older revisions can't be read.
    pub compact_revision: i64,
    /// All uncompacted puts and deletes, oldest first. The changes of one transaction share a revision.
    change_log: SharedVec<KeyVersion>,
    /// The versions in `change_log`, grouped by key, oldest first.
    key_index: RedBlackTreeMapSync<Bytes, SharedVec<KeyVersion>>,
    /// The total size of all key versions in bytes: each one's key and value, plus `VERSION_OVERHEAD` for its metadata.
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
    /// Returns the total number of versions of all keys, including tombstones.
    pub(crate) fn version_count(&self) -> usize {
        self.change_log.len()
    }

    /// Returns the current version of `key`, or `None` if the key does not exist.
    pub(crate) fn get(&self, key: &[u8]) -> Option<&KeyVersion> {
        unless_tombstone(self.key_index.get(key)?.last())
    }

    /// Returns the version of `key` as of `revision`, or `None` if the key did not exist then.
    pub(crate) fn get_at(&self, key: &[u8], revision: u64) -> Option<&KeyVersion> {
        live_version_at(self.key_index.get(key)?, revision)
    }

    /// Returns the current version of every existing key, in key order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &KeyVersion> {
        // Uses `range`, as `for_each_in_range` does, so that the Wasm module needs only one copy of the tree traversal.
        let all = self.key_index.range::<[u8], _>(..);
        all.filter_map(|(_, versions)| unless_tombstone(versions.last()))
    }

    /// Calls `visit` with each key that existed in `range` at `revision`, passing the version that the key had then.
    /// Visits the keys in ascending order.
    pub(crate) fn for_each_in_range<'a>(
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

    /// Returns the latest version of every key in the history, in key order. For a deleted key, that is its tombstone.
    pub(crate) fn latest_versions(&self) -> impl Iterator<Item = &KeyVersion> {
        let all = self.key_index.range::<[u8], _>(..);
        all.filter_map(|(_, versions)| versions.last())
    }

    /// Returns all uncompacted versions of `key`, including tombstones, oldest first.
    pub(crate) fn key_history(&self, key: &[u8]) -> Option<&SharedVec<KeyVersion>> {
        self.key_index.get(key)
    }

    /// Converts the `revision` field of a read request to the revision to read at. 0 or less means the current
    /// revision.
    ///
    /// # Errors
    /// Returns an error if the revision does not exist yet or has been compacted.
    pub(crate) fn resolve_read_revision(&self, revision: i64) -> Result<u64, KvError> {
        require(revision <= self.revision as i64, KvError::FutureRev)?;
        let read_at = match revision {
            ..=0 => self.revision,
            _ => revision as u64,
        };
        require(read_at as i64 >= self.compact_revision, KvError::Compacted)?;
        Ok(read_at)
    }

    /// Adds a new version of `key` at `revision`, which becomes the current revision. All writes of one request must
    /// share the same `revision`: the store's revision before the request, plus one.
    pub(crate) fn put(&mut self, revision: u64, key: &Bytes, value: &Bytes, lease: LeaseId) {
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

    /// Deletes `key`, which must exist, by adding a tombstone at `revision`. All writes of one request must share the
    /// same `revision`: the store's revision before the request, plus one.
    pub(crate) fn delete(&mut self, revision: u64, key: &Bytes) {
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

    /// Discards the key versions that no read at `revision` or later can return. Tombstones created at exactly
    /// `revision` are kept, so that a watch starting there still sees those deletes.
    ///
    /// # Errors
    /// Returns an error if the revision has already been compacted or does not exist yet.
    pub(crate) fn compact(&mut self, revision: i64) -> Result<(), KvError> {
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

    /// Increases the revision by `by` and compacts the history before the new revision. Does nothing if `by` is 0.
    pub(crate) fn bump_revision_and_compact(&mut self, by: u64) {
        if by > 0 {
            self.revision += by;
            // Can't fail: the new revision exists and has not been compacted.
            let _ = self.compact(self.revision as i64);
        }
    }

    /// Returns all puts and deletes at `revision` or later, oldest first.
    pub(crate) fn changes_from_revision(&self, revision: u64) -> impl Iterator<Item = &KeyVersion> {
        let before = |version: &KeyVersion| version.mod_revision.0 < revision;
        self.change_log.range(
            self.change_log.partition_point(before),
            self.change_log.len(),
        )
    }

    /// Returns the puts and deletes made since `earlier`, an older clone of `self`. The oldest change comes first.
    ///
    /// Returns `None` if the history of `earlier` is not a prefix of this history. Comparing the two histories is
    /// cheap, because the parts that clones share in memory are skipped.
    pub(crate) fn changes_since_older_clone(
        &self,
        earlier: &Mvcc,
    ) -> Option<impl Iterator<Item = &KeyVersion>> {
        let prefix_len = earlier.change_log.len();
        let mut prefix = self.change_log.clone();
        prefix.truncate(prefix_len);
        (prefix == earlier.change_log)
            .then(|| self.change_log.range(prefix_len, self.change_log.len()))
    }

    /// Removes all keys and their history, but keeps `revision` and `compact_revision`.
    pub(crate) fn clear(&mut self) {
        *self = Mvcc {
            revision: self.revision,
            compact_revision: self.compact_revision,
            ..Mvcc::default()
        };
    }

    /// Returns a hash of the uncompacted puts and deletes up to and including `revision`.
    ///
    /// As in etcd, the hash leaves out deletes made at exactly `compact_revision`. They are still in the history only
    /// so that watches can report them.
    pub(crate) fn hash(&self, revision: i64) -> u32 {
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

fn unless_tombstone(version: Option<&KeyVersion>) -> Option<&KeyVersion> {
    version.filter(|version| version.version > 0)
}

/// Returns the latest of a key's `versions` at or before `revision`. The result may be a tombstone (the record of a
/// delete).
fn last_version_at(versions: &SharedVec<KeyVersion>, revision: u64) -> Option<&KeyVersion> {
    let last = versions.last()?;
    if last.mod_revision.0 <= revision {
        return Some(last);
    }
    let count = versions.partition_point(|version| version.mod_revision.0 <= revision);
    versions.get(count.checked_sub(1)?)
}

fn live_version_at(versions: &SharedVec<KeyVersion>, revision: u64) -> Option<&KeyVersion> {
    unless_tombstone(last_version_at(versions, revision))
}

/// Encodes only `revision`, `compact_revision` and `change_log`. Decoding rebuilds the other fields from `change_log`.
impl Codec for Mvcc {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.revision.code(coder);
        self.compact_revision.code(coder);
        let length = coder.length(self.change_log.len());
        if !coder.is_decoding() {
            coder.reserve(self.size_bytes);
            for version in self.change_log.iter() {
                // The clone is cheap: it shares the bytes of the key and the value.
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
