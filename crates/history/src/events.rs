//! Pairs calls with their returns to get operations.

use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Compare, Input, ObservedRecord, Output, Relation, Reply, Span, Target};
use std::collections::{BTreeMap, BTreeSet};

/// Why a history cannot be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ParseError {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong, and what to write instead.
    pub message: String,
}

impl ParseError {
    pub(super) fn new(line: usize, message: impl Into<String>) -> ParseError {
        let message = message.into();
        ParseError { line, message }
    }
}

/// Something that a process asks for.
#[derive(Clone, Debug)]
pub(super) struct Invocation {
    pub input: Input,
    /// The call as it is printed.
    pub description: String,
}

/// The operations of clients, and where they stand in their file.
#[derive(Debug, Default)]
pub struct History {
    /// In the order of their calls. Those that did nothing are left out.
    pub(super) operations: Vec<Operation>,
    /// Those that certainly did not happen.
    pub(super) failed_operations: Vec<Operation>,
    sources: Vec<OperationSource>,
    /// The keys that hold a value before the first operation, and that value.
    pub(super) initial_values: BTreeMap<Bytes, Bytes>,
    /// The keys whose answers have versions in the place of revisions.
    pub(super) versioned_keys: BTreeSet<Bytes>,
}

/// How an operation is printed: each event has its line in the file and its words.
#[derive(Debug)]
struct OperationSource {
    process: String,
    invocation: (usize, String),
    completion: Option<(usize, String)>,
}

/// Builds a history from events.
#[derive(Debug, Default)]
pub(super) struct HistoryBuilder {
    /// In the order of their calls; `None` for those that certainly did not happen.
    operations: Vec<Option<Operation>>,
    failed_operations: Vec<Operation>,
    sources: Vec<OperationSource>,
    /// The open operation of each process.
    pending_by_process: BTreeMap<String, (usize, Input)>,
    event_count: u64,
}

impl HistoryBuilder {
    /// Adds a call of a process.
    pub fn record_invoke(
        &mut self,
        line: usize,
        process: String,
        invocation: Invocation,
    ) -> Result<(), ParseError> {
        if let Some((operation, _)) = self.pending_by_process.get(&process) {
            let message = format!(
                "process {process} has a pending invocation on line {}; a process can run only one \
                 operation at a time",
                self.sources[*operation].invocation.0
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
        self.sources.push(OperationSource {
            process: process.clone(),
            invocation: (line, invocation.description),
            completion: None,
        });
        self.pending_by_process
            .insert(process, (id, invocation.input));
        Ok(())
    }

    /// Ends the open operation of a process, and returns it.
    pub fn take_pending(
        &mut self,
        line: usize,
        process: &str,
    ) -> Result<(usize, Input), ParseError> {
        let message = "has no pending invocation; add an invoke before this line";
        let pending = self.pending_by_process.remove(process);
        pending.ok_or_else(|| ParseError::new(line, format!("process {process} {message}")))
    }

    /// Records the answer to an operation.
    pub fn record_ok(&mut self, line: usize, operation: usize, reply: Reply, description: String) {
        let returned = Some(self.next_timestamp());
        if let Some(operation) = &mut self.operations[operation] {
            (operation.reply, operation.returned) = (reply, returned);
        }
        self.sources[operation].completion = Some((line, description));
    }

    /// Ends the open operation of a process, which certainly did not happen.
    pub fn record_fail(&mut self, line: usize, process: &str) -> Result<(), ParseError> {
        let (operation, _) = self.take_pending(line, process)?;
        self.failed_operations
            .extend(self.operations[operation].take());
        Ok(())
    }

    /// Ends the open operation of a process. Nobody knows whether it happened.
    pub fn record_indeterminate(&mut self, line: usize, process: &str) -> Result<(), ParseError> {
        let (operation, _) = self.take_pending(line, process)?;
        self.sources[operation].completion = Some((line, "unknown outcome".to_owned()));
        Ok(())
    }

    /// The finished history. Operations that are still open have an unknown outcome.
    pub fn finish(self) -> History {
        let expand_indeterminate = |operation: Operation| match operation.returned {
            Some(_) => vec![operation],
            None => Operation::indeterminate(operation.id, operation.input, operation.called),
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
    /// The same, in a file that has this many more lines at its top.
    pub(super) fn with_line_offset(mut self, lines: usize) -> History {
        for OperationSource {
            invocation,
            completion,
            ..
        } in &mut self.sources
        {
            invocation.0 += lines;
            completion.iter_mut().for_each(|(line, _)| *line += lines);
        }
        self
    }

    /// The number of calls. The ids from this one on are those of the initial values.
    pub(super) fn invocation_count(&self) -> u64 {
        self.sources.len() as u64
    }

    /// Whether anybody asked for anything, with whatever success.
    pub(super) fn has_invocations(&self) -> bool {
        !self.sources.is_empty()
    }

    /// `120 operations, 3 of them with an unknown outcome`.
    pub(super) fn describe_size(&self) -> String {
        let indeterminate = self.operations.iter().filter(|o| o.returned.is_none());
        let total = self.sources.len();
        match indeterminate.count() {
            0 => format!("{total} operations"),
            indeterminate => format!("{total} operations, {indeterminate} with an unknown outcome"),
        }
    }

    /// Describes an operation in one line.
    pub(super) fn describe_operation(&self, operation: u64) -> String {
        let index = operation as usize;
        let Some(OperationSource {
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
        let (line, description) = invocation;
        match completion {
            Some((completion, result)) => {
                format!("lines {line} to {completion}, process {process}: {description} → {result}")
            }
            None => format!("line {line}, process {process}: {description} → no response"),
        }
    }
}

/// What one key holds, as the answer to a read of it.
pub(super) fn get_output(key: &Bytes, value: Option<Bytes>) -> Output {
    range_output(
        value
            .map(|value| (key.clone(), value))
            .into_iter()
            .collect(),
    )
}

/// What some keys hold, as the answer to a read of a range.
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

/// The condition that a key has a value or, for `None`, does not exist.
pub(super) fn compare_equals(key: &Bytes, value: Option<Bytes>) -> Compare {
    Compare {
        span: Span::key(key),
        relation: Relation::Equal,
        target: value.map_or(Target::Created(0), Target::Value),
    }
}

/// Compare-and-swap: sets a key to `to` if it has the value `from`.
pub(super) fn cas_input(key: &Bytes, from: Option<Bytes>, to: Bytes) -> Input {
    Input::Txn {
        compare: vec![compare_equals(key, from)],
        then: vec![put_input(key, to)],
        otherwise: Vec::new(),
    }
}

/// The answer to a transaction of which only the comparison is known.
pub(super) fn txn_output(succeeded: bool) -> Output {
    Output::Txn {
        succeeded,
        outputs: None,
    }
}

/// The keys and values that a request may write.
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
