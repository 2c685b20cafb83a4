//! Animates elements without re-rendering components.
//!
//! The [`Animated`] component renders an element and registers it with the global [`Animator`]. The animator sets its
//! position or text directly in the DOM on each clock tick, or starts a Web Animation if the movement is linear.
//! An election timer that runs fast is also redrawn on each animation frame between the ticks.

use crate::ui::browser::{self, LinearMotion};
use quorum_sim::SimTime;
use quorum_view::TimerView;
use quorum_view::stage::geometry::{Point, arc, elapsed_fraction, flight_fraction, format_coord};
use quorum_view::timeline::Window;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use web_sys::{Animation, Element};
use yew::prelude::*;

/// The path of a network message across the stage (cluster diagram).
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct MessagePath {
    pub sent_at: SimTime,
    pub arrives_at: SimTime,
    /// The time at which the message stopped, if the network is holding it.
    pub held_since: Option<SimTime>,
    pub start_point: Point,
    pub end_point: Point,
    /// The fraction of the path that the message covers: less than 1 if a cut link stops it.
    pub max_progress: f64,
}

impl MessagePath {
    /// Returns the fraction of the path covered so far. With reduced motion, messages stay in the middle.
    pub(crate) fn progress(&self, now: SimTime, reduced_motion: bool) -> f64 {
        if reduced_motion {
            return 0.5 * self.max_progress;
        }
        let now = now.min(self.held_since.unwrap_or(now));
        flight_fraction(self.sent_at.0, self.arrives_at.0, now.0).min(self.max_progress)
    }

    /// Returns whether the message is visible. A held message, or one stopped by a cut link, stays visible.
    pub(crate) fn is_visible(&self, now: SimTime) -> bool {
        self.held_since.is_some()
            || self.max_progress < 1.0
            || (self.sent_at..=self.arrives_at).contains(&now)
    }
}

/// The way in which an animated element changes with simulated time.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum MotionKind {
    /// Text that shows the time at the playhead.
    ClockText,
    /// An SVG arc with the given radius that shows the elapsed part of a timer.
    TimerArc(TimerView, f64),
    /// An element that follows the playhead on a timeline of the given width in pixels.
    Playhead(Window, u32),
    /// An element that marks the end of the simulated history, on a timeline of the given width in pixels.
    BranchEnd(Window, u32),
    /// Scrolling chart content, which moves right at a constant speed. The fields are the time at which its offset is
    /// 0, and the speed in pixels per simulated microsecond.
    ChartScroll(SimTime, f64),
    /// A network message in flight.
    Message(MessagePath),
}

/// The current simulated time, and its mapping to wall-clock time.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Timing {
    now: SimTime,
    branch_end: SimTime,
    /// Simulated microseconds per wall-clock millisecond; 0 while paused.
    rate: f64,
    reduced_motion: bool,
    /// A wall-clock time in milliseconds and the matching simulated time. The rate has been constant since then.
    wall_sim_anchor: (f64, SimTime),
}

impl Timing {
    /// Returns the timing at the wall-clock time `wall_ms`, assuming that playback has continued since the last tick.
    fn extrapolated_to(self, wall_ms: f64) -> Timing {
        let elapsed_ms =
            (wall_ms - self.to_wall_ms(self.now.0 as f64)).clamp(0.0, MAX_EXTRAPOLATION_MS);
        Timing {
            now: self.now.after((elapsed_ms * self.rate) as u64),
            ..self
        }
    }

    /// Converts a simulated time in microseconds to the wall-clock time at which playback reaches it.
    fn to_wall_ms(self, at: f64) -> f64 {
        let (wall, since) = self.wall_sim_anchor;
        wall + (at - since.0 as f64) / self.rate
    }

    /// Builds a movement between two CSS positions, `from` and `to`. `since` and `until` are its start and end in
    /// simulated microseconds.
    fn linear_motion(self, from: String, to: String, (since, until): (f64, f64)) -> LinearMotion {
        LinearMotion {
            from,
            to,
            start_and_end_ms: (self.to_wall_ms(since), self.to_wall_ms(until)),
            now_ms: self.to_wall_ms(self.now.0 as f64),
            hides_at_rest: false,
        }
    }

    /// Returns the movement of an element along the timeline, or `None` if `time` is outside the visible window.
    fn timeline_motion(self, window: Window, width: u32, time: SimTime) -> Option<LinearMotion> {
        let times = (window.from.0 as f64, window.to().0 as f64);
        let is_visible = window.from <= time && time <= window.to();
        is_visible.then(|| self.linear_motion("0px".into(), format!("{width}px"), times))
    }
}

impl MotionKind {
    /// Returns whether the element would move in visible jumps if it were updated only on clock ticks.
    fn needs_animation_frames(&self, timing: Timing) -> bool {
        let MotionKind::TimerArc(timer, _) = self else {
            return false;
        };
        let turn_ms = timer.max_timeout_us as f64 / timing.rate;
        SMOOTH_TIMER_TURN_MS.contains(&turn_ms)
            && timing.now < timer.expires_at
            && !timing.reduced_motion
    }

    /// Returns the name of the animated attribute (`None` for the text content) and its current value.
    fn attribute_at(&self, timing: Timing) -> (Option<&'static str>, String) {
        let now = timing.now;
        let offset = match self {
            MotionKind::ClockText => return (None, now.to_string()),
            MotionKind::TimerArc(timer, radius) => {
                let until = now.0.min(timer.expires_at.0);
                let fraction = elapsed_fraction(timer.started.0, until, timer.max_timeout_us);
                return (Some("d"), arc(*radius, fraction));
            }
            MotionKind::Playhead(window, width) => timeline_css_offset(*window, *width, now),
            MotionKind::BranchEnd(window, width) => {
                timeline_css_offset(*window, *width, timing.branch_end)
            }
            MotionKind::ChartScroll(since, scale) => {
                format!("{}px", format_coord(now.since(*since) as f64 * scale))
            }
            MotionKind::Message(path) => {
                let offset = format_point_px(
                    path.start_point
                        .lerp(path.end_point, path.progress(now, timing.reduced_motion)),
                );
                let mut style = format!("transform:translate({offset})");
                if !path.is_visible(now) {
                    style += ";opacity:0";
                }
                return (Some("style"), style);
            }
        };
        (Some("style"), format!("transform:translate({offset})"))
    }

    /// Returns the movement for the browser to animate, or `None` if the value must be set on each clock tick instead.
    fn to_linear_motion(&self, timing: Timing) -> Option<LinearMotion> {
        if timing.rate == 0.0 || timing.reduced_motion {
            return None;
        }
        let now = timing.now;
        Some(match self {
            MotionKind::Message(path) if path.held_since.is_none() => {
                let target = path.start_point.lerp(path.end_point, path.max_progress);
                let sent = path.sent_at.0 as f64;
                let total = path.arrives_at.since(path.sent_at) as f64;
                let times = (sent, sent + total * path.max_progress);
                LinearMotion {
                    hides_at_rest: path.max_progress == 1.0,
                    ..timing.linear_motion(
                        format_point_px(path.start_point),
                        format_point_px(target),
                        times,
                    )
                }
            }
            MotionKind::Playhead(window, width) => timing.timeline_motion(*window, *width, now)?,
            // The end of the branch moves only while the playhead is there.
            MotionKind::BranchEnd(window, width) if timing.branch_end <= now => {
                timing.timeline_motion(*window, *width, timing.branch_end)?
            }
            // At this speed the chart would scroll past its rendered content, so it moves once per tick instead.
            MotionKind::ChartScroll(_, scale) if timing.rate * scale > MAX_SCROLL_PX_PER_MS => {
                return None;
            }
            MotionKind::ChartScroll(since, scale) => {
                let target = format!("{}px", format_coord(SCROLL_DURATION_US * scale));
                let since = since.0 as f64;
                timing.linear_motion("0px".into(), target, (since, since + SCROLL_DURATION_US))
            }
            _ => return None,
        })
    }
}

/// The wall-clock durations of a full circle for which a timer is redrawn on each animation frame. A slower timer moves
/// only a few pixels per clock tick, and a faster one can't be followed.
const SMOOTH_TIMER_TURN_MS: RangeInclusive<f64> = 250.0..=12_000.0;

/// The wall-clock time for which timers keep moving after a clock tick, so that they stop if the simulation lags.
const MAX_EXTRAPOLATION_MS: f64 = 800.0;

/// The highest speed at which a chart scrolls smoothly between two clock ticks.
const MAX_SCROLL_PX_PER_MS: f64 = 0.12;

/// The simulated duration of a chart's scroll animation. The scrolling has no set end, but a Web Animation needs one.
const SCROLL_DURATION_US: f64 = 60e6;

fn format_point_px(at: Point) -> String {
    format!("{}px,{}px", format_coord(at.x), format_coord(at.y))
}

/// A DOM element registered with the [`Animator`].
struct AnimatedElement {
    element: Element,
    motion: MotionKind,
    /// The last value set. Setting it again would cause a needless layout and paint.
    last_value: String,
    /// The running Web Animation, and the [`Animator::generation`] in which it was started.
    animation: Option<(u64, Animation)>,
}

impl AnimatedElement {
    fn update(&mut self, timing: Timing, generation: u64) {
        if matches!(self.animation, Some((started_in, _)) if started_in == generation) {
            return;
        }
        let previous = self.animation.take();
        let movement = self.motion.to_linear_motion(timing);
        let animation = movement.map(|movement| browser::animate(&self.element, &movement));
        self.animation = animation.map(|animation| (generation, animation));
        if let Some((_, animation)) = previous {
            animation.cancel();
        }
        if self.animation.is_some() {
            return;
        }
        let (name, value) = self.motion.attribute_at(timing);
        if value == self.last_value {
            return;
        }
        match (name, self.element.first_child()) {
            // Fails only for invalid names.
            (Some(name), _) => drop(self.element.set_attribute(name, &value)),
            // Changing a text node is less work for the browser than replacing it.
            (None, Some(text)) => text.set_node_value(Some(&value)),
            (None, None) => self.element.set_text_content(Some(&value)),
        }
        self.last_value = value;
    }
}

/// Returns the CSS offset of `time` on the timeline, or an off-screen offset if it is before the visible window.
fn timeline_css_offset(window: Window, width: u32, time: SimTime) -> String {
    if time < window.from {
        return "-100%".to_string();
    }
    let tenths = window.x_at(time, width * 10);
    format!("{}.{}px", tenths / 10, tenths % 10)
}

/// The global registry of animated elements, which it updates directly in the DOM.
#[derive(Default)]
pub(crate) struct Animator {
    timing: Timing,
    elements: BTreeMap<u64, AnimatedElement>,
    last_id: u64,
    /// A counter that is incremented to restart all animations: after a pause, a speed change or too much drift.
    generation: u64,
    is_frame_requested: bool,
}

/// The most that the Web Animations may run ahead of or behind the simulation before they are restarted.
const MAX_DRIFT_MS: f64 = 25.0;

thread_local! {
    static ANIMATOR: RefCell<Animator> = RefCell::default();
}

impl Animator {
    /// Calls `work` with the global animator.
    pub(crate) fn with<T>(work: impl FnOnce(&mut Animator) -> T) -> T {
        ANIMATOR.with_borrow_mut(work)
    }

    /// Moves all animated elements to their positions at the simulated time `now`. `end` is the end of the current
    /// timeline branch, and `wall` is the wall-clock time in milliseconds that corresponds to `now`. `rate` is the
    /// playback speed in simulated microseconds per wall-clock millisecond.
    pub(crate) fn update(&mut self, now: SimTime, end: SimTime, wall: f64, rate: f64) {
        let before = self.timing;
        let (at, since) = before.wall_sim_anchor;
        let expected = since.0 as f64 + (wall - at) * rate;
        let drift = (now.0 as f64 - expected).abs();
        // The end of the branch moves only while the playhead is there.
        let was_live = before.branch_end <= before.now;
        let mut anchor = before.wall_sim_anchor;
        if rate != before.rate || was_live != (end <= now) || drift > MAX_DRIFT_MS * rate {
            anchor = (wall, now);
            self.generation += 1;
        }
        self.timing = Timing {
            now,
            branch_end: end,
            rate,
            wall_sim_anchor: anchor,
            ..before
        };
        for animated in self.elements.values_mut() {
            animated.update(self.timing, self.generation);
        }
        if self
            .elements
            .values()
            .any(|it| it.motion.needs_animation_frames(self.timing))
        {
            self.request_frame();
        }
    }

    fn request_frame(&mut self) {
        if !std::mem::replace(&mut self.is_frame_requested, true) {
            browser::request_animation_frame(|| Animator::with(Animator::redraw_timers));
        }
    }

    /// Moves the fast timers on, and requests the next animation frame if there are any.
    fn redraw_timers(&mut self) {
        self.is_frame_requested = false;
        let (wall_ms, mut is_moving) = (browser::now_ms(), false);
        for animated in self.elements.values_mut() {
            if animated.motion.needs_animation_frames(self.timing) {
                animated.update(self.timing.extrapolated_to(wall_ms), self.generation);
                is_moving = true;
            }
        }
        if is_moving {
            self.request_frame();
        }
    }

    pub(crate) fn set_reduced_motion(&mut self, reduced: bool) {
        self.timing.reduced_motion = reduced;
    }

    fn register(&mut self, id: u64, element: Element, motion: MotionKind) {
        let running = match self.elements.get_mut(&id) {
            // Only the children changed, so the animation continues. Yew may have reset the position, though.
            Some(before) if before.motion == motion => return before.last_value.clear(),
            Some(before) => before.animation.take(),
            None => None,
        };
        let mut animated = AnimatedElement {
            element,
            motion,
            last_value: String::new(),
            // No generation has this number, so `update` replaces and cancels the old animation.
            animation: running.map(|(_, animation)| (u64::MAX, animation)),
        };
        animated.update(self.timing, self.generation);
        if animated.motion.needs_animation_frames(self.timing) {
            self.request_frame();
        }
        self.elements.insert(id, animated);
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct AnimatedProps {
    pub tag: &'static str,
    pub class: &'static str,
    pub motion: MotionKind,
    /// The content of the element; empty if `motion` sets its text.
    pub children: Html,
}

/// A Yew context that freezes all animated descendants at the given simulated time.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct FrozenAt(pub SimTime);

/// A component that renders one element and keeps it registered with the [`Animator`] while it is mounted.
pub(crate) struct Animated {
    frozen_at: Option<FrozenAt>,
    _subscription: Option<ContextHandle<FrozenAt>>,
    id: u64,
    node_ref: NodeRef,
}

/// Renders a `tag` element that the [`Animator`] moves or updates, as `motion` describes, without re-rendering.
pub(crate) fn view_animated(
    tag: &'static str,
    class: &'static str,
    motion: MotionKind,
    children: Html,
) -> Html {
    html! { <Animated {tag} {class} {motion}>{children}</Animated> }
}

impl Component for Animated {
    type Message = FrozenAt;
    type Properties = AnimatedProps;

    fn create(ctx: &Context<Self>) -> Self {
        let id = Animator::with(|animator| {
            animator.last_id += 1;
            animator.last_id
        });
        let on_change = ctx.link().callback(|at: FrozenAt| at);
        let (frozen_at, subscription) = ctx.link().context(on_change).unzip();
        Animated {
            frozen_at,
            _subscription: subscription,
            id,
            node_ref: NodeRef::default(),
        }
    }

    fn update(&mut self, _: &Context<Self>, frozen_at: FrozenAt) -> bool {
        self.frozen_at = Some(frozen_at);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        if let Some(FrozenAt(now)) = self.frozen_at {
            let (name, value) = props.motion.attribute_at(Timing {
                now,
                branch_end: now,
                ..Timing::default()
            });
            let value_for = |attribute: Option<&str>| (name == attribute).then(|| value.clone());
            let (style, d) = (value_for(Some("style")), value_for(Some("d")));
            return html! { <@{props.tag} class={props.class} {style} {d}>{value_for(None)}{props.children.clone()}</@> };
        }
        // Position a network message now, in case the browser paints before `rendered` is called.
        let style = match props.motion {
            MotionKind::Message(_) => {
                Animator::with(|animator| Some(props.motion.attribute_at(animator.timing).1))
            }
            _ => None,
        };
        html! { <@{props.tag} ref={&self.node_ref} class={props.class} {style}>{props.children.clone()}</@> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Some(element) = self.node_ref.cast::<Element>() {
            let motion = ctx.props().motion.clone();
            Animator::with(|animator| animator.register(self.id, element, motion));
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        let removed = Animator::with(|animator| animator.elements.remove(&self.id));
        // Otherwise the browser would keep animating the detached element.
        if let Some((_, animation)) = removed.and_then(|removed| removed.animation) {
            animation.cancel();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a timing whose last tick was at 500 ms of wall-clock time and 1 s of simulated time.
    fn at_rate(rate: f64) -> Timing {
        let now = SimTime(1_000_000);
        Timing {
            now,
            rate,
            wall_sim_anchor: (500.0, now),
            ..Timing::default()
        }
    }

    #[test]
    fn only_a_timer_that_visibly_runs_needs_animation_frames() {
        let timer = TimerView {
            started: SimTime(0),
            expires_at: SimTime(1_500_000),
            max_timeout_us: 2_000_000,
        };
        let needs_frames =
            |timing| MotionKind::TimerArc(timer, 40.0).needs_animation_frames(timing);
        let real_time = at_rate(1_000.0);
        assert!(needs_frames(real_time));
        for rate in [0.0, 20.0, 100_000.0] {
            assert!(!needs_frames(at_rate(rate)), "{rate}");
        }
        assert!(!needs_frames(Timing {
            reduced_motion: true,
            ..real_time
        }));
        assert!(!needs_frames(Timing {
            now: timer.expires_at,
            ..real_time
        }));
        assert!(!MotionKind::ClockText.needs_animation_frames(real_time));
    }

    #[test]
    fn extrapolation_follows_the_wall_clock_for_a_limited_time() {
        let times =
            [400.0, 516.0, 60_000.0].map(|wall_ms| at_rate(1_000.0).extrapolated_to(wall_ms).now.0);
        assert_eq!(times, [1_000_000, 1_016_000, 1_800_000]);
    }
}
