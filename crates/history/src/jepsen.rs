//! What the events of Jepsen and Knossos mean, however a file has them.

use super::events::{Call, Events, History, Unreadable, cas, compared, get, got, put};
use bytes::Bytes;
use clojure_reader::parse::NodeKind;
use quorum_check::spec::{Input, ObservedRecord, Output, Reply, Span};
use std::collections::{BTreeMap, BTreeSet};

/// The types of events.
pub(super) const TYPES: [&str; 4] = ["invoke", "ok", "fail", "info"];

/// An event as it is written.
pub(super) struct WrittenEvent<'e> {
    pub line: usize,
    pub process: String,
    pub kind: &'e str,
    pub f: &'e str,
    pub value: &'e NodeKind<'e>,
}

/// Builds a history from events.
#[derive(Default)]
pub(super) struct Reader {
    events: Events,
    /// The key of each process whose open call has a place for a version.
    asks_version: BTreeMap<String, Bytes>,
    versioned: BTreeSet<Bytes>,
}

impl Reader {
    pub fn happen(&mut self, event: &WrittenEvent<'_>) -> Result<(), Unreadable> {
        let (line, process) = (event.line, &event.process);
        let versioned = self.asks_version.remove(process);
        match event.kind {
            "invoke" if !["read", "write", "cas"].contains(&event.f) => {
                let why = format!("unknown :f :{}; use :read, :write or :cas", event.f);
                Err(bad(event, why))
            }
            "invoke" => {
                let (key, value) = match without_version(event)? {
                    Some((key, value)) => {
                        self.asks_version.insert(process.clone(), key.clone());
                        self.versioned.insert(key.clone());
                        (key, value)
                    }
                    None => keyed(event)?,
                };
                self.events
                    .call(line, process.clone(), call(event, key, value)?)
            }
            "ok" => {
                let (operation, input) = self.events.end(line, process)?;
                let (reply, words) = match versioned {
                    Some(key) => answer_with_version(event, &input, &key)?,
                    None => answer(event, &input)?,
                };
                self.events.answered(line, operation, reply, words);
                Ok(())
            }
            "fail" => self.events.never(line, process),
            "info" => self.events.unknown(line, process),
            other => {
                let why = format!("unknown :type :{other}; use :invoke, :ok, :fail or :info");
                Err(bad(event, why))
            }
        }
    }

    pub fn finish(self) -> History {
        let mut history = self.events.finish();
        history.versioned = self.versioned;
        history
    }
}

fn pair<'e>(value: &'e NodeKind<'e>) -> Option<(&'e NodeKind<'e>, &'e NodeKind<'e>)> {
    match value {
        NodeKind::Vector(items, _) if items.len() == 2 => Some((&items[0].kind, &items[1].kind)),
        _ => None,
    }
}

/// The key and the value proper of a call that leaves the version open: `[key [nil value]]`, or `[nil value]` in the
/// history of one key. `None` for any other call.
fn without_version<'e>(
    event: &WrittenEvent<'e>,
) -> Result<Option<(Bytes, &'e NodeKind<'e>)>, Unreadable> {
    let open = |value| match pair(value) {
        // `[nil 2]` is a cas from nil.
        Some((NodeKind::Nil, value)) if event.f != "cas" || pair(value).is_some() => Some(value),
        _ => None,
    };
    if let Some(value) = open(event.value) {
        return Ok(Some((Bytes::new(), value)));
    }
    match pair(event.value).and_then(|(key, inner)| Some((key, open(inner)?))) {
        Some((key, value)) => Ok(text(event, key)?.map(|key| (key, value))),
        None => Ok(None),
    }
}

/// Reads the `:ok` to such a call. The search takes a version as the revision of a store that has only this key.
fn answer_with_version(
    event: &WrittenEvent<'_>,
    input: &Input,
    key: &Bytes,
) -> Result<(Reply, String), Unreadable> {
    let inner = match pair(event.value) {
        _ if key.is_empty() => Some(event.value),
        Some((named, inner)) if text(event, named)?.as_ref() == Some(key) => Some(inner),
        _ => None,
    };
    let Some((version, value)) = inner.and_then(pair) else {
        let why = "a completion must match its invocation's form and key: [key [version value]] or [version value]";
        return Err(bad(event, why));
    };
    let mut version = match version {
        NodeKind::Nil => None,
        NodeKind::Int(version) if *version >= 0 => Some(version.unsigned_abs()),
        _ => {
            return Err(bad(
                event,
                "a version must be nil or a non-negative integer",
            ));
        }
    };
    let of = version.map_or(String::new(), |version| format!(", version {version}"));
    let seen = |value, modified| ObservedRecord {
        value,
        modified,
        ..ObservedRecord::default()
    };
    let before = version.map(|version| (version > 1).then(|| seen(None, Some(version - 1))));
    let (output, words) = match input {
        Input::Get { .. } => {
            let value = text(event, value)?;
            let words = shown(value.as_ref());
            let exists = value.is_some() || version > Some(0);
            version = version.or((!exists).then_some(0));
            let record = exists.then(|| (key.clone(), seen(value, version)));
            let records = record.into_iter().collect();
            (
                Output::Got {
                    records,
                    count: None,
                },
                words,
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
        words + &of,
    ))
}

/// Reads what an `:invoke` asks for.
fn call(event: &WrittenEvent<'_>, key: Bytes, value: &NodeKind<'_>) -> Result<Call, Unreadable> {
    let of = match key.is_empty() {
        true => String::new(),
        false => format!(" {}", String::from_utf8_lossy(&key)),
    };
    let (input, words) = match (event.f, value) {
        ("read", _) => (get(Span::key(&key)), format!("read{of}")),
        ("write", value) => {
            let Some(value) = text(event, value)? else {
                return Err(bad(event, "a write needs a non-nil :value"));
            };
            let words = format!("write{of} {}", String::from_utf8_lossy(&value));
            (put(&key, value), words)
        }
        ("cas", NodeKind::Vector(pair, _)) if pair.len() == 2 => {
            let (from, to) = (text(event, &pair[0].kind)?, text(event, &pair[1].kind)?);
            let Some(to) = to else {
                return Err(bad(event, "a cas cannot write nil"));
            };
            let words = format!("cas{of} {} {}", shown(from.as_ref()), shown(Some(&to)));
            (cas(&key, from, to), words)
        }
        _ => return Err(bad(event, "a cas needs a :value of the form [from to]")),
    };
    Ok(Call { input, words })
}

/// Reads the answer in an `:ok`.
fn answer(event: &WrittenEvent<'_>, input: &Input) -> Result<(Reply, String), Unreadable> {
    let (output, words) = match input {
        Input::Get { span, .. } => {
            let (_, value) = keyed(event)?;
            let value = text(event, value)?;
            let words = shown(value.as_ref());
            (got(&span.start, value), words)
        }
        Input::Txn { .. } => (compared(true), "ok".to_owned()),
        _ => (Output::Put { before: None }, "ok".to_owned()),
    };
    let (revision, output) = (None, Some(output));
    Ok((Reply { revision, output }, words))
}

/// The key and the value proper: several registers have values such as `[key value]`, and
/// `[key [from to]]` for a cas.
fn keyed<'e>(event: &WrittenEvent<'e>) -> Result<(Bytes, &'e NodeKind<'e>), Unreadable> {
    let NodeKind::Vector(pair, _) = event.value else {
        return Ok((Bytes::new(), event.value));
    };
    match (event.f, &pair[..]) {
        ("cas", [_, second]) if !matches!(second.kind, NodeKind::Vector(..)) => {
            Ok((Bytes::new(), event.value))
        }
        (_, [key, value]) => match text(event, &key.kind)? {
            Some(key) => Ok((key, &value.kind)),
            None => Err(bad(event, "the key of a [key value] pair must not be nil")),
        },
        _ => Err(bad(
            event,
            "a vector :value must have two items: [key value] or [from to]",
        )),
    }
}

fn bad(event: &WrittenEvent<'_>, why: impl Into<String>) -> Unreadable {
    Unreadable::new(event.line, why)
}

/// A value as bytes; `None` for nil.
fn text(event: &WrittenEvent<'_>, value: &NodeKind<'_>) -> Result<Option<Bytes>, Unreadable> {
    let text = match value {
        NodeKind::Nil => return Ok(None),
        NodeKind::Int(number) => number.to_string(),
        NodeKind::Double(number) => number.to_string(),
        NodeKind::Bool(truth) => truth.to_string(),
        NodeKind::Str(text) => (*text).to_owned(),
        NodeKind::Key(name) => format!(":{name}"),
        NodeKind::Symbol(name) => (*name).to_owned(),
        NodeKind::Char(letter) => letter.to_string(),
        _ => {
            return Err(bad(
                event,
                "a value must be nil, a number, a string, a keyword or a boolean",
            ));
        }
    };
    Ok(Some(text.into()))
}

fn shown(value: Option<&Bytes>) -> String {
    value.map_or("nil".to_owned(), |value| {
        String::from_utf8_lossy(value).into_owned()
    })
}
