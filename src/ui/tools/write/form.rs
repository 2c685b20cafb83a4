use super::{Message, Verb};
use crate::raft::NodeId;
use crate::ui::elements::{button, define, error, through, typing};
use crate::ui::pace::{Memo, Shared};
use crate::ui::run::ask;
use crate::view::Names;
use crate::words::{key, tr};
use yew::prelude::*;

#[derive(PartialEq)]
pub struct Form {
    pub key: String,
    pub value: String,
    pub local: bool,
    /// The members that requests can go to.
    pub ids: Shared<Vec<NodeId>>,
    pub names: Shared<Names>,
    /// The member that requests go to.
    pub through: NodeId,
    /// Why the last request was refused.
    pub notice: Option<String>,
}

impl Memo for Form {
    fn view(&self) -> Html {
        let onsubmit = ask().reform(|event: SubmitEvent| {
            event.prevent_default();
            Message::Send(Verb::Put)
        });
        let toggle_local = ask().reform(|_: Event| Message::ToggleLocal);
        html! {
            <>
                {error("write-error", self.notice.clone())}
                <form class="write-form" {onsubmit} novalidate=true>
                    <label for="key">{tr!("write.key")}</label>
                    {self.field("key", &self.key, Message::Key, self.notice.is_some())}
                    <label for="value">{tr!("write.value")}</label>
                    {self.field("value", &self.value, Message::Value, false)}
                    {through((&self.ids, &self.names), self.through)}
                    <span class="verbs">
                        <button type="submit" class="btn primary">{tr!("write.put")}</button>
                        {button("btn", tr!("write.get"), Message::Send(Verb::Get))}
                        {button("btn", tr!("write.delete"), Message::Send(Verb::Delete))}
                    </span>
                    <span class="local">
                        <label class="check">
                            <input id="local" type="checkbox" checked={self.local} onchange={toggle_local} />
                            {tr!("write.local")}
                        </label>
                        {define(key!("word.local"), "?")}
                    </span>
                </form>
            </>
        }
    }
}

impl Form {
    fn field(
        &self,
        id: &'static str,
        text: &str,
        message: fn(String) -> Message,
        invalid: bool,
    ) -> Html {
        html! {
            <input {id} type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                value={text.to_owned()} oninput={typing(message)} aria-invalid={invalid.to_string()}
                aria-describedby="write-error" />
        }
    }
}
