//! A student's saved work as plain data: the rule by which two copies merge, and the file of *Export* and *Import*.

mod file;
mod lesson_work;

pub use file::{ImportError, WorkFile};
pub use lesson_work::{LessonProgress, LessonWork};
