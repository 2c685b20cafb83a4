//! Promises that a run has broken.

use yew::prelude::*;

/// An item of a list (`ul.promises`). `summary` says what is broken, `links` lead to the moments, and `property` says what was
/// promised.
pub fn violation_item(summary: &str, links: Html, property: &'static str) -> Html {
    html! {
        <li>
            <p><b><span class="error" aria-hidden="true">{"✕ "}</span>{summary.to_owned()}</b>{links}</p>
            <p class="small faint">{property}</p>
        </li>
    }
}
