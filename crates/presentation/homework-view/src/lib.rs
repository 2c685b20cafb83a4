//! The teacher's grade book for homework submissions. `quorum::view` re-exports this crate as `submissions`.
//!
//! `responses`, `students` and `link_scanner` find the students and their links in pasted text, `gradebook` grades the links against an
//! `assignment`, `table` arranges the results by student and task, and `tsv` exports them to a spreadsheet.

mod assignment;
mod gradebook;
mod link_scanner;
mod responses;
mod students;
mod table;
#[cfg(test)]
mod tests;
mod timestamps;
mod tsv;

pub use assignment::{Assignment, Column};
pub use gradebook::{Gradebook, TaskGrade};
pub use link_scanner::has_submissions;
pub use table::{Cell, GradeTable, StudentRow, build_grade_tables};
pub use tsv::to_tsv;
