//! Animations that the browser runs without calling the program.

use super::{document, media_matches, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Function, JSON, Promise, Reflect};
use web_sys::{Animation, Element};
use yew::platform::spawn_local;

/// A movement in a straight line at constant speed.
pub struct LinearMotion {
    /// The start, as arguments of the CSS function `translate`.
    pub from: String,
    /// The end, in the same form.
    pub to: String,
    /// When the element leaves and when it arrives, in milliseconds of `performance.now()`.
    pub interval_ms: (f64, f64),
    /// The present time of the same clock.
    pub now_ms: f64,
    /// Whether the element is invisible before it leaves and after it arrives.
    pub hides_at_rest: bool,
}

/// How long an element stays at its end, in milliseconds.
const END_HOLD_MS: f64 = 3_600_000.0;
/// The keyframe offsets between which the element moves.
const START_OFFSET: &str = "0.001";
const END_OFFSET: &str = "0.999";

/// Starts the animation of an element.
pub fn animate(element: &Element, movement: &LinearMotion) -> Animation {
    let (starts, ends) = movement.interval_ms;
    let begins = starts.min(movement.now_ms);
    // The animation does not end on arrival: when an animation ends, the browser notifies the program and repaints
    // everything, even if the element is gone by then. For the same reason it has a start time and no delay.
    let total = ends - begins + END_HOLD_MS;
    let percent = |at: f64| format!("{:.9}", 100.0 * (at - begins) / total);
    let (leaves, lands) = (percent(starts), percent(ends));
    let (from, to) = (&movement.from, &movement.to);
    let opacity = if movement.hides_at_rest {
        r#""opacity":[0,0,1,1,0,0],"#
    } else {
        ""
    };
    let animate: Function = Reflect::get(element, &"animate".into())
        .unwrap_or_default()
        .unchecked_into();
    let start = |offsets: &str, easing: &str| {
        let frames = format!(
            r#"{{"transform":["translate({from})","translate({from})","translate({from})","translate({to})","translate({to})","translate({to})"],{opacity}"offset":[{offsets}]}}"#
        );
        let options = format!(r#"{{"duration":{total:.9},"fill":"both","easing":"{easing}"}}"#);
        let [frames, options] =
            [frames, options].map(|text| JSON::parse(&text).unwrap_or_default());
        animate.call2(element, &frames, &options)
    };
    // The easing stops the progress while the element rests: a value that does not change costs the browser nothing.
    let easing = format!(
        "linear(0 0%,0 {leaves}%,{START_OFFSET} {leaves}%,{END_OFFSET} {lands}%,1 {lands}%,1 100%)"
    );
    let animation = start(
        &format!("0,{START_OFFSET},{START_OFFSET},{END_OFFSET},{END_OFFSET},1"),
        &easing,
    )
    .or_else(|_| {
        // A browser without `linear()`: Safari before 17.2, Firefox before 112, Chromium before 113.
        let [leaves, lands] = [starts, ends].map(|at| ((at - begins) / total).clamp(0.0, 1.0));
        start(
            &format!("0,{leaves:.9},{leaves:.9},{lands:.9},{lands:.9},1"),
            "linear",
        )
    })
    .unwrap_or_default();
    let animation: Animation = animation.unchecked_into();
    animation.set_start_time(Some(begins));
    animation
}

/// How long the program takes at most to render a change, in milliseconds.
const RENDER_WAIT_MS: i32 = 40;

/// Animates the elements that `change` moves from their old to their new places, if the browser has view transitions.
/// `styles/layout.css` says which elements.
pub fn with_view_transition(change: impl FnOnce() + 'static) {
    let start = Reflect::get(&document(), &"startViewTransition".into()).unwrap_or_default();
    let reduced = media_matches("(prefers-reduced-motion: reduce)");
    let Some(start) = start.dyn_ref::<Function>().filter(|_| !reduced) else {
        return change();
    };
    let changed = Closure::once_into_js(move || {
        change();
        Promise::new(&mut |done, _| {
            // Fails only for an invalid timeout.
            let _ = window()
                .set_timeout_with_callback_and_timeout_and_arguments_0(&done, RENDER_WAIT_MS);
        })
    });
    let transition = start.call1(&document(), &changed).unwrap_or_default();
    let ready = Reflect::get(&transition, &"ready".into()).unwrap_or_default();
    if let Ok(ready) = ready.dyn_into::<Promise>() {
        // In a hidden page the browser skips the transition and rejects this promise.
        spawn_local(async move {
            let _ = JsFuture::from(ready).await;
        });
    }
}
