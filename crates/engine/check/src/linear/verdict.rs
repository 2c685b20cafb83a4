//! Checks a complete history for linearizability.

use super::super::spec::{Span, State};
use super::Operation;
use super::key_partition::KeyPartition;
use super::problem::SearchProblem;
use super::search::Search;
use super::search_state::SearchState;
use super::shrink::minimal_counterexample;

/// The default budget of a linearizability search, in steps. Each attempt to linearize an operation is one step.
pub const BUDGET: u64 = 2_000_000;

/// Limits the work of shrinking a counterexample to a quarter of the linearizability search's budget.
const SHRINK_BUDGET_DIVISOR: u64 = 4;

/// The result of a linearizability check.
#[doc(alias = "CheckResult")]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The history has a valid linearization.
    Linearizable,
    /// The history has no valid linearization, as the counterexample shows.
    NotLinearizable(Contradiction),
    /// No verdict, because the search gave up after too many attempts to order the operations (see [`BUDGET`]).
    Unknown,
}

/// A counterexample to linearizability: a set of operations that have no valid order.
#[doc(alias = "Counterexample")]
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction {
    /// The IDs of the conflicting operations, sorted by return time. Operations that aren't needed for the conflict are
    /// removed, as far as the search budget allows.
    pub operations: Vec<u64>,
    /// The longest sequence of operations that the search could put in a legal order before it got stuck, as IDs.
    #[doc(alias = "longest_linearization")]
    pub longest: Vec<u64>,
}

/// Checks whether a history is linearizable, starting from an empty store.
///
/// `operations` must be sorted by call time. The check is meant for histories whose responses show only values, not
/// revisions (see [`State::new_tracking_only_values`]).
///
/// The history is split into independent groups of keys. For each group, the search makes at most `budget` attempts to
/// linearize an operation; [`BUDGET`] is the default.
pub fn check_linearizable(operations: &[Operation], budget: u64) -> Verdict {
    let mut verdict = Verdict::Linearizable;
    for group in partition_by_key(operations) {
        let is_completed = |operation: &Operation| operation.returned.is_some();
        let (completed, indeterminate): (Vec<_>, Vec<_>) =
            group.into_iter().partition(is_completed);
        let problem = SearchProblem {
            completed_ops: &completed,
            indeterminate_ops: &indeterminate,
            cutoff_time: u64::MAX,
        };
        let mut search = Search::new(problem, budget);
        match search.is_linearizable(&initial_states()) {
            Some(true) => {}
            Some(false) => {
                return Verdict::NotLinearizable(contradiction_from_failed_search(
                    problem, &search, budget,
                ));
            }
            None => verdict = Verdict::Unknown,
        }
    }
    verdict
}

fn initial_states() -> [SearchState; 1] {
    [SearchState::new(State::new_tracking_only_values())]
}

/// Splits a history into sub-histories that share no keys, and so can be checked independently.
fn partition_by_key(operations: &[Operation]) -> Vec<Vec<Operation>> {
    let mut partition = KeyPartition::default();
    let spans: Vec<Vec<Span>> = operations.iter().map(|o| o.input.spans()).collect();
    for (new_group, spans) in spans.iter().enumerate() {
        partition.assign_group(spans, new_group, |_, _| ());
    }
    let mut groups: Vec<Vec<Operation>> = vec![Vec::new(); operations.len()];
    for (operation, spans) in operations.iter().zip(&spans) {
        let group = partition.assign_group(spans, 0, |_, _| ());
        groups[group].push(operation.clone());
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// Builds a counterexample after `search` has found no linearization. Ignores everything after the response that first
/// made the history non-linearizable.
fn contradiction_from_failed_search(
    problem: SearchProblem<'_>,
    search: &Search<'_>,
    budget: u64,
) -> Contradiction {
    let cutoff_time = search.furthest_return_time + 1;
    let called = problem
        .completed_ops
        .iter()
        .filter(|o| o.called < cutoff_time);
    let completed: Vec<Operation> = called.cloned().collect();
    let problem = SearchProblem {
        completed_ops: &completed,
        cutoff_time,
        ..problem
    };
    Contradiction {
        operations: minimal_counterexample(
            problem,
            &initial_states(),
            budget / SHRINK_BUDGET_DIVISOR,
        ),
        longest: search.longest_linearization(),
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::super::super::spec::{Input, ObservedRecord, Output, Reply};
    use super::*;
    use bytes::Bytes;

    pub(crate) fn write(id: u64, value: &'static str, (called, returned): (u64, u64)) -> Operation {
        put("x", id, value, (called, Some(returned)))
    }

    pub(crate) fn read(
        id: u64,
        value: Option<&'static str>,
        (called, returned): (u64, u64),
    ) -> Operation {
        get("x", id, value, (called, returned))
    }

    fn put(
        key: &'static str,
        id: u64,
        value: &'static str,
        (called, returned): (u64, Option<u64>),
    ) -> Operation {
        Operation {
            id,
            input: Input::Put {
                key: key.into(),
                value: Some(value.into()),
                lease: Some(0),
            },
            reply: Reply {
                revision: None,
                output: returned.map(|_| Output::Put { before: None }),
            },
            called,
            returned,
        }
    }

    fn get(
        key: &'static str,
        id: u64,
        value: Option<&'static str>,
        (called, returned): (u64, u64),
    ) -> Operation {
        let observed = |value: &'static str| ObservedRecord {
            value: Some(Bytes::from(value)),
            ..ObservedRecord::default()
        };
        let records = value.map(|value| (Bytes::from(key), observed(value)));
        Operation {
            id,
            input: Input::Get {
                span: Span::key(&key.into()),
                limit: 0,
                filtered: false,
            },
            reply: Reply {
                revision: None,
                output: Some(Output::Got {
                    records: records.into_iter().collect(),
                    count: None,
                }),
            },
            called,
            returned: Some(returned),
        }
    }

    fn is_linearizable(operations: &[Operation]) -> bool {
        check_linearizable(operations, BUDGET) == Verdict::Linearizable
    }

    #[test]
    fn concurrent_writes_linearize_in_either_order() {
        let both = [write(1, "a", (0, 9)), write(2, "b", (1, 8))];
        for observed in ["a", "b"] {
            let mut history = both.to_vec();
            history.push(read(3, Some(observed), (10, 11)));
            assert!(is_linearizable(&history));
        }
        let mut twice = both.to_vec();
        twice.push(read(3, Some("a"), (10, 11)));
        twice.push(read(4, Some("b"), (12, 13)));
        assert!(!is_linearizable(&twice));
    }

    #[test]
    fn indeterminate_write_takes_effect_at_most_once() {
        let indeterminate = put("x", 1, "a", (0, None));
        let never = [indeterminate.clone(), read(2, None, (1, 2))];
        assert!(is_linearizable(&never));
        let late = [
            indeterminate.clone(),
            read(2, None, (1, 2)),
            write(3, "b", (3, 4)),
            read(4, Some("a"), (5, 6)),
        ];
        assert!(is_linearizable(&late));
        let mut twice = late.to_vec();
        twice.push(write(5, "b", (7, 8)));
        twice.push(read(6, Some("a"), (9, 10)));
        assert!(!is_linearizable(&twice));
    }

    #[test]
    fn keys_are_checked_independently() {
        let history = [
            put("a", 1, "1", (0, Some(1))),
            put("b", 2, "1", (2, Some(3))),
            put("b", 3, "2", (4, Some(5))),
            get("a", 4, Some("1"), (6, 7)),
            get("b", 5, Some("1"), (8, 9)),
        ];
        let Verdict::NotLinearizable(contradiction) = check_linearizable(&history, BUDGET) else {
            panic!("the last read is stale");
        };
        assert_eq!(contradiction.operations, [2, 3, 5]);
        assert_eq!(contradiction.longest, [2, 3]);
    }

    #[test]
    fn exhausted_budget_gives_unknown_verdict() {
        let history = [write(1, "a", (0, 1)), read(2, Some("a"), (2, 3))];
        assert_eq!(check_linearizable(&history, 1), Verdict::Unknown);
        assert_eq!(check_linearizable(&history, 2), Verdict::Linearizable);
    }
}
