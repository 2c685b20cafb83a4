//! The timeline's SVG: outage bands, request marks and a lane per member. All shapes with the same style share one
//! `<path>`, so there are only about thirty elements however long the run is.

use super::layout::VerticalLayout;
use super::request_marks::{grid_lines_path, view_marks};
use crate::ui::components::term_style;
use crate::ui::scheduler::{Memo, Shared};
use quorum_timeline::MemberStatus;
use quorum_view::timeline::{RequestMark, TickKind, TimelineView};
use std::fmt::Write;
use yew::prelude::*;

#[derive(PartialEq)]
pub(crate) struct TimelineSvgProps {
    pub timeline: Shared<TimelineView>,
    /// The marks of failed request attempts that the client retried.
    pub retried_marks: Shared<Vec<RequestMark>>,
    /// The height of the SVG in pixels.
    pub height: u32,
}

impl Memo for TimelineSvgProps {
    fn view(&self) -> Html {
        let (timeline, height) = (&*self.timeline, self.height);
        let layout = VerticalLayout::new(height, timeline);
        let mut styled = Vec::new();
        for outage in &timeline.outages {
            let band = get_or_insert_path(&mut styled, "tl-outage", "");
            push_rect(band, outage.from, 0, outage.to - outage.from, height);
        }
        let mut lanes = LanePainter {
            timeline,
            layout,
            paths: styled,
        };
        lanes.draw_status_bars();
        lanes.draw_inferred_ranges();
        lanes.draw_partitions();
        lanes.draw_event_markers();
        let paths = lanes.paths.into_iter().map(|p| {
            html! { <path class={p.class} style={p.style} d={p.path} /> }
        });
        html! {
            <svg viewBox={format!("0 0 {} {height}", timeline.width)} preserveAspectRatio="none"
                aria-hidden="true" data-testid="timeline">
                {for paths}
                if timeline.has_request_marks {
                    <path class="tl-lines" d={grid_lines_path(layout, timeline.width)} />
                    {view_marks(timeline, &self.retried_marks, layout)}
                }
            </svg>
        }
    }
}

/// An SVG path that collects all shapes with the same CSS class and inline style.
struct StyledPath {
    class: &'static str,
    style: &'static str,
    path: String,
}

/// Returns the path data for the given CSS class and inline style, adding an empty path if there is none yet.
fn get_or_insert_path<'a>(
    paths: &'a mut Vec<StyledPath>,
    class: &'static str,
    style: &'static str,
) -> &'a mut String {
    let is_match = |p: &StyledPath| p.class == class && p.style == style;
    let known = paths.iter().position(is_match);
    let index = known.unwrap_or_else(|| {
        let path = String::new();
        paths.push(StyledPath { class, style, path });
        paths.len() - 1
    });
    &mut paths[index].path
}

fn push_rect(path: &mut String, x: u32, y: u32, width: u32, height: u32) {
    // Writing to a string cannot fail.
    let _ = write!(path, "M{x} {y}h{width}v{height}h-{width}z");
}

/// A builder of the SVG paths for the timeline's member lanes.
struct LanePainter<'a> {
    timeline: &'a TimelineView,
    layout: VerticalLayout,
    paths: Vec<StyledPath>,
}

impl LanePainter<'_> {
    fn path_for_class(&mut self, class: &'static str) -> &mut String {
        get_or_insert_path(&mut self.paths, class, "")
    }

    /// Returns the top and the height of a lane, in pixels.
    fn lane_top_and_height(&self, index: usize) -> (u32, u32) {
        self.layout.lane(index, self.timeline.lanes.len())
    }

    fn draw_status_bars(&mut self) {
        for (index, lane) in self.timeline.lanes.iter().enumerate() {
            let (top, pitch) = self.lane_top_and_height(index);
            for bar in &lane.bars {
                let (class, share) = match bar.status {
                    MemberStatus::Leader => ("tl-leader", 84),
                    MemberStatus::Follower => ("tl-follower", 60),
                    MemberStatus::Candidate => ("tl-candidate", 60),
                    MemberStatus::Paused => ("tl-paused", 60),
                    MemberStatus::Crashed => ("tl-crashed", 10),
                };
                let style = match bar.status {
                    MemberStatus::Crashed => "",
                    _ => term_style(bar.term),
                };
                let height = (pitch * share / 100).max(1);
                // A gap of one pixel between two bars.
                let width = (bar.to - bar.from).saturating_sub(1).max(1);
                let path = get_or_insert_path(&mut self.paths, class, style);
                push_rect(path, bar.from, top + (pitch - height) / 2, width, height);
            }
        }
    }

    /// Draws a dashed outline where a member's status is only inferred from imported etcd logs, not stated in them.
    fn draw_inferred_ranges(&mut self) {
        for (member, from, to) in &self.timeline.inferred {
            let mut lanes = self.timeline.lanes.iter();
            if let Some(index) = lanes.position(|lane| lane.member == *member) {
                let (top, pitch) = self.lane_top_and_height(index);
                let path = self.path_for_class("tl-concluded");
                push_rect(path, *from, top + pitch / 10, to - from, pitch * 8 / 10);
            }
        }
    }

    /// Draws a bracket over all lanes for the duration of each network partition.
    fn draw_partitions(&mut self) {
        let (top, bottom) = self.layout.lanes_y_range;
        for (from, to) in &self.timeline.partitions {
            let path = self.path_for_class("tl-cut");
            let _ = write!(path, "M{from} {bottom}V{}H{to}V{bottom}", top + 1);
        }
    }

    fn draw_event_markers(&mut self) {
        let (top, bottom) = self.layout.lanes_y_range;
        for tick in &self.timeline.ticks {
            let x = tick.x.saturating_sub(1);
            let lane = tick.lane.map(|lane| self.lane_top_and_height(lane));
            let (top, height) = lane.unwrap_or((top, bottom - top));
            let middle = top + height / 2;
            match tick.kind {
                TickKind::Elected => {
                    push_rect(self.path_for_class("tl-elected"), x, top, 4, height)
                }
                TickKind::Crashed => {
                    let path = self.path_for_class("tl-crash");
                    let _ = write!(path, "M{} {middle}m-4-4l8 8m0-8l-8 8", tick.x);
                }
                TickKind::Restarted => {
                    let path = self.path_for_class("tl-restart");
                    let _ = write!(path, "M{} {middle}m0-4l5 4-5 4", tick.x);
                }
                TickKind::Violated => {
                    push_rect(self.path_for_class("tl-violation"), x, 0, 3, bottom)
                }
                TickKind::Committed => {}
            }
        }
    }
}
