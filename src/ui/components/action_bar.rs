//! The inspector's action bar: command buttons for the selected member, link, message, client or network.

use super::{on_click, segment_button};
use crate::ui::player::{PlayerMessage, Selection, ViewId};
use quorum_cluster::Address;
use quorum_view::commands::{CommandTarget, CommandView, Direction, Section};
use quorum_view::{Names, client_name};
use quorum_words::tr;
use yew::prelude::*;

/// Returns the displayed name of a command's target.
pub(crate) fn target_name(target: CommandTarget, names: &Names) -> String {
    match target {
        CommandTarget::Network => tr!("network.title").to_owned(),
        CommandTarget::Member(id) => names.member(id),
        CommandTarget::Link(from, to) => {
            let (from, to) = (names.address_name(from), names.address_name(to));
            tr!("link.name", from = from, to = to)
        }
        CommandTarget::Message(_) => tr!("message.title").to_owned(),
        CommandTarget::Client(id) => client_name(id),
    }
}

/// Renders a command's button. If the command is unavailable, the tooltip gives the reason, and a click shows the
/// reason in `origin`, the UI panel that contains the button.
pub(crate) fn command_button(selection: &Selection, view: &CommandView, origin: ViewId) -> Html {
    let onclick = on_click(PlayerMessage::RunCommand(view.command, origin));
    // A command and its inverse share a Yew key, so the button keeps the focus when it toggles.
    let key = view.command.undone_command().unwrap_or(view.command) as u64;
    html! {
        <button {key} type="button" class="btn" aria-disabled={view.disabled_reason.is_some().to_string()}
            title={view.disabled_reason.clone()} {onclick}>{selection.command_button_label(view)}</button>
    }
}

/// Returns whether a command is one of the frequently used ones that the action bar shows.
pub(crate) fn is_action_bar_command(view: &CommandView) -> bool {
    view.command.section() == Section::Main
}

/// Renders buttons for the main commands on the selected item. For a network link, adds a control that chooses which
/// direction of the link the commands affect.
pub(crate) fn view_action_bar(selection: &Selection, names: &Names, origin: ViewId) -> Html {
    let commands = selection.commands.iter();
    let buttons: Html = commands
        .filter(|view| is_action_bar_command(view))
        .map(|view| command_button(selection, view, origin))
        .collect();
    let name = target_name(selection.target, names);
    html! {
        <div class="row actions" role="group" aria-label={tr!("command.actions", target = name)}>
            if let CommandTarget::Link(from, to) = selection.target { {direction_picker(selection.direction, from, to)} }
            {buttons}
        </div>
    }
}

/// Renders the choice of the direction in which commands affect a link.
pub(crate) fn direction_picker(selected: Direction, from: Address, to: Address) -> Html {
    let arrow = |from: Address, to: Address| {
        format!(
            "{} → {}",
            short_address_label(from),
            short_address_label(to)
        )
    };
    let choices = [
        (Direction::Both, tr!("way.both").to_owned()),
        (Direction::Forward, arrow(from, to)),
        (Direction::Reverse, arrow(to, from)),
    ];
    let buttons = choices.into_iter().map(|(direction, text)| {
        segment_button(
            text,
            direction == selected,
            PlayerMessage::SetLinkDirection(direction),
        )
    });
    html! { <div class="segments" role="group" aria-label={tr!("way.title")}>{for buttons}</div> }
}

fn short_address_label(address: Address) -> String {
    match address {
        Address::Member(id) => id.to_string(),
        Address::Client(id) => char::from(b'A' + id.0).to_string(),
    }
}
