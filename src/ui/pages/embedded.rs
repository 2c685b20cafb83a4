//! Inside another page: the stage, the sentence, and the tools that the embedding page asks for.

use super::{Kind, Page, Place, chunks};
use crate::ui::elements::button;
use crate::ui::layout;
use crate::ui::run::{Chunk, ViewId};
use crate::ui::tools::{log, sentence, timeline};
use crate::words::say;
use yew::prelude::*;

pub struct Embedded;

impl Kind for Embedded {
    fn name(&self) -> &'static str {
        "embedded"
    }

    fn classes(&self, _: &Page) -> Classes {
        classes!("lesson", "embedded")
    }

    fn draw(&self, page: &Page) -> Html {
        let run = &page.run;
        let shows = |view| page.layout.show.contains(&view);
        let with_needed = [ViewId::Log, ViewId::Write, ViewId::Console]
            .into_iter()
            .any(shows)
            .then_some("with-needed");
        html! {
            <>
                <main class={classes!("lesson-world", with_needed)}>
                    <h1 class="visually-hidden">{say!("top.brand")}</h1>
                    <div class="stagewrap">{page.stage()}</div>
                    {sentence::view(run, &page.said)}
                    if shows(ViewId::Log) { <div class="needed">{log::view(run, true, log::Look::Usual)}</div> }
                    if shows(ViewId::Write) { <div class="needed"><div class="write">{page.write()}</div></div> }
                    if shows(ViewId::Console) { <div class="needed"><div class="write">{page.console()}</div></div> }
                    if shows(ViewId::Branches) { {page.once_loaded(Chunk::Workbench, chunks::workbench::draw_timeline)} }
                    <footer class="transport" aria-label={say!("play.title")}>
                        {timeline::small(run)}
                        {button("btn ghost", say!("embed.full"), layout::Message::Full)}
                    </footer>
                </main>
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
