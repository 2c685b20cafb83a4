//! The native functions that enforce the [`Limits`]. `rewrite.rs` wraps every expression in one of them.

use super::context::Jq;
use super::limits::{Checked, Limits, MAX_VALUE_DEPTH, VALUE_TOO_DEEP};
use super::value::{as_float, number};
use jaq_core::box_iter::box_once;
use jaq_core::native::Fun;
use jaq_core::{Bind, Cv, Error, Native, ValX, ValXs};
use jaq_json::{Num, Val};

/// The outputs of an expression. They end after a limit is exceeded.
struct Guarded<'a, T> {
    limits: &'a Limits,
    outputs: ValXs<'a, T, Val>,
    /// The maximum number of further outputs, including a `halt`. jaq panics if an iterator exceeds its size hint.
    remaining: Option<usize>,
    check: fn(&Limits, T) -> Checked<T>,
}

impl<'a, T> Iterator for Guarded<'a, T> {
    type Item = ValX<'a, T, Val>;

    fn next(&mut self) -> Option<Self::Item> {
        if let Some(remaining) = &mut self.remaining {
            *remaining = remaining.checked_sub(1)?;
        }
        let limits = self.limits;
        let checked: Self::Item = match limits.step(|| self.outputs.next()) {
            Ok(None) => return None,
            Ok(Some(Ok(output))) => (self.check)(limits, output),
            // An error can contain a value of any size.
            Ok(Some(Err(exception))) => match exception.get_err().map(Error::into_val) {
                Ok(error) => limits.measure(&error).and(Err(Error::new(error).into())),
                Err(other) => Err(other),
            },
            Err(halt) => Err(halt),
        };
        if limits.exceeded().is_some() {
            self.remaining = Some(0);
        }
        Some(checked)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (0, self.remaining)
    }
}

fn guard<'a, T: 'a>(
    limits: &'a Limits,
    start: impl FnOnce() -> ValXs<'a, T, Val>,
    check: fn(&Limits, T) -> Checked<T>,
) -> ValXs<'a, T, Val> {
    match limits.step(start) {
        Ok(outputs) => Box::new(Guarded {
            limits,
            remaining: outputs.size_hint().1,
            outputs,
            check,
        }),
        Err(halt) => box_once(Err(halt)),
    }
}

fn run<const BUILDS: bool>(mut cv: Cv<'_, Jq>) -> ValXs<'_, Val> {
    let (limits, (filter, context)) = (cv.0.data().limits, cv.0.pop_fun());
    if BUILDS && let Err(halt) = limits.spend_on_copy(&cv.1) {
        return box_once(Err(halt));
    }
    let start = || filter.run((context, cv.1));
    guard(limits, start, |limits, value| match value {
        // `range` and `length` do their own arithmetic, whose results would print as `1.0`.
        Val::Num(Num::Float(_)) => Ok(as_float(&value).map_or(value, number)),
        _ if BUILDS => limits.measure(&value).map(|_| value),
        _ => Ok(value),
    })
}

/// Returns `!step(f)`, which counts the steps and the depth of `f`, and `!build(f)`, which also measures its outputs.
pub(super) fn natives() -> [Fun<Jq>; 2] {
    let with_paths = |name, native: Native<Jq>| -> Fun<Jq> {
        let native = native.with_paths(|mut cv| {
            let (limits, (filter, context)) = (cv.0.data().limits, cv.0.pop_fun());
            let start = || filter.paths((context, cv.1));
            guard(limits, start, |limits, (value, path)| {
                let fits = path.iter().nth(MAX_VALUE_DEPTH).is_none();
                limits.require(fits, VALUE_TOO_DEEP)?;
                Ok((value, path))
            })
        });
        (name, [Bind::Fun(())].into(), native)
    };
    [
        with_paths("!step", Native::<Jq>::new(|cv| run::<false>(cv))),
        with_paths("!build", Native::<Jq>::new(|cv| run::<true>(cv))),
    ]
}
