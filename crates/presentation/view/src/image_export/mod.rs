//! Exports the cluster diagram as SVG: one image, or a storyboard of four images taken at different times. The app
//! supplies the SVG of the diagram; this module chooses the times and assembles the files.

mod storyboard;
mod svg;

pub use crate::deprecated::image_export::*;
pub use storyboard::{
    TimeRange, caption, default_time_range, notable_event_positions, storyboard_times,
};
pub use svg::{BoundingBox, StoryboardPanel, SvgFragment, single_image_svg, storyboard_svg};
