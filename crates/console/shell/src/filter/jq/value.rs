//! JSON values: parsing, and jq's numbers and operators.
//!
//! jaq has integers of any size and prints `4 / 2` as `2.0`. Here, as in jq, arithmetic uses floats. Integers of up to 64
//! bits, such as member ids, stay exact until they are used in arithmetic.

use super::limits::{Checked, Limits};
use jaq_core::ops::Math;
use jaq_core::{Error, Exn, ValT as _};
use jaq_json::{Num, Val};
use serde_json::Value;
use std::borrow::Cow;

pub(super) fn error(message: String) -> Exn<'static, Val> {
    Error::new(message.into()).into()
}

pub(super) fn type_name(value: &Val) -> &'static str {
    match value {
        Val::Null => "null",
        Val::Bool(_) => "boolean",
        Val::Num(_) => "number",
        Val::TStr(_) | Val::BStr(_) => "string",
        Val::Arr(_) => "array",
        Val::Obj(_) => "object",
    }
}

/// Describes a value in an error message, as in `number (3)`. Arrays and objects are only named.
pub(super) fn describe(value: &Val) -> String {
    match value {
        Val::Arr(_) | Val::Obj(_) => type_name(value).to_owned(),
        _ => format!("{} ({value})", type_name(value)),
    }
}

pub(super) fn as_text(value: &Val) -> Checked<Cow<'_, str>> {
    match value {
        Val::TStr(text) => Ok(String::from_utf8_lossy(text)),
        _ => Err(error(format!("{} is not a string", describe(value)))),
    }
}

pub(super) fn as_float(value: &Val) -> Option<f64> {
    jaq_std::ValT::as_f64(value)
}

/// Returns a number that prints as in jq. NaN becomes null, because it can't be sorted.
pub(super) fn number(float: f64) -> Val {
    if float.is_nan() {
        return Val::Null;
    }
    if f64::from(float as i32) == float {
        return Val::from(float as isize);
    }
    let float = float.clamp(f64::MIN, f64::MAX);
    let scientific = format!("{float:e}");
    let text = match scientific.split_once('e') {
        Some((digits, exponent)) if !(1e-4..1e20).contains(&float.abs()) => {
            format!("{digits}e{:+03}", exponent.parse().unwrap_or(0))
        }
        _ => float.to_string(),
    };
    Val::from_num(&text).unwrap_or_default()
}

pub(super) fn from_json(json: Value) -> Val {
    match json {
        Value::Null => Val::Null,
        Value::Bool(value) => value.into(),
        Value::Number(value) => match value.as_i128() {
            Some(integer) => Val::Num(Num::from_integral(integer)),
            None => value.as_f64().map_or(Val::Null, number),
        },
        Value::String(text) => text.into(),
        Value::Array(items) => items.into_iter().map(from_json).collect(),
        Value::Object(fields) => {
            let field = |(name, value): (String, _)| (name.into(), from_json(value));
            Val::obj(fields.into_iter().map(field).collect())
        }
    }
}

pub(super) fn parse_json(text: &str) -> serde_json::Result<Val> {
    serde_json::from_str(text).map(from_json)
}

/// Applies an arithmetic operator.
pub(super) fn calculate(limits: &Limits, left: Val, operator: Math, right: Val) -> Checked<Val> {
    let fail = |message: &str| {
        let verb = match operator {
            Math::Add => "added",
            Math::Sub => "subtracted",
            Math::Mul => "multiplied",
            Math::Div | Math::Rem => "divided",
        };
        let (left, right) = (describe(&left), describe(&right));
        Err(error(format!(
            "{left} and {right} cannot be {verb}{message}"
        )))
    };
    const BY_ZERO: &str = " because the divisor is zero";
    let repeat = |text: &[u8], count: f64| {
        let times = (count as usize).max(1);
        limits.spend(times.saturating_mul(text.len().div_ceil(4)))?;
        let repeated = (count > 0.0).then(|| Val::utf8_str(text.repeat(times)));
        Ok(repeated.unwrap_or_default())
    };
    match (operator, as_float(&left), as_float(&right), &left, &right) {
        (Math::Div, Some(_), Some(0.0), ..) => fail(BY_ZERO),
        (Math::Rem, Some(left), Some(right), ..) => match right as i64 {
            0 => fail(BY_ZERO),
            right => Ok(number((left as i64).wrapping_rem(right) as f64)),
        },
        (_, Some(left), Some(right), ..) => Ok(number(operator.run(left, right))),
        (Math::Mul, _, Some(count), Val::TStr(text), _)
        | (Math::Mul, Some(count), _, _, Val::TStr(text)) => repeat(text, count),
        (Math::Add, .., Val::Null, _)
        | (Math::Add, .., Val::Null)
        | (Math::Add | Math::Div, .., Val::TStr(_), Val::TStr(_))
        | (Math::Add | Math::Sub, .., Val::Arr(_), Val::Arr(_))
        | (Math::Add | Math::Mul, .., Val::Obj(_), Val::Obj(_)) => Ok(operator.run(left, right)?),
        _ => fail(""),
    }
}
