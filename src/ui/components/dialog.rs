use crate::ui::browser::open_dialog;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    /// The accessible name.
    pub label: &'static str,
    /// An additional class.
    #[prop_or_default]
    pub class: &'static str,
    /// For a dialog that reports a problem: the id of the element with the message.
    #[prop_or_default]
    pub alert_message_id: Option<&'static str>,
    /// Called when somebody wants to close the dialog.
    pub on_close: Callback<()>,
    pub children: Html,
}

/// A modal dialog that opens as soon as it is rendered.
#[function_component]
pub fn Dialog(props: &DialogProps) -> Html {
    use_effect_with((), |()| open_dialog("dialog.dialog:not([open])"));
    let oncancel = props
        .on_close
        .reform(|event: Event| event.prevent_default());
    html! {
        <dialog class={classes!("dialog", props.class)} {oncancel} role={props.alert_message_id.map(|_| "alertdialog")}
            aria-label={props.label} aria-describedby={props.alert_message_id}>
            {props.children.clone()}
        </dialog>
    }
}
