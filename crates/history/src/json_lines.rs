//! Histories as JSON, one event per line: `docs/history.md`.

use super::events::{
    Call, Events, History, Unreadable, cas, compared, get, got, got_all, has, put, seen,
};
use bytes::Bytes;
use quorum_check::spec::{Input, Output, Reply, Span};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Map, Value};

/// An event as it is written.
#[derive(Deserialize)]
struct WrittenEvent {
    process: Value,
    #[serde(rename = "type")]
    kind: String,
    /// All other fields. They depend on the kind of event.
    #[serde(flatten)]
    fields: Map<String, Value>,
}

/// Fields that are allowed and ignored.
const COMMENTS: [&str; 4] = ["time", "index", "error", "comment"];

type Fields = Map<String, Value>;

/// Reads events, one on each line. Skips empty lines and comments, and the brackets and commas that make a JSON list of
/// the lines.
pub(super) fn read(text: &str) -> Result<History, Unreadable> {
    let mut events = Events::default();
    // Other programs write one list, with a line for each field.
    if let Ok(all) = serde_json::from_str::<Vec<&RawValue>>(text) {
        let (mut line, mut seen) = (1, 0);
        for event in all {
            let at = event.get().as_ptr().addr() - text.as_ptr().addr();
            line += text[seen..at].matches('\n').count();
            seen = at;
            happen(&mut events, line, event.get())?;
        }
        return Ok(events.finish());
    }
    for (line, text) in (1..).zip(text.lines()) {
        let text = text
            .trim()
            .trim_start_matches('[')
            .trim_end_matches([',', ']']);
        if !text.is_empty() && !text.starts_with('#') && !text.starts_with("//") {
            happen(&mut events, line, text)?;
        }
    }
    Ok(events.finish())
}

fn happen(events: &mut Events, line: usize, text: &str) -> Result<(), Unreadable> {
    let wrong = |why: String| Unreadable::new(line, why);
    let event: WrittenEvent = serde_json::from_str(text)
        .map_err(|error| wrong(format!("invalid event: {}", without_place(&error))))?;
    let mut fields = event.fields;
    COMMENTS.iter().for_each(|name| drop(fields.remove(*name)));
    let process = match event.process {
        Value::Number(process) => process.to_string(),
        // As spreadsheets and some programs write numbers.
        Value::String(process) if process.trim().parse::<u64>().is_ok() => {
            process.trim().to_owned()
        }
        // Jepsen's nemesis has a name in place of a number. Its faults are no operations of clients.
        Value::String(_) => return Ok(()),
        _ => return Err(wrong("\"process\" must be a number".to_owned())),
    };
    match event.kind.trim().to_lowercase().as_str() {
        "invoke" => {
            let call = call(&mut fields).map_err(wrong)?;
            events.call(line, process, call)
        }
        "ok" => {
            let (operation, input) = events.end(line, &process)?;
            let reply = reply(&input, &mut fields).map_err(wrong)?;
            let words = reply.output.as_ref().map_or_else(String::new, told);
            events.answered(line, operation, reply, words);
            Ok(())
        }
        "fail" => events.never(line, &process),
        "info" => events.unknown(line, &process),
        other => Err(wrong(format!(
            "unknown \"type\" {other:?}; use invoke, ok, fail or info"
        ))),
    }
}

/// The message of the JSON parser without its line number, which is always 1.
fn without_place(error: &serde_json::Error) -> String {
    let text = error.to_string();
    match text.split_once(" at line ") {
        Some((text, _)) => format!("{text} (column {})", error.column()),
        None => text,
    }
}

/// Reads what an `invoke` asks for.
fn call(fields: &mut Fields) -> Result<Call, String> {
    let words = words(fields);
    let input = input(fields)?;
    nothing_else(fields)?;
    Ok(Call { input, words })
}

fn input(fields: &mut Fields) -> Result<Input, String> {
    let op = match fields.remove("op") {
        Some(Value::String(op)) => op,
        _ => return Err(format!("\"op\" must be one of {OPS}")),
    };
    if op == "txn" {
        return Ok(Input::Txn {
            compare: items(fields, "compare")?
                .into_iter()
                .map(|mut fields| {
                    let (key, value) = (key(&mut fields)?, value(&mut fields, "value")?);
                    nothing_else(&fields)?;
                    Ok(has(&key, value))
                })
                .collect::<Result<_, String>>()?,
            then: inputs(fields, "then")?,
            otherwise: inputs(fields, "else")?,
        });
    }
    let key = key(fields)?;
    match op.as_str() {
        "get" | "read" => {
            // Histories of registers have `"value": null` here, since the answer is not known yet.
            if let Some(Value::Null) = fields.get("value") {
                fields.remove("value");
            }
            Ok(get(span(key, fields)?))
        }
        "put" | "write" => Ok(put(&key, some(fields, "value")?)),
        "delete" => Ok(Input::Delete {
            span: span(key, fields)?,
        }),
        "cas" => Ok(cas(&key, value(fields, "from")?, some(fields, "to")?)),
        other => Err(format!("unknown \"op\" {other:?}; use one of {OPS}")),
    }
}

const OPS: &str = "get, put, delete, cas, txn";

/// Reads the parts of a transaction. They cannot be transactions themselves.
fn inputs(fields: &mut Fields, name: &str) -> Result<Vec<Input>, String> {
    let parts = items(fields, name)?.into_iter().map(|mut fields| {
        match fields.get("op").and_then(Value::as_str) {
            Some("get" | "put" | "delete") => {}
            _ => return Err(format!("{name:?} can contain only get, put and delete")),
        }
        let input = input(&mut fields)?;
        nothing_else(&fields).map(|()| input)
    });
    parts.collect()
}

fn items(fields: &mut Fields, name: &str) -> Result<Vec<Fields>, String> {
    let list = match fields.remove(name) {
        None => return Ok(Vec::new()),
        Some(Value::Array(list)) => list,
        Some(_) => return Err(format!("{name:?} must be a list")),
    };
    let items = list.into_iter().map(|item| match item {
        Value::Object(fields) => Ok(fields),
        _ => Err(format!("{name:?} must be a list of objects")),
    });
    items.collect()
}

/// Reads an `ok`.
fn reply(input: &Input, fields: &mut Fields) -> Result<Reply, String> {
    let revision = number(fields, "revision")?;
    let output = Some(output(input, fields)?);
    nothing_else(fields)?;
    Ok(Reply { revision, output })
}

/// Reads the answer in an `ok`.
fn output(input: &Input, fields: &mut Fields) -> Result<Output, String> {
    match input {
        Input::Get { span, .. } if span.is_key() => match fields.contains_key("value") {
            true => Ok(got(&span.start, value(fields, "value")?)),
            false => Err("add \"value\": the value read, or null if none".to_owned()),
        },
        Input::Get { .. } => match fields.remove("values") {
            Some(values) => Ok(got_all(records(values)?)),
            None => Err("add \"values\": an object of the keys and values read".to_owned()),
        },
        Input::Put { .. } => {
            // The answer may repeat the value.
            fields.remove("value");
            let before = match fields.contains_key("before") {
                true => Some(value(fields, "before")?.map(seen)),
                false => None,
            };
            Ok(Output::Put { before })
        }
        Input::Delete { .. } | Input::Revoke { .. } => Ok(Output::Deleted {
            count: number(fields, "deleted")?,
            before: None,
        }),
        Input::Txn {
            then, otherwise, ..
        } => {
            let succeeded = match fields.remove("succeeded") {
                Some(Value::Bool(succeeded)) => succeeded,
                _ => {
                    return Err("\"succeeded\" must be true or false".to_owned());
                }
            };
            let branch = if succeeded { then } else { otherwise };
            match fields.remove("results") {
                None => Ok(compared(succeeded)),
                Some(results) => Ok(Output::Txn {
                    succeeded,
                    outputs: Some(outputs(branch, results)?),
                }),
            }
        }
    }
}

/// Reads the results of the parts of a transaction. Each is a bare value, without the name of its field.
fn outputs(branch: &[Input], results: Value) -> Result<Vec<Output>, String> {
    let results = match results {
        Value::Array(results) if results.len() == branch.len() => results,
        _ => {
            return Err(format!(
                "\"results\" must be a list of {} results",
                branch.len()
            ));
        }
    };
    let outputs = branch.iter().zip(results).map(|(input, result)| {
        let name = match input {
            Input::Get { span, .. } if span.is_key() => "value",
            Input::Get { .. } => "values",
            Input::Delete { .. } if !result.is_null() => "deleted",
            _ => return output(input, &mut Fields::new()),
        };
        output(input, &mut Fields::from_iter([(name.to_owned(), result)]))
    });
    outputs.collect()
}

fn records(values: Value) -> Result<Vec<(Bytes, Bytes)>, String> {
    let Value::Object(values) = values else {
        return Err("\"values\" must be an object of keys and values".to_owned());
    };
    let records = values.into_iter().map(|(key, value)| match bytes(value)? {
        Some(value) => Ok((key.into(), value)),
        None => Err("omit keys that do not exist from \"values\"".to_owned()),
    });
    records.collect()
}

fn key(fields: &mut Fields) -> Result<Bytes, String> {
    Ok(value(fields, "key")?.unwrap_or_default())
}

/// One key, or all from it up to `end`.
fn span(key: Bytes, fields: &mut Fields) -> Result<Span, String> {
    let end = value(fields, "end")?;
    Ok(end.map_or(Span::key(&key), |end| Span::range(&key, &end)))
}

fn value(fields: &mut Fields, name: &str) -> Result<Option<Bytes>, String> {
    let value = fields.remove(name).unwrap_or(Value::Null);
    bytes(value).map_err(|error| format!("{name:?}: {error}"))
}

fn some(fields: &mut Fields, name: &str) -> Result<Bytes, String> {
    value(fields, name)?.ok_or_else(|| format!("{name:?} is missing"))
}

fn number(fields: &mut Fields, name: &str) -> Result<Option<u64>, String> {
    let value = fields.remove(name);
    let read = |value: Value| match &value {
        Value::String(text) => text.trim().parse().ok(),
        value => value.as_u64(),
    };
    let number = value.map(|value| read(value).ok_or(format!("{name:?} must be a number")));
    number.transpose()
}

/// Strings are taken as they are, numbers and booleans as they are written.
fn bytes(value: Value) -> Result<Option<Bytes>, String> {
    match value {
        Value::Null => Ok(None),
        Value::String(text) => Ok(Some(text.into())),
        Value::Number(number) => Ok(Some(number.to_string().into())),
        Value::Bool(truth) => Ok(Some(truth.to_string().into())),
        Value::Array(_) | Value::Object(_) => {
            Err("a value must be a string, a number, a boolean or null".to_owned())
        }
    }
}

fn nothing_else(fields: &Fields) -> Result<(), String> {
    match fields.keys().next() {
        Some(name) => Err(format!("unexpected field {name:?}; remove it")),
        None => Ok(()),
    }
}

/// The fields of a call in one line, as they were written.
fn words(fields: &Fields) -> String {
    let mut words = String::new();
    let told = [
        "op", "key", "end", "from", "to", "value", "compare", "then", "else",
    ];
    for name in told {
        match fields.get(name) {
            None | Some(Value::Null) => {}
            Some(Value::String(text)) if name != "value" => words += &format!("{text} "),
            Some(value) => words += &format!("{value} "),
        }
    }
    words.trim_end().to_owned()
}

/// An answer in words.
fn told(output: &Output) -> String {
    let text = |value: &Bytes| String::from_utf8_lossy(value).into_owned();
    match output {
        Output::Got { records, .. } => match &records[..] {
            [] => "nothing".to_owned(),
            [(_, seen)] => seen.value.as_ref().map_or(String::new(), text),
            records => format!("{} keys", records.len()),
        },
        Output::Put { .. } => "ok".to_owned(),
        Output::Deleted { count, .. } => {
            count.map_or("ok".to_owned(), |count| format!("{count} deleted"))
        }
        Output::Txn { succeeded, .. } => format!("succeeded: {succeeded}"),
    }
}
