//! Zooming and panning a chart by wheel, drag, pinch and keyboard, independent of the chart's content.

use super::{DRAG_THRESHOLD_PX, Gesture, HIT_RADIUS_PX};
use quorum_sim::SimTime;
use quorum_view::sequence::{Diagram, GUTTER_WIDTH, Plot, TimeWindow};
use quorum_view::stage::geometry::Point;

/// A chart's visible time range, size and pointer state.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct ChartViewport {
    pub time_window: TimeWindow,
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// The longest time span that can be visible at once.
    pub max_span_us: u64,
    /// Whether the chart pans automatically to keep the playhead visible.
    pub follows_playhead: bool,
    /// The position and the text of the tooltip.
    pub tooltip: Option<(Point, String)>,
    pointers: Vec<(i32, Point)>,
    /// The position at which the pointer was pressed, until it is released or starts to drag.
    click_start: Option<Point>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum GestureResult {
    Unchanged,
    /// The chart was panned or zoomed.
    WindowChanged,
    Clicked(Point),
}

impl ChartViewport {
    pub(crate) fn new(window: TimeWindow, max_span_us: u64) -> ChartViewport {
        ChartViewport {
            time_window: window,
            max_span_us,
            size: (0.0, 0.0),
            follows_playhead: true,
            tooltip: None,
            pointers: Vec::new(),
            click_start: None,
        }
    }

    /// Returns a viewport for a new simulation run: the same size and zoom, starting at time zero.
    pub(crate) fn for_new_run(&self) -> ChartViewport {
        let mut viewport = ChartViewport::new(self.time_window, self.max_span_us);
        viewport.time_window.from = 0;
        viewport.size = self.size;
        viewport
    }

    /// Clears the pointer state. Call it when the element is unmounted, since no `pointerup` event will follow.
    pub(crate) fn release_pointers(&mut self) {
        self.pointers.clear();
        (self.click_start, self.tooltip) = (None, None);
    }

    /// Returns the mapping between simulated time and pixel positions.
    pub(crate) fn plot_scale(&self) -> Plot {
        Plot::new(self.time_window, self.size)
    }

    /// Returns whether the chart's size is known yet.
    pub(crate) fn is_measured(&self) -> bool {
        self.size.0 > 0.0
    }

    /// Pans to keep `now` visible, if `follows_playhead` is set.
    pub(crate) fn follow_playhead(&mut self, now: SimTime) {
        if self.follows_playhead {
            self.time_window = self.time_window.following_playhead(now);
        }
    }

    /// Applies a gesture. `now` is the playhead time, and `end` is the end of the simulation run.
    pub(crate) fn handle_gesture(
        &mut self,
        gesture: Gesture,
        diagram: Option<&Diagram>,
        now: SimTime,
        end: SimTime,
    ) -> GestureResult {
        match gesture {
            Gesture::Resize(width, height) => self.size = (width, height),
            Gesture::PointerDown(id, at) => {
                self.pointers.retain(|(other, _)| *other != id);
                self.pointers.push((id, at));
                self.click_start = (self.pointers.len() == 1).then_some(at);
                self.tooltip = None;
            }
            Gesture::PointerMove(id, at) => {
                match self.pointers.iter().position(|(other, _)| *other == id) {
                    Some(pointer) => return self.drag(pointer, at, now, end),
                    None => self.update_tooltip(diagram, at),
                }
            }
            Gesture::PointerUp(id, at) => {
                self.pointers.retain(|(other, _)| *other != id);
                if self.click_start.take().is_some() {
                    return GestureResult::Clicked(at);
                }
            }
            Gesture::PointerCancel(id) => {
                self.pointers.retain(|(other, _)| *other != id);
                self.click_start = None;
            }
            Gesture::PointerLeave => self.tooltip = None,
            Gesture::Wheel(at, 0.0, dy) => {
                let thousandths = if dy > 0.0 { 1_250 } else { 800 };
                return self.zoom(thousandths, self.anchor_fraction(at, now));
            }
            Gesture::Wheel(_, dx, _) => return self.pan(dx / self.size.0.max(1.0), end),
            Gesture::Zoom(thousandths) => {
                // There is no pointer position, so zoom around the playhead if it is visible, else the centre.
                let plot = self.plot_scale();
                let x = plot.x(now);
                let middle = self.size.0 / 2.0;
                let anchor = if x == plot.clamped_x(now) { x } else { middle };
                return self.zoom(
                    thousandths,
                    self.anchor_fraction(Point::new(anchor, 0.0), now),
                );
            }
            Gesture::Pan(thousandths) => return self.pan(f64::from(thousandths) / 1_000.0, end),
            Gesture::FollowPlayhead => {
                self.follows_playhead = true;
                self.follow_playhead(now.min(end));
                return GestureResult::WindowChanged;
            }
            Gesture::MoveSelection(_)
            | Gesture::SeekToSelected
            | Gesture::SaveSvg
            | Gesture::ToggleHeartbeats
            | Gesture::ZoomToFit => {}
        }
        GestureResult::Unchanged
    }

    /// Returns the x position to zoom around, as a fraction of the plot's width. It is the playhead's position if
    /// `follows_playhead` is set, and otherwise the position of the point `at`.
    fn anchor_fraction(&self, at: Point, now: SimTime) -> f64 {
        let plot = self.plot_scale();
        let follows = self.follows_playhead;
        plot.fraction_at(if follows { plot.x(now) } else { at.x })
    }

    fn zoom(&mut self, thousandths: u64, fraction: f64) -> GestureResult {
        self.time_window = self
            .time_window
            .zoomed(thousandths, fraction, self.max_span_us);
        self.tooltip = None;
        GestureResult::WindowChanged
    }

    fn pan(&mut self, fraction: f64, end: SimTime) -> GestureResult {
        self.follows_playhead = false;
        self.tooltip = None;
        self.time_window = self.time_window.panned(fraction, end);
        GestureResult::WindowChanged
    }

    /// Moves the pressed pointer at index `pointer` to `at`. One pointer pans; two pinch-zoom.
    fn drag(&mut self, pointer: usize, at: Point, now: SimTime, end: SimTime) -> GestureResult {
        let is_click = |start: Point| start.distance(at) <= DRAG_THRESHOLD_PX;
        if self.click_start.is_some_and(is_click) {
            return GestureResult::Unchanged;
        }
        self.click_start = None;
        let before = self.pointers.clone();
        self.pointers[pointer].1 = at;
        let plot_width = (self.size.0 - GUTTER_WIDTH).max(1.0);
        match (&before[..], &self.pointers[..]) {
            ([(_, from)], _) => self.pan((from.x - at.x) / plot_width, end),
            ([(_, a), (_, b)], [(_, c), (_, d)]) => {
                let gap = |a: &Point, b: &Point| (a.x - b.x).abs().max(1.0);
                let thousandths = (gap(a, b) / gap(c, d) * 1_000.0) as u64;
                let middle = c.lerp(*d, 0.5);
                self.follows_playhead = false;
                self.zoom(thousandths, self.anchor_fraction(middle, now))
            }
            _ => GestureResult::Unchanged,
        }
    }

    /// Shows a tooltip for the item under the pointer. The tooltip doesn't move while its text is unchanged.
    fn update_tooltip(&mut self, diagram: Option<&Diagram>, at: Point) {
        let hit_target = diagram.and_then(|diagram| diagram.hit_test(at, HIT_RADIUS_PX));
        let text = hit_target.map(|hit_target| &hit_target.description);
        if self.tooltip.as_ref().map(|(_, text)| text) != text {
            self.tooltip = text.map(|text| (at, text.clone()));
        }
    }
}
