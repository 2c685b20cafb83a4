//! The member view (*Be this member*): a route that shows only what the selected member knows about the cluster.

use super::{Page, Route, TargetRoute, WorkbenchRoute, chunks};
use crate::raft::NodeId;
use crate::ui::components::{PlaybackBar, on_click};
use crate::ui::layout::{self, Section, TopBar};
use crate::ui::player::{Chunk, Effect, Navigation, ViewId};
use crate::ui::tools::{Message, help, knowledge, timeline};
use crate::words::tr;
use yew::prelude::*;

pub struct MemberRoute;

impl MemberRoute {
    pub(super) fn view(page: &Page) -> Html {
        let (player, state) = (&page.player, &page.tools.knowledge);
        let bar = PlaybackBar {
            track: knowledge::view_time_slider(player),
            end: help::view_button(),
            hides_network_button: true,
            has_lesson: page.tools.lesson.is_active(),
            ..PlaybackBar::default()
        };
        html! {
            <>
                {TopBar::new(Some(Section::Workbench), page.is_dark, page.tools.lesson.is_active()).view(html! { <>
                    {knowledge::view_member_picker(state, player)}
                    <button type="button" class="btn primary" id="know-leave" onclick={on_click(Navigation::ToggleMemberView)}>{tr!("know.leave")}</button>
                </> })}
                <main>
                    {knowledge::view_diagram(state)}
                    {knowledge::view_own_state(state, true)}
                    {knowledge::view_status_line(state, player)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>{bar.view(player)}</footer>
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
        use timeline::Message::{Step, StepSentence, StepWithCurrentFilter};
        Some(match message {
            Message::Timeline(
                Step(_, forward) | StepSentence(forward) | StepWithCurrentFilter(forward),
            ) => knowledge::Message::StepToMemberEvent(forward).into(),
            Message::Layout(layout::Message::Escape) if page.layout.overlay.is_none() => {
                Navigation::ToggleMemberView.into()
            }
            _ => message,
        })
    }
}

impl Page {
    /// Switches between the full simulator and the view of one member's knowledge. Does nothing on other routes.
    pub(super) fn toggle_member_view(&mut self) {
        if self.is_workbench() {
            self.set_route(&MemberRoute);
            self.effects.push(Effect::Focus("#know-leave"));
        } else if self.route.name() == MemberRoute.name() {
            self.set_route(&WorkbenchRoute);
            self.effects
                .push(Effect::Focus(".inspector .be, .member[aria-pressed=true]"));
        }
    }
}
