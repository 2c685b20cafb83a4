//! The playground route: the home page's interactive cluster, which `?playground` shows on its own.

use super::{Page, Route, TargetRoute, chunks};
use crate::cluster::EtcdVersion;
use crate::ui::player::{Navigation, PlaybackHold, ViewId};
use crate::ui::tools::{Message, log, playground, stage};
use crate::view::playground::{TOUR_CLUSTER_SIZE, new_cluster_with_version};
use crate::words::tr;
use yew::prelude::*;

#[non_exhaustive]
pub struct PlaygroundRoute;

impl PlaygroundRoute {
    pub(super) fn view(page: &Page) -> Html {
        let cards = page.tools.playground.client_cards.iter();
        let links = cards.map(|card| stage::ClientLink {
            client: card.id,
            member: card.via,
            is_waiting: card.is_link_busy,
        });
        html! {
            <>
                {page.view_playground(stage::view_for_playground(&page.player, links.collect(), None))}
                {log::view_tooltip(&page.tools.log)}
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for PlaygroundRoute {
    fn name(&self) -> &'static str {
        "playground"
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("playground")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::playground::view(page)
    }

    /// Returns the route on which `view` (a panel) opens: for most views, the workbench (the full simulator). This
    /// includes `ViewId::Stage` (the cluster diagram), which the *Workbench* button opens in order to switch routes.
    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        match view {
            ViewId::Why => TargetRoute::ThisRoute,
            _ if page.is_embedded => TargetRoute::Unavailable,
            ViewId::Share | ViewId::Embed => TargetRoute::ThisRoute,
            _ => TargetRoute::Workbench,
        }
    }

    /// Drops selection messages, because nothing can be selected in the playground.
    fn intercept_message(&self, _: &Page, message: Message) -> Option<Message> {
        (!matches!(message, Message::Navigate(Navigation::Select(..)))).then_some(message)
    }

    fn after_update(&self, page: &mut Page) {
        if chunks::playground::resume_after_action(page) {
            page.layout.close(ViewId::Why);
        }
        page.pause_for_explanation(page.layout.is_open(ViewId::Why) || page.is_answer_loading());
    }

    /// Disables shortcuts, so that Space and the arrow keys still scroll the home page.
    fn has_shortcuts(&self) -> bool {
        false
    }

    fn on_leave(&self, page: &mut Page) {
        page.player.playback.hold = PlaybackHold::None;
        (page.player.playground_etcd_key, page.player.error) = (None, None);
    }
}

impl Page {
    /// Creates the playground (the home page's interactive cluster), with automatically chosen playback speed.
    /// `is_embedded` selects the iframe variant, which has no guided tour and no links to other routes.
    pub(crate) fn new_playground(is_embedded: bool, has_finished_tour: bool) -> Page {
        let mut page = Page::new(new_cluster_with_version(
            TOUR_CLUSTER_SIZE,
            EtcdVersion::LATEST,
        ));
        (page.route, page.is_embedded) = (&PlaygroundRoute, is_embedded);
        // A recording that the playground can't continue opens on the embed route, with these views.
        page.layout.embed_views = vec![ViewId::Log, ViewId::Write];
        page.player.playback.enable_auto_speed();
        let state = &mut page.tools.playground;
        state.has_finished_tour = has_finished_tour;
        state.init_for_session(&mut page.player, !is_embedded && !has_finished_tour);
        page.refresh();
        page
    }

    pub fn is_playground(&self) -> bool {
        self.route.name() == PlaygroundRoute.name()
    }

    /// Renders the playground's controls and panels around `stage`, the cluster diagram.
    pub(crate) fn view_playground(&self, stage: Html) -> Html {
        let (state, player) = (&self.tools.playground, &self.player);
        html! {
            <main class="pg">
                if self.is_embedded { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                <div class="pg-stage">{playground::view_client_cards(state, player)}{stage}</div>
                {playground::view_status_line(player, &self.announcement)}
                <div class="pg-dock">{playground::view_fault_and_play_buttons(state, player)}{playground::view_rewind_bar(state, player)}</div>
                <div class="pg-side">
                    if self.layout.is_open(ViewId::Why) { {self.view_inline_explanation()} }
                    {playground::view_tour(state, player)}
                    {log::view_with_values(player)}
                    {playground::view_writes(state, player)}
                    if !self.is_embedded { {playground::view_restart_tour_button(state)} }
                    {playground::view_cluster_size(player)}
                </div>
            </main>
        }
    }
}
