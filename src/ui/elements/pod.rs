//! A pod is a small shop, and a customer stands before it. The origin is the lower left corner of the pod.

use yew::prelude::*;

const WALL: &str = "M5 0V-44H63V0";
const AWNING: &str = "M4 -62H64L68 -42a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0z";
/// The door, and every other stripe of the awning.
const DARK: &str =
    "M41 0V-29h14V0zM4 -62h15L17 -42a8.5 8.5 0 0 1 -17 0zM34 -62h15L51 -42a8.5 8.5 0 0 1 -17 0z";
const GONE: &str = "M4 0V-62H64V0";
const CUSTOMER: &str = "M13 0V-9a8 8 0 0 1 16 0V0zM21 -19.5a5.5 5.5 0 1 1 0.01 0z";

/// A pod that runs, or the outline of one that does not.
pub fn pod(runs: bool) -> Html {
    match runs {
        true => {
            html! { <><path class="pod-wall" d={WALL} /><path class="pod-wall" d={AWNING} /><path class="pod-dark" d={DARK} /></> }
        }
        false => html! { <path class="pod-gone" d={GONE} /> },
    }
}

/// A customer who is served, or gets no answer.
pub fn customer(is_served: bool) -> Html {
    html! { <path class="customer" data-served={is_served.to_string()} d={CUSTOMER} /> }
}
