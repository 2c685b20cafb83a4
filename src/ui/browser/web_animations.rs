//! The Web Animations and View Transitions APIs: animations that the browser runs without calling into Wasm.

use super::{document, media_matches, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Function, JSON, Promise, Reflect};
use web_sys::{Animation, Element};
use yew::platform::spawn_local;

/// A movement in a straight line at constant speed.
pub(crate) struct LinearMotion {
    /// The start position, as arguments of the CSS function `translate`.
    pub from: String,
    /// The end position, as arguments of the CSS function `translate`.
    pub to: String,
    /// The start and end times of the movement, on the `performance.now()` clock.
    pub start_and_end_ms: (f64, f64),
    /// The current `performance.now()` time.
    pub now_ms: f64,
    /// Whether the element is invisible before and after the movement.
    pub hides_at_rest: bool,
}

/// The time for which an animation keeps running after the element has reached its end position. This postpones the
/// animation's finish, which would make the browser repaint everything.
const FINISH_DELAY_MS: f64 = 3_600_000.0;
/// The Web Animations keyframe `offset` (0 to 1) at which a movement starts.
const START_KEYFRAME_OFFSET: &str = "0.001";
const END_KEYFRAME_OFFSET: &str = "0.999";

/// Starts a Web Animation that moves `element` in a straight line.
pub(crate) fn animate(element: &Element, movement: &LinearMotion) -> Animation {
    let (start_ms, end_ms) = movement.start_and_end_ms;
    let animation_start_ms = start_ms.min(movement.now_ms);
    // The animation outlasts the movement, because a finishing animation makes the browser notify the app and repaint
    // everything, even if the element is gone. For the same reason it has a start time instead of a delay.
    let total = end_ms - animation_start_ms + FINISH_DELAY_MS;
    let percent = |at: f64| format!("{:.9}", 100.0 * (at - animation_start_ms) / total);
    let (start_offset, end_offset) = (percent(start_ms), percent(end_ms));
    let (from, to) = (&movement.from, &movement.to);
    let opacity = if movement.hides_at_rest {
        r#""opacity":[0,0,1,1,0,0],"#
    } else {
        ""
    };
    let animate = Reflect::get(element, &"animate".into()).unwrap_or_default();
    let animate: Function = animate.unchecked_into();
    let start = |offsets: &str, easing: &str| {
        let frames = format!(
            r#"{{"transform":["translate({from})","translate({from})","translate({from})","translate({to})","translate({to})","translate({to})"],{opacity}"offset":[{offsets}]}}"#
        );
        let options = format!(r#"{{"duration":{total:.9},"fill":"both","easing":"{easing}"}}"#);
        let [frames, options] =
            [frames, options].map(|text| JSON::parse(&text).unwrap_or_default());
        animate.call2(element, &frames, &options)
    };
    // The easing holds the progress while the element rests, because a constant value costs the browser nothing.
    let easing = format!(
        "linear(0 0%,0 {start_offset}%,{START_KEYFRAME_OFFSET} {start_offset}%,{END_KEYFRAME_OFFSET} {end_offset}%,1 {end_offset}%,1 100%)"
    );
    let offsets = format!(
        "0,{START_KEYFRAME_OFFSET},{START_KEYFRAME_OFFSET},{END_KEYFRAME_OFFSET},{END_KEYFRAME_OFFSET},1"
    );
    let animation = start(&offsets, &easing).or_else(|_| {
        // A browser without `linear()`: Safari before 17.2, Firefox before 112, Chromium before 113.
        let [start_offset, end_offset] =
            [start_ms, end_ms].map(|at| ((at - animation_start_ms) / total).clamp(0.0, 1.0));
        let offsets =
            format!("0,{start_offset:.9},{start_offset:.9},{end_offset:.9},{end_offset:.9},1");
        start(&offsets, "linear")
    });
    let animation: Animation = animation.unwrap_or_default().unchecked_into();
    animation.set_start_time(Some(animation_start_ms));
    animation
}

/// Calls `callback` before the browser paints its next frame.
pub(crate) fn request_animation_frame(callback: impl FnOnce() + 'static) {
    // Fails only if the argument isn't a function.
    let _ = window().request_animation_frame(Closure::once_into_js(callback).unchecked_ref());
}

/// The time that a view transition gives Yew to re-render before the browser captures the new state.
const RENDER_WAIT_MS: i32 = 40;

/// Runs `change` in a view transition, which animates the elements named in `styles/layout.css` to their new positions.
/// Runs it directly if the browser has no view transitions or the user prefers reduced motion.
pub(crate) fn with_view_transition(change: impl FnOnce() + 'static) {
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
