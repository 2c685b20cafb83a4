use crate::ui::browser::chosen_files;
use crate::ui::run::{Request, ask};
use crate::words::{Key, tr};
use web_sys::{File, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The text in the field that an event comes from, or of the choice in its list.
pub fn typed(event: &Event) -> String {
    // A `<textarea>` and a `<select>` have the same property.
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Asks for something with each change of the text in a field.
pub fn typing<R: Request>(request: impl Fn(String) -> R + 'static) -> Callback<InputEvent> {
    ask().reform(move |event: InputEvent| request(typed(&event)))
}

/// The index of the choice in the list that an event comes from.
pub fn chosen(event: &Event) -> usize {
    let list = event.target_unchecked_into::<HtmlSelectElement>();
    usize::try_from(list.selected_index()).unwrap_or(0)
}

/// A list of choices, each with whether it is the present one. `name` is for screen readers.
pub fn choose<R: Request>(
    name: impl Into<AttrValue>,
    choices: impl IntoIterator<Item = (&'static str, bool)>,
    request: impl Fn(usize) -> R + 'static,
) -> Html {
    let onchange = ask().reform(move |event: Event| request(chosen(&event)));
    let options = choices.into_iter();
    let options =
        options.map(|(text, is_chosen)| html! { <option selected={is_chosen}>{text}</option> });
    html! { <select aria-label={name.into()} {onchange}>{for options}</select> }
}

/// A button that opens files. `kinds`: those that the browser offers first.
pub fn file_button(
    text: &'static str,
    kinds: &'static str,
    multiple: bool,
    read: fn(&[File]),
) -> Html {
    let onchange = move |event: Event| read(&chosen_files(&event));
    html! { <label class="btn file">{text}<input type="file" {multiple} accept={kinds} {onchange} /></label> }
}

/// A field for a number. If it `is_wrong`, the element with the id `{id}-error` says why. `keys`: what a phone offers to
/// type, `numeric` or `decimal`.
pub fn field<R: Request>(
    id: String,
    keys: &'static str,
    text: String,
    is_wrong: bool,
    request: impl Fn(String) -> R + 'static,
) -> Html {
    let (oninput, error) = (typing(request), format!("{id}-error"));
    html! {
        <input {id} type="text" inputmode={keys} autocomplete="off" value={text} {oninput}
            aria-invalid={is_wrong.to_string()} aria-describedby={error} />
    }
}

/// A short field for a number, followed by its name. `request` turns the typed text into one.
pub fn number<R: Request>(
    id: String,
    name: Key,
    text: &str,
    request: impl Fn(String) -> R + 'static,
) -> Html {
    html! {
        <label class="number" for={id.clone()}>
            <input {id} type="text" inputmode="decimal" autocomplete="off" value={text.to_owned()} oninput={typing(request)} />
            <span>{tr(name)}</span>
        </label>
    }
}
