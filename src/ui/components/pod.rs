//! SVG icons for the Kubernetes demo: a Pod, drawn as a shop, and its customer. The origin is the Pod's bottom left.

use yew::prelude::*;

const SHOP_WALL_PATH: &str = "M5 0V-44H63V0";
const AWNING_PATH: &str = "M4 -62H64L68 -42a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0a8.5 8.5 0 0 1 -17 0z";
/// The SVG path of the dark parts of the Pod icon, which is a storefront: the door and alternate stripes of the awning.
const SHOP_DOOR_AND_STRIPES_PATH: &str =
    "M41 0V-29h14V0zM4 -62h15L17 -42a8.5 8.5 0 0 1 -17 0zM34 -62h15L51 -42a8.5 8.5 0 0 1 -17 0z";
const STOPPED_POD_PATH: &str = "M4 0V-62H64V0";
const CUSTOMER_PATH: &str = "M13 0V-9a8 8 0 0 1 16 0V0zM21 -19.5a5.5 5.5 0 1 1 0.01 0z";

/// Renders a running Pod as a shop, and a stopped one as an outline.
pub(crate) fn pod_icon(is_running: bool) -> Html {
    if is_running {
        html! { <><path class="pod-wall" d={SHOP_WALL_PATH} /><path class="pod-wall" d={AWNING_PATH} /><path class="pod-dark" d={SHOP_DOOR_AND_STRIPES_PATH} /></> }
    } else {
        html! { <path class="pod-gone" d={STOPPED_POD_PATH} /> }
    }
}

/// Renders a small human figure that stands for a Kubernetes Pod's clients. Its style shows whether they are served.
pub(crate) fn customer_icon(is_served: bool) -> Html {
    html! { <path class="customer" data-served={is_served.to_string()} d={CUSTOMER_PATH} /> }
}
