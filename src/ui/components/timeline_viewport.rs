//! Scrubbing, zooming and panning a timeline, independent of its content. One finger drags the playhead; two zoom.

use super::chart::Gesture;
use quorum_sim::SimTime;
use quorum_view::stage::geometry::Point;
use quorum_view::timeline::Window;

/// The distance that a pressed pointer must move to count as a drag instead of a click.
const DRAG_THRESHOLD_PX: u32 = 3;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Pointer {
    /// The DOM `pointerId`.
    id: i32,
    /// The distance from the timeline's left edge in pixels, clamped to its width.
    x: u32,
}

/// A timeline's visible time range and pointer state.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct TimelineViewport {
    /// The visible time range. `None` shows the whole timeline.
    pub zoom_window: Option<Window>,
    /// The width of the timeline, in pixels.
    pub width: u32,
    /// The x position of the hovering pointer, in pixels. `None` if no tooltip should be shown.
    pub hover_x: Option<u32>,
    /// The pointers that are down.
    pointers: Vec<Pointer>,
    /// The x position at which the pointer was pressed, until it is released or starts to drag.
    click_start_x: Option<u32>,
    /// The distance between the fingers in pixels, and the visible time range, when the current pinch started.
    pinch_start: Option<(u32, Window)>,
}

impl Default for TimelineViewport {
    fn default() -> TimelineViewport {
        TimelineViewport {
            zoom_window: None,
            width: 1000,
            hover_x: None,
            pointers: Vec::new(),
            click_start_x: None,
            pinch_start: None,
        }
    }
}

impl TimelineViewport {
    /// Returns a viewport with the same width as `self`, and all other state reset.
    pub(crate) fn for_new_timeline(&self) -> TimelineViewport {
        TimelineViewport {
            width: self.width,
            ..TimelineViewport::default()
        }
    }

    /// Clears the pointer state. Call it when the element is unmounted, since no `pointerup` event will follow.
    pub(crate) fn release_pointers(&mut self) {
        *self = TimelineViewport {
            zoom_window: self.zoom_window,
            ..self.for_new_timeline()
        };
    }

    /// Returns whether the user is holding the playhead, which suspends playback.
    pub(crate) fn is_scrubbing(&self) -> bool {
        !self.pointers.is_empty() && self.pinch_start.is_none()
    }

    /// Applies a gesture. `full` is the whole timeline's range. Returns the x position to seek to, if any.
    pub(crate) fn handle_gesture(&mut self, gesture: Gesture, full: Window) -> Option<u32> {
        let to_x = |at: Point| at.x.clamp(0.0, self.width.into()) as u32;
        match gesture {
            Gesture::Resize(width, _) => self.width = (width as u32).max(1),
            Gesture::PointerDown(id, at) => {
                return self.pointer_down(Pointer { id, x: to_x(at) }, full);
            }
            Gesture::PointerMove(id, at) => {
                return self.pointer_move(Pointer { id, x: to_x(at) }, full);
            }
            Gesture::PointerUp(id, _) | Gesture::PointerCancel(id) => self.pointer_up(id),
            Gesture::PointerLeave => self.hover_x = None,
            Gesture::Wheel(at, dx, dy) => self.handle_wheel(to_x(at), dx as i32, dy as i32, full),
            _ => {}
        }
        None
    }

    /// Handles a press. Returns the x position to seek to if this is the only pressed pointer.
    fn pointer_down(&mut self, pointer: Pointer, full: Window) -> Option<u32> {
        self.pointer_up(pointer.id);
        self.pointers.push(pointer);
        match self.pointers[..] {
            [pointer] => {
                self.click_start_x = Some(pointer.x);
                self.hover_x = Some(pointer.x);
                return Some(pointer.x);
            }
            [a, b] => {
                let gap = a.x.abs_diff(b.x).max(1);
                self.pinch_start = Some((gap, self.zoom_window.unwrap_or(full)));
                self.hover_x = None;
            }
            _ => {}
        }
        None
    }

    fn pointer_up(&mut self, id: i32) {
        self.pointers.retain(|pointer| pointer.id != id);
        if self.pointers.is_empty() {
            self.pinch_start = None;
            self.click_start_x = None;
        }
    }

    /// Handles a drag, pinch or hover. Returns the x position to seek to if the pointer is dragging the playhead.
    fn pointer_move(&mut self, moved: Pointer, full: Window) -> Option<u32> {
        let known = self.pointers.iter_mut().find(|known| known.id == moved.id);
        if let Some(pointer) = known {
            *pointer = moved;
        }
        match (self.pinch_start, &self.pointers[..]) {
            (Some((gap, window)), [a, b]) => {
                let (new_gap, middle) = (a.x.abs_diff(b.x), a.x.midpoint(b.x));
                let span_us = window.span_us.saturating_mul(gap.into()) / u64::from(new_gap.max(1));
                let anchor = window.time_at(middle, self.width);
                self.zoom_window = window.zoomed_to_span(span_us, anchor, full);
            }
            // One finger of the pinch was lifted. Don't jump the playhead to the other.
            (Some(_), _) => {}
            (None, [pointer]) if pointer.id == moved.id => {
                let is_click = |click: u32| click.abs_diff(moved.x) <= DRAG_THRESHOLD_PX;
                if self.click_start_x.is_some_and(is_click) {
                    return None;
                }
                self.click_start_x = None;
                self.hover_x = Some(moved.x);
                return Some(moved.x);
            }
            _ => self.hover_x = Some(moved.x),
        }
        None
    }

    /// Pans on horizontal scrolling, and zooms around the pointer on vertical scrolling.
    fn handle_wheel(&mut self, x: u32, dx: i32, dy: i32, full: Window) {
        let window = self.zoom_window.unwrap_or(full);
        if dx.abs() > dy.abs() {
            let thousandths = i64::from(dx) * 1000 / i64::from(self.width);
            self.zoom_window = self.zoom_window.map(|zoom| zoom.panned(thousandths, full));
            return;
        }
        let delta = u64::from(dy.unsigned_abs().min(400));
        let span_us = if dy > 0 {
            window.span_us / 400 * (400 + delta)
        } else {
            window.span_us / (400 + delta) * 400
        };
        let anchor = window.time_at(x, self.width);
        self.zoom_window = window.zoomed_to_span(span_us, anchor, full);
    }

    /// Zooms in by `notches` steps around the playhead, or out if `notches` is negative.
    pub(crate) fn zoom_by(&mut self, notches: i32, now: SimTime, full: Window) {
        let window = self
            .zoom_window
            .unwrap_or(full)
            .panned_to_include(now, full);
        self.zoom_window = window.zoomed(notches, now, full);
    }
}
