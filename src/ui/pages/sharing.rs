//! Fills the tabs of the *Share* dialog for the current screen.

use super::image_frame::ImageDrawings;
use super::{Page, chunks};
use crate::ui::browser::base_url;
use crate::ui::player::{Chunk, Exports, ViewId};
use crate::ui::router::{Location, Parameter};
use crate::ui::tools::image_export::{
    self, Drawings as _, ImageKind, ImageView, PanelInputs, ScreenState, StillSource,
};
use crate::ui::tools::{embed, log, log_editor, recent_runs, sequence, share, stage};
use crate::words::tr;
use yew::prelude::*;

/// The width and the height of an image of only the ring.
const RING_IMAGE_SIZE: (f64, f64) = (840.0, 540.0);
/// The width and the row height of an image of only the logs.
const LOGS_IMAGE_SIZE: (f64, f64) = (1_020.0, 66.0);

impl Page {
    /// Creates the link and lists the recent runs. Call it when the dialog opens, on any tab.
    pub(super) fn on_share_open(&mut self) {
        let (tools, player) = (&mut self.tools, &self.player);
        let is_exploring = tools.lesson.is_exploring(player);
        let lesson = tools
            .lesson
            .shareable_lesson()
            .filter(|_| player.policy.exports != Exports::GivenLogs);
        tools.share.on_dialog_open(player, lesson, is_exploring);
        self.list_recent_runs();
    }

    /// Gives the *Image* or the *Embed* tab its content. Their chunk may arrive after the tab has opened.
    pub(super) fn prepare_export_tab(&mut self) {
        if self.layout.is_open(ViewId::Embed) {
            let logs = self.shared_logs().cloned();
            let (tools, player) = (&mut self.tools, &self.player);
            tools
                .embed
                .prepare(player, tools.share.lesson_to_share(), logs.as_ref());
            tools.embed.experiment = tools.experiments.active_name(player).map(str::to_owned);
        } else if self.layout.is_open(ViewId::Image) && !self.tools.image_export.is_prepared() {
            let screen = self.screen_state();
            self.tools.image_export.prepare(&self.player, screen);
        }
    }

    pub(super) fn view_share_dialog(&self) -> Html {
        let (tab, state) = (
            self.layout.overlay.unwrap_or(ViewId::Share),
            &self.tools.share,
        );
        let is_logs = self.player.policy.exports == Exports::GivenLogs;
        let content = match (tab, self.shared_logs()) {
            (ViewId::File, _) => share::view_file_tab(
                state,
                !is_logs,
                recent_runs::view_list(&self.tools.recent_runs),
            ),
            (_, None) if is_logs => {
                html! { <p class="error" role="alert">{tr!("share.invalid-logs")}</p> }
            }
            (ViewId::Share, Some(logs)) => share::view_logs_link_tab(state, logs),
            (ViewId::Share, None) => share::view_link_tab(state, self.route.share_location(self)),
            _ => self.view_when_loaded(Chunk::Export, chunks::export::view_tab),
        };
        let options = match (tab, is_logs) {
            (ViewId::File, true) | (ViewId::Image, false) => Html::default(),
            (ViewId::Image, true) => {
                log_editor::view_hide_checkbox(&self.tools.log_editor, tr!("sheet.hide"))
            }
            (_, true) => log_editor::view_hide_checkbox(&self.tools.log_editor, tr!("given.hide")),
            (_, false) => share::view_subject_switch(state),
        };
        share::view_dialog(tab, options, content)
    }

    pub(super) fn view_export_tab(&self) -> Html {
        if self.layout.is_open(ViewId::Embed) {
            return embed::view(&self.tools.embed);
        }
        let inputs = PanelInputs {
            bare_still: self.bare_still(),
            own_alt: self
                .shared_logs()
                .and_then(|_| self.tools.log_editor.alt_text()),
            link: &|| self.image_link(),
            prints_lesson: matches!(self.player.policy.exports, Exports::Lesson { .. }),
        };
        image_export::view::<ImageDrawings>(&self.tools.image_export, inputs)
    }

    pub(super) fn view_printed_storyboard(&self) -> Html {
        image_export::view_printed_storyboard::<ImageDrawings>(&self.tools.image_export)
    }

    /// Returns the view that a printout or an image shows, unless the *Image* tab has another one.
    pub(super) fn screen_view(&self) -> ImageView {
        match self.layout.stage_view {
            _ if self.shows_logs_view() => ImageView::Logs,
            _ if self.player.policy.exports != Exports::Run => ImageView::Ring,
            ViewId::Sequence => ImageView::Sequence,
            ViewId::SideBySide => ImageView::SideBySide,
            _ => ImageView::Ring,
        }
    }

    /// Returns the link to the typed logs, if the screen shows valid ones.
    fn shared_logs(&self) -> Option<&Location> {
        let is_logs = self.player.policy.exports == Exports::GivenLogs;
        self.tools.log_editor.link.as_ref().filter(|_| is_logs)
    }

    fn screen_state(&self) -> ScreenState {
        let (tools, player) = (&self.tools, &self.player);
        let script = tools
            .scenario_bar
            .script()
            .or_else(|| tools.scenarios.script());
        ScreenState {
            view: self.screen_view(),
            is_dark: self.is_dark,
            offers_only_bare_still: self.has_open_question() || self.shared_logs().is_some(),
            script: script.or_else(|| tools.log_editor.script(player)),
        }
    }

    fn has_open_question(&self) -> bool {
        matches!(self.player.policy.exports, Exports::Lesson { .. })
            && self.tools.lesson.is_asking(&self.player)
    }

    /// Returns the still of the chosen view, without the log and the status line.
    fn bare_still(&self) -> Option<StillSource> {
        let (tools, has_question) = (&self.tools, self.has_open_question());
        let player = tools.image_export.still_player()?;
        Some(
            match (self.player.policy.exports, tools.image_export.view()) {
                (Exports::None | Exports::Lesson { has_image: false }, _) => return None,
                (Exports::GivenLogs, _) => {
                    StillSource::Drawing(chunks::lesson::view_exam_sheet(self)?)
                }
                (_, ImageView::Sequence) => {
                    StillSource::Svg(sequence::export_svg(&tools.sequence, &self.player))
                }
                (_, ImageView::SideBySide) => StillSource::OnPage("#app .page .stagewrap"),
                (_, ImageView::Logs) => StillSource::Drawing(log::enlarged::view_still(
                    &tools.log,
                    player,
                    LOGS_IMAGE_SIZE,
                    has_question,
                )),
                (_, ImageView::Ring) if has_question => {
                    StillSource::Drawing(stage::view_static_step(player, RING_IMAGE_SIZE, true))
                }
                (_, ImageView::Ring) => {
                    StillSource::Drawing(ImageDrawings::ring(player, RING_IMAGE_SIZE))
                }
            },
        )
    }

    /// Returns the URL of what the image shows: the typed logs, the lesson's step, or the run from the image's first moment.
    fn image_link(&self) -> Result<String, String> {
        let image = &self.tools.image_export;
        if let Some(logs) = self.shared_logs() {
            return Ok(base_url() + &logs.to_url());
        }
        if let Some(lesson) = self.tools.share.lesson_to_share() {
            return Ok(lesson.content_at_step(lesson.step)?.url(&base_url(), &[]));
        }
        let mut location = self.route.share_location(self);
        if image.kind() != ImageKind::Still {
            location.set(Parameter::Play, None);
        }
        if image.view() != self.screen_view() {
            location.set(
                Parameter::View,
                (image.view() == ImageView::Logs).then_some("logs"),
            );
        }
        let session = image
            .linked_session()
            .unwrap_or_else(|| self.player.session.clone());
        let fragment = self.player.copy_for_image(session).share_fragment()?;
        Ok(base_url() + &location.with_fragment(fragment).to_url())
    }
}
