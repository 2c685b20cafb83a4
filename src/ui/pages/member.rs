//! The member view (*Be this member*): a route that shows only what the selected member knows about the cluster.

use super::url_parameters::invalid_value_error;
use super::{Page, Route, TargetRoute, WorkbenchRoute, chunks};
use crate::raft::NodeId;
use crate::ui::components::{PlaybackBar, on_click};
use crate::ui::layout::{self, Section, TopBar};
use crate::ui::player::{Chunk, Effect, Navigation, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::tools::{Message, help, knowledge, timeline};
use crate::view::commands::CommandTarget;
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
                    {page.view_run_notice()}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>{bar.view(player)}</footer>
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for MemberRoute {
    fn id(&self) -> RouteId {
        RouteId::Member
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
            .location
            .get(Parameter::Member)
            .unwrap_or_default()
            .to_owned();
        if !value
            .parse()
            .is_ok_and(|id| page.player.select(CommandTarget::Member(NodeId(id))))
        {
            let expected = format!("member={}", page.player.selected_member().0);
            page.url_errors
                .push(invalid_value_error("member", &value, &expected));
        }
        page.set_route(&MemberRoute);
    }

    fn describe(&self, page: &Page, location: Location) -> Location {
        location.with(
            Parameter::Member,
            &page.player.selected_member().0.to_string(),
        )
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("as-member")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::workbench::view_member_page(page)
    }

    fn required_chunk(&self) -> Chunk {
        Chunk::Workbench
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
    /// Returns the route that [`Navigation::ToggleMemberView`] leads to, if any, and the element to focus there.
    pub(crate) fn member_view_toggle(&self) -> Option<(&'static dyn Route, &'static str)> {
        match self.route.id() {
            RouteId::Workbench => Some((&MemberRoute, "#know-leave")),
            RouteId::Member => Some((
                &WorkbenchRoute,
                ".inspector .be, .member[aria-pressed=true]",
            )),
            _ => None,
        }
    }

    pub(super) fn toggle_member_view(&mut self) {
        if let Some((route, focus)) = self.member_view_toggle() {
            self.set_route(route);
            self.effects.push(Effect::Focus(focus));
        }
    }
}
