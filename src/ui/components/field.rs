use crate::ui::browser::take_selected_files;
use crate::ui::player::{Dispatch, dispatcher};
use crate::words::{Key, tr};
use web_sys::{File, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The text in the field that an event comes from, or of the choice in its list.
pub fn input_value(event: &Event) -> String {
    // A `<textarea>` and a `<select>` have the same property.
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Asks for something with each change of the text in a field.
pub fn on_input<R: Dispatch>(request: impl Fn(String) -> R + 'static) -> Callback<InputEvent> {
    dispatcher().reform(move |event: InputEvent| request(input_value(&event)))
}

/// The index of the choice in the list that an event comes from.
pub fn selected_index(event: &Event) -> usize {
    let list = event.target_unchecked_into::<HtmlSelectElement>();
    usize::try_from(list.selected_index()).unwrap_or(0)
}

/// A list of choices, each with whether it is the present one. `name` is for screen readers.
pub fn dropdown<R: Dispatch>(
    name: impl Into<AttrValue>,
    choices: impl IntoIterator<Item = (&'static str, bool)>,
    request: impl Fn(usize) -> R + 'static,
) -> Html {
    let onchange = dispatcher().reform(move |event: Event| request(selected_index(&event)));
    let options = choices.into_iter();
    let options =
        options.map(|(text, is_selected)| html! { <option selected={is_selected}>{text}</option> });
    html! { <select aria-label={name.into()} {onchange}>{for options}</select> }
}

/// A button that opens files. `accept`: those that the browser offers first.
pub fn file_button(
    text: &'static str,
    accept: &'static str,
    multiple: bool,
    on_files: fn(&[File]),
) -> Html {
    let onchange = move |event: Event| on_files(&take_selected_files(&event));
    html! { <label class="btn file">{text}<input type="file" {multiple} accept={accept} {onchange} /></label> }
}

/// A field for a number. If it `is_invalid`, the element with the id `{id}-error` says why. `input_mode`: what a phone offers to
/// type, `numeric` or `decimal`.
pub fn validated_input<R: Dispatch>(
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

/// A short field for a number, followed by its name. `request` turns the typed text into one.
pub fn labeled_number_input<R: Dispatch>(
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
