//! Form controls: text and number inputs, dropdowns and file pickers.

use crate::ui::browser::take_selected_files;
use crate::ui::player::{Dispatch, dispatcher};
use quorum_words::{Key, tr};
use web_sys::{File, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Returns the value of the `<input>`, `<textarea>` or `<select>` that fired `event`.
pub(crate) fn input_value(event: &Event) -> String {
    // The unchecked cast works because all three elements have a `value` property.
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Returns an `oninput` handler that calls `request` with the field's text and dispatches the resulting message.
pub(crate) fn on_input<R: Dispatch>(
    request: impl Fn(String) -> R + 'static,
) -> Callback<InputEvent> {
    dispatcher().reform(move |event: InputEvent| request(input_value(&event)))
}

/// Returns the selected index of the `<select>` that fired `event`, or 0 if nothing is selected.
pub(crate) fn selected_index(event: &Event) -> usize {
    let list = event.target_unchecked_into::<HtmlSelectElement>();
    usize::try_from(list.selected_index()).unwrap_or(0)
}

/// Renders a `<select>` from `(label, is_selected)` pairs. `name` is its accessible name.
pub(crate) fn dropdown<R: Dispatch>(
    name: impl Into<AttrValue>,
    choices: impl IntoIterator<Item = (impl Into<Html>, bool)>,
    request: impl Fn(usize) -> R + 'static,
) -> Html {
    let onchange = dispatcher().reform(move |event: Event| request(selected_index(&event)));
    let options = choices.into_iter().map(|(text, selected)| {
        let text: Html = text.into();
        html! { <option {selected}>{text}</option> }
    });
    html! { <select aria-label={name.into()} {onchange}>{for options}</select> }
}

/// Renders a button that opens the file picker. `accept` is the HTML attribute that filters file types.
pub(crate) fn file_button(
    text: &'static str,
    accept: &'static str,
    multiple: bool,
    on_files: fn(&[File]),
) -> Html {
    let onchange = move |event: Event| on_files(&take_selected_files(&event));
    html! { <label class="btn file">{text}<input type="file" {multiple} accept={accept} {onchange} /></label> }
}

/// Renders a number input whose error message is in the element with the id `{id}-error`. `input_mode` selects the
/// on-screen keyboard: `numeric` or `decimal`.
pub(crate) fn validated_input<R: Dispatch>(
    id: String,
    input_mode: &'static str,
    text: String,
    is_invalid: bool,
    request: impl Fn(String) -> R + 'static,
) -> Html {
    let (oninput, error) = (on_input(request), format!("{id}-error"));
    html! {
        <input {id} type="text" inputmode={input_mode} autocomplete="off" value={text} {oninput}
            aria-invalid={is_invalid.to_string()} aria-describedby={error} />
    }
}

/// Renders a short number input followed by its label. `request` builds the message to dispatch from the typed text.
pub(crate) fn labeled_number_input<R: Dispatch>(
    id: String,
    name: Key,
    text: &str,
    request: impl Fn(String) -> R + 'static,
) -> Html {
    html! {
        <label class="number" for={id.clone()}>
            <input {id} type="text" inputmode="decimal" autocomplete="off" value={text.to_owned()} oninput={on_input(request)} />
            <span>{tr(name)}</span>
        </label>
    }
}
