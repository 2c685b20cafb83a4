//! The inspector page for the network. It has commands that affect all links, a list of faulty links, and a list of
//! temporary and scheduled faults.

use super::fault_form::view_form;
use super::faults::view_faults;
use super::{Message, topology};
use crate::ui::components::{button, error_alert, member_select, target_name, view_action_bar};
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_cluster::Address;
use quorum_view::commands::CommandTarget;
use quorum_words::{key, tr};
use yew::prelude::*;

const MAX_LISTED_LINKS: usize = 40;

/// Renders the network page, starting with the members' regions and zones.
pub(crate) fn view(topology: &topology::State, player: &Player) -> Html {
    let (frame, names) = (player.side_panel_frame(), &player.side_panel_frame().names);
    let links = frame
        .faulty_links
        .iter()
        .take(MAX_LISTED_LINKS)
        .map(|link| {
            let (from, to) = (link.from, link.to);
            let ends = format!("{} → {}", names.address_name(from), names.address_name(to));
            let select = Navigation::Select(CommandTarget::Link(from, to), true);
            html! { <li>{button("btn ghost", format!("{ends}: {}", link.label), select)}</li> }
        });
    html! {
        <>
            {topology.view(player)}
            <div class="sect" data-testid="network">
                <b class="title">{target_name(CommandTarget::Network, names)}</b>
                {view_action_bar(player.selection(), names, ViewId::Selected)}
                {error_alert("network-error", player.error_for_view(ViewId::Selected))}
                {view_form(player)}
                <div class="row choose">
                    {button("btn", tr!("cut.open"), Navigation::ChooseSides)}
                    {button("btn", tr!("client.new"), Message::SelectUnusedClient)}
                </div>
            </div>
            <div class="sect">
                <h2>{tr!("network.links")}</h2>
                if frame.faulty_links.is_empty() { <p class="faint">{tr!("network.no-links")}</p> }
                <ul class="plain">{for links}</ul>
                if frame.member_ids.len() > 1 { {view_link_picker(player)} }
            </div>
            {view_faults(frame)}
        </>
    }
}

/// Renders two member dropdowns and a button that selects the link between the chosen members.
fn view_link_picker(player: &Player) -> Html {
    let ((from, to), frame) = (
        player.selection().link_form_members,
        player.side_panel_frame(),
    );
    let members = (&frame.member_ids[..], &*frame.names);
    let link = CommandTarget::Link(Address::Member(from), Address::Member(to));
    html! {
        <div class="row choose">
            {member_select("link-from", key!("network.from"), members, from, move |from| Message::SetLinkEnds(from, to))}
            {member_select("link-to", key!("network.to"), members, to, move |to| Message::SetLinkEnds(from, to))}
            {button("btn", tr!("network.open"), Navigation::Select(link, true))}
        </div>
    }
}
