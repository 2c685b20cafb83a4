//! The playground route: the home page's interactive cluster, which `?playground` shows on its own.

use super::{Page, Route, TargetRoute, chunks};
use crate::cluster::EtcdVersion;
use crate::ui::components::{on_click, view_request_list};
use crate::ui::layout;
use crate::ui::player::{Chunk, Navigation, PlaybackHold, ViewId};
use crate::ui::tools::{Message, experiments, log, playground, share, stage};
use crate::view::playground::{TOUR_CLUSTER_SIZE, TourHighlight, new_cluster_with_version};
use crate::view::request_form::RequestRow;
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
            is_waiting: card.is_waiting() && card.pending_at.is_none(),
        });
        let ring = || {
            stage::view_for_playground(&page.player, links.collect(), page.card_for_stage(), None)
        };
        html! {
            <>
                {page.view_playground(page.view_logs_or(ring), page.view_docked_card())}
                {page.view_overlays()}
            </>
        }
    }

    /// Lets Escape close the list of experiments, and *Reset* restart an embedded experiment.
    pub(super) fn redirect(page: &Page, message: Message) -> Option<Message> {
        let tools = &page.tools;
        match message {
            Message::Layout(layout::Message::Escape)
                if page.layout.overlay.is_none() && tools.experiments.is_list_open =>
            {
                Some(experiments::Message::ToggleList.into())
            }
            Message::Playground(playground::Message::Reset) => {
                match tools.experiments.active_name(&page.player) {
                    Some(name) if page.is_embedded => {
                        Some(experiments::Message::Start(name.to_owned()).into())
                    }
                    _ => Some(message),
                }
            }
            _ => Some(message),
        }
    }

    /// Brings the tools in line with each other after a message.
    pub(super) fn react(page: &mut Page) {
        let tools = &mut page.tools;
        if tools.playground.after_update(&mut page.player) {
            // The hint is about gestures on the ring.
            tools.playground.notice.take_if(|it| {
                *it == playground::Notice::PartitionHint && page.layout.is_open(ViewId::Logs)
            });
            page.layout.close(ViewId::Why);
            // On a phone, the card would cover the notice.
            if tools.playground.notice.is_some() {
                tools.cards.close(&mut page.player);
            }
        }
        if tools.share.replay_progress().is_none() {
            // The run failed to open, or the user cancelled.
            tools.playground.pending_state = None;
        }
        page.pause_for_explanation(page.layout.is_open(ViewId::Why) || page.is_answer_loading());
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
            ViewId::Logs | ViewId::Why | ViewId::Share | ViewId::Embed => TargetRoute::ThisRoute,
            _ if page.is_embedded => TargetRoute::Unavailable,
            _ => TargetRoute::Workbench,
        }
    }

    fn intercept_message(&self, page: &Page, message: Message) -> Option<Message> {
        chunks::playground::redirect(page, message)
    }

    fn after_update(&self, page: &mut Page) {
        chunks::playground::react(page)
    }

    /// Disables the global shortcuts, so that Space and the arrow keys still scroll the home page.
    fn has_shortcuts(&self) -> bool {
        false
    }

    fn on_leave(&self, page: &mut Page) {
        page.player.playback.hold = PlaybackHold::None;
        (page.player.is_playground, page.player.error) = (false, None);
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

    /// Renders the playground's controls and panels around `stage`, the cluster diagram. `card` takes the log's place.
    pub(crate) fn view_playground(&self, stage: Html, card: Option<Html>) -> Html {
        let (state, experiment, player) = (
            &self.tools.playground,
            &self.tools.experiments,
            &self.player,
        );
        let suggested = match &experiment.prompt {
            Some(prompt) if !prompt.is_conclusion => prompt.highlight,
            _ => state.suggested_button(player),
        };
        let share = self
            .is_embedded
            .then(|| share::view_panel_toggle(self.layout.is_open(ViewId::Share)));
        let uses_paper_preset = player.session.world().uses_paper_preset();
        let class = classes!(
            "pg",
            self.shows_logs_view().then_some("with-logs-view"),
            (suggested == Some(TourHighlight::Power)).then_some("suggests-power")
        );
        html! {
            <main {class} tabindex="-1" onkeydown={playground::on_key_down(player)} onmouseup={playground::on_mouse_up}>
                if self.is_embedded { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                <div class="pg-stage">
                    {playground::view_client_cards(state, player, suggested)}
                    if self.shows_logs_view() { <button type="button" class="btn" id="show-ring" onclick={on_click(Navigation::CloseView(ViewId::Logs))}>{tr!("logs.shrink")}</button> }
                    {stage}
                </div>
                {playground::view_status_line(player, &self.announcement)}
                {playground::view_playback_bar(state, player, suggested, share.unwrap_or_default())}
                <div class="pg-side">
                    if self.layout.is_open(ViewId::Why) { {self.view_inline_explanation()} }
                    if uses_paper_preset {
                        <p class="pg-preset"><b>{tr!("preset.basic-raft")}</b>{" "}<span>{tr!("preset.basic-raft-note")}</span></p>
                    } else if experiment.is_list_open || experiment.active_name(player).is_some() {
                        {self.view_when_loaded(Chunk::Explore, chunks::explore::view_experiments)}
                    } else {
                        {playground::view_tour(state, player, experiments::view_list_button("pg-link", tr!("tour.experiments")))}
                    }
                    if let Some(card) = card { {card} }
                    {playground::view_notice(state)}
                    if !self.shows_logs_view() { {log::view_with_values(player)} } else if !self.is_embedded { {self.view_edit_logs_button()} }
                    {view_request_list(&mut state.requests.iter().map(|it| (RequestRow::from_request(it), Html::default())), player)}
                    if self.shows_logs_view() && Chunk::Controls.is_loaded() { {chunks::controls::view_latest_checks(self)} }
                    if !self.is_embedded {
                        <div class="pg-guides">
                            if !uses_paper_preset { {experiments::view_list_button("btn ghost", tr!("experiment.title"))} }
                            {playground::view_restart_tour_button(state)}
                        </div>
                    }
                    {playground::view_cluster_size(player)}
                </div>
                {log::view_tooltip(&self.tools.log)}
            </main>
        }
    }
}
