//! Deprecated name of the [`script`](crate::script) module, kept for code written against the first release.
#![deprecated(note = "now `script`")]

pub use crate::script::*;
