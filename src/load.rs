//! Deprecated name of the [`benchmark`](crate::benchmark) module, kept for code written against the first release.
#![deprecated(note = "now `benchmark`")]

pub use crate::benchmark::*;
