//! The card of the selected member or message, with its state and a few actions. A route decides where the card goes.

mod view;

pub use view::view;

use crate::cluster::Action;
use crate::ui::player::{Chunk, Effect, Player, RefreshFrequency, Tool, ViewId};
use crate::view::commands::CommandTarget;
use crate::view::inspector::cards::{MemberCard, MessageCard};

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
    /// Opens the card of a member or a message, or closes it if it is open. The flag moves the focus into the card.
    Toggle(CommandTarget, bool),
    Close,
    /// Takes an action and closes the card, which would hide the result.
    Act(Box<Action>),
}

#[derive(Default)]
#[non_exhaustive]
pub struct State {
    /// The member or message whose card is open.
    pub target: Option<CommandTarget>,
    member: Option<MemberCard>,
    message: Option<MessageCard>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Explore;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Toggle(target, by_keyboard) if self.target != Some(target) => {
                self.target = player.select(target).then_some(target);
                player.playback.is_playing &= !matches!(target, CommandTarget::Message(_));
                if by_keyboard {
                    player.emit(Effect::Focus(".detail-card"));
                }
                return;
            }
            Message::Act(action) => _ = player.try_action(*action, ViewId::Stage),
            Message::Toggle(..) | Message::Close => {}
        }
        // After a click, the focus is not in the card and stays where it is.
        player.emit(Effect::Focus(match self.target {
            Some(CommandTarget::Member(_)) => ":focus, .member[data-last-selected]",
            _ => ":focus, [data-press=play]",
        }));
        self.close(player);
    }

    fn refresh(&mut self, player: &Player) {
        (self.member, self.message) = match self.target {
            Some(CommandTarget::Member(id)) => (
                player
                    .frame
                    .member(id)
                    .map(|it| MemberCard::new(&player.session, it)),
                None,
            ),
            Some(CommandTarget::Message(id)) => (None, MessageCard::new(&player.session, id)),
            _ => (None, None),
        };
    }

    fn reset(&mut self) {
        self.target = None;
    }
}

impl State {
    pub fn close(&mut self, player: &mut Player) {
        if let Some(CommandTarget::Message(_)) = self.target.take() {
            let member = CommandTarget::Member(player.selected_member);
            player.modify_selection(|selection| selection.target = member);
        }
    }

    /// Closes a message's card once playback resumes or the message is no longer in flight.
    pub fn close_if_outdated(&mut self, player: &mut Player) {
        if let Some(CommandTarget::Message(id)) = self.target
            && (player.playback.is_playing
                || player
                    .session
                    .world()
                    .messages_in_flight()
                    .all(|it| it.0 != id))
        {
            self.close(player);
        }
    }
}
