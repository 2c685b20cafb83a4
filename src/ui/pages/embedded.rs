//! The route for iframes: the cluster diagram, the status line, and the UI panels that the host page requests.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::{help, log, stage, timeline};
use crate::words::tr;
use yew::prelude::*;

pub struct EmbedRoute;

impl EmbedRoute {
    pub(super) fn view(page: &Page) -> Html {
        let player = &page.player;
        let shows = |view| page.layout.embed_views.contains(&view);
        let parts = [
            (ViewId::Log, "has-log"),
            (ViewId::Write, "has-form"),
            (ViewId::Console, "has-console"),
        ];
        let shown = parts.into_iter().filter(|(view, _)| shows(*view));
        let classes = shown.map(|(_, class)| class);
        let panels = html! {
            <>
                if shows(ViewId::Log) { {log::view(player, log::MatrixStyle::Standard)} }
                if shows(ViewId::Write) { <div class="write">{page.view_write_form()}</div> }
                if shows(ViewId::Console) { <div class="write console-dock">{page.view_console()}</div> }
            </>
        };
        html! {
            <>
                <main>
                    <h1 class="visually-hidden">{tr!("top.brand")}</h1>
                    {page.view_stage_grid(html! { <div class="stagewrap">{stage::view_for_embed(&page.tools.stage, player)}</div> }, classes.collect(), panels)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    if shows(ViewId::Branches) { {page.view_when_loaded(Chunk::Workbench, chunks::workbench::view_timeline)} }
                    {timeline::view_lesson_controls(player)}
                    {button("btn ghost", tr!("embed.full"), layout::Message::OpenInNewTab)}
                    {help::view_button()}
                </footer>
                {log::view_tooltip(&page.tools.log)}
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for EmbedRoute {
    fn name(&self) -> &'static str {
        "embedded"
    }

    fn css_classes(&self, _: &Page) -> Classes {
        classes!("embedded")
    }

    fn view(&self, page: &Page) -> Html {
        chunks::controls::view_embed(page)
    }

    fn required_chunks(&self) -> &'static [Chunk] {
        &[Chunk::Controls]
    }

    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        let shown = [ViewId::Stage, ViewId::Cut, ViewId::Help];
        if shown.contains(&view) || page.layout.embed_views.contains(&view) {
            TargetRoute::ThisRoute
        } else {
            TargetRoute::Unavailable
        }
    }
}
