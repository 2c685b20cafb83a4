//! Proofs that a teacher has collected. `sent` finds the students and their links in a pasted text, `class` judges the
//! links, and `table` puts the results in a row for each student and a column for each task.

mod assignment;
mod class;
mod deprecated;
mod links;
mod sent;
mod sheet;
mod table;
#[cfg(test)]
mod tests;

pub use assignment::{Assignment, Column, standing};
pub use class::{Class, Verdict};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use links::has_proofs;
pub use sheet::sheet;
pub use table::{Cell, Row, Table, tables};
