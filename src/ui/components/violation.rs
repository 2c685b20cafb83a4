//! The list item for a safety violation.

use yew::prelude::*;

/// Renders a safety violation as an `<li>` for a `<ul class="promises">`. `summary` describes the violation, and
/// `property` states the violated property. `links` holds links that move the playhead to the events involved.
pub(crate) fn violation_item(summary: &str, links: Html, property: &'static str) -> Html {
    html! {
        <li>
            <p><b><span class="error" aria-hidden="true">{"✕ "}</span>{summary.to_owned()}</b>{links}</p>
            <p class="small faint">{property}</p>
        </li>
    }
}
