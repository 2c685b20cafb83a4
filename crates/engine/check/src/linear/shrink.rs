//! Shrinks a non-linearizable history to a minimal counterexample.

use super::Operation;
use super::problem::SearchProblem;
use super::search::Search;
use super::search_state::SearchState;
use quorum_base::SharedSort;

/// Limits each attempt to shrink a counterexample to a tenth of the remaining search budget, so that one hard attempt
/// can't use it all up.
const ATTEMPT_BUDGET_DIVISOR: u64 = 10;

/// Shrinks a non-linearizable history, and returns the IDs of the remaining operations, sorted by return time.
///
/// Removes ever smaller chunks of operations while the rest stays non-linearizable, as far as `budget` allows.
///
/// A removed write is treated as indeterminate: it may or may not have taken effect. If it were dropped entirely, a
/// read of its value would look like a violation.
pub(super) fn minimal_counterexample(
    problem: SearchProblem<'_>,
    start_states: &[SearchState],
    budget: u64,
) -> Vec<u64> {
    let mut all: Vec<&Operation> = problem.completed_ops.iter().collect();
    all.shared_sort_by_key(|operation| operation.returned.unwrap_or(u64::MAX));
    let relaxed: Vec<SearchState> = start_states
        .iter()
        .map(SearchState::with_hidden_writes)
        .collect();
    let mut shrinker = Shrinker {
        problem,
        start_states: &relaxed,
        budget,
    };
    let mut kept = shrinker.shortest_failing_suffix(&all);
    let mut size = kept.len().div_ceil(2);
    while size > 0 {
        let mut at = 0;
        while at < kept.len() && kept.len() > 1 {
            let end = (at + size).min(kept.len());
            let fewer: Vec<&Operation> = kept[..at].iter().chain(&kept[end..]).copied().collect();
            if shrinker.is_counterexample(&fewer) {
                kept = fewer;
            } else {
                at = end;
            }
        }
        size /= 2;
    }
    kept.iter().map(|operation| operation.id).collect()
}

/// Tests whether subsets of a history are still non-linearizable. All tests share one budget of search steps.
struct Shrinker<'a> {
    problem: SearchProblem<'a>,
    start_states: &'a [SearchState],
    budget: u64,
}

impl Shrinker<'_> {
    /// Tries the last 1, 2, 4, … operations of `all`, and returns the first such suffix that isn't linearizable.
    /// Returns all operations if there is none.
    fn shortest_failing_suffix<'o>(&mut self, all: &[&'o Operation]) -> Vec<&'o Operation> {
        let mut count = 1;
        while count < all.len() {
            let last = &all[all.len() - count..];
            if self.is_counterexample(last) {
                return last.to_vec();
            }
            count *= 2;
        }
        all.to_vec()
    }

    /// Returns whether the history is still non-linearizable when only the operations in `kept` keep their responses.
    ///
    /// The other operations are treated as indeterminate: they may or may not have taken effect. Returns `false` if the
    /// search runs out of budget.
    fn is_counterexample(&mut self, kept: &[&Operation]) -> bool {
        let is_kept = |id: u64| kept.iter().any(|operation| operation.id == id);
        let mut completed: Vec<Operation> = kept.iter().copied().cloned().collect();
        completed.shared_sort_by_key(|operation| operation.called);
        let mut indeterminate = self.problem.indeterminate_ops.to_vec();
        let removed = self.problem.completed_ops.iter().filter(|o| !is_kept(o.id));
        indeterminate.extend(
            removed.flat_map(|o| {
                Operation::indeterminate_alternatives(o.id, o.input.clone(), o.called)
            }),
        );
        // Search states refer to operations by index in the full list, so renumber them.
        let index_of = |operation: &Operation| {
            let mut all = self.problem.completed_ops.iter();
            all.position(|other| other.id == operation.id)
        };
        let old_indexes: Vec<Option<usize>> = completed.iter().map(index_of).collect();
        let start_states: Vec<SearchState> = self
            .start_states
            .iter()
            .map(|state| state.clone().reindex_completed(&old_indexes))
            .collect();
        let problem = SearchProblem {
            completed_ops: &completed,
            indeterminate_ops: &indeterminate,
            cutoff_time: self.problem.cutoff_time,
        };
        let budget = (self.budget / ATTEMPT_BUDGET_DIVISOR).max(1);
        let mut search = Search::new(problem, budget);
        let linearizable = search.is_linearizable(&start_states);
        self.budget = self.budget.saturating_sub(budget - search.remaining_steps);
        linearizable == Some(false)
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::spec::State;
    use super::super::verdict::tests::{read, write};
    use super::*;

    fn shrink(completed: &[Operation]) -> Vec<u64> {
        let problem = SearchProblem {
            completed_ops: completed,
            indeterminate_ops: &[],
            cutoff_time: u64::MAX,
        };
        let start_states = [SearchState::new(State::new_tracking_only_values())];
        minimal_counterexample(problem, &start_states, 100_000)
    }

    #[test]
    fn irrelevant_operations_are_removed() {
        let mut history = Vec::new();
        for round in 0..20 {
            history.push(write(round * 2, "x", (round * 10, round * 10 + 1)));
            history.push(read(
                round * 2 + 1,
                Some("x"),
                (round * 10 + 2, round * 10 + 3),
            ));
        }
        history.push(write(100, "old", (300, 301)));
        history.push(write(101, "new", (302, 303)));
        history.push(read(102, Some("new"), (304, 305)));
        history.push(read(103, Some("old"), (306, 307)));
        // "old" was written before "new" was read, so it can't be read afterwards.
        assert_eq!(shrink(&history), [100, 102, 103]);
    }

    #[test]
    fn read_of_unwritten_value_shrinks_to_itself() {
        let history = [
            write(1, "a", (0, 1)),
            write(2, "b", (2, 3)),
            read(3, Some("never"), (4, 5)),
        ];
        assert_eq!(shrink(&history), [3]);
    }
}
