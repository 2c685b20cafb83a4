//! Renders the open card.

use super::{Card, Message, State};
use crate::ui::browser::media_matches;
use crate::ui::components::{
    button, close_button, direction_picker, is_action_bar_command, target_name,
    view_receiver_checks,
};
use crate::ui::player::Player;
use quorum_view::RoleView;
use quorum_view::commands::{Command, CommandTarget};
use quorum_view::inspector::cards::{CardAction, MemberCard, MessageCard};
use quorum_view::replication::{truncate_command, truncate_key};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width of a key, a value or a field, in monospace columns.
const MAX_TEXT_WIDTH: usize = 60;

/// Media query for windows whose card has one row of actions, as in `styles/controls/cards.css`.
const COMPACT_QUERY: &str = "(width < 40em), (height < 26em)";

/// Renders the open card, if any. `more` has the screen's own buttons.
pub(crate) fn view(state: &State, player: &Player, extra_buttons: Html) -> Option<Html> {
    let (target, names) = (state.target()?, &player.frame().names);
    let mut title = target_name(target, names);
    let (note, body, actions) = match &state.card {
        Card::Member(_, content) => {
            let card = content.as_ref()?;
            (
                card.member.status_label,
                Some(view_member(card, player)),
                &card.actions[..],
            )
        }
        Card::Message { content, .. } => {
            let card = content.as_ref()?;
            title = card.message.kind.to_owned();
            ("", Some(view_message(card)), &card.actions[..])
        }
        Card::Sides(draft) => {
            title = tr!("cut.title").to_owned();
            // The lines alone don't show that members on opposite ends of the ring share a side.
            let sides = names.partition_announcement(&draft.sides.sides());
            (
                "",
                Some(html! { <><p>{tr!("cut.hint")}</p><div class="dim">{sides}</div></> }),
                &[][..],
            )
        }
        &Card::Commands(CommandTarget::Link(from, to)) => (
            "",
            Some(direction_picker(player.selection().direction, from, to)),
            &[][..],
        ),
        Card::Commands(_) | Card::Closed => ("", None, &[][..]),
    };
    let extra_buttons = (!state.is_choosing_sides()).then_some(extra_buttons);
    let (in_head, in_actions) = if media_matches(COMPACT_QUERY) {
        (extra_buttons, None)
    } else {
        (None, extra_buttons)
    };
    Some(html! {
        <section class={classes!("detail-card", state.is_choosing_sides().then_some("sides-card"), state.has_checks().then_some("with-checks"))} tabindex="-1" aria-label={title.clone()}>
            <div class="card-head"><h2>{title}</h2><span>{note}</span>{in_head}{close_button("close-card", Message::Close)}</div>
            // It scrolls if there are many keys.
            if let Some(body) = body { <div class="card-body" tabindex="0">{body}</div> }
            <div class="card-actions">
                if let Card::Sides(draft) = &state.card { {draft.view_actions(player)} } else { {view_actions(actions, player)}{in_actions} }
            </div>
        </section>
    })
}

/// Renders a card's own `actions`, and the selection's other main commands if the policy has them.
fn view_actions(actions: &[CardAction], player: &Player) -> Html {
    use Command::{Crash, Drop, Isolate, Rejoin, Restart, TimeOut};
    let permitted = actions
        .iter()
        .filter(|it| player.permissions.permits_action(&it.action));
    let own = permitted.map(|it| {
        button(
            "btn",
            it.label.clone(),
            Message::Act(Box::new(it.action.clone())),
        )
    });
    let selection = player.selection();
    let others = selection.commands.iter().filter(|it| {
        let is_own = !actions.is_empty()
            && matches!(
                it.command,
                Crash | Restart | Isolate | Rejoin | TimeOut | Drop
            );
        is_action_bar_command(it)
            && it.disabled_reason.is_none()
            && !is_own
            && player.policy.has_inspector_commands
    });
    let others = others.map(|it| {
        button(
            "btn",
            selection.command_button_label(it),
            Message::Run(it.command),
        )
    });
    own.chain(others).collect()
}

fn view_member(card: &MemberCard, player: &Player) -> Html {
    let member = &card.member;
    let vote = member.voted_for.map(|id| player.frame().names.member(id));
    html! {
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
                if card.omitted_keys > 0 { <p>{tr!("keys.more", n = card.omitted_keys)}</p> }
            </div>
        </>
    }
}

/// Renders the message that was just delivered while playback is paused, unless a card is open.
pub(crate) fn view_just_delivered(state: &State, player: &Player) -> Html {
    let Some(card) = &state.just_delivered else {
        return Html::default();
    };
    let [from, to] =
        [card.message.from, card.message.to].map(|it| player.frame().names.address_name(it));
    html! {
        <section class="just-delivered card-body" tabindex="0" aria-label={card.message.kind}>
            <h2>{card.message.kind}<span>{format!("{from} → {to}")}</span></h2>
            {view_fields_and_checks(card)}
        </section>
    }
}

fn view_message(card: &MessageCard) -> Html {
    html! { <><p>{card.description.clone()}</p>{view_fields_and_checks(card)}</> }
}

fn view_fields_and_checks(card: &MessageCard) -> Html {
    let fields = card
        .message
        .fields
        .iter()
        .map(|(name, value)| view_row(name, value.clone()));
    html! { <><dl>{for fields}</dl>{card.checks.as_ref().map(view_receiver_checks)}</> }
}

fn view_row(name: &str, value: String) -> Html {
    let name = truncate_key(name, MAX_TEXT_WIDTH);
    let short = truncate_command(&value, MAX_TEXT_WIDTH);
    html! { <div><dt>{name}</dt><dd title={(short != value).then_some(value)}>{short.clone()}</dd></div> }
}
