//! Checks that the version of each versioned register increases by exactly one with each write.
//!
//! A versioned register is a key whose responses include its version: the number of writes to it so far. The
//! linearizability search verifies that versions are in order, but lets them skip numbers. This module checks those
//! gaps. If acknowledged writes created versions 1 and 3, then version 2 must come from an indeterminate write (one
//! whose outcome is unknown).

use super::events::{History, possible_writes};
use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Input, Output, Target};
use std::collections::{BTreeMap, BTreeSet};

/// The result of checking a register's versions for gaps. The version counts the writes to the register, so every
/// version (1, 2, 3 and so on) needs a write that created it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum VersionCheck {
    /// Every version of the register has a write that could have created it: either an acknowledged write, or one whose
    /// outcome is unknown.
    Consistent,
    /// A response shows that the register reached a version, but no write invoked before that response could have
    /// created it.
    Inconsistent(VersionGap),
    /// Some responses omit the register's version, so the check could not run.
    ResponsesOmitVersion,
    /// The check gave up, because matching writes to versions took more search steps than `--budget` allows.
    BudgetExhausted,
}

/// A version of a register that must have existed, although no acknowledged write created it. For example, a read
/// returned version 3, but the acknowledged writes created only versions 1 and 2.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) struct VersionGap {
    pub version: u64,
    /// The ID of an operation that proves that `version` existed, because it returned that version or a later one.
    pub operation: u64,
}

/// The value of a register, or `None` if its key does not exist.
type RegisterValue<'a> = Option<&'a Bytes>;

/// A write or compare-and-swap on a register.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct RegisterWrite<'a> {
    /// The value that a compare-and-swap expects, or `None` for an unconditional write. `Some(None)` expects that the
    /// key does not exist.
    from: Option<RegisterValue<'a>>,
    to: &'a Bytes,
}

/// An operation and the time at which it completed. Completions sort by time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Completion {
    time: u64,
    /// The ID of the completed operation.
    operation: u64,
}

/// A state of the search that assigns a write to each version of a register, in order.
///
/// It holds the version and value reached so far. It also tracks which writes with an unknown outcome are already
/// assigned, because each can create only one version.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct SearchState<'a> {
    version: u64,
    value: RegisterValue<'a>,
    /// The number of writes that the search has already assigned from each group of identical writes in
    /// `RegisterHistory::indeterminate_write_invocation_times`. The search takes a group's writes in invocation order, so the count
    /// also says which ones are taken.
    assigned_count_by_write_group: Vec<u32>,
}

fn to_register_write(input: &Input) -> Option<RegisterWrite<'_>> {
    let from = match input {
        Input::Txn { compare, .. } => Some(match &compare.first()?.target {
            Target::Value(value) => Some(value),
            _ => None,
        }),
        _ => None,
    };
    let to = possible_writes(input).first()?.1;
    Some(RegisterWrite { from, to })
}

/// Checks each key in `History::versioned_keys` for skipped versions, and returns one result per key. A key's version
/// counts its writes, so every version (1, 2, 3 and so on) needs a write that could have created it.
///
/// `budget` limits the search steps for each key. The history must already have passed the linearizability search.
pub(super) fn check_versions(history: &History, budget: u64) -> Vec<(&Bytes, VersionCheck)> {
    let keys = history.versioned_keys.iter();
    let mut registers: BTreeMap<&Bytes, Vec<&Operation>> =
        keys.map(|key| (key, Vec::new())).collect();
    for operation in history
        .operations
        .iter()
        .filter(|o| o.id < history.invocation_count())
    {
        if let Some(span) = operation.input.spans().first()
            && let Some(operations) = registers.get_mut(&span.start)
        {
            operations.push(operation);
        }
    }
    let results = registers.into_iter().map(|(key, operations)| {
        let check = |register: RegisterHistory<'_>| {
            register.check_version_gaps(history.initial_values.get(key), budget)
        };
        (
            key,
            RegisterHistory::from_operations(&operations)
                .map_or(VersionCheck::ResponsesOmitVersion, check),
        )
    });
    results.collect()
}

/// The writes and reads of one register, arranged by the version that they created or returned.
#[derive(Default)]
struct RegisterHistory<'a> {
    /// The value that each acknowledged write wrote, keyed by the version that it created.
    written_by_version: BTreeMap<u64, &'a Bytes>,
    /// The values that clients saw in the register, keyed by version. A read sees the version that it returns, and a
    /// successful compare-and-swap sees the version that it replaces.
    observed_by_version: BTreeMap<u64, &'a Bytes>,
    /// For each version that a response returned, the earliest completion that returned this version or a later one.
    /// The version must have been written by then.
    deadline_by_version: BTreeMap<u64, Completion>,
    /// The invocation times of the writes whose outcome is unknown. Writes with the same expected value and the same
    /// new value form one group.
    indeterminate_write_invocation_times: BTreeMap<RegisterWrite<'a>, Vec<u64>>,
}

impl<'a> RegisterHistory<'a> {
    /// Arranges the operations on one register by the version that they created or returned. Returns `None` if any
    /// response has no version.
    fn from_operations(operations: &[&'a Operation]) -> Option<RegisterHistory<'a>> {
        let mut register = RegisterHistory::default();
        for operation in operations {
            let write = to_register_write(&operation.input);
            let Some(returned) = operation.returned else {
                register
                    .indeterminate_write_invocation_times
                    .entry(write?)
                    .or_default()
                    .push(operation.called);
                continue;
            };
            let version = operation.reply.revision?;
            let completion = Completion {
                time: returned,
                operation: operation.id,
            };
            let deadline = register
                .deadline_by_version
                .entry(version)
                .or_insert(completion);
            *deadline = completion.min(*deadline);
            if let Some(RegisterWrite { from, to }) = write {
                register.written_by_version.insert(version, to);
                register
                    .observed_by_version
                    .extend(version.checked_sub(1).zip(from.flatten()));
            } else if let Some(Output::Got { records, .. }) = &operation.reply.output {
                let value = records
                    .first()
                    .and_then(|(_, record)| record.value.as_ref());
                register
                    .observed_by_version
                    .extend(value.map(|value| (version, value)));
            }
        }
        let mut first = Completion {
            time: u64::MAX,
            operation: 0,
        };
        for deadline in register.deadline_by_version.values_mut().rev() {
            first = first.min(*deadline);
            *deadline = first;
        }
        Some(register)
    }

    fn matches_observed(&self, version: u64, value: &Bytes) -> bool {
        self.observed_by_version
            .get(&version)
            .is_none_or(|found| *found == value)
    }

    /// Returns the versions that the register may have had before the first operation.
    ///
    /// `initial` is the register's value at that time. If it is `None`, the register did not exist, so its version was
    /// 0. Otherwise, an unknown number of writes came before the history, so several versions may be possible.
    fn possible_initial_versions(&self, initial: RegisterValue<'_>) -> Vec<u64> {
        let (Some(value), Some(first)) = (initial, self.deadline_by_version.keys().next()) else {
            return vec![0];
        };
        let last = first.saturating_sub(self.written_by_version.contains_key(first).into());
        let writes: usize = self
            .indeterminate_write_invocation_times
            .values()
            .map(Vec::len)
            .sum();
        let all = last.saturating_sub(writes as u64).max(1)..=last;
        all.filter(|version| self.matches_observed(*version, value))
            .collect()
    }

    /// Checks that writes with an unknown outcome can fill the gaps: the versions that no acknowledged write created.
    ///
    /// The search is depth-first and takes at most `budget` steps. `initial` is the register's value before the first
    /// operation.
    fn check_version_gaps(&self, initial: RegisterValue<'a>, mut budget: u64) -> VersionCheck {
        let none_used = vec![0_u32; self.indeterminate_write_invocation_times.len()];
        let initial_versions = self.possible_initial_versions(initial).into_iter();
        let mut stack: Vec<_> = initial_versions
            .map(|version| SearchState {
                version,
                value: initial,
                assigned_count_by_write_group: none_used.clone(),
            })
            .collect();
        let mut visited = BTreeSet::new();
        let mut furthest = VersionGap::default();
        while let Some(SearchState {
            mut version,
            mut value,
            assigned_count_by_write_group: used,
        }) = stack.pop()
        {
            while let Some(written_value) = self.written_by_version.get(&(version + 1)) {
                (version, value) = (version + 1, Some(*written_value));
            }
            let next = version + 1;
            let Some((_, deadline)) = self.deadline_by_version.range(next..).next() else {
                return VersionCheck::Consistent;
            };
            furthest = furthest.max(VersionGap {
                version: next,
                operation: deadline.operation,
            });
            for (group, (RegisterWrite { from, to }, invocation_times)) in
                self.indeterminate_write_invocation_times.iter().enumerate()
            {
                let is_invoked_in_time = invocation_times
                    .get(used[group] as usize)
                    .is_some_and(|at| *at < deadline.time);
                if !is_invoked_in_time
                    || from.is_some_and(|from| from != value)
                    || !self.matches_observed(next, to)
                {
                    continue;
                }
                // A large state costs several steps, so that the budget also bounds memory use.
                let Some(remaining) = budget.checked_sub(1 + used.len() as u64 / 4) else {
                    return VersionCheck::BudgetExhausted;
                };
                budget = remaining;
                let mut state = SearchState {
                    version: next,
                    value: Some(*to),
                    assigned_count_by_write_group: used.clone(),
                };
                state.assigned_count_by_write_group[group] += 1;
                if visited.insert(state.clone()) {
                    stack.push(state);
                }
            }
        }
        VersionCheck::Inconsistent(furthest)
    }
}
