//! Deprecated items of [`crate::image_export`].

use crate::image_export::{
    BoundingBox, StoryboardPanel, SvgFragment, TimeRange, default_time_range,
    notable_event_positions, single_image_svg, storyboard_svg, storyboard_times,
};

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
