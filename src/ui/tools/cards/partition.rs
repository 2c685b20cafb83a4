//! The network's card. The user chooses any sides on the stage, and then applies them as one action.

use super::Message;
use crate::ui::components::{button, dropdown};
use crate::ui::player::{Permission, Player, ViewId};
use quorum_cluster::{Action, LinkFault, Links};
use quorum_raft::NodeId;
use quorum_view::commands::{Direction, Parameter};
use quorum_view::stage::SideAssignment;
use quorum_words::{Key, key, tr, tr_with};
use yew::prelude::*;

/// A fault on all links between the sides.
#[derive(Clone, Copy)]
enum Fault {
    /// The direction is relative to the first side.
    Cut(Direction),
    Slow,
    Lossy,
}

const FAULTS: [(Fault, Key); 5] = [
    (Fault::Cut(Direction::Both), key!("cut.both")),
    (Fault::Cut(Direction::Forward), key!("cut.from")),
    (Fault::Cut(Direction::Reverse), key!("cut.to")),
    (Fault::Slow, key!("command.slow")),
    (Fault::Lossy, key!("cut.lossy")),
];

#[derive(Default)]
pub(super) struct PartitionDraft {
    pub sides: SideAssignment,
    /// An index into `FAULTS`.
    fault_index: usize,
}

impl PartitionDraft {
    /// Starts from the network as it is. A suggested partition could solve a puzzle.
    pub(crate) fn new(player: &Player) -> PartitionDraft {
        let frame = player.frame();
        let learners: Vec<NodeId> = frame
            .members
            .iter()
            .filter(|it| it.learner)
            .map(|it| it.id)
            .collect();
        let mut sides = SideAssignment::initial(&frame.member_ids, &learners, &[]);
        sides.set_sides(&frame.partition_sides);
        PartitionDraft {
            sides,
            fault_index: 0,
        }
    }

    pub(crate) fn edit(&mut self, message: Message) {
        match message {
            Message::MoveMember(member, peer) => self.sides.move_member(member, peer),
            Message::SetSides(sides) => self.sides.set_sides(&sides),
            Message::SetFault(index) => self.fault_index = index.min(FAULTS.len() - 1),
            _ => {}
        }
    }

    /// Applies the fault. On failure, shows an error and returns `false`.
    pub(crate) fn apply(&self, player: &mut Player) -> bool {
        let groups = self.sides.sides();
        if groups.len() < 2 {
            player.error = Some((ViewId::Stage, tr!("cut.one-side").to_owned()));
            return false;
        }
        let default = |parameter: Parameter| parameter.spec().default.unsigned_abs();
        let network = player.session.options().network;
        let links = |direction| Links::List(self.sides.links_to_cut(direction));
        let slow = LinkFault::Delay(
            network.latency_us + default(Parameter::Latency),
            network.jitter_us,
        );
        let action = match FAULTS[self.fault_index].0 {
            Fault::Cut(Direction::Both) => Action::Partition { groups },
            Fault::Cut(direction) => LinkFault::Cut.action(links(direction)),
            Fault::Slow => slow.action(links(Direction::Both)),
            Fault::Lossy => {
                LinkFault::Lose(default(Parameter::Loss) as u32).action(links(Direction::Both))
            }
        };
        player.try_action(action, ViewId::Stage)
    }

    /// Renders the menu of faults and the button that applies the chosen one.
    pub(crate) fn view_actions(&self, player: &Player) -> Html {
        let first = self
            .sides
            .sides()
            .first()
            .map(|side| player.frame().names.member(side[0]));
        let first = first.unwrap_or_default();
        let offered = FAULTS
            .iter()
            .filter(|it| matches!(it.0, Fault::Cut(_)) || player.permits(Permission::OtherFaults));
        let choices = offered.enumerate().map(|(index, it)| {
            (
                tr_with(it.1, &[("member", &first)]),
                index == self.fault_index,
            )
        });
        let sizes: Vec<String> = self
            .sides
            .voter_counts()
            .iter()
            .map(usize::to_string)
            .collect();
        let sizes = if sizes.len() > 1 {
            sizes.join(" | ")
        } else {
            String::new()
        };
        html! {
            <>
                {dropdown(tr!("cut.fault"), choices, Message::SetFault)}
                {button("btn primary", format!("{} {sizes}", tr!("cut.apply")), Message::PartitionOrHeal)}
            </>
        }
    }
}
