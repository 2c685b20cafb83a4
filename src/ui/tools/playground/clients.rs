//! The playground's two client cards, in the upper corners of the stage (cluster diagram).

use super::{Message, State};
use crate::raft::NodeId;
use crate::ui::components::{on_click, on_input, selected_index, status_color_class};
use crate::ui::player::{Permission, Player, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use crate::view::RoleView;
use crate::view::playground::{CLIENT_IDS, ClientCard, TourHighlight};
use crate::view::replication::truncate;
use crate::words::tr;
use yew::prelude::*;

pub fn view_client_cards(state: &State, player: &Player) -> Html {
    let members = player.frame.members.iter();
    let members = members.map(|m| (m.id, m.name.clone(), m.role != RoleView::Crashed));
    let cards = state.client_cards.iter().map(|card| {
        memo(ClientCardProps {
            card: card.clone(),
            members: members.clone().collect(),
            is_highlighted: state.suggested_button() == Some(TourHighlight::Write(card.id)),
            may_write: player.permits(Permission::Write),
        })
    });
    cards.collect()
}

#[derive(PartialEq)]
struct ClientCardProps {
    card: ClientCard,
    /// The id and the name of each member, and whether it is running.
    members: Vec<(NodeId, String, bool)>,
    is_highlighted: bool,
    may_write: bool,
}

impl Memo for ClientCardProps {
    fn view(&self) -> Html {
        let (card, id, letter) = (&self.card, self.card.id, self.card.letter());
        let name = tr!("playground.client", client = letter);
        let (corner, button_id) = if id == CLIENT_IDS[0] {
            ("first", "write-a")
        } else {
            ("second", "write-b")
        };
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                dispatcher().emit(Message::Write(id));
            }
        };
        let (response, tone) = card.response.unzip();
        let response = match self.members.iter().find(|it| Some(it.0) == card.pending_at) {
            Some((_, name, _)) => Some(tr!("response.sent-to", member = name)),
            None => response.map(|it| it.text().to_owned()),
        };
        let short = truncate(&card.input, 12);
        html! {
            <div class={classes!("pg-client", corner)} role="group" aria-label={name.clone()}>
                <b>{name}</b>
                {self.view_endpoint_select()}
                <input type="text" value={card.input.clone()} autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label={tr!("playground.value-label", client = letter)} disabled={!self.may_write}
                    oninput={on_input(move |text| Message::SetValue(id, text))} {onkeydown} />
                <button type="button" class={classes!("btn", "primary", self.is_highlighted.then_some("suggested"))}
                    data-press={button_id} disabled={!self.may_write} onclick={on_click(Message::Write(id))}
                    aria-label={tr!("playground.write-label", value = short, client = letter)}>
                    {tr!("playground.write")}{" "}<span class="pg-value">{short}</span>
                </button>
                <p class="pg-response" role="status" data-tone={tone.map(status_color_class)}>
                    if let Some((value, response)) = card.sent_value.as_ref().zip(response) {
                        <bdi title={value.clone()}>{truncate(value, 12)}</bdi><span>{": "}{response}</span>
                    }
                </p>
            </div>
        }
    }
}

impl ClientCardProps {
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
            <select aria-label={tr!("playground.via-label", client = card.letter())} {onchange}>{for options}</select>
        }
    }
}
