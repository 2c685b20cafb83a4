//! The playground: the home page's cluster, which `?playground` shows alone.

use super::{Kind, Page, Place, chunks};
use crate::ui::elements::close_button;
use crate::ui::run::{Navigation, ViewId, Wait};
use crate::ui::tools::{Message, log, playground, stage};
use crate::view::playground::{TOUR_MEMBERS, new_cluster};
use crate::words::tr;
use yew::prelude::*;

#[non_exhaustive]
pub struct Playground;

impl Playground {
    pub(super) fn view(page: &Page) -> Html {
        let wires = page.tools.playground.cards.iter().map(|card| stage::Wire {
            client: card.id,
            member: card.via,
            is_active: card.is_waiting(),
        });
        html! {
            <>
                {page.playground(stage::of_playground(&page.run, wires.collect(), None))}
                {log::card(&page.tools.log)}
                {page.panels()}
            </>
        }
    }
}

impl Kind for Playground {
    fn name(&self) -> &'static str {
        "playground"
    }

    fn classes(&self, _: &Page) -> Classes {
        classes!("playground")
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::playground::draw(page)
    }

    /// The stage itself stands for the workbench: that is where *Workbench* leads.
    fn place(&self, page: &Page, view: ViewId) -> Place {
        match view {
            ViewId::Why => Place::Here,
            _ if page.is_embedded => Place::Nowhere,
            ViewId::Share | ViewId::Embed => Place::Here,
            _ => Place::Workbench,
        }
    }

    /// The playground has no selection.
    fn divert(&self, _: &Page, message: Message) -> Option<Message> {
        (!matches!(message, Message::Navigate(Navigation::Select(..)))).then_some(message)
    }

    fn follow(&self, page: &mut Page) {
        if chunks::playground::resume_after_action(page) {
            page.layout.close(ViewId::Why);
        }
        page.hold(page.layout.is_open(ViewId::Why));
    }

    /// The keys that scroll the page must keep doing so.
    fn has_shortcuts(&self) -> bool {
        false
    }

    fn leave(&self, page: &mut Page) {
        page.run.playback.wait = Wait::Not;
        (page.run.key, page.run.notice) = (None, None);
    }
}

impl Page {
    /// Creates the playground, with a cluster that plays at automatic speed. `alone`: whether it is meant for an iframe,
    /// without the tour and the links to other pages.
    pub(crate) fn new_playground(alone: bool, has_finished_tour: bool) -> Page {
        let mut page = Page::new(new_cluster(TOUR_MEMBERS));
        (page.kind, page.is_embedded) = (&Playground, alone);
        // A recording that the playground cannot continue opens with these parts instead.
        page.layout.show = vec![ViewId::Log, ViewId::Write];
        page.run.playback.set_automatic();
        let state = &mut page.tools.playground;
        state.has_finished_tour = has_finished_tour;
        state.start(&mut page.run, !alone && !has_finished_tour);
        page.refresh();
        page
    }

    pub fn is_playground(&self) -> bool {
        self.kind.name() == Playground.name()
    }

    /// Renders the playground around a stage.
    pub(crate) fn playground(&self, stage: Html) -> Html {
        let (state, run) = (&self.tools.playground, &self.run);
        html! {
            <main class="pg">
                if self.is_embedded { <h1 class="visually-hidden">{tr!("top.brand")}</h1> }
                <div class="pg-stage">{playground::client_cards(state, run)}{stage}</div>
                {playground::status_line(state, run)}
                <div class="pg-dock">{playground::actions(state, run)}{playground::transport(state, run)}</div>
                <div class="pg-side">
                    {playground::tour(state, run)}
                    {log::values(run)}
                    {playground::writes(state, run)}
                    if !self.is_embedded { {playground::restart_tour(state)} }
                    {playground::size(run)}
                    if self.layout.is_open(ViewId::Why) { {self.playground_answer()} }
                </div>
            </main>
        }
    }

    fn playground_answer(&self) -> Html {
        let title = tr!("why.page.title");
        html! {
            <section class="lesson-why" id="lesson-why" tabindex="-1" aria-label={title}>
                <h2 class="visually-hidden">{title}</h2>
                {close_button("lesson-why-close", Navigation::Close(ViewId::Why))}
                {chunks::workbench::draw_answer(self)}
            </section>
        }
    }
}
