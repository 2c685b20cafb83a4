//! [`Span`], the range of keys that a read, delete or comparison applies to.

use bytes::Bytes;

/// A half-open range of keys, `[start, end)`, in byte order.
#[doc(alias = "KeyRange")]
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Span {
    /// The inclusive start of the range.
    pub start: Bytes,
    /// The exclusive end of the range, or `None` if it is unbounded.
    pub end: Option<Bytes>,
}

impl Span {
    /// Creates a range that contains only `key`.
    pub fn key(key: &Bytes) -> Span {
        let mut next = Vec::with_capacity(key.len() + 1);
        next.extend_from_slice(key);
        next.push(0);
        Span {
            start: key.clone(),
            end: Some(next.into()),
        }
    }

    /// Creates a range from etcd's `key` and `range_end`. An empty `end` selects only `start`, and a single zero byte
    /// selects all keys from `start` on.
    pub fn range(start: &Bytes, end: &Bytes) -> Span {
        if end.is_empty() {
            return Span::key(start);
        }
        Span {
            start: start.clone(),
            end: (end[..] != [0]).then(|| end.clone()),
        }
    }

    /// Returns whether the range contains exactly one key.
    pub fn is_key(&self) -> bool {
        let end = self.end.as_ref();
        end.is_some_and(|end| end.strip_prefix(&self.start[..]) == Some(&[0]))
    }

    /// Returns whether `key` lies within the range.
    pub fn contains(&self, key: &[u8]) -> bool {
        self.start <= key && !self.ends_before(key)
    }

    /// Returns whether `key` is at or beyond the exclusive end of the range.
    fn ends_before(&self, key: &[u8]) -> bool {
        self.end.as_ref().is_some_and(|end| end <= key)
    }

    /// Returns whether the two ranges overlap. Adjacent ranges don't.
    pub fn overlaps(&self, other: &Span) -> bool {
        !self.ends_before(&other.start) && !other.ends_before(&self.start)
    }

    /// Returns the smallest range that contains both ranges.
    pub fn join(&self, other: &Span) -> Span {
        let end = match (&self.end, &other.end) {
            (Some(one), Some(other)) => Some(one.max(other).clone()),
            _ => None,
        };
        Span {
            start: (&self.start).min(&other.start).clone(),
            end,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn range(start: &'static str, end: &'static str) -> Span {
        Span::range(&start.into(), &end.into())
    }

    #[test]
    fn single_key_span_excludes_successor() {
        let span = range("a", "");
        assert!(span.is_key() && span.contains(b"a"));
        assert!(!span.contains(b"a\0") && !span.contains(b"b") && !span.contains(b""));
        assert!(!range("a", "b").is_key());
        assert!(!range("a", "\0").is_key());
    }

    #[test]
    fn end_is_exclusive_and_zero_byte_is_unbounded() {
        assert!(range("a", "c").contains(b"b\xff") && !range("a", "c").contains(b"c"));
        assert!(range("b", "\0").contains(b"\xff\xff") && !range("b", "\0").contains(b"a"));
    }

    #[test]
    fn adjacent_spans_do_not_overlap() {
        assert!(!range("a", "b").overlaps(&range("b", "c")));
        assert!(!range("b", "c").overlaps(&range("a", "b")));
        assert!(range("a", "b\0").overlaps(&range("b", "c")));
        assert!(range("a", "\0").overlaps(&range("z", "")));
        assert!(!range("b", "\0").overlaps(&range("a", "")));
    }

    #[test]
    fn join_covers_both_spans() {
        assert_eq!(range("a", "c").join(&range("b", "d")), range("a", "d"));
        assert_eq!(range("b", "\0").join(&range("a", "d")), range("a", "\0"));
    }
}
