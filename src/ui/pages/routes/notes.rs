//! The route of *Put a cluster in your notes*. Its run is in an iframe, as it will be in the author's page.

use super::{Route, RouteInfo};
use crate::ui::layout::TopBar;
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use crate::ui::router::RouteId;
use crate::ui::tools::{notes, scenario_bar};
use crate::words::key;
use yew::prelude::*;

pub(crate) struct NotesRoute;

impl NotesRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let state = &page.tools.notes;
        html! {
            <>
                {TopBar::new(None, page.is_dark, false).view(Html::default())}
                {notes::view(state, scenario_bar::view_problems)}
                {view_overlays(page)}
            </>
        }
    }
}

impl Route for NotesRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                title: Some(key!("notes.title")),
                shows_run: false,
                prefetched_chunks: &[],
                ..RouteInfo::new(
                    RouteId::Notes,
                    Chunk::Workbench,
                    chunks::workbench::view_notes,
                    "notes",
                )
            }
        }
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&NotesRoute);
        page.update(notes::Message::Open.into());
    }
}
