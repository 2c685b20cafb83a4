//! The route of *Put a cluster in your notes*. Its run is in an iframe, as it will be in the author's page.

use super::{Route, RouteInfo};
use crate::ui::layout::TopBar;
use crate::ui::pages::views::image_frame::ImageDrawings;
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use crate::ui::router::{Location, RouteId};
use crate::ui::tools::{Message, image_export, notes, scenario_bar, share};
use quorum_words::key;
use yew::prelude::*;

pub(crate) struct NotesRoute;

impl NotesRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let state = &page.tools.notes;
        html! {
            <>
                {TopBar::new(None, page.is_dark, false).view(Html::default())}
                {notes::view(state, scenario_bar::view_problems, image_export::view_block_drawer::<ImageDrawings>)}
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
                    Chunk::Export,
                    chunks::export::view_notes,
                    "notes",
                )
            }
        }
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&NotesRoute);
        page.update(notes::Message::Open(page.location().script()).into());
    }

    fn describe(&self, page: &Page, location: Location) -> Location {
        match page.tools.notes.linked_script() {
            Some(script) => location.with_script(script),
            None => location,
        }
    }

    fn intercept_message(&self, _: &Page, message: Message) -> Option<Message> {
        Some(match message {
            Message::Share(share::Message::OpenFiles(files)) => {
                notes::Message::FilesDropped(files).into()
            }
            other => other,
        })
    }
}
