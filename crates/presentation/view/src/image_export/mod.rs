//! Exports the cluster diagram as SVG: one image, or a storyboard of four images taken at different times. The app
//! supplies the SVG of the diagram; this module chooses the times and assembles the files.

mod storyboard;
mod svg;

pub use storyboard::{
    TimeRange, caption, default_time_range, notable_event_positions, storyboard_times,
};
pub use svg::{BoundingBox, StoryboardPanel, SvgFragment, single_image_svg, storyboard_svg};

quorum_base::deprecated_aliases! {
    "BoundingBox" => pub type Area = BoundingBox;
    "StoryboardPanel" => pub type Panel = StoryboardPanel;
    "SvgFragment" => pub type Drawing = SvgFragment;
    "TimeRange" => pub type Stretch = TimeRange;
    "default_time_range" => pub fn first_stretch(session: &quorum_timeline::Session, window: crate::timeline::Window) -> crate::image_export::TimeRange { default_time_range(session, window) }
    "notable_event_positions" => pub fn turns(session: &quorum_timeline::Session, limit: usize) -> Vec<quorum_timeline::Position> { notable_event_positions(session, limit) }
    "single_image_svg" => pub fn single(drawing: &crate::image_export::SvgFragment, title: &str) -> String { single_image_svg(drawing, title) }
    "storyboard_svg" => pub fn strip(panels: &[crate::image_export::StoryboardPanel]) -> Option<String> { storyboard_svg(panels) }
    "storyboard_times" => pub fn strip_moments(session: &quorum_timeline::Session, range: crate::image_export::TimeRange) -> [quorum_sim::SimTime; 4] { storyboard_times(session, range) }
}
