//! The request form's inputs and buttons: key, value, endpoint, put/get/delete and the serializable read option.

use super::{Message, Verb};
use crate::raft::NodeId;
use crate::ui::components::{button, endpoint_select, error_alert, glossary_term_button, on_input};
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{Memo, Shared};
use crate::view::Names;
use crate::words::{key, tr};
use yew::prelude::*;

#[derive(PartialEq)]
pub struct RequestFormProps {
    pub key: String,
    pub value: String,
    pub serializable: bool,
    /// The members that can be selected as the endpoint.
    pub member_ids: Shared<Vec<NodeId>>,
    pub names: Shared<Names>,
    /// The member that requests are sent to.
    pub endpoint: NodeId,
    /// The error message, if the last request was rejected.
    pub error: Option<String>,
}

impl Memo for RequestFormProps {
    fn view(&self) -> Html {
        let onsubmit = dispatcher().reform(|event: SubmitEvent| {
            event.prevent_default();
            Message::Send(Verb::Put)
        });
        let on_toggle = dispatcher().reform(|_: Event| Message::ToggleSerializable);
        html! {
            <>
                {error_alert("write-error", self.error.clone())}
                <form class="write-form" {onsubmit} novalidate=true>
                    <label for="key">{tr!("write.key")}</label>
                    {text_input("key", &self.key, Message::SetKey, self.error.is_some())}
                    <label for="value">{tr!("write.value")}</label>
                    {text_input("value", &self.value, Message::SetValue, false)}
                    {endpoint_select((&self.member_ids, &self.names), self.endpoint)}
                    <span class="verbs">
                        <button type="submit" class="btn primary">{tr!("write.put")}</button>
                        {button("btn", tr!("write.get"), Message::Send(Verb::Get))}
                        {button("btn", tr!("write.delete"), Message::Send(Verb::Delete))}
                    </span>
                    <span class="local">
                        <label class="check">
                            <input id="local" type="checkbox" checked={self.serializable} onchange={on_toggle} />
                            {tr!("write.local")}
                        </label>
                        {glossary_term_button(key!("word.local"), "?")}
                    </span>
                </form>
            </>
        }
    }
}

fn text_input(id: &'static str, text: &str, message: fn(String) -> Message, invalid: bool) -> Html {
    html! {
        <input {id} type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
            value={text.to_owned()} oninput={on_input(message)} aria-invalid={invalid.to_string()}
            aria-describedby="write-error" />
    }
}
