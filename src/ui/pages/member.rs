//! *Be this member*: the run of the workbench, as the selected member knows it.

use super::{Kind, Page, Place, Workbench, chunks};
use crate::raft::NodeId;
use crate::ui::elements::{click, play_button};
use crate::ui::layout::{self, brand, language_button, theme_button};
use crate::ui::run::{Chunk, Effect, Navigation, ViewId};
use crate::ui::tools::{Message, knowledge, timeline};
use crate::words::tr;
use yew::prelude::*;

pub struct Member;

impl Member {
    pub(super) fn view(page: &Page) -> Html {
        let (run, state) = (&page.run, &page.tools.knowledge);
        let play = play_button(run.playback.playing, timeline::Message::Play);
        html! {
            <>
                <header class="topbar">
                    <h1>{brand()}</h1>
                    {knowledge::chooser(state, run)}
                    <button type="button" class="btn primary" id="know-leave" onclick={click(Navigation::Be)}>{tr!("know.leave")}</button>
                    {language_button()}
                    {theme_button(page.dark)}
                </header>
                <main>
                    {knowledge::picture(state)}
                    {knowledge::table(state, true)}
                    {knowledge::sentence(state, run)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>{knowledge::transport(run, play)}</footer>
                {page.panels()}
            </>
        }
    }
}

impl Kind for Member {
    fn name(&self) -> &'static str {
        "member"
    }

    fn classes(&self, _: &Page) -> Classes {
        classes!("as-member")
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::workbench::draw_member(page)
    }

    fn needs(&self) -> &'static [Chunk] {
        Chunk::TOOLS
    }

    fn place(&self, _: &Page, view: ViewId) -> Place {
        match view {
            ViewId::Help => Place::Here,
            _ => Place::Nowhere,
        }
    }

    fn member(&self, page: &Page) -> Option<NodeId> {
        Some(page.run.member)
    }

    /// A step leads to what happens to this member, and not to the next event anywhere.
    fn divert(&self, page: &Page, message: Message) -> Option<Message> {
        use timeline::Message::{Step, StepChosen};
        Some(match message {
            Message::Timeline(Step(_, forward) | StepChosen(forward)) => {
                knowledge::Message::Step(forward).into()
            }
            Message::Layout(layout::Message::Escape) if page.layout.panel.is_none() => {
                Navigation::Be.into()
            }
            _ => message,
        })
    }
}

impl Page {
    /// Whether this page leads to what one member knows.
    pub(super) fn can_be(&self) -> bool {
        self.kind.name() == Workbench.name()
    }

    /// Goes there, or back to the workbench.
    pub(super) fn be(&mut self) {
        if self.can_be() {
            self.turn_to(&Member);
            self.effects.push(Effect::Focus("#know-leave"));
        } else if self.kind.name() == Member.name() {
            self.turn_to(&Workbench);
            self.effects
                .push(Effect::Focus(".action-bar .be, .member[aria-pressed=true]"));
        }
    }
}
