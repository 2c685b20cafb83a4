//! Decides which unknown operations are worth a try.
//!
//! An unknown operation is needed only directly before one that sees its effect: if the next
//! operation does not see it, the unknown one may as well come later, or never. So where there is
//! only one key, an unknown write is worth a try only if some other operation needs to see exactly
//! its value.

use super::Operation;
use super::problem::SearchProblem;
use crate::spec::{Input, ObservedRecord, Output, Relation, Span, Target};
use bytes::Bytes;
use quorum_base::SharedSort;

/// What an operation must find in the store.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum ReadRequirement {
    /// The operation does not look at the store.
    NoRead,
    /// This value, given by its number.
    ExactValue(u32),
    /// Something that is not a single value.
    Unspecified,
}

/// What operations need to find, and what unknown ones can write.
#[derive(Debug, Default)]
pub(super) struct WritePruner {
    /// What each operation with an answer must find.
    pub completed_reads: Vec<ReadRequirement>,
    /// What the operations that can come next must find.
    pub candidate_reads: Vec<ReadRequirement>,
    /// For each unknown operation, the only value that it can write.
    written_values: Vec<Option<u32>>,
    /// What unknown operations must find, sorted and without duplicates.
    indeterminate_reads: Vec<ReadRequirement>,
}

impl WritePruner {
    pub fn new(problem: SearchProblem<'_>) -> WritePruner {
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
            Ok(Some(value)) => {
                value_id(value).map_or(ReadRequirement::Unspecified, ReadRequirement::ExactValue)
            }
            Ok(None) => ReadRequirement::NoRead,
            Err(NotSingleValue) => ReadRequirement::Unspecified,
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

    /// Returns whether this can rule out any unknown operation.
    pub fn can_prune(&self) -> bool {
        self.written_values.iter().any(Option::is_some)
    }

    /// Returns whether an unknown operation may write what another one must find.
    pub fn may_be_read(&self, index: u32) -> bool {
        let Some(value) = self.written_values.get(index as usize).copied().flatten() else {
            return true;
        };
        [
            ReadRequirement::ExactValue(value),
            ReadRequirement::Unspecified,
        ]
        .iter()
        .any(|requirement| {
            self.indeterminate_reads.binary_search(requirement).is_ok()
                || self.candidate_reads.contains(requirement)
        })
    }
}

/// The operation must find something that is not a single value.
struct NotSingleValue;

/// The value that an operation must find; `None` if it does not look.
fn required_value(operation: &Operation) -> Result<Option<&Bytes>, NotSingleValue> {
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
            _ => Err(NotSingleValue),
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
            equal.map(Some).ok_or(NotSingleValue)
        }
        _ => Err(NotSingleValue),
    }
}

/// The only value that an operation can write.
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
