//! The playground route: the home page's interactive cluster, which `?playground` shows on its own.

use super::{Announcements, Persistence, Route, RouteInfo, TargetRoute};
use crate::ui::components::{ViewSwitch, close_button, full_screen_button};
use crate::ui::layout;
use crate::ui::pages::views::cards::{card_for_stage, view_docked_card};
use crate::ui::pages::views::figures::view_figure_or;
use crate::ui::pages::views::loading::view_when_loaded;
use crate::ui::pages::views::logs::{figure_caption, view_edit_logs_button};
use crate::ui::pages::views::panels::{
    view_inline_explanation, view_run_notice, view_scenario_bar,
};
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{
    Chunk, Navigation, PlaybackHold, Policy, StageCorners, ViewId, WhyPlacement, dispatcher,
};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::{
    Message, cards, client, experiments, log, playground, scenario_bar, share, stage, status_line,
    timeline,
};
use quorum_script::BlockView;
use quorum_view::playground::{CLIENT_IDS, TourHighlight};
use quorum_words::tr;
use yew::prelude::*;

/// The largest cluster whose roles and terms fit beside the log in a text column.
const MAX_MEMBERS_BESIDE_LOG: usize = 6;

pub(crate) struct PlaygroundRoute {
    info: RouteInfo,
    slot: RunSlot,
    /// The route for the views that the playground lacks.
    other_views: TargetRoute,
}

impl PlaygroundRoute {
    pub(crate) const HOME: PlaygroundRoute = PlaygroundRoute {
        info: PlaygroundRoute::info_for(RouteId::Home),
        slot: RunSlot::Home,
        other_views: TargetRoute::Workbench,
    };
    pub(crate) const STANDALONE: PlaygroundRoute = PlaygroundRoute {
        info: PlaygroundRoute::info_for(RouteId::Playground),
        slot: RunSlot::Standalone,
        other_views: TargetRoute::Unavailable,
    };

    const fn info_for(id: RouteId) -> RouteInfo {
        RouteInfo {
            persistence: Persistence::Playground,
            // Compiling the workbench would make the playground stutter.
            prefetched_chunks: &[Chunk::Controls],
            needs_static_html: true,
            // The playground has its own live regions.
            announcements: Announcements::Never,
            // Space and the arrow keys must still scroll the home page.
            has_shortcuts: false,
            ..RouteInfo::new(id, Chunk::Core, PlaygroundRoute::view, "playground")
        }
    }

    fn view(page: &Page) -> Html {
        let cards = page.tools.client.clients.iter();
        let links = cards
            .filter(|_| !is_docked(page))
            .map(|card| stage::ClientLink {
                client: card.id,
                member: card.via,
                is_waiting: card.is_waiting() && card.pending_endpoint.is_none(),
            });
        let ring = || {
            stage::view_for_playground(&page.player, links.collect(), card_for_stage(page), None)
        };
        html! {
            <>
                {PlaygroundRoute::view_around_stage(page, view_figure_or(page, ring), view_docked_card(page))}
                {view_overlays(page)}
            </>
        }
    }

    /// Renders the playground's controls and panels around `stage`, the cluster diagram. `card` takes the log's place.
    pub(crate) fn view_around_stage(page: &Page, stage: Html, card: Option<Html>) -> Html {
        let (state, player) = (&page.tools.playground, &page.player);
        let suggested = match &page.tools.experiments.prompt {
            Some(prompt) if !prompt.is_conclusion => prompt.highlight,
            _ => state.suggested_button(player),
        };
        let (is_standalone, is_docked, has_controls) =
            (page.is_embedded, is_docked(page), !page.hides_controls());
        let buttons = html! {
            <>
                if is_standalone { {share::view_button(page.layout.is_sharing())} }
                if is_docked { {full_screen_button(page.layout.block_mode)} }
            </>
        };
        let script = player.script.as_ref();
        let members = script.map_or(player.frame().member_ids.len(), |it| it.max_members);
        let sizes = format!(
            "--members:{members};--clients:{};--other-clients:{}",
            player.policy.clients.len(),
            script.map_or(0, |it| it.other_clients.len())
        );
        // The height suits each of these views, so that it stays the same from step to step.
        let views = page
            .scripted_views()
            .iter()
            .copied()
            .chain(page.shown_view().block_view());
        let views = views.map(BlockView::name).collect::<Vec<_>>().join(" ");
        let has_many_members = members > MAX_MEMBERS_BESIDE_LOG;
        let class = classes!(
            "pg",
            is_docked.then_some("docked"),
            script.is_some().then_some("with-scenario"),
            (is_docked && (has_many_members || page.shows_figure())).then_some("wide-stage"),
            has_many_members.then_some("many-members"),
            page.shows_figure().then_some("with-figure"),
            page.shows_logs_view().then_some("with-logs-view"),
            (card.is_some() || page.layout.is_open(ViewId::Why)).then_some("with-details"),
            (!has_controls).then_some("without-controls"),
            (suggested == Some(TourHighlight::Power)).then_some("suggests-power")
        );
        // On a slide, Space and the arrow keys are the presenter's.
        let onkeydown = (!page.layout.is_slide()).then(|| playground::on_key_down(player));
        html! {
            <main {class} style={is_docked.then_some(sizes)} data-views={views} data-fixed-height={is_docked.then_some("")} tabindex="-1" {onkeydown} onmouseup={playground::on_mouse_up}>
                if is_standalone { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                if has_guide_above(page) { {view_guide(page)} }
                <div class="pg-stage">
                    if is_docked { <div class="height-ruler" /> } else { {client::view_cards(&page.tools.client, player, suggested)} }
                    if is_standalone && needs_switch_on_stage(page) && has_controls { {view_switch(page).view()} }
                    {stage}
                    if let Some(caption) = figure_caption(page) { <p class="logs-caption">{caption}</p> }
                </div>
                if has_controls {
                    {playground::view_status_line(player, &page.announcement)}
                    {playground::view_playback_bar(state, player, suggested, buttons)}
                    {view_side(page, card, suggested, is_standalone)}
                }
                {log::view_tooltip(&page.tools.log)}
            </main>
        }
    }
}

impl Route for PlaygroundRoute {
    fn info(&self) -> &RouteInfo {
        &self.info
    }

    fn policy(&self, page: &Page) -> Policy {
        // A standalone playground with a recording or a scenario always opens at that.
        let is_standalone = self.slot == RunSlot::Standalone;
        let is_recording = is_standalone
            && (page.location().run_fragment().is_some() || page.location().has_scenario());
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

    fn describe(&self, page: &Page, mut location: Location) -> Location {
        if self.slot == RunSlot::Home && location.run_fragment().is_none() {
            location.clear_start();
        }
        location.set(Parameter::View, page.own_view_parameter());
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

    /// Returns the route on which `view` (a panel) opens: for most views, the workbench (the full simulator). This
    /// includes `ViewId::Stage` (the cluster diagram), which the *Workbench* button opens in order to switch routes.
    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        match view {
            ViewId::Logs | ViewId::States | ViewId::QuorumTable | ViewId::Why => {
                TargetRoute::ThisRoute
            }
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
            Message::Timeline(timeline::Message::StepStatusLine(forward)) => {
                Some(Navigation::StepStatusLine(forward).into())
            }
            Message::Cards(cards::Message::PartitionOrHeal) => {
                Some(client::Message::PartitionOrHeal.into())
            }
            Message::Layout(layout::Message::Escape)
                if page.layout.overlay.is_none() && tools.experiments.is_list_open =>
            {
                Some(experiments::Message::ToggleList.into())
            }
            Message::Layout(layout::Message::Escape)
                if page.layout.overlay.is_none() && tools.playground.shows_quorum_table =>
            {
                Some(playground::Message::ToggleQuorumTable.into())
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
                *it == playground::Notice::PartitionHint && !page.layout.is_open(ViewId::Stage)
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
        page.pause_for_explanation(
            page.layout.is_open(ViewId::Why) || page.chunk_queue.is_explanation_loading(),
        );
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

/// Returns whether the playground has its clients' forms beside the stage, as in a scenario or a text column.
fn is_docked(page: &Page) -> bool {
    page.player.policy.corners != StageCorners::Clients
}

/// Returns whether the guide is above the stage. Beside the clients, only the list of experiments has room.
fn has_guide_above(page: &Page) -> bool {
    is_docked(page) && !page.tools.experiments.is_list_open
}

/// Returns whether an embed has its switch above the picture. The log's heading has room only for the usual three buttons.
fn needs_switch_on_stage(page: &Page) -> bool {
    let scripted = page.player.script.as_ref().map_or(&[][..], |it| &it.views);
    page.shows_figure() || scripted.iter().any(|it| *it != BlockView::Ring)
}

fn view_switch(page: &Page) -> ViewSwitch {
    ViewSwitch::for_playground(page.shown_view(), &page.player)
}

/// Renders the column beside or below the stage.
fn view_side(
    page: &Page,
    card: Option<Html>,
    suggested: Option<TourHighlight>,
    is_standalone: bool,
) -> Html {
    let (state, player) = (&page.tools.playground, &page.player);
    let has_log = !page.shows_logs_view();
    let switch = (is_standalone && !needs_switch_on_stage(page)).then(|| view_switch(page));
    html! {
        <div class="pg-side">
            if page.layout.is_open(ViewId::Why) { {view_inline_explanation(page)} }
            if !has_guide_above(page) { {view_guide(page)} }
            if let Some(card) = card { {card} }
            {status_line::view_modified_rules(player)}
            {playground::view_notice(state)}
            {view_run_notice(page)}
            if has_log { {log::view(player, log::MatrixPlacement::Playground { switch })} } else if !is_standalone { {view_edit_logs_button()} }
            if is_docked(page) { <div class="pg-clients">{client::view_cards(&page.tools.client, player, suggested)}{client::view_cards_without_form(player)}</div> }
            {client::view_short_list(&page.tools.client, player)}
            if page.shows_logs_view() && Chunk::Controls.is_loaded() { {chunks::controls::view_latest_checks(page)} }
            if !is_standalone {
                <div class="pg-guides">
                    if !player.session.world().uses_paper_preset() { {experiments::view_list_button("btn ghost", tr!("experiment.title"))} }
                    {playground::view_restart_tour_button(state)}
                    {view_switch(page).view()}
                </div>
            }
            if player.script.is_none() {
                {playground::view_cluster_size(state, player)}
                if state.shows_quorum_table { {view_quorum_panel(page)} }
            }
        </div>
    }
}

/// Renders the quorum table that the footer opens. A row starts a cluster of its size.
fn view_quorum_panel(page: &Page) -> Html {
    let on_select = dispatcher().reform(playground::Message::StartCluster);
    html! {
        <section class="pg-quorum" id="quorum-table" tabindex="-1" aria-label={tr!("quorum.title")}>
            {chunks::controls::view_quorum_buttons(&page.player, &on_select)}
            {close_button("quorum-table-close", playground::Message::ToggleQuorumTable)}
        </section>
    }
}

/// Renders the text that guides the user: a scenario's captions, the preset's name, an experiment or the tour.
fn view_guide(page: &Page) -> Html {
    let (experiment, player) = (&page.tools.experiments, &page.player);
    if player.script.is_some() {
        view_scenario_bar(page)
    } else if player.session.world().uses_paper_preset() {
        html! { <p class="pg-preset"><b>{tr!("preset.basic-raft")}</b>{" "}<span>{tr!("preset.basic-raft-note")}</span></p> }
    } else if experiment.is_list_open || experiment.active_name(player).is_some() {
        view_when_loaded(page, Chunk::Controls, chunks::controls::view_experiments)
    } else {
        let next = experiments::view_list_button("pg-link", tr!("tour.experiments"));
        playground::view_tour(&page.tools.playground, player, next)
    }
}
