//! Connects the controls that every screen shares to the tools of the current route, and places the open card.

use super::{Page, chunks};
use crate::timeline::StepFilter;
use crate::ui::browser::media_matches;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{
    CardPlacement, Control, Navigation, PauseReason, PlayerMessage, StepMode, ViewId,
};
use crate::ui::tools::{Message, cards, client, stage, timeline};
use crate::view::commands::CommandTarget;
use crate::words::tr;
use yew::prelude::*;

/// Media query for windows whose stage has no room for a card.
const SMALL_STAGE_QUERY: &str = "(width < 75em), (height < 36em)";
/// Like [`SMALL_STAGE_QUERY`], for a stage with no panel beside it.
const SMALL_WINDOW_QUERY: &str = "(width < 40em), (height < 26em)";

impl Page {
    /// Returns whether the route has an inspector for the selection.
    pub(super) fn has_inspector(&self) -> bool {
        self.player.policy.cards == CardPlacement::StageOrInspector
    }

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

    /// Returns whether selecting `target` opens a card. An open inspector shows the same, and more.
    fn has_card(&self, target: CommandTarget) -> bool {
        let world = self.player.session.world();
        let has_actions = match target {
            CommandTarget::Client(id) if id.is_kubernetes_client() => target.is_worker_node(),
            CommandTarget::Client(id) => world.has_process(id) || world.workload_of(id).is_some(),
            CommandTarget::Message(id) => {
                self.shows_logs_view() || world.messages_in_flight().any(|it| it.0 == id)
            }
            _ => true,
        };
        let shows_inspector = if media_matches("(width < 75em)") {
            self.layout.sheet_area == Some(layout::PageArea::Inspector)
        } else {
            self.layout.inspector_open
        };
        has_actions && !(self.has_inspector() && shows_inspector)
    }

    /// Returns whether the open card is beside or below the stage, and not on it.
    pub(super) fn has_docked_card(&self) -> bool {
        let placement = self.player.policy.cards;
        self.tools.cards.target().is_some_and(|target| {
            target == CommandTarget::Network
                || self.player.kubernetes().is_some()
                || self.layout.stage_view != ViewId::Stage
                || self.shows_logs_view()
                || self.tools.cards.has_checks()
                || placement == CardPlacement::OverClient { always: true }
                || media_matches(if placement == CardPlacement::OnStage {
                    SMALL_WINDOW_QUERY
                } else {
                    SMALL_STAGE_QUERY
                })
        })
    }

    pub(super) fn card_for_stage(&self) -> Option<stage::OpenCard> {
        Some(stage::OpenCard {
            target: self.tools.cards.target()?,
            content: (!self.has_docked_card())
                .then(|| chunks::controls::view_card(self))
                .flatten(),
            draft_sides: self.tools.cards.draft_sides(),
        })
    }

    pub(super) fn view_docked_card(&self) -> Option<Html> {
        self.has_docked_card()
            .then(|| chunks::controls::view_card(self))?
    }

    /// Renders the open card with this route's additions.
    pub(super) fn view_card(&self) -> Option<Html> {
        let lesson = &self.tools.lesson;
        let more = html! {
            <>
                // The playback bar offers only *Heal* now.
                if lesson.is_solving_puzzle() && self.player.has_cut_link() { {button("btn", tr!("cut.open"), Navigation::ChooseSides)} }
                // A task may need a fault that only the inspector has.
                if self.has_inspector() || lesson.guide().is_some_and(|it| it.task().is_some()) {
                    {button("btn", tr!("command.more"), Navigation::OpenView(ViewId::Selected))}
                }
            </>
        };
        cards::view(&self.tools.cards, &self.player, more)
    }
}
