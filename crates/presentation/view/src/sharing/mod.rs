//! The *Image* and *Embed* tabs of *Share*: stills, storyboards, GIFs and HTML snippets.

pub mod embed;
pub mod image_export;
