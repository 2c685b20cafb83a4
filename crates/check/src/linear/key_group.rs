//! The history of some keys while a run goes on.

use super::super::spec::{Input, Output, Reply};
use super::Operation;
use super::fast_path::linearize_by_revision;
use super::problem::SearchProblem;
use super::search::Search;
use super::search_state::SearchState;
use super::shrink::minimal_counterexample;
use super::verdict::{BUDGET, Contradiction};
use quorum_base::SharedSort;

/// Up to this many unsettled answers, the history is checked at every answer.
const EAGER_CHECK_LIMIT: usize = 4;

/// Why the history of some keys is not checked any more.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(in super::super) enum CheckError {
    /// The history is not linearizable.
    Contradiction(Contradiction),
    /// It takes too many steps to decide that.
    Undecided,
}

/// The operations on keys that must be judged together, and every way to put them in order so far.
///
/// Operations that were answered before the earliest open call are settled: whatever the open ones
/// turn out to be, they come later. The settled ones are forgotten, and only the configurations are
/// kept that may be their result.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct KeyGroupHistory {
    prefix_states: Vec<SearchState>,
    /// Answered but not settled, in the order of their calls.
    completed_ops: Vec<Operation>,
    /// Ended without an answer; they may have taken place, or may do so yet.
    indeterminate_ops: Vec<Operation>,
    /// Waiting for an answer, in the order of their calls.
    #[expect(clippy::vec_box, reason = "those behind one that is answered move up")]
    pending_ops: Vec<Box<PendingOperation>>,
    /// The number of unsettled answers at the last check.
    completed_at_last_check: usize,
    /// Whether the history is not checked any more.
    checking_abandoned: bool,
    /// Whether the log is trusted to say which of the operations without an answer have taken place
    /// (see [`KeyGroupHistory::on_log_outcome`]). If no order fits what it says, all possibilities are tried from
    /// then on.
    use_log_hints: bool,
}

#[derive(Clone, Debug)]
struct PendingOperation {
    /// Without an answer.
    operation: Operation,
    log_outcome: Option<LogOutcome>,
}

/// The outcome of an operation, according to the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in super::super) enum LogOutcome {
    /// The operation was refused, or had nothing to change.
    NoEffect,
    /// The operation has created this revision. For a transaction, also whether its comparisons
    /// held.
    CreatedRevision(u64, Option<bool>),
}

impl PendingOperation {
    /// The operation as one that has taken place, if the log says so.
    fn to_applied_operation(&self) -> Option<Operation> {
        with_log_outcome(self.operation.clone(), self.log_outcome?)
    }
}

fn with_log_outcome(operation: Operation, outcome: LogOutcome) -> Option<Operation> {
    let LogOutcome::CreatedRevision(revision, succeeded) = outcome else {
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
    /// An empty history. `by_log` says that the log will tell what has taken place.
    pub fn new(use_log_hints: bool) -> KeyGroupHistory {
        KeyGroupHistory {
            prefix_states: vec![SearchState::default()],
            use_log_hints,
            ..KeyGroupHistory::default()
        }
    }

    /// Notes the outcome of an operation according to the log. Operations without an answer make
    /// the search long, and the log knows which of them have taken place, and when: an order that
    /// fits it is as good as any other. The log only suggests an order. Whether that fits the
    /// answers is checked here.
    pub fn on_log_outcome(&mut self, id: u64, outcome: LogOutcome) {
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

    /// Returns whether the outcome of the operation is unknown.
    pub fn is_indeterminate(&self, id: u64) -> bool {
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

    /// Called when a client sends a request. `called` is later than every time before.
    pub fn on_invoke(&mut self, id: u64, input: Input, called: u64) {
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

    /// Called when a client gets an answer. Checks the history.
    pub fn on_response(&mut self, id: u64, reply: Reply, returned: u64) -> Result<(), CheckError> {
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

    /// Called when an operation has ended without an answer. `never` says that it certainly did
    /// nothing, and never will.
    pub fn on_failure(&mut self, id: u64, definite_failure: bool) -> Result<(), CheckError> {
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
                    .extend(Operation::indeterminate(id, input, called));
                self.update_hidden_writes();
            }
        }
        self.check()
    }

    /// Merges another group into this one: from now on, the keys of both are judged together.
    pub fn merge(&mut self, other: &KeyGroupHistory) -> Result<(), CheckError> {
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
        let closed = self.pending_ops.remove(index);
        if self.pending_ops.is_empty() {
            self.pending_ops = Vec::new();
        }
        Some(closed)
    }

    /// Adapts the configurations when an operation was put into the list of answered ones, before
    /// others.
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

    /// While there are unknown writes, nobody can count versions.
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

    /// Settles what can be settled, and checks that the rest is possible so far.
    fn check(&mut self) -> Result<(), CheckError> {
        let result = self.fold_stable_prefix().and_then(|()| self.check_suffix());
        if result.is_err() {
            self.abandon_checking();
        }
        result
    }

    fn fold_stable_prefix(&mut self) -> Result<(), CheckError> {
        let oldest = self.pending_ops.first();
        let until = oldest.map_or(u64::MAX, |pending| pending.operation.called);
        let is_due = |o: &Operation| o.returned.is_some_and(|returned| returned < until);
        let (due, completed) = (
            self.completed_ops.iter().filter(|o| is_due(o)).count(),
            self.completed_ops.len(),
        );
        // While much is open, at least half of the answers must be due: so the work for each stays
        // the same.
        if due == 0 || (completed > EAGER_CHECK_LIMIT && due * 2 < completed) {
            return Ok(());
        }
        let problem = SearchProblem {
            completed_ops: &self.completed_ops,
            indeterminate_ops: if self.use_log_hints {
                &[]
            } else {
                &self.indeterminate_ops
            },
            cutoff_time: until,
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
            is_due(operation) || (operation.returned.is_none() && done())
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
            // Copies of the run hold a group for each key, and most have nothing under way. So the
            // memory is released.
            self.completed_ops = Vec::new();
        }
        retain_indexes(&mut self.indeterminate_ops, kept_indeterminate);
        self.update_hidden_writes();
        Ok(())
    }

    /// Checks that there is an order of everything that was answered, whatever the open operations
    /// turn out to be. While much is open, this is done only when there is twice as much as last
    /// time: then a contradiction is found later, but the work for each answer stays the same.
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
            // What the log does not know has not taken place yet.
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
            pending.flat_map(|o| Operation::indeterminate(o.id, o.input.clone(), o.called)),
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

    /// No order fits what the log says: from now on, all others are tried.
    fn disable_log_hints(&mut self) {
        self.use_log_hints = false;
        self.update_hidden_writes();
    }
}

/// Keeps only the operations at these places, which must be in ascending order.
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
