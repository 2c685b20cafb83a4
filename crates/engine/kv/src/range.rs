//! Key ranges, in the `key` and `range_end` form that etcd's requests use.

use bytes::Bytes;
use std::ops::Bound;

/// The lower and upper bound of a key range, in the form that ordered maps accept.
pub(crate) type Bounds<'a> = (Bound<&'a [u8]>, Bound<&'a [u8]>);

/// A single key or a half-open range of keys, `[key, range_end)`, as in etcd's requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct KeyRange {
    /// The first key of the range.
    pub key: Bytes,
    /// The exclusive end of the range. If empty, the range is the single key `key`. If it is a single zero byte, the
    /// range has no upper bound.
    pub range_end: Bytes,
}

impl KeyRange {
    /// Creates the range `[key, range_end)`. An empty `range_end` selects only `key`, and a single zero byte means no
    /// upper bound.
    pub fn new(key: &Bytes, range_end: &Bytes) -> KeyRange {
        KeyRange {
            key: key.clone(),
            range_end: range_end.clone(),
        }
    }

    /// Returns the range of all keys that start with `prefix`. An empty prefix matches every key.
    pub fn prefix(prefix: impl Into<Bytes>) -> KeyRange {
        let prefix = prefix.into();
        if prefix.is_empty() {
            let zero = Bytes::from_static(&[0]);
            return KeyRange::new(&zero, &zero);
        }
        KeyRange {
            range_end: prefix_end(&prefix),
            key: prefix,
        }
    }

    /// Returns whether the range is a single key, that is, `range_end` is empty.
    pub fn is_point(&self) -> bool {
        self.range_end.is_empty()
    }

    /// Returns whether the range has no upper bound, that is, `range_end` is a single zero byte.
    pub fn is_open(&self) -> bool {
        self.range_end[..] == [0]
    }

    /// Returns whether `key` is in the range.
    pub fn contains(&self, key: &[u8]) -> bool {
        if self.is_point() {
            return self.key == key;
        }
        key >= &self.key[..] && (self.is_open() || key < &self.range_end[..])
    }

    /// Returns the range's lower and upper bound for a lookup in an ordered map, or `None` if the range is empty
    /// because `range_end` is not greater than `key`.
    pub fn bounds(&self) -> Option<Bounds<'_>> {
        let end = match self {
            _ if self.is_point() => Bound::Included(&self.key[..]),
            _ if self.is_open() => Bound::Unbounded,
            _ if self.range_end <= self.key => return None,
            _ => Bound::Excluded(&self.range_end[..]),
        };
        Some((Bound::Included(&self.key[..]), end))
    }
}

/// Returns the `range_end` that selects all keys starting with `prefix`. For example, `foo` yields `fop`.
///
/// Drops any trailing `0xff` bytes, then increments the last byte. If no byte remains, returns a single zero byte,
/// which means no upper bound.
pub fn prefix_end(prefix: &[u8]) -> Bytes {
    match prefix.iter().rposition(|byte| *byte < 0xff) {
        Some(last) => {
            let mut end = prefix[..=last].to_vec();
            end[last] += 1;
            end.into()
        }
        None => Bytes::from_static(&[0]),
    }
}
