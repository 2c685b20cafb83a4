//! Histories of clients in files, as Jepsen and others write them, and the verdict on them in words: `docs/history.md`.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! [`read`] turns a text into a [`History`], and [`report`] judges that with the search of `quorum-check`.

mod deprecated;
mod edn;
mod events;
mod file;
mod initial;
mod jepsen;
mod jepsen_text;
mod json_lines;
mod report;
mod versions;

pub use events::{History, ParseError};
pub use file::{Format, read};
pub use initial::InitialValues;
pub use report::{Outcome, Report, report};

pub use deprecated::*;
