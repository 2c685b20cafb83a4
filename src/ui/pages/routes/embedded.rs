//! The route for iframes: the cluster diagram, the status line, and the UI panels that the host page requests.

use super::{Persistence, Route, RouteInfo, TargetRoute};
use crate::ui::components::{PlaybackBar, button, full_screen_button};
use crate::ui::layout;
use crate::ui::pages::views::figures::view_figure_or;
use crate::ui::pages::views::loading::view_when_loaded;
use crate::ui::pages::views::logs::{figure_caption, view_edit_logs_button};
use crate::ui::pages::views::panels::{
    view_client, view_console, view_scenario_bar, view_stage, view_stage_grid,
};
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{CardPlacement, Chunk, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::client::Commands;
use crate::ui::tools::{help, log, scenario_bar, share};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) struct EmbedRoute;

impl EmbedRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let player = &page.player;
        let shows = |view| {
            page.layout.embed_views.contains(&view)
                && !page.hides_controls()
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
                if shows(ViewId::Log) { {log::view(player, log::MatrixPlacement::Panel)} }
                if shows(ViewId::Write) { <div class="write">{view_client(page, Commands::IN_MENU, false)}</div> }
                if shows(ViewId::Console) { <div class="write console-dock">{view_console(page)}</div> }
            </>
        };
        let editor = &page.tools.log_editor;
        let is_exercise = editor.owns_run(player) && page.shows_logs_view();
        let caption = if is_exercise {
            editor.caption.as_deref()
        } else {
            figure_caption(page)
        };
        let has_caption = is_exercise || caption.is_some();
        let stage = html! {
            <div class={classes!("stagewrap", has_caption.then_some("with-caption"))}>
                {view_figure_or(page, || view_stage(page))}
                if has_caption { <p class="logs-caption">{caption}</p> }
                if is_exercise { {view_edit_logs_button()} }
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
                {share::view_button(page.layout.is_sharing())}{full_screen_button(page.layout.block_mode)}
            } else {
                {open}{help::view_button()}
            }
        };
        html! {
            <>
                <main>
                    <h1 class="visually-hidden">{tr!("top.brand")}</h1>
                    {view_scenario_bar(page)}
                    {view_stage_grid(page, stage, classes.chain(has_caption.then_some("has-caption")).collect(), panels)}
                </main>
                if !page.hides_controls() { <footer class="transport" aria-label={tr!("play.title")}>
                    if shows(ViewId::Branches) { {view_when_loaded(page, Chunk::Workbench, chunks::workbench::view_timeline)} }
                    {PlaybackBar { end, ..PlaybackBar::default() }.view(player)}
                </footer> }
                if has_script { <div class="height-ruler" /><div class="page-ruler" data-fixed-height="" /> }
                {log::view_tooltip(&page.tools.log)}
                {view_overlays(page)}
            </>
        }
    }
}

impl Route for EmbedRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                persistence: Persistence::WholeRun(RunSlot::Transient),
                prefetched_chunks: &[],
                ..RouteInfo::new(
                    RouteId::Embed,
                    Chunk::Controls,
                    chunks::controls::view_embed,
                    "embedded",
                )
            }
        }
    }

    fn policy(&self, page: &Page) -> Policy {
        Policy {
            cards: if page.layout.embed_views.is_empty() {
                CardPlacement::OnStage
            } else {
                CardPlacement::OnLargeStage
            },
            shows_write_button: page.layout.embed_views.contains(&ViewId::Write),
            storage: Some(RunSlot::Transient),
            ..Policy::default()
        }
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

    fn state_classes(&self, page: &Page) -> Classes {
        classes!(
            page.player.script.is_some().then_some("with-scenario"),
            page.hides_controls().then_some("without-controls")
        )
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
