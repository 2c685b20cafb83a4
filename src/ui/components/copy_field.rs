//! A read-only field whose text, usually a link, is copied to the clipboard.

use crate::ui::browser::copy_field;
use quorum_words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AutoCopyFieldProps {
    pub id: &'static str,
    pub aria_label: &'static str,
    pub text: String,
    /// Whether copying to the clipboard succeeded. If `None`, the field tries to copy its text when it is rendered.
    pub succeeded: Option<bool>,
    /// Called with `true` if copying succeeded, and `false` if not.
    pub on_result: Callback<bool>,
    #[prop_or_default]
    pub is_multiline: bool,
}

/// A read-only field that copies its text to the clipboard when rendered, or selects it if the browser forbids that.
#[function_component]
pub(crate) fn AutoCopyField(props: &AutoCopyFieldProps) -> Html {
    let (id, copied, on_copy) = (props.id, props.succeeded, props.on_result.clone());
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

/// Returns the "copied" or "not copied" message, or an empty string before the first attempt.
pub(crate) fn copy_status_text(copied: Option<bool>) -> &'static str {
    match copied {
        Some(true) => tr!("recording.copied"),
        Some(false) => tr!("recording.not-copied"),
        None => "",
    }
}
