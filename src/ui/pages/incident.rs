//! The incident route: shows an analysis of a real etcd cluster's logs, and replays the logged events in the cluster
//! diagram and on the timeline.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::components::PlaybackBar;
use crate::ui::layout::TopBar;
use crate::ui::player::{Chunk, PageArea, Policy, ViewId};
use crate::ui::router::{Location, RouteId};
use crate::ui::tools::{help, incident, status_line, timeline};
use crate::words::{Key, key, tr};
use yew::prelude::*;

pub struct IncidentRoute;

impl IncidentRoute {
    pub(super) fn view(page: &Page) -> Html {
        let state = &page.tools.incident;
        let empty_class = (!state.has_incident()).then_some("opens");
        html! {
            <>
                {TopBar::new(None, page.is_dark, false).view(Html::default())}
                <main class={classes!("incident", empty_class)}>
                    <div class="incident-words">{incident::view(state)}</div>
                    if page.player.incident.is_some() { {view_incident_replay(page)} }
                </main>
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for IncidentRoute {
    fn id(&self) -> RouteId {
        RouteId::Incident
    }

    fn policy(&self, _: &Page) -> Policy {
        Policy::without_run()
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&IncidentRoute);
        let wanted = page.location.incident();
        if wanted != page.tools.incident.url_fragment() {
            let open = |code: &str| incident::Message::OpenFromLink(code.to_owned());
            page.update(wanted.map_or(incident::Message::CloseIncident, open).into());
        }
    }

    fn describe(&self, page: &Page, location: Location) -> Location {
        location.with_incident(page.tools.incident.url_fragment())
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("incident-page")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::incident::view(page)
    }

    fn required_chunk(&self) -> Chunk {
        Chunk::Incident
    }

    fn route_for_view(&self, _: &Page, view: ViewId) -> TargetRoute {
        if view.info().area == PageArea::Stage || view == ViewId::Help {
            TargetRoute::ThisRoute
        } else {
            TargetRoute::Unavailable
        }
    }

    fn shows_run(&self) -> bool {
        false
    }

    fn title(&self) -> Option<Key> {
        Some(key!("incident.title"))
    }
}

fn view_incident_replay(page: &Page) -> Html {
    let (player, scene) = (&page.player, page.player.scene());
    html! {
        <div class="incident-world">
            {page.view_stage_area()}
            {status_line::view(player, &page.announcement)}
            <footer class="incident-time" aria-label={tr!("play.title")}>
                {PlaybackBar::default().view(player)}
                <time class="mono" data-testid="incident-clock">{scene.clock(scene.position().time)}</time>
                {help::view_button()}
                {timeline::view(&page.tools.timeline, player)}
            </footer>
        </div>
    }
}
