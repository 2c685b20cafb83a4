//! Numbers of members, and how scripts compare them.

use std::fmt;

/// Compares a number of a member with a given one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NumericPredicate {
    pub quantity: MemberMetric,
    pub comparison: Comparison,
    pub number: u64,
}

/// A number that each member has. A crashed member has what is on its disk; it has applied
/// nothing and has no revision.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberMetric {
    /// The current term.
    Term,
    /// The commit index.
    Commit,
    /// The last index applied to the store.
    Applied,
    /// The last index of the log.
    Last,
    /// The last index that is durable on the disk.
    Synced,
    /// The revision of the store.
    Revision,
}

/// How two numbers are compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Comparison {
    /// `=`
    Equal,
    /// `!=`
    Different,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

impl Comparison {
    /// All of them, as scripts write them.
    const SYMBOLS: [(&str, Comparison); 6] = [
        ("=", Comparison::Equal),
        ("!=", Comparison::Different),
        ("<", Comparison::Less),
        ("<=", Comparison::AtMost),
        (">", Comparison::Greater),
        (">=", Comparison::AtLeast),
    ];

    /// Reads a comparison as scripts write it.
    pub(super) fn from_symbol(symbol: &str) -> Option<Comparison> {
        let mut known = Comparison::SYMBOLS.into_iter();
        known.find_map(|(known, comparison)| (known == symbol).then_some(comparison))
    }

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
    /// All of them, as scripts write them.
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
