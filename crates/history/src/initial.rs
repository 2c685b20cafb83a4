//! What keys hold before the first operation.

use super::events::{History, put, written};
use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Input, Output, Reply, Span, Target};
use std::collections::{BTreeMap, BTreeSet};

/// What keys hold before the first operation. By default they do not exist.
#[derive(Clone, Default, Debug)]
pub struct Initial {
    /// The value of every key that an operation names, unless it has one of its own.
    pub all: Option<String>,
    /// The keys with a value of their own.
    pub own: BTreeMap<String, String>,
}

impl History {
    /// The same history, but its keys hold these values at first.
    ///
    /// # Errors
    /// No operation is about one of the keys.
    pub fn beginning_with(mut self, initial: &Initial) -> Result<History, String> {
        let spans = self.operations.iter().flat_map(|o| o.input.spans());
        let spans: Vec<Span> = spans.collect();
        let keys = spans.iter().filter(|span| span.is_key());
        let all = keys.filter_map(|span| Some((span.start.clone(), initial.all.clone()?.into())));
        let mut values: BTreeMap<Bytes, Bytes> = all.collect();
        for (name, value) in &initial.own {
            let key = Bytes::from(name.clone());
            if !spans.iter().any(|span| span.contains(&key)) {
                return Err(format!("no checked operation uses the key {name}"));
            }
            values.insert(key, value.clone().into());
        }
        // No two events have the same time.
        let before = 2 * values.len() as u64;
        for operation in &mut self.operations {
            operation.called += before;
            operation.returned = operation.returned.map(|time| time + before);
        }
        let first = (0..).zip(&values).map(|(place, (key, value))| Operation {
            id: self.calls() + place,
            input: put(key, value.clone()),
            reply: Reply::default(),
            called: 2 * place,
            returned: Some(2 * place + 1),
        });
        self.operations.splice(0..0, first.collect::<Vec<_>>());
        self.initial = values;
        Ok(self)
    }
}

/// The key, and the value that an operation has found there.
fn found(operation: &Operation) -> Option<(&Bytes, &Bytes)> {
    operation.returned?;
    match (&operation.input, operation.reply.output.as_ref()?) {
        (_, Output::Got { records, .. }) => {
            let (key, seen) = records.first()?;
            Some((key, seen.value.as_ref()?))
        }
        (
            Input::Txn { compare, .. },
            Output::Txn {
                succeeded: true, ..
            },
        ) => {
            let compare = compare.first()?;
            match &compare.target {
                Target::Value(value) => Some((&compare.span.start, value)),
                _ => None,
            }
        }
        _ => None,
    }
}

/// The options that may explain a contradiction: an operation has found a value that nobody had tried to write.
pub(super) fn advice(history: &History, contradiction: &[u64]) -> Option<String> {
    let mut first_written = BTreeMap::new();
    for operation in history.operations.iter().chain(&history.failed) {
        for write in written(&operation.input) {
            let first = first_written.entry(write).or_insert(operation.called);
            *first = operation.called.min(*first);
        }
    }
    let mut values = BTreeMap::new();
    let (mut looked_at, mut explains) = (BTreeSet::new(), false);
    for operation in &history.operations {
        looked_at.extend(operation.input.spans().into_iter().map(|span| span.start));
        if let Some((key, value)) = found(operation)
            && !history.initial.contains_key(key)
            && (first_written.get(&(key, value))).is_none_or(|at| Some(*at) > operation.returned)
        {
            let first = *values.entry(key).or_insert(value);
            explains |= first == value && contradiction == [operation.id];
        }
    }
    let value = values.values().next().filter(|_| explains)?;
    let text = |bytes: &Bytes| String::from_utf8_lossy(bytes).into_owned();
    if values.len() == looked_at.len() && values.values().all(|other| other == value) {
        let value = text(value);
        return Some(format!(
            "if the keys hold {value} before the first operation, add --initial {value}"
        ));
    }
    let options = values
        .iter()
        .map(|(key, value)| format!(" --initial-of {}={}", text(key), text(value)));
    Some(format!(
        "if keys hold values before the first operation, add{}",
        options.collect::<String>()
    ))
}
