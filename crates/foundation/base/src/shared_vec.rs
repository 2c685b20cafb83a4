//! A copy-on-write vector that is cheap to clone.
//!
//! The simulation is cloned periodically so that it can be rewound, and each clone includes every member's Raft log and
//! store history. To make that cheap, items are stored in reference-counted chunks, which are grouped into
//! reference-counted blocks. A clone increments one reference count per [`ITEMS_PER_BLOCK`] items. The first write after a
//! clone copies one chunk and the block that contains it.
//!
//! `rpds::Vector` is similar, but it can't drop items from the front, which log compaction requires. It also can't
//! deduplicate equal logs that different members built separately (see [`SharedVec::share_with`]).

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::ops::Range;
use std::slice;
use std::sync::Arc;

/// The number of items in a full chunk. Clones of a vector share a chunk until one of them modifies it.
const ITEMS_PER_CHUNK: usize = 32;

/// The number of items (not chunks) in a full block, which is a reference-counted group of chunks.
const ITEMS_PER_BLOCK: usize = 32 * ITEMS_PER_CHUNK;

/// The initial capacity of a chunk, which then doubles as needed.
///
/// A clone of the vector keeps the last chunk alive, however few items that chunk holds. Allocating the full capacity
/// up front would therefore waste memory.
const MIN_CHUNK_CAPACITY: usize = 8;

type Chunk<T> = Arc<Vec<T>>;

/// A copy-on-write vector whose clones share memory. Like a Raft log, it supports pushing and truncating at the back,
/// and trimming at the front.
#[derive(Clone)]
pub struct SharedVec<T> {
    /// The full chunks that precede `last`, grouped into blocks. Every block holds exactly [`ITEMS_PER_BLOCK`] items, except
    /// the final block, which holds at least one chunk.
    blocks: Vec<Arc<Vec<Chunk<T>>>>,
    /// The last chunk, stored separately because most accesses are near the end. Empty only if the vector is empty.
    last: Chunk<T>,
    /// The number of items that [`SharedVec::trim_front`] has removed but that are still in memory, at the start of the
    /// first block. A block is freed once all its items are removed, so this is always less than [`ITEMS_PER_BLOCK`].
    front_offset: usize,
    len: usize,
}

impl<T> Default for SharedVec<T> {
    fn default() -> Self {
        SharedVec {
            blocks: Vec::new(),
            last: Chunk::default(),
            front_offset: 0,
            len: 0,
        }
    }
}

impl<T> SharedVec<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn first(&self) -> Option<&T> {
        self.get(0)
    }

    pub fn last(&self) -> Option<&T> {
        self.get(self.len.checked_sub(1)?)
    }

    pub fn iter(&self) -> Iter<'_, T> {
        self.range(0, self.len)
    }

    #[inline]
    pub fn get(&self, position: usize) -> Option<&T> {
        if position >= self.len {
            return None;
        }
        let at = self.front_offset + position;
        // Fast path: most accesses are in the last chunk.
        match at.checked_sub(self.front_offset + self.len - self.last.len()) {
            Some(at) => self.last.get(at),
            None => self.chunk(at / ITEMS_PER_CHUNK)?.get(at % ITEMS_PER_CHUNK),
        }
    }

    /// Returns the index of the first item for which `predicate` is false, like [`slice::partition_point`]. All
    /// matching items must precede all other items.
    pub fn partition_point(&self, predicate: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            match self.get(middle) {
                Some(item) if predicate(item) => low = middle + 1,
                _ => high = middle,
            }
        }
        low
    }

    /// Returns an iterator over the items in `from..to`. Both bounds are clamped to the length.
    pub fn range(&self, from: usize, to: usize) -> Iter<'_, T> {
        let to = to.min(self.len);
        Iter {
            list: self,
            chunk: [].iter(),
            next_chunk_start: self.front_offset + from.min(to),
            end: self.front_offset + to,
        }
    }

    /// Drops the first `count` items.
    pub fn trim_front(&mut self, count: usize) {
        if count >= self.len {
            *self = SharedVec::default();
            return;
        }
        self.front_offset += count;
        self.len -= count;
        self.blocks.drain(..self.front_offset / ITEMS_PER_BLOCK);
        self.front_offset %= ITEMS_PER_BLOCK;
    }

    /// Returns the chunk at `index`. Index 0 is the first chunk still in memory, even if [`SharedVec::trim_front`] has
    /// removed all of its items.
    #[inline]
    fn chunk(&self, index: usize) -> Option<&Chunk<T>> {
        if index + 1 == self.occupied_chunk_range().end {
            return Some(&self.last);
        }
        let at = index * ITEMS_PER_CHUNK;
        self.blocks
            .get(at / ITEMS_PER_BLOCK)?
            .get(at % ITEMS_PER_BLOCK / ITEMS_PER_CHUNK)
    }

    /// Returns the indices of the chunks that hold the vector's items, skipping chunks emptied by
    /// [`SharedVec::trim_front`].
    fn occupied_chunk_range(&self) -> Range<usize> {
        self.front_offset / ITEMS_PER_CHUNK
            ..(self.front_offset + self.len).div_ceil(ITEMS_PER_CHUNK)
    }

    /// Returns the chunk at `index` mutably, first copying its block if a clone shares that block.
    fn chunk_mut(&mut self, index: usize) -> Option<&mut Chunk<T>> {
        if index + 1 == self.occupied_chunk_range().end {
            return Some(&mut self.last);
        }
        let at = index * ITEMS_PER_CHUNK;
        let block = self.blocks.get_mut(at / ITEMS_PER_BLOCK)?;
        Arc::make_mut(block).get_mut(at % ITEMS_PER_BLOCK / ITEMS_PER_CHUNK)
    }
}

impl<T: Clone> SharedVec<T> {
    /// Returns the item at `position` mutably, first copying its chunk if a clone shares that chunk.
    pub fn get_mut(&mut self, position: usize) -> Option<&mut T> {
        if position >= self.len {
            return None;
        }
        let at = self.front_offset + position;
        Arc::make_mut(self.chunk_mut(at / ITEMS_PER_CHUNK)?).get_mut(at % ITEMS_PER_CHUNK)
    }

    pub fn push(&mut self, item: T) {
        if self.last.len() == ITEMS_PER_CHUNK {
            self.seal_last_chunk();
        }
        let last = Arc::make_mut(&mut self.last);
        if last.len() == last.capacity() {
            last.reserve_exact(
                last.len()
                    .max(MIN_CHUNK_CAPACITY)
                    .min(ITEMS_PER_CHUNK - last.len()),
            );
        }
        last.push(item);
        self.len += 1;
    }

    /// Moves the full last chunk into `blocks` and starts an empty chunk.
    fn seal_last_chunk(&mut self) {
        if (self.front_offset + self.len - ITEMS_PER_CHUNK).is_multiple_of(ITEMS_PER_BLOCK) {
            self.blocks.push(Arc::default());
        }
        let block = self.blocks.last_mut().expect("the last block has room");
        Arc::make_mut(block).push(std::mem::take(&mut self.last));
    }

    /// Shortens the vector to its first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        if len == 0 {
            *self = SharedVec::default();
            return;
        }
        let end = self.front_offset + len;
        // The number of items before the new last chunk, including trimmed items.
        let before = (end - 1) / ITEMS_PER_CHUNK * ITEMS_PER_CHUNK;
        if before / ITEMS_PER_CHUNK + 1 < self.occupied_chunk_range().end {
            let last = self.chunk(before / ITEMS_PER_CHUNK);
            self.last = last.expect("the chunk exists before truncation").clone();
            self.blocks.truncate(before.div_ceil(ITEMS_PER_BLOCK));
            if !before.is_multiple_of(ITEMS_PER_BLOCK) {
                let block = self.blocks.last_mut().expect("a partial block remains");
                Arc::make_mut(block).truncate(before % ITEMS_PER_BLOCK / ITEMS_PER_CHUNK);
            }
        }
        self.len = len;
        if self.last.len() > end - before {
            Arc::make_mut(&mut self.last).truncate(end - before);
        }
    }
}

/// An iterator over the items of a [`SharedVec`].
#[derive(Debug)]
pub struct Iter<'a, T> {
    list: &'a SharedVec<T>,
    /// The remaining items of the current chunk.
    chunk: slice::Iter<'a, T>,
    /// The index of the first item after the current chunk, plus `list.front_offset`.
    next_chunk_start: usize,
    /// The index at which the iteration ends (exclusive), plus `list.front_offset`.
    end: usize,
}

impl<T> Clone for Iter<'_, T> {
    fn clone(&self) -> Self {
        Iter {
            chunk: self.chunk.clone(),
            ..*self
        }
    }
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = &'a T;

    #[inline]
    fn next(&mut self) -> Option<&'a T> {
        if self.chunk.len() == 0 && self.next_chunk_start < self.end {
            let base = self.next_chunk_start / ITEMS_PER_CHUNK * ITEMS_PER_CHUNK;
            let chunk = self.list.chunk(base / ITEMS_PER_CHUNK)?;
            let end = chunk.len().min(self.end - base);
            self.chunk = chunk[self.next_chunk_start - base..end].iter();
            self.next_chunk_start = base + ITEMS_PER_CHUNK;
        }
        self.chunk.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let left = self.chunk.len() + self.end.saturating_sub(self.next_chunk_start);
        (left, Some(left))
    }
}

impl<T: PartialEq> SharedVec<T> {
    /// Saves memory by sharing storage with `other` wherever both vectors hold an equal chunk of items. The contents
    /// don't change.
    ///
    /// `offset` is the index in `other` that corresponds to index 0 in this vector. The scan runs backward from the end
    /// and stops at the first chunk that is already shared.
    pub fn share_with(&mut self, other: &SharedVec<T>, offset: usize) {
        let begin = other.front_offset + offset;
        if begin % ITEMS_PER_CHUNK != self.front_offset % ITEMS_PER_CHUNK {
            return;
        }
        for (number, index) in self.occupied_chunk_range().enumerate().rev() {
            let theirs = other.chunk(begin / ITEMS_PER_CHUNK + number);
            let (Some(ours), Some(theirs)) = (self.chunk(index), theirs) else {
                continue;
            };
            if Arc::ptr_eq(ours, theirs) {
                return;
            }
            if ours == theirs
                && let Some(ours) = self.chunk_mut(index)
            {
                ours.clone_from(theirs);
            }
        }
    }
}

impl<T: Clone> FromIterator<T> for SharedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut vec = SharedVec::default();
        for item in items {
            vec.push(item);
        }
        vec
    }
}

impl<T: Clone + PartialEq> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        if self.len == other.len
            && self.front_offset % ITEMS_PER_CHUNK == other.front_offset % ITEMS_PER_CHUNK
        {
            // The chunks are aligned, so shared chunks can be compared by pointer.
            let indices = self
                .occupied_chunk_range()
                .zip(other.occupied_chunk_range());
            return indices.enumerate().all(|(number, (ours, theirs))| {
                let skip = if number == 0 {
                    self.front_offset % ITEMS_PER_CHUNK
                } else {
                    0
                };
                match (self.chunk(ours), other.chunk(theirs)) {
                    (Some(a), Some(b)) => Arc::ptr_eq(a, b) || a[skip..] == b[skip..],
                    _ => false,
                }
            });
        }
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<T: Clone + Eq> Eq for SharedVec<T> {}

impl<T: std::fmt::Debug> std::fmt::Debug for SharedVec<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Clone + Serialize> Serialize for SharedVec<T> {
    fn serialize<S: Serializer>(&self, output: S) -> Result<S::Ok, S::Error> {
        output.collect_seq(self.iter().collect::<Vec<_>>())
    }
}

impl<'de, T: Clone + Deserialize<'de>> Deserialize<'de> for SharedVec<T> {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        Ok(Vec::deserialize(input)?.into_iter().collect())
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
