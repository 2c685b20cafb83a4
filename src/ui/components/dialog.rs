//! A modal `<dialog>` component.

use crate::ui::browser::open_dialog;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct DialogProps {
    /// The accessible name.
    pub label: &'static str,
    /// A CSS class to add to `dialog`.
    #[prop_or_default]
    pub class: &'static str,
    /// The id of the element that holds the error message. Setting it gives the dialog the role `alertdialog`.
    #[prop_or_default]
    pub alert_message_id: Option<&'static str>,
    /// Called when the user cancels the dialog, for example with Escape.
    pub on_close: Callback<()>,
    pub children: Html,
}

/// A modal dialog that opens as soon as it is rendered.
#[function_component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    use_effect_with((), |()| open_dialog("dialog.dialog:not([open])"));
    let on_close = &props.on_close;
    let oncancel = on_close.reform(|event: Event| event.prevent_default());
    html! {
        <dialog class={classes!("dialog", props.class)} {oncancel} role={props.alert_message_id.map(|_| "alertdialog")}
            aria-label={props.label} aria-describedby={props.alert_message_id}>
            {props.children.clone()}
        </dialog>
    }
}
