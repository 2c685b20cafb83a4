//! The route on which a teacher grades homework submissions. It shows no simulation run.

use super::{Route, RouteInfo};
use crate::ui::browser::base_url;
use crate::ui::layout::TopBar;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use crate::ui::router::RouteId;
use crate::ui::tools::submissions;
use quorum_words::key;
use yew::prelude::*;

pub(crate) struct SubmissionsRoute;

impl SubmissionsRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        html! { <>{TopBar::new(None, page.is_dark, false).view(Html::default())}{submissions::view(&page.tools.submissions)}</> }
    }
}

impl Route for SubmissionsRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                title: Some(key!("proofs.title")),
                shows_run: false,
                ..RouteInfo::new(
                    RouteId::Submissions,
                    Chunk::Workbench,
                    chunks::workbench::view_submissions,
                    "",
                )
            }
        }
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&SubmissionsRoute);
        if !page.location().fragment.is_empty() {
            page.update(
                submissions::Message::SetInput(base_url() + &page.location().to_url()).into(),
            );
        }
    }
}
