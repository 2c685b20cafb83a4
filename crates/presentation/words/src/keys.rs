//! The keys of the English catalogue at compile time, so that a key without a text does not compile.

use std::cmp::Ordering;

/// The keys in alphabetical order, with the places of their lines and their texts. `build.rs` writes them.
const SORTED_KEYS: &[(&str, (u16, &str))] = include!(concat!(env!("OUT_DIR"), "/keys.rs"));
/// A line for each key, in the order of the catalogue.
pub(super) const KEY_NAMES: &str = include_str!(concat!(env!("OUT_DIR"), "/names.txt"));

/// The place and the English text of this key.
pub(super) const fn find(key: &str) -> (u16, &'static str) {
    let (mut from, mut to) = (0, SORTED_KEYS.len());
    while from < to {
        let middle = from.midpoint(to);
        match const_str_cmp(SORTED_KEYS[middle].0, key) {
            Ordering::Equal => return SORTED_KEYS[middle].1,
            Ordering::Less => from = middle + 1,
            Ordering::Greater => to = middle,
        }
    }
    panic_missing_key(key)
}

/// Names the key, since the compiler may point at a whole table of them. At compile time `panic!` fills in nothing, so the
/// text is put together here.
const fn panic_missing_key(key: &str) -> ! {
    const PREFIX: &[u8] = b"en.txt lacks ";
    let mut text = [0; 100];
    let (text, _) = text.split_at_mut(PREFIX.len() + key.len());
    let (before, after) = text.split_at_mut(PREFIX.len());
    before.copy_from_slice(PREFIX);
    after.copy_from_slice(key.as_bytes());
    match str::from_utf8(text) {
        Ok(text) => panic!("{}", text),
        Err(_) => panic!("en.txt lacks a key"),
    }
}

/// `Ord::cmp`, which does not run at compile time yet.
const fn const_str_cmp(a: &str, b: &str) -> Ordering {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut i = 0;
    while i < a.len() && i < b.len() && a[i] == b[i] {
        i += 1;
    }
    match (i < a.len(), i < b.len()) {
        (true, true) if a[i] < b[i] => Ordering::Less,
        (false, true) => Ordering::Less,
        (false, false) => Ordering::Equal,
        _ => Ordering::Greater,
    }
}
