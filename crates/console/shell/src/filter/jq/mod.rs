//! `jq`, built on the `jaq` crates. It prints what jq 1.6 prints, but keeps member ids whole, as later versions do.
//!
//! With the `lazy-jq` feature, nothing calls the implementation until [`link_jq`] runs. The app calls that from a Wasm
//! chunk of its own, so the console can start without this code.

mod command;
mod context;
mod functions;
mod guards;
mod limits;
mod paths;
mod program;
mod rewrite;
mod syntax;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod value;

use super::{FilterProcess, StartError};
use std::cell::Cell;

type Start = fn(&[String]) -> Result<FilterProcess, StartError>;

thread_local! {
    static START: Cell<Start> =
        const { Cell::new(if cfg!(feature = "lazy-jq") { not_linked } else { command::start }) };
}

fn not_linked(_: &[String]) -> Result<FilterProcess, StartError> {
    let why = "jq: not loaded yet; enter jq -n 1 to load it, and then try again";
    Err((127, why.to_owned()))
}

/// Makes `jq` available on this thread. Only a build with the `lazy-jq` feature needs this.
pub fn link_jq() {
    START.set(command::start);
}

pub(super) fn jq(words: &[String]) -> Result<FilterProcess, StartError> {
    START.get()(words)
}
