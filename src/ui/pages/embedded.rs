//! Inside another page: the stage, the sentence, and the tools that the embedding page asks for.

use super::{Kind, Page, Place, chunks};
use crate::ui::elements::button;
use crate::ui::layout;
use crate::ui::run::{Chunk, ViewId};
use crate::ui::tools::{log, stage, timeline};
use crate::words::tr;
use yew::prelude::*;

pub struct Embedded;

impl Kind for Embedded {
    fn name(&self) -> &'static str {
        "embedded"
    }

    fn classes(&self, _: &Page) -> Classes {
        classes!("embedded")
    }

    fn draw(&self, page: &Page) -> Html {
        let run = &page.run;
        let shows = |view| page.layout.show.contains(&view);
        let parts = [
            (ViewId::Log, "has-log"),
            (ViewId::Write, "has-form"),
            (ViewId::Console, "has-console"),
        ];
        let has = parts
            .into_iter()
            .filter(|(view, _)| shows(*view))
            .map(|(_, class)| class);
        let panels = html! {
            <>
                if shows(ViewId::Log) { {log::view(run, log::Look::Usual)} }
                if shows(ViewId::Write) { <div class="write">{page.write()}</div> }
                if shows(ViewId::Console) { <div class="write console-dock">{page.console()}</div> }
            </>
        };
        html! {
            <>
                <main>
                    <h1 class="visually-hidden">{tr!("top.brand")}</h1>
                    {page.bench(html! { <div class="stagewrap">{stage::of_embed(&page.tools.stage, run)}</div> }, has.collect(), panels)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    if shows(ViewId::Branches) { {page.once_loaded(Chunk::Workbench, chunks::workbench::draw_timeline)} }
                    {timeline::small(run)}
                    {button("btn ghost", tr!("embed.full"), layout::Message::Full)}
                </footer>
                {log::card(&page.tools.log)}
                {page.panels()}
            </>
        }
    }

    fn place(&self, page: &Page, view: ViewId) -> Place {
        let shown = [ViewId::Stage, ViewId::Cut];
        match shown.contains(&view) || page.layout.show.contains(&view) {
            true => Place::Here,
            false => Place::Nowhere,
        }
    }
}
