//! Speeds up the linearizability search by skipping indeterminate writes (those without a response) that no operation
//! could read.
//!
//! An indeterminate operation only needs to be linearized immediately before an operation that observes its effect.
//! Otherwise it could just as well take effect later, or never. In a single-key history, an indeterminate write is
//! therefore worth trying only if another operation may need to read its value.

use super::Operation;
use super::problem::SearchProblem;
use crate::spec::{Input, ObservedRecord, Output, Relation, Span, Target};
use bytes::Bytes;
use quorum_base::SharedSort;

/// The value that the key must hold just before an operation, for the operation's response to be legal.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum ReadRequirement {
    /// Any value will do, because the operation is a put that overwrites the key without reading it.
    NoRead,
    /// The operation must read one specific value, identified by its index among the history's distinct values.
    ExactValue(u32),
    /// The operation depends on the key, but not on one specific value (a delete, for example), so any write may
    /// matter.
    AnyWriteMayMatter,
}

/// Tells the search which indeterminate writes (those without a response) it can skip, because no operation needs to
/// read their value.
///
/// Writes are skipped only if the whole history accesses a single key.
#[derive(Debug, Default)]
pub(super) struct WritePruner {
    /// The value that each completed operation needs to read, indexed like `SearchProblem::completed_ops`.
    pub completed_reads: Vec<ReadRequirement>,
    /// The values needed by the completed operations that the search could linearize next, one per operation.
    pub candidate_reads: Vec<ReadRequirement>,
    /// The value that each indeterminate operation writes, as an index among the history's distinct values. `None` if
    /// the operation doesn't write exactly one known value.
    written_values: Vec<Option<u32>>,
    /// The values that the indeterminate operations need to read, sorted and deduplicated.
    indeterminate_reads: Vec<ReadRequirement>,
}

impl WritePruner {
    pub(crate) fn new(problem: SearchProblem<'_>) -> WritePruner {
        let all = || {
            problem
                .completed_ops
                .iter()
                .chain(problem.indeterminate_ops)
        };
        let mut spans = all().flat_map(|operation| operation.input.spans());
        let single_key = spans.next().filter(Span::is_key);
        if problem.indeterminate_ops.is_empty()
            || !spans.all(|span| Some(&span) == single_key.as_ref())
        {
            return WritePruner::default();
        }
        let mut values: Vec<&Bytes> = all()
            .flat_map(|o| [written_value(o), required_value(o).ok().flatten()])
            .flatten()
            .collect();
        values.shared_sort();
        values.dedup();
        let value_id = |value: &Bytes| {
            let index = values.binary_search_by(|other| (*other).cmp(value));
            index.ok().map(|index| index as u32)
        };
        let requirement = |operation: &Operation| match required_value(operation) {
            Ok(Some(value)) => value_id(value).map_or(
                ReadRequirement::AnyWriteMayMatter,
                ReadRequirement::ExactValue,
            ),
            Ok(None) => ReadRequirement::NoRead,
            Err(NoSingleRequiredValue) => ReadRequirement::AnyWriteMayMatter,
        };
        let mut indeterminate_reads: Vec<ReadRequirement> =
            problem.indeterminate_ops.iter().map(requirement).collect();
        indeterminate_reads.shared_sort();
        indeterminate_reads.dedup();
        WritePruner {
            completed_reads: problem.completed_ops.iter().map(requirement).collect(),
            candidate_reads: Vec::new(),
            written_values: problem
                .indeterminate_ops
                .iter()
                .map(|o| written_value(o).and_then(value_id))
                .collect(),
            indeterminate_reads,
        }
    }

    /// Returns whether the pruner could ever skip a write. This requires a history with a single key, and an
    /// indeterminate operation that writes a known value to that key.
    pub(crate) fn can_prune(&self) -> bool {
        self.written_values.iter().any(Option::is_some)
    }

    /// Returns whether another operation may need to read the value written by the indeterminate operation at `index`.
    pub(crate) fn may_be_read(&self, index: u32) -> bool {
        let Some(value) = self.written_values.get(index as usize).copied().flatten() else {
            return true;
        };
        [
            ReadRequirement::ExactValue(value),
            ReadRequirement::AnyWriteMayMatter,
        ]
        .iter()
        .any(|requirement| {
            self.indeterminate_reads.binary_search(requirement).is_ok()
                || self.candidate_reads.contains(requirement)
        })
    }
}

/// The error from [`required_value`]: the operation depends on its key, but doesn't need one specific value. A delete
/// is an example.
struct NoSingleRequiredValue;

/// Returns the value that `operation`'s key must hold for its response to be legal.
///
/// Returns `Ok(None)` for a put that overwrites the key without reading it. Returns an error if the operation depends
/// on the key, but not on one specific value.
fn required_value(operation: &Operation) -> Result<Option<&Bytes>, NoSingleRequiredValue> {
    match (&operation.input, &operation.reply.output) {
        (Input::Get { .. }, Some(Output::Got { records, .. })) => match &records[..] {
            [
                (
                    _,
                    ObservedRecord {
                        value: Some(value), ..
                    },
                ),
            ] => Ok(Some(value)),
            _ => Err(NoSingleRequiredValue),
        },
        (input, None | Some(Output::Put { before: None })) if input.blind_write_key().is_some() => {
            Ok(None)
        }
        (
            Input::Txn { compare, .. },
            Some(Output::Txn {
                succeeded: true, ..
            }),
        ) => {
            let equal = compare.iter().find_map(|compare| match &compare.target {
                Target::Value(value) if compare.relation == Relation::Equal => Some(value),
                _ => None,
            });
            equal.map(Some).ok_or(NoSingleRequiredValue)
        }
        _ => Err(NoSingleRequiredValue),
    }
}

/// Returns the value that `operation` writes, if it writes exactly one known value.
fn written_value(operation: &Operation) -> Option<&Bytes> {
    match &operation.input {
        Input::Put { value, .. } => value.as_ref(),
        Input::Txn { then, .. } => match (&then[..], &operation.reply.output) {
            (
                [Input::Put { value, .. }],
                Some(Output::Txn {
                    succeeded: true, ..
                }),
            ) => value.as_ref(),
            _ => None,
        },
        _ => None,
    }
}
