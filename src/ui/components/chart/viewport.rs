//! The visible part of a chart, which a person zooms and moves by wheel, drag, pinch and keys. It does not know what
//! the chart shows.

use super::{DRAG_THRESHOLD_PX, Gesture, HIT_RADIUS_PX};
use crate::sim::SimTime;
use crate::view::sequence::{Diagram, GUTTER, Plot, TimeWindow};
use crate::view::stage::geometry::Point;

/// The visible time of a chart, and the pointers over it.
#[derive(Clone, PartialEq, Debug)]
pub struct ChartViewport {
    pub window: TimeWindow,
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// The longest time that can be visible at once, in microseconds.
    pub max_span_us: u64,
    /// Whether the playhead stays visible.
    pub follows_playhead: bool,
    /// The position and the text of the tooltip.
    pub tooltip: Option<(Point, String)>,
    pointers: Vec<(i32, Point)>,
    /// Where the pointer went down, as long as it has not moved.
    click_start: Option<Point>,
}

/// The result of a gesture.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum GestureResult {
    Unchanged,
    /// Another time is visible, or more or less of it.
    WindowChanged,
    Clicked(Point),
}

impl ChartViewport {
    /// A pane that shows `window` at first, and never more than `max_span_us` microseconds at once.
    pub fn new(window: TimeWindow, max_span_us: u64) -> ChartViewport {
        ChartViewport {
            window,
            max_span_us,
            size: (0.0, 0.0),
            follows_playhead: true,
            tooltip: None,
            pointers: Vec::new(),
            click_start: None,
        }
    }

    /// The pane for another run: its size and zoom stay.
    pub fn for_new_run(&self) -> ChartViewport {
        ChartViewport {
            size: self.size,
            ..ChartViewport::new(
                TimeWindow {
                    from: 0,
                    ..self.window
                },
                self.max_span_us,
            )
        }
    }

    /// Forgets the pointers. The element leaves the page, so it will not hear when they go up.
    pub fn release_pointers(&mut self) {
        self.pointers.clear();
        (self.click_start, self.tooltip) = (None, None);
    }

    /// Converts between moments and positions.
    pub fn plot(&self) -> Plot {
        Plot::new(self.window, self.size)
    }

    /// Whether its size is known.
    pub fn is_measured(&self) -> bool {
        self.size.0 > 0.0
    }

    /// Moves the view so that the playhead stays visible, if the pane follows it.
    pub fn follow_playhead(&mut self, now: SimTime) {
        if self.follows_playhead {
            self.window = self.window.following(now);
        }
    }

    /// Carries out a gesture over a picture, while the playhead is at `now` and the run ends at `end`.
    pub fn handle_gesture(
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
                    None => self.hover(diagram, at),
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
                return self.zoom(thousandths, self.zoom_anchor(at, now));
            }
            Gesture::Wheel(_, dx, _) => return self.pan(dx / self.size.0.max(1.0), end),
            Gesture::Zoom(thousandths) => {
                // Without a pointer: around the playhead if it is in sight, else around the middle.
                let plot = self.plot();
                let x = plot.x(now);
                let middle = self.size.0 / 2.0;
                let anchor = if x == plot.x_within(now) { x } else { middle };
                return self.zoom(thousandths, self.zoom_anchor(Point::new(anchor, 0.0), now));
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
            | Gesture::ZoomToFit => {}
        }
        GestureResult::Unchanged
    }

    /// The point that stays where it is while the view is zoomed, as a share of the width: the playhead if the pane
    /// follows it, and otherwise what is under the pointer.
    fn zoom_anchor(&self, at: Point, now: SimTime) -> f64 {
        let plot = self.plot();
        if self.follows_playhead {
            plot.fraction_at(plot.x(now))
        } else {
            plot.fraction_at(at.x)
        }
    }

    fn zoom(&mut self, thousandths: u64, fraction: f64) -> GestureResult {
        self.window = self.window.scaled(thousandths, fraction, self.max_span_us);
        self.tooltip = None;
        GestureResult::WindowChanged
    }

    fn pan(&mut self, fraction: f64, end: SimTime) -> GestureResult {
        self.follows_playhead = false;
        self.tooltip = None;
        self.window = self.window.moved(fraction, end);
        GestureResult::WindowChanged
    }

    /// Moves the pointer with this index, which is down.
    fn drag(&mut self, pointer: usize, at: Point, now: SimTime, end: SimTime) -> GestureResult {
        if self
            .click_start
            .is_some_and(|down| down.distance(at) <= DRAG_THRESHOLD_PX)
        {
            return GestureResult::Unchanged;
        }
        self.click_start = None;
        let before = self.pointers.clone();
        self.pointers[pointer].1 = at;
        let plot_width = (self.size.0 - GUTTER).max(1.0);
        match (&before[..], &self.pointers[..]) {
            ([(_, from)], _) => self.pan((from.x - at.x) / plot_width, end),
            ([(_, a), (_, b)], [(_, c), (_, d)]) => {
                let gap = |a: &Point, b: &Point| (a.x - b.x).abs().max(1.0);
                let thousandths = (gap(a, b) / gap(c, d) * 1_000.0) as u64;
                let middle = c.towards(*d, 0.5);
                self.follows_playhead = false;
                self.zoom(thousandths, self.zoom_anchor(middle, now))
            }
            _ => GestureResult::Unchanged,
        }
    }

    /// Shows what is under the pointer. The tooltip stays where it is while it says the same.
    fn hover(&mut self, diagram: Option<&Diagram>, at: Point) {
        let spot = diagram.and_then(|diagram| diagram.hit_test(at, HIT_RADIUS_PX));
        let text = spot.map(|spot| &spot.description);
        if self.tooltip.as_ref().map(|(_, text)| text) != text {
            self.tooltip = text.map(|text| (at, text.clone()));
        }
    }
}
