//! The page of a message: its fields, named as in the Raft paper, and whether it has arrived.

use super::form::form;
use crate::cluster::LossReason;
use crate::ui::elements::{button, command_bar, error, term_style};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::{MessageState, names::seconds};
use crate::words::{key, tr, tr_with};
use yew::prelude::*;

pub fn view(run: &Run) -> Html {
    let Some(message) = &run.message else {
        return html! { <div class="sect"><p class="faint">{tr!("message.gone")}</p></div> };
    };
    let names = &run.side_frame.names;
    let fields = message.fields.iter().map(|(name, value)| {
        html! { <><dt>{*name}</dt><dd data-field={*name}>{value.clone()}</dd></> }
    });
    let lost = matches!(message.state, MessageState::Lost(..));
    let why = Navigation::Why(Some(Topic::Message(message.id)));
    html! {
        <div class="sect" data-testid="message" style={message.term.map_or("", term_style)}>
            <p><b class="title name">{message.label.clone()}</b>{" "}<span class="dim">{message.kind}</span></p>
            <p>{format!("{} → {}", names.address_name(message.from), names.address_name(message.to))}{", "}
                {tr!("message.sent", time = seconds(message.sent))}</p>
            <p data-testid="message-state" class={if lost { "error" } else { "dim" }}>{state(message.state)}</p>
            {command_bar(&run.selection, names, ViewId::Selected)}
            {button("btn", tr!("why.page.ask"), why)}
            {error("message-error", run.notice_at(ViewId::Selected))}
            <dl class="fields">{for fields}</dl>
            if !run.selection.commands.is_empty() { {form(run)} }
        </div>
    }
}

/// Says whether the message has arrived, or why it was lost.
fn state(state: MessageState) -> String {
    let (key, at) = match state {
        MessageState::Flying(at) => (key!("message.flying"), at),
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
    tr_with(key, &[("time", &seconds(at)), ("reason", &reason)])
}
