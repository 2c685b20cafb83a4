//! The cards of the two clients, in the upper corners of the stage.

use super::{Message, State};
use crate::raft::NodeId;
use crate::ui::elements::tone_name;
use crate::ui::elements::{chosen, click, typing};
use crate::ui::pace::{Memo, memo};
use crate::ui::run::{Permission, Run, ask};
use crate::view::RoleView;
use crate::view::playground::{CLIENTS, ClientCard, TourButton};
use crate::view::replication::truncate;
use crate::words::tr;
use yew::prelude::*;

pub fn client_cards(state: &State, run: &Run) -> Html {
    let members = run.frame.members.iter();
    let members = members.map(|it| (it.id, it.name.clone(), it.role != RoleView::Crashed));
    let cards = state.cards.iter().map(|card| {
        memo(Card {
            card: card.clone(),
            members: members.clone().collect(),
            is_highlighted: state.highlight() == Some(TourButton::Write(card.id)),
            may_write: run.permits(Permission::Write),
        })
    });
    cards.collect()
}

#[derive(PartialEq)]
struct Card {
    card: ClientCard,
    /// The id and the name of each member, and whether it is running.
    members: Vec<(NodeId, String, bool)>,
    is_highlighted: bool,
    may_write: bool,
}

impl Memo for Card {
    fn view(&self) -> Html {
        let (card, id, letter) = (&self.card, self.card.id, self.card.letter());
        let name = tr!("playground.client", client = letter);
        let (corner, press) = if id == CLIENTS[0] {
            ("first", "write-a")
        } else {
            ("second", "write-b")
        };
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                ask().emit(Message::Write(id));
            }
        };
        let (response, tone) = card.response.unzip();
        let short = truncate(&card.value, 12);
        html! {
            <div class={classes!("pg-client", corner)} role="group" aria-label={name.clone()}>
                <b>{name}</b>
                {self.via()}
                <input type="text" value={card.value.clone()} autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label={tr!("playground.value-label", client = letter)} disabled={!self.may_write}
                    oninput={typing(move |text| Message::Type(id, text))} {onkeydown} />
                <button type="button" class={classes!("btn", "primary", self.is_highlighted.then_some("suggested"))}
                    data-press={press} disabled={!self.may_write} onclick={click(Message::Write(id))}
                    aria-label={tr!("playground.write-label", value = short, client = letter)}>
                    {tr!("playground.write")}{" "}<span class="pg-value">{short}</span>
                </button>
                <p class="pg-response" role="status" data-tone={tone.map(tone_name)}>{response.map(|it| it.text())}</p>
            </div>
        }
    }
}

impl Card {
    fn via(&self) -> Html {
        let (card, id) = (&self.card, self.card.id);
        let ids: Vec<NodeId> = self.members.iter().map(|(id, ..)| *id).collect();
        let onchange = ask().reform(move |event: Event| Message::Connect(id, ids[chosen(&event)]));
        // Once a person has chosen, the browser ignores `selected` on the existing options. So a change replaces them.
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
