use super::{ITEMS_PER_BLOCK, ITEMS_PER_CHUNK, SharedVec};
use proptest::prelude::*;
use std::sync::Arc;

#[derive(Clone, Debug)]
enum Operation {
    Push(usize),
    Set(usize),
    Truncate(usize),
    TrimFront(usize),
    Checkpoint,
    /// Calls `share_with` on an equal vector that has this many extra items at the front.
    ShareChunks(usize),
}

fn arb_operation() -> impl Strategy<Value = Operation> {
    prop_oneof![
        4 => prop_oneof![1usize..150, Just(3_000)].prop_map(Operation::Push),
        2 => (0usize..400).prop_map(Operation::Set),
        2 => prop_oneof![0usize..400, arb_chunk_multiple()].prop_map(Operation::Truncate),
        2 => prop_oneof![0usize..200, 900usize..2_200, arb_chunk_multiple()].prop_map(Operation::TrimFront),
        1 => Just(Operation::Checkpoint),
        1 => (0usize..2_200).prop_map(Operation::ShareChunks),
    ]
}

fn arb_chunk_multiple() -> impl Strategy<Value = usize> {
    prop_oneof![0usize..100, Just(ITEMS_PER_BLOCK / ITEMS_PER_CHUNK)]
        .prop_map(|chunks| chunks * ITEMS_PER_CHUNK)
}

fn assert_matches_vec(shared: &SharedVec<usize>, plain: &[usize], from: usize, to: usize) {
    assert_eq!(shared.len(), plain.len());
    assert!(shared.iter().eq(plain));
    let unshared = plain.iter().copied().collect();
    assert!(*shared == unshared);
    if !plain.is_empty() {
        let mut other = shared.clone();
        *other.get_mut(from % plain.len()).unwrap() = usize::MAX;
        assert!(*shared != other && unshared != other);
    }
    let (low, high) = (from.min(plain.len()), to.min(plain.len()));
    let expected = if low < high { &plain[low..high] } else { &[] };
    assert!(shared.range(from, to).eq(expected), "{from}..{to}");
    for position in [0, from, to, plain.len().wrapping_sub(1), plain.len()] {
        assert_eq!(shared.get(position), plain.get(position));
    }
}

proptest! {
    /// A `SharedVec` and its earlier clones match a plain `Vec` after any sequence of operations.
    #[test]
    fn matches_vec_model(
        changes in prop::collection::vec(arb_operation(), 1..20), from in 0usize..300, to in 0usize..300,
    ) {
        let (mut shared, mut plain) = (SharedVec::default(), Vec::new());
        let mut checkpoints = Vec::new();
        let mut next = 0;
        for change in changes {
            match change {
                Operation::Push(count) => {
                    for _ in 0..count {
                        shared.push(next);
                        plain.push(next);
                        next += 1;
                    }
                }
                Operation::Set(index) => {
                    let item = shared.get_mut(index);
                    assert_eq!(item.is_some(), index < plain.len());
                    if let Some(item) = item {
                        (*item, plain[index]) = (next, next);
                        next += 1;
                    }
                }
                Operation::Truncate(len) => {
                    shared.truncate(len);
                    plain.truncate(len);
                }
                Operation::TrimFront(count) => {
                    shared.trim_front(count);
                    plain.drain(..count.min(plain.len()));
                }
                Operation::Checkpoint => checkpoints.push((shared.clone(), plain.clone())),
                Operation::ShareChunks(before) => {
                    let more = std::iter::repeat_n(usize::MAX, before);
                    let other = more.chain(plain.iter().copied()).collect();
                    shared.share_with(&other, before);
                }
            }
            assert_matches_vec(&shared, &plain, from, to);
        }
        for (shared, plain) in &checkpoints {
            assert_matches_vec(shared, plain, from, to);
        }
    }
}

#[test]
fn clones_share_unmodified_chunks() {
    let mut shared: SharedVec<usize> = SharedVec::default();
    for item in 0..3 * ITEMS_PER_CHUNK {
        shared.push(item);
    }
    let clone = shared.clone();
    shared.truncate(2 * ITEMS_PER_CHUNK + 1);
    assert_eq!(shared_chunk_count(&shared, &clone), 2);
}

#[test]
fn clones_share_unmodified_blocks() {
    let mut shared: SharedVec<usize> = (0..=3 * ITEMS_PER_BLOCK).collect();
    let clone = shared.clone();
    shared.push(7);
    *shared.get_mut(ITEMS_PER_BLOCK).unwrap() = 7;
    let both = shared.blocks.iter().zip(&clone.blocks);
    let same: Vec<bool> = both.map(|(ours, other)| Arc::ptr_eq(ours, other)).collect();
    assert_eq!(same, [true, false, true]);
}

#[test]
fn trim_front_frees_blocks() {
    let mut shared: SharedVec<usize> = (0..3 * ITEMS_PER_BLOCK).collect();
    shared.trim_front(2 * ITEMS_PER_BLOCK - 1);
    assert_eq!(shared.blocks.len(), 2);
    shared.trim_front(1);
    assert_eq!(shared.blocks.len(), 1);
    shared.trim_front(ITEMS_PER_BLOCK);
    assert_eq!((shared.blocks.len(), shared.len()), (0, 0));
    shared.push(7);
    assert_eq!(shared.get(0), Some(&7));
    shared.truncate(0);
    assert_eq!(shared.blocks.len(), 0);
}

/// Returns the numbers `1..=len` with the first `trimmed` items dropped. Numbers above `fork` are increased by 1,000,
/// to simulate a diverging log.
fn numbered_list(len: usize, trimmed: usize, fork: usize) -> SharedVec<usize> {
    let number = |number| {
        if number > fork {
            number + 1_000
        } else {
            number
        }
    };
    let mut list: SharedVec<usize> = (1..=len).map(number).collect();
    list.trim_front(trimmed);
    list
}

/// Returns the number of chunks that the two vectors share.
fn shared_chunk_count(one: &SharedVec<usize>, other: &SharedVec<usize>) -> usize {
    let chunks = |list: &SharedVec<usize>| -> Vec<_> {
        let indices = list.occupied_chunk_range();
        indices
            .map(|index| Arc::as_ptr(list.chunk(index).unwrap()))
            .collect()
    };
    let theirs = chunks(other);
    let ours = chunks(one).into_iter();
    ours.filter(|ours| theirs.contains(ours)).count()
}

#[test]
fn share_with_deduplicates_equal_chunks() {
    let full = numbered_list(5 * ITEMS_PER_CHUNK + 1, 0, usize::MAX);
    for (len, trimmed, fork, expected) in [
        (3 * ITEMS_PER_CHUNK + 1, 0, usize::MAX, 3),
        (5 * ITEMS_PER_CHUNK + 1, 0, usize::MAX, 6),
        (7 * ITEMS_PER_CHUNK, 0, usize::MAX, 5),
        (4 * ITEMS_PER_CHUNK, 0, 2 * ITEMS_PER_CHUNK + 1, 2),
        (5 * ITEMS_PER_CHUNK, 2 * ITEMS_PER_CHUNK + 3, usize::MAX, 3),
        (2, 0, usize::MAX, 0),
        (0, 0, usize::MAX, 0),
    ] {
        let mut ours = numbered_list(len, trimmed, fork);
        let before = ours.clone();
        for _ in 0..2 {
            ours.share_with(&full, trimmed);
            assert_eq!(shared_chunk_count(&ours, &full), expected);
            assert!(ours == before && ours.iter().eq(before.iter()));
        }
    }
    let mut ours: SharedVec<usize> = (2 * ITEMS_PER_CHUNK + 1..=4 * ITEMS_PER_CHUNK).collect();
    ours.share_with(&full, 2 * ITEMS_PER_CHUNK);
    assert_eq!(
        shared_chunk_count(&ours, &full),
        2,
        "aligned chunks are shared despite the offset"
    );
    let mut ours = numbered_list(4 * ITEMS_PER_CHUNK, 0, usize::MAX);
    ours.share_with(&full, 1);
    assert_eq!(
        shared_chunk_count(&ours, &full),
        0,
        "misaligned chunks are not shared"
    );
}

#[test]
fn equality_compares_items() {
    let one = numbered_list(3 * ITEMS_PER_CHUNK, 2, usize::MAX);
    let mut other = one.clone();
    assert_eq!(one, other);
    other.push(7);
    assert_ne!(one, other);
    assert_eq!(one, (3..=3 * ITEMS_PER_CHUNK).collect());
    assert_ne!(
        one,
        numbered_list(3 * ITEMS_PER_CHUNK, 2, 3 * ITEMS_PER_CHUNK - 1)
    );
    let mut other: SharedVec<usize> = (0..=3 * ITEMS_PER_CHUNK).collect();
    *other.get_mut(1).unwrap() = 7;
    let mut one = other.clone();
    *one.get_mut(0).unwrap() = 7;
    one.trim_front(1);
    other.trim_front(1);
    assert_eq!(one, other, "trimmed items are ignored");
}
