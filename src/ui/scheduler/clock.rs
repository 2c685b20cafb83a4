//! The frame clock: a timer that sends the root component a [`Tick`] a few times per second during playback. The
//! browser animates moving elements between ticks. No timer runs while playback is paused.
//!
//! The clock uses `setTimeout`, because starting an animation from a `requestAnimationFrame` callback makes the browser
//! produce an extra frame.

use super::{Animator, FrameSchedule};
use crate::ui::browser::now_ms;
use gloo_timers::callback::Timeout;
use quorum_sim::SimTime;
use yew::Callback;

/// The delay between advancing the simulation and re-rendering: long enough for the browser to paint a frame.
const RENDER_DELAY_MS: u32 = 16;

/// The limit on how far the simulation may lag behind the wall clock. Lag beyond it is never made up, so playback
/// slows.
const MAX_LAG_MS: f64 = 250.0;

/// A message from the [`FrameClock`] to the root component.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Tick {
    /// Advance the simulation by the elapsed wall-clock time.
    Advance,
    /// Re-render. `changed` is whether the preceding `Advance` changed anything visible.
    Render { changed: bool },
}

/// The input to [`FrameClock::sync_with_playback`].
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct PlaybackState {
    /// The simulated time at the playhead.
    pub now: SimTime,
    /// The simulated time at the end of the current timeline branch.
    pub branch_end: SimTime,
    /// Simulated microseconds per wall-clock millisecond; 0 while paused.
    pub rate: f64,
    /// Whether playback is on but simulated time is frozen, for example to let the user look at an event. The clock
    /// keeps measuring wall-clock time, so that a freeze of fixed length can end.
    pub is_time_frozen: bool,
    /// The delay until the next [`Tick::Advance`]; `None` if none is needed.
    pub next_frame_delay_ms: Option<u32>,
}

/// The timer that drives playback by emitting [`Tick`]s to a callback.
pub(crate) struct FrameClock {
    on_tick: Callback<Tick>,
    frame_timer: Option<Timeout>,
    render_timer: Option<Timeout>,
    /// The wall-clock time up to which the simulation has advanced; `None` while paused.
    advanced_to_ms: Option<f64>,
    /// Whether the simulation was still behind the wall clock at the end of the last tick.
    is_simulation_lagging: bool,
    /// The time spent advancing the simulation since the last render.
    simulating_since_render_ms: f64,
    /// The time that a lagging simulation may spend catching up before the app must render again.
    catch_up_budget_ms: f64,
    /// The wall-clock time that was last passed to the [`Animator`] to update the animations.
    last_animator_update_ms: f64,
    render_start_ms: f64,
}

impl FrameClock {
    /// Creates a stopped clock.
    pub(crate) fn new(on_tick: Callback<Tick>, reduced_motion: bool) -> FrameClock {
        Animator::with(|animator| animator.set_reduced_motion(reduced_motion));
        FrameClock {
            on_tick,
            frame_timer: None,
            render_timer: None,
            advanced_to_ms: None,
            is_simulation_lagging: false,
            simulating_since_render_ms: 0.0,
            catch_up_budget_ms: 0.0,
            last_animator_update_ms: 0.0,
            render_start_ms: 0.0,
        }
    }

    /// Returns the wall-clock time since the last call, or `None` while playback is paused.
    pub(crate) fn take_elapsed_us(&mut self) -> Option<u64> {
        let last = self.advanced_to_ms?;
        let elapsed_ms = (now_ms() - last).max(0.0);
        self.advanced_to_ms = Some(last + elapsed_ms);
        Some((elapsed_ms * 1_000.0) as u64)
    }

    /// Carries unfinished work over to the next tick. `left_us` is the elapsed wall-clock time that remains to be
    /// simulated, and `took_ms` is the time spent simulating. Returns the microseconds of excess lag that are dropped.
    pub(crate) fn carry_over_lag(&mut self, left_us: u64, took_ms: f64) -> u64 {
        self.simulating_since_render_ms += took_ms;
        self.is_simulation_lagging = left_us > 0;
        let left_ms = left_us as f64 / 1_000.0;
        if let Some(passed) = &mut self.advanced_to_ms {
            *passed -= left_ms.min(MAX_LAG_MS);
        }
        ((left_ms - MAX_LAG_MS).max(0.0) * 1_000.0) as u64
    }

    /// Returns whether the simulation is lagging and should advance again before the next render.
    pub(crate) fn is_catching_up(&self) -> bool {
        self.is_simulation_lagging && self.simulating_since_render_ms < self.catch_up_budget_ms
    }

    /// Marks the frame timer as expired. Call it on [`Tick::Advance`].
    pub(crate) fn clear_frame_timer(&mut self) {
        self.frame_timer = None;
    }

    /// Emits [`Tick::Render`] after a short delay, in which the browser can paint a frame.
    pub(crate) fn schedule_render(&mut self, changed: bool) {
        let on_tick = self.on_tick.clone();
        let render = move || on_tick.emit(Tick::Render { changed });
        self.render_timer = Some(Timeout::new(RENDER_DELAY_MS, render));
    }

    /// Cancels any pending [`Tick::Render`] and starts timing the render. Call it before every re-render.
    pub(crate) fn before_render(&mut self) {
        self.render_timer = None;
        (self.render_start_ms, self.simulating_since_render_ms) = (now_ms(), 0.0);
    }

    /// Records the render time in `schedule`; call it from `rendered`. Skips the first render, which is unusually slow.
    pub(crate) fn after_render(&mut self, schedule: &mut FrameSchedule, first: bool) {
        if !first {
            schedule.record_render_time(now_ms() - self.render_start_ms);
        }
        self.catch_up_budget_ms = schedule.catch_up_budget_ms();
    }

    pub(crate) fn is_render_pending(&self) -> bool {
        self.render_timer.is_some()
    }

    /// Updates the animations to match `state`, and schedules the next [`Tick::Advance`] during playback. `rendered` is
    /// whether a re-render follows. Extra calls, such as after user input, don't disturb running animations.
    pub(crate) fn sync_with_playback(&mut self, state: PlaybackState, rendered: bool) {
        let wall = self.advanced_to_ms.unwrap_or_else(now_ms);
        if rendered
            || state.rate == 0.0
            || wall != self.last_animator_update_ms && !self.is_catching_up()
        {
            self.last_animator_update_ms = wall;
            Animator::with(|animator| {
                animator.update(state.now, state.branch_end, wall, state.rate)
            });
        }
        let Some(delay_ms) = state.next_frame_delay_ms else {
            (
                self.frame_timer,
                self.advanced_to_ms,
                self.is_simulation_lagging,
            ) = (None, None, false);
            return;
        };
        // From now on, elapsed wall-clock time advances the simulation.
        self.advanced_to_ms = (state.rate > 0.0 || state.is_time_frozen).then_some(wall);
        if self.frame_timer.is_none() {
            let (on_tick, since) = (self.on_tick.clone(), (now_ms() - wall) as u32);
            let frame = move || on_tick.emit(Tick::Advance);
            self.frame_timer = Some(Timeout::new(delay_ms.saturating_sub(since), frame));
        }
    }
}
