//! The text area in which authors write lessons.

use yew::prelude::*;

/// Renders the editor, with the text's `problems` below it. Its parent needs the class `own`.
pub(crate) fn source_editor(
    label: &'static str,
    text: String,
    oninput: Callback<InputEvent>,
    problems: Html,
) -> Html {
    html! {
        <>
            <textarea aria-label={label} spellcheck="false" autocapitalize="off" value={text} {oninput} />
            <div role="status" class="mistakes">{problems}</div>
        </>
    }
}
