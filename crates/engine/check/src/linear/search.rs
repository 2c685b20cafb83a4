//! The backtracking search for a linearization (Wing and Gong's algorithm with Lowe's memoization).

use super::super::spec::State;
use super::Operation;
use super::bitset::BitSet;
use super::entry_list::{EntryList, EntryPair, NOT_IN_LIST};
use super::problem::SearchProblem;
use super::pruning::WritePruner;
use super::search_state::SearchState;
use super::visited::VisitedStates;
use quorum_base::SharedSort;
use rustc_hash::FxHashMap;

/// A backtracking search for a linearization of a history.
///
/// Each attempt to linearize an operation uses one step of a budget. The search methods return `None` if the budget
/// runs out.
pub(super) struct Search<'a> {
    problem: SearchProblem<'a>,
    /// The calls and returns of the completed operations, sorted by time. Those at or after
    /// [`SearchProblem::cutoff_time`] are left out.
    entries: Vec<HistoryEntry>,
    /// For each completed operation, the positions of its call and its return in `entries`.
    call_return_positions: Vec<EntryPair>,
    /// For each indeterminate operation, the index of its previous duplicate, if any. Duplicates have the same input
    /// and reply. They are interchangeable, so the search linearizes them only in call order.
    earlier_duplicates: Vec<Option<u32>>,
    pruner: WritePruner,
    /// The revision and index of each completed operation whose response has a revision, sorted by revision.
    ops_by_revision: Vec<(u64, u32)>,
    /// Whether every completed operation's response has a revision. If so, the search picks the next operation from
    /// `ops_by_revision` instead of scanning the calls in `entries`, so `entries` holds only returns.
    all_have_revisions: bool,
    visited: VisitedStates,
    /// The number of attempts to linearize an operation that the search may still make before it gives up.
    pub remaining_steps: u64,
    longest_linearization: Vec<OpIndex>,
    /// The time of the latest return that the search has reached.
    ///
    /// After a failed search, this is the time at which the history stops being linearizable, because the search can
    /// only get past a return by linearizing its operation.
    pub furthest_return_time: u64,
}

/// A call or return event in the history.
#[derive(Clone, Copy)]
struct HistoryEntry {
    time: u64,
    op_index: u32,
    is_return: bool,
}

/// An index into either the completed or the indeterminate operations of a [`SearchProblem`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum OpIndex {
    Completed(u32),
    Indeterminate(u32),
}

impl OpIndex {
    /// Removes this operation from the linearized set in `state`, when backtracking.
    fn unmark_linearized(self, state: &mut SearchState) {
        match self {
            OpIndex::Completed(index) => state.linearized.remove(index as usize),
            OpIndex::Indeterminate(index) => state.linearized_indeterminate.remove(index as usize),
        }
    }
}

/// The search's progress through the operations that it could linearize next (the *candidates*). Each variant is a
/// phase, and the phases run in the order listed.
#[derive(Clone, Copy)]
enum CandidateCursor {
    /// The first phase of choosing the next operation: looks for a legal read that leaves the model of the store
    /// unchanged.
    ///
    /// Such a read can't affect any other operation, so it is always safe to linearize next. If there is one, the other
    /// phases are skipped.
    ReadOnly {
        /// The position in `Search::entries` of the next call or return to examine.
        at: u32,
        /// Whether this phase has skipped a legal read. It skips reads that add information to the model of the store,
        /// such as a key's previously unknown version. If it has, the next phase tries the reads again.
        skipped_legal_read: bool,
    },
    /// The second phase of choosing the next operation: tries the operations known to have taken effect.
    Completed {
        /// The next position to examine: in `Search::ops_by_revision` if all operations have revisions, otherwise in
        /// `Search::entries`.
        at: u32,
        /// Whether to try reads as well as writes. It is `false` if the `ReadOnly` phase has already ruled out every
        /// read.
        include_reads: bool,
    },
    /// The last phase of choosing the next operation: tries the operations that may or may not have taken effect.
    Indeterminate {
        /// The index of the next indeterminate operation to examine.
        index: u32,
        /// The earliest return time of the completed operations that aren't linearized yet. An operation called after
        /// that time can't be linearized next.
        called_before: u64,
    },
    /// The end: no other operation is worth trying next, so the search backtracks.
    Exhausted,
}

/// An entry on the backtracking stack: a linearized operation, and the state needed to undo it.
struct BacktrackFrame {
    op: OpIndex,
    previous_model: State,
    min_revision_index: usize,
    resume_cursor: CandidateCursor,
}

/// A read-only view of the search's progress, used to choose the next operation to linearize.
struct SearchPosition<'s> {
    remaining_entries: &'s EntryList,
    state: &'s SearchState,
    /// The position in `Search::ops_by_revision` of the first operation that isn't linearized yet.
    min_revision_index: usize,
    /// The most recently linearized operation, if any.
    last_linearized: Option<OpIndex>,
}

impl<'a> Search<'a> {
    /// Creates a search that may make at most `budget` attempts to linearize an operation.
    pub(crate) fn new(problem: SearchProblem<'a>, budget: u64) -> Search<'a> {
        let all_have_revisions = problem
            .completed_ops
            .iter()
            .all(|o| o.reply.revision.is_some());
        let mut entries = Vec::with_capacity(problem.completed_ops.len() * 2);
        for (index, operation) in (0..).zip(problem.completed_ops) {
            let mut add = |time, is_return| {
                if time < problem.cutoff_time && (is_return || !all_have_revisions) {
                    entries.push(HistoryEntry {
                        time,
                        op_index: index,
                        is_return,
                    });
                }
            };
            add(operation.called, false);
            add(operation.returned.unwrap_or(u64::MAX), true);
        }
        entries.sort_unstable_by_key(|entry| entry.time);
        let mut positions = vec![
            EntryPair {
                call: NOT_IN_LIST,
                ret: NOT_IN_LIST
            };
            problem.completed_ops.len()
        ];
        for (at, entry) in (0..).zip(&entries) {
            let pair = &mut positions[entry.op_index as usize];
            if entry.is_return {
                pair.ret = at;
            } else {
                pair.call = at;
            }
        }
        let with_revision = (0..)
            .zip(problem.completed_ops)
            .filter_map(|(index, operation)| {
                let called = operation.called < problem.cutoff_time;
                Some((operation.reply.revision.filter(|_| called)?, index))
            });
        let mut by_revision: Vec<(u64, u32)> = with_revision.collect();
        by_revision.shared_sort();
        Search {
            problem,
            ops_by_revision: by_revision,
            all_have_revisions,
            entries,
            call_return_positions: positions,
            earlier_duplicates: find_earlier_duplicates(problem.indeterminate_ops),
            pruner: WritePruner::new(problem),
            visited: VisitedStates::default(),
            remaining_steps: budget,
            longest_linearization: Vec::new(),
            furthest_return_time: 0,
        }
    }

    /// Returns whether the history can be linearized from any of `start_states`, or `None` if the budget runs out.
    pub(crate) fn is_linearizable(&mut self, start_states: &[SearchState]) -> Option<bool> {
        let mut found = false;
        for state in start_states {
            self.run(state, &mut |_| {
                found = true;
                false
            })?;
            if found {
                break;
            }
        }
        Some(found)
    }

    /// Returns the end states of all linearizations from any of `start_states`, or `None` if the budget runs out.
    pub(crate) fn all_end_states(
        &mut self,
        start_states: &[SearchState],
    ) -> Option<Vec<SearchState>> {
        let mut ends: Vec<SearchState> = Vec::new();
        for state in start_states {
            self.run(state, &mut |end| {
                ends.push(end.clone());
                true
            })?;
        }
        // Drop each end state that was also reached with a strict subset of its indeterminate operations.
        let all = ends.clone();
        ends.retain(|end| {
            let dominates = |other: &SearchState| {
                other != end
                    && other
                        .linearized_indeterminate
                        .is_subset(&end.linearized_indeterminate)
                    && other.linearized == end.linearized
                    && other.model == end.model
            };
            !all.iter().any(dominates)
        });
        Some(ends)
    }

    /// Returns the operation IDs, in order, of the longest legal sequence that the search built before it backtracked.
    pub(crate) fn longest_linearization(&self) -> Vec<u64> {
        let id = |op: &OpIndex| self.operation(*op).id;
        self.longest_linearization.iter().map(id).collect()
    }

    fn operation(&self, op: OpIndex) -> &'a Operation {
        match op {
            OpIndex::Completed(index) => &self.problem.completed_ops[index as usize],
            OpIndex::Indeterminate(index) => &self.problem.indeterminate_ops[index as usize],
        }
    }

    /// Searches depth-first for linearizations from `start`. Returns `None` if the budget runs out.
    ///
    /// Calls `on_end_state` for each complete linearization, and stops if it returns `false`.
    fn run(
        &mut self,
        start: &SearchState,
        on_end_state: &mut dyn FnMut(&SearchState) -> bool,
    ) -> Option<()> {
        let mut list = EntryList::new(self.entries.len());
        let mut state = start.clone();
        let mut remaining_returns = self.entries.iter().filter(|entry| entry.is_return).count();
        for (operation, index) in self.call_return_positions.iter().enumerate() {
            if state.linearized.contains(operation) {
                remaining_returns -= list.lift(*index);
            }
        }
        let mut stack: Vec<BacktrackFrame> = Vec::new();
        let mut min_revision_index = self.next_min_revision_index(0, &state.linearized);
        let mut cursor = self.initial_cursor(&list, min_revision_index);
        loop {
            let next = match remaining_returns {
                0 if !on_end_state(&state) => return Some(()),
                0 => None,
                _ => {
                    let position = SearchPosition {
                        remaining_entries: &list,
                        state: &state,
                        min_revision_index,
                        last_linearized: stack.last().map(|frame| frame.op),
                    };
                    self.next_candidate(&position, &mut cursor)
                }
            };
            let Some(op) = next else {
                // No candidate remains, or the linearization is complete: backtrack.
                if stack.len() > self.longest_linearization.len() {
                    self.longest_linearization = stack.iter().map(|frame| frame.op).collect();
                }
                let Some(frame) = stack.pop() else {
                    return Some(());
                };
                frame.op.unmark_linearized(&mut state);
                if let OpIndex::Completed(index) = frame.op {
                    remaining_returns += list.unlift(self.call_return_positions[index as usize]);
                }
                (state.model, cursor, min_revision_index) = (
                    frame.previous_model,
                    frame.resume_cursor,
                    frame.min_revision_index,
                );
                if matches!(cursor, CandidateCursor::Indeterminate { .. }) {
                    self.collect_candidate_reads(&list, &state.linearized, min_revision_index);
                }
                continue;
            };
            self.remaining_steps = self.remaining_steps.checked_sub(1)?;
            let operation = self.operation(op);
            // Revisions never decrease, so operations with a lower revision must be linearized first.
            let min_revision = self
                .ops_by_revision
                .get(min_revision_index)
                .map(|(revision, _)| *revision);
            if operation.reply.revision.is_some() && operation.reply.revision > min_revision {
                continue;
            }
            let Some(after) = state.model.step(&operation.input, &operation.reply) else {
                continue;
            };
            // A read that leaves the model unchanged can safely go first: any operation that could precede it can also
            // follow it.
            let is_noop_read =
                operation.returned.is_some() && operation.is_read_only() && after == state.model;
            if let CandidateCursor::ReadOnly {
                skipped_legal_read, ..
            } = &mut cursor
                && !is_noop_read
            {
                *skipped_legal_read = true;
                continue;
            }
            match op {
                OpIndex::Completed(index) => state.linearized.insert(index as usize),
                OpIndex::Indeterminate(index) => {
                    state.linearized_indeterminate.insert(index as usize)
                }
            }
            if !self
                .visited
                .insert(&after, &state.linearized, &state.linearized_indeterminate)
            {
                op.unmark_linearized(&mut state);
                if is_noop_read {
                    // Every continuation was already explored from the visited state.
                    cursor = CandidateCursor::Exhausted;
                }
                continue;
            }
            if let OpIndex::Completed(index) = op {
                remaining_returns -= list.lift(self.call_return_positions[index as usize]);
            }
            stack.push(BacktrackFrame {
                op,
                min_revision_index,
                previous_model: std::mem::replace(&mut state.model, after),
                resume_cursor: if is_noop_read {
                    CandidateCursor::Exhausted
                } else {
                    cursor
                },
            });
            min_revision_index =
                self.next_min_revision_index(min_revision_index, &state.linearized);
            cursor = self.initial_cursor(&list, min_revision_index);
        }
    }

    /// Returns the first position in `ops_by_revision`, at or after `from`, whose operation isn't linearized yet.
    fn next_min_revision_index(&self, from: usize, linearized: &BitSet) -> usize {
        let rest = self.ops_by_revision[from..].iter();
        from + rest
            .take_while(|(_, index)| linearized.contains(*index as usize))
            .count()
    }

    /// Returns a new cursor over the operations that could be linearized next.
    fn initial_cursor(&self, list: &EntryList, min_revision_index: usize) -> CandidateCursor {
        if self.all_have_revisions {
            CandidateCursor::Completed {
                at: min_revision_index as u32,
                include_reads: true,
            }
        } else {
            CandidateCursor::ReadOnly {
                at: list.first(),
                skipped_legal_read: false,
            }
        }
    }

    /// Advances `cursor` and returns the next operation to try to linearize. Operations known to have taken effect come
    /// before those whose outcome is unknown.
    fn next_candidate(
        &mut self,
        position: &SearchPosition<'_>,
        cursor: &mut CandidateCursor,
    ) -> Option<OpIndex> {
        loop {
            match *cursor {
                CandidateCursor::ReadOnly {
                    at,
                    skipped_legal_read,
                } => match self.call_at(at) {
                    Some(operation) => {
                        *cursor = CandidateCursor::ReadOnly {
                            at: position.remaining_entries.next(at),
                            skipped_legal_read,
                        };
                        if self.problem.completed_ops[operation as usize].is_read_only() {
                            return Some(OpIndex::Completed(operation));
                        }
                    }
                    None => {
                        *cursor = CandidateCursor::Completed {
                            at: position.remaining_entries.first(),
                            include_reads: skipped_legal_read,
                        }
                    }
                },
                CandidateCursor::Completed { at, include_reads } => {
                    let (next, operation) =
                        self.next_completed_candidate(position, at, include_reads)?;
                    *cursor = next;
                    if let Some(operation) = operation {
                        return Some(OpIndex::Completed(operation));
                    }
                    self.collect_candidate_reads(
                        position.remaining_entries,
                        &position.state.linearized,
                        position.min_revision_index,
                    );
                }
                CandidateCursor::Exhausted => return None,
                CandidateCursor::Indeterminate {
                    index,
                    called_before,
                } => {
                    let operation = self.problem.indeterminate_ops.get(index as usize)?;
                    *cursor = CandidateCursor::Indeterminate {
                        index: index + 1,
                        called_before,
                    };
                    let called = operation.called < called_before;
                    if called && self.is_worth_trying(position, index, operation) {
                        return Some(OpIndex::Indeterminate(index));
                    }
                }
            }
        }
    }

    /// Returns the operation index of the history entry at position `at`, if that entry is a call.
    fn call_at(&self, at: u32) -> Option<u32> {
        let entry = self.entries.get(at as usize)?;
        (!entry.is_return).then_some(entry.op_index)
    }

    /// Finds the next completed operation to try to linearize, scanning from position `at`. Returns:
    ///
    /// - `Some((cursor, Some(index)))` with that operation's index, and a cursor that resumes after it.
    /// - `Some((cursor, None))` if all have been tried. `cursor` then points to the indeterminate operations.
    /// - `None` if every operation that returned before [`SearchProblem::cutoff_time`] is already linearized.
    fn next_completed_candidate(
        &mut self,
        position: &SearchPosition<'_>,
        mut at: u32,
        include_reads: bool,
    ) -> Option<(CandidateCursor, Option<u32>)> {
        let at = if self.all_have_revisions {
            let first = position.remaining_entries.first();
            let returned = self.entries.get(first as usize)?.time;
            let next = self
                .min_revision_candidates(
                    &position.state.linearized,
                    position.min_revision_index,
                    at as usize,
                    returned,
                )
                .next();
            if let Some((at, index)) = next {
                return Some((
                    CandidateCursor::Completed {
                        at: at as u32 + 1,
                        include_reads,
                    },
                    Some(index),
                ));
            }
            first
        } else {
            while let Some(operation) = self.call_at(at) {
                let next = position.remaining_entries.next(at);
                if include_reads || !self.problem.completed_ops[operation as usize].is_read_only() {
                    return Some((
                        CandidateCursor::Completed {
                            at: next,
                            include_reads,
                        },
                        Some(operation),
                    ));
                }
                at = next;
            }
            at
        };
        let returned = self.entries[at as usize].time;
        self.furthest_return_time = self.furthest_return_time.max(returned);
        Some((
            CandidateCursor::Indeterminate {
                index: 0,
                called_before: returned,
            },
            None,
        ))
    }

    /// Returns the completed operations that could be linearized next, for a history in which every response has a
    /// revision. Each item is a position in `ops_by_revision` (`from` or later) and the operation's index.
    ///
    /// An operation qualifies if:
    ///
    /// - it isn't linearized yet,
    /// - it has the lowest revision among the remaining operations, and
    /// - it was called before `returned`, the earliest return time of the remaining operations.
    fn min_revision_candidates<'s>(
        &'s self,
        linearized: &'s BitSet,
        min_revision_index: usize,
        from: usize,
        returned: u64,
    ) -> impl Iterator<Item = (usize, u32)> + 's {
        let revision = self
            .ops_by_revision
            .get(min_revision_index)
            .map(|(revision, _)| *revision);
        let rest = self.ops_by_revision.iter().enumerate().skip(from);
        let same = rest.take_while(move |(_, (other, _))| Some(*other) == revision);
        let candidates = same.map(|(at, (_, index))| (at, *index));
        candidates.filter(move |(_, index)| {
            let called = self.problem.completed_ops[*index as usize].called;
            !linearized.contains(*index as usize) && called < returned
        })
    }

    /// Finds the completed operations that could be linearized next, and stores the value that each needs to read in
    /// `self.pruner.candidate_reads`.
    ///
    /// The [`WritePruner`] uses these values to skip indeterminate writes that nothing would read.
    fn collect_candidate_reads(
        &mut self,
        list: &EntryList,
        linearized: &BitSet,
        min_revision_index: usize,
    ) {
        if !self.pruner.can_prune() {
            return;
        }
        let mut reads = std::mem::take(&mut self.pruner.candidate_reads);
        reads.clear();
        let mut at = list.first();
        if self.all_have_revisions {
            let returned = self.entries.get(at as usize).map_or(0, |entry| entry.time);
            let eligible = self.min_revision_candidates(
                linearized,
                min_revision_index,
                min_revision_index,
                returned,
            );
            reads.extend(eligible.map(|(_, index)| self.pruner.completed_reads[index as usize]));
        } else {
            let is_call = |entry: &&HistoryEntry| !entry.is_return;
            while let Some(entry) = self.entries.get(at as usize).filter(is_call) {
                reads.push(self.pruner.completed_reads[entry.op_index as usize]);
                at = list.next(at);
            }
        }
        self.pruner.candidate_reads = reads;
    }

    /// Returns whether to try the indeterminate `operation`, at `index`, as the next one to linearize.
    ///
    /// The operation is skipped if:
    ///
    /// - it is already linearized,
    /// - no operation would read its value,
    /// - an identical operation was called earlier and isn't linearized yet, or
    /// - it would overwrite an indeterminate write that nothing has read.
    fn is_worth_trying(
        &self,
        position: &SearchPosition<'_>,
        index: u32,
        operation: &Operation,
    ) -> bool {
        let used = &position.state.linearized_indeterminate;
        if used.contains(index as usize) || !self.pruner.may_be_read(index) {
            return false;
        }
        // Identical operations are interchangeable, so use them only in call order.
        let duplicate = self.earlier_duplicates[index as usize];
        if duplicate.is_some_and(|duplicate| !used.contains(duplicate as usize)) {
            return false;
        }
        // Skip a blind write directly after an indeterminate blind write to the same key: no operation would have read
        // the first write.
        let unread_key = match position.last_linearized {
            Some(OpIndex::Indeterminate(last)) => self.problem.indeterminate_ops[last as usize]
                .input
                .blind_write_key(),
            _ => None,
        };
        unread_key.is_none() || unread_key != operation.input.blind_write_key()
    }
}

/// Returns, for each operation, the index of the last operation called before it with the same input and reply.
fn find_earlier_duplicates(operations: &[Operation]) -> Vec<Option<u32>> {
    let mut duplicates = vec![None; operations.len()];
    let mut order: Vec<u32> = (0..).take(operations.len()).collect();
    order.shared_sort_by_key(|index| operations[*index as usize].called);
    let mut last = FxHashMap::default();
    for index in order {
        let operation = &operations[index as usize];
        duplicates[index as usize] = last.insert((&operation.input, &operation.reply), index);
    }
    duplicates
}
