//! A client's controls on every screen: the key and value fields, the endpoint, *Write*, *Read* and their menu.

use super::{Message, State};
use crate::ui::components::{input_value, on_click, on_input};
use crate::ui::player::{Control, Navigation, Permission, Player, dispatcher};
use crate::ui::scheduler::Memo;
use quorum_cluster::ClientId;
use quorum_raft::NodeId;
use quorum_view::playground::{ClientCard, ClientCommand, KEY, TourHighlight};
use quorum_view::replication::{Abbreviations, truncate_key, truncate_value};
use quorum_view::wording::labels::client_letter;
use quorum_words::{key, tr, tr_with};
use yew::prelude::*;

/// The maximum width of a key or a value on a button, in monospace columns.
const MAX_TEXT_WIDTH: usize = 12;
/// The `keyCode` of a key that an input method handles. Safari doesn't set `isComposing` for the final Enter.
const IME_KEY_CODE: u32 = 229;

/// The commands of a form, besides *Write* and *Read*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Commands {
    /// Whether the menu has *Delete*.
    pub offers_delete: bool,
    /// Whether *Serializable read* is a button of the form, instead of an item of its menu.
    pub shows_serializable_read: bool,
}

impl Commands {
    /// All commands, in the menu.
    pub(crate) const IN_MENU: Commands = Commands {
        offers_delete: true,
        shows_serializable_read: false,
    };
}

#[derive(PartialEq)]
pub(super) struct ClientForm {
    pub id: ClientId,
    pub key: String,
    pub value: String,
    pub endpoint: NodeId,
    /// The id and the name of each member.
    pub members: Vec<(NodeId, String)>,
    pub is_menu_open: bool,
    pub may_send: bool,
    pub commands: Commands,
    pub suggested: Option<TourHighlight>,
}

impl ClientForm {
    pub(crate) fn new(client: &ClientCard, state: &State, player: &Player) -> ClientForm {
        let members = player.frame().members.iter();
        ClientForm {
            id: client.id,
            key: client.key.clone(),
            value: client.input.clone(),
            endpoint: client.via,
            members: members.map(|it| (it.id, it.name.clone())).collect(),
            is_menu_open: state.open_menu == Some(client.id),
            may_send: player.permits(Permission::Write),
            commands: Commands::IN_MENU,
            suggested: None,
        }
    }

    /// Returns a button's `data-press` attribute, such as `write-a`.
    pub(crate) fn button_name(&self, name: &str) -> String {
        format!("{name}-{}", char::from(b'a' + self.id.0))
    }
}

impl Memo for ClientForm {
    fn view(&self) -> Html {
        let id = self.id;
        let (key, value) = (
            truncate_key(self.key.trim(), MAX_TEXT_WIDTH),
            truncate_value(&self.value, MAX_TEXT_WIDTH),
        );
        // A small card has no key field, so its button names any other key if that fits.
        let value = if key == KEY {
            value
        } else {
            format!("{key}={value}")
        };
        let short = Abbreviations::of_entries(&mut [&value[..]].into_iter(), MAX_TEXT_WIDTH)
            .get(&value)
            .to_owned();
        // An accessible name has to contain the visible text.
        let (short, value) = if key == KEY || short == value {
            (value.clone(), value)
        } else {
            (short.clone(), format!("{short} ({value})"))
        };
        let label = |text| {
            tr_with(
                text,
                &[
                    ("client", &client_letter(id)),
                    ("key", &key),
                    ("value", &value),
                ],
            )
        };
        let highlight = |control| (self.suggested == Some(control)).then_some("suggested");
        let serializable = highlight(TourHighlight::SerializableRead(id));
        let send = |name: &str, class: Classes, command, label: Option<String>, content: Html| {
            html! {
                <button type="button" class={classes!("btn", class)} data-press={self.button_name(name)} aria-label={label}
                    title={(command == ClientCommand::SerializableRead).then(|| tr!("playground.serializable-help"))}
                    disabled={!self.may_send} onclick={on_click(Navigation::Press(Control::Send(id, command)))}>{content}</button>
            }
        };
        let write =
            html! { <>{tr!("playground.write")}{" "}<span class="pg-value">{short}</span></> };
        let serializable_read = || {
            send(
                "serializable",
                classes!(serializable),
                ClientCommand::SerializableRead,
                None,
                tr!("playground.serializable").into(),
            )
        };
        let Commands {
            offers_delete,
            shows_serializable_read,
        } = self.commands;
        let has_menu = offers_delete || !shows_serializable_read;
        let more = label(key!("playground.menu-label"));
        let onchange = dispatcher().reform(move |event: Event| {
            Message::SetEndpoint(id, NodeId(input_value(&event).parse().unwrap_or(1)))
        });
        html! {
            <div class="client-form">
                <select class={highlight(TourHighlight::Endpoint(id))} aria-label={label(key!("playground.via-label"))} {onchange}>
                    {for self.members.iter().map(|it| self.view_endpoint_option(it))}
                </select>
                <div class="client-fields">
                    {self.view_field("key", &self.key, label(key!("playground.key-label")), on_input(move |text| Message::SetKey(id, text)))}
                    {"="}
                    {self.view_field("value", &self.value, label(key!("playground.value-label")), on_input(move |text| Message::SetValue(id, text)))}
                </div>
                <div class="client-send">
                    {send("write", classes!("primary", highlight(TourHighlight::Write(id))), ClientCommand::Write,
                        Some(label(key!("playground.write-label"))), write)}
                    {send("read", classes!("client-read", highlight(TourHighlight::Read(id))), ClientCommand::Read,
                        Some(label(key!("playground.read-label"))), tr!("playground.read").into())}
                    if shows_serializable_read { {serializable_read()} }
                    if has_menu {
                        <button type="button" class={classes!("btn", "client-more", serializable.filter(|_| !self.is_menu_open))} data-press={self.button_name("menu")}
                            title={more.clone()} aria-label={more} aria-expanded={self.is_menu_open.to_string()}
                            onclick={on_click(Message::ToggleMenu(id))}>{tr!("write.menu")}</button>
                    }
                </div>
                if has_menu && self.is_menu_open {
                    <div class="client-menu">
                        if !shows_serializable_read { {serializable_read()} }
                        if offers_delete { {send("delete", Classes::new(), ClientCommand::Delete, None, tr!("playground.delete").into())} }
                    </div>
                }
            </div>
        }
    }
}

impl ClientForm {
    fn view_field(
        &self,
        name: &'static str,
        text: &str,
        label: String,
        oninput: Callback<InputEvent>,
    ) -> Html {
        let write = Navigation::Press(Control::Send(self.id, ClientCommand::Write));
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() && event.key_code() != IME_KEY_CODE {
                // The focus may move to a button, which the same key would then press.
                event.prevent_default();
                dispatcher().emit(write);
            }
        };
        html! {
            <input type="text" {name} value={text.to_owned()} autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={label.clone()} title={label} disabled={!self.may_send} {oninput} {onkeydown} />
        }
    }

    fn view_endpoint_option(&self, (member, name): &(NodeId, String)) -> Html {
        // After the user picks an option, the browser ignores `selected`. A new key makes Yew recreate the options.
        let key = format!("{member} {}", self.endpoint);
        html! { <option {key} value={member.to_string()} selected={*member == self.endpoint}>{tr!("playground.via", member = name)}</option> }
    }
}
