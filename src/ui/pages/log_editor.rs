//! The route of *Edit logs*. It shows typed logs instead of a run, so `?logs=` opens without the workbench's chunk.

use super::workbench::view_stage_switch;
use super::{Page, Route, TargetRoute, chunks};
use crate::ui::layout::{Section, TopBar};
use crate::ui::player::{Chunk, PageArea, ViewId};
use crate::ui::tools::log_editor;
use crate::words::{Key, key, tr};
use yew::prelude::*;

pub(crate) struct LogEditorRoute;

impl LogEditorRoute {
    pub(super) fn view(page: &Page) -> Html {
        let state = &page.tools.log_editor;
        html! {
            <>
                if !page.is_embedded { {TopBar::new(Some(Section::Workbench), page.is_dark, false).view(Html::default())} }
                <main class="given">
                    if page.is_embedded { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                    {log_editor::view_panel(state, page.is_embedded)}
                    if !page.is_embedded {
                        <div class="given-bar">{view_stage_switch(ViewId::Logs, true)}<p>{tr!("preset.basic-raft")}</p></div>
                    }
                    <div class="given-stage">{log_editor::view_figure(state)}{log_editor::view_detail(state)}</div>
                </main>
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for LogEditorRoute {
    fn name(&self) -> &'static str {
        "log-editor"
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("log-editor")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::editor::view(page)
    }

    fn required_chunks(&self) -> &'static [Chunk] {
        &[Chunk::LogEditor]
    }

    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        if view.info().area == PageArea::Stage && !page.is_embedded {
            TargetRoute::Workbench
        } else {
            TargetRoute::Unavailable
        }
    }

    fn shows_run(&self) -> bool {
        false
    }

    fn title(&self) -> Option<Key> {
        Some(key!("given.title"))
    }
}

impl Page {
    pub(crate) fn is_log_editor(&self) -> bool {
        self.route.name() == LogEditorRoute.name()
    }
}
