//! What several pages show.

use super::shortcuts::help_entries as keys;
use super::{Page, chunks};
use crate::ui::components::{DefinitionTooltip, button};
use crate::ui::layout;
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::image_export::ImageSource;
use crate::ui::tools::{
    branches, embed, help, image_export, request_form, sequence, share, stage, status_line,
};
use crate::words::{language, tr};
use yew::prelude::*;

impl Page {
    pub fn view(&self) -> Html {
        // With another key, Yew creates all elements again: no text in the old language stays.
        let key = format!("{} {}", self.route.name(), language().tag());
        let printed = self.printout.is_some().then_some("printed");
        html! {
            <>
                // It comes first, so its pictures find their own patterns, and not those of the hidden page.
                if let Some(printout) = &self.printout { <article class="printout">{printout.clone()}</article> }
                <div class={classes!("page", self.route.css_classes(self), printed)} {key}>
                    if self.is_route_loaded() { {self.route.view(self)} }
                </div>
                {self.view_loading_banner()}
            </>
        }
    }

    pub(super) fn view_stage(&self) -> Html {
        stage::view(&self.tools.stage, &self.player, self.can_open_member_view())
    }

    /// Renders the cluster with its status line, and the `panels` beside or below it. `styles/bench.css` arranges them.
    pub(super) fn view_stage_grid(&self, stage: Html, classes: Classes, panels: Html) -> Html {
        let (player, state) = (&self.player, &self.tools.stage);
        let class = classes!(
            "bench-grid",
            classes,
            self.layout.is_open(ViewId::Cut).then_some("has-cut"),
            stage::has_action_bar(state, player).then_some("has-bar"),
        );
        html! {
            <div class="bench">
                <div {class}>
                    <div class="stagecol">{stage}{status_line::view(player, &self.announcement)}</div>
                    <div class="desk">{stage::render_partition_panel(state, player)}{panels}</div>
                </div>
            </div>
        }
    }

    pub(super) fn view_console(&self) -> Html {
        self.view_when_loaded(Chunk::Console, chunks::console::view)
    }

    pub(super) fn view_write_form(&self) -> Html {
        let page = self;
        let playback = &page.player.playback;
        // During a quiet time the rate is higher, but then there is nothing to read.
        let rate = playback.rate().min(playback.speed.us_per_ms());
        let is_readable = page.schedule.is_easy_to_follow(rate);
        request_form::view(
            &page.tools.request_form,
            &page.player,
            is_readable,
            !page.route.is_lesson(),
        )
    }

    /// What *Save picture* would save.
    fn exportable_image(&self) -> ImageSource {
        let is_lesson = self.route.is_lesson();
        match self.layout.stage {
            _ if self.route.viewed_member(self).is_some()
                || is_lesson && self.tools.lesson.shows_summary() =>
            {
                ImageSource::Unavailable
            }
            ViewId::Sequence if !is_lesson => {
                ImageSource::Svg(sequence::export_svg(&self.tools.sequence, &self.player))
            }
            // It has buttons of its own.
            ViewId::Storyboard if !is_lesson => ImageSource::Unavailable,
            _ => ImageSource::Stage,
        }
    }

    /// The panel that is open.
    pub(super) fn view_open_panel(&self) -> Html {
        let (tools, player) = (&self.tools, &self.player);
        match self.layout.overlay {
            Some(ViewId::Branches) => branches::view(&tools.branches, player),
            Some(ViewId::Share) => share::view_panel(
                &tools.share,
                image_export::view_export_buttons(player, self.exportable_image()),
            ),
            Some(ViewId::Embed) => embed::view_dialog(&tools.embed),
            Some(ViewId::Help) => {
                help_dialog(player.incident.is_none(), player.kubernetes.is_some())
            }
            _ => Html::default(),
        }
    }

    /// Panels and dialogs, which cover everything else.
    pub(super) fn view_overlays(&self) -> Html {
        let (page, tools) = (self, &self.tools);
        html! {
            <>
                if page.layout.overlay.is_some_and(|panel| panel != ViewId::Cut) {
                    {page.view_when_loaded(Chunk::Workbench, chunks::workbench::view_open_panel)}
                }
                if !page.url_errors.is_empty() { {view_url_errors(&page.url_errors)} }
                {share::view_dialogs(&tools.share)}
                <DefinitionTooltip />
            </>
        }
    }
}

/// The dialog with the keys. `can_act`: whether a person can do anything to the members.
fn help_dialog(can_act: bool, has_kubernetes: bool) -> Html {
    help::render_dialog(&keys(can_act), can_act, has_kubernetes)
}

/// A note about the parameters of the address that could not be read.
fn view_url_errors(errors: &[String]) -> Html {
    html! {
        <div class="address-note" role="alert">
            {for errors.iter().map(|error| html! { <p>{error.clone()}</p> })}
            {button("btn", tr!("stage.close"), layout::Message::DismissUrlErrors)}
        </div>
    }
}
