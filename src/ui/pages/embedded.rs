//! The route for iframes: the cluster diagram, the status line, and the UI panels that the host page requests.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::components::{PlaybackBar, button, full_screen_button};
use crate::ui::layout;
use crate::ui::player::{CardPlacement, Chunk, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::{help, log, scenario_bar, share};
use crate::words::tr;
use yew::prelude::*;

pub struct EmbedRoute;

impl EmbedRoute {
    pub(super) fn view(page: &Page) -> Html {
        let player = &page.player;
        let shows = |view| {
            page.layout.embed_views.contains(&view)
                && !(view == ViewId::Log && page.shows_logs_view())
        };
        let parts = [
            (ViewId::Log, "has-log"),
            (ViewId::Write, "has-form"),
            (ViewId::Console, "has-console"),
        ];
        let shown = parts.into_iter().filter(|(view, _)| shows(*view));
        let classes = shown.map(|(_, class)| class);
        let panels = html! {
            <>
                if shows(ViewId::Log) { {log::view(player, log::MatrixFrame::Panel)} }
                if shows(ViewId::Write) { <div class="write">{page.view_client(true, false)}</div> }
                if shows(ViewId::Console) { <div class="write console-dock">{page.view_console()}</div> }
            </>
        };
        let editor = &page.tools.log_editor;
        let is_exercise = editor.owns_run(player) && page.shows_logs_view();
        let caption = if is_exercise {
            editor.caption.as_deref()
        } else {
            page.figure_caption()
        };
        let has_caption = is_exercise || caption.is_some();
        let stage = html! {
            <div class={classes!("stagewrap", has_caption.then_some("with-caption"))}>
                {page.view_logs_or(|| page.view_stage())}
                if has_caption { <p class="logs-caption">{caption}</p> }
                if is_exercise { {page.view_edit_logs_button()} }
            </div>
        };
        let open = button(
            "btn ghost",
            tr!("embed.full"),
            layout::Message::OpenInNewTab,
        );
        let has_script = player.script.is_some();
        let end = html! {
            if has_script {
                {button("btn ghost", tr!("playground.reset"), scenario_bar::Message::Reset)}
                {share::view_button(page.layout.is_sharing())}{full_screen_button()}
            } else {
                {open}{help::view_button()}
            }
        };
        html! {
            <>
                <main>
                    <h1 class="visually-hidden">{tr!("top.brand")}</h1>
                    {page.view_scenario_bar()}
                    {page.view_stage_grid(stage, classes.chain(has_caption.then_some("has-caption")).collect(), panels)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    if shows(ViewId::Branches) { {page.view_when_loaded(Chunk::Workbench, chunks::workbench::view_timeline)} }
                    {PlaybackBar { end, ..PlaybackBar::default() }.view(player)}
                </footer>
                if has_script { <div class="height-ruler" /><div class="page-ruler" data-fixed-height="" /> }
                {log::view_tooltip(&page.tools.log)}
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for EmbedRoute {
    fn id(&self) -> RouteId {
        RouteId::Embed
    }

    fn policy(&self, page: &Page) -> Policy {
        Policy {
            cards: if page.layout.embed_views.is_empty() {
                CardPlacement::OnStage
            } else {
                CardPlacement::OnLargeStage
            },
            storage: Some(RunSlot::Transient),
            ..Policy::default()
        }
    }

    fn open_saved_run(&self, page: &mut Page) {
        page.open_slot(RunSlot::Transient);
    }

    /// Counts the runs of an embedded *Edit logs* as part of it, so that a reload returns to the exercise.
    fn url_route(&self, page: &Page) -> RouteId {
        if page.tools.log_editor.owns_run(&page.player) {
            RouteId::LogEditor
        } else {
            RouteId::Embed
        }
    }

    fn describe(&self, page: &Page, mut location: Location) -> Location {
        if location.get(Parameter::Show).is_none() {
            let shown = ViewId::EMBEDDABLE
                .iter()
                .filter(|it| page.layout.embed_views.contains(&it.1));
            location.set(
                Parameter::Show,
                Some(&shown.map(|it| it.0).collect::<Vec<_>>().join(",")),
            );
        }
        location
    }

    fn prefetched_chunks(&self, _: &Page) -> &'static [Chunk] {
        &[]
    }

    fn css_classes(&self, page: &Page) -> Classes {
        classes!(
            "embedded",
            page.player.script.is_some().then_some("with-scenario")
        )
    }

    fn view(&self, page: &Page) -> Html {
        chunks::controls::view_embed(page)
    }

    fn required_chunk(&self) -> Chunk {
        Chunk::Controls
    }

    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        if [ViewId::Stage, ViewId::Help].contains(&view)
            || page.layout.embed_views.contains(&view)
            || view.is_share_tab() && page.player.script.is_some()
        {
            TargetRoute::ThisRoute
        } else {
            TargetRoute::Unavailable
        }
    }
}
