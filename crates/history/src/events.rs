//! Pairs calls with their returns to get operations.

use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Compare, Input, ObservedRecord, Output, Relation, Reply, Span, Target};
use std::collections::{BTreeMap, BTreeSet};

/// Why a history cannot be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unreadable {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong, and what to write instead.
    pub message: String,
}

impl Unreadable {
    pub(super) fn new(line: usize, message: impl Into<String>) -> Unreadable {
        let message = message.into();
        Unreadable { line, message }
    }
}

/// Something that a process asks for.
#[derive(Clone, Debug)]
pub(super) struct Call {
    pub input: Input,
    /// The call as it is printed.
    pub words: String,
}

/// The operations of clients, and where they stand in their file.
#[derive(Debug, Default)]
pub struct History {
    /// In the order of their calls. Those that did nothing are left out.
    pub(super) operations: Vec<Operation>,
    /// Those that certainly did not happen.
    pub(super) failed: Vec<Operation>,
    shown: Vec<Shown>,
    /// The keys that hold a value before the first operation, and that value.
    pub(super) initial: BTreeMap<Bytes, Bytes>,
    /// The keys whose answers have versions in the place of revisions.
    pub(super) versioned: BTreeSet<Bytes>,
}

/// How an operation is printed: each event has its line in the file and its words.
#[derive(Debug)]
struct Shown {
    process: String,
    call: (usize, String),
    end: Option<(usize, String)>,
}

/// Builds a history from events.
#[derive(Debug, Default)]
pub(super) struct Events {
    /// In the order of their calls; `None` for those that certainly did not happen.
    operations: Vec<Option<Operation>>,
    failed: Vec<Operation>,
    shown: Vec<Shown>,
    /// The open operation of each process.
    waiting: BTreeMap<String, (usize, Input)>,
    events: u64,
}

impl Events {
    /// Adds a call of a process.
    pub fn call(&mut self, line: usize, process: String, call: Call) -> Result<(), Unreadable> {
        if let Some((operation, _)) = self.waiting.get(&process) {
            let why = format!(
                "process {process} has a pending invocation on line {}; a process can run only one \
                 operation at a time",
                self.shown[*operation].call.0
            );
            return Err(Unreadable::new(line, why));
        }
        let id = self.operations.len();
        let called = self.tick();
        self.operations.push(Some(Operation {
            id: id as u64,
            input: call.input.clone(),
            reply: Reply::default(),
            called,
            returned: None,
        }));
        self.shown.push(Shown {
            process: process.clone(),
            call: (line, call.words),
            end: None,
        });
        self.waiting.insert(process, (id, call.input));
        Ok(())
    }

    /// Ends the open operation of a process, and returns it.
    pub fn end(&mut self, line: usize, process: &str) -> Result<(usize, Input), Unreadable> {
        let why = "has no pending invocation; add an invoke before this line";
        let open = self.waiting.remove(process);
        open.ok_or_else(|| Unreadable::new(line, format!("process {process} {why}")))
    }

    /// Records the answer to an operation.
    pub fn answered(&mut self, line: usize, operation: usize, reply: Reply, words: String) {
        let returned = Some(self.tick());
        if let Some(operation) = &mut self.operations[operation] {
            (operation.reply, operation.returned) = (reply, returned);
        }
        self.shown[operation].end = Some((line, words));
    }

    /// Ends the open operation of a process, which certainly did not happen.
    pub fn never(&mut self, line: usize, process: &str) -> Result<(), Unreadable> {
        let (operation, _) = self.end(line, process)?;
        self.failed.extend(self.operations[operation].take());
        Ok(())
    }

    /// Ends the open operation of a process. Nobody knows whether it happened.
    pub fn unknown(&mut self, line: usize, process: &str) -> Result<(), Unreadable> {
        let (operation, _) = self.end(line, process)?;
        self.shown[operation].end = Some((line, "unknown outcome".to_owned()));
        Ok(())
    }

    /// The finished history. Operations that are still open have an unknown outcome.
    pub fn finish(self) -> History {
        let known = |operation: Operation| match operation.returned {
            Some(_) => vec![operation],
            None => Operation::indeterminate(operation.id, operation.input, operation.called),
        };
        let operations = self.operations.into_iter().flatten().flat_map(known);
        History {
            operations: operations.collect(),
            failed: self.failed,
            shown: self.shown,
            ..History::default()
        }
    }

    fn tick(&mut self) -> u64 {
        self.events += 1;
        self.events
    }
}

impl History {
    /// The same, in a file that has this many more lines at its top.
    pub(super) fn below(mut self, lines: usize) -> History {
        for Shown { call, end, .. } in &mut self.shown {
            call.0 += lines;
            end.iter_mut().for_each(|(line, _)| *line += lines);
        }
        self
    }

    /// The number of calls. The ids from this one on are those of the initial values.
    pub(super) fn calls(&self) -> u64 {
        self.shown.len() as u64
    }

    /// Whether anybody asked for anything, with whatever success.
    pub(super) fn has_calls(&self) -> bool {
        !self.shown.is_empty()
    }

    /// `120 operations, 3 of them with an unknown outcome`.
    pub(super) fn size(&self) -> String {
        let unknown = self.operations.iter().filter(|o| o.returned.is_none());
        let all = self.shown.len();
        match unknown.count() {
            0 => format!("{all} operations"),
            unknown => format!("{all} operations, {unknown} with an unknown outcome"),
        }
    }

    /// Describes an operation in one line.
    pub(super) fn describe(&self, operation: u64) -> String {
        let place = operation as usize;
        let Some(Shown { process, call, end }) = self.shown.get(place) else {
            let initial = self.initial.iter().nth(place - self.shown.len());
            return initial.map_or_else(String::new, |(key, value)| {
                let (key, value) = (String::from_utf8_lossy(key), String::from_utf8_lossy(value));
                format!("initial value: {key} = {value}")
            });
        };
        let (line, words) = call;
        match end {
            Some((end, told)) => {
                format!("lines {line} to {end}, process {process}: {words} → {told}")
            }
            None => format!("line {line}, process {process}: {words} → no response"),
        }
    }
}

/// What one key holds, as the answer to a read of it.
pub(super) fn got(key: &Bytes, value: Option<Bytes>) -> Output {
    got_all(
        value
            .map(|value| (key.clone(), value))
            .into_iter()
            .collect(),
    )
}

/// What some keys hold, as the answer to a read of a range.
pub(super) fn got_all(values: Vec<(Bytes, Bytes)>) -> Output {
    let records = values.into_iter().map(|(key, value)| (key, seen(value)));
    Output::Got {
        records: records.collect(),
        count: None,
    }
}

pub(super) fn seen(value: Bytes) -> ObservedRecord {
    ObservedRecord {
        value: Some(value),
        ..ObservedRecord::default()
    }
}

pub(super) fn get(span: Span) -> Input {
    Input::Get {
        span,
        limit: 0,
        filtered: false,
    }
}

pub(super) fn put(key: &Bytes, value: Bytes) -> Input {
    Input::Put {
        key: key.clone(),
        value: Some(value),
        lease: Some(0),
    }
}

/// The condition that a key has a value or, for `None`, does not exist.
pub(super) fn has(key: &Bytes, value: Option<Bytes>) -> Compare {
    Compare {
        span: Span::key(key),
        relation: Relation::Equal,
        target: value.map_or(Target::Created(0), Target::Value),
    }
}

/// Compare-and-swap: sets a key to `to` if it has the value `from`.
pub(super) fn cas(key: &Bytes, from: Option<Bytes>, to: Bytes) -> Input {
    Input::Txn {
        compare: vec![has(key, from)],
        then: vec![put(key, to)],
        otherwise: Vec::new(),
    }
}

/// The answer to a transaction of which only the comparison is known.
pub(super) fn compared(succeeded: bool) -> Output {
    Output::Txn {
        succeeded,
        outputs: None,
    }
}

/// The keys and values that a request may write.
pub(super) fn written(input: &Input) -> Vec<(&Bytes, &Bytes)> {
    match input {
        Input::Put {
            key,
            value: Some(value),
            ..
        } => vec![(key, value)],
        Input::Txn {
            then, otherwise, ..
        } => then.iter().chain(otherwise).flat_map(written).collect(),
        _ => Vec::new(),
    }
}
