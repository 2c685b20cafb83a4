//! The page about the incident of a real cluster: its text beside the stage and the timeline.

use super::{Kind, Page, Place, chunks};
use crate::ui::layout::plain_bar;
use crate::ui::run::{Area, Chunk, ViewId};
use crate::ui::tools::{incident, sentence, timeline};
use crate::words::{Key, key, tr};
use yew::prelude::*;

pub struct Incident;

impl Incident {
    pub(super) fn view(page: &Page) -> Html {
        let state = &page.tools.incident;
        let opens = (!state.has_incident()).then_some("opens");
        html! {
            <>
                {plain_bar(page.dark)}
                <main class={classes!("incident", opens)}>
                    <div class="incident-words">{incident::view(state)}</div>
                    if page.run.incident.is_some() { {world(page)} }
                </main>
                {page.panels()}
            </>
        }
    }
}

impl Kind for Incident {
    fn name(&self) -> &'static str {
        "incident"
    }

    fn classes(&self, _: &Page) -> Classes {
        classes!("incident-page")
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::incident::draw(page)
    }

    fn needs(&self) -> &'static [Chunk] {
        Chunk::LOGS
    }

    fn place(&self, _: &Page, view: ViewId) -> Place {
        match view.row().area == Area::Stage || view == ViewId::Help {
            true => Place::Here,
            false => Place::Nowhere,
        }
    }

    fn has_run(&self) -> bool {
        false
    }

    fn title(&self) -> Option<Key> {
        Some(key!("incident.title"))
    }
}

fn world(page: &Page) -> Html {
    let (run, scene) = (&page.run, page.run.scene());
    html! {
        <div class="incident-world">
            {page.stages()}
            {sentence::view(run, &page.said)}
            <footer class="incident-time" aria-label={tr!("play.title")}>
                {timeline::small(run)}
                <time class="mono" data-testid="incident-clock">{scene.clock(scene.position().time)}</time>
                {timeline::view(&page.tools.timeline, run)}
            </footer>
        </div>
    }
}
