//! The card of the selected member, message, link or client, with its state and a few actions. The network's card
//! prepares a partition. A route decides where the card goes.

mod partition;
mod view;

pub(crate) use view::{view, view_just_delivered};

use crate::ui::player::{
    Chunk, Effect, Permission, Player, PlayerMessage, RefreshFrequency, Tool, ViewId,
};
use partition::PartitionDraft;
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_sim::FlightId;
use quorum_timeline::Position;
use quorum_view::commands::{Command, CommandTarget};
use quorum_view::inspector::cards::{MemberCard, MessageCard};
use quorum_view::playground::ClientSettings;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Opens a card, or closes it if it is open. The flag moves the focus into the card.
    Toggle(CommandTarget, bool),
    Close,
    /// Takes an action and closes the card, which would hide the result.
    Act(Box<Action>),
    /// Runs a command on the selection and closes the card.
    Run(Command),
    /// Applies the partition that is being prepared. Without one, partitions or heals the network at once.
    PartitionOrHeal,
    /// Moves a member of the prepared partition to the side of a peer, or else to the next side.
    MoveMember(NodeId, Option<NodeId>),
    SetSides(Vec<Vec<NodeId>>),
    /// Chooses the fault between the sides, by its position in the menu.
    SetFault(usize),
}

/// The open card. A view model is `None` if its subject doesn't exist at the playhead.
#[derive(Default)]
enum Card {
    #[default]
    Closed,
    Member(NodeId, Option<MemberCard>),
    Message {
        id: FlightId,
        opened_at: Position,
        content: Option<MessageCard>,
    },
    /// The network's card.
    Sides(PartitionDraft),
    /// The card of a link or a client, which has only the selection's commands.
    Commands(CommandTarget),
}

#[derive(Default)]
pub(crate) struct State {
    card: Card,
    /// The message that the paused *Logs* view explains while no card is open.
    just_delivered: Option<MessageCard>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Toggle(target, by_keyboard) if self.target() != Some(target) => {
                return self.open(target, by_keyboard, player);
            }
            Message::MoveMember(..) | Message::SetSides(_) | Message::SetFault(_) => {
                player.error = None;
                if let Card::Sides(draft) = &mut self.card {
                    draft.edit(message);
                }
                return;
            }
            Message::PartitionOrHeal if self.is_choosing_sides() => {
                if let Card::Sides(draft) = &mut self.card
                    && !draft.apply(player)
                {
                    return;
                }
            }
            Message::PartitionOrHeal => {
                player.partition_or_heal(&mut ClientSettings::from_session(&player.session))
            }
            Message::Act(action) => player.act_keeping_cut_links(*action),
            Message::Run(command) => {
                player.handle_message(PlayerMessage::RunCommand(command, ViewId::Stage))
            }
            Message::Toggle(..) | Message::Close => player.error = None,
        }
        // After a click, the focus is not in the card and stays where it is.
        player.emit(Effect::Focus(match self.target() {
            Some(CommandTarget::Network) | None => ":focus, [data-press=network]",
            Some(CommandTarget::Message(_)) => ":focus, [data-press=play]",
            _ => ":focus, .worker[aria-pressed=true], .member[data-last-selected]",
        }));
        self.close(player);
    }

    fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.just_delivered = None;
        match &mut self.card {
            Card::Member(id, content) => {
                *content = player
                    .frame()
                    .member(*id)
                    .map(|it| MemberCard::new(session, it))
            }
            Card::Message { id, content, .. } => *content = MessageCard::new(session, *id),
            Card::Sides(draft) if !draft.sides.has_same_members(&player.frame().member_ids) => {
                *draft = PartitionDraft::new(player)
            }
            Card::Closed
                if player.open_views.contains(&ViewId::Logs) && !player.playback.is_playing =>
            {
                self.just_delivered = MessageCard::just_delivered(session)
            }
            _ => {}
        }
    }

    fn reset(&mut self) {
        self.card = Card::Closed;
    }
}

impl State {
    /// Returns the subject of the open card.
    pub(crate) fn target(&self) -> Option<CommandTarget> {
        Some(match self.card {
            Card::Closed => return None,
            Card::Member(id, _) => CommandTarget::Member(id),
            Card::Message { id, .. } => CommandTarget::Message(id),
            Card::Sides(_) => CommandTarget::Network,
            Card::Commands(target) => target,
        })
    }

    /// Returns whether the network's card is open, so that a click on a member moves it to another side.
    pub(crate) fn is_choosing_sides(&self) -> bool {
        matches!(self.card, Card::Sides(_))
    }

    /// Returns whether the card lists a receiver's checks, which make it too tall for the stage.
    pub(crate) fn has_checks(&self) -> bool {
        matches!(&self.card, Card::Message { content: Some(it), .. } if it.checks.is_some())
    }

    /// Returns the sides of the partition that is being prepared, if any.
    pub(crate) fn draft_sides(&self) -> Option<Vec<Vec<NodeId>>> {
        match &self.card {
            Card::Sides(draft) => Some(draft.sides.sides()),
            _ => None,
        }
    }

    fn open(&mut self, target: CommandTarget, by_keyboard: bool, player: &mut Player) {
        let is_valid = if target == CommandTarget::Network {
            player.permits(Permission::Partition) && player.frame().member_ids.len() > 1
        } else {
            player.select(target)
        };
        self.card = match target {
            _ if !is_valid => Card::Closed,
            CommandTarget::Member(id) => Card::Member(id, None),
            CommandTarget::Message(id) => Card::Message {
                id,
                opened_at: player.session.position(),
                content: None,
            },
            CommandTarget::Network => Card::Sides(PartitionDraft::new(player)),
            CommandTarget::Link(..) | CommandTarget::Client(_) => Card::Commands(target),
        };
        player.playback.is_playing &= !matches!(target, CommandTarget::Message(_));
        if by_keyboard {
            player.emit(Effect::Focus(".detail-card, .inspector-body .btn"));
        }
    }

    pub(crate) fn close(&mut self, player: &mut Player) {
        // Otherwise the message stays selected, so that the inspector can show what became of it.
        if matches!(std::mem::take(&mut self.card), Card::Message { .. })
            && !player.policy.has_inspector_commands
        {
            let member = CommandTarget::Member(player.selected_member());
            player.modify_selection(|selection| selection.target = member);
        }
    }

    /// Closes a message's card once playback resumes or moves to where the message is not in flight.
    pub(crate) fn close_if_outdated(&mut self, player: &mut Player) {
        if let Card::Message { id, opened_at, .. } = self.card
            && (player.playback.is_playing
                || opened_at != player.session.position()
                    && player
                        .session
                        .world()
                        .messages_in_flight()
                        .all(|it| it.0 != id))
        {
            self.close(player);
        }
    }
}
