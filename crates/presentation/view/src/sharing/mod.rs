//! The exports: stills, storyboards, GIFs, HTML snippets, and code blocks for Markdown notes.

pub mod embed;
pub mod image_export;
#[doc(hidden)]
pub mod notes;
