//! The inspector page for a network link: its state in each direction, and the faults that can be injected.

use super::fault_form::view_form;
use crate::ui::components::{error_alert, target_name, view_action_bar};
use crate::ui::player::{Player, ViewId};
use quorum_cluster::Address;
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(from: Address, to: Address, player: &Player) -> Html {
    html! {
        <div class="sect" data-testid="link">
            <b class="title">{target_name(CommandTarget::Link(from, to), &player.side_panel_frame().names)}</b>
            {view_action_bar(player.selection(), &player.side_panel_frame().names, ViewId::Selected)}
            {error_alert("link-error", player.error_for_view(ViewId::Selected))}
            <dl class="ends">{view_direction(from, to, player)}{view_direction(to, from, player)}</dl>
            {view_form(player)}
        </div>
    }
}

/// Renders the state of one direction of a network link. `from` is the sender and `to` the recipient.
fn view_direction(from: Address, to: Address, player: &Player) -> Html {
    let mut links = player.side_panel_frame().faulty_links.iter();
    let state = match links.find(|link| (link.from, link.to) == (from, to)) {
        Some(link) => link.label.clone(),
        None => tr!("link.well").to_owned(),
    };
    let names = &player.side_panel_frame().names;
    let name = format!("{} → {}", names.address_name(from), names.address_name(to));
    html! { <><dt>{name}</dt><dd>{state}</dd></> }
}
