//! The page's clock: a timer advances the run a few times per second, and the browser animates what moves in between.
//! While the run is paused there is no timer.
//!
//! It is a timer and not `requestAnimationFrame`: an animation that is started while the browser produces a frame makes
//! it produce another one.

use super::{Animator, FrameSchedule};
use crate::sim::SimTime;
use crate::ui::browser::now_ms;
use gloo_timers::callback::Timeout;
use yew::Callback;

/// The break between advancing the run and drawing it, in milliseconds: long enough for the browser to draw a frame.
const RENDER_DELAY_MS: u32 = 16;

/// How much wall-clock time the run can make up for, in milliseconds. What is more is lost, so the run is slower than it
/// should be.
const MAX_LAG_MS: f64 = 250.0;

/// What the clock asks the page to do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tick {
    /// Advance the run.
    Advance,
    /// Draw the run. `true` if something visible has changed.
    Render(bool),
}

/// The state of the playback, as [`FrameClock::sync`] needs it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct PlaybackState {
    /// The playhead.
    pub now: SimTime,
    /// The end of the branch.
    pub end: SimTime,
    /// Microseconds of the run per millisecond of wall-clock time; 0 while the run is paused.
    pub rate: f64,
    /// Whether the run is paused only for some wall-clock time, which has to be measured.
    pub is_waiting: bool,
    /// Milliseconds until the next frame; `None` if no frame is needed.
    pub next_frame_ms: Option<u32>,
}

/// Calls the page back when the run has to be advanced or drawn.
pub struct FrameClock {
    on_tick: Callback<Tick>,
    frame_timer: Option<Timeout>,
    render_timer: Option<Timeout>,
    /// The wall-clock time up to which the run has advanced; `None` while it is paused.
    advanced_to_ms: Option<f64>,
    /// Whether the run has not advanced as far as it should have.
    is_late: bool,
    /// For how long turns have advanced the run since it was drawn, and for how long they do if it is late.
    busy_ms: f64,
    catch_up_budget_ms: f64,
    /// The wall-clock time for which the animations were last updated.
    animated_at_ms: f64,
    render_start_ms: f64,
}

impl FrameClock {
    /// A stopped clock. `reduced`: whether the person prefers reduced motion.
    pub fn new(on_tick: Callback<Tick>, reduced: bool) -> FrameClock {
        Animator::with(|motion| motion.set_reduced_motion(reduced));
        FrameClock {
            on_tick,
            frame_timer: None,
            render_timer: None,
            advanced_to_ms: None,
            is_late: false,
            busy_ms: 0.0,
            catch_up_budget_ms: 0.0,
            animated_at_ms: 0.0,
            render_start_ms: 0.0,
        }
    }

    /// Microseconds of wall-clock time since the last call; `None` while the run is paused.
    pub fn take_elapsed_us(&mut self) -> Option<u64> {
        let last = self.advanced_to_ms?;
        let elapsed_ms = (now_ms() - last).max(0.0);
        self.advanced_to_ms = Some(last + elapsed_ms);
        Some((elapsed_ms * 1_000.0) as u64)
    }

    /// Must be called after [`FrameClock::take_elapsed_us`]: how much of that time the run has not advanced by, in microseconds, and how long
    /// the turn took. What is left comes in the next turn. Returns how much of it is lost.
    pub fn carry_over(&mut self, left_us: u64, took_ms: f64) -> u64 {
        self.busy_ms += took_ms;
        self.is_late = left_us > 0;
        let left_ms = left_us as f64 / 1_000.0;
        if let Some(passed) = &mut self.advanced_to_ms {
            *passed -= left_ms.min(MAX_LAG_MS);
        }
        ((left_ms - MAX_LAG_MS).max(0.0) * 1_000.0) as u64
    }

    /// Whether the run goes on before it is drawn, since it is late. The page can react to a person in between.
    pub fn is_catching_up(&self) -> bool {
        self.is_late && self.busy_ms < self.catch_up_budget_ms
    }

    /// Must be called when [`Tick::Advance`] arrives.
    pub fn clear_frame_timer(&mut self) {
        self.frame_timer = None;
    }

    /// Sends [`Tick::Render`] after a break, in which the browser can draw a frame.
    pub fn schedule_render(&mut self, changed: bool) {
        let on_tick = self.on_tick.clone();
        let render = move || on_tick.emit(Tick::Render(changed));
        self.render_timer = Some(Timeout::new(RENDER_DELAY_MS, render));
    }

    /// Must be called when [`Tick::Render`] arrives, and before the page is drawn for another reason.
    pub fn before_render(&mut self) {
        self.render_timer = None;
        (self.render_start_ms, self.busy_ms) = (now_ms(), 0.0);
    }

    /// Must be called after the page is drawn. The first time is not measured, since creating the page takes longer
    /// than updating it.
    pub fn after_render(&mut self, schedule: &mut FrameSchedule, first: bool) {
        if !first {
            schedule.record_render_time(now_ms() - self.render_start_ms);
        }
        self.catch_up_budget_ms = schedule.catch_up_budget_ms();
    }

    /// Whether a [`Tick::Render`] is on its way.
    pub fn is_render_pending(&self) -> bool {
        self.render_timer.is_some()
    }

    /// Updates the animations, and schedules the next frame if the run plays. `rendered`: whether the page is drawn again.
    /// A key or a click between two frames does not change how things move.
    pub fn sync(&mut self, state: PlaybackState, rendered: bool) {
        let wall = self.advanced_to_ms.unwrap_or_else(now_ms);
        if rendered || state.rate == 0.0 || wall != self.animated_at_ms && !self.is_catching_up() {
            self.animated_at_ms = wall;
            Animator::with(|motion| motion.update(state.now, state.end, wall, state.rate));
        }
        let Some(delay_ms) = state.next_frame_ms else {
            (self.frame_timer, self.advanced_to_ms, self.is_late) = (None, None, false);
            return;
        };
        // From here on, wall-clock time counts for the run.
        self.advanced_to_ms = (state.rate > 0.0 || state.is_waiting).then_some(wall);
        if self.frame_timer.is_none() {
            let (on_tick, since) = (self.on_tick.clone(), (now_ms() - wall) as u32);
            let frame = move || on_tick.emit(Tick::Advance);
            self.frame_timer = Some(Timeout::new(delay_ms.saturating_sub(since), frame));
        }
    }
}
