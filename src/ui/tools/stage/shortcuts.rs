//! Keyboard shortcuts of the stage: they go from message to message, and from link to link.

use crate::base::SharedSort;
use crate::cluster::Address;
use crate::sim::FlightId;
use crate::ui::player::Player;
use crate::view::commands::CommandTarget;

/// The message under way that was sent after the selected one; after the last one, the first.
pub fn next_message(player: &Player) -> Option<CommandTarget> {
    let now = player.session.now();
    let sent = player
        .frame
        .flights
        .iter()
        .filter(|flight| flight.sent <= now);
    let mut ids: Vec<FlightId> = sent.map(|flight| flight.id).collect();
    ids.shared_sort();
    let next = match player.selection.target {
        CommandTarget::Message(selected) => ids.iter().find(|id| **id > selected),
        _ => None,
    };
    next.or(ids.first()).map(|id| CommandTarget::Message(*id))
}

/// The link of the selected member after the selected one: to the other members, then to its clients.
pub fn next_link(player: &Player) -> Option<CommandTarget> {
    let source = Address::Member(player.selected_member);
    let members = player
        .frame
        .member_ids
        .iter()
        .map(|id| Address::Member(*id));
    let clients = player.frame.clients.iter();
    let clients = clients.filter(|client| client.member == player.selected_member);
    let others: Vec<Address> = members
        .chain(clients.map(|client| Address::Client(client.id)))
        .filter(|other| *other != source)
        .collect();
    let selected = match player.selection.target {
        CommandTarget::Link(from, to) if from == source => {
            others.iter().position(|other| *other == to)
        }
        _ => None,
    };
    let next = selected.map_or(0, |selected| (selected + 1) % others.len());
    others
        .get(next)
        .map(|other| CommandTarget::Link(source, *other))
}
