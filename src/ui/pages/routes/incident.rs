//! The incident route: shows an analysis of a real etcd cluster's logs, and replays the logged events in the cluster
//! diagram and on the timeline.

use super::{Route, RouteInfo, TargetRoute};
use crate::ui::components::PlaybackBar;
use crate::ui::layout::TopBar;
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::views::stage_area::view_stage_area;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, PageArea, ViewId};
use crate::ui::router::{Location, RouteId};
use crate::ui::tools::{help, incident, status_line, timeline};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) struct IncidentRoute;

impl IncidentRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let state = &page.tools.incident;
        let empty_class = (!state.has_incident()).then_some("opens");
        html! {
            <>
                {TopBar::new(None, page.is_dark, false).view(Html::default())}
                <main class={classes!("incident", empty_class)}>
                    <div class="incident-words">{incident::view(state)}</div>
                    if page.player.incident.is_some() { {view_incident_replay(page)} }
                </main>
                {view_overlays(page)}
            </>
        }
    }
}

impl Route for IncidentRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                title: Some(key!("incident.title")),
                shows_run: false,
                ..RouteInfo::new(
                    RouteId::Incident,
                    Chunk::Incident,
                    chunks::incident::view,
                    "incident-page",
                )
            }
        }
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&IncidentRoute);
        let requested = page.location().incident();
        if requested != page.tools.incident.url_fragment() {
            let open = |code: &str| incident::Message::OpenFromLink(code.to_owned());
            page.update(
                requested
                    .map_or(incident::Message::CloseIncident, open)
                    .into(),
            );
        }
    }

    fn describe(&self, page: &Page, location: Location) -> Location {
        location.with_incident(page.tools.incident.url_fragment())
    }

    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        if view.info().area == PageArea::Stage || view == ViewId::Help {
            TargetRoute::ThisRoute
        } else {
            TargetRoute::Unavailable
        }
    }
}

fn view_incident_replay(page: &Page) -> Html {
    let (player, scene) = (&page.player, page.player.scene());
    html! {
        <div class="incident-world">
            {view_stage_area(page)}
            {status_line::view(player, &page.announcement)}
            <footer class="incident-time" aria-label={tr!("play.title")}>
                {PlaybackBar::default().view(player)}
                <time class="mono" data-testid="incident-clock">{scene.format_time(scene.position().time)}</time>
                {help::view_button()}
                {timeline::view(&page.tools.timeline, player)}
            </footer>
        </div>
    }
}
