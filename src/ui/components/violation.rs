//! The list item for a safety violation.

use yew::prelude::*;

/// Renders a safety violation as an item of `ul.promises`. `summary` describes the violation, `links` seek to the
/// events involved, and `property` states the violated property.
pub fn violation_item(summary: &str, links: Html, property: &'static str) -> Html {
    html! {
        <li>
            <p><b><span class="error" aria-hidden="true">{"✕ "}</span>{summary.to_owned()}</b>{links}</p>
            <p class="small faint">{property}</p>
        </li>
    }
}
