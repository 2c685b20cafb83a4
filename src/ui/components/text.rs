//! Texts: errors, pairs of a name and a value, lists that grow at their end.

use yew::prelude::*;

/// An error message. Its element always exists, so that a screen reader notices when the text changes.
pub fn error_alert(id: impl Into<AttrValue>, text: Option<String>) -> Html {
    html! { <p class="error" id={id.into()} role="alert">{text}</p> }
}

/// A name with its value, for a `<dl>`.
pub fn name_value_row(name: &'static str, value: Html) -> Html {
    html! { <><dt>{name}</dt><dd>{value}</dd></> }
}

/// A list that stays scrolled to its end while items are added, until somebody scrolls away. The style sheet does that.
pub fn autoscroll_list(class: &'static str, label: &'static str, items: Html) -> Html {
    html! {
        <div class={classes!("sticky", class)} tabindex="0" role="log" aria-live="off" aria-label={label}>
            <div>{items}</div>
        </div>
    }
}
