//! The visible part of a chart, which a person zooms and moves by wheel, drag, pinch and keys. It does not know what
//! the chart shows.

use super::{CLICK, Gesture, REACH};
use crate::sim::SimTime;
use crate::view::sequence::{Diagram, GUTTER, Plot, TimeWindow};
use crate::view::stage::geometry::Point;

/// The visible time of a chart, and the pointers over it.
#[derive(Clone, PartialEq, Debug)]
pub struct Pane {
    pub view: TimeWindow,
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// The longest time that can be visible at once, in microseconds.
    pub longest_us: u64,
    /// Whether the playhead stays visible.
    pub follows: bool,
    /// The position and the text of the tooltip.
    pub tip: Option<(Point, String)>,
    pointers: Vec<(i32, Point)>,
    /// Where the pointer went down, as long as it has not moved.
    click: Option<Point>,
}

/// The result of a gesture.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Did {
    Nothing,
    /// Another time is visible, or more or less of it.
    Moved,
    Clicked(Point),
}

impl Pane {
    /// A pane that shows `view` at first, and never more than `longest_us` microseconds at once.
    pub fn new(view: TimeWindow, longest_us: u64) -> Pane {
        Pane {
            view,
            longest_us,
            size: (0.0, 0.0),
            follows: true,
            tip: None,
            pointers: Vec::new(),
            click: None,
        }
    }

    /// The pane for another run: its size and zoom stay.
    pub fn for_another_run(&self) -> Pane {
        Pane {
            size: self.size,
            ..Pane::new(
                TimeWindow {
                    from: 0,
                    ..self.view
                },
                self.longest_us,
            )
        }
    }

    /// Forgets the pointers. The element leaves the page, so it will not hear when they go up.
    pub fn let_go(&mut self) {
        self.pointers.clear();
        (self.click, self.tip) = (None, None);
    }

    /// Converts between moments and positions.
    pub fn plot(&self) -> Plot {
        Plot::new(self.view, self.size)
    }

    /// Whether its size is known.
    pub fn is_measured(&self) -> bool {
        self.size.0 > 0.0
    }

    /// Moves the view so that the playhead stays visible, if the pane follows it.
    pub fn follow(&mut self, now: SimTime) {
        if self.follows {
            self.view = self.view.following(now);
        }
    }

    /// Carries out a gesture over a picture, while the playhead is at `now` and the run ends at `end`.
    pub fn gesture(
        &mut self,
        gesture: Gesture,
        picture: Option<&Diagram>,
        now: SimTime,
        end: SimTime,
    ) -> Did {
        match gesture {
            Gesture::Size(width, height) => self.size = (width, height),
            Gesture::Down(id, at) => {
                self.pointers.retain(|(other, _)| *other != id);
                self.pointers.push((id, at));
                self.click = (self.pointers.len() == 1).then_some(at);
                self.tip = None;
            }
            Gesture::Move(id, at) => {
                match self.pointers.iter().position(|(other, _)| *other == id) {
                    Some(pointer) => return self.drag(pointer, at, now, end),
                    None => self.hover(picture, at),
                }
            }
            Gesture::Up(id, at) => {
                self.pointers.retain(|(other, _)| *other != id);
                if self.click.take().is_some() {
                    return Did::Clicked(at);
                }
            }
            Gesture::Cancel(id) => {
                self.pointers.retain(|(other, _)| *other != id);
                self.click = None;
            }
            Gesture::Out => self.tip = None,
            Gesture::Wheel(at, 0.0, dy) => {
                let thousandths = if dy > 0.0 { 1_250 } else { 800 };
                return self.zoom(thousandths, self.held_share(at, now));
            }
            Gesture::Wheel(_, dx, _) => return self.pan(dx / self.size.0.max(1.0), end),
            Gesture::Zoom(thousandths) => {
                // Without a pointer: around the playhead if it is in sight, else around the middle.
                let plot = self.plot();
                let x = plot.x(now);
                let middle = self.size.0 / 2.0;
                let held = if x == plot.x_within(now) { x } else { middle };
                return self.zoom(thousandths, self.held_share(Point::new(held, 0.0), now));
            }
            Gesture::Pan(thousandths) => return self.pan(f64::from(thousandths) / 1_000.0, end),
            Gesture::Follow => {
                self.follows = true;
                self.follow(now.min(end));
                return Did::Moved;
            }
            Gesture::Choose(_) | Gesture::Enter | Gesture::Save | Gesture::Fit => {}
        }
        Did::Nothing
    }

    /// The point that stays where it is while the view is zoomed, as a share of the width: the playhead if the pane
    /// follows it, and otherwise what is under the pointer.
    fn held_share(&self, at: Point, now: SimTime) -> f64 {
        let plot = self.plot();
        match self.follows {
            true => plot.fraction_at(plot.x(now)),
            false => plot.fraction_at(at.x),
        }
    }

    fn zoom(&mut self, thousandths: u64, share: f64) -> Did {
        self.view = self.view.scaled(thousandths, share, self.longest_us);
        self.tip = None;
        Did::Moved
    }

    fn pan(&mut self, share: f64, end: SimTime) -> Did {
        self.follows = false;
        self.tip = None;
        self.view = self.view.moved(share, end);
        Did::Moved
    }

    /// Moves the pointer with this index, which is down.
    fn drag(&mut self, pointer: usize, at: Point, now: SimTime, end: SimTime) -> Did {
        if self.click.is_some_and(|down| down.distance(at) <= CLICK) {
            return Did::Nothing;
        }
        self.click = None;
        let before = self.pointers.clone();
        self.pointers[pointer].1 = at;
        let plot_width = (self.size.0 - GUTTER).max(1.0);
        match (&before[..], &self.pointers[..]) {
            ([(_, from)], _) => self.pan((from.x - at.x) / plot_width, end),
            ([(_, a), (_, b)], [(_, c), (_, d)]) => {
                let apart = |a: &Point, b: &Point| (a.x - b.x).abs().max(1.0);
                let thousandths = (apart(a, b) / apart(c, d) * 1_000.0) as u64;
                let middle = c.towards(*d, 0.5);
                self.follows = false;
                self.zoom(thousandths, self.held_share(middle, now))
            }
            _ => Did::Nothing,
        }
    }

    /// Shows what is under the pointer. The tooltip stays where it is while it says the same.
    fn hover(&mut self, picture: Option<&Diagram>, at: Point) {
        let spot = picture.and_then(|picture| picture.hit_test(at, REACH));
        let words = spot.map(|spot| &spot.description);
        if self.tip.as_ref().map(|(_, words)| words) != words {
            self.tip = words.map(|words| (at, words.clone()));
        }
    }
}
