//! Applies a filter to a value.

use super::functions::{call, two};
use super::parse::Filter;
use super::value::{Failure, is_true, item, items, order};
use quorum_base::SharedSort;
use serde_json::{Map, Value};

/// Takes the results of a filter one by one. If it fails, the filter ends.
type Next<'a> = &'a mut dyn FnMut(Value) -> Result<(), Failure>;

/// Applies a filter to a value, and hands on each result. Where several parts of a filter have several results, they are
/// combined in the order of jq.
pub(super) fn run(filter: &Filter, input: &Value, next: Next<'_>) -> Result<(), Failure> {
    match filter {
        Filter::Here => next(input.clone()),
        Filter::Value(value) => next(value.clone()),
        // As in jq 1.6, this also ends what follows, if that fails.
        Filter::Maybe(inner) => match run(inner, input, next) {
            Err(Failure::Error(_)) => Ok(()),
            ran => ran,
        },
        Filter::Item(both, maybe) => run(&both.1, input, &mut |which| {
            run(&both.0, input, &mut |of| match item(&of, &which) {
                Err(Failure::Error(_)) if *maybe => Ok(()),
                found => next(found?),
            })
        }),
        Filter::Items(of, maybe) => run(of, input, &mut |of| match items(of) {
            Err(Failure::Error(_)) if *maybe => Ok(()),
            found => found?.into_iter().try_for_each(&mut *next),
        }),
        Filter::List(inner) => next(Value::Array(all(inner, input)?)),
        Filter::Object(fields) => object(fields, &Map::new(), input, next),
        Filter::Two("|", both) => run(&both.0, input, &mut |value| run(&both.1, &value, next)),
        Filter::Two(",", both) => {
            run(&both.0, input, next)?;
            run(&both.1, input, next)
        }
        Filter::Two("//", both) => {
            let mut found = false;
            run(&both.0, input, &mut |value| match is_true(&value) {
                true => {
                    found = true;
                    next(value)
                }
                false => Ok(()),
            })?;
            match found {
                true => Ok(()),
                false => run(&both.1, input, next),
            }
        }
        Filter::Two(operator @ ("and" | "or"), both) => run(&both.0, input, &mut |left| {
            let decides = *operator == "or";
            if is_true(&left) == decides {
                return next(Value::Bool(decides));
            }
            run(&both.1, input, &mut |right| {
                next(Value::Bool(is_true(&right)))
            })
        }),
        Filter::Two(operator, both) => run(&both.1, input, &mut |right| {
            run(&both.0, input, &mut |left| {
                next(two(operator, &left, &right)?)
            })
        }),
        Filter::Call("empty", _) => Ok(()),
        Filter::Call("select", Some(test)) => {
            run(test, input, &mut |value| match is_true(&value) {
                true => next(input.clone()),
                false => Ok(()),
            })
        }
        Filter::Call("sort_by", Some(by)) => {
            let Value::Array(items) = input else {
                return Err(Failure::Error(format!("{input} cannot be sorted")));
            };
            let keyed = items
                .iter()
                .map(|item| Ok((Value::Array(all(by, item)?), item)));
            let mut keyed = keyed.collect::<Result<Vec<_>, Failure>>()?;
            keyed.shared_sort_by(|(one, _), (other, _)| order(one, other));
            next(keyed.into_iter().map(|(_, item)| item.clone()).collect())
        }
        Filter::Call(name, Some(argument)) => run(argument, input, &mut |given| {
            next(call(name, input, &given)?)
        }),
        Filter::Call(name, None) => next(call(name, input, &Value::Null)?),
    }
}

fn all(filter: &Filter, input: &Value) -> Result<Vec<Value>, Failure> {
    let mut found = Vec::new();
    run(filter, input, &mut |value| {
        found.push(value);
        Ok(())
    })?;
    Ok(found)
}

/// Adds fields to an object: one object for each combination of their results.
fn object(
    fields: &[(Filter, Filter)],
    begun: &Map<String, Value>,
    input: &Value,
    next: Next<'_>,
) -> Result<(), Failure> {
    let Some(((name, value), rest)) = fields.split_first() else {
        return next(Value::Object(begun.clone()));
    };
    run(name, input, &mut |name| {
        let Value::String(name) = name else {
            return Err(Failure::Error(format!(
                "the object key {name} is not a string"
            )));
        };
        run(value, input, &mut |value| {
            let mut object_so_far = begun.clone();
            object_so_far.insert(name.clone(), value);
            object(rest, &object_so_far, input, next)
        })
    })
}
