//! Formats sets of links and the groups of a partition.

use super::literals::client_letter;
use quorum_cluster::{Address, Links, Member, World};
use quorum_raft::NodeId;

/// Returns expressions such as `a <-> b c` that together cover `links`.
pub(super) fn link_expressions(world: &World, links: &Links) -> Option<Vec<String>> {
    let name = |id: &NodeId| world.display_name(*id);
    Some(vec![match links {
        Links::BetweenMembers => "all <-> all".to_owned(),
        Links::Of(id) => name(id) + " <-> all",
        Links::From(id) => name(id) + " -> all",
        Links::To(id) => format!("all -> {}", name(id)),
        Links::List(list) => return list_expressions(world, list.clone()),
    }])
}

fn list_expressions(world: &World, mut rest: Vec<(Address, Address)>) -> Option<Vec<String>> {
    let is_member = |address: Address| matches!(address, Address::Member(_));
    let count = world.members().count();
    if count > 2
        && rest.len() == count * (count - 1)
        && rest.iter().all(|it| is_member(it.0) && is_member(it.1))
    {
        return link_expressions(world, &Links::BetweenMembers);
    }
    let mut expressions = Vec::new();
    while let Some(&(from, first)) = rest.first() {
        let is_two_way = rest.contains(&(first, from));
        let mut expression = side(world, from)? + if is_two_way { " <->" } else { " ->" };
        for (sender, to) in rest.clone() {
            // One side of an arrow is either a single client or a list of members.
            let fits = to == first || is_member(first) && is_member(to);
            if sender == from && fits && (!is_two_way || rest.contains(&(to, from))) {
                expression = expression + " " + &side(world, to)?;
                rest.retain(|it| *it != (from, to) && !(is_two_way && *it == (to, from)));
            }
        }
        expressions.push(expression);
    }
    Some(expressions)
}

fn side(world: &World, address: Address) -> Option<String> {
    Some(match address {
        Address::Member(id) => world.display_name(id),
        Address::Client(client) => format!("client {}", client_letter(client)?),
    })
}

/// Returns the statement for a partition. Its largest group is `others`.
pub(super) fn partition_statement(world: &World, groups: &[Vec<NodeId>]) -> String {
    let mut sides = vec![Vec::new(); groups.len() + 1];
    for id in world.members().map(Member::id) {
        let group = groups.iter().position(|it| it.contains(&id));
        sides[group.unwrap_or(groups.len())].push(world.display_name(id));
    }
    sides.retain(|it| !it.is_empty());
    if sides.len() < 2 {
        return "mend all <-> all".to_owned();
    }
    let largest = (0..sides.len()).max_by_key(|it| sides[*it].len());
    sides.remove(largest.unwrap_or(0));
    let listed = sides.iter().map(|it| it.join(" ") + " | ");
    format!("partition {}others", listed.collect::<String>())
}
