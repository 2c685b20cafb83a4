//! The part of a timeline in sight, and how pointers and wheels change it: one finger moves the playhead, two fingers
//! zoom. It does not know what the timeline shows.

use super::chart::Gesture;
use crate::sim::SimTime;
use crate::view::stage::geometry::Point;
use crate::view::timeline::Window;

/// A pointer that has moved further than this, in pixels, drags and does not click.
const CLICK: u32 = 3;

/// A pointer on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Finger {
    /// The id that the browser gives to the pointer.
    id: i32,
    /// The distance from the left edge, in pixels. Outside the timeline it is that of the nearest edge.
    x: u32,
}

/// The part of a timeline in sight.
#[derive(Clone, PartialEq, Debug)]
pub struct Lens {
    /// `None` shows everything.
    pub zoom: Option<Window>,
    /// The width of the timeline, in pixels.
    pub width: u32,
    /// Where the pointer is, in pixels, if what is under it is to be described.
    pub hover: Option<u32>,
    /// The pointers that are down.
    fingers: Vec<Finger>,
    /// Where the pointer went down, as long as it has not moved.
    click: Option<u32>,
    /// The distance between the two fingers and the part in sight, when the second finger went down.
    pinch: Option<(u32, Window)>,
}

impl Default for Lens {
    fn default() -> Lens {
        Lens {
            zoom: None,
            width: 1000,
            hover: None,
            fingers: Vec::new(),
            click: None,
            pinch: None,
        }
    }
}

impl Lens {
    /// The state for another timeline of the same width.
    pub fn for_another(&self) -> Lens {
        Lens {
            width: self.width,
            ..Lens::default()
        }
    }

    /// Forgets the pointers. The element leaves the page, so it will not hear when they go up.
    pub fn let_go(&mut self) {
        let zoom = self.zoom;
        *self = Lens {
            zoom,
            ..self.for_another()
        };
    }

    /// Whether a finger holds the playhead, so that time stands still.
    pub fn holds_playhead(&self) -> bool {
        !self.fingers.is_empty() && self.pinch.is_none()
    }

    /// Carries out a gesture. Returns the pixel to which the playhead goes, if a finger has it.
    pub fn gesture(&mut self, gesture: Gesture, whole: Window) -> Option<u32> {
        let along = |at: Point| at.x.clamp(0.0, self.width.into()) as u32;
        match gesture {
            Gesture::Size(width, _) => self.width = (width as u32).max(1),
            Gesture::Down(id, at) => return self.down(Finger { id, x: along(at) }, whole),
            Gesture::Move(id, at) => return self.moves(Finger { id, x: along(at) }, whole),
            Gesture::Up(id, _) | Gesture::Cancel(id) => self.up(id),
            Gesture::Out => self.hover = None,
            Gesture::Wheel(at, dx, dy) => self.wheel(along(at), dx as i32, dy as i32, whole),
            _ => {}
        }
        None
    }

    /// A finger goes down. Returns the pixel to which the playhead goes.
    fn down(&mut self, finger: Finger, whole: Window) -> Option<u32> {
        self.up(finger.id);
        self.fingers.push(finger);
        match self.fingers[..] {
            [finger] => {
                self.click = Some(finger.x);
                self.hover = Some(finger.x);
                return Some(finger.x);
            }
            [one, other] => {
                let apart = one.x.abs_diff(other.x).max(1);
                self.pinch = Some((apart, self.zoom.unwrap_or(whole)));
                self.hover = None;
            }
            _ => {}
        }
        None
    }

    fn up(&mut self, id: i32) {
        self.fingers.retain(|finger| finger.id != id);
        if self.fingers.is_empty() {
            self.pinch = None;
            self.click = None;
        }
    }

    /// A finger moves, or a mouse without a pressed button. Returns the pixel to which it drags the playhead.
    fn moves(&mut self, moved: Finger, whole: Window) -> Option<u32> {
        let known = self.fingers.iter_mut().find(|known| known.id == moved.id);
        if let Some(finger) = known {
            *finger = moved;
        }
        match (self.pinch, &self.fingers[..]) {
            (Some((apart, window)), [one, other]) => {
                let (apart_now, middle) = (one.x.abs_diff(other.x), one.x.midpoint(other.x));
                let span_us =
                    window.span_us.saturating_mul(apart.into()) / u64::from(apart_now.max(1));
                let around = window.time_at(middle, self.width);
                self.zoom = window.scaled(span_us, around, whole);
            }
            // One of the two fingers is gone. The playhead does not jump to the other one.
            (Some(_), _) => {}
            (None, [finger]) if finger.id == moved.id => {
                let is_click = |click: u32| click.abs_diff(moved.x) <= CLICK;
                if self.click.is_some_and(is_click) {
                    return None;
                }
                self.click = None;
                self.hover = Some(moved.x);
                return Some(moved.x);
            }
            _ => self.hover = Some(moved.x),
        }
        None
    }

    /// A horizontal wheel moves the part in sight, a vertical one zooms around the pointer.
    fn wheel(&mut self, x: u32, dx: i32, dy: i32, whole: Window) {
        let window = self.zoom.unwrap_or(whole);
        if dx.abs() > dy.abs() {
            let thousandths = i64::from(dx) * 1000 / i64::from(self.width);
            self.zoom = self.zoom.map(|window| window.moved(thousandths, whole));
            return;
        }
        let by = u64::from(dy.unsigned_abs().min(400));
        let span_us = match dy > 0 {
            true => window.span_us / 400 * (400 + by),
            false => window.span_us / (400 + by) * 400,
        };
        let around = window.time_at(x, self.width);
        self.zoom = window.scaled(span_us, around, whole);
    }

    /// Zooms in by this many notches around the playhead, or out if it is negative.
    pub fn zoom(&mut self, notches: i32, now: SimTime, whole: Window) {
        let window = self.zoom.unwrap_or(whole).showing(now, whole);
        self.zoom = window.zoomed(notches, now, whole);
    }
}
