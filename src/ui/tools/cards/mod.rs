//! The card of the selected member, message, link or client, with its state and a few actions. The network's card
//! prepares a partition. A route decides where the card goes.

mod partition;
mod view;

pub use view::{view, view_just_delivered};

use crate::cluster::Action;
use crate::raft::NodeId;
use crate::timeline::Position;
use crate::ui::player::{
    Chunk, Effect, Permission, Player, PlayerMessage, RefreshFrequency, Tool, ViewId,
};
use crate::view::commands::{Command, CommandTarget};
use crate::view::inspector::cards::{MemberCard, MessageCard};
use crate::view::playground::ClientSettings;
use partition::PartitionDraft;

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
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

#[derive(Default)]
#[non_exhaustive]
pub struct State {
    /// The subject of the open card.
    pub target: Option<CommandTarget>,
    member: Option<MemberCard>,
    message: Option<MessageCard>,
    /// The position at which the card was opened.
    opened_at: Option<Position>,
    draft: PartitionDraft,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Toggle(target, by_keyboard) if self.target != Some(target) => {
                return self.open(target, by_keyboard, player);
            }
            Message::MoveMember(..) | Message::SetSides(_) | Message::SetFault(_) => {
                player.error = None;
                return self.draft.edit(message);
            }
            Message::PartitionOrHeal if self.is_choosing_sides() => {
                if !self.draft.apply(player) {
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
        player.emit(Effect::Focus(match self.target {
            Some(CommandTarget::Network) | None => ":focus, [data-press=network]",
            Some(CommandTarget::Message(_)) => ":focus, [data-press=play]",
            _ => ":focus, .worker[aria-pressed=true], .member[data-last-selected]",
        }));
        self.close(player);
    }

    fn refresh(&mut self, player: &Player) {
        (self.member, self.message) = (None, None);
        match self.target {
            Some(CommandTarget::Member(id)) => {
                self.member = player
                    .frame
                    .member(id)
                    .map(|it| MemberCard::new(&player.session, it))
            }
            Some(CommandTarget::Message(id)) => {
                self.message = MessageCard::new(&player.session, id)
            }
            Some(CommandTarget::Network)
                if !self.draft.sides.has_same_members(&player.frame.member_ids) =>
            {
                self.draft = PartitionDraft::new(player)
            }
            None if player.open_views.contains(&ViewId::Logs) && !player.playback.is_playing => {
                self.message = MessageCard::just_delivered(&player.session)
            }
            _ => {}
        }
    }

    fn reset(&mut self) {
        self.target = None;
    }
}

impl State {
    /// Returns whether the network's card is open, so that a click on a member moves it to another side.
    pub fn is_choosing_sides(&self) -> bool {
        self.target == Some(CommandTarget::Network)
    }

    /// Returns whether the card lists a receiver's checks, which make it too tall for the stage.
    pub fn has_checks(&self) -> bool {
        self.message.as_ref().is_some_and(|it| it.checks.is_some())
    }

    /// Returns the sides of the partition that is being prepared, if any.
    pub fn draft_sides(&self) -> Option<Vec<Vec<NodeId>>> {
        self.is_choosing_sides().then(|| self.draft.sides.sides())
    }

    fn open(&mut self, target: CommandTarget, by_keyboard: bool, player: &mut Player) {
        let is_valid = if target == CommandTarget::Network {
            self.draft = PartitionDraft::new(player);
            player.permits(Permission::Partition) && player.frame.member_ids.len() > 1
        } else {
            player.select(target)
        };
        (self.target, self.opened_at) =
            (is_valid.then_some(target), Some(player.session.position()));
        player.playback.is_playing &= !matches!(target, CommandTarget::Message(_));
        if by_keyboard {
            player.emit(Effect::Focus(".detail-card, .inspector-body .btn"));
        }
    }

    pub fn close(&mut self, player: &mut Player) {
        // Elsewhere the message stays selected, so that the inspector can show what became of it.
        if matches!(self.target.take(), Some(CommandTarget::Message(_))) && player.is_playground {
            let member = CommandTarget::Member(player.selected_member);
            player.modify_selection(|selection| selection.target = member);
        }
    }

    /// Closes a message's card once playback resumes or moves to where the message is not in flight.
    pub fn close_if_outdated(&mut self, player: &mut Player) {
        if let Some(CommandTarget::Message(id)) = self.target
            && (player.playback.is_playing
                || self.opened_at != Some(player.session.position())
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
