//! The playground route: the home page's interactive cluster, which `?playground` shows on its own.

use super::{Page, Route, TargetRoute, chunks};
use crate::cluster::EtcdVersion;
use crate::ui::components::{full_screen_button, on_click};
use crate::ui::layout;
use crate::ui::player::{
    Chunk, Navigation, PlaybackHold, Policy, StageCorners, ViewId, WhyPlacement,
};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::{
    Message, cards, client, experiments, log, playground, scenario_bar, share, stage, status_line,
    timeline,
};
use crate::view::playground::{
    CLIENT_IDS, TOUR_CLUSTER_SIZE, TourHighlight, new_cluster_with_version,
};
use crate::words::tr;
use yew::prelude::*;

/// The largest cluster whose roles and terms fit beside the log in a text column.
const MAX_MEMBERS_BESIDE_LOG: usize = 6;

#[non_exhaustive]
pub struct PlaygroundRoute {
    id: RouteId,
    slot: RunSlot,
    /// The route for the views that the playground lacks.
    other_views: TargetRoute,
}

impl PlaygroundRoute {
    pub const HOME: PlaygroundRoute = PlaygroundRoute {
        id: RouteId::Home,
        slot: RunSlot::Home,
        other_views: TargetRoute::Workbench,
    };
    pub const STANDALONE: PlaygroundRoute = PlaygroundRoute {
        id: RouteId::Playground,
        slot: RunSlot::Standalone,
        other_views: TargetRoute::Unavailable,
    };
}

impl Route for PlaygroundRoute {
    fn id(&self) -> RouteId {
        self.id
    }

    fn policy(&self, page: &Page) -> Policy {
        // A standalone playground with a recording or a scenario always opens at that.
        let is_standalone = self.slot == RunSlot::Standalone;
        let is_recording =
            is_standalone && (page.location.run().is_some() || page.location.has_scenario());
        let script = page.player.script.as_ref();
        Policy {
            clients: script.map_or(&CLIENT_IDS, |it| it.clients),
            why: WhyPlacement::Inline,
            corners: if script.is_some() || is_standalone && page.layout.is_text_column {
                StageCorners::Free
            } else {
                StageCorners::Clients
            },
            storage: Some(if is_recording {
                RunSlot::Transient
            } else {
                self.slot
            }),
            has_inspector_commands: false,
            has_timeline: false,
            shows_errors_on_stage: false,
            ..Policy::default()
        }
    }

    fn open_saved_run(&self, page: &mut Page) {
        page.restore_playground();
    }

    fn describe(&self, page: &Page, mut location: Location) -> Location {
        if self.slot == RunSlot::Home && location.run().is_none() {
            location.clear_start();
        }
        location.set(Parameter::View, page.view_parameter());
        location
    }

    fn share_location(&self, page: &Page) -> Location {
        let mut location = Location::new(RouteId::Home);
        location.set(
            Parameter::Play,
            (!page.player.playback.appears_playing()).then_some("no"),
        );
        location.set(Parameter::View, page.view_parameter());
        location.set(
            Parameter::Experiment,
            page.tools.experiments.active_name(&page.player),
        );
        location
    }

    fn encode_run(&self, page: &Page, _: Option<&str>) -> (String, String) {
        page.encode_playground()
    }

    fn saves_initial_run(&self) -> bool {
        false
    }

    fn adopt_run(&self, page: &mut Page, stored: Option<&StoredRun>) -> bool {
        // Otherwise the run is in a link to another route.
        page.location.route == self.id && page.adopt_run(stored)
    }

    fn needs_static_html(&self) -> bool {
        true
    }

    /// Leaves out the workbench, because compiling it would make the playground stutter.
    fn prefetched_chunks(&self, _: &Page) -> &'static [Chunk] {
        &[Chunk::Controls]
    }

    /// Leaves announcements to the playground's own live regions.
    fn announces_status(&self, _: &Page) -> bool {
        false
    }

    fn after_playback(&self, page: &mut Page, wall_us: u64) -> bool {
        page.tools
            .playground
            .advance_timers(wall_us, &mut page.player)
    }

    fn after_refresh(&self, page: &mut Page) {
        let client = &page.tools.client;
        page.tools.playground.refresh_with_clients(
            &page.player,
            &client.requests,
            &client.settings,
            client.revision,
        );
        if Chunk::Controls.is_loaded() {
            chunks::controls::refresh_prompt(&mut page.tools, &mut page.player);
        }
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("playground")
    }

    fn view(&self, page: &Page) -> Html {
        let cards = page.tools.client.clients.iter();
        let links = cards
            .filter(|_| !page.is_docked())
            .map(|card| stage::ClientLink {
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

    /// Returns the route on which `view` (a panel) opens: for most views, the workbench (the full simulator). This
    /// includes `ViewId::Stage` (the cluster diagram), which the *Workbench* button opens in order to switch routes.
    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        match view {
            ViewId::Logs | ViewId::Why => TargetRoute::ThisRoute,
            _ if view.is_share_tab() => TargetRoute::ThisRoute,
            _ => self.other_views,
        }
    }

    /// Handles playback without a timeline. Lets Escape close the list of experiments, and *Reset* restart an embedded
    /// experiment or a scenario.
    fn intercept_message(&self, page: &Page, message: Message) -> Option<Message> {
        let tools = &page.tools;
        match message {
            Message::Timeline(timeline::Message::TogglePlay) => {
                Some(playground::Message::PlayOrPause.into())
            }
            Message::Timeline(timeline::Message::StepSentence(forward)) => {
                Some(Navigation::StepSentence(forward).into())
            }
            Message::Cards(cards::Message::PartitionOrHeal) => {
                Some(client::Message::PartitionOrHeal.into())
            }
            Message::Layout(layout::Message::Escape)
                if page.layout.overlay.is_none() && tools.experiments.is_list_open =>
            {
                Some(experiments::Message::ToggleList.into())
            }
            Message::Playground(playground::Message::Reset) if page.player.script.is_some() => {
                Some(scenario_bar::Message::Reset.into())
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
    fn after_update(&self, page: &mut Page) {
        let tools = &mut page.tools;
        if tools.playground.after_update(&mut page.player) {
            // The hint is about gestures on the ring.
            tools.playground.notice.take_if(|it| {
                *it == playground::Notice::PartitionHint && page.layout.is_open(ViewId::Logs)
            });
            if page.player.script.is_some() {
                // The scenario's bar offers the way back, and says which button is next.
                tools.playground.init_for_session(&page.player, false);
            }
            page.layout.close(ViewId::Why);
            tools.client.open_menu = None;
            // On a phone, the card would cover the notice.
            if tools.playground.notice.is_some() {
                tools.cards.close(&mut page.player);
            }
        }
        page.pause_for_explanation(page.layout.is_open(ViewId::Why) || page.is_answer_loading());
    }

    /// Disables the global shortcuts, so that Space and the arrow keys still scroll the home page.
    fn has_shortcuts(&self) -> bool {
        false
    }

    fn on_leave(&self, page: &mut Page) {
        page.player.playback.hold = PlaybackHold::None;
        page.player.error = None;
        (
            page.tools.experiments.prompt,
            page.tools.experiments.started,
        ) = (None, None);
    }
}

impl Page {
    /// Creates the playground (the home page's interactive cluster), with automatically chosen playback speed.
    /// The standalone variant has no guided tour and no links to other routes.
    pub(crate) fn new_playground(is_standalone: bool, has_finished_tour: bool) -> Page {
        let mut page = Page::new(new_cluster_with_version(
            TOUR_CLUSTER_SIZE,
            EtcdVersion::LATEST,
        ));
        let route = if is_standalone {
            &PlaygroundRoute::STANDALONE
        } else {
            &PlaygroundRoute::HOME
        };
        (page.location, page.is_embedded) = (Location::new(route.id), is_standalone);
        page.set_route(route);
        // A recording that the playground can't continue opens on the embed route, with these views.
        page.layout.embed_views = vec![ViewId::Log, ViewId::Write];
        page.player.playback.enable_auto_speed();
        let state = &mut page.tools.playground;
        state.has_finished_tour = has_finished_tour;
        state.init_for_session(&page.player, !is_standalone && !has_finished_tour);
        page.refresh();
        page
    }

    /// Returns whether the playground has its clients' forms beside the stage, as in a scenario or a text column.
    fn is_docked(&self) -> bool {
        self.player.policy.corners != StageCorners::Clients
    }

    /// Renders the text that guides the user: a scenario's captions, the preset's name, an experiment or the tour.
    fn view_guide(&self) -> Html {
        let (experiment, player) = (&self.tools.experiments, &self.player);
        if player.script.is_some() {
            self.view_scenario_bar()
        } else if player.session.world().uses_paper_preset() {
            html! { <p class="pg-preset"><b>{tr!("preset.basic-raft")}</b>{" "}<span>{tr!("preset.basic-raft-note")}</span></p> }
        } else if experiment.is_list_open || experiment.active_name(player).is_some() {
            self.view_when_loaded(Chunk::Controls, chunks::controls::view_experiments)
        } else {
            let next = experiments::view_list_button("pg-link", tr!("tour.experiments"));
            playground::view_tour(&self.tools.playground, player, next)
        }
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
        let is_standalone = self.is_embedded;
        let is_docked = self.is_docked();
        let buttons = html! {
            <>
                if is_standalone { {share::view_button(self.layout.is_sharing())} }
                if is_docked { {full_screen_button()} }
            </>
        };
        let clients = || client::view_cards(&self.tools.client, player, suggested);
        // Beside the clients, only the list of experiments has room.
        let has_guide_above = is_docked && !experiment.is_list_open;
        let script = player.script.as_ref();
        let members = script.map_or(player.frame().member_ids.len(), |it| it.most_members);
        let sizes = format!(
            "--members:{members};--clients:{};--other-clients:{}",
            player.policy.clients.len(),
            script.map_or(0, |it| it.other_clients.len())
        );
        let uses_paper_preset = player.session.world().uses_paper_preset();
        let class = classes!(
            "pg",
            is_docked.then_some("docked"),
            player.script.is_some().then_some("with-scenario"),
            (is_docked && (members > MAX_MEMBERS_BESIDE_LOG || self.shows_logs_view()))
                .then_some("wide-stage"),
            self.shows_logs_view().then_some("with-logs-view"),
            (suggested == Some(TourHighlight::Power)).then_some("suggests-power")
        );
        html! {
            <main {class} style={is_docked.then_some(sizes)} data-fixed-height={is_docked.then_some("")} tabindex="-1" onkeydown={playground::on_key_down(player)} onmouseup={playground::on_mouse_up}>
                if is_standalone { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                if has_guide_above { {self.view_guide()} }
                <div class="pg-stage">
                    if is_docked { <div class="height-ruler" /> } else { {clients()} }
                    if self.shows_logs_view() { <button type="button" class="btn" id="show-ring" onclick={on_click(Navigation::CloseView(ViewId::Logs))}>{tr!("logs.shrink")}</button> }
                    {stage}
                    if let Some(caption) = self.figure_caption() { <p class="logs-caption">{caption}</p> }
                </div>
                {playground::view_status_line(player, &self.announcement)}
                {playground::view_playback_bar(state, player, suggested, buttons)}
                <div class="pg-side">
                    if self.layout.is_open(ViewId::Why) { {self.view_inline_explanation()} }
                    if !has_guide_above { {self.view_guide()} }
                    if let Some(card) = card { {card} }
                    {status_line::view_modified_rules(player)}
                    {playground::view_notice(state)}
                    {self.view_run_notice()}
                    if !self.shows_logs_view() { {log::view(player, log::MatrixFrame::Playground)} } else if !is_standalone { {self.view_edit_logs_button()} }
                    if is_docked { <div class="pg-clients">{clients()}{client::view_cards_without_form(player)}</div> }
                    {client::view_short_list(&self.tools.client, player)}
                    if self.shows_logs_view() && Chunk::Controls.is_loaded() { {chunks::controls::view_latest_checks(self)} }
                    if !is_standalone {
                        <div class="pg-guides">
                            if !uses_paper_preset { {experiments::view_list_button("btn ghost", tr!("experiment.title"))} }
                            {playground::view_restart_tour_button(state)}
                        </div>
                    }
                    if player.script.is_none() { {playground::view_cluster_size(player)} }
                </div>
                {log::view_tooltip(&self.tools.log)}
            </main>
        }
    }
}
