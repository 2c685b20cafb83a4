//! A field with a link, or another text, to copy.

use crate::ui::browser::copy;
use crate::words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LinkFieldProps {
    pub id: &'static str,
    /// The accessible name.
    pub name: &'static str,
    pub link: String,
    /// Whether the browser has copied the link, once that is known.
    pub copied: Option<bool>,
    /// Called with the result of copying.
    pub tell: Callback<bool>,
    /// Whether it is a text of several lines.
    #[prop_or_default]
    pub is_long: bool,
}

/// A field with a link or another text to copy. A new one is copied at once; where the browser forbids that, it is selected.
#[function_component]
pub fn LinkField(props: &LinkFieldProps) -> Html {
    let (id, copied, tell) = (props.id, props.copied, props.tell.clone());
    use_effect_with((props.link.clone(), copied), move |_| {
        if copied.is_none() {
            tell.emit(copy(&format!("#{id}")));
        }
    });
    if props.is_long {
        return html! { <textarea {id} rows="6" readonly=true wrap="off" value={props.link.clone()} aria-label={props.name} /> };
    }
    html! { <input {id} type="text" readonly=true value={props.link.clone()} aria-label={props.name} /> }
}

/// Says whether something was copied.
pub fn copied_words(copied: Option<bool>) -> &'static str {
    match copied {
        Some(true) => tr!("recording.copied"),
        Some(false) => tr!("recording.not-copied"),
        None => "",
    }
}
