//! Connects the controls that every screen shares to the tools of the current route.

use super::Page;
use crate::timeline::StepFilter;
use crate::ui::layout;
use crate::ui::player::{
    CardPlacement, Control, Navigation, PauseReason, PlayerMessage, StepMode, ViewId,
};
use crate::ui::tools::{Message, cards, client, stage, timeline};
use crate::view::commands::CommandTarget;

impl Page {
    /// Returns the message that a shared control or a gesture on the stage stands for on this route.
    pub(super) fn resolve_control(&mut self, message: Message) -> Message {
        use cards::Message::{MoveMember, SetSides, Toggle};
        let policy = self.player.policy;
        let has_cards = policy.cards != CardPlacement::None;
        let is_choosing = self.tools.cards.is_choosing_sides();
        match message {
            Message::Navigate(Navigation::Press(control)) => self.control_message(control),
            Message::Timeline(timeline::Message::Step(StepFilter::Step, forward))
                if has_cards && policy.step_mode == StepMode::Sentence =>
            {
                self.control_message(Control::Step(forward))
            }
            // A lecturer moves through a run from the Raft paper with the arrow keys or a clicker.
            Message::Timeline(
                timeline::Message::Step(StepFilter::Step, forward)
                | timeline::Message::SeekByTenthOfWindow(forward),
            ) if has_cards && self.player.session.world().uses_paper_preset() => {
                self.control_message(Control::Step(forward))
            }
            // An explanation would suspend the step, and a card would hide the client.
            Message::ScenarioBar(_) => {
                self.layout.close(ViewId::Why);
                self.close_card();
                message
            }
            _ if !has_cards => message,
            Message::Navigate(Navigation::ChooseSides) => {
                // The members must be in view, and on a phone the card needs the inspector's place.
                self.layout.sheet_area = None;
                if self.layout.stage_view != ViewId::Logs {
                    self.layout.stage_view = ViewId::Stage;
                }
                Toggle(CommandTarget::Network, true).into()
            }
            Message::Navigate(Navigation::Select(target, by_keyboard)) => match target {
                CommandTarget::Network => message,
                CommandTarget::Member(member) if is_choosing => MoveMember(member, None).into(),
                // A click that misses a member must not discard the sides.
                _ if is_choosing => stage::Message::ClickBackground.into(),
                CommandTarget::Link(..) if !policy.has_inspector_commands => {
                    self.resolve_control(stage::Message::ClickBackground.into())
                }
                _ if self.has_card(target) => {
                    self.show_in_inspector(target);
                    Toggle(target, by_keyboard).into()
                }
                _ => message,
            },
            Message::Stage(stage::Message::Split(a, b)) if is_choosing => {
                SetSides(vec![a, b]).into()
            }
            Message::Stage(stage::Message::MoveMember { member, peer }) if is_choosing => {
                MoveMember(member, Some(peer)).into()
            }
            Message::Stage(stage::Message::ClickBackground) if !is_choosing => {
                self.close_message().unwrap_or(message)
            }
            Message::Layout(layout::Message::Escape) if self.layout.overlay.is_none() => {
                self.close_message().unwrap_or(message)
            }
            _ => message,
        }
    }

    fn control_message(&mut self, control: Control) -> Message {
        if control == Control::PlayOrPause
            && self.player.playback.is_paused_for(PauseReason::Explanation)
        {
            self.layout.close(ViewId::Why);
            self.drop_deferred_messages();
            return PlayerMessage::Play.into();
        }
        let policy = self.player.policy;
        match control {
            Control::PlayOrPause => timeline::Message::TogglePlay.into(),
            Control::Step(forward) if policy.step_mode == StepMode::Selectable => {
                timeline::Message::StepWithCurrentFilter(forward).into()
            }
            Control::Step(forward) => timeline::Message::StepSentence(forward).into(),
            Control::PartitionOrHeal if self.player.has_cut_link() => {
                self.close_card();
                cards::Message::PartitionOrHeal.into()
            }
            // The preset partition would solve some puzzles, so the student chooses the sides.
            Control::PartitionOrHeal
                if self.tools.lesson.is_solving_puzzle()
                    && !self.tools.cards.is_choosing_sides() =>
            {
                self.resolve_control(Navigation::ChooseSides.into())
            }
            Control::PartitionOrHeal => cards::Message::PartitionOrHeal.into(),
            Control::Send(client, command) => {
                // The docked card would hide the response.
                if matches!(policy.cards, CardPlacement::OverClient { .. })
                    && self.has_docked_card()
                    && !self.tools.cards.is_choosing_sides()
                {
                    self.close_card();
                }
                client::Message::Send(client, command).into()
            }
        }
    }

    /// Returns the message that closes a client's open menu, or else the open card.
    fn close_message(&self) -> Option<Message> {
        let tools = &self.tools;
        match tools.client.open_menu {
            Some(client) => Some(client::Message::ToggleMenu(client).into()),
            None => tools.cards.target().map(|_| cards::Message::Close.into()),
        }
    }
}
