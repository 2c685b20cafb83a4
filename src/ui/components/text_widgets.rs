//! Small text components: error alerts, definition list rows and auto-scrolling logs.

use yew::prelude::*;

/// Renders an error message. The element exists even without `text`, so that screen readers announce changes.
pub(crate) fn error_alert(id: impl Into<AttrValue>, text: Option<String>) -> Html {
    html! { <p class="error" id={id.into()} role="alert">{text}</p> }
}

/// Renders a `<dt>`/`<dd>` pair.
pub(crate) fn name_value_row(name: &'static str, value: Html) -> Html {
    html! { <><dt>{name}</dt><dd>{value}</dd></> }
}

/// Renders a list that CSS keeps scrolled to the bottom as items are added, until the user scrolls up.
pub(crate) fn autoscroll_list(class: &'static str, label: &'static str, items: Html) -> Html {
    html! {
        <div class={classes!("sticky", class)} tabindex="0" role="log" aria-live="off" aria-label={label}>
            <div>{items}</div>
        </div>
    }
}
