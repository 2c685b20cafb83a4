//! What jq says of JSON values.

use serde_json::Value;
use std::cmp::Ordering;

/// Why a filter ends.
#[derive(Debug)]
pub(super) enum Failure {
    /// An error that jq has, too. `?` ignores it.
    Error(String),
    /// What only the real jq knows.
    Unknown(String),
}

/// For jq everything is true but null and false.
pub(super) fn is_true(value: &Value) -> bool {
    rank(value) > 1
}

/// The place of a value's type in the order of jq, where false comes before true.
pub(super) fn rank(value: &Value) -> usize {
    match value {
        Value::Null => 0,
        Value::Bool(value) => 1 + usize::from(*value),
        Value::Number(_) => 3,
        Value::String(_) => 4,
        Value::Array(_) => 5,
        Value::Object(_) => 6,
    }
}

/// The name of a value's type, as jq's `type` prints it.
pub(super) fn kind(value: &Value) -> &'static str {
    let kinds = [
        "null", "boolean", "boolean", "number", "string", "array", "object",
    ];
    kinds[rank(value)]
}

/// The order of jq.
pub(super) fn order(one: &Value, other: &Value) -> Ordering {
    match (one, other) {
        (Value::Number(one), Value::Number(other)) => {
            let order = one.as_f64().partial_cmp(&other.as_f64());
            // Ids have 64 bits, more than a float can hold.
            let exact = || one.as_u64().cmp(&other.as_u64());
            order.unwrap_or(Ordering::Equal).then_with(exact)
        }
        (Value::String(one), Value::String(other)) => one.cmp(other),
        (Value::Array(one), Value::Array(other)) => {
            let mut differs = one.iter().zip(other).map(|(one, other)| order(one, other));
            let differs = differs.find(|order| order.is_ne());
            differs.unwrap_or(one.len().cmp(&other.len()))
        }
        // First by their names, then by their values, in whatever order they are written.
        (Value::Object(one), Value::Object(other)) => {
            let [mut one, mut other] = [one.clone(), other.clone()];
            one.sort_keys();
            other.sort_keys();
            let [values, others] = [&one, &other].map(|object| object.values().cloned().collect());
            let names = one.keys().cmp(other.keys());
            names.then_with(|| order(&values, &others))
        }
        _ => rank(one).cmp(&rank(other)),
    }
}

/// A string without its quotes; any other value as JSON.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// The items of an array, or the values of an object.
pub(super) fn items(of: Value) -> Result<Vec<Value>, Failure> {
    match of {
        Value::Array(items) => Ok(items),
        Value::Object(items) => Ok(items.into_values().collect()),
        of => {
            let kind = kind(&of);
            Err(Failure::Error(format!("Cannot iterate over {kind}")))
        }
    }
}

/// `.name` or `.[0]`.
pub(super) fn item(of: &Value, which: &Value) -> Result<Value, Failure> {
    let found = match (of, which) {
        (Value::Null, Value::Null | Value::String(_) | Value::Number(_)) => None,
        (Value::Object(items), Value::String(name)) => items.get(name),
        (Value::Array(items), Value::Number(place)) => {
            let place = place.as_i64().unwrap_or(i64::MAX);
            let from = if place < 0 { items.len() as i64 } else { 0 };
            let place = usize::try_from(from + place).ok();
            place.and_then(|place| items.get(place))
        }
        (_, Value::Array(_) | Value::Object(_)) => {
            return Err(Failure::Unknown(format!("the index {which}")));
        }
        _ => {
            let kind = kind(of);
            return Err(Failure::Error(format!("Cannot index {kind} with {which}")));
        }
    };
    Ok(found.cloned().unwrap_or_default())
}

/// Whether a value holds another one: a string a part of it, an array or object something that holds each item.
pub(super) fn contains(whole: &Value, part: &Value) -> bool {
    match (whole, part) {
        (Value::String(whole), Value::String(part)) => whole.contains(part.as_str()),
        (Value::Array(whole), Value::Array(part)) => {
            let mut parts = part.iter();
            parts.all(|part| whole.iter().any(|item| contains(item, part)))
        }
        (Value::Object(whole), Value::Object(part)) => {
            let mut parts = part.iter();
            parts.all(|(name, part)| whole.get(name).is_some_and(|item| contains(item, part)))
        }
        _ => order(whole, part).is_eq(),
    }
}

/// A number as jq writes it: `1.0` is `1`. `None` if it is too large or too small to be exact.
pub(super) fn number(value: f64) -> Option<Value> {
    // From here on, not every whole number has a float of its own.
    const TOO_LARGE: f64 = (1_u64 << 53) as f64;
    match value.abs() {
        size if size < TOO_LARGE && value.fract() == 0.0 => Some(Value::from(value as i64)),
        size if (1e-4..TOO_LARGE).contains(&size) => Some(Value::from(value)),
        _ => None,
    }
}

/// Writes all numbers of a value as jq does.
pub(super) fn tidy(value: Value) -> Option<Value> {
    Some(match value {
        Value::Number(float) if float.is_f64() => number(float.as_f64()?)?,
        Value::Array(items) => items.into_iter().map(tidy).collect::<Option<_>>()?,
        Value::Object(items) => {
            let tidied = |(name, item)| Some((name, tidy(item)?));
            Value::Object(items.into_iter().map(tidied).collect::<Option<_>>()?)
        }
        other => other,
    })
}
