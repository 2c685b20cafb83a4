//! Deprecated items of [`crate::image_export`].

use crate::diagrams::timeline::Window;
use crate::sharing::image_export::storyboard::{NotableEventKind, notable_events};
use crate::sharing::image_export::{
    BoundingBox, StoryboardPanel, SvgFragment, TimeRange, notable_event_positions,
    single_image_svg, storyboard_svg, storyboard_times,
};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The time before the user's first action at which [`default_time_range`] starts, in microseconds.
const LEAD_IN_US: u64 = 20_000;

/// Returns the default time range of a storyboard, within the timeline's visible `window`. The range starts just before
/// the first user action in that window and ends at the playhead.
#[deprecated = "the app no longer takes the range from the timeline"]
pub fn default_time_range(session: &Session, window: Window) -> TimeRange {
    let [now, end] = [session.now(), session.end().time].map(|at| at.min(window.to()));
    let to = if now > window.from { now } else { end };
    let visible = TimeRange {
        from: window.from.min(to),
        to,
    };
    let acted = notable_events(session, visible)
        .into_iter()
        .find(|(_, kind)| *kind == NotableEventKind::Action);
    let before = acted.map(|(at, _)| SimTime(at.0.saturating_sub(LEAD_IN_US)));
    TimeRange {
        from: before.unwrap_or_default().max(visible.from),
        to,
    }
}

quorum_base::deprecated_aliases! {
    "BoundingBox" => pub type Area = BoundingBox;
    "StoryboardPanel" => pub type Panel = StoryboardPanel;
    "SvgFragment" => pub type Drawing = SvgFragment;
    "TimeRange" => pub type Stretch = TimeRange;
    "default_time_range" => pub fn first_stretch(session: &quorum_timeline::Session, window: crate::diagrams::timeline::Window) -> crate::sharing::image_export::TimeRange { default_time_range(session, window) }
    "notable_event_positions" => pub fn turns(session: &quorum_timeline::Session, limit: usize) -> Vec<quorum_timeline::Position> { notable_event_positions(session, limit) }
    "single_image_svg" => pub fn single(drawing: &crate::sharing::image_export::SvgFragment, title: &str) -> String { single_image_svg(drawing, title) }
    "storyboard_svg" => pub fn strip(panels: &[crate::sharing::image_export::StoryboardPanel]) -> Option<String> { storyboard_svg(panels) }
    "storyboard_times" => pub fn strip_moments(session: &quorum_timeline::Session, range: crate::sharing::image_export::TimeRange) -> [quorum_sim::SimTime; 4] { storyboard_times(session, range) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::three_members;
    use quorum_cluster::Action;

    #[test]
    fn default_time_range_starts_just_before_the_first_action() {
        let (mut session, member) = three_members();
        session.act(Action::Crash { member }).unwrap();
        session.advance(900_000);
        let range = default_time_range(&session, Window::whole(session.now()));
        assert_eq!((range.from, range.to), (SimTime(980_000), session.now()));
    }
}
