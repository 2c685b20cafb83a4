//! Proofs that a teacher has collected. `sent` finds the students and their links in a pasted text, `class` judges the
//! links, and `table` puts the results in a row for each student and a column for each task.

mod assignment;
mod deprecated;
mod gradebook;
mod links;
mod responses;
mod table;
#[cfg(test)]
mod tests;
mod tsv;

pub use assignment::{Assignment, Column, completion_text};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use gradebook::{Gradebook, TaskGrade};
pub use links::has_submissions;
pub use table::{Cell, GradeTable, StudentRow, tables};
pub use tsv::to_tsv;
