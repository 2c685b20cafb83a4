//! Partitions the key space into groups whose histories can be checked independently.

use crate::spec::Span;
use quorum_base::SharedSort;

/// A map from disjoint key ranges to group numbers. Keys that one request accesses together share a group.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyPartition {
    spans: Vec<(Span, usize)>,
}

impl KeyPartition {
    /// Returns the group that contains `key`, if any.
    pub(crate) fn group_of(&self, key: &[u8]) -> Option<usize> {
        let after = self.spans.partition_point(|(span, _)| span.start <= key);
        let (span, group) = self.spans.get(after.checked_sub(1)?)?;
        span.contains(key).then_some(*group)
    }

    /// Puts all keys in `spans` into one group and returns its number, which is `new_group` if none of the keys had a
    /// group.
    ///
    /// If the keys belong to several groups, merges those groups and calls `on_merge(surviving, absorbed)` for each
    /// absorbed one.
    pub(crate) fn assign_group(
        &mut self,
        spans: &[Span],
        new_group: usize,
        mut on_merge: impl FnMut(usize, usize),
    ) -> usize {
        let mut groups: Vec<usize> = spans
            .iter()
            .flat_map(|span| self.spans[self.overlapping_spans(span)].iter())
            .map(|(_, group)| *group)
            .collect();
        groups.shared_sort();
        groups.dedup();
        let group = groups.first().copied().unwrap_or(new_group);
        for span in spans {
            let indexes = self.overlapping_spans(span);
            let mut joined = span.clone();
            match &self.spans[indexes.clone()] {
                // Fast path: a single key that is already covered.
                [(known, _)] if known.contains(&span.start) && span.is_key() => continue,
                known => known
                    .iter()
                    .for_each(|(known, _)| joined = joined.join(known)),
            }
            self.spans.splice(indexes, [(joined, group)]);
        }
        for absorbed in groups.into_iter().skip(1) {
            for (_, other) in &mut self.spans {
                if *other == absorbed {
                    *other = group;
                }
            }
            on_merge(group, absorbed);
        }
        group
    }

    /// Returns the indexes of the entries in `self.spans` that overlap `span`.
    fn overlapping_spans(&self, span: &Span) -> std::ops::Range<usize> {
        let beyond = |end: &Option<_>, start: &_| end.as_ref().is_none_or(|end| end > start);
        let before = |(known, _): &(Span, usize)| !beyond(&known.end, &span.start);
        let start = self.spans.partition_point(before);
        let rest = &self.spans[start..];
        start..start + rest.partition_point(|(known, _)| beyond(&span.end, &known.start))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assign(
        partition: &mut KeyPartition,
        spans: &[(&'static str, &'static str)],
    ) -> (usize, usize) {
        let spans = spans.iter();
        let spans: Vec<Span> = spans
            .map(|(start, end)| Span::range(&(*start).into(), &(*end).into()))
            .collect();
        let mut absorbed = 0;
        let new_group = partition.spans.iter().map(|(_, group)| group + 1).max();
        let group = partition.assign_group(&spans, new_group.unwrap_or(0), |_, _| absorbed += 1);
        (group, absorbed)
    }

    #[test]
    fn multi_key_request_merges_groups() {
        let mut partition = KeyPartition::default();
        assert_eq!(assign(&mut partition, &[("b", "")]), (0, 0));
        assert_eq!(assign(&mut partition, &[("d", "")]), (1, 0));
        assert_eq!(assign(&mut partition, &[("a", "")]), (2, 0));
        assert_eq!(assign(&mut partition, &[("b", "")]), (0, 0));
        assert_eq!(assign(&mut partition, &[("d", ""), ("a", "")]), (1, 1));
        assert_eq!(assign(&mut partition, &[("a", "")]), (1, 0));
        assert_eq!(assign(&mut partition, &[("b", "")]), (0, 0));
    }

    #[test]
    fn unseen_key_in_range_joins_its_group() {
        let mut partition = KeyPartition::default();
        assign(&mut partition, &[("b", "")]);
        assign(&mut partition, &[("x", "")]);
        assert_eq!(assign(&mut partition, &[("a", "c")]), (0, 0));
        assert_eq!(assign(&mut partition, &[("bb", "")]), (0, 0));
        assert_eq!(assign(&mut partition, &[("c", "")]), (2, 0));
        assert_eq!(assign(&mut partition, &[("c", "\0"), ("b", "")]), (0, 2));
        assert_eq!(assign(&mut partition, &[("y", "")]), (0, 0));
        assert_eq!(partition.spans.len(), 2);
    }

    #[test]
    fn key_belongs_to_group_of_enclosing_span() {
        let mut partition = KeyPartition::default();
        for (group, (start, end)) in [("b", ""), ("d", "f"), ("g", "h")].into_iter().enumerate() {
            let span = Span::range(&start.into(), &end.into());
            partition.assign_group(&[span], group, |_, _| ());
        }
        let groups = ["a", "b", "c", "d", "ee", "f", "gx", "h"]
            .map(|key| partition.group_of(key.as_bytes()));
        let expected = [None, Some(0), None, Some(1), Some(1), None, Some(2), None];
        assert_eq!(groups, expected);
    }
}
