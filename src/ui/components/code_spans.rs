//! Messages that quote code in backticks.

use yew::prelude::*;

/// Renders the parts of a message that are in backticks as code.
pub(crate) fn view_code_spans(text: &str) -> Html {
    let parts = text.split('`').enumerate();
    let parts = parts.map(|(index, part)| match index % 2 {
        0 => html! { {part} },
        _ => html! { <code>{part}</code> },
    });
    parts.collect()
}
