//! Exports a run as images: a still, a storyboard of four stills, or an animated GIF. The app draws the cluster. This
//! module chooses the times, lays out the text and assembles the files.

mod alt_text;
pub mod animation;
mod gif_writer;
mod palette;
pub(crate) mod storyboard;
mod svg;

pub use storyboard::{TimeRange, caption, notable_event_positions, storyboard_times};
pub use svg::{BoundingBox, StoryboardPanel, SvgFragment, single_image_svg, storyboard_svg};
pub use {
    alt_text::{
        animation_alt_text, join_captions, quorum_alt_text, sequence_alt_text, states_alt_text,
        still_alt_text,
    },
    gif_writer::GifWriter,
    svg::{DrawnHandout, scaled_image_svg},
};
