//! What several pages show.

use super::keys::help as keys;
use super::{Page, chunks};
use crate::ui::elements::{DefinitionBox, button};
use crate::ui::layout;
use crate::ui::run::{Chunk, ViewId};
use crate::ui::tools::picture::Seen;
use crate::ui::tools::{branches, embed, help, picture, sentence, sequence, share, stage, write};
use crate::words::{language, tr};
use yew::prelude::*;

impl Page {
    pub fn draw(&self) -> Html {
        // With another key, Yew creates all elements again: no text in the old language stays.
        let key = format!("{} {}", self.kind.name(), language().tag());
        let printed = self.printout.is_some().then_some("printed");
        html! {
            <>
                // It comes first, so its pictures find their own patterns, and not those of the hidden page.
                if let Some(printout) = &self.printout { <article class="printout">{printout.clone()}</article> }
                <div class={classes!("page", self.kind.classes(self), printed)} {key}>
                    if self.is_drawable() { {self.kind.draw(self)} }
                </div>
                {self.waiting_note()}
            </>
        }
    }

    pub(super) fn stage(&self) -> Html {
        stage::view(&self.tools.stage, &self.run, self.can_be())
    }

    /// Renders the cluster with its status line, and the `panels` beside or below it. `styles/bench.css` arranges them.
    pub(super) fn bench(&self, stage: Html, has: Classes, panels: Html) -> Html {
        let (run, state) = (&self.run, &self.tools.stage);
        let class = classes!(
            "bench-grid",
            has,
            self.layout.is_open(ViewId::Cut).then_some("has-cut"),
            stage::has_action_bar(state, run).then_some("has-bar"),
        );
        html! {
            <div class="bench">
                <div {class}>
                    <div class="stagecol">{stage}{sentence::view(run, &self.said)}</div>
                    <div class="desk">{stage::cut_panel(state, run)}{panels}</div>
                </div>
            </div>
        }
    }

    pub(super) fn console(&self) -> Html {
        self.once_loaded(Chunk::Console, chunks::console::draw)
    }

    pub(super) fn write(&self) -> Html {
        let page = self;
        let playback = &page.run.playback;
        // During a quiet time the rate is higher, but then there is nothing to read.
        let rate = playback.rate().min(playback.speed.us_per_ms());
        let followed = page.schedule.can_be_followed(rate);
        write::view(&page.tools.write, &page.run, followed, !page.kind.leads())
    }

    /// What *Save picture* would save.
    fn seen(&self) -> Seen {
        let leads = self.kind.leads();
        match self.layout.stage {
            _ if self.kind.member(self).is_some() || leads && self.tools.lesson.sums_up() => {
                Seen::Other
            }
            ViewId::Sequence if !leads => {
                Seen::File(sequence::paper(&self.tools.sequence, &self.run))
            }
            // It has buttons of its own.
            ViewId::Strip if !leads => Seen::Other,
            _ => Seen::Stage,
        }
    }

    /// The panel that is open.
    pub(super) fn panel(&self) -> Html {
        let (tools, run) = (&self.tools, &self.run);
        match self.layout.panel {
            Some(ViewId::Branches) => branches::view(&tools.branches, run),
            Some(ViewId::Share) => share::panel(&tools.share, picture::buttons(run, self.seen())),
            Some(ViewId::Embed) => embed::dialog(&tools.embed),
            Some(ViewId::Help) => help(run.incident.is_none(), run.shop.is_some()),
            _ => Html::default(),
        }
    }

    /// Panels and dialogs, which cover everything else.
    pub(super) fn panels(&self) -> Html {
        let (page, tools) = (self, &self.tools);
        html! {
            <>
                if page.layout.panel.is_some_and(|panel| panel != ViewId::Cut) {
                    {page.once_loaded(Chunk::Workbench, chunks::workbench::draw_panel)}
                }
                if !page.mistakes.is_empty() { {mistakes(&page.mistakes)} }
                {share::dialogs(&tools.share)}
                <DefinitionBox />
            </>
        }
    }
}

/// The dialog with the keys. `can_act`: whether a person can do anything to the members.
fn help(can_act: bool, has_shop: bool) -> Html {
    help::dialog(&keys(can_act), can_act, has_shop)
}

/// A note about the parameters of the address that could not be read.
fn mistakes(mistakes: &[String]) -> Html {
    html! {
        <div class="address-note" role="alert">
            {for mistakes.iter().map(|mistake| html! { <p>{mistake.clone()}</p> })}
            {button("btn", tr!("stage.close"), layout::Message::Understood)}
        </div>
    }
}
