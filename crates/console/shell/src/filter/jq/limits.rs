//! Limits on the work and the stack of a filter, which runs on the browser's main thread.
//!
//! The limits count instead of measuring time, so a filter stops at the same point on every machine.

use jaq_core::Exn;
use jaq_json::Val;
use std::cell::Cell;

/// The maximum nesting of expressions and function calls.
pub(super) const MAX_DEPTH: usize = 300;
/// The maximum nesting of a value. It is also `serde_json`'s limit for the input.
pub(super) const MAX_VALUE_DEPTH: usize = 128;

// Work is counted in units of one JSON value, or four bytes of a string.
const MAX_WORK: usize = 16_000_000;
const WORK_PER_STEP: usize = 16;
const WORK_PER_INPUT_VALUE: usize = 2_000 * WORK_PER_STEP;
const WORK_PER_INPUT_BYTE: usize = 32;
pub(super) const WORK_PER_OUTPUT_BYTE: usize = 8;

const TOO_MUCH_WORK: &str = "the filter needs more time or memory than this console allows; check it for an endless loop or a huge value";
pub(super) const TOO_DEEP: &str =
    "the filter is nested or recurses more deeply than this console allows";
pub(super) const VALUE_TOO_DEEP: &str = "a value is nested more deeply than this console allows";

/// The result of a check. Its error is a `halt`, which `try` can't catch.
pub(super) type Checked<T = ()> = Result<T, Exn<'static, Val>>;

#[derive(Default)]
pub(super) struct Limits {
    work: Cell<usize>,
    /// The work allowed in addition to `MAX_WORK`, for the input that is being processed.
    input_allowance: Cell<usize>,
    depth: Cell<usize>,
    exceeded: Cell<Option<&'static str>>,
}

impl Limits {
    /// Returns the message of the limit that was exceeded. After that, every check fails.
    pub(crate) fn exceeded(&self) -> Option<&'static str> {
        self.exceeded.get()
    }

    /// Allows more work for new input, so that a filter can handle large input and follow `etcdctl watch` for ever.
    pub(crate) fn allow_for_input(&self, values: usize, bytes: usize) {
        let allowance = bytes.saturating_mul(WORK_PER_INPUT_BYTE);
        let refund = values.saturating_mul(WORK_PER_INPUT_VALUE);
        let refund = refund.saturating_add(self.input_allowance.replace(allowance));
        self.work.set(self.work.get().saturating_sub(refund));
    }

    pub(crate) fn require(&self, holds: bool, message: &'static str) -> Checked {
        if !holds && self.exceeded().is_none() {
            self.exceeded.set(Some(message));
        }
        self.exceeded().map_or(Ok(()), |_| Err(Exn::halt(0)))
    }

    pub(crate) fn spend(&self, work: usize) -> Checked {
        self.work.set(self.work.get().saturating_add(work));
        let beyond_input = self.work.get().saturating_sub(self.input_allowance.get());
        self.require(beyond_input <= MAX_WORK, TOO_MUCH_WORK)
    }

    /// Spends the work of copying the top level of a value.
    pub(crate) fn spend_on_copy(&self, value: &Val) -> Checked {
        self.spend(match value {
            Val::TStr(text) => text.len() / 4,
            Val::Arr(items) => items.len(),
            Val::Obj(fields) => fields.len(),
            _ => 0,
        })
    }

    /// Spends the work of visiting all of a value, and checks its depth. Returns that work.
    pub(crate) fn measure(&self, value: &Val) -> Checked<usize> {
        let before = self.work.get();
        self.visit(value, 0)?;
        Ok(self.work.get() - before + 1)
    }

    fn visit(&self, value: &Val, depth: usize) -> Checked {
        self.require(depth <= MAX_VALUE_DEPTH, VALUE_TOO_DEEP)?;
        self.spend_on_copy(value)?;
        let visit = |child| self.visit(child, depth + 1);
        match value {
            Val::Arr(items) => items.iter().try_for_each(visit),
            Val::Obj(fields) => fields.keys().chain(fields.values()).try_for_each(visit),
            _ => Ok(()),
        }
    }

    /// Runs one step of an expression, one level deeper.
    pub(crate) fn step<T>(&self, run: impl FnOnce() -> T) -> Checked<T> {
        self.require(self.depth.get() < MAX_DEPTH, TOO_DEEP)?;
        self.spend(WORK_PER_STEP)?;
        self.depth.update(|depth| depth + 1);
        let result = run();
        self.depth.update(|depth| depth - 1);
        Ok(result)
    }
}
