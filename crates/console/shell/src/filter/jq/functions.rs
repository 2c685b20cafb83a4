//! Native functions: the operators, and the parts of jaq's library that are left out of the build or differ from jq's.

use super::context::Jq;
use super::limits::{Checked, Limits};
use super::value::{as_float, as_text, calculate, describe, error, number, parse_json, type_name};
use base64ct::{Base64, Base64Unpadded, Encoding};
use jaq_core::box_iter::box_once;
use jaq_core::native::{Fun, v};
use jaq_core::ops::Math;
use jaq_core::{Cv, Native, ValT};
use jaq_json::Val;
use regex_lite::{Match, RegexBuilder};

/// Defines a native function with one output. Its arguments are listed last first.
macro_rules! native {
    ($name:literal, |$limits:pat_param, $input:pat_param $(, $argument:ident)*| $body:expr) => {
        ($name, v(<[&str]>::len(&[$(stringify!($argument)),*])), Native::<Jq>::new(|cv| {
            fn call(#[allow(unused_mut)] mut cv: Cv<'_, Jq>) -> Checked<Val> {
                $(let $argument = cv.0.pop_var();)*
                let ($limits, $input) = (cv.0.data().limits, cv.1);
                $body
            }
            box_once(call(cv))
        }))
    };
}

#[rustfmt::skip]
pub(super) fn natives() -> Vec<Fun<Jq>> {
    vec![
        native!("+", |limits, _, left, right| apply_operator(limits, left, Math::Add, right)),
        native!("-", |limits, _, left, right| apply_operator(limits, left, Math::Sub, right)),
        native!("*", |limits, _, left, right| apply_operator(limits, left, Math::Mul, right)),
        native!("/", |limits, _, left, right| apply_operator(limits, left, Math::Div, right)),
        native!("%", |limits, _, left, right| apply_operator(limits, left, Math::Rem, right)),
        native!("!compare", |limits, _, left, right| compare(limits, &left, &right)),
        native!("!key", |_, key| object_key(key)),
        native!("_sum", |limits, items| sum(limits, items)),
        native!("_spend_on_search", |limits, whole, part| {
            limits.spend(limits.measure(&whole)?.saturating_mul(limits.measure(&part)?) / 16)?;
            Ok(whole)
        }),
        native!("_type", |_, value| Ok(type_name(&value).to_owned().into())),
        native!("fromjson", |_, text| {
            parse_json(&as_text(&text)?).map_err(|reason| error(format!("{reason} (while parsing {text})")))
        }),
        native!("sqrt", |_, value| Ok(number(float(&value)?.sqrt()))),
        native!("pow", |_, _, exponent, base| power(float(&base)?, float(&exponent)?)),
        native!("encode_base64", |_, text| Ok(Base64::encode_string(as_text(&text)?.as_bytes()).into())),
        native!("decode_base64", |_, text| decode_base64(&text)),
        native!("matches", |limits, text, flags, regex| search(limits, &text, &regex, &flags, SearchOutput::Matches)),
        native!("split_", |limits, text, flags, regex| search(limits, &text, &regex, &flags, SearchOutput::Gaps)),
        native!("split_matches", |limits, text, flags, regex| search(limits, &text, &regex, &flags, SearchOutput::Both)),
        ("inputs", v(0), Native::new(|cv| {
            let inputs = cv.0.data().inputs;
            Box::new(std::iter::from_fn(|| inputs.borrow_mut().pop_front().map(Ok)))
        })),
    ]
}

fn apply_operator(limits: &Limits, left: Val, operator: Math, right: Val) -> Checked<Val> {
    limits.measure(&left)?;
    limits.measure(&right)?;
    calculate(limits, left, operator, right)
}

/// Returns -1, 0 or 1.
fn compare(limits: &Limits, left: &Val, right: &Val) -> Checked<Val> {
    if type_name(left) == type_name(right) {
        limits.measure(left)?;
        limits.measure(right)?;
    }
    Ok(Val::from(left.cmp(right) as isize))
}

fn object_key(key: Val) -> Checked<Val> {
    let message = || format!("Object keys must be strings, not {}", describe(&key));
    as_text(&key).map_err(|_| error(message()))?;
    Ok(key)
}

/// Adds the items of an array in linear time. With `reduce`, each partial sum would be measured.
fn sum(limits: &Limits, items: Val) -> Checked<Val> {
    limits.measure(&items)?;
    let add = |sum, item: Result<_, _>| calculate(limits, sum, Math::Add, item?);
    items.values().try_fold(Val::Null, add)
}

fn float(value: &Val) -> Checked<f64> {
    as_float(value).ok_or_else(|| error(format!("{} is not a number", describe(value))))
}

/// Supports only integer exponents, because `powf` rounds differently on different platforms.
fn power(base: f64, exponent: f64) -> Checked<Val> {
    if exponent.fract() != 0.0 || exponent.abs() > 1024.0 {
        let message = "this console's pow needs an integer exponent from -1024 to 1024";
        return Err(error(message.to_owned()));
    }
    let power: f64 = std::iter::repeat_n(base, exponent.abs() as usize).product();
    Ok(number(if exponent < 0.0 { 1.0 / power } else { power }))
}

fn decode_base64(text: &Val) -> Checked<Val> {
    let bytes = Base64Unpadded::decode_vec(as_text(text)?.trim_end_matches('='));
    let bytes = bytes.map_err(|_| error(format!("{} is not valid base64 data", describe(text))))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned().into())
}

/// The parts of a string that a regex search returns.
#[derive(PartialEq)]
enum SearchOutput {
    Matches,
    Gaps,
    Both,
}

/// Searches with the regex engine that `grep` uses. Returns each match as an array of its groups, as `jaq-std` expects.
fn search(
    limits: &Limits,
    text: &Val,
    regex: &Val,
    flags: &Val,
    keep: SearchOutput,
) -> Checked<Val> {
    let (text, pattern) = (as_text(text)?, as_text(regex)?);
    let flags = match flags {
        Val::Null => "".into(),
        flags => as_text(flags)?,
    };
    if let Some(flag) = flags.chars().find(|flag| !"ginx".contains(*flag)) {
        let message = format!("this console supports the regex flags g, i, n and x, not {flag}");
        return Err(error(message));
    }
    limits.spend((text.len() / 8 + 16).saturating_mul(pattern.len() + 8))?;
    let regex = RegexBuilder::new(&pattern)
        .case_insensitive(flags.contains('i'))
        .ignore_whitespace(flags.contains('x'))
        .size_limit(50_000)
        .build()
        .map_err(|reason| {
            error(format!(
                "this console cannot use the regex {regex}: {reason}"
            ))
        })?;

    let string = |text: &str| Val::from(text.to_owned());
    let group = |(position, (found, name)): (usize, (Option<Match>, Option<&str>))| {
        let count = |text: &str| text.chars().count() as isize;
        let offset = found.map_or(-1, |found| count(&text[..found.start()]));
        let found = found.map(|found| found.as_str());
        let fields = [
            ("offset", offset.into()),
            ("length", found.map_or(0, count).into()),
            ("string", found.map_or(Val::Null, string)),
            ("name", name.map_or(Val::Null, string)),
        ];
        let fields = fields.into_iter().take(if position == 0 { 3 } else { 4 });
        Val::obj(fields.map(|(key, value)| (string(key), value)).collect())
    };
    let (mut parts, mut end) = (Vec::new(), 0);
    for groups in regex.captures_iter(&text) {
        limits.spend(groups.len().saturating_mul(64 + text.len() / 64))?;
        let skips_empty = flags.contains('n');
        let Some(whole) = (groups.get(0)).filter(|whole| !(skips_empty && whole.is_empty())) else {
            continue;
        };
        if keep != SearchOutput::Matches {
            parts.push(string(&text[end..whole.start()]));
        }
        if keep != SearchOutput::Gaps {
            let named = groups.iter().zip(regex.capture_names());
            parts.push(named.enumerate().map(group).collect());
        }
        end = whole.end();
        if !flags.contains('g') {
            break;
        }
    }
    if keep != SearchOutput::Matches {
        parts.push(string(&text[end..]));
    }
    Ok(parts.into_iter().collect())
}
