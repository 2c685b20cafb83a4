//! Parser for JSON histories with one event per line. `docs/history.md` describes the format.

use super::events::{
    History, HistoryBuilder, Invocation, ParseError, PendingOperation, cas_input, compare_equals,
    get_input, get_output, observed_value, put_input, range_output, txn_output,
};
use super::plural::count_of;
use bytes::Bytes;
use quorum_check::spec::{Input, Output, Reply, Span};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Map, Value};

/// A JSON event whose type-specific fields have not been interpreted yet.
#[derive(Deserialize)]
struct RawEvent {
    process: Value,
    #[serde(rename = "type")]
    kind: String,
    /// All fields other than `process` and `type`. They depend on the event's type and operation.
    #[serde(flatten)]
    fields: Map<String, Value>,
}

/// Fields that any event may have and that the parser ignores.
const IGNORED_FIELDS: [&str; 4] = ["time", "index", "error", "comment"];

type JsonObject = Map<String, Value>;

/// Parses a JSON history, which is either a single JSON array of events or has one event per line.
///
/// In the line-based form, blank lines and comments are skipped. Leftover array punctuation around an event is ignored
/// too: a leading `[` and a trailing `,` or `]`.
pub(super) fn parse_history(text: &str) -> Result<History, ParseError> {
    let mut builder = HistoryBuilder::default();
    // Some tools write one pretty-printed array, in which an event spans several lines.
    if let Ok(raw_events) = serde_json::from_str::<Vec<&RawValue>>(text) {
        let (mut line, mut prev_offset) = (1, 0);
        for event in raw_events {
            let offset = event.get().as_ptr().addr() - text.as_ptr().addr();
            line += text[prev_offset..offset].matches('\n').count();
            prev_offset = offset;
            handle_event(&mut builder, line, event.get())?;
        }
        return Ok(builder.finish());
    }
    for (line, text) in (1..).zip(text.lines()) {
        let text = text
            .trim()
            .trim_start_matches('[')
            .trim_end_matches([',', ']']);
        if !text.is_empty() && !text.starts_with('#') && !text.starts_with("//") {
            handle_event(&mut builder, line, text)?;
        }
    }
    Ok(builder.finish())
}

fn handle_event(builder: &mut HistoryBuilder, line: usize, text: &str) -> Result<(), ParseError> {
    let line_error = |message: String| ParseError::new(line, message);
    let event: RawEvent = serde_json::from_str(text)
        .map_err(|error| line_error(format!("invalid event: {}", format_json_error(&error))))?;
    let mut fields = event.fields;
    IGNORED_FIELDS
        .iter()
        .for_each(|name| drop(fields.remove(*name)));
    let process = match event.process {
        Value::Number(process) => process.to_string(),
        // Spreadsheets and some tools export numbers as strings.
        Value::String(process) if process.trim().parse::<u64>().is_ok() => {
            process.trim().to_owned()
        }
        // A named process, such as Jepsen's nemesis, injects faults. Its events aren't client operations.
        Value::String(_) => return Ok(()),
        _ => return Err(line_error("\"process\" must be a number".to_owned())),
    };
    match event.kind.trim().to_lowercase().as_str() {
        "invoke" => {
            let invocation = parse_invocation(&mut fields).map_err(line_error)?;
            builder.record_invoke(line, process, invocation)
        }
        "ok" => {
            let PendingOperation { id, input } = builder.take_pending(line, &process)?;
            let reply = parse_reply(&input, &mut fields).map_err(line_error)?;
            let description = reply
                .output
                .as_ref()
                .map_or_else(String::new, describe_output);
            builder.record_ok(line, id, reply, description);
            Ok(())
        }
        "fail" => builder.record_fail(line, &process),
        "info" => builder.record_indeterminate(line, &process),
        other => Err(line_error(format!(
            "unknown \"type\" {other:?}; use invoke, ok, fail or info"
        ))),
    }
}

/// Formats a JSON error without the parser's line number, which is relative to the event and not to the file.
fn format_json_error(error: &serde_json::Error) -> String {
    let text = error.to_string();
    match text.split_once(" at line ") {
        Some((text, _)) => format!("{text} (column {})", error.column()),
        None => text,
    }
}

/// Parses the fields of an `invoke` event.
fn parse_invocation(fields: &mut JsonObject) -> Result<Invocation, String> {
    let description = describe_invocation(fields);
    let input = parse_input(fields)?;
    reject_unknown_fields(fields)?;
    Ok(Invocation { input, description })
}

fn parse_input(fields: &mut JsonObject) -> Result<Input, String> {
    let op = match fields.remove("op") {
        Some(Value::String(op)) => op,
        _ => return Err(format!("\"op\" must be one of {OP_NAMES}")),
    };
    if op == "txn" {
        return Ok(Input::Txn {
            compare: take_object_list(fields, "compare")?
                .into_iter()
                .map(|mut fields| {
                    let (key, value) = (
                        take_key(&mut fields)?,
                        take_optional_value(&mut fields, "value")?,
                    );
                    reject_unknown_fields(&fields)?;
                    Ok(compare_equals(&key, value))
                })
                .collect::<Result<_, String>>()?,
            then: parse_txn_branch(fields, "then")?,
            otherwise: parse_txn_branch(fields, "else")?,
        });
    }
    let key = take_key(fields)?;
    match op.as_str() {
        "get" | "read" => {
            // Register histories have `"value": null` in a read's invocation, because the result is not known yet.
            if let Some(Value::Null) = fields.get("value") {
                fields.remove("value");
            }
            Ok(get_input(take_key_range(key, fields)?))
        }
        "put" | "write" => Ok(put_input(&key, take_required_value(fields, "value")?)),
        "delete" => Ok(Input::Delete {
            span: take_key_range(key, fields)?,
        }),
        "cas" => Ok(cas_input(
            &key,
            take_optional_value(fields, "from")?,
            take_required_value(fields, "to")?,
        )),
        other => Err(format!("unknown \"op\" {other:?}; use one of {OP_NAMES}")),
    }
}

const OP_NAMES: &str = "get, put, delete, cas, txn";

/// Parses the operations of the transaction branch `name` (`then` or `else`). Nested transactions are not allowed.
fn parse_txn_branch(fields: &mut JsonObject, name: &str) -> Result<Vec<Input>, String> {
    let parts = take_object_list(fields, name)?
        .into_iter()
        .map(|mut fields| {
            match fields.get("op").and_then(Value::as_str) {
                Some("get" | "put" | "delete") => {}
                _ => return Err(format!("{name:?} can contain only get, put and delete")),
            }
            let input = parse_input(&mut fields)?;
            reject_unknown_fields(&fields).map(|()| input)
        });
    parts.collect()
}

fn take_object_list(fields: &mut JsonObject, name: &str) -> Result<Vec<JsonObject>, String> {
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

/// Parses the fields of the `ok` event that completes the operation `input`.
fn parse_reply(input: &Input, fields: &mut JsonObject) -> Result<Reply, String> {
    let revision = take_number(fields, "revision")?;
    let output = Some(parse_output(input, fields)?);
    reject_unknown_fields(fields)?;
    Ok(Reply { revision, output })
}

/// Parses the result of the operation `input` from `fields`, removing the fields that it uses.
fn parse_output(input: &Input, fields: &mut JsonObject) -> Result<Output, String> {
    match input {
        Input::Get { span, .. } if span.is_key() => {
            if !fields.contains_key("value") {
                return Err("add \"value\": the value read, or null if none".to_owned());
            }
            let value = take_optional_value(fields, "value")?;
            Ok(get_output(&span.start, value))
        }
        Input::Get { .. } => match fields.remove("values") {
            Some(values) => Ok(range_output(parse_key_values(values)?)),
            None => Err("add \"values\": an object of the keys and values read".to_owned()),
        },
        Input::Put { .. } => {
            // The completion may repeat the written value; ignore it.
            fields.remove("value");
            let before = if fields.contains_key("before") {
                Some(take_optional_value(fields, "before")?.map(observed_value))
            } else {
                None
            };
            Ok(Output::Put { before })
        }
        Input::Delete { .. } | Input::Revoke { .. } => Ok(Output::Deleted {
            count: take_number(fields, "deleted")?,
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
                None => Ok(txn_output(succeeded)),
                Some(results) => Ok(Output::Txn {
                    succeeded,
                    outputs: Some(parse_txn_outputs(branch, results)?),
                }),
            }
        }
    }
}

/// Parses a transaction's `results` array. `branch` lists the operations that the transaction executed, and the array
/// has one element for each.
///
/// An element is a bare result without a field name, such as the value that a get read or the number of keys that a
/// delete removed.
fn parse_txn_outputs(branch: &[Input], results: Value) -> Result<Vec<Output>, String> {
    let results = match results {
        Value::Array(results) if results.len() == branch.len() => results,
        _ => {
            return Err(format!(
                "\"results\" must be a list of {}",
                count_of(branch.len(), "result")
            ));
        }
    };
    let outputs = branch.iter().zip(results).map(|(input, result)| {
        let name = match input {
            Input::Get { span, .. } if span.is_key() => "value",
            Input::Get { .. } => "values",
            Input::Delete { .. } if !result.is_null() => "deleted",
            _ => return parse_output(input, &mut JsonObject::new()),
        };
        parse_output(
            input,
            &mut JsonObject::from_iter([(name.to_owned(), result)]),
        )
    });
    outputs.collect()
}

fn parse_key_values(values: Value) -> Result<Vec<(Bytes, Bytes)>, String> {
    let Value::Object(values) = values else {
        return Err("\"values\" must be an object of keys and values".to_owned());
    };
    let records = values
        .into_iter()
        .map(|(key, value)| match value_to_bytes(value)? {
            Some(value) => Ok((key.into(), value)),
            None => Err("omit keys that do not exist from \"values\"".to_owned()),
        });
    records.collect()
}

fn take_key(fields: &mut JsonObject) -> Result<Bytes, String> {
    Ok(take_optional_value(fields, "key")?.unwrap_or_default())
}

/// Removes the `end` field and returns the range `[key, end)`, or the single key `key` if there is no `end`.
fn take_key_range(key: Bytes, fields: &mut JsonObject) -> Result<Span, String> {
    let end = take_optional_value(fields, "end")?;
    Ok(end.map_or(Span::key(&key), |end| Span::range(&key, &end)))
}

fn take_optional_value(fields: &mut JsonObject, name: &str) -> Result<Option<Bytes>, String> {
    let value = fields.remove(name).unwrap_or(Value::Null);
    value_to_bytes(value).map_err(|error| format!("{name:?}: {error}"))
}

fn take_required_value(fields: &mut JsonObject, name: &str) -> Result<Bytes, String> {
    take_optional_value(fields, name)?.ok_or_else(|| format!("{name:?} is missing"))
}

fn take_number(fields: &mut JsonObject, name: &str) -> Result<Option<u64>, String> {
    let value = fields.remove(name);
    let read = |value: Value| match &value {
        Value::String(text) => text.trim().parse().ok(),
        value => value.as_u64(),
    };
    let number = value.map(|value| read(value).ok_or(format!("{name:?} must be a number")));
    number.transpose()
}

/// Converts a JSON scalar to bytes: a string's contents, or the text of a number or boolean. `null` becomes `None`.
fn value_to_bytes(value: Value) -> Result<Option<Bytes>, String> {
    match value {
        Value::Null => Ok(None),
        Value::String(text) => Ok(Some(text.into())),
        Value::Number(number) => Ok(Some(number.to_string().into())),
        Value::Bool(flag) => Ok(Some(flag.to_string().into())),
        Value::Array(_) | Value::Object(_) => {
            Err("a value must be a string, a number, a boolean or null".to_owned())
        }
    }
}

fn reject_unknown_fields(fields: &JsonObject) -> Result<(), String> {
    match fields.keys().next() {
        Some(name) => Err(format!("unexpected field {name:?}; remove it")),
        None => Ok(()),
    }
}

/// Formats an invocation's field values as one line for reports, such as `put x 1`.
fn describe_invocation(fields: &JsonObject) -> String {
    let mut description = String::new();
    let field_names = [
        "op", "key", "end", "from", "to", "value", "compare", "then", "else",
    ];
    for name in field_names {
        match fields.get(name) {
            None | Some(Value::Null) => {}
            Some(Value::String(text)) if name != "value" => description += &format!("{text} "),
            Some(value) => description += &format!("{value} "),
        }
    }
    description.trim_end().to_owned()
}

/// Formats an operation's result for reports, such as `ok` or `2 deleted`.
fn describe_output(output: &Output) -> String {
    let text = |value: &Bytes| String::from_utf8_lossy(value).into_owned();
    match output {
        Output::Got { records, .. } => match &records[..] {
            [] => "nothing".to_owned(),
            [(_, record)] => record.value.as_ref().map_or(String::new(), text),
            records => format!("{} keys", records.len()),
        },
        Output::Put { .. } => "ok".to_owned(),
        Output::Deleted { count, .. } => {
            count.map_or("ok".to_owned(), |count| format!("{count} deleted"))
        }
        Output::Txn { succeeded, .. } => format!("succeeded: {succeeded}"),
    }
}
