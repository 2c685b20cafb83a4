//! The comparisons that select a transaction's branch.

use super::{Record, RevisionBound, Span};
use bytes::Bytes;
/// The operator of a [`Compare`]: equal, not equal, greater or less.
pub use quorum_kv::CompareResult as Relation;
use std::cmp::Ordering;

/// A transaction condition that compares one field of every key in a range with an operand.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Compare {
    /// The keys to compare. If none of them exists, numeric fields compare as 0 and a value comparison fails.
    pub span: Span,
    /// The comparison operator, with the key's field on the left and the operand on the right (etcd's `result`).
    pub relation: Relation,
    /// The field to compare, and the operand.
    pub target: Target,
}

/// The field of a key that a [`Compare`] tests, and the operand to compare it with.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Target {
    /// A bytewise comparison of the key's value.
    Value(Bytes),
    /// A comparison of the key's version: the number of puts since its creation.
    Version(u64),
    /// A comparison of the revision that created the key (etcd's `create_revision`).
    #[doc(alias = "create_revision")]
    Created(u64),
    /// A comparison of the revision that last modified the key (etcd's `mod_revision`).
    #[doc(alias = "mod_revision")]
    Modified(u64),
    /// A comparison of the key's lease ID, which is 0 if it has no lease.
    Lease(i64),
}

fn satisfies(relation: Relation, ordering: Ordering) -> bool {
    match relation {
        Relation::Equal => ordering.is_eq(),
        Relation::NotEqual => ordering.is_ne(),
        Relation::Greater => ordering.is_gt(),
        Relation::Less => ordering.is_lt(),
    }
}

/// Returns the logical AND of `results`, in which `None` means unknown. Returns `Some(false)` if any result is false,
/// and otherwise `None` if any result is unknown.
pub(super) fn three_valued_and(results: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let mut all = Some(true);
    for holds in results {
        match holds {
            Some(true) => {}
            Some(false) => return Some(false),
            None => all = None,
        }
    }
    all
}

impl Compare {
    /// Returns whether the comparison holds for all of `records`, which are the existing keys in its range. Returns
    /// `None` if that depends on an unknown version or revision.
    pub fn holds(&self, records: &[(Bytes, Record)]) -> Option<bool> {
        if records.is_empty() {
            return Some(self.holds_without_record());
        }
        three_valued_and(
            records
                .iter()
                .map(|(_, record)| self.holds_for_record(record)),
        )
    }

    /// Returns whether the comparison holds when no key in its range exists.
    pub fn holds_without_record(&self) -> bool {
        let ordering = match &self.target {
            Target::Value(_) => return false,
            Target::Version(number) | Target::Created(number) | Target::Modified(number) => {
                0.cmp(number)
            }
            Target::Lease(lease) => 0.cmp(lease),
        };
        satisfies(self.relation, ordering)
    }

    fn holds_for_record(&self, record: &Record) -> Option<bool> {
        match &self.target {
            Target::Value(value) => Some(satisfies(self.relation, record.value.cmp(value))),
            Target::Lease(lease) => Some(satisfies(self.relation, record.lease.cmp(lease))),
            // An existing key has a version and revisions of at least 1.
            Target::Version(number) => self.holds_for_number_or_bound(record.version, 1, *number),
            Target::Created(number) => self.holds_for_number_or_bound(record.created, 1, *number),
            Target::Modified(number) => match record.modified {
                RevisionBound::Is(revision) => {
                    self.holds_for_number_or_bound(Some(revision), 1, *number)
                }
                RevisionBound::After(floor) => {
                    self.holds_for_number_or_bound(None, floor + 1, *number)
                }
            },
        }
    }

    /// Returns whether this comparison holds between a key's version or revision and the operand `number`.
    ///
    /// `known` is that version or revision. If it is `None`, only its `lower_bound` is known, and the result is `None`
    /// unless the bound alone decides the comparison.
    fn holds_for_number_or_bound(
        &self,
        known: Option<u64>,
        lower_bound: u64,
        number: u64,
    ) -> Option<bool> {
        match known {
            Some(known) => Some(satisfies(self.relation, known.cmp(&number))),
            None if number < lower_bound => Some(satisfies(self.relation, Ordering::Greater)),
            None => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compare(relation: Relation, target: Target) -> Compare {
        Compare {
            span: Span::key(&"k".into()),
            relation,
            target,
        }
    }

    fn record(version: Option<u64>, modified: RevisionBound) -> Vec<(Bytes, Record)> {
        let record = Record {
            value: "5".into(),
            created: None,
            modified,
            version,
            lease: 0,
        };
        vec![("k".into(), record)]
    }

    #[test]
    fn value_compare_is_bytewise_and_fails_on_missing_key() {
        let equal = |value: &'static str| compare(Relation::Equal, Target::Value(value.into()));
        let found = record(None, RevisionBound::After(0));
        assert_eq!(equal("5").holds(&found), Some(true));
        assert_eq!(equal("6").holds(&found), Some(false));
        let less = compare(Relation::Less, Target::Value("6".into()));
        assert_eq!(less.holds(&found), Some(true));
        let differs = compare(Relation::NotEqual, Target::Value("6".into()));
        assert_eq!(differs.holds(&[]), Some(false));
    }

    #[test]
    fn missing_key_compares_as_zero() {
        let never = compare(Relation::Equal, Target::Created(0));
        assert_eq!(never.holds(&[]), Some(true));
        assert_eq!(
            compare(Relation::Greater, Target::Version(0)).holds(&[]),
            Some(false)
        );
        // The create revision is unknown, but can't be 0 because the key exists.
        assert_eq!(
            never.holds(&record(None, RevisionBound::After(0))),
            Some(false)
        );
    }

    #[test]
    fn compare_is_undecided_if_unknown_number_matters() {
        let modified = |relation, number| compare(relation, Target::Modified(number));
        let unknown = record(None, RevisionBound::After(7));
        assert_eq!(modified(Relation::Greater, 7).holds(&unknown), Some(true));
        assert_eq!(modified(Relation::Equal, 7).holds(&unknown), Some(false));
        assert_eq!(modified(Relation::Equal, 8).holds(&unknown), None);
        let known = record(Some(2), RevisionBound::Is(8));
        assert_eq!(modified(Relation::Equal, 8).holds(&known), Some(true));
        let version = compare(Relation::Less, Target::Version(3));
        assert_eq!(version.holds(&known), Some(true));
        assert_eq!(version.holds(&unknown), None);
    }

    #[test]
    fn range_compare_must_hold_for_all_records() {
        let mut all = compare(Relation::Equal, Target::Value("5".into()));
        all.span = Span::range(&"a".into(), &"z".into());
        let mut records = record(None, RevisionBound::After(0));
        assert_eq!(all.holds(&records), Some(true));
        assert_eq!(all.holds(&[]), Some(false));
        records.extend(record(None, RevisionBound::After(0)));
        records[1].1.value = "6".into();
        assert_eq!(all.holds(&records), Some(false));
    }
}
