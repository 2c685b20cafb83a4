//! Partitions and heals the network, for the *Partition* button, the cards and the gestures on the stage.

use super::{Player, ViewId};
use quorum_cluster::{Action, Address, LinkFault, Links};
use quorum_raft::NodeId;
use quorum_view::playground::{ClientSettings, partition_action};
use quorum_view::stage::partition_lines::has_partial_cuts;
use quorum_words::tr;

impl Player {
    pub(crate) fn has_cut_link(&self) -> bool {
        self.frame().faulty_links.iter().any(|link| link.cut)
    }

    /// Heals every cut link. If there is none, cuts off the leader's side, and puts one of `clients` on each side.
    pub(crate) fn partition_or_heal(&mut self, clients: &mut ClientSettings) {
        let heal = self.has_cut_link().then_some(Action::Heal);
        match heal.or_else(|| partition_action(self.session.world(), clients)) {
            Some(action) => _ = self.try_action(action, ViewId::Stage),
            None => self.error = Some((ViewId::Stage, tr!("playground.no-network").to_owned())),
        }
    }

    /// Applies an action. If it only moves a member between sides, individually cut links stay cut.
    pub(crate) fn act_keeping_cut_links(&mut self, action: Action) {
        match action {
            Action::Partition { groups } => self.repartition(groups),
            Action::Heal => self.repartition(Vec::new()),
            action => _ = self.try_action(action, ViewId::Stage),
        }
    }

    /// Cuts and heals links to partition the network into `groups`. Individually cut links stay cut.
    pub(crate) fn repartition(&mut self, groups: Vec<Vec<NodeId>>) {
        if !has_partial_cuts(&self.frame().partition_groups, &self.frame().faulty_links) {
            let action = match groups.len() {
                0 | 1 => Action::Heal,
                _ => Action::Partition { groups },
            };
            self.try_action(action, ViewId::Stage);
            return;
        }
        let (heal, cut) = links_to_heal_and_cut(&groups, self);
        for (fault, links) in [(LinkFault::Mend, heal), (LinkFault::Cut, cut)] {
            if !links.is_empty() {
                self.try_action(fault.action(Links::List(links)), ViewId::Stage);
            }
        }
    }
}

/// A directed link, as `(sender, receiver)`.
type Link = (Address, Address);

/// Returns the links to heal and the links to cut in order to partition the network into `groups`.
fn links_to_heal_and_cut(groups: &[Vec<NodeId>], player: &Player) -> (Vec<Link>, Vec<Link>) {
    let are_separated = |groups: &[Vec<NodeId>], a: NodeId, b: NodeId| {
        let group_of = |id| groups.iter().position(|group| group.contains(id));
        group_of(&a) != group_of(&b)
    };
    let (mut heal, mut cut) = (Vec::new(), Vec::new());
    for &from in player.frame().member_ids.iter() {
        for &to in player.frame().member_ids.iter().filter(|to| **to != from) {
            let link = (Address::Member(from), Address::Member(to));
            let connected = player.session.world().connected(from, to);
            match are_separated(groups, from, to) {
                true if connected => cut.push(link),
                false
                    if !connected && are_separated(&player.frame().partition_groups, from, to) =>
                {
                    heal.push(link)
                }
                _ => {}
            }
        }
    }
    (heal, cut)
}
