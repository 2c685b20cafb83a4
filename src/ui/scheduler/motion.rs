//! Moves elements without rendering components again.
//!
//! A moving part is an element that the component [`Animated`] renders once. Only [`Animator`] sets its position or its
//! text: in every frame of the program, or once if the browser can animate the movement.

use crate::sim::SimTime;
use crate::ui::browser::{self, LinearMotion};
use crate::view::TimerView;
use crate::view::names;
use crate::view::stage::geometry::{Point, arc, flight_fraction, format_coord, timer_fraction};
use crate::view::timeline::Window;
use std::cell::RefCell;
use std::collections::BTreeMap;
use web_sys::{Animation, Element};
use yew::prelude::*;

/// The path of a message across the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessagePath {
    pub sent_at: SimTime,
    pub arrives_at: SimTime,
    /// When the message stopped, if the network holds it.
    pub stopped_at: Option<SimTime>,
    pub start: Point,
    pub end: Point,
    /// The fraction of the path that the message covers: less than 1 if a cut stops it.
    pub max_progress: f64,
}

impl MessagePath {
    /// The fraction of the path that is covered at a moment. With reduced motion, messages stay in the middle.
    fn progress(&self, timing: Timing) -> f64 {
        if timing.reduced_motion {
            return 0.5 * self.max_progress;
        }
        let now = timing.now.min(self.stopped_at.unwrap_or(timing.now));
        flight_fraction(self.sent_at.0, self.arrives_at.0, now.0).min(self.max_progress)
    }

    /// Whether the message is to be seen. One that a cut stops stays where it is.
    fn is_visible(&self, now: SimTime) -> bool {
        self.stopped_at.is_some()
            || self.max_progress < 1.0
            || (self.sent_at..=self.arrives_at).contains(&now)
    }
}

/// What changes as time passes.
#[derive(Clone, PartialEq, Debug)]
pub enum MotionKind {
    /// The text is the playhead's time.
    ClockText,
    /// The text is this one, followed by the time since this moment.
    ElapsedText(String, SimTime),
    /// The path is an arc with this radius: the elapsed part of a timer.
    TimerArc(TimerView, f64),
    /// The element is shifted to the playhead, on a timeline with this width in pixels.
    Playhead(Window, u32),
    /// The element is shifted to the end of the branch, on a timeline with this width in pixels.
    BranchEnd(Window, u32),
    /// The element has been moving to the right since this moment, at this speed in pixels per microsecond.
    Scroll(SimTime, f64),
    /// The element is a message on its way.
    Message(MessagePath),
}

/// A moment of the run, and how the run's time relates to wall-clock time.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Timing {
    now: SimTime,
    branch_end: SimTime,
    /// Microseconds of the run per millisecond of wall-clock time; 0 while the run is paused.
    rate: f64,
    reduced_motion: bool,
    /// A wall-clock time in milliseconds, and the run's time then. The rate has been constant since.
    anchor: (f64, SimTime),
}

impl Timing {
    /// The wall-clock time at which a playing run reaches `at`, in milliseconds.
    fn to_wall_ms(self, at: f64) -> f64 {
        let (wall, since) = self.anchor;
        wall + (at - since.0 as f64) / self.rate
    }

    /// A movement that the browser animates, between two positions in CSS and two moments of the run in microseconds.
    fn linear_motion(
        self,
        (from, to): (String, String),
        (since, until): (f64, f64),
    ) -> LinearMotion {
        LinearMotion {
            from,
            to,
            interval_ms: (self.to_wall_ms(since), self.to_wall_ms(until)),
            now_ms: self.to_wall_ms(self.now.0 as f64),
            hides_at_rest: false,
        }
    }
}

impl MotionKind {
    /// The attribute that changes, or `None` for the text; and its value at a moment.
    fn attribute_at(&self, timing: Timing) -> (Option<&'static str>, String) {
        let now = timing.now;
        let offset = match self {
            MotionKind::ClockText => return (None, now.to_string()),
            MotionKind::ElapsedText(before, since) => {
                let elapsed = names::duration(now.since(*since));
                return (None, format!("{before}{elapsed}"));
            }
            MotionKind::TimerArc(timer, radius) => {
                let until = now.0.min(timer.fires.0);
                let fraction = timer_fraction(timer.started.0, until, timer.scale_us);
                return (Some("d"), arc(*radius, fraction));
            }
            MotionKind::Playhead(window, width) => timeline_offset(*window, *width, now),
            MotionKind::BranchEnd(window, width) => {
                timeline_offset(*window, *width, timing.branch_end)
            }
            MotionKind::Scroll(since, scale) => {
                format!("{}px", format_coord(now.since(*since) as f64 * scale))
            }
            MotionKind::Message(path) => {
                let offset = format_px(path.start.towards(path.end, path.progress(timing)));
                let hidden = if path.is_visible(now) {
                    ""
                } else {
                    ";opacity:0"
                };
                return (
                    Some("style"),
                    format!("transform:translate({offset}){hidden}"),
                );
            }
        };
        (Some("style"), format!("transform:translate({offset})"))
    }

    /// The browser's animation from this moment on; `None` if the program has to set each value itself.
    fn to_animation(&self, timing: Timing) -> Option<LinearMotion> {
        if timing.rate == 0.0 || timing.reduced_motion {
            return None;
        }
        let now = timing.now;
        Some(match self {
            MotionKind::Message(path) if path.stopped_at.is_none() => {
                let target = path.start.towards(path.end, path.max_progress);
                let (sent, total) = (
                    path.sent_at.0 as f64,
                    path.arrives_at.since(path.sent_at) as f64,
                );
                let ends = (format_px(path.start), format_px(target));
                LinearMotion {
                    hides_at_rest: path.max_progress == 1.0,
                    ..timing.linear_motion(ends, (sent, sent + total * path.max_progress))
                }
            }
            MotionKind::Playhead(window, width) => {
                return timeline_animation(*window, *width, now, timing);
            }
            // The end of the branch moves only while the playhead is there.
            MotionKind::BranchEnd(window, width) if timing.branch_end <= now => {
                return timeline_animation(*window, *width, timing.branch_end, timing);
            }
            // Faster, the picture would run out before the next frame: it moves on with each frame instead.
            MotionKind::Scroll(_, scale) if timing.rate * scale > MAX_SCROLL_PX_PER_MS => {
                return None;
            }
            MotionKind::Scroll(since, scale) => {
                let target = format!("{}px", format_coord(SCROLL_DURATION_US * scale));
                let since = since.0 as f64;
                timing.linear_motion(
                    ("0px".to_string(), target),
                    (since, since + SCROLL_DURATION_US),
                )
            }
            _ => return None,
        })
    }
}

/// The speed up to which a picture scrolls between two frames, in pixels per millisecond.
const MAX_SCROLL_PX_PER_MS: f64 = 0.12;

/// How far ahead a movement without an end is animated, in microseconds of the run.
const SCROLL_DURATION_US: f64 = 60e6;

fn format_px(at: Point) -> String {
    format!("{}px,{}px", format_coord(at.x), format_coord(at.y))
}

/// An element that [`Animator`] moves.
struct AnimatedElement {
    element: Element,
    motion: MotionKind,
    /// The last value. Setting it again would make the browser lay out and paint the element again.
    last_value: String,
    /// The browser's animation, and the value of `Registry::generation` that it was made for.
    animation: Option<(u64, Animation)>,
}

impl AnimatedElement {
    fn update(&mut self, timing: Timing, generation: u64) {
        if self
            .animation
            .as_ref()
            .is_some_and(|(since, _)| *since == generation)
        {
            return;
        }
        let before = self.animation.take();
        self.animation = self
            .motion
            .to_animation(timing)
            .map(|movement| (generation, browser::animate(&self.element, &movement)));
        before
            .into_iter()
            .for_each(|(_, animation)| animation.cancel());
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

/// How far an element is shifted to a moment on the timeline, or out of sight if the timeline begins later.
fn timeline_offset(window: Window, width: u32, time: SimTime) -> String {
    if time < window.from {
        return "-100%".to_string();
    }
    let tenths = window.x_at(time, width * 10);
    format!("{}.{}px", tenths / 10, tenths % 10)
}

/// The animation that moves an element along the timeline from `time` on.
fn timeline_animation(
    window: Window,
    width: u32,
    time: SimTime,
    timing: Timing,
) -> Option<LinearMotion> {
    let times = (window.from.0 as f64, window.to().0 as f64);
    let ends = ("0px".to_string(), format!("{width}px"));
    (window.from <= time && time <= window.to()).then(|| timing.linear_motion(ends, times))
}

/// All moving parts of the page.
#[derive(Default)]
pub struct Animator {
    timing: Timing,
    elements: BTreeMap<u64, AnimatedElement>,
    last_id: u64,
    /// How often the running animations have become invalid: after a pause, another speed, a deviation.
    generation: u64,
}

/// How far the browser's animations may deviate from the run before they are restarted, in milliseconds.
const MAX_DRIFT_MS: f64 = 25.0;

thread_local! {
    static ANIMATOR: RefCell<Animator> = RefCell::default();
}

impl Animator {
    /// Does something with the one registry of the page, which all components share.
    pub fn with<T>(work: impl FnOnce(&mut Animator) -> T) -> T {
        ANIMATOR.with_borrow_mut(work)
    }

    /// Moves everything to its place at `now`, on a branch that ends at `end`. From the wall-clock time `wall` on, the
    /// run advances by `rate` microseconds per millisecond, until the next call.
    pub fn update(&mut self, now: SimTime, end: SimTime, wall: f64, rate: f64) {
        let before = self.timing;
        let (at, since) = before.anchor;
        let expected = since.0 as f64 + (wall - at) * rate;
        let drift = (now.0 as f64 - expected).abs();
        // The end of the branch moves only while the playhead is there.
        let was_live = before.branch_end <= before.now;
        let mut start = before.anchor;
        if rate != before.rate || was_live != (end <= now) || drift > MAX_DRIFT_MS * rate {
            start = (wall, now);
            self.generation += 1;
        }
        self.timing = Timing {
            now,
            branch_end: end,
            rate,
            anchor: start,
            ..before
        };
        for part in self.elements.values_mut() {
            part.update(self.timing, self.generation);
        }
    }

    /// Sets whether the person prefers reduced motion.
    pub fn set_reduced_motion(&mut self, reduced: bool) {
        self.timing.reduced_motion = reduced;
    }

    fn register(&mut self, id: u64, element: Element, motion: MotionKind) {
        let running = match self.elements.get_mut(&id) {
            // Only the children have changed: the movement goes on. Yew may have set the first place again.
            Some(before) if before.motion == motion => return before.last_value.clear(),
            Some(before) => before.animation.take(),
            None => None,
        };
        let mut part = AnimatedElement {
            element,
            motion,
            last_value: String::new(),
            // No start has this number: the old animation is cancelled as soon as there is a new one.
            animation: running.map(|(_, animation)| (u64::MAX, animation)),
        };
        part.update(self.timing, self.generation);
        self.elements.insert(id, part);
    }
}

#[derive(Properties, PartialEq)]
pub struct AnimatedProps {
    pub tag: &'static str,
    pub class: &'static str,
    pub motion: MotionKind,
    /// The content of the element; empty if `moving` sets its text.
    pub children: Html,
}

/// A context in which nothing moves: everything stays where it is at this moment.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct FrozenAt(pub SimTime);

/// Renders an element, and registers it with [`Animator`] as long as it exists.
pub struct Animated {
    frozen_at: Option<FrozenAt>,
    id: u64,
    node: NodeRef,
}

/// Renders an element that moves together with its children.
pub fn view_animated(
    tag: &'static str,
    class: &'static str,
    motion: MotionKind,
    children: Html,
) -> Html {
    html! { <Animated {tag} {class} {motion}>{children}</Animated> }
}

impl Component for Animated {
    type Message = ();
    type Properties = AnimatedProps;

    fn create(ctx: &Context<Self>) -> Self {
        let id = Animator::with(|animator| {
            animator.last_id += 1;
            animator.last_id
        });
        let node = NodeRef::default();
        let frozen = ctx
            .link()
            .context(Callback::noop())
            .map(|(frozen, _)| frozen);
        Animated {
            frozen_at: frozen,
            id,
            node,
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        if let Some(FrozenAt(now)) = self.frozen_at {
            let (name, value) = props.motion.attribute_at(Timing {
                now,
                branch_end: now,
                ..Timing::default()
            });
            let value_for = |wanted: Option<&str>| (name == wanted).then(|| value.clone());
            let (style, d) = (value_for(Some("style")), value_for(Some("d")));
            return html! { <@{props.tag} class={props.class} {style} {d}>{value_for(None)}{props.children.clone()}</@> };
        }
        // A message is at its place from the first frame on, also if that is drawn before `rendered` is called.
        let style = match props.motion {
            MotionKind::Message(_) => {
                Animator::with(|animator| Some(props.motion.attribute_at(animator.timing).1))
            }
            _ => None,
        };
        html! { <@{props.tag} ref={&self.node} class={props.class} {style}>{props.children.clone()}</@> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Some(element) = self.node.cast::<Element>() {
            let motion = ctx.props().motion.clone();
            Animator::with(|animator| animator.register(self.id, element, motion));
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        let part = Animator::with(|animator| animator.elements.remove(&self.id));
        // Otherwise the browser would go on animating an element that no longer exists.
        let running = part.and_then(|part| part.animation);
        running
            .into_iter()
            .for_each(|(_, animation)| animation.cancel());
    }
}
