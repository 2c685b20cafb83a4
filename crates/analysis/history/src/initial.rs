//! Initial values: the values that keys have before a history's first operation.

use super::events::{History, possible_writes, put_input};
use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Input, Output, Reply, Span, Target};
use std::collections::{BTreeMap, BTreeSet};

/// The values that keys have before a history's first operation. By default, no key exists.
#[derive(Clone, Default, Debug)]
pub struct InitialValues {
    /// The default initial value, set by the `--initial` command-line option. Entries in [`InitialValues::per_key`]
    /// override it.
    ///
    /// It applies only to keys that some operation names directly, not to keys that merely lie in a range.
    pub default_value: Option<String>,
    /// The keys that have their own initial value, mapped to that value (`--initial-of KEY=VALUE`).
    pub per_key: BTreeMap<String, String>,
}

impl History {
    /// Sets the keys' initial values by adding a synthetic put for each key before the first operation.
    ///
    /// # Errors
    /// Returns an error message if [`InitialValues::per_key`] has a key that no operation uses. The linearizability check
    /// ignores operations that failed and reads whose outcome is unknown, so those don't count as uses.
    pub fn with_initial_values(mut self, initial: &InitialValues) -> Result<History, String> {
        let spans = self.operations.iter().flat_map(|o| o.input.spans());
        let spans: Vec<Span> = spans.collect();
        let keys = spans.iter().filter(|span| span.is_key());
        let defaults = keys
            .filter_map(|span| Some((span.start.clone(), initial.default_value.clone()?.into())));
        let mut values: BTreeMap<Bytes, Bytes> = defaults.collect();
        for (name, value) in &initial.per_key {
            let key = Bytes::from(name.clone());
            if !spans.iter().any(|span| span.contains(&key)) {
                return Err(format!("no checked operation uses the key {name}"));
            }
            values.insert(key, value.clone().into());
        }
        // Each synthetic put needs two timestamps of its own, so shift all other events.
        let time_offset = 2 * values.len() as u64;
        for operation in &mut self.operations {
            operation.called += time_offset;
            operation.returned = operation.returned.map(|time| time + time_offset);
        }
        let initial_puts = (0..).zip(&values).map(|(index, (key, value))| Operation {
            id: self.invocation_count() + index,
            input: put_input(key, value.clone()),
            reply: Reply::default(),
            called: 2 * index,
            returned: Some(2 * index + 1),
        });
        self.operations
            .splice(0..0, initial_puts.collect::<Vec<_>>());
        self.initial_values = values;
        Ok(self)
    }
}

/// Returns a key-value pair that `operation` saw in the store: the first one that a read returned, or the one that a
/// successful compare-and-swap expected. Returns `None` if it saw none or never completed.
fn observed_key_value(operation: &Operation) -> Option<(&Bytes, &Bytes)> {
    operation.returned?;
    match (&operation.input, operation.reply.output.as_ref()?) {
        (_, Output::Got { records, .. }) => {
            let (key, record) = records.first()?;
            Some((key, record.value.as_ref()?))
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

/// Returns a hint for the user if the history may have failed the linearizability check only because its keys had
/// initial values. The hint suggests the command-line options that declare them, `--initial` or `--initial-of`.
///
/// `contradiction` lists the IDs of the operations that can't be linearized. Returns `None` unless there is exactly
/// one, and it saw a value that no client had yet tried to write.
pub(super) fn suggest_initial_values(history: &History, contradiction: &[u64]) -> Option<String> {
    let mut first_written = BTreeMap::new();
    for operation in history.operations.iter().chain(&history.failed_operations) {
        for write in possible_writes(&operation.input) {
            let first = first_written.entry(write).or_insert(operation.called);
            *first = operation.called.min(*first);
        }
    }
    let mut values = BTreeMap::new();
    let (mut accessed_keys, mut explains) = (BTreeSet::new(), false);
    for operation in &history.operations {
        accessed_keys.extend(operation.input.spans().into_iter().map(|span| span.start));
        if let Some((key, value)) = observed_key_value(operation)
            && !history.initial_values.contains_key(key)
            && (first_written.get(&(key, value))).is_none_or(|at| Some(*at) > operation.returned)
        {
            let first = *values.entry(key).or_insert(value);
            explains |= first == value && contradiction == [operation.id];
        }
    }
    let value = values.values().next().filter(|_| explains)?;
    let text = |bytes: &Bytes| String::from_utf8_lossy(bytes).into_owned();
    if values.len() == accessed_keys.len() && values.values().all(|other| other == value) {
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
