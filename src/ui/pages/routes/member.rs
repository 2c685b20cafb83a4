//! The member view (*Be this member*): a route that shows only what the selected member knows about the cluster.

use super::{Route, RouteInfo, TargetRoute, WorkbenchRoute};
use crate::ui::components::{PlaybackBar, on_click};
use crate::ui::layout::{self, Section, TopBar};
use crate::ui::pages::navigation::url_parameters::invalid_value_error;
use crate::ui::pages::views::panels::view_run_notice;
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Navigation, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::tools::{Message, help, knowledge, timeline};
use quorum_raft::NodeId;
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) struct MemberRoute;

impl MemberRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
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
                    {view_run_notice(page)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>{bar.view(player)}</footer>
                {view_overlays(page)}
            </>
        }
    }
}

impl Route for MemberRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo::new(
                RouteId::Member,
                Chunk::Workbench,
                chunks::workbench::view_member_page,
                "as-member",
            )
        }
    }

    fn policy(&self, page: &Page) -> Policy {
        Policy {
            storage: WorkbenchRoute.policy(page).storage,
            ..Policy::without_run()
        }
    }

    fn on_arrival(&self, page: &mut Page) {
        WorkbenchRoute.on_arrival(page);
        let value = page
            .location()
            .get(Parameter::Member)
            .unwrap_or_default()
            .to_owned();
        if !value
            .parse()
            .is_ok_and(|id| page.player.select(CommandTarget::Member(NodeId(id))))
        {
            let expected = format!("member={}", page.player.selected_member().0);
            page.navigator
                .report_error(invalid_value_error("member", &value, &expected));
        }
        page.set_route(&MemberRoute);
    }

    fn describe(&self, page: &Page, location: Location) -> Location {
        location.with(
            Parameter::Member,
            &page.player.selected_member().0.to_string(),
        )
    }

    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        match view {
            ViewId::Help => TargetRoute::ThisRoute,
            _ => TargetRoute::Unavailable,
        }
    }

    fn viewed_member(&self, page: &Page) -> Option<NodeId> {
        Some(page.player.selected_member())
    }

    /// Makes the step controls jump between the viewed member's events, and makes Escape leave this route.
    fn intercept_message(&self, page: &Page, message: Message) -> Option<Message> {
        use timeline::Message::{Step, StepStatusLine, StepWithCurrentFilter};
        Some(match message {
            Message::Timeline(
                Step(_, forward) | StepStatusLine(forward) | StepWithCurrentFilter(forward),
            ) => knowledge::Message::StepToMemberEvent(forward).into(),
            Message::Layout(layout::Message::Escape) if page.layout.overlay.is_none() => {
                Navigation::ToggleMemberView.into()
            }
            _ => message,
        })
    }
}
