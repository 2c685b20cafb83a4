//! The inspector page for a network message: its fields, named as in the Raft paper, and its delivery status.

use super::fault_form::view_form;
use crate::ui::components::{
    button, error_alert, term_style, view_action_bar, view_receiver_checks,
};
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_cluster::LossReason;
use quorum_view::MessageState;
use quorum_view::inspector::receiver_checks::ReceiverChecks;
use quorum_view::inspector::why::Topic;
use quorum_view::names::format_seconds;
use quorum_words::{key, tr, tr_with};
use yew::prelude::*;

pub(crate) fn view(player: &Player) -> Html {
    let Some(message) = player.selected_message() else {
        return html! { <div class="sect"><p class="faint">{tr!("message.gone")}</p></div> };
    };
    let names = &player.side_panel_frame().names;
    let fields = message.fields.iter().map(|(name, value)| {
        html! { <><dt>{*name}</dt><dd data-field={*name}>{value.clone()}</dd></> }
    });
    let lost = matches!(message.state, MessageState::Lost(..));
    // Finding them replays part of the run, which is too slow for every frame.
    let checks = (!player.playback.is_playing)
        .then(|| ReceiverChecks::new(&player.session, message.id))
        .flatten();
    let why = Navigation::Explain(Some(Topic::Message(message.id)));
    html! {
        <div class="sect" data-testid="message" style={message.term.map_or("", term_style)}>
            <p><b class="title name">{message.label.clone()}</b>{" "}<span class="dim">{message.kind}</span></p>
            <p>{format!("{} → {}", names.address_name(message.from), names.address_name(message.to))}{", "}
                {tr!("message.sent", time = format_seconds(message.sent))}</p>
            <p data-testid="message-state" class={if lost { "error" } else { "dim" }}>{describe_delivery(message.state)}</p>
            {view_action_bar(player.selection(), names, ViewId::Selected)}
            {button("btn", tr!("why.page.ask"), why)}
            {error_alert("message-error", player.error_for_view(ViewId::Selected))}
            <dl class="fields">{for fields}</dl>
            if let Some(checks) = &checks { {view_receiver_checks(checks)} }
            if !player.selection().commands.is_empty() { {view_form(player)} }
        </div>
    }
}

/// Describes whether a network message is in flight, held, delivered or lost, and why it was lost.
fn describe_delivery(state: MessageState) -> String {
    let (key, at) = match state {
        MessageState::InFlight(at) => (key!("message.flying"), at),
        MessageState::Held(at, true) => (key!("message.held"), at),
        MessageState::Held(at, false) => (key!("message.link-held"), at),
        MessageState::Arrived(at) => (key!("message.arrived"), at),
        MessageState::Lost(at, _) => (key!("message.lost"), at),
    };
    let reason = match state {
        MessageState::Lost(_, LossReason::Cut) => tr!("message.reason-cut"),
        MessageState::Lost(_, LossReason::ReceiverCrashed) => tr!("message.reason-crashed"),
        MessageState::Lost(_, LossReason::Chance) => tr!("message.reason-chance"),
        MessageState::Lost(_, LossReason::Dropped) => tr!("message.reason-dropped"),
        _ => "",
    };
    tr_with(key, &[("time", &format_seconds(at)), ("reason", &reason)])
}
