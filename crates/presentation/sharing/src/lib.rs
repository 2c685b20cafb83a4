//! Encodes a run for sharing: as a still, a storyboard, a GIF, an HTML snippet, or a code block in Markdown notes.

pub mod embed;
pub mod image_export;
pub mod notes;

#[cfg(test)]
#[path = "../../../../tests/support/small_runs.rs"]
mod test_support;
