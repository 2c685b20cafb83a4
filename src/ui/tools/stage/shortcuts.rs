//! The stage's keyboard shortcuts, which cycle the selection through messages and links.

use crate::ui::player::Player;
use quorum_base::SharedSort;
use quorum_cluster::Address;
use quorum_sim::FlightId;
use quorum_view::commands::CommandTarget;

/// Returns the in-flight message sent after the selected message, wrapping around to the first.
pub(crate) fn next_message(player: &Player) -> Option<CommandTarget> {
    let now = player.session.now();
    let flights = player.frame().messages_in_flight.iter();
    let sent = flights.filter(|flight| flight.sent <= now);
    let mut ids: Vec<FlightId> = sent.map(|flight| flight.id).collect();
    ids.shared_sort();
    let next = match player.selection().target {
        CommandTarget::Message(selected) => ids.iter().find(|id| **id > selected),
        _ => None,
    };
    next.or(ids.first()).map(|id| CommandTarget::Message(*id))
}

/// Returns the selected member's next link, cycling through its links to other members and then to its clients.
pub(crate) fn next_link(player: &Player) -> Option<CommandTarget> {
    let (frame, source) = (player.frame(), Address::Member(player.selected_member()));
    let members = frame.member_ids.iter().map(|id| Address::Member(*id));
    let clients = frame.clients.iter();
    let clients = clients.filter(|client| client.member == player.selected_member());
    let others: Vec<Address> = members
        .chain(clients.map(|client| Address::Client(client.id)))
        .filter(|other| *other != source)
        .collect();
    let selected = match player.selection().target {
        CommandTarget::Link(from, to) if from == source => {
            others.iter().position(|other| *other == to)
        }
        _ => None,
    };
    let next = selected.map_or(0, |selected| (selected + 1) % others.len());
    Some(CommandTarget::Link(source, *others.get(next)?))
}
