//! Markdown notes with code blocks: a run as a block, and a file's blocks as images.

mod block_writer;
mod exported_image;
mod file;
mod file_names;
mod rewrite;
#[cfg(test)]
mod tests;

pub use block_writer::{BlockWriter, WrittenBlock, built_in_script};
pub use file::{BlockImage, DrawnImage, ImageFormat, NotesFile};
pub use file_names::file_stem;
