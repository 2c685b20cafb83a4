//! Decides which unknown operations are worth a try.
//!
//! An unknown operation is needed only directly before one that sees its effect: if the next
//! operation does not see it, the unknown one may as well come later, or never. So where there is
//! only one key, an unknown write is worth a try only if some other operation needs to see exactly
//! its value.

use super::Operation;
use super::problem::Problem;
use crate::spec::{Input, Output, Relation, Seen, Span, Target};
use bytes::Bytes;
use quorum_base::SharedSort;

/// What an operation must find in the store.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Need {
    /// The operation does not look at the store.
    Nothing,
    /// This value, given by its number.
    Value(u32),
    /// Something that is not a single value.
    Anything,
}

/// What operations need to find, and what unknown ones can write.
#[derive(Debug, Default)]
pub(super) struct Pending {
    /// What each operation with an answer must find.
    pub certain: Vec<Need>,
    /// What the operations that can come next must find.
    pub heard: Vec<Need>,
    /// For each unknown operation, the only value that it can write.
    gives: Vec<Option<u32>>,
    /// What unknown operations must find, sorted and without duplicates.
    unknown: Vec<Need>,
}

impl Pending {
    pub fn of(problem: Problem<'_>) -> Pending {
        let all = || problem.certain.iter().chain(problem.unknown);
        let mut spans = all().flat_map(|operation| operation.input.spans());
        let only = spans.next().filter(Span::is_key);
        if problem.unknown.is_empty() || !spans.all(|span| Some(&span) == only.as_ref()) {
            return Pending::default();
        }
        let mut values: Vec<&Bytes> = all()
            .flat_map(|o| [gift(o), want(o).ok().flatten()])
            .flatten()
            .collect();
        values.shared_sort();
        values.dedup();
        let number = |value: &Bytes| {
            let place = values.binary_search_by(|other| (*other).cmp(value));
            place.ok().map(|place| place as u32)
        };
        let need = |operation: &Operation| match want(operation) {
            Ok(Some(value)) => number(value).map_or(Need::Anything, Need::Value),
            Ok(None) => Need::Nothing,
            Err(Unclear) => Need::Anything,
        };
        let mut unknown: Vec<Need> = problem.unknown.iter().map(need).collect();
        unknown.shared_sort();
        unknown.dedup();
        Pending {
            certain: problem.certain.iter().map(need).collect(),
            heard: Vec::new(),
            gives: problem
                .unknown
                .iter()
                .map(|o| gift(o).and_then(number))
                .collect(),
            unknown,
        }
    }

    /// Returns whether this can rule out any unknown operation.
    pub fn matter(&self) -> bool {
        self.gives.iter().any(Option::is_some)
    }

    /// Returns whether an unknown operation may write what another one must find.
    pub fn fulfils(&self, place: u32) -> bool {
        let Some(value) = self.gives.get(place as usize).copied().flatten() else {
            return true;
        };
        [Need::Value(value), Need::Anything]
            .iter()
            .any(|need| self.unknown.binary_search(need).is_ok() || self.heard.contains(need))
    }
}

/// The operation must find something that is not a single value.
struct Unclear;

/// The value that an operation must find; `None` if it does not look.
fn want(operation: &Operation) -> Result<Option<&Bytes>, Unclear> {
    match (&operation.input, &operation.reply.output) {
        (Input::Get { .. }, Some(Output::Got { records, .. })) => match &records[..] {
            [
                (
                    _,
                    Seen {
                        value: Some(value), ..
                    },
                ),
            ] => Ok(Some(value)),
            _ => Err(Unclear),
        },
        (input, None | Some(Output::Put { before: None })) if input.overwrites().is_some() => {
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
            equal.map(Some).ok_or(Unclear)
        }
        _ => Err(Unclear),
    }
}

/// The only value that an operation can write.
fn gift(operation: &Operation) -> Option<&Bytes> {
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
