//! The playground's two client cards, in the upper corners of the stage (cluster diagram).

use super::{Message, State};
use crate::raft::NodeId;
use crate::ui::components::{on_click, on_input, selected_index, status_color_class};
use crate::ui::player::{Permission, Player, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use crate::view::RoleView;
use crate::view::playground::{
    CLIENT_IDS, ClientCard, ClientCommand, KEY, RequestView, TourHighlight,
};
use crate::view::replication::{truncate, truncate_key};
use crate::words::tr;
use yew::prelude::*;

/// The maximum width of a key or a value on a card, in monospace columns.
const MAX_TEXT_WIDTH: usize = 12;
/// The `keyCode` of a key that an input method handles. Safari doesn't set `isComposing` for the final Enter.
const IME_KEY_CODE: u32 = 229;

pub fn view_client_cards(state: &State, player: &Player, suggested: Option<TourHighlight>) -> Html {
    let members = player.frame.members.iter();
    let members = members.map(|m| (m.id, m.name.clone(), m.role != RoleView::Crashed));
    let cards = state.client_cards.iter().map(|card| {
        memo(ClientCardProps {
            card: card.clone(),
            members: members.clone().collect(),
            suggested,
            is_menu_open: state.open_menu == Some(card.id),
            may_send: player.permits(Permission::Write),
        })
    });
    cards.collect()
}

#[derive(PartialEq)]
struct ClientCardProps {
    card: ClientCard,
    /// The id and the name of each member, and whether it is running.
    members: Vec<(NodeId, String, bool)>,
    suggested: Option<TourHighlight>,
    is_menu_open: bool,
    may_send: bool,
}

impl Memo for ClientCardProps {
    fn view(&self) -> Html {
        let (card, id, letter) = (&self.card, self.card.id, self.card.letter());
        let name = tr!("playground.client", client = letter);
        let corner = if id == CLIENT_IDS[0] {
            "first"
        } else {
            "second"
        };
        let (key, value) = (
            truncate_key(card.key.trim(), MAX_TEXT_WIDTH),
            truncate(&card.input, MAX_TEXT_WIDTH),
        );
        // A small card has no key field, so its button names any other key.
        let value = if key == KEY {
            value
        } else {
            format!("{key}={value}")
        };
        let serializable = self.highlight(TourHighlight::SerializableRead(id));
        let leads_to_menu =
            serializable.filter(|_| !self.is_menu_open && self.failed_read_key().is_none());
        let send = |name: &str, class: Classes, command, label: Option<String>, content: Html| {
            html! {
                <button type="button" class={classes!("btn", class)} data-press={self.button_name(name)} aria-label={label}
                    title={(command == ClientCommand::SerializableRead).then(|| tr!("playground.serializable-help"))}
                    disabled={!self.may_send} onclick={on_click(Message::Send(id, command))}>{content}</button>
            }
        };
        let write = send(
            "write",
            classes!("primary", self.highlight(TourHighlight::Write(id))),
            ClientCommand::Write,
            Some(tr!(
                "playground.write-label",
                value = value,
                client = letter
            )),
            html! { <>{tr!("playground.write")}{" "}<span class="pg-value">{value}</span></> },
        );
        let read = send(
            "read",
            classes!("pg-read", self.highlight(TourHighlight::Read(id))),
            ClientCommand::Read,
            Some(tr!("playground.read-label", key = key, client = letter)),
            tr!("playground.read").into(),
        );
        let more = tr!("playground.menu-label", client = letter);
        html! {
            <div class={classes!("pg-client", corner, self.is_menu_open.then_some("open"))} role="group" aria-label={name.clone()}>
                <b>{name}</b>
                {self.view_endpoint_select()}
                <div class="pg-fields">
                    {self.view_field(&card.key, tr!("playground.key-label", client = letter), on_input(move |text| Message::SetKey(id, text)))}
                    {"="}
                    {self.view_field(&card.input, tr!("playground.value-label", client = letter), on_input(move |text| Message::SetValue(id, text)))}
                </div>
                <div class="pg-send">
                    {write}{read}
                    <button type="button" class={classes!("btn", "pg-more", leads_to_menu)} data-press={self.button_name("menu")} title={more.clone()}
                        aria-label={more} aria-expanded={self.is_menu_open.to_string()} onclick={on_click(Message::ToggleMenu(id))}>{"…"}</button>
                </div>
                if self.is_menu_open {
                    <div class="pg-menu">
                        {send("serializable", classes!(serializable), ClientCommand::SerializableRead, None, tr!("playground.serializable").into())}
                        {send("delete", Classes::new(), ClientCommand::Delete, None, tr!("playground.delete").into())}
                    </div>
                }
                <div class="pg-result">
                    <p class="pg-response" role="status" data-tone={card.response.map(|it| status_color_class(it.1))}>{self.view_response()}</p>
                    if let Some(key) = self.failed_read_key().filter(|_| self.may_send && !self.is_menu_open) {
                        <button type="button" class={classes!("pg-link", serializable)} data-press={self.button_name("serializable")}
                            onclick={on_click(Message::RetrySerializable(id, key.to_owned()))}>{tr!("playground.try-serializable")}</button>
                    }
                </div>
            </div>
        }
    }
}

impl ClientCardProps {
    /// Returns a button's `data-press` attribute, such as `write-a`.
    fn button_name(&self, name: &str) -> String {
        format!("{name}-{}", self.card.letter().to_ascii_lowercase())
    }

    fn highlight(&self, control: TourHighlight) -> Option<&'static str> {
        (self.suggested == Some(control)).then_some("suggested")
    }

    fn failed_read_key(&self) -> Option<&str> {
        let read = self.card.latest.as_ref()?.as_read()?;
        read.suggests_serializable().then_some(&read.key)
    }

    fn view_field(&self, text: &str, label: String, oninput: Callback<InputEvent>) -> Html {
        let id = self.card.id;
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() && event.key_code() != IME_KEY_CODE {
                // The focus may move to a button, which the same key would then press.
                event.prevent_default();
                dispatcher().emit(Message::Send(id, ClientCommand::Write));
            }
        };
        html! {
            <input type="text" value={text.to_owned()} autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={label.clone()} title={label} disabled={!self.may_send} {oninput} {onkeydown} />
        }
    }

    /// Renders the latest request and its response, such as `ann: ✓ OK`.
    fn view_response(&self) -> Option<Html> {
        let request = self.card.latest.as_ref()?;
        let mut response = match self
            .members
            .iter()
            .find(|it| Some(it.0) == self.card.pending_at)
        {
            Some((_, name, _)) => tr!("response.sent-to", member = name),
            None => request.header().response.text().to_owned(),
        };
        let subject = match request {
            RequestView::Read(read) => {
                if read.result.is_some() {
                    response = truncate(read.result_text(), MAX_TEXT_WIDTH + 2);
                }
                tr!("playground.read-key", key = read.key)
            }
            _ => request.as_write()?.short_command(),
        };
        Some(html! {
            <>
                <span><bdi title={subject.clone()}>{truncate(&subject, 2 * MAX_TEXT_WIDTH)}</bdi>{": "}</span>
                <span>
                    <bdi>{response}</bdi>
                    if request.as_read().is_some_and(|it| it.is_stale()) { {" · "}{tr!("value.stale")} }
                </span>
            </>
        })
    }

    fn view_endpoint_select(&self) -> Html {
        let (card, id) = (&self.card, self.card.id);
        let ids: Vec<NodeId> = self.members.iter().map(|(id, ..)| *id).collect();
        let onchange = dispatcher()
            .reform(move |event: Event| Message::SetEndpoint(id, ids[selected_index(&event)]));
        // After the user picks an option, the browser ignores `selected`. A new key makes Yew recreate the options.
        let options = self.members.iter().map(|(member, name, is_running)| {
            let key = format!("{member} {}", card.via);
            html! {
                <option {key} selected={*member == card.via} disabled={!is_running}>{tr!("playground.via", member = name)}</option>
            }
        });
        html! {
            <select class={self.highlight(TourHighlight::Endpoint(id))} aria-label={tr!("playground.via-label", client = card.letter())} {onchange}>{for options}</select>
        }
    }
}
