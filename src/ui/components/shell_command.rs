//! A shell command with a button that copies it to the clipboard.

use crate::ui::browser::copy_element_text;
use quorum_words::tr;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct CopyableCommandProps {
    pub text: String,
}

#[function_component]
pub(crate) fn CopyableCommand(props: &CopyableCommandProps) -> Html {
    let (code, copied) = (use_node_ref(), use_state(|| None));
    let onclick = {
        let (code, copied) = (code.clone(), copied.clone());
        move |_: MouseEvent| copied.set(code.cast::<Element>().map(|code| copy_element_text(&code)))
    };
    // A line may break between words, but not at the dashes of an option.
    let words = props.text.split_inclusive([' ', '\t', '\n']).map(|word| {
        let end = word.trim_end_matches([' ', '\t', '\n']).len();
        html! { <><span>{word[..end].to_owned()}</span>{word[end..].to_owned()}</> }
    });
    let label = match *copied {
        Some(true) => tr!("recording.copied"),
        Some(false) => tr!("recording.not-copied"),
        None => tr!("recording.copy"),
    };
    html! {
        <div class="command-text">
            <pre tabindex="0"><code ref={code}>{for words}</code></pre>
            <button type="button" class="btn" {onclick}>{label}</button>
        </div>
    }
}
