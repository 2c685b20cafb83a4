//! Checks of the safety properties in Figure 3 of the paper. They see only what the members do.

use crate::member::MemberOutput;
use quorum_raft::{Entry, Index, NodeId, Term};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Property {
    ElectionSafety,
    LogMatching,
    StateMachineSafety,
    /// Writes commit once all faults have ended.
    Progress,
}

#[derive(Debug)]
pub(crate) struct Violation {
    pub property: Property,
    pub details: String,
}

#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) struct SafetyChecker {
    pub leaders: BTreeMap<Term, NodeId>,
    /// Each entry that was ever in a log, after its predecessor there. If all logs agree on both, then by induction two
    /// logs with the same entry are identical up to it.
    written: BTreeMap<(Index, Term), (Option<Entry>, Entry)>,
    pub applied: BTreeMap<Index, Entry>,
}

/// Records the first value for a key, and requires that every later one equals it.
fn require_same<K: Ord, V: Clone + PartialEq + std::fmt::Debug>(
    property: Property,
    seen: &mut BTreeMap<K, V>,
    key: K,
    value: &V,
) -> Result<(), Violation> {
    let first = seen.entry(key).or_insert_with(|| value.clone());
    if first == value {
        return Ok(());
    }
    let details = format!("{first:?} and {value:?}");
    Err(Violation { property, details })
}

impl SafetyChecker {
    pub(crate) fn observe_leader(&mut self, term: Term, id: NodeId) -> Result<(), Violation> {
        require_same(Property::ElectionSafety, &mut self.leaders, term, &id)
    }

    pub(crate) fn observe_output(&mut self, output: &MemberOutput) -> Result<(), Violation> {
        for pair @ (_, entry) in &output.written {
            let key = (entry.index, entry.term);
            require_same(Property::LogMatching, &mut self.written, key, pair)?;
        }
        for entry in &output.applied {
            let property = Property::StateMachineSafety;
            require_same(property, &mut self.applied, entry.index, entry)?;
        }
        Ok(())
    }
}
