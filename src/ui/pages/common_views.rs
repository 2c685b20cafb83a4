//! The root view, and the view functions that several routes share.

use super::shortcuts::help_entries;
use super::{Page, chunks};
use crate::ui::components::{DefinitionTooltip, button, close_button};
use crate::ui::layout;
use crate::ui::player::{Chunk, Navigation, ViewId};
use crate::ui::tools::{branches, client, help, recent_runs, share, stage, status_line};
use crate::words::{language, tr};
use yew::prelude::*;

impl Page {
    pub fn view(&self) -> Html {
        // Changing the key makes Yew recreate every element, so no text stays in the old language.
        let key = format!("{} {}", self.route.id().name(), language().tag());
        let printed = self.printout.is_some().then_some("printed");
        html! {
            <>
                // The printout comes first, so that its SVG pattern ids resolve to it and not to the hidden page.
                if let Some(printout) = &self.printout { <article class="printout">{printout.clone()}</article> }
                <div class={classes!("page", self.route.css_classes(self), printed)} {key}>
                    if let Some(content) = self.view_instead_of_scenario() {
                        {content}
                    } else if self.is_route_loaded() {
                        {self.route.view(self)}
                    }
                </div>
                // Outside the page, no route's styles reach the drawings that are exported.
                if self.layout.is_sharing() { {chunks::workbench::view_share_dialog(self)} }
                {self.view_loading_banner()}
            </>
        }
    }

    pub(super) fn view_stage(&self) -> Html {
        stage::view(&self.player, self.card_for_stage(), false)
    }

    /// Renders the cluster with its status line, and the `panels` beside or below it. `styles/bench.css` arranges them.
    pub(super) fn view_stage_grid(&self, stage: Html, classes: Classes, panels: Html) -> Html {
        let card = self.view_docked_card();
        html! {
            <div class="bench">
                <div class={classes!("bench-grid", classes, card.as_ref().map(|_| "has-card"))}>
                    <div class="stagecol">{stage}{status_line::view(&self.player, &self.announcement)}{self.view_run_notice()}</div>
                    <div class="desk">{card}{panels}</div>
                </div>
            </div>
        }
    }

    pub(super) fn view_run_notice(&self) -> Html {
        recent_runs::view_notice(&self.tools.recent_runs)
    }

    pub(super) fn view_console(&self) -> Html {
        self.view_when_loaded(Chunk::Console, chunks::console::view)
    }

    /// Renders the client and its requests. `has_question` hides details that would give away a quiz answer.
    pub(super) fn view_client(&self, offers_delete: bool, has_question: bool) -> Html {
        let playback = &self.player.playback;
        // The rate is higher while idle time is skipped, but then there is nothing to read.
        let rate = playback.rate().min(playback.speed.us_per_ms());
        let is_readable = self.frame_schedule.can_user_follow_events(rate);
        let form = &self.tools.client;
        html! {
            <>
                {client::view_form(form, &self.player, offers_delete)}
                {client::view_list(form, &self.player, is_readable, has_question)}
            </>
        }
    }

    /// Renders the explanation that a *Why?* button opens, as an inline section. It is for lessons and the home page,
    /// which lack the side panel that normally shows explanations.
    pub(super) fn view_inline_explanation(&self) -> Html {
        let title = tr!("why.page.title");
        html! {
            <section class="lesson-why" id="lesson-why" tabindex="-1" aria-label={title}>
                <h2 class="visually-hidden">{title}</h2>
                {close_button("lesson-why-close", Navigation::CloseView(ViewId::Why))}
                {chunks::workbench::view_explanation(self)}
            </section>
        }
    }

    /// Renders the open overlay panel, if any.
    pub(super) fn view_overlay_panel(&self) -> Html {
        let (tools, player) = (&self.tools, &self.player);
        match self.layout.overlay {
            Some(ViewId::Branches) => branches::view(&tools.branches, player),
            Some(ViewId::Help) => {
                let can_act = player.incident.is_none();
                help::view_dialog(
                    &help_entries(can_act),
                    can_act,
                    player.kubernetes().is_some(),
                )
            }
            _ => Html::default(),
        }
    }

    /// Renders everything that floats above the page: the overlay panel, URL errors, dialogs and the definition
    /// tooltip.
    pub(super) fn view_overlays(&self) -> Html {
        html! {
            <>
                if self.layout.overlay.is_some() && !self.layout.is_sharing() {
                    {self.view_when_loaded(Chunk::Workbench, chunks::workbench::view_open_panel)}
                }
                if !self.url_errors.is_empty() { {view_url_errors(&self.url_errors)} }
                {share::view_dialogs(&self.tools.share)}
                <DefinitionTooltip />
            </>
        }
    }
}

/// Renders a dismissible alert that lists the invalid URL parameters.
fn view_url_errors(errors: &[String]) -> Html {
    html! {
        <div class="address-note" role="alert">
            {for errors.iter().map(|error| html! { <p>{error.clone()}</p> })}
            {button("btn", tr!("stage.close"), layout::Message::DismissUrlErrors)}
        </div>
    }
}
