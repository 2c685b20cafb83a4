//! Renders the member card and the message card.

use super::{Message, State};
use crate::ui::components::{button, close_button};
use crate::ui::player::Player;
use crate::view::RoleView;
use crate::view::inspector::cards::{CardAction, MemberCard, MessageCard};
use crate::view::replication::truncate;
use crate::words::tr;
use yew::prelude::*;

/// The maximum width of a key, a value or a field, in monospace columns.
const MAX_TEXT_WIDTH: usize = 60;

/// Renders the open card, if any.
pub fn view(state: &State, player: &Player) -> Html {
    let member = state.member.as_ref().map(|it| view_member(it, player));
    let message = || state.message.as_ref().map(|it| view_message(it, player));
    member.or_else(message).unwrap_or_default()
}

fn view_member(card: &MemberCard, player: &Player) -> Html {
    let member = &card.member;
    let vote = member.voted_for.map(|id| player.frame.names.member(id));
    let body = html! {
        <>
            <dl>
                {view_row(tr!("vital.term"), member.term.to_string())}
                {view_row(tr!("look.voted"), vote.unwrap_or_else(|| tr!("vital.none").to_owned()))}
                {view_row(tr!("look.commit"), member.commit.to_string())}
            </dl>
            <div class="card-keys">
                if member.role == RoleView::Crashed { <p>{tr!("card.on-disk")}</p> }
                if card.keys.is_empty() {
                    <p>{tr!("card.no-keys")}</p>
                } else {
                    <dl>{for card.keys.iter().map(|it| view_row(&it.key, it.value.clone()))}</dl>
                }
                if card.more_keys > 0 { <p>{tr!("keys.more", n = card.more_keys)}</p> }
            </div>
        </>
    };
    view_card(&member.name, member.note, body, &card.actions, player)
}

fn view_message(card: &MessageCard, player: &Player) -> Html {
    let fields = card
        .message
        .fields
        .iter()
        .map(|(name, value)| view_row(name, value.clone()));
    let body = html! { <><p>{card.sentence.clone()}</p><dl>{for fields}</dl></> };
    view_card(card.message.kind, "", body, &card.actions, player)
}

fn view_row(name: &str, value: String) -> Html {
    let [name, short] = [name, &value].map(|text| truncate(text, MAX_TEXT_WIDTH));
    html! { <div><dt>{name}</dt><dd title={(short != value).then_some(value)}>{short.clone()}</dd></div> }
}

fn view_card(
    title: &str,
    note: &'static str,
    body: Html,
    actions: &[CardAction],
    player: &Player,
) -> Html {
    let permitted = actions
        .iter()
        .filter(|it| player.permissions.permits_action(&it.action));
    let buttons = permitted.map(|it| {
        button(
            "btn",
            it.label.clone(),
            Message::Act(Box::new(it.action.clone())),
        )
    });
    html! {
        <section class="detail-card" tabindex="-1" aria-label={title.to_owned()}>
            <div class="card-head"><h2>{title.to_owned()}</h2><span>{note}</span>{close_button("close-card", Message::Close)}</div>
            // It scrolls if there are many keys.
            <div class="card-body" tabindex="0">{body}</div>
            <div class="card-actions">{for buttons}</div>
        </section>
    }
}
