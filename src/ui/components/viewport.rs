//! The part of a timeline in sight, and how pointers and wheels change it: one finger moves the playhead, two fingers
//! zoom. It does not know what the timeline shows.

use super::chart::Gesture;
use crate::sim::SimTime;
use crate::view::stage::geometry::Point;
use crate::view::timeline::Window;

/// A pointer that has moved further than this, in pixels, drags and does not click.
const DRAG_THRESHOLD_PX: u32 = 3;

/// A pointer on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Pointer {
    /// The id that the browser gives to the pointer.
    id: i32,
    /// The distance from the left edge, in pixels. Outside the timeline it is that of the nearest edge.
    x: u32,
}

/// The part of a timeline in sight.
#[derive(Clone, PartialEq, Debug)]
pub struct Viewport {
    /// `None` shows everything.
    pub zoom_window: Option<Window>,
    /// The width of the timeline, in pixels.
    pub width: u32,
    /// Where the pointer is, in pixels, if what is under it is to be described.
    pub hover_x: Option<u32>,
    /// The pointers that are down.
    pointers: Vec<Pointer>,
    /// Where the pointer went down, as long as it has not moved.
    click_start_x: Option<u32>,
    /// The distance between the two fingers and the part in sight, when the second finger went down.
    pinch_start: Option<(u32, Window)>,
}

impl Default for Viewport {
    fn default() -> Viewport {
        Viewport {
            zoom_window: None,
            width: 1000,
            hover_x: None,
            pointers: Vec::new(),
            click_start_x: None,
            pinch_start: None,
        }
    }
}

impl Viewport {
    /// The state for another timeline of the same width.
    pub fn for_new_timeline(&self) -> Viewport {
        Viewport {
            width: self.width,
            ..Viewport::default()
        }
    }

    /// Forgets the pointers. The element leaves the page, so it will not hear when they go up.
    pub fn release_pointers(&mut self) {
        let zoom = self.zoom_window;
        *self = Viewport {
            zoom_window: zoom,
            ..self.for_new_timeline()
        };
    }

    /// Whether a finger holds the playhead, so that time stands still.
    pub fn is_scrubbing(&self) -> bool {
        !self.pointers.is_empty() && self.pinch_start.is_none()
    }

    /// Carries out a gesture. Returns the pixel to which the playhead goes, if a finger has it.
    pub fn handle_gesture(&mut self, gesture: Gesture, full: Window) -> Option<u32> {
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

    /// A finger goes down. Returns the pixel to which the playhead goes.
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

    /// A finger moves, or a mouse without a pressed button. Returns the pixel to which it drags the playhead.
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
                self.zoom_window = window.scaled(span_us, anchor, full);
            }
            // One of the two fingers is gone. The playhead does not jump to the other one.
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

    /// A horizontal wheel moves the part in sight, a vertical one zooms around the pointer.
    fn handle_wheel(&mut self, x: u32, dx: i32, dy: i32, full: Window) {
        let window = self.zoom_window.unwrap_or(full);
        if dx.abs() > dy.abs() {
            let thousandths = i64::from(dx) * 1000 / i64::from(self.width);
            self.zoom_window = self
                .zoom_window
                .map(|window| window.moved(thousandths, full));
            return;
        }
        let delta = u64::from(dy.unsigned_abs().min(400));
        let span_us = if dy > 0 {
            window.span_us / 400 * (400 + delta)
        } else {
            window.span_us / (400 + delta) * 400
        };
        let anchor = window.time_at(x, self.width);
        self.zoom_window = window.scaled(span_us, anchor, full);
    }

    /// Zooms in by this many notches around the playhead, or out if it is negative.
    pub fn zoom_by(&mut self, notches: i32, now: SimTime, full: Window) {
        let window = self.zoom_window.unwrap_or(full).showing(now, full);
        self.zoom_window = window.zoomed(notches, now, full);
    }
}
