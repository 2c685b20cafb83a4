//! Pictures for slides, handouts and chats. The page copies them from the stage; this module chooses their moments, and puts them
//! into files.

mod file;
mod moments;

pub use file::{Area, Drawing, Panel, single, strip};
pub use moments::{Stretch, caption, first_stretch, strip_moments, turns};
