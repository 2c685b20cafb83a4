//! Handles the messages that open, close and prepare panels, which involve the layout and a tool together.

use super::Page;
use crate::ui::components::chart::Gesture;
use crate::ui::components::close_glossary_tooltip;
use crate::ui::layout::{self, PageArea};
use crate::ui::pages::chunks::{self, needs::CORE_VIEWS};
use crate::ui::pages::views::cards::has_inspector;
use crate::ui::pages::views::sharing::{
    scenario_location, screen_state, shared_logs, untouched_scenario,
};
use crate::ui::pages::{LessonRoute, TargetRoute, WorkbenchRoute};
use crate::ui::player::{
    Chunk, Effect, Exports, Lifecycle, Navigation, PauseReason, Tool as _, ViewId, WhyPlacement,
};
use crate::ui::tools::inspector::why::topic_for_log_index;
use crate::ui::tools::log;
use quorum_raft::Term;
use quorum_view::commands::CommandTarget;
use quorum_view::inspector::why::Topic;
use quorum_words::Language;

impl Page {
    pub(super) fn navigate(&mut self, navigation: Navigation) {
        // A browser that refuses to print never fires `afterprint`.
        self.set_printing(false);
        match navigation {
            Navigation::OpenView(view) => _ = self.open_view(view),
            Navigation::SwitchView(view) => self.switch_view(ViewId::of(view)),
            Navigation::CloseView(view) => self.close_view(view),
            Navigation::ToggleView(view) => self.toggle_view(view),
            Navigation::Select(target, by_keyboard) => self.select(target, by_keyboard),
            Navigation::ToggleMemberView => self.toggle_member_view(),
            Navigation::StepStatusLine(forward) => chunks::controls::step(self, forward),
            // `Page::resolve_control` has replaced these, unless the route has no use for them.
            Navigation::Press(_) | Navigation::ChooseSides => {}
            Navigation::Seek(position) => self.player.seek_position(position),
            Navigation::Explain(_) | Navigation::ExplainStatusLine
                if self.route.route_for_view(self, ViewId::Why) == TargetRoute::Unavailable => {}
            Navigation::Explain(topic) => chunks::workbench::ask_why(self, topic),
            Navigation::ExplainStatusLine => chunks::workbench::explain_status_line(self),
            Navigation::ShowOperation(id) => {
                if self.open_and_focus(ViewId::Operations) {
                    chunks::workbench::show_operation(self, id);
                }
            }
        }
    }

    fn focus(&mut self, selectors: Option<&'static str>) {
        self.effects.extend(selectors.map(Effect::Focus));
    }

    /// Gives the stage to `view`, on the current route.
    fn switch_view(&mut self, view: ViewId) {
        self.layout.open(view);
        if !CORE_VIEWS.contains(&view) {
            chunks::workbench::prepare_view(self, view);
        }
        // An embedded playground has its switch in another place for the ring.
        self.focus(Some(":focus, .view-switch [aria-pressed=true]"));
    }

    fn close_view(&mut self, view: ViewId) {
        let focus = self.layout.close(view);
        self.focus(focus);
    }

    /// Opens and initializes a view (panel), switching routes if needed. Returns `false` if the view is unavailable.
    pub(super) fn open_view(&mut self, view: ViewId) -> bool {
        match self.route.route_for_view(self, view) {
            TargetRoute::ThisRoute => {}
            TargetRoute::Workbench if view == ViewId::Selected && self.tools.lesson.is_active() => {
                self.set_lesson_only(false)
            }
            TargetRoute::Workbench if self.tools.lesson.is_active() => {
                self.set_route(&WorkbenchRoute)
            }
            TargetRoute::Workbench => self.enter_workbench(),
            TargetRoute::Unavailable => return false,
        }
        if view.is_share_tab() && !self.layout.is_sharing() {
            chunks::workbench::on_share_open(self);
        }
        let focus = self.layout.open(view);
        self.focus(focus);
        // A card may have the panel's place, and the inspector replaces it.
        if !matches!(view.info().area, PageArea::Overlay | PageArea::Stage) {
            self.close_card();
        }
        if view == ViewId::Selected {
            self.focus(Some(":focus, .inspector-body .btn"));
        }
        if !CORE_VIEWS.contains(&view) {
            chunks::workbench::prepare_view(self, view);
        }
        true
    }

    /// Initializes the state of the UI panel `view`, which has just opened.
    pub(in crate::ui::pages) fn prepare_view(&mut self, view: ViewId) {
        let (tools, player) = (&mut self.tools, &mut self.player);
        match view {
            ViewId::Sequence => tools.sequence.update(Gesture::ZoomToFit, player),
            ViewId::Settings => tools.settings.load_from_run(player),
            _ => {}
        }
    }

    pub(in crate::ui::pages) fn ask_why(&mut self, mut topic: Option<Topic>) {
        if let Some(Topic::Entry(index, Term(0))) = topic {
            topic = topic_for_log_index(index, &self.player);
        }
        if self.open_and_focus(ViewId::Why) {
            self.tools.inspector.why.open_query(topic, &mut self.player);
        }
    }

    pub(in crate::ui::pages) fn explain_status_line(&mut self) {
        if self.open_and_focus(ViewId::Why) {
            // An inline answer suspends playback until it is closed. The inspector stays open, so pause instead.
            self.player.playback.is_playing &= self.player.policy.why == WhyPlacement::Inline;
            self.tools
                .inspector
                .why
                .follow_status_line(&mut self.player);
        }
    }

    /// Opens and focuses a view. Returns `false` if it is unavailable on this route.
    pub(super) fn open_and_focus(&mut self, view: ViewId) -> bool {
        // This selector matches the inline *Why?* explanation. Other views focus themselves when opened.
        self.focus(Some("#lesson-why"));
        self.open_view(view)
    }

    fn toggle_view(&mut self, view: ViewId) {
        if view.info().area == PageArea::Overlay {
            self.player.error = None;
            close_glossary_tooltip();
        }
        if self.layout.is_open(view) {
            self.close_view(view)
        } else {
            _ = self.open_view(view);
        }
    }

    pub(in crate::ui::pages) fn update_layout(&mut self, message: layout::Message) {
        match message {
            layout::Message::ToggleSidebar => self.toggle_view(self.layout.sidebar_tab),
            layout::Message::ToggleSheet(area) => {
                // On a phone, the card has the place of the sheet.
                self.close_card();
                self.layout.toggle_sheet(area);
            }
            layout::Message::SetLessonOnly(standalone) => self.set_lesson_only(standalone),
            layout::Message::ToggleTheme => self.is_dark = !self.is_dark,
            layout::Message::SetLanguage(language) => self.set_language(language),
            layout::Message::SetBlockMode(mode) => self.layout.block_mode = Some(mode),
            layout::Message::OpenInNewTab => match self.player.share_fragment() {
                Ok(link) => self.effects.push(Effect::OpenInNewTab(
                    self.route.share_location(self).with_fragment(link).to_url(),
                )),
                Err(error) => self.tools.share.report_failure(error),
            },
            layout::Message::Print => {
                self.set_printing(true);
                self.effects.push(Effect::Print);
            }
            layout::Message::DismissUrlErrors => self.navigator.dismiss_errors(),
            layout::Message::RetryChunks => self.chunk_queue.retry_failed(),
            layout::Message::Escape => self.handle_escape(),
        }
    }

    /// Shows the lesson on its own route if `standalone`, otherwise in the workbench's sidebar.
    pub(super) fn set_lesson_only(&mut self, standalone: bool) {
        self.layout.close_overlays();
        if standalone {
            self.set_route(&LessonRoute);
            return;
        }
        self.show_lesson_in_sidebar();
        self.layout.stage_view = ViewId::Stage;
        // A student who is deciding for a member stays in that member's view until they choose to leave it.
        if let Some(decision) = self.tools.lesson.pending_decision(&self.player) {
            self.player.select(CommandTarget::Member(decision.member));
            self.toggle_member_view();
        }
    }

    pub(in crate::ui::pages) fn show_lesson_in_sidebar(&mut self) {
        self.set_route(&WorkbenchRoute);
        self.layout.sidebar_tab = ViewId::Lesson;
        self.layout.sidebar_open |= self.layout.sidebar_fits;
    }

    fn set_language(&mut self, language: Language) {
        // If the translations chunk isn't loaded, the app is already in English.
        if language != Language::English || Chunk::Translations.is_loaded() {
            chunks::translations::set_language(language);
        }
        self.player.error = None;
        self.player.status = None;
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::LanguageChanged);
        self.hidden_scene.language_changed();
        if self.tools.lesson.is_active() {
            chunks::lesson::on_language_changed(self);
        }
        self.apply_effects();
        self.focus(Some("#language, .topbar-toggle"));
    }

    /// Selects a target that gets no card.
    fn select(&mut self, target: CommandTarget, by_keyboard: bool) {
        self.close_card();
        if !self.player.select(target) || !has_inspector(self) {
            return;
        }
        self.show_in_inspector(target);
        self.focus(by_keyboard.then_some(".inspector-body .btn"));
        // On a phone, the inspector would displace another panel.
        if by_keyboard || !self.layout.is_phone {
            self.layout.open(self.layout.inspector_tab);
        }
    }

    /// Switches the workbench's inspector to the selection, unless it lists the keys of the selected member.
    pub(in crate::ui::pages) fn show_in_inspector(&mut self, target: CommandTarget) {
        let shows_keys =
            self.layout.inspector_tab == ViewId::Keys && matches!(target, CommandTarget::Member(_));
        if has_inspector(self) && !shows_keys {
            self.layout.inspector_tab = ViewId::Selected;
        }
    }

    /// Handles Escape by closing the topmost tooltip, overlay or panel. The browser closes modal dialogs itself.
    fn handle_escape(&mut self) {
        self.close_log_entry_tooltip();
        if self.chunk_queue.drop_messages() || close_glossary_tooltip() {
            return;
        }
        if let Some(panel) = self.layout.overlay {
            return self.close_view(panel);
        }
        if self.player.policy.why == WhyPlacement::Inline && self.layout.is_open(ViewId::Why) {
            return self.close_view(ViewId::Why);
        }
        if self.player.error.take().is_some() {
            return;
        }
        if let Some(area) = self.layout.sheet_area.take() {
            return self
                .focus((area == PageArea::Inspector).then_some(".member[aria-pressed=true]"));
        }
        if self.layout.sidebar_open && !self.layout.sidebar_ignores_escape {
            self.close_view(self.layout.sidebar_tab);
        }
    }

    pub(in crate::ui::pages) fn close_card(&mut self) {
        self.tools.cards.close(&mut self.player);
    }

    pub(super) fn close_log_entry_tooltip(&mut self) {
        let message = log::Message::Hover(None);
        self.tools.log.update(message, &mut self.player);
    }

    /// Suspends playback when the *Why?* explanation opens, and resumes it when the explanation closes.
    pub(in crate::ui::pages) fn pause_for_explanation(&mut self, is_open: bool) {
        self.player
            .playback
            .set_paused_for(PauseReason::Explanation, is_open);
    }

    pub(in crate::ui::pages) fn toggle_member_view(&mut self) {
        if let Some((route, focus)) = self.member_view_toggle() {
            self.set_route(route);
            self.effects.push(Effect::Focus(focus));
        }
    }

    /// Creates the link and lists the recent runs. Call it when the dialog opens, on any tab.
    pub(in crate::ui::pages) fn on_share_open(&mut self) {
        let scenario = scenario_location(self);
        let (tools, player) = (&mut self.tools, &self.player);
        let is_exploring = tools.lesson.is_exploring(player);
        let lesson = tools
            .lesson
            .shareable_lesson()
            .filter(|_| player.policy.exports != Exports::GivenLogs);
        tools
            .share
            .on_dialog_open(player, lesson, scenario, is_exploring);
        self.list_recent_runs();
    }

    /// Gives the *Image*, *Code block* or *Embed* tab its content. Their chunk may arrive after the tab has opened.
    pub(in crate::ui::pages) fn prepare_export_tab(&mut self) {
        if self.layout.is_open(ViewId::Embed) {
            let logs = shared_logs(self).cloned();
            let (tools, player) = (&mut self.tools, &self.player);
            tools
                .embed
                .prepare(player, tools.share.lesson_to_share(), logs.as_ref());
            tools.embed.scenario = tools.share.scenario_to_share().cloned();
            tools.embed.experiment = tools.experiments.active_name(player).map(str::to_owned);
        } else if self.layout.is_open(ViewId::Image) && !self.tools.image_export.is_prepared() {
            let screen = screen_state(self);
            self.tools.image_export.prepare(&self.player, screen);
        } else if self.layout.is_open(ViewId::CodeBlock) && !self.tools.code_block.is_prepared() {
            let scenario = untouched_scenario(self);
            // A lesson's run already has the later steps.
            let lesson = &self.tools.lesson;
            let is_lessons_run = lesson.is_active() && !lesson.is_exploring(&self.player);
            self.tools
                .code_block
                .prepare(&self.player, scenario, is_lessons_run);
        }
    }

    /// Builds the print view when printing starts, and removes it afterwards. The browser prints the normal page
    /// instead if no simulation run is shown, or if the Wasm chunk for it isn't loaded yet (printing can't wait
    /// for a download).
    pub(crate) fn set_printing(&mut self, is_printing: bool) {
        self.printout = match self.player.policy.exports {
            _ if !is_printing || !self.is_route_loaded() => None,
            Exports::GivenLogs => chunks::lesson::view_exam_sheet(self),
            _ if Chunk::Workbench.is_loaded() => chunks::workbench::render_printout(self),
            _ => None,
        };
    }
}
