//! Cuts, heals and degrades network links, as the user requests by drawing on the diagram or in the partition panel.

use crate::cluster::{Action, ActionError, Address, LinkFault, Links};
use crate::raft::NodeId;
use crate::ui::player::{Player, ViewId};
use crate::view::commands::{Direction, Parameter};
use crate::view::stage::{CutDraft, partition_lines};

/// Partitions the network into `groups`. On failure, shows an error in the partition panel and returns `false`.
pub fn apply_partition(groups: Vec<Vec<NodeId>>, player: &mut Player) -> bool {
    if groups.len() < 2 {
        player.set_error(&ActionError::OneSided, ViewId::Cut);
        return false;
    }
    player.try_action(Action::Partition { groups }, ViewId::Cut)
}

/// A fault that the partition panel applies to all links between groups of members.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GroupLinkFault {
    /// All messages are dropped.
    Cut,
    /// Messages are delayed.
    Slow,
    /// Some messages are dropped at random.
    Lossy,
}

/// Applies `fault` to the links between the groups of members in `draft`, as one undoable action. Returns `false` on
/// failure.
pub fn apply_link_fault(
    draft: &CutDraft,
    direction: Direction,
    fault: GroupLinkFault,
    player: &mut Player,
) -> bool {
    let links = draft.links_to_cut(direction);
    if links.is_empty() {
        player.set_error(&ActionError::OneSided, ViewId::Cut);
        return false;
    }
    let default = |parameter: Parameter| parameter.knob().usual.unsigned_abs();
    let network = player.session.options().network;
    let fault = match fault {
        GroupLinkFault::Cut => LinkFault::Cut,
        GroupLinkFault::Slow => LinkFault::Delay(
            network.latency_us + default(Parameter::Latency),
            network.jitter_us,
        ),
        GroupLinkFault::Lossy => LinkFault::Lose(default(Parameter::Loss) as u32),
    };
    player.try_action(fault.action(Links::List(links)), ViewId::Cut)
}

/// Cuts the links between `members` and all other members, keeping any existing cuts.
pub fn isolate_members(members: &[NodeId], player: &mut Player) {
    let frame = &player.frame;
    let has_others = frame.member_ids.iter().any(|id| !members.contains(id));
    if members.is_empty() || !has_others {
        return player.set_error(&ActionError::OneSided, ViewId::Stage);
    }
    let groups = partition_lines::split_off_members(&frame.partition_sides, members);
    let is_new = groups.len() > frame.partition_sides.len();
    if !is_new && !partition_lines::has_partial_cuts(&frame.partition_groups, &frame.faulty_links) {
        return player.set_error(&ActionError::AlreadyCut, ViewId::Stage);
    }
    repartition(groups, player);
}

/// Replaces any partition with one between two sides.
pub fn split(larger: Vec<NodeId>, smaller: Vec<NodeId>, player: &mut Player) {
    if smaller.is_empty() {
        return player.set_error(&ActionError::OneSided, ViewId::Stage);
    }
    repartition(vec![larger, smaller], player);
}

/// Updates the partition after the user drags a partition line. The line enclosed the members in `around`, and now
/// encloses those in `to`. If `to` is empty, the line is removed and its links are healed.
pub fn move_partition_line(around: &[NodeId], to: &[NodeId], player: &mut Player) {
    repartition(
        partition_lines::groups_after_drag(&player.frame.partition_sides, around, to),
        player,
    );
}

/// Cuts and heals links to partition the network into `groups`. Individually cut links stay cut.
fn repartition(groups: Vec<Vec<NodeId>>, player: &mut Player) {
    if !partition_lines::has_partial_cuts(
        &player.frame.partition_groups,
        &player.frame.faulty_links,
    ) {
        let action = match groups.len() {
            0 | 1 => Action::Heal,
            _ => Action::Partition { groups },
        };
        player.try_action(action, ViewId::Stage);
        return;
    }
    let (heal, cut) = links_to_heal_and_cut(&groups, player);
    for (fault, links) in [(LinkFault::Mend, heal), (LinkFault::Cut, cut)] {
        if !links.is_empty() {
            player.try_action(fault.action(Links::List(links)), ViewId::Stage);
        }
    }
}

/// A directed link, as `(sender, receiver)`.
type Link = (Address, Address);

/// Returns the links to heal and the links to cut in order to partition the network into `groups`.
fn links_to_heal_and_cut(groups: &[Vec<NodeId>], player: &Player) -> (Vec<Link>, Vec<Link>) {
    let apart = |groups: &[Vec<NodeId>], a: NodeId, b: NodeId| {
        let group_of = |id| groups.iter().position(|group| group.contains(id));
        group_of(&a) != group_of(&b)
    };
    let (mut heal, mut cut) = (Vec::new(), Vec::new());
    for &from in player.frame.member_ids.iter() {
        for &to in player.frame.member_ids.iter().filter(|to| **to != from) {
            let link = (Address::Member(from), Address::Member(to));
            let connected = player.session.world().connected(from, to);
            match apart(groups, from, to) {
                true if connected => cut.push(link),
                false if !connected && apart(&player.frame.partition_groups, from, to) => {
                    heal.push(link)
                }
                _ => {}
            }
        }
    }
    (heal, cut)
}
