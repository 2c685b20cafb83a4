//! The exports: stills, storyboards, GIFs, HTML snippets, and code blocks for Markdown notes.

pub mod embed;
pub mod image_export;
pub mod notes;

#[cfg(test)]
#[path = "../../../../tests/support/small_runs.rs"]
mod test_support;
