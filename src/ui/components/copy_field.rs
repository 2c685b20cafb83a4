//! A field with a link, or another text, to copy.

use crate::ui::browser::copy_field;
use crate::words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct CopyFieldProps {
    pub id: &'static str,
    /// The accessible name.
    pub aria_label: &'static str,
    pub text: String,
    /// Whether the browser has copied the link, once that is known.
    pub copied: Option<bool>,
    /// Called with the result of copying.
    pub on_copy: Callback<bool>,
    /// Whether it is a text of several lines.
    #[prop_or_default]
    pub is_multiline: bool,
}

/// A field with a link or another text to copy. A new one is copied at once; where the browser forbids that, it is selected.
#[function_component]
pub fn CopyField(props: &CopyFieldProps) -> Html {
    let (id, copied, on_copy) = (props.id, props.copied, props.on_copy.clone());
    use_effect_with((props.text.clone(), copied), move |_| {
        if copied.is_none() {
            on_copy.emit(copy_field(&format!("#{id}")));
        }
    });
    if props.is_multiline {
        return html! { <textarea {id} rows="6" readonly=true wrap="off" value={props.text.clone()} aria-label={props.aria_label} /> };
    }
    html! { <input {id} type="text" readonly=true value={props.text.clone()} aria-label={props.aria_label} /> }
}

/// Says whether something was copied.
pub fn copy_status_text(copied: Option<bool>) -> &'static str {
    match copied {
        Some(true) => tr!("recording.copied"),
        Some(false) => tr!("recording.not-copied"),
        None => "",
    }
}
