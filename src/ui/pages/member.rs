//! The member view (*Be this member*): a route that shows only what the selected member knows about the cluster.

use super::{Page, Route, TargetRoute, WorkbenchRoute, chunks};
use crate::raft::NodeId;
use crate::ui::components::{on_click, play_button};
use crate::ui::layout::{self, view_brand, view_language_button, view_theme_button};
use crate::ui::player::{Chunk, Effect, Navigation, ViewId};
use crate::ui::tools::{Message, help, knowledge, timeline};
use crate::words::tr;
use yew::prelude::*;

pub struct MemberRoute;

impl MemberRoute {
    pub(super) fn view(page: &Page) -> Html {
        let (player, state) = (&page.player, &page.tools.knowledge);
        let play = play_button(player.playback.is_playing, timeline::Message::TogglePlay);
        html! {
            <>
                <header class="topbar">
                    <h1>{view_brand()}</h1>
                    {knowledge::view_member_picker(state, player)}
                    <button type="button" class="btn primary" id="know-leave" onclick={on_click(Navigation::ToggleMemberView)}>{tr!("know.leave")}</button>
                    {view_language_button()}
                    {view_theme_button(page.is_dark)}
                </header>
                <main>
                    {knowledge::view_diagram(state)}
                    {knowledge::view_own_state(state, true)}
                    {knowledge::view_status_line(state, player)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>{knowledge::view_playback_controls(player, play)}{help::view_button()}</footer>
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for MemberRoute {
    fn name(&self) -> &'static str {
        "member"
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("as-member")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::workbench::view_member_page(page)
    }

    fn required_chunks(&self) -> &'static [Chunk] {
        Chunk::FOR_WORKBENCH
    }

    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        match view {
            ViewId::Help => TargetRoute::ThisRoute,
            _ => TargetRoute::Unavailable,
        }
    }

    fn viewed_member(&self, page: &Page) -> Option<NodeId> {
        Some(page.player.selected_member)
    }

    /// Makes the step controls jump between the viewed member's events, and makes Escape leave this route.
    fn intercept_message(&self, page: &Page, message: Message) -> Option<Message> {
        use timeline::Message::{Step, StepWithCurrentFilter};
        Some(match message {
            Message::Timeline(Step(_, forward) | StepWithCurrentFilter(forward)) => {
                knowledge::Message::StepToMemberEvent(forward).into()
            }
            Message::Layout(layout::Message::Escape) if page.layout.overlay.is_none() => {
                Navigation::ToggleMemberView.into()
            }
            _ => message,
        })
    }
}

impl Page {
    /// Returns whether the user can switch to the view of one member's knowledge. Only the full simulator offers it.
    pub(super) fn can_open_member_view(&self) -> bool {
        self.route.name() == WorkbenchRoute.name()
    }

    /// Switches between the full simulator and the view of one member's knowledge. Does nothing on other routes.
    pub(super) fn toggle_member_view(&mut self) {
        if self.can_open_member_view() {
            self.set_route(&MemberRoute);
            self.effects.push(Effect::Focus("#know-leave"));
        } else if self.route.name() == MemberRoute.name() {
            self.set_route(&WorkbenchRoute);
            self.effects
                .push(Effect::Focus(".action-bar .be, .member[aria-pressed=true]"));
        }
    }
}
