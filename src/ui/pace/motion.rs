//! Moves elements without rendering components again.
//!
//! A moving part is an element that the component [`Mover`] renders once. Only [`Motion`] sets its position or its
//! text: in every frame of the program, or once if the browser can animate the movement.

use crate::sim::SimTime;
use crate::ui::browser::{self, Movement};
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
pub struct FlightPath {
    pub sent: SimTime,
    pub arrives: SimTime,
    /// When the message stopped, if the network holds it.
    pub stopped: Option<SimTime>,
    pub start: Point,
    pub end: Point,
    /// The fraction of the path that the message covers: less than 1 if a cut stops it.
    pub stop: f64,
}

impl FlightPath {
    /// The fraction of the path that is covered at a moment. With reduced motion, messages stay in the middle.
    fn fraction(&self, moment: Moment) -> f64 {
        if moment.reduced {
            return 0.5 * self.stop;
        }
        let now = moment.now.min(self.stopped.unwrap_or(moment.now));
        flight_fraction(self.sent.0, self.arrives.0, now.0).min(self.stop)
    }

    /// Whether the message is to be seen. One that a cut stops stays where it is.
    fn is_under_way(&self, now: SimTime) -> bool {
        self.stopped.is_some() || self.stop < 1.0 || (self.sent..=self.arrives).contains(&now)
    }
}

/// What changes as time passes.
#[derive(Clone, PartialEq, Debug)]
pub enum Moving {
    /// The text is the playhead's time.
    Clock,
    /// The text is this one, followed by the time since this moment.
    Waiting(String, SimTime),
    /// The path is an arc with this radius: the elapsed part of a timer.
    Timer(TimerView, f64),
    /// The element is shifted to the playhead, on a timeline with this width in pixels.
    Playhead(Window, u32),
    /// The element is shifted to the end of the branch, on a timeline with this width in pixels.
    End(Window, u32),
    /// The element has been moving to the right since this moment, at this speed in pixels per microsecond.
    Scroll(SimTime, f64),
    /// The element is a message on its way.
    Flight(FlightPath),
}

/// A moment of the run, and how the run's time relates to wall-clock time.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Moment {
    now: SimTime,
    end: SimTime,
    /// Microseconds of the run per millisecond of wall-clock time; 0 while the run is paused.
    rate: f64,
    reduced: bool,
    /// A wall-clock time in milliseconds, and the run's time then. The rate has been constant since.
    start: (f64, SimTime),
}

impl Moment {
    /// The wall-clock time at which a playing run reaches `at`, in milliseconds.
    fn wall(self, at: f64) -> f64 {
        let (wall, since) = self.start;
        wall + (at - since.0 as f64) / self.rate
    }

    /// A movement that the browser animates, between two positions in CSS and two moments of the run in microseconds.
    fn way(self, (from, to): (String, String), (since, until): (f64, f64)) -> Movement {
        Movement {
            from,
            to,
            times: (self.wall(since), self.wall(until)),
            now: self.wall(self.now.0 as f64),
            passes: false,
        }
    }
}

impl Moving {
    /// The attribute that changes, or `None` for the text; and its value at a moment.
    fn at(&self, moment: Moment) -> (Option<&'static str>, String) {
        let now = moment.now;
        let place = match self {
            Moving::Clock => return (None, now.to_string()),
            Moving::Waiting(before, since) => {
                let waited = names::duration(now.since(*since));
                return (None, format!("{before}{waited}"));
            }
            Moving::Timer(timer, radius) => {
                let until = now.0.min(timer.fires.0);
                let fraction = timer_fraction(timer.started.0, until, timer.scale_us);
                return (Some("d"), arc(*radius, fraction));
            }
            Moving::Playhead(window, width) => shift(*window, *width, now),
            Moving::End(window, width) => shift(*window, *width, moment.end),
            Moving::Scroll(since, scale) => {
                format!("{}px", format_coord(now.since(*since) as f64 * scale))
            }
            Moving::Flight(way) => {
                let place = pixels(way.start.towards(way.end, way.fraction(moment)));
                let hidden = if way.is_under_way(now) {
                    ""
                } else {
                    ";opacity:0"
                };
                return (
                    Some("style"),
                    format!("transform:translate({place}){hidden}"),
                );
            }
        };
        (Some("style"), format!("transform:translate({place})"))
    }

    /// The browser's animation from this moment on; `None` if the program has to set each value itself.
    fn flow(&self, moment: Moment) -> Option<Movement> {
        if moment.rate == 0.0 || moment.reduced {
            return None;
        }
        let now = moment.now;
        Some(match self {
            Moving::Flight(way) if way.stopped.is_none() => {
                let there = way.start.towards(way.end, way.stop);
                let (sent, whole) = (way.sent.0 as f64, way.arrives.since(way.sent) as f64);
                let ends = (pixels(way.start), pixels(there));
                Movement {
                    passes: way.stop == 1.0,
                    ..moment.way(ends, (sent, sent + whole * way.stop))
                }
            }
            Moving::Playhead(window, width) => return flow(*window, *width, now, moment),
            // The end of the branch moves only while the playhead is there.
            Moving::End(window, width) if moment.end <= now => {
                return flow(*window, *width, moment.end, moment);
            }
            // Faster, the picture would run out before the next frame: it moves on with each frame instead.
            Moving::Scroll(_, scale) if moment.rate * scale > FASTEST_SCROLL => return None,
            Moving::Scroll(since, scale) => {
                let there = format!("{}px", format_coord(AHEAD_US * scale));
                let since = since.0 as f64;
                moment.way(("0px".to_string(), there), (since, since + AHEAD_US))
            }
            _ => return None,
        })
    }
}

/// The speed up to which a picture scrolls between two frames, in pixels per millisecond.
const FASTEST_SCROLL: f64 = 0.12;

/// How far ahead a movement without an end is animated, in microseconds of the run.
const AHEAD_US: f64 = 60e6;

fn pixels(at: Point) -> String {
    format!("{}px,{}px", format_coord(at.x), format_coord(at.y))
}

/// An element that [`Motion`] moves.
struct Registered {
    element: Element,
    moving: Moving,
    /// The last value. Setting it again would make the browser lay out and paint the element again.
    set: String,
    /// The browser's animation, and the value of `Registry::starts` that it was made for.
    flows: Option<(u64, Animation)>,
}

impl Registered {
    fn draw(&mut self, moment: Moment, start: u64) {
        if self
            .flows
            .as_ref()
            .is_some_and(|(since, _)| *since == start)
        {
            return;
        }
        let before = self.flows.take();
        self.flows = self
            .moving
            .flow(moment)
            .map(|movement| (start, browser::fly(&self.element, &movement)));
        before
            .into_iter()
            .for_each(|(_, animation)| animation.cancel());
        if self.flows.is_some() {
            return;
        }
        let (name, value) = self.moving.at(moment);
        if value == self.set {
            return;
        }
        match (name, self.element.first_child()) {
            // Fails only for invalid names.
            (Some(name), _) => drop(self.element.set_attribute(name, &value)),
            // Changing a text node is less work for the browser than replacing it.
            (None, Some(text)) => text.set_node_value(Some(&value)),
            (None, None) => self.element.set_text_content(Some(&value)),
        }
        self.set = value;
    }
}

/// How far an element is shifted to a moment on the timeline, or out of sight if the timeline begins later.
fn shift(window: Window, width: u32, time: SimTime) -> String {
    if time < window.from {
        return "-100%".to_string();
    }
    let tenths = window.x_at(time, width * 10);
    format!("{}.{}px", tenths / 10, tenths % 10)
}

/// The animation that moves an element along the timeline from `time` on.
fn flow(window: Window, width: u32, time: SimTime, moment: Moment) -> Option<Movement> {
    let times = (window.from.0 as f64, window.to().0 as f64);
    let ends = ("0px".to_string(), format!("{width}px"));
    (window.from <= time && time <= window.to()).then(|| moment.way(ends, times))
}

/// All moving parts of the page.
#[derive(Default)]
pub struct Motion {
    moment: Moment,
    parts: BTreeMap<u64, Registered>,
    registered: u64,
    /// How often the running animations have become invalid: after a pause, another speed, a deviation.
    starts: u64,
}

/// How far the browser's animations may deviate from the run before they are restarted, in milliseconds.
const DRIFT_MS: f64 = 25.0;

thread_local! {
    static OF_PAGE: RefCell<Motion> = RefCell::default();
}

impl Motion {
    /// Does something with the one registry of the page, which all components share.
    pub fn of_page<T>(work: impl FnOnce(&mut Motion) -> T) -> T {
        OF_PAGE.with_borrow_mut(work)
    }

    /// Moves everything to its place at `now`, on a branch that ends at `end`. From the wall-clock time `wall` on, the
    /// run advances by `rate` microseconds per millisecond, until the next call.
    pub fn draw(&mut self, now: SimTime, end: SimTime, wall: f64, rate: f64) {
        let before = self.moment;
        let (at, of) = before.start;
        let expected = of.0 as f64 + (wall - at) * rate;
        let drift = (now.0 as f64 - expected).abs();
        // The end of the branch moves only while the playhead is there.
        let was_live = before.end <= before.now;
        let mut start = before.start;
        if rate != before.rate || was_live != (end <= now) || drift > DRIFT_MS * rate {
            start = (wall, now);
            self.starts += 1;
        }
        self.moment = Moment {
            now,
            end,
            rate,
            start,
            ..before
        };
        for part in self.parts.values_mut() {
            part.draw(self.moment, self.starts);
        }
    }

    /// Sets whether the person prefers reduced motion.
    pub fn set_reduced(&mut self, reduced: bool) {
        self.moment.reduced = reduced;
    }

    fn register(&mut self, id: u64, element: Element, moving: Moving) {
        let flows = match self.parts.get_mut(&id) {
            // Only the children have changed: the movement goes on. Yew may have set the first place again.
            Some(before) if before.moving == moving => return before.set.clear(),
            Some(before) => before.flows.take(),
            None => None,
        };
        let mut part = Registered {
            element,
            moving,
            set: String::new(),
            // No start has this number: the old animation is cancelled as soon as there is a new one.
            flows: flows.map(|(_, animation)| (u64::MAX, animation)),
        };
        part.draw(self.moment, self.starts);
        self.parts.insert(id, part);
    }
}

#[derive(Properties, PartialEq)]
pub struct MoverProps {
    pub tag: &'static str,
    pub class: &'static str,
    pub moving: Moving,
    /// The content of the element; empty if `moving` sets its text.
    pub children: Html,
}

/// A context in which nothing moves: everything stays where it is at this moment.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StillAt(pub SimTime);

/// Renders an element, and registers it with [`Motion`] as long as it exists.
pub struct Mover {
    still: Option<StillAt>,
    id: u64,
    node: NodeRef,
}

/// Renders an element that moves together with its children.
pub fn mover(tag: &'static str, class: &'static str, moving: Moving, children: Html) -> Html {
    html! { <Mover {tag} {class} {moving}>{children}</Mover> }
}

impl Component for Mover {
    type Message = ();
    type Properties = MoverProps;

    fn create(ctx: &Context<Self>) -> Self {
        let id = Motion::of_page(|motion| {
            motion.registered += 1;
            motion.registered
        });
        let node = NodeRef::default();
        let still = ctx.link().context(Callback::noop()).map(|(still, _)| still);
        Mover { still, id, node }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        if let Some(StillAt(now)) = self.still {
            let (name, value) = props.moving.at(Moment {
                now,
                end: now,
                ..Moment::default()
            });
            let of = |wanted: Option<&str>| (name == wanted).then(|| value.clone());
            let (style, d) = (of(Some("style")), of(Some("d")));
            return html! { <@{props.tag} class={props.class} {style} {d}>{of(None)}{props.children.clone()}</@> };
        }
        // A message is at its place from the first frame on, also if that is drawn before `rendered` is called.
        let style = match props.moving {
            Moving::Flight(_) => Motion::of_page(|motion| Some(props.moving.at(motion.moment).1)),
            _ => None,
        };
        html! { <@{props.tag} ref={&self.node} class={props.class} {style}>{props.children.clone()}</@> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Some(element) = self.node.cast::<Element>() {
            let moving = ctx.props().moving.clone();
            Motion::of_page(|motion| motion.register(self.id, element, moving));
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        let part = Motion::of_page(|motion| motion.parts.remove(&self.id));
        // Otherwise the browser would go on animating an element that no longer exists.
        let flows = part.and_then(|part| part.flows);
        flows
            .into_iter()
            .for_each(|(_, animation)| animation.cancel());
    }
}
