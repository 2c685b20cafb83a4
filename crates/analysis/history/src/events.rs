//! Builds a history by pairing each invocation event with its completion.

use super::plural::count_of;
use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Compare, Input, ObservedRecord, Output, Relation, Reply, Span, Target};
use std::collections::{BTreeMap, BTreeSet};

/// An error in a history file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ParseError {
    /// The number of the offending line, starting at 1.
    pub line: usize,
    /// A description of the problem and how to fix it.
    pub message: String,
}

impl ParseError {
    pub(super) fn new(line: usize, message: impl Into<String>) -> ParseError {
        let message = message.into();
        ParseError { line, message }
    }
}

/// The invocation of an operation by a client process.
#[derive(Clone, Debug)]
pub(super) struct Invocation {
    pub input: Input,
    /// The invocation as it appears in reports, such as `write x 3`.
    pub description: String,
}

/// A parsed history: the clients' operations, with their line numbers in the file.
#[derive(Debug, Default)]
pub struct History {
    /// The operations to check, in invocation order. Two kinds are left out because they changed nothing and returned
    /// nothing: operations that failed, and reads whose outcome is unknown.
    pub(super) operations: Vec<Operation>,
    /// The operations that completed with `fail`, and so are known not to have taken effect.
    pub(super) failed_operations: Vec<Operation>,
    /// The line numbers and descriptions of all invoked operations, indexed by operation ID.
    sources: Vec<OperationLabel>,
    /// The value of each key that exists before the first operation.
    pub(super) initial_values: BTreeMap<Bytes, Bytes>,
    /// The keys whose responses include the key's version (the number of writes to it so far), as in Jepsen's etcd
    /// register test. For these keys, `Reply::revision` holds that version.
    pub(super) versioned_keys: BTreeSet<Bytes>,
}

/// The data needed to print an operation: its process, and its invocation and completion events.
#[derive(Debug)]
struct OperationLabel {
    process: String,
    invocation: EventLabel,
    completion: Option<EventLabel>,
}

/// An event's line number in the history file, and the text that reports print for it, such as `write x 3`.
#[derive(Debug)]
struct EventLabel {
    line: usize,
    description: String,
}

/// An operation that has been invoked but has not completed yet.
#[derive(Debug)]
pub(super) struct PendingOperation {
    /// The operation's position in invocation order, starting at 0.
    pub id: usize,
    pub input: Input,
}

/// A builder that assembles a [`History`] from invocation and completion events, in file order.
#[derive(Debug, Default)]
pub(super) struct HistoryBuilder {
    /// The operations in invocation order, indexed by ID. A failed operation is replaced by `None`.
    operations: Vec<Option<Operation>>,
    failed_operations: Vec<Operation>,
    sources: Vec<OperationLabel>,
    /// The pending operation of each process that has one.
    pending_by_process: BTreeMap<String, PendingOperation>,
    event_count: u64,
}

impl HistoryBuilder {
    /// Records an invocation. Fails if the process already has a pending operation.
    pub(crate) fn record_invoke(
        &mut self,
        line: usize,
        process: String,
        invocation: Invocation,
    ) -> Result<(), ParseError> {
        if let Some(pending) = self.pending_by_process.get(&process) {
            let message = format!(
                "process {process} has a pending invocation on line {}; a process can run only one \
                 operation at a time",
                self.sources[pending.id].invocation.line
            );
            return Err(ParseError::new(line, message));
        }
        let id = self.operations.len();
        let called = self.next_timestamp();
        self.operations.push(Some(Operation {
            id: id as u64,
            input: invocation.input.clone(),
            reply: Reply::default(),
            called,
            returned: None,
        }));
        self.sources.push(OperationLabel {
            process: process.clone(),
            invocation: EventLabel {
                line,
                description: invocation.description,
            },
            completion: None,
        });
        self.pending_by_process.insert(
            process,
            PendingOperation {
                id,
                input: invocation.input,
            },
        );
        Ok(())
    }

    /// Removes and returns the pending operation of `process`. Fails if there is none.
    pub(crate) fn take_pending(
        &mut self,
        line: usize,
        process: &str,
    ) -> Result<PendingOperation, ParseError> {
        let message = "has no pending invocation; add an invoke before this line";
        let pending = self.pending_by_process.remove(process);
        pending.ok_or_else(|| ParseError::new(line, format!("process {process} {message}")))
    }

    /// Records the successful completion (`ok`) of an operation. `operation` is the ID that `take_pending` returned,
    /// and `description` is the result as it appears in reports.
    pub(crate) fn record_ok(
        &mut self,
        line: usize,
        operation: usize,
        reply: Reply,
        description: String,
    ) {
        let returned = Some(self.next_timestamp());
        if let Some(operation) = &mut self.operations[operation] {
            (operation.reply, operation.returned) = (reply, returned);
        }
        self.sources[operation].completion = Some(EventLabel { line, description });
    }

    /// Completes the pending operation of `process` as failed (`fail`): the operation did not take effect.
    pub(crate) fn record_fail(&mut self, line: usize, process: &str) -> Result<(), ParseError> {
        let operation = self.take_pending(line, process)?.id;
        self.failed_operations
            .extend(self.operations[operation].take());
        Ok(())
    }

    /// Completes the pending operation of `process` as indeterminate (`info`): the operation may or may not have taken
    /// effect.
    pub(crate) fn record_indeterminate(
        &mut self,
        line: usize,
        process: &str,
    ) -> Result<(), ParseError> {
        let operation = self.take_pending(line, process)?.id;
        self.sources[operation].completion = Some(EventLabel {
            line,
            description: "unknown outcome".to_owned(),
        });
        Ok(())
    }

    /// Returns the finished history. Operations that are still pending are treated as indeterminate: they may or may
    /// not have taken effect.
    pub(crate) fn finish(self) -> History {
        let expand_indeterminate = |operation: Operation| match operation.returned {
            Some(_) => vec![operation],
            None => Operation::indeterminate_alternatives(
                operation.id,
                operation.input,
                operation.called,
            ),
        };
        let operations = self
            .operations
            .into_iter()
            .flatten()
            .flat_map(expand_indeterminate);
        History {
            operations: operations.collect(),
            failed_operations: self.failed_operations,
            sources: self.sources,
            ..History::default()
        }
    }

    fn next_timestamp(&mut self) -> u64 {
        self.event_count += 1;
        self.event_count
    }
}

impl History {
    /// Adds `lines` to every line number, to account for lines that were skipped at the start of the file.
    pub(super) fn with_line_offset(mut self, lines: usize) -> History {
        for OperationLabel {
            invocation,
            completion,
            ..
        } in &mut self.sources
        {
            invocation.line += lines;
            if let Some(completion) = completion {
                completion.line += lines;
            }
        }
        self
    }

    /// Returns the number of operations invoked in the file, whose IDs are `0..count`. Higher IDs belong to puts that
    /// aren't in the file: [`History::with_initial_values`] adds them to give the keys their initial values.
    pub(super) fn invocation_count(&self) -> u64 {
        self.sources.len() as u64
    }

    /// Returns whether the history has at least one invocation, even if that operation failed.
    pub(super) fn has_invocations(&self) -> bool {
        !self.sources.is_empty()
    }

    /// Formats the operation counts, for example `120 operations, 3 with an unknown outcome`.
    pub(super) fn describe_operation_counts(&self) -> String {
        let indeterminate = self.operations.iter().filter(|o| o.returned.is_none());
        let total = count_of(self.sources.len(), "operation");
        match indeterminate.count() {
            0 => total,
            indeterminate => format!("{total}, {indeterminate} with an unknown outcome"),
        }
    }

    /// Formats the operation with the given ID as one line of a report.
    pub(super) fn describe_operation(&self, operation: u64) -> String {
        let index = operation as usize;
        let Some(OperationLabel {
            process,
            invocation,
            completion,
        }) = self.sources.get(index)
        else {
            let initial = self.initial_values.iter().nth(index - self.sources.len());
            return initial.map_or_else(String::new, |(key, value)| {
                let (key, value) = (String::from_utf8_lossy(key), String::from_utf8_lossy(value));
                format!("initial value: {key} = {value}")
            });
        };
        let EventLabel { line, description } = invocation;
        match completion {
            Some(EventLabel {
                line: completion,
                description: result,
            }) => {
                format!("lines {line} to {completion}, process {process}: {description} → {result}")
            }
            None => format!("line {line}, process {process}: {description} → no response"),
        }
    }
}

/// Builds the output of a single-key read. `value` is `None` if the key does not exist.
pub(super) fn get_output(key: &Bytes, value: Option<Bytes>) -> Output {
    range_output(
        value
            .map(|value| (key.clone(), value))
            .into_iter()
            .collect(),
    )
}

/// Builds the output of a range read that returned the given key-value pairs.
pub(super) fn range_output(values: Vec<(Bytes, Bytes)>) -> Output {
    let records = values
        .into_iter()
        .map(|(key, value)| (key, observed_value(value)));
    Output::Got {
        records: records.collect(),
        count: None,
    }
}

pub(super) fn observed_value(value: Bytes) -> ObservedRecord {
    ObservedRecord {
        value: Some(value),
        ..ObservedRecord::default()
    }
}

pub(super) fn get_input(span: Span) -> Input {
    Input::Get {
        span,
        limit: 0,
        filtered: false,
    }
}

pub(super) fn put_input(key: &Bytes, value: Bytes) -> Input {
    Input::Put {
        key: key.clone(),
        value: Some(value),
        lease: Some(0),
    }
}

/// Builds the transaction condition that `key` equals `value` or, if `value` is `None`, that `key` does not exist.
pub(super) fn compare_equals(key: &Bytes, value: Option<Bytes>) -> Compare {
    Compare {
        span: Span::key(key),
        relation: Relation::Equal,
        target: value.map_or(Target::Created(0), Target::Value),
    }
}

/// Builds a compare-and-swap: a transaction that sets `key` to `to` if its current value is `from`. If `from` is
/// `None`, the transaction requires that the key does not exist.
pub(super) fn cas_input(key: &Bytes, from: Option<Bytes>, to: Bytes) -> Input {
    Input::Txn {
        compare: vec![compare_equals(key, from)],
        then: vec![put_input(key, to)],
        otherwise: Vec::new(),
    }
}

/// Builds the output of a transaction whose response says only whether the comparison succeeded.
pub(super) fn txn_output(succeeded: bool) -> Output {
    Output::Txn {
        succeeded,
        outputs: None,
    }
}

/// Returns the key-value pairs that an operation may write, including both branches of a transaction.
pub(super) fn possible_writes(input: &Input) -> Vec<(&Bytes, &Bytes)> {
    match input {
        Input::Put {
            key,
            value: Some(value),
            ..
        } => vec![(key, value)],
        Input::Txn {
            then, otherwise, ..
        } => then
            .iter()
            .chain(otherwise)
            .flat_map(possible_writes)
            .collect(),
        _ => Vec::new(),
    }
}
