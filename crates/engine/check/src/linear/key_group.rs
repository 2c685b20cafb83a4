//! Incremental linearizability checking for one group of keys during a run.

use super::super::spec::{Input, Output, Reply};
use super::Operation;
use super::fast_path::linearize_by_revision;
use super::problem::SearchProblem;
use super::search::Search;
use super::search_state::SearchState;
use super::shrink::minimal_counterexample;
use super::verdict::{BUDGET, Contradiction};
use quorum_base::SharedSort;

/// The length of `KeyGroupHistory::completed_ops` beyond which checks become less frequent.
///
/// A shorter list is checked for linearizability after every response. Checking a long list less often keeps the
/// amortized cost per response constant.
const EAGER_CHECK_LIMIT: usize = 4;

/// The reason that linearizability checking stopped for a group of keys.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(in super::super) enum CheckError {
    /// The history is not linearizable.
    Contradiction(Contradiction),
    /// The search exceeded its budget without reaching a result.
    Undecided,
}

/// The history of a group of keys, checked for linearizability as it grows.
///
/// Operations that returned before the oldest pending call form the *stable prefix*: every pending operation must be
/// linearized after them. The prefix is discarded once it is checked, and only its possible end states are kept.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct KeyGroupHistory {
    /// The states that the store could be in after the operations that were already checked and discarded.
    prefix_states: Vec<SearchState>,
    /// The operations known to have taken effect and not yet discarded, sorted by call time.
    completed_ops: Vec<Operation>,
    /// The operations that ended without a response. Each may have taken effect, may do so later, or never will.
    indeterminate_ops: Vec<Operation>,
    /// The operations waiting for a response, sorted by call time.
    #[expect(clippy::vec_box, reason = "boxing makes removal from the middle cheap")]
    pending_ops: Vec<Box<PendingOperation>>,
    /// The length of `completed_ops` when [`KeyGroupHistory::check_suffix`] last checked it.
    completed_at_last_check: usize,
    /// Whether checking has stopped, after a violation or an exhausted budget.
    checking_abandoned: bool,
    /// Whether to use the Raft log to decide which operations without a response took effect (see
    /// [`KeyGroupHistory::on_log_outcome`]). If no linearization fits the log, this is cleared and the search tries all
    /// possibilities.
    use_log_hints: bool,
}

/// An operation that is waiting for its response.
#[derive(Clone, Debug)]
struct PendingOperation {
    /// The ID, request and call time. The reply is still empty, and the return time is `None`.
    operation: Operation,
    /// The outcome according to the Raft log, once a member has applied the operation's entry.
    log_outcome: Option<LogOutcome>,
}

/// The outcome of a client operation according to the committed Raft log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in super::super) enum LogOutcome {
    /// The operation was rejected or changed nothing.
    NoEffect,
    /// The operation changed at least one key, creating a new revision.
    CreatedRevision {
        revision: u64,
        /// Whether the transaction's comparisons held, or `None` if unknown or not a transaction.
        succeeded: Option<bool>,
    },
}

impl PendingOperation {
    /// Returns this operation with the result that the Raft log shows for it, or `None` if it hasn't been applied or
    /// had no effect.
    fn to_applied_operation(&self) -> Option<Operation> {
        with_log_outcome(self.operation.clone(), self.log_outcome?)
    }
}

/// Returns `operation` with its reply filled in from `outcome` (the revision and, for a transaction, whether it
/// succeeded). Returns `None` if the operation had no effect.
fn with_log_outcome(operation: Operation, outcome: LogOutcome) -> Option<Operation> {
    let LogOutcome::CreatedRevision {
        revision,
        succeeded,
    } = outcome
    else {
        return None;
    };
    let outputs = None;
    let reply = Reply {
        revision: Some(revision),
        output: succeeded.map(|succeeded| Output::Txn { succeeded, outputs }),
    };
    Some(Operation { reply, ..operation })
}

impl KeyGroupHistory {
    /// Creates an empty history. Set `use_log_hints` if [`KeyGroupHistory::on_log_outcome`] will be called for every
    /// applied operation.
    pub(crate) fn new(use_log_hints: bool) -> KeyGroupHistory {
        KeyGroupHistory {
            prefix_states: vec![SearchState::default()],
            use_log_hints,
            ..KeyGroupHistory::default()
        }
    }

    /// Records the outcome of operation `id` according to the Raft log.
    ///
    /// Operations without a response make the search expensive, because each may or may not have taken effect. The log
    /// shows which did, and when, so the search tries the log's order first. It doesn't trust that order, but checks it
    /// against the responses. If they match, the history is linearizable and no other order needs to be tried.
    pub(crate) fn on_log_outcome(&mut self, id: u64, outcome: LogOutcome) {
        if let Some(pending) = self
            .pending_ops
            .iter_mut()
            .find(|pending| pending.operation.id == id)
        {
            pending.log_outcome = Some(outcome);
            return;
        }
        let found = self
            .indeterminate_ops
            .iter()
            .find(|operation| operation.id == id);
        let Some(found) = found.filter(|_| self.use_log_hints).cloned() else {
            return;
        };
        self.indeterminate_ops
            .retain(|operation| operation.id != id);
        if let Some(operation) = with_log_outcome(found, outcome) {
            self.insert_completed(operation);
        }
    }

    /// Returns whether operation `id` ended without a response and its outcome is still unknown.
    pub(crate) fn is_indeterminate(&self, id: u64) -> bool {
        self.indeterminate_ops
            .iter()
            .any(|operation| operation.id == id)
    }

    fn insert_completed(&mut self, operation: Operation) {
        let index = self
            .completed_ops
            .partition_point(|other| other.called < operation.called);
        self.completed_ops.insert(index, operation);
        self.reindex_after_insert(index);
    }

    /// Records the invocation of an operation. `called` must be later than all earlier call and return times.
    pub(crate) fn on_invoke(&mut self, id: u64, input: Input, called: u64) {
        let operation = Operation {
            id,
            input,
            reply: Reply::default(),
            called,
            returned: None,
        };
        let outcome = None;
        self.pending_ops.push(Box::new(PendingOperation {
            operation,
            log_outcome: outcome,
        }));
    }

    /// Records the response to operation `id`, and checks the history.
    pub(crate) fn on_response(
        &mut self,
        id: u64,
        reply: Reply,
        returned: u64,
    ) -> Result<(), CheckError> {
        let Some(pending) = self.remove_pending(id).filter(|_| !self.checking_abandoned) else {
            return Ok(());
        };
        self.insert_completed(Operation {
            reply,
            returned: Some(returned),
            ..pending.operation
        });
        self.check()
    }

    /// Records that operation `id` ended without a response, and checks the history.
    ///
    /// `definite_failure` means that the operation didn't take effect and never will (Jepsen's `:fail`, as opposed to
    /// `:info`).
    pub(crate) fn on_failure(&mut self, id: u64, definite_failure: bool) -> Result<(), CheckError> {
        let Some(pending) = self.remove_pending(id).filter(|_| !self.checking_abandoned) else {
            return Ok(());
        };
        let definite_failure = definite_failure
            || (self.use_log_hints && pending.log_outcome == Some(LogOutcome::NoEffect));
        match pending
            .to_applied_operation()
            .filter(|_| self.use_log_hints)
        {
            _ if definite_failure => {}
            Some(operation) => self.insert_completed(operation),
            None => {
                let Operation { input, called, .. } = pending.operation;
                self.indeterminate_ops
                    .extend(Operation::indeterminate_alternatives(id, input, called));
                self.update_hidden_writes();
            }
        }
        self.check()
    }

    /// Merges another group's history into this one, so that the keys of both are checked together.
    pub(crate) fn merge(&mut self, other: &KeyGroupHistory) -> Result<(), CheckError> {
        self.pending_ops.extend_from_slice(&other.pending_ops);
        self.pending_ops
            .shared_sort_by_key(|pending| pending.operation.called);
        if self.checking_abandoned || other.checking_abandoned {
            self.abandon_checking();
            return Ok(());
        }
        if (self.prefix_states.len() * other.prefix_states.len()) as u64 > BUDGET / 100 {
            self.abandon_checking();
            return Err(CheckError::Undecided);
        }
        let (completed_len, indeterminate_len) =
            (self.completed_ops.len(), self.indeterminate_ops.len());
        let both = self
            .completed_ops
            .iter()
            .chain(&other.completed_ops)
            .cloned();
        let mut order: Vec<(usize, Operation)> = both.enumerate().collect();
        order.shared_sort_by_key(|(_, operation)| operation.called);
        let indexes: Vec<Option<usize>> = order.iter().map(|(before, _)| Some(*before)).collect();
        let joined = self.prefix_states.iter().flat_map(|state| {
            other.prefix_states.iter().map(|other| {
                state
                    .merge(other, completed_len, indeterminate_len)
                    .reindex_completed(&indexes)
            })
        });
        self.prefix_states = joined.collect();
        self.completed_ops = order.into_iter().map(|(_, operation)| operation).collect();
        self.indeterminate_ops
            .extend_from_slice(&other.indeterminate_ops);
        self.use_log_hints &= other.use_log_hints;
        self.update_hidden_writes();
        Ok(())
    }

    fn remove_pending(&mut self, id: u64) -> Option<Box<PendingOperation>> {
        let index = self
            .pending_ops
            .iter()
            .position(|pending| pending.operation.id == id)?;
        let removed = self.pending_ops.remove(index);
        if self.pending_ops.is_empty() {
            self.pending_ops = Vec::new();
        }
        Some(removed)
    }

    /// Updates `prefix_states` after an operation was inserted into `completed_ops` at `index`. The states refer to
    /// operations by index, and the insertion shifts the later ones.
    fn reindex_after_insert(&mut self, index: usize) {
        let is_last = index + 1 == self.completed_ops.len();
        if is_last
            || self
                .prefix_states
                .iter()
                .all(|state| state.linearized.is_empty())
        {
            return;
        }
        let moved = |new_index: usize| match new_index {
            new_index if new_index < index => Some(new_index),
            new_index if new_index == index => None,
            new_index => Some(new_index - 1),
        };
        let indexes: Vec<Option<usize>> = (0..self.completed_ops.len()).map(moved).collect();
        for state in &mut self.prefix_states {
            *state = std::mem::take(state).reindex_completed(&indexes);
        }
    }

    /// Sets or clears the `hidden_writes` flag in each of `prefix_states`. The flag stops a state from predicting key
    /// versions.
    ///
    /// It is set if some writes got no response and the Raft log isn't used to find their outcome. Any of those writes
    /// may have incremented a key's version without the state reflecting it.
    fn update_hidden_writes(&mut self) {
        let hidden_writes = !self.use_log_hints && !self.indeterminate_ops.is_empty();
        for state in &mut self.prefix_states {
            state.model.set_hidden_writes(hidden_writes);
        }
    }

    fn abandon_checking(&mut self) {
        self.checking_abandoned = true;
        self.prefix_states.clear();
        self.completed_ops.clear();
        self.indeterminate_ops.clear();
    }

    /// Checks that the history is still linearizable. Any error stops further checking.
    ///
    /// First checks and discards the operations that returned before the oldest pending call, then checks the rest.
    fn check(&mut self) -> Result<(), CheckError> {
        let result = self.fold_stable_prefix().and_then(|()| self.check_suffix());
        if result.is_err() {
            self.abandon_checking();
        }
        result
    }

    /// Checks and discards the operations that returned before the oldest pending call. Keeps only the states that the
    /// store could be in after them, in `prefix_states`.
    fn fold_stable_prefix(&mut self) -> Result<(), CheckError> {
        let oldest = self.pending_ops.first();
        let cutoff_time = oldest.map_or(u64::MAX, |pending| pending.operation.called);
        let is_stable = |o: &Operation| o.returned.is_some_and(|returned| returned < cutoff_time);
        let (stable_count, completed) = (
            self.completed_ops.iter().filter(|o| is_stable(o)).count(),
            self.completed_ops.len(),
        );
        // With a large backlog, wait until at least half of it can be discarded. This keeps the amortized cost per
        // response constant.
        if stable_count == 0 || (completed > EAGER_CHECK_LIMIT && stable_count * 2 < completed) {
            return Ok(());
        }
        let problem = SearchProblem {
            completed_ops: &self.completed_ops,
            indeterminate_ops: if self.use_log_hints {
                &[]
            } else {
                &self.indeterminate_ops
            },
            cutoff_time,
        };
        let end_states = match linearize_by_revision(problem, &self.prefix_states) {
            Some(end) => vec![end],
            None => {
                let mut search = Search::new(problem, BUDGET);
                match search.all_end_states(&self.prefix_states) {
                    Some(end_states) if !end_states.is_empty() => end_states,
                    _ if self.use_log_hints => {
                        self.disable_log_hints();
                        return self.fold_stable_prefix();
                    }
                    Some(_) => {
                        return Err(contradiction_error(problem, &self.prefix_states, &search));
                    }
                    None => return Err(CheckError::Undecided),
                }
            }
        };
        let is_folded = |index: usize| {
            let operation = &self.completed_ops[index];
            let done = || end_states.iter().all(|end| end.linearized.contains(index));
            is_stable(operation) || (operation.returned.is_none() && done())
        };
        let kept_completed: Vec<Option<usize>> = (0..self.completed_ops.len())
            .filter(|index| !is_folded(*index))
            .map(Some)
            .collect();
        let is_always_linearized = |index: &usize| {
            end_states
                .iter()
                .all(|end| end.linearized_indeterminate.contains(*index))
        };
        let kept_indeterminate: Vec<Option<usize>> = (0..self.indeterminate_ops.len())
            .filter(|index| !is_always_linearized(index))
            .map(Some)
            .collect();
        self.prefix_states = end_states
            .into_iter()
            .map(|end| {
                end.reindex_completed(&kept_completed)
                    .reindex_indeterminate(&kept_indeterminate)
            })
            .collect();
        retain_indexes(&mut self.completed_ops, kept_completed);
        if self.completed_ops.is_empty() {
            // Release the allocation: every checkpoint holds a group per key, and most groups are idle.
            self.completed_ops = Vec::new();
        }
        retain_indexes(&mut self.indeterminate_ops, kept_indeterminate);
        self.update_hidden_writes();
        Ok(())
    }

    /// Checks that the operations still in `completed_ops` are linearizable, given that each pending operation may or
    /// may not have taken effect.
    ///
    /// Once that list has [`EAGER_CHECK_LIMIT`] operations, the check runs only if the list has doubled in length since
    /// the last check. That delays the detection of a violation, but keeps the amortized cost per response constant.
    fn check_suffix(&mut self) -> Result<(), CheckError> {
        let completed = self.completed_ops.len();
        self.completed_at_last_check = self.completed_at_last_check.min(completed);
        if completed == 0
            || (self.completed_at_last_check >= EAGER_CHECK_LIMIT
                && completed < self.completed_at_last_check * 2)
        {
            return Ok(());
        }
        self.completed_at_last_check = completed;
        if self.use_log_hints {
            // Assume that a pending operation has taken effect only if the log says so.
            let mut speculative = KeyGroupHistory {
                prefix_states: self.prefix_states.clone(),
                completed_ops: self.completed_ops.clone(),
                ..KeyGroupHistory::default()
            };
            for operation in self
                .pending_ops
                .iter()
                .filter_map(|pending| pending.to_applied_operation())
            {
                speculative.insert_completed(operation);
            }
            let problem = SearchProblem {
                completed_ops: &speculative.completed_ops,
                indeterminate_ops: &[],
                cutoff_time: u64::MAX,
            };
            let is_linearizable = linearize_by_revision(problem, &speculative.prefix_states)
                .is_some()
                || Search::new(problem, BUDGET).is_linearizable(&speculative.prefix_states)
                    == Some(true);
            if is_linearizable {
                return Ok(());
            }
            self.disable_log_hints();
        }
        let mut indeterminate = self.indeterminate_ops.clone();
        let pending = self.pending_ops.iter().map(|pending| &pending.operation);
        indeterminate.extend(
            pending.flat_map(|o| {
                Operation::indeterminate_alternatives(o.id, o.input.clone(), o.called)
            }),
        );
        let start_states: Vec<SearchState> = self
            .prefix_states
            .iter()
            .map(SearchState::with_hidden_writes)
            .collect();
        let problem = SearchProblem {
            completed_ops: &self.completed_ops,
            indeterminate_ops: &indeterminate,
            cutoff_time: u64::MAX,
        };
        let mut search = Search::new(problem, BUDGET);
        match search.is_linearizable(&start_states) {
            Some(true) => Ok(()),
            Some(false) => Err(contradiction_error(problem, &start_states, &search)),
            None => Err(CheckError::Undecided),
        }
    }

    /// Stops using the Raft log to decide which operations without a response took effect. From now on, the search
    /// tries every possibility.
    fn disable_log_hints(&mut self) {
        self.use_log_hints = false;
        self.update_hidden_writes();
    }
}

/// Keeps only the operations at `indexes`, which must be in ascending order. `None` elements are ignored.
fn retain_indexes(list: &mut Vec<Operation>, indexes: Vec<Option<usize>>) {
    let mut indexes = indexes.into_iter().flatten().peekable();
    let mut index = 0..;
    list.retain(|_| {
        let index = index.next().unwrap_or(0);
        indexes.next_if_eq(&index).is_some()
    });
}

fn contradiction_error(
    problem: SearchProblem<'_>,
    start_states: &[SearchState],
    search: &Search<'_>,
) -> CheckError {
    CheckError::Contradiction(Contradiction {
        operations: minimal_counterexample(problem, start_states, BUDGET),
        longest: search.longest_linearization(),
    })
}
