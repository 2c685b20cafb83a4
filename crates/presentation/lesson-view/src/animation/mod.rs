//! The animation on a static FAQ page. Each scripted step of the page is a scene with its own clock, which starts at 0.
//! The prerenderer draws the scenes, and `story.txt` is a formatted copy of them.

mod changes;
pub(crate) mod recorder;
pub(crate) mod scene;
pub(crate) mod story;
mod time_map;
