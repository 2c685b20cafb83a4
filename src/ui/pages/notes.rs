//! The route of *Put a cluster in your notes*. Its run is in an iframe, as it will be in the author's page.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::layout::TopBar;
use crate::ui::player::{Chunk, Policy, ViewId};
use crate::ui::router::RouteId;
use crate::ui::tools::{notes, scenario_bar};
use crate::words::{Key, key};
use yew::prelude::*;

pub(crate) struct NotesRoute;

impl NotesRoute {
    pub(super) fn view(page: &Page) -> Html {
        let state = &page.tools.notes;
        html! {
            <>
                {TopBar::new(None, page.is_dark, false).view(Html::default())}
                {notes::view(state, scenario_bar::view_problems)}
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for NotesRoute {
    fn id(&self) -> RouteId {
        RouteId::Notes
    }

    fn policy(&self, _: &Page) -> Policy {
        Policy::without_run()
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&NotesRoute);
        page.update(notes::Message::Open.into());
    }

    fn prefetched_chunks(&self, _: &Page) -> &'static [Chunk] {
        &[]
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("notes")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::workbench::view_notes(page)
    }

    fn required_chunk(&self) -> Chunk {
        Chunk::Workbench
    }

    fn route_for_view(&self, _: &Page, _: ViewId) -> TargetRoute {
        TargetRoute::Unavailable
    }

    fn shows_run(&self) -> bool {
        false
    }

    fn title(&self) -> Option<Key> {
        Some(key!("notes.title"))
    }
}
