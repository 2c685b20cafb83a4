//! Converts events in the format of Jepsen (or of Knossos, its linearizability checker) to operations. The `edn` and
//! `jepsen_text` parsers share this code.

use super::events::{
    History, HistoryBuilder, Invocation, ParseError, PendingOperation, cas_input, get_input,
    get_output, put_input, txn_output,
};
use bytes::Bytes;
use clojure_reader::parse::NodeKind;
use quorum_check::spec::{Input, ObservedRecord, Output, Reply, Span};
use std::collections::{BTreeMap, BTreeSet};

/// The valid values of a Jepsen event's `:type`.
pub(super) const EVENT_TYPES: [&str; 4] = ["invoke", "ok", "fail", "info"];

/// A Jepsen event whose fields have been extracted from the file but not yet interpreted.
pub(super) struct RawEvent<'e> {
    pub line: usize,
    pub process: String,
    pub kind: &'e str,
    pub function: &'e str,
    pub value: &'e NodeKind<'e>,
}

/// A builder that assembles a [`History`] from Jepsen events, in file order.
#[derive(Default)]
pub(super) struct JepsenHistoryBuilder {
    inner: HistoryBuilder,
    /// For each process with a pending versioned operation, that operation's key. An operation is versioned if its
    /// `:value` has the form `[key [version value]]` or `[version value]`. Its completion must have the same form and
    /// key.
    pending_versioned_keys: BTreeMap<String, Bytes>,
    versioned_keys: BTreeSet<Bytes>,
}

impl JepsenHistoryBuilder {
    pub(crate) fn handle_event(&mut self, event: &RawEvent<'_>) -> Result<(), ParseError> {
        let (line, process) = (event.line, &event.process);
        let versioned_key = self.pending_versioned_keys.remove(process);
        match event.kind {
            "invoke" if !["read", "write", "cas"].contains(&event.function) => {
                let message = format!("unknown :f :{}; use :read, :write or :cas", event.function);
                Err(error_at_event(event, message))
            }
            "invoke" => {
                let (key, value) = match key_and_value_if_versioned(event)? {
                    Some((key, value)) => {
                        self.pending_versioned_keys
                            .insert(process.clone(), key.clone());
                        self.versioned_keys.insert(key.clone());
                        (key, value)
                    }
                    None => split_key_value(event)?,
                };
                self.inner.record_invoke(
                    line,
                    process.clone(),
                    parse_invocation(event, key, value)?,
                )
            }
            "ok" => {
                let PendingOperation { id, input } = self.inner.take_pending(line, process)?;
                let (reply, description) = match versioned_key {
                    Some(key) => parse_versioned_reply(event, &input, &key)?,
                    None => parse_unversioned_reply(event, &input)?,
                };
                self.inner.record_ok(line, id, reply, description);
                Ok(())
            }
            "fail" => self.inner.record_fail(line, process),
            "info" => self.inner.record_indeterminate(line, process),
            other => {
                let message = format!("unknown :type :{other}; use :invoke, :ok, :fail or :info");
                Err(error_at_event(event, message))
            }
        }
    }

    pub(crate) fn finish(self) -> History {
        let mut history = self.inner.finish();
        history.versioned_keys = self.versioned_keys;
        history
    }
}

fn as_pair<'e>(value: &'e NodeKind<'e>) -> Option<(&'e NodeKind<'e>, &'e NodeKind<'e>)> {
    match value {
        NodeKind::Vector(items, _) if items.len() == 2 => Some((&items[0].kind, &items[1].kind)),
        _ => None,
    }
}

/// Returns the key and value of a versioned invocation, or `None` for any other invocation.
///
/// The `:value` of a versioned invocation has the form `[key [nil value]]`, or `[nil value]` in a single-key history.
/// The completion replaces the `nil` with the key's version (its number of writes).
fn key_and_value_if_versioned<'e>(
    event: &RawEvent<'e>,
) -> Result<Option<(Bytes, &'e NodeKind<'e>)>, ParseError> {
    let strip_nil_version = |value| match as_pair(value) {
        // For a cas, `[nil 2]` means "from nil to 2" and has no version.
        Some((NodeKind::Nil, value)) if event.function != "cas" || as_pair(value).is_some() => {
            Some(value)
        }
        _ => None,
    };
    if let Some(value) = strip_nil_version(event.value) {
        return Ok(Some((Bytes::new(), value)));
    }
    match as_pair(event.value).and_then(|(key, inner)| Some((key, strip_nil_version(inner)?))) {
        Some((key, value)) => Ok(value_to_bytes(event, key)?.map(|key| (key, value))),
        None => Ok(None),
    }
}

/// Parses an `:ok` completion of the form `[key [version value]]` or `[version value]`. Returns the `Reply` and its
/// text for reports.
///
/// The version is the number of writes to the key. The linearizability checker orders responses only by etcd's
/// store-wide revision, so this function stores the version in `Reply::revision`. That treats the key as the only one
/// in the store, where version and revision would increase together.
fn parse_versioned_reply(
    event: &RawEvent<'_>,
    input: &Input,
    key: &Bytes,
) -> Result<(Reply, String), ParseError> {
    let inner = match as_pair(event.value) {
        _ if key.is_empty() => Some(event.value),
        Some((reply_key, inner)) if value_to_bytes(event, reply_key)?.as_ref() == Some(key) => {
            Some(inner)
        }
        _ => None,
    };
    let Some((version, value)) = inner.and_then(as_pair) else {
        let message = "a completion must match its invocation's form and key: [key [version value]] or [version value]";
        return Err(error_at_event(event, message));
    };
    let mut version = match version {
        NodeKind::Nil => None,
        NodeKind::Int(version) if *version >= 0 => Some(version.unsigned_abs()),
        _ => {
            return Err(error_at_event(
                event,
                "a version must be nil or a non-negative integer",
            ));
        }
    };
    let version_suffix = version.map_or(String::new(), |version| format!(", version {version}"));
    let observed = |value, modified| ObservedRecord {
        value,
        modified,
        ..ObservedRecord::default()
    };
    let before = version.map(|version| (version > 1).then(|| observed(None, Some(version - 1))));
    let (output, description) = match input {
        Input::Get { .. } => {
            let value = value_to_bytes(event, value)?;
            let description = format_value(value.as_ref());
            let exists = value.is_some() || version > Some(0);
            version = version.or((!exists).then_some(0));
            let record = exists.then(|| (key.clone(), observed(value, version)));
            let records = record.into_iter().collect();
            (
                Output::Got {
                    records,
                    count: None,
                },
                description,
            )
        }
        Input::Txn { .. } => {
            let outputs = Some(vec![Output::Put { before }]);
            (
                Output::Txn {
                    succeeded: true,
                    outputs,
                },
                "ok".to_owned(),
            )
        }
        _ => (Output::Put { before }, "ok".to_owned()),
    };
    Ok((
        Reply {
            revision: version,
            output: Some(output),
        },
        description + &version_suffix,
    ))
}

/// Converts an `:invoke` event to an invocation, given the key and value already extracted from its `:value`.
fn parse_invocation(
    event: &RawEvent<'_>,
    key: Bytes,
    value: &NodeKind<'_>,
) -> Result<Invocation, ParseError> {
    let key_suffix = if key.is_empty() {
        String::new()
    } else {
        format!(" {}", String::from_utf8_lossy(&key))
    };
    let (input, description) = match (event.function, value) {
        ("read", _) => (get_input(Span::key(&key)), format!("read{key_suffix}")),
        ("write", value) => {
            let Some(value) = value_to_bytes(event, value)? else {
                return Err(error_at_event(event, "a write needs a non-nil :value"));
            };
            let description = format!("write{key_suffix} {}", String::from_utf8_lossy(&value));
            (put_input(&key, value), description)
        }
        ("cas", NodeKind::Vector(pair, _)) if pair.len() == 2 => {
            let (from, to) = (
                value_to_bytes(event, &pair[0].kind)?,
                value_to_bytes(event, &pair[1].kind)?,
            );
            let Some(to) = to else {
                return Err(error_at_event(event, "a cas cannot write nil"));
            };
            let description = format!(
                "cas{key_suffix} {} {}",
                format_value(from.as_ref()),
                format_value(Some(&to))
            );
            (cas_input(&key, from, to), description)
        }
        _ => {
            return Err(error_at_event(
                event,
                "a cas needs a :value of the form [from to]",
            ));
        }
    };
    Ok(Invocation { input, description })
}

/// Parses an `:ok` completion whose `:value` doesn't include the key's version (its number of writes). Returns the
/// reply and its text for reports.
fn parse_unversioned_reply(
    event: &RawEvent<'_>,
    input: &Input,
) -> Result<(Reply, String), ParseError> {
    let (output, description) = match input {
        Input::Get { span, .. } => {
            let (_, value) = split_key_value(event)?;
            let value = value_to_bytes(event, value)?;
            let description = format_value(value.as_ref());
            (get_output(&span.start, value), description)
        }
        Input::Txn { .. } => (txn_output(true), "ok".to_owned()),
        _ => (Output::Put { before: None }, "ok".to_owned()),
    };
    let (revision, output) = (None, Some(output));
    Ok((Reply { revision, output }, description))
}

/// Splits an event's `:value` into key and value. Histories with several keys use `[key value]`, or `[key [from to]]`
/// for a compare-and-swap. Histories with a single register name no key, so the returned key is empty.
fn split_key_value<'e>(event: &RawEvent<'e>) -> Result<(Bytes, &'e NodeKind<'e>), ParseError> {
    let NodeKind::Vector(pair, _) = event.value else {
        return Ok((Bytes::new(), event.value));
    };
    match (event.function, &pair[..]) {
        ("cas", [_, second]) if !matches!(second.kind, NodeKind::Vector(..)) => {
            Ok((Bytes::new(), event.value))
        }
        (_, [key, value]) => match value_to_bytes(event, &key.kind)? {
            Some(key) => Ok((key, &value.kind)),
            None => Err(error_at_event(
                event,
                "the key of a [key value] pair must not be nil",
            )),
        },
        _ => Err(error_at_event(
            event,
            "a vector :value must have two items: [key value] or [from to]",
        )),
    }
}

fn error_at_event(event: &RawEvent<'_>, message: impl Into<String>) -> ParseError {
    ParseError::new(event.line, message)
}

/// Converts an EDN scalar to the bytes of its text. `nil` becomes `None`.
fn value_to_bytes(event: &RawEvent<'_>, value: &NodeKind<'_>) -> Result<Option<Bytes>, ParseError> {
    let text = match value {
        NodeKind::Nil => return Ok(None),
        NodeKind::Int(number) => number.to_string(),
        NodeKind::Double(number) => number.to_string(),
        NodeKind::Bool(flag) => flag.to_string(),
        NodeKind::Str(text) => (*text).to_owned(),
        NodeKind::Key(name) => format!(":{name}"),
        NodeKind::Symbol(name) => (*name).to_owned(),
        NodeKind::Char(letter) => letter.to_string(),
        _ => {
            return Err(error_at_event(
                event,
                "a value must be nil, a number, a string, a keyword or a boolean",
            ));
        }
    };
    Ok(Some(text.into()))
}

fn format_value(value: Option<&Bytes>) -> String {
    value.map_or("nil".to_owned(), |value| {
        String::from_utf8_lossy(value).into_owned()
    })
}
