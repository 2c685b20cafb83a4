//! The route on which a teacher grades homework submissions. It shows no simulation run.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::browser::base_url;
use crate::ui::layout::TopBar;
use crate::ui::player::{Chunk, Policy, ViewId};
use crate::ui::router::RouteId;
use crate::ui::tools::submissions;
use crate::words::{Key, key};
use yew::prelude::*;

pub struct SubmissionsRoute;

impl SubmissionsRoute {
    pub(super) fn view(page: &Page) -> Html {
        html! { <>{TopBar::new(None, page.is_dark, false).view(Html::default())}{submissions::view(&page.tools.submissions)}</> }
    }
}

impl Route for SubmissionsRoute {
    fn id(&self) -> RouteId {
        RouteId::Submissions
    }

    fn policy(&self, _: &Page) -> Policy {
        Policy::without_run()
    }

    fn open(&self, page: &mut Page) {
        page.set_route(&SubmissionsRoute);
        if !page.location.fragment.is_empty() {
            page.update(
                submissions::Message::SetInput(base_url() + &page.location.to_url()).into(),
            );
        }
    }

    fn css_classes(&self, _: &Page) -> Classes {
        Classes::new()
    }

    fn view(&self, page: &Page) -> Html {
        chunks::workbench::view_submissions(page)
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
        Some(key!("proofs.title"))
    }
}
