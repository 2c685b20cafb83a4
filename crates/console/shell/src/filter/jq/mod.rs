//! `jq`, built on the `jaq` crates. It prints what jq 1.6 prints, but keeps member ids whole, as later versions do.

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

pub(super) use command::start as jq;
