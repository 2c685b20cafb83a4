//! Localized text that several panels share: labels, descriptions of trace events and of Raft's rules, and lesson
//! links. Text for a single panel is in that panel's module.

pub(crate) mod course;
pub mod recovery;
pub mod rules;
pub mod text_layout;
pub mod wording;
