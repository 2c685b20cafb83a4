//! Numeric predicates, such as `term >= 2`, which compare a member's metric with a constant.

use std::fmt;

/// A comparison of a member's metric with a constant, such as `commit >= 3`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NumericPredicate {
    /// The member's metric to compare, such as the commit index in `commit >= 3`.
    #[doc(alias = "metric")]
    pub quantity: MemberMetric,
    /// The operator, such as `>=` in `commit >= 3`.
    pub comparison: Comparison,
    /// The constant to compare with, such as 3 in `commit >= 3`.
    pub number: u64,
}

/// A numeric part of a member's state that a script can compare, such as its term.
///
/// For a crashed member, the term and log indexes come from its disk. It has no applied index and no revision, so
/// comparisons of those two metrics are false.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberMetric {
    /// `term`: the member's current term.
    Term,
    /// `commit`: the member's commit index.
    Commit,
    /// `applied`: the index of the last entry that the member has applied to its key-value store.
    Applied,
    /// `last`: the index of the last entry in the member's log.
    Last,
    /// `synced`: the index of the last entry that is persisted on the member's disk.
    Synced,
    /// `revision`: the current revision of the member's key-value store.
    Revision,
}

/// A comparison operator in a script condition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Comparison {
    /// The operator `=`.
    Equal,
    /// The operator `!=`.
    #[doc(alias = "NotEqual")]
    Different,
    /// The operator `<`.
    Less,
    /// The operator `<=`.
    #[doc(alias = "LessOrEqual")]
    AtMost,
    /// The operator `>`.
    Greater,
    /// The operator `>=`.
    #[doc(alias = "GreaterOrEqual")]
    AtLeast,
}

impl Comparison {
    /// The script symbol of each operator.
    const SYMBOLS: [(&str, Comparison); 6] = [
        ("=", Comparison::Equal),
        ("!=", Comparison::Different),
        ("<", Comparison::Less),
        ("<=", Comparison::AtMost),
        (">", Comparison::Greater),
        (">=", Comparison::AtLeast),
    ];

    /// Returns the operator for a symbol such as `>=`, or `None` if the symbol is unknown.
    pub(super) fn from_symbol(symbol: &str) -> Option<Comparison> {
        let mut known = Comparison::SYMBOLS.into_iter();
        known.find_map(|(known, comparison)| (known == symbol).then_some(comparison))
    }

    /// Applies the operator to `left` and `right`. For example, `Less` returns `left < right`.
    pub fn holds(self, left: u64, right: u64) -> bool {
        match self {
            Comparison::Equal => left == right,
            Comparison::Different => left != right,
            Comparison::Less => left < right,
            Comparison::AtMost => left <= right,
            Comparison::Greater => left > right,
            Comparison::AtLeast => left >= right,
        }
    }
}

impl MemberMetric {
    /// The script keyword of each metric.
    pub(super) const KEYWORDS: [(&str, MemberMetric); 6] = [
        ("term", MemberMetric::Term),
        ("commit", MemberMetric::Commit),
        ("applied", MemberMetric::Applied),
        ("last", MemberMetric::Last),
        ("synced", MemberMetric::Synced),
        ("revision", MemberMetric::Revision),
    ];
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(keyword_for(self, &Comparison::SYMBOLS))
    }
}

impl fmt::Display for MemberMetric {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(keyword_for(self, &MemberMetric::KEYWORDS))
    }
}

fn keyword_for<T: PartialEq>(value: &T, keywords: &[(&'static str, T)]) -> &'static str {
    let found = keywords.iter().find(|(_, candidate)| candidate == value);
    found.map_or("", |(word, _)| word)
}
