//! Parses client histories, such as those that Jepsen records, and reports whether they are linearizable.
//!
//! A history is a sequence of events, each of which is the invocation or the completion of an operation by a client
//! process. [`read`] parses a text in any supported [`Format`] into a [`History`]. [`report()`] runs the linearizability
//! checker of `quorum-check` on the history and formats the result. `docs/history.md` describes the formats.

mod edn;
mod edn_nesting;
mod events;
mod file;
mod initial;
mod jepsen;
mod jepsen_text;
mod json_lines;
mod plural;
mod report;
mod versions;

pub use events::{History, ParseError};
pub use file::{Format, read};
pub use initial::InitialValues;
pub use plural::count_of;
pub use report::{CheckOutcome, Report, report};
