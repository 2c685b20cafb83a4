//! The page's clock: a timer advances the run a few times per second, and the browser animates what moves in between.
//! While the run is paused there is no timer.
//!
//! It is a timer and not `requestAnimationFrame`: an animation that is started while the browser produces a frame makes
//! it produce another one.

use super::{Motion, Schedule};
use crate::sim::SimTime;
use crate::ui::browser::now_ms;
use gloo_timers::callback::Timeout;
use yew::Callback;

/// The break between advancing the run and drawing it, in milliseconds: long enough for the browser to draw a frame.
const BREAK_MS: u32 = 16;

/// How much wall-clock time the run can make up for, in milliseconds. What is more is lost, so the run is slower than it
/// should be.
const LATEST_MS: f64 = 250.0;

/// What the clock asks the page to do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tick {
    /// Advance the run.
    Frame,
    /// Draw the run. `true` if something visible has changed.
    Draw(bool),
}

/// The state of the playback, as [`Clock::follow`] needs it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playing {
    /// The playhead.
    pub now: SimTime,
    /// The end of the branch.
    pub end: SimTime,
    /// Microseconds of the run per millisecond of wall-clock time; 0 while the run is paused.
    pub rate: f64,
    /// Whether the run is paused only for some wall-clock time, which has to be measured.
    pub waits: bool,
    /// Milliseconds until the next frame; `None` if no frame is needed.
    pub rest_ms: Option<u32>,
}

/// Calls the page back when the run has to be advanced or drawn.
pub struct Clock {
    tell: Callback<Tick>,
    next: Option<Timeout>,
    drawing: Option<Timeout>,
    /// The wall-clock time up to which the run has advanced; `None` while it is paused.
    passed: Option<f64>,
    /// Whether the run has not advanced as far as it should have.
    is_late: bool,
    /// For how long turns have advanced the run since it was drawn, and for how long they do if it is late.
    worked_ms: f64,
    late_ms: f64,
    /// The wall-clock time for which the animations were last updated.
    moved: f64,
    began: f64,
}

impl Clock {
    /// A stopped clock. `reduced`: whether the person prefers reduced motion.
    pub fn new(tell: Callback<Tick>, reduced: bool) -> Clock {
        Motion::of_page(|motion| motion.set_reduced(reduced));
        Clock {
            tell,
            next: None,
            drawing: None,
            passed: None,
            is_late: false,
            worked_ms: 0.0,
            late_ms: 0.0,
            moved: 0.0,
            began: 0.0,
        }
    }

    /// Microseconds of wall-clock time since the last call; `None` while the run is paused.
    pub fn pass(&mut self) -> Option<u64> {
        let last = self.passed?;
        let elapsed_ms = (now_ms() - last).max(0.0);
        self.passed = Some(last + elapsed_ms);
        Some((elapsed_ms * 1_000.0) as u64)
    }

    /// Must be called after [`Clock::pass`]: how much of that time the run has not advanced by, in microseconds, and how long
    /// the turn took. What is left comes in the next turn. Returns how much of it is lost.
    pub fn leave(&mut self, left_us: u64, took_ms: f64) -> u64 {
        self.worked_ms += took_ms;
        self.is_late = left_us > 0;
        let left_ms = left_us as f64 / 1_000.0;
        if let Some(passed) = &mut self.passed {
            *passed -= left_ms.min(LATEST_MS);
        }
        ((left_ms - LATEST_MS).max(0.0) * 1_000.0) as u64
    }

    /// Whether the run goes on before it is drawn, since it is late. The page can react to a person in between.
    pub fn goes_on(&self) -> bool {
        self.is_late && self.worked_ms < self.late_ms
    }

    /// Must be called when [`Tick::Frame`] arrives.
    pub fn came(&mut self) {
        self.next = None;
    }

    /// Sends [`Tick::Draw`] after a break, in which the browser can draw a frame.
    pub fn draw_soon(&mut self, new: bool) {
        let tell = self.tell.clone();
        let draw = move || tell.emit(Tick::Draw(new));
        self.drawing = Some(Timeout::new(BREAK_MS, draw));
    }

    /// Must be called when [`Tick::Draw`] arrives, and before the page is drawn for another reason.
    pub fn draws(&mut self) {
        self.drawing = None;
        (self.began, self.worked_ms) = (now_ms(), 0.0);
    }

    /// Must be called after the page is drawn. The first time is not measured, since creating the page takes longer
    /// than updating it.
    pub fn has_drawn(&mut self, schedule: &mut Schedule, first: bool) {
        if !first {
            schedule.took(now_ms() - self.began);
        }
        self.late_ms = schedule.late_ms();
    }

    /// Whether a [`Tick::Draw`] is on its way.
    pub fn waits_to_draw(&self) -> bool {
        self.drawing.is_some()
    }

    /// Updates the animations, and schedules the next frame if the run plays. `drawn`: whether the page is drawn again.
    /// A key or a click between two frames does not change how things move.
    pub fn follow(&mut self, playing: Playing, drawn: bool) {
        let wall = self.passed.unwrap_or_else(now_ms);
        if drawn || playing.rate == 0.0 || wall != self.moved && !self.goes_on() {
            self.moved = wall;
            Motion::of_page(|motion| motion.draw(playing.now, playing.end, wall, playing.rate));
        }
        let Some(rest_ms) = playing.rest_ms else {
            (self.next, self.passed, self.is_late) = (None, None, false);
            return;
        };
        // From here on, wall-clock time counts for the run.
        self.passed = (playing.rate > 0.0 || playing.waits).then_some(wall);
        if self.next.is_none() {
            let (tell, since) = (self.tell.clone(), (now_ms() - wall) as u32);
            let frame = move || tell.emit(Tick::Frame);
            self.next = Some(Timeout::new(rest_ms.saturating_sub(since), frame));
        }
    }
}
