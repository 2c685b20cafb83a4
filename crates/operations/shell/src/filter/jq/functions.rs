//! The functions of jq that take values, and its operators.

use super::value::{
    Failure, contains, is_true, item, items, kind, number, order, plain, rank, tidy,
};
use base64ct::{Base64, Encoding};
use quorum_base::SharedSort;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The functions without an argument, and those with one.
const FUNCTIONS: [&str; 2] = [
    "length keys not first last add tostring tonumber type sort unique reverse to_entries ascii_downcase empty min max \
     @text @json @base64 @base64d @tsv @csv",
    "select map sort_by join split has test startswith endswith contains",
];

/// The name of a function with this number of arguments, if there is one.
pub(super) fn known(name: &str, arguments: usize) -> Option<&'static str> {
    let mut names = FUNCTIONS[arguments].split(' ');
    names.find(|known| *known == name)
}

/// Calls a function. `given` is its argument, or null if it has none.
pub(super) fn call(name: &str, input: &Value, given: &Value) -> Result<Value, Failure> {
    let unknown = || Failure::Unknown(format!("{name} for {input}"));
    let sorted = |items: &[Value]| {
        let mut items = items.to_vec();
        items.shared_sort_by(order);
        items
    };
    Ok(match (name, input, given) {
        ("not", ..) => Value::from(!is_true(input)),
        ("type", ..) => Value::from(kind(input)),
        ("tostring" | "@text", ..) => Value::from(plain(input)),
        ("@json", ..) => Value::from(input.to_string()),
        ("@base64", ..) => Value::from(Base64::encode_string(plain(input).as_bytes())),
        ("@base64d", ..) => {
            let bytes = Base64::decode_vec(&plain(input)).ok();
            let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
            let what = || format!("{name} for {input}, which is not base64-encoded text");
            Value::from(text.ok_or_else(|| Failure::Unknown(what()))?)
        }
        ("@tsv" | "@csv", Value::Array(_), _) | ("join", _, Value::String(_) | Value::Null) => {
            let cell = |value: Value| match (name, value) {
                (_, Value::Null) => Ok(String::new()),
                (_, value @ (Value::Array(_) | Value::Object(_))) => {
                    Err(Failure::Error(format!("{value} cannot be joined")))
                }
                ("@csv", Value::String(text)) => Ok(format!("\"{}\"", text.replace('"', "\"\""))),
                ("@tsv", Value::String(text)) => {
                    let text = text.replace('\\', "\\\\").replace('\t', "\\t");
                    Ok(text.replace('\n', "\\n").replace('\r', "\\r"))
                }
                (_, value) => Ok(plain(&value)),
            };
            let cells = items(input.clone())?.into_iter().map(cell);
            let between = match (name, given) {
                ("@tsv", _) => "\t",
                ("@csv", _) => ",",
                (_, given) => given.as_str().unwrap_or_default(),
            };
            Value::from(cells.collect::<Result<Vec<_>, _>>()?.join(between))
        }
        ("length", Value::Null, _) => Value::from(0),
        ("length", Value::String(text), _) => Value::from(text.chars().count()),
        ("length", Value::Array(_) | Value::Object(_), _) => items(input.clone())?.len().into(),
        ("keys", Value::Array(items), _) => (0..items.len()).collect(),
        ("keys", Value::Object(items), _) => json!(items.keys().collect::<BTreeSet<_>>()),
        ("to_entries", Value::Object(items), _) => {
            let entry = |(name, item)| json!({ "key": name, "value": item });
            items.iter().map(entry).collect()
        }
        ("first", ..) => item(input, &Value::from(0))?,
        ("last", ..) => item(input, &Value::from(-1))?,
        ("sort", Value::Array(items), _) => Value::Array(sorted(items)),
        ("min", Value::Array(items), _) => sorted(items).first().cloned().unwrap_or_default(),
        ("max", Value::Array(items), _) => sorted(items).pop().unwrap_or_default(),
        ("unique", Value::Array(items), _) => {
            let mut items = sorted(items);
            items.dedup_by(|one, other| order(one, other).is_eq());
            Value::Array(items)
        }
        ("reverse", Value::Null, _) => json!([]),
        ("reverse", Value::Array(items), _) => items.iter().rev().cloned().collect(),
        ("add", ..) => {
            let mut items = items(input.clone())?.into_iter();
            items.try_fold(Value::Null, |sum, item| two("+", &sum, &item))?
        }
        ("ascii_downcase", Value::String(text), _) => Value::from(text.to_ascii_lowercase()),
        ("tonumber", Value::Number(_), _) => input.clone(),
        ("tonumber", Value::String(text), _) => match serde_json::from_str(text) {
            Ok(found @ Value::Number(_)) => tidy(found).ok_or_else(unknown)?,
            _ => {
                return Err(Failure::Error(format!(
                    "{input} cannot be parsed as a number"
                )));
            }
        },
        ("split", Value::String(text), Value::String(between)) => match between.as_str() {
            _ if text.is_empty() => json!([]),
            "" => text.chars().map(String::from).collect(),
            between => text.split(between).collect(),
        },
        ("has", Value::Object(items), Value::String(name)) => Value::from(items.contains_key(name)),
        ("has", Value::Array(items), Value::Number(place)) => {
            let places = 0.0..items.len() as f64;
            Value::from(place.as_f64().is_some_and(|place| places.contains(&place)))
        }
        ("test", Value::String(text), Value::String(pattern)) => {
            // jq also knows the letters of other languages, and for it a text may end before its last line break.
            let is_simple = text.is_ascii() && !text.contains('\n');
            let is_known = is_simple || !pattern.contains(['\\', '$']);
            let pattern = regex_lite::Regex::new(pattern).ok().filter(|_| is_known);
            Value::from(pattern.ok_or_else(unknown)?.is_match(text))
        }
        ("startswith", Value::String(text), Value::String(part)) => text.starts_with(part).into(),
        ("endswith", Value::String(text), Value::String(part)) => text.ends_with(part).into(),
        ("contains", ..) if rank(input) == rank(given) => Value::from(contains(input, given)),
        ("length", Value::Number(_), _) | ("test", _, Value::Array(_)) | ("join", ..) => {
            return Err(unknown());
        }
        (.., Value::Null) => return Err(Failure::Error(format!("{} has no {name}", kind(input)))),
        _ => return Err(Failure::Error(format!("{input} has no {name}({given})"))),
    })
}

/// Applies an operator to two values.
pub(super) fn two(operator: &str, left: &Value, right: &Value) -> Result<Value, Failure> {
    let order = order(left, right);
    Ok(match (operator, left, right) {
        ("==", ..) => Value::from(order.is_eq()),
        ("!=", ..) => Value::from(order.is_ne()),
        ("<", ..) => Value::from(order.is_lt()),
        (">", ..) => Value::from(order.is_gt()),
        ("<=", ..) => Value::from(order.is_le()),
        (">=", ..) => Value::from(order.is_ge()),
        ("+", Value::Null, other) | ("+", other, Value::Null) => other.clone(),
        ("+", Value::String(one), Value::String(two)) => Value::from(format!("{one}{two}")),
        ("+", Value::Array(one), Value::Array(two)) => Value::Array([&one[..], &two[..]].concat()),
        ("+", Value::Object(one), Value::Object(two)) => {
            let mut both = one.clone();
            both.extend(two.clone());
            Value::Object(both)
        }
        _ => {
            let what = format!("{} {operator} {}", kind(left), kind(right));
            let result = match (operator, left.as_f64(), right.as_f64()) {
                ("+", Some(one), Some(two)) => number(one + two),
                ("-", Some(one), Some(two)) => number(one - two),
                ("*", Some(one), Some(two)) => number(one * two),
                ("/", Some(one), Some(two)) => number(one / two),
                ("+", ..) => return Err(Failure::Error(format!("cannot compute {what}"))),
                _ => None,
            };
            result.ok_or(Failure::Unknown(what))?
        }
    })
}
