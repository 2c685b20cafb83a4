//! A fast path for histories whose responses determine the order of the operations.
//!
//! A response carries the store's revision, and each write creates a new one. If all operations have distinct
//! revisions, revision order is the only possible linearization, so no search is needed. This is the common case,
//! because most of a run consists of writes.

use super::problem::SearchProblem;
use super::search_state::SearchState;

/// Tries to linearize the operations in the order of their revisions, and returns the resulting state.
///
/// Returns `None` if that order is invalid, or if other orders may be possible. The history may still be linearizable,
/// so the caller must then run the full search.
pub(super) fn linearize_by_revision(
    problem: SearchProblem<'_>,
    start_states: &[SearchState],
) -> Option<SearchState> {
    let [start] = start_states else {
        return None;
    };
    if !problem.indeterminate_ops.is_empty() || !start.linearized_indeterminate.is_empty() {
        return None;
    }
    let mut order = Vec::with_capacity(problem.completed_ops.len());
    for (index, operation) in problem.completed_ops.iter().enumerate() {
        let revision = operation.reply.revision?;
        if operation.called < problem.cutoff_time && !start.linearized.contains(index) {
            order.push((revision, index));
        }
    }
    order.sort_unstable();
    if order.windows(2).any(|pair| pair[0].0 == pair[1].0) {
        return None;
    }
    let returned = |index: usize| problem.completed_ops[index].returned.unwrap_or(u64::MAX);
    // Operations ordered after the last one that returned before the cutoff needn't be linearized yet.
    let is_due = |(_, index): &(u64, usize)| returned(*index) < problem.cutoff_time;
    let due = order.iter().rposition(is_due).map_or(0, |last| last + 1);
    let mut end = start.clone();
    let mut called = 0;
    for (_, index) in &order[..due] {
        let operation = &problem.completed_ops[*index];
        called = called.max(operation.called);
        let in_time = called <= returned(*index);
        if !in_time || !end.model.step_in_place(&operation.input, &operation.reply) {
            return None;
        }
        end.linearized.insert(*index);
    }
    Some(end)
}

#[cfg(test)]
mod tests {
    use super::super::Operation;
    use super::super::search::Search;
    use super::super::verdict::{BUDGET, tests::write};
    use super::*;
    use crate::spec::State;

    /// Returns a write of `x` whose response has the given revision.
    fn write_at_revision(revision: u64, called: u64, returned: Option<u64>) -> Operation {
        let mut operation = write(revision, "a", (called, 0));
        operation.returned = returned;
        operation.reply.revision = Some(revision);
        operation
    }

    fn is_fast_path_taken(completed: &[Operation], cutoff_time: u64) -> bool {
        compare_with_search(&SearchState::new(State::default()), completed, cutoff_time).is_some()
    }

    /// Runs the fast path, asserts that any result matches the full search, and returns the result.
    fn compare_with_search(
        from: &SearchState,
        completed: &[Operation],
        cutoff_time: u64,
    ) -> Option<SearchState> {
        let from = [from.clone()];
        let problem = SearchProblem {
            completed_ops: completed,
            indeterminate_ops: &[],
            cutoff_time,
        };
        let ends = Search::new(problem, BUDGET).all_end_states(&from).unwrap();
        let found = linearize_by_revision(problem, &from);
        assert!(found.is_none() || ends == found.clone().into_iter().collect::<Vec<_>>());
        found
    }

    #[test]
    fn fast_path_agrees_with_full_search() {
        // Three writes with random overlaps and random revisions.
        let mut found = 0;
        for seed in 0..20_000_u64 {
            let random = |bound: u64, salt: u64| {
                (seed * 7 + salt).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 33 & (bound - 1)
            };
            let operation = |number: u64| {
                let called = number * 4 + random(4, number);
                let returned = called + 1 + 4 * random(4, number + 10);
                // Call and return times must be distinct.
                let returned = (random(8, number + 20) > 0).then_some(returned * 4 + number);
                write_at_revision(2 + random(4, number + 30), called * 4 + 3, returned)
            };
            let completed: Vec<Operation> = (0..3).map(operation).collect();
            let initial = SearchState::new(State::default());
            if let Some(end) = compare_with_search(&initial, &completed, 20 + random(64, 40)) {
                // Resuming from the end state must not linearize an operation twice.
                compare_with_search(&end, &completed, u64::MAX);
                found += 1;
            }
        }
        assert!(found > 2_000, "{found}");
    }

    #[test]
    fn revision_order_must_respect_real_time() {
        assert!(is_fast_path_taken(
            &[
                write_at_revision(2, 0, Some(1)),
                write_at_revision(3, 2, Some(3))
            ],
            u64::MAX
        ));
        assert!(!is_fast_path_taken(
            &[
                write_at_revision(3, 0, Some(1)),
                write_at_revision(2, 2, Some(3))
            ],
            u64::MAX
        ));
    }

    #[test]
    fn equal_revisions_fall_back_to_search() {
        assert!(!is_fast_path_taken(
            &[
                write_at_revision(2, 0, Some(3)),
                write_at_revision(2, 1, Some(4))
            ],
            u64::MAX
        ));
    }
}
