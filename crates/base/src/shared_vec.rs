//! A vector that is cheap to clone: it is kept in chunks that clones share.
//!
//! A checkpoint of a member clones the log of its node and the history of its store. A long list has many chunks, so
//! these are kept in blocks, which are shared, too: a clone costs one counter per [`BLOCK_LEN`] items, and the first write
//! after it copies one chunk, and the block that contains it.
//!
//! (`rpds::Vector` is such a list, too, but it cannot drop items at the front, as a log does when it is compacted.
//! Also, members of a cluster have logs that are equal but were made separately, see [`SharedVec::share_with`].)

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::ops::Range;
use std::slice;
use std::sync::Arc;

/// How many items are in a chunk.
const CHUNK_LEN: usize = 32;

/// How many items are in a block of chunks.
const BLOCK_LEN: usize = 32 * CHUNK_LEN;

/// A chunk first gets room for this many items, and then for twice as many as it has. Chunks are often cut short when a
/// clone keeps them, so full ones would waste memory.
const MIN_CHUNK_CAPACITY: usize = 8;

type Chunk<T> = Arc<Vec<T>>;

/// A queue of items, appended and truncated at the back, trimmed at the front.
#[derive(Clone)]
pub struct SharedVec<T> {
    /// All chunks but the last, each with exactly [`CHUNK_LEN`] items. All blocks but the last hold exactly [`BLOCK_LEN`] items,
    /// the last at least one chunk.
    blocks: Vec<Arc<Vec<Chunk<T>>>>,
    /// The last chunk. It has at least one item, unless the list is empty. It is kept apart because most accesses are
    /// at the end of the list.
    last: Chunk<T>,
    /// The number of items in the first block that are trimmed already, less than [`BLOCK_LEN`]. They stay until the block
    /// is gone.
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
        // Most accesses are at the end of the list.
        match at.checked_sub(self.front_offset + self.len - self.last.len()) {
            Some(at) => self.last.get(at),
            None => self.chunk(at / CHUNK_LEN)?.get(at % CHUNK_LEN),
        }
    }

    /// The number of items before the first one that is not `before`. All items that are must come first.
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

    /// The items from position `from` (included) to `to` (excluded); both are clamped.
    pub fn range(&self, from: usize, to: usize) -> Iter<'_, T> {
        let to = to.min(self.len);
        Iter {
            list: self,
            chunk: [].iter(),
            next_index: self.front_offset + from.min(to),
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
        self.blocks.drain(..self.front_offset / BLOCK_LEN);
        self.front_offset %= BLOCK_LEN;
    }

    /// A chunk by its place. Chunks that are trimmed already count, too.
    #[inline]
    fn chunk(&self, index: usize) -> Option<&Chunk<T>> {
        if index + 1 == self.chunk_indices().end {
            return Some(&self.last);
        }
        let at = index * CHUNK_LEN;
        self.blocks
            .get(at / BLOCK_LEN)?
            .get(at % BLOCK_LEN / CHUNK_LEN)
    }

    /// The places of the chunks that hold items.
    fn chunk_indices(&self) -> Range<usize> {
        self.front_offset / CHUNK_LEN..(self.front_offset + self.len).div_ceil(CHUNK_LEN)
    }

    /// Like `chunk`, for a change that other clones do not see.
    fn chunk_mut(&mut self, index: usize) -> Option<&mut Chunk<T>> {
        if index + 1 == self.chunk_indices().end {
            return Some(&mut self.last);
        }
        let at = index * CHUNK_LEN;
        let block = self.blocks.get_mut(at / BLOCK_LEN)?;
        Arc::make_mut(block).get_mut(at % BLOCK_LEN / CHUNK_LEN)
    }
}

impl<T: Clone> SharedVec<T> {
    /// Like `get`, for a change that other clones do not see.
    pub fn get_mut(&mut self, position: usize) -> Option<&mut T> {
        if position >= self.len {
            return None;
        }
        let at = self.front_offset + position;
        Arc::make_mut(self.chunk_mut(at / CHUNK_LEN)?).get_mut(at % CHUNK_LEN)
    }

    pub fn push(&mut self, item: T) {
        if self.last.len() == CHUNK_LEN {
            self.seal_last_chunk();
        }
        let last = Arc::make_mut(&mut self.last);
        if last.len() == last.capacity() {
            last.reserve_exact(
                last.len()
                    .max(MIN_CHUNK_CAPACITY)
                    .min(CHUNK_LEN - last.len()),
            );
        }
        last.push(item);
        self.len += 1;
    }

    /// Moves the last chunk, which is full, to the others, and begins an empty one.
    fn seal_last_chunk(&mut self) {
        if (self.front_offset + self.len - CHUNK_LEN).is_multiple_of(BLOCK_LEN) {
            self.blocks.push(Arc::default());
        }
        let block = self.blocks.last_mut().expect("the last block has room");
        Arc::make_mut(block).push(std::mem::take(&mut self.last));
    }

    /// Keeps the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        if len == 0 {
            *self = SharedVec::default();
            return;
        }
        let end = self.front_offset + len;
        // The number of items in the chunks before the last one.
        let before = (end - 1) / CHUNK_LEN * CHUNK_LEN;
        if before / CHUNK_LEN + 1 < self.chunk_indices().end {
            let last = self.chunk(before / CHUNK_LEN);
            self.last = last.expect("the list was longer").clone();
            self.blocks.truncate(before.div_ceil(BLOCK_LEN));
            if !before.is_multiple_of(BLOCK_LEN) {
                let block = self.blocks.last_mut().expect("some chunks are left");
                Arc::make_mut(block).truncate(before % BLOCK_LEN / CHUNK_LEN);
            }
        }
        self.len = len;
        if self.last.len() > end - before {
            Arc::make_mut(&mut self.last).truncate(end - before);
        }
    }
}

/// Iterates over items of a [`SharedVec`].
#[derive(Debug)]
pub struct Iter<'a, T> {
    list: &'a SharedVec<T>,
    /// The rest of the current chunk.
    chunk: slice::Iter<'a, T>,
    /// Where to go on after that, and where to end. Trimmed items count, too.
    next_index: usize,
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
        if self.chunk.len() == 0 && self.next_index < self.end {
            let base = self.next_index / CHUNK_LEN * CHUNK_LEN;
            let chunk = self.list.chunk(base / CHUNK_LEN)?;
            let end = chunk.len().min(self.end - base);
            self.chunk = chunk[self.next_index - base..end].iter();
            self.next_index = base + CHUNK_LEN;
        }
        self.chunk.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let left = self.chunk.len() + self.end.saturating_sub(self.next_index);
        (left, Some(left))
    }
}

impl<T: PartialEq> SharedVec<T> {
    /// Shares the chunks of another list where both hold the same items, so that they take memory only once. The
    /// contents stay the same. The other list has `before` items in front of the first one of this list. Only the end
    /// is looked at, back to the first chunk that is shared already.
    pub fn share_with(&mut self, other: &SharedVec<T>, offset: usize) {
        let begin = other.front_offset + offset;
        if begin % CHUNK_LEN != self.front_offset % CHUNK_LEN {
            return;
        }
        for (number, index) in self.chunk_indices().enumerate().rev() {
            let theirs = other.chunk(begin / CHUNK_LEN + number);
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
        if self.len == other.len && self.front_offset % CHUNK_LEN == other.front_offset % CHUNK_LEN
        {
            // Shared chunks need not be compared.
            let indices = self.chunk_indices().zip(other.chunk_indices());
            return indices.enumerate().all(|(number, (ours, theirs))| {
                let skip = if number == 0 {
                    self.front_offset % CHUNK_LEN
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
