//! Localized UI text that several panels share. Text for a single panel is in that panel's module.
//!
//! | text | module |
//! |---|---|
//! | roles, member monograms, times and numbers | `names` |
//! | short labels for messages, log entries and commands | `labels` |
//! | descriptions of trace events | `describe` |
//! | rich text with clickable member names | `spans` |
//! | truncation to a number of columns | `text_width`, `abbreviations` |
//! | the writing direction of users' text | `direction` |
//! | the engine's errors | `localize` |
//!
//! The strings themselves are in the message catalogue, `crates/foundation/words`.

pub(crate) mod abbreviations;
pub mod describe;
pub mod direction;
mod engine_messages;
pub mod labels;
pub mod names;
pub(crate) mod spans;
pub mod text_width;

pub use engine_messages::ToLocalizedString;
