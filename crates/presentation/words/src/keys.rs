//! The keys of the English catalogue at compile time, so that a key without a text does not compile.

use std::cmp::Ordering;

/// The keys in alphabetical order, with the places of their lines and their texts. `build.rs` writes them.
const KEYS: &[(&str, (u16, &str))] = include!(concat!(env!("OUT_DIR"), "/keys.rs"));
/// A line for each key, in the order of the catalogue.
pub(super) const NAMES: &str = include_str!(concat!(env!("OUT_DIR"), "/names.txt"));

/// The place and the English text of this key.
pub(super) const fn find(key: &str) -> (u16, &'static str) {
    let (mut from, mut to) = (0, KEYS.len());
    while from < to {
        let middle = from.midpoint(to);
        match compare(KEYS[middle].0, key) {
            Ordering::Equal => return KEYS[middle].1,
            Ordering::Less => from = middle + 1,
            Ordering::Greater => to = middle,
        }
    }
    lacks(key)
}

/// Names the key, since the compiler may point at a whole table of them. At compile time `panic!` fills in nothing, so the
/// text is put together here.
const fn lacks(key: &str) -> ! {
    const BEFORE: &[u8] = b"en.txt lacks ";
    let mut text = [0; 100];
    let (text, _) = text.split_at_mut(BEFORE.len() + key.len());
    let (before, after) = text.split_at_mut(BEFORE.len());
    before.copy_from_slice(BEFORE);
    after.copy_from_slice(key.as_bytes());
    match str::from_utf8(text) {
        Ok(text) => panic!("{}", text),
        Err(_) => panic!("en.txt lacks a key"),
    }
}

/// `Ord::cmp`, which does not run at compile time yet.
const fn compare(one: &str, other: &str) -> Ordering {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    let mut at = 0;
    while at < one.len() && at < other.len() && one[at] == other[at] {
        at += 1;
    }
    match (at < one.len(), at < other.len()) {
        (true, true) if one[at] < other[at] => Ordering::Less,
        (false, true) => Ordering::Less,
        (false, false) => Ordering::Equal,
        _ => Ordering::Greater,
    }
}
