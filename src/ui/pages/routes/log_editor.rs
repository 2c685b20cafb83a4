//! The route of *Edit logs*. It shows typed logs instead of a run, so `?logs=` opens without the workbench's chunk.

use super::{Route, RouteInfo, TargetRoute};
use crate::ui::components::ViewSwitch;
use crate::ui::layout::{Section, TopBar};
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Exports, PageArea, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::tools::{log_editor, share};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) struct LogEditorRoute;

impl LogEditorRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let (state, is_whole_page) = (&page.tools.log_editor, !page.is_embedded);
        let bar = TopBar {
            links_current: true,
            share_button: share::view_button(page.layout.is_sharing()),
            ..TopBar::new(Some(Section::Workbench), page.is_dark, false)
        };
        html! {
            <>
                if is_whole_page { {bar.view(Html::default())} }
                <main class="given">
                    if !is_whole_page { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                    {log_editor::view_panel(state, is_whole_page)}
                    if is_whole_page {
                        <div class="given-bar">
                            // The tabs lead back to the run from which the editor was opened.
                            if page.runs.claimed_slot(&page.player).is_some() { {ViewSwitch::for_workbench(ViewId::Logs, true).view()} }
                            <p>{tr!("preset.basic-raft")}</p>
                        </div>
                    }
                    <div class="given-stage">{log_editor::view_figure(state)}{log_editor::view_detail(state)}</div>
                </main>
                {view_overlays(page)}
            </>
        }
    }
}

impl Route for LogEditorRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                title: Some(key!("given.title")),
                shows_run: false,
                prefetches_when_embedded: false,
                ..RouteInfo::new(
                    RouteId::LogEditor,
                    Chunk::Lesson,
                    chunks::lesson::view_log_editor,
                    "log-editor",
                )
            }
        }
    }

    fn policy(&self, _: &Page) -> Policy {
        Policy {
            exports: Exports::GivenLogs,
            ..Policy::without_run()
        }
    }

    fn open(&self, page: &mut Page) {
        let logs = page
            .location()
            .get(Parameter::Logs)
            .unwrap_or_default()
            .to_owned();
        let hides_answers = page.location().get(Parameter::Answers) == Some("hidden");
        page.update(
            log_editor::Message::OpenUrl {
                logs,
                hides_answers,
            }
            .into(),
        );
    }

    /// Makes the URL a link to the typed logs. An embed keeps the logs of its exercise.
    fn describe(&self, page: &Page, mut location: Location) -> Location {
        if let Some(link) = page
            .tools
            .log_editor
            .link
            .as_ref()
            .filter(|_| !page.is_embedded)
        {
            for parameter in [Parameter::Logs, Parameter::Answers] {
                location.set(parameter, link.get(parameter));
            }
        }
        location
    }

    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        match view.info().area {
            _ if page.is_embedded => TargetRoute::Unavailable,
            _ if view.is_share_tab() => TargetRoute::ThisRoute,
            PageArea::Stage => TargetRoute::Workbench,
            _ => TargetRoute::Unavailable,
        }
    }
}
