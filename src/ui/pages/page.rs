//! [`Page`]: the app's root state and its update loop, which routes messages to tools and applies their effects.

use super::chunk_loading::{CORE_VIEWS, ChunkQueue};
use super::hidden_scene::HiddenScene;
use super::host_api::HostCallQueue;
use super::navigation::Transition;
use super::saving::RunKeeper;
use super::url_parameters::UrlParameters;
use super::{LessonRoute, LogEditorRoute, Route, TargetRoute, WorkbenchRoute, chunks};
use crate::raft::Term;
use crate::timeline::Session;
use crate::ui::components::chart::Gesture;
use crate::ui::components::close_glossary_tooltip;
use crate::ui::layout::{self, Layout, PageArea};
use crate::ui::player::{
    Chunk, Effect, Lifecycle, Navigation, PauseReason, Player, Tool as _, ViewId, WhyPlacement,
};
use crate::ui::router::{Location, RouteId};
use crate::ui::scheduler::{FrameSchedule, RenderSlots};
use crate::ui::storage::StoredRun;
use crate::ui::tools::inspector::why::topic_for_log_index;
use crate::ui::tools::{Message, Tools, log};
use crate::view::commands::CommandTarget;
use crate::view::inspector::why::Topic;
use crate::words::Language;
use yew::{AttrValue, Html};

/// The app's root state: the current route, the player, the layout and the state of every tool (UI panel).
pub struct Page {
    pub route: &'static dyn Route,
    /// The meaning of the current URL.
    pub location: Location,
    pub(super) transition: Option<Transition>,
    pub(super) runs: RunKeeper,
    /// Whether the app is in an iframe, where it adds no history entries.
    pub(super) is_framed: bool,
    /// Whether the app is a part of a host page, from which the workbench can't be reached.
    pub is_embedded: bool,
    /// Whether each new cluster starts paused, as in an embed with `play=no`.
    pub(super) starts_paused: bool,
    pub player: Player,
    pub frame_schedule: FrameSchedule,
    pub layout: Layout,
    /// The playback and view state of whichever is off screen: the simulation run, or the incident (a replay of real
    /// etcd logs).
    pub(super) hidden_scene: HiddenScene,
    pub is_dark: bool,
    /// The queued effects that only the browser can perform.
    pub effects: Vec<Effect>,
    /// The URL parameters still to apply once the run or lesson has loaded.
    pub url_parameters: Option<UrlParameters>,
    /// The error messages for invalid URL parameters.
    pub url_errors: Vec<String>,
    pub host_calls: HostCallQueue,
    pub tools: Tools,
    /// The messages and requests that are waiting for a Wasm chunk to load.
    pub(super) chunk_queue: ChunkQueue,
    /// The scheduler state that decides which tools re-render in each animation frame.
    pub render_slots: RenderSlots,
    /// The content to print instead of the page. `Some` only while the browser is printing.
    pub(super) printout: Option<Html>,
    /// The text most recently announced to screen readers.
    pub announcement: AttrValue,
    /// Whether the page must re-render because of a change during playback, such as an automatic pause or progress in
    /// the lesson.
    pub(super) needs_render: bool,
}

impl Page {
    /// Creates the app state on the workbench route (the full simulator), playing `session`.
    pub fn new(session: Session) -> Page {
        let mut page = Page {
            route: &WorkbenchRoute,
            is_embedded: false,
            starts_paused: false,
            location: Location::new(RouteId::Workbench),
            transition: None,
            runs: RunKeeper::default(),
            is_framed: false,
            player: Player::new(session),
            frame_schedule: FrameSchedule::default(),
            layout: Layout::default(),
            hidden_scene: HiddenScene::default(),
            is_dark: false,
            effects: Vec::new(),
            url_parameters: None,
            url_errors: Vec::new(),
            host_calls: HostCallQueue::default(),
            tools: Tools::default(),
            chunk_queue: ChunkQueue::default(),
            render_slots: RenderSlots::default(),
            printout: None,
            announcement: AttrValue::default(),
            needs_render: false,
        };
        page.refresh();
        page
    }

    /// Handles a message, applies the resulting effects, and refreshes the affected view models.
    pub fn update(&mut self, message: Message) {
        let (before, route) = (self.player.change_token(), self.route.id());
        let message = self.resolve_control(message);
        let message = self.route.intercept_message(self, message);
        let Some(message) = message.and_then(|message| self.defer_unless_loaded(message)) else {
            // The sentence must not change while its answer is downloading.
            if self.is_answer_loading() {
                self.route.after_update(self);
                self.refresh();
            }
            return;
        };
        let message = self.redirect_file_message(message);
        self.player.playback.record_user_input();
        // The actions of a script are not the user's, and a lesson may replace the run in place.
        let is_scripted = matches!(
            message,
            Message::Lesson(_) | Message::Scenarios(_) | Message::ScenarioBar(_)
        );
        if is_scripted {
            self.save_run();
        }
        let (generation, edits) = (self.player.run_generation(), self.player.session.edits());
        match self.update_tool(message) {
            Some(Message::Navigate(navigation)) => self.navigate(navigation),
            Some(Message::Player(control)) => self.player.handle_message(control),
            Some(Message::Layout(message)) => self.update_layout(message),
            _ => {}
        }
        let is_edited =
            generation == self.player.run_generation() && edits != self.player.session.edits();
        if is_edited && !is_scripted {
            self.runs.user_generation = Some(generation);
            if self.player.script.is_some() {
                chunks::lesson::after_reader_action(self);
            }
        }
        if is_edited || is_scripted {
            self.tools.recent_runs.offer = None;
        }
        self.apply_effects();
        self.route.after_update(self);
        self.apply_policy();
        self.tools.cards.close_if_outdated(&mut self.player);
        let views = std::mem::replace(&mut self.player.open_views, self.layout.mounted_views());
        if views != self.player.open_views || route != self.route.id() {
            // A cell that is removed under the pointer gets no `mouseleave`.
            self.close_log_entry_tooltip();
        }
        if self.player.change_token() == before {
            self.refresh_tools()
        } else {
            self.refresh()
        }
    }

    pub(super) fn close_card(&mut self) {
        self.tools.cards.close(&mut self.player);
    }

    fn close_log_entry_tooltip(&mut self) {
        let message = log::Message::Hover(None);
        self.tools.log.update(message, &mut self.player);
    }

    /// Suspends playback when the *Why?* explanation opens, and resumes it when the explanation closes.
    pub(super) fn pause_for_explanation(&mut self, is_open: bool) {
        self.player
            .playback
            .set_paused_for(PauseReason::Explanation, is_open);
    }

    /// Applies the effects that tools have emitted, and queues those that need the browser in `self.effects`.
    pub(super) fn apply_effects(&mut self) {
        let effects = self.player.take_effects();
        if effects.is_empty() {
            return;
        }
        for effect in effects {
            match effect {
                Effect::Navigate(navigation) => {
                    if self.defer_unless_loaded(navigation.into()).is_some() {
                        self.navigate(navigation);
                    }
                }
                Effect::StartWhatIf(options, seed) => {
                    if self.open_and_focus(ViewId::WhatIf) {
                        chunks::workbench::start_what_if(self, &options, seed);
                    }
                }
                Effect::ReplaceSession(session, is_playing) => {
                    self.replace_session(*session, is_playing, None);
                    self.layout.close_overlays();
                }
                Effect::SessionReplaced => {
                    self.player.reset_for_new_run();
                    chunks::lesson::reset_other_tools(self);
                    self.tools.client.start(&self.player);
                }
                Effect::RestartCluster {
                    session,
                    with_tour,
                    experiment,
                } => self.restart_cluster(*session, with_tour, experiment),
                Effect::ShowScenario(run) => self.show_scenario(*run),
                Effect::SetStageView(view) => self.layout.stage_view = view,
                Effect::ShowLogEditor => self.set_route(&LogEditorRoute),
                Effect::PlayTo(position) => self.player.play_to(position),
                Effect::ShowLessonOnly => self.set_lesson_only(true),
                Effect::ShowIncident(incident) => chunks::incident::show(self, incident),
                Effect::ResumeSession(session) => self.resume_session(*session),
                Effect::ReopenRun(run) => self.open_stored_run(run),
                Effect::OpenFailed(was_stored) => self.on_open_failed(was_stored),
                Effect::PrefillConsole(line) => {
                    self.tools.console.input = line;
                    self.set_route(&WorkbenchRoute);
                    self.open_view(ViewId::Console);
                }
                Effect::PrefillWriteForm(key, value) => self.tools.client.prefill(key, value),
                Effect::CloseCard => self.close_card(),
                Effect::OpenCard(target) => {
                    self.close_card();
                    self.update(Navigation::Select(target, true).into());
                }
                Effect::SetStatus(text) => self.player.status = Some(text),
                Effect::ReportFailure(reason) => self.tools.share.report_failure(reason),
                Effect::ShowOpenError(text) => self.tools.share.set_error(text),
                Effect::Focus(_)
                | Effect::Fetch(..)
                | Effect::PushUrl(_)
                | Effect::ReplaceUrl(_)
                | Effect::Reload(_)
                | Effect::OpenFiles(_)
                | Effect::OpenInNewTab(_)
                | Effect::Download(..)
                | Effect::Print
                | Effect::SaveLocal(..)
                | Effect::RespondToHost(..) => self.effects.push(effect),
            }
        }
        // Effects can emit further effects: a newly opened lesson prefills the write form, for example.
        self.apply_effects();
    }

    /// Resets every tool (UI panel) except the lesson. Called after the lesson has replaced the simulation run.
    pub(super) fn reset_tools_except_lesson(&mut self) {
        let lesson = std::mem::take(&mut self.tools.lesson);
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::Reset);
        self.tools.lesson = lesson;
    }

    fn navigate(&mut self, navigation: Navigation) {
        // A browser that refuses to print never fires `afterprint`.
        self.set_printing(false);
        match navigation {
            Navigation::OpenView(view) => _ = self.open_view(view),
            Navigation::CloseView(view) => self.close_view(view),
            Navigation::ToggleView(view) => self.toggle_view(view),
            Navigation::Select(target, by_keyboard) => self.select(target, by_keyboard),
            Navigation::ToggleMemberView => self.toggle_member_view(),
            Navigation::StepSentence(forward) => chunks::controls::step(self, forward),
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

    fn close_view(&mut self, view: ViewId) {
        let focus = self.layout.close(view);
        self.focus(focus);
    }

    /// Opens and initializes a view (panel), switching routes if needed. Returns `false` if the view is unavailable.
    fn open_view(&mut self, view: ViewId) -> bool {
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
    pub(super) fn prepare_view(&mut self, view: ViewId) {
        let (tools, player) = (&mut self.tools, &mut self.player);
        match view {
            ViewId::Sequence => tools.sequence.update(Gesture::ZoomToFit, player),
            ViewId::Settings => tools.settings.load_from_run(player),
            _ => {}
        }
    }

    pub(super) fn ask_why(&mut self, mut topic: Option<Topic>) {
        if let Some(Topic::Entry(index, Term(0))) = topic {
            topic = topic_for_log_index(index, &self.player);
        }
        if self.open_and_focus(ViewId::Why) {
            self.tools.inspector.why.open_query(topic, &mut self.player);
        }
    }

    pub(super) fn explain_status_line(&mut self) {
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
    fn open_and_focus(&mut self, view: ViewId) -> bool {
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

    pub(super) fn update_layout(&mut self, message: layout::Message) {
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
            layout::Message::DismissUrlErrors => self.url_errors.clear(),
            layout::Message::RetryChunks => self.retry_failed_chunks(),
            layout::Message::Escape => self.handle_escape(),
        }
    }

    /// Shows the lesson on its own route if `standalone`, otherwise in the workbench's sidebar.
    fn set_lesson_only(&mut self, standalone: bool) {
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

    pub(super) fn show_lesson_in_sidebar(&mut self) {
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
        if !self.player.select(target) || !self.has_inspector() {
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
    pub(super) fn show_in_inspector(&mut self, target: CommandTarget) {
        let shows_keys =
            self.layout.inspector_tab == ViewId::Keys && matches!(target, CommandTarget::Member(_));
        if self.has_inspector() && !shows_keys {
            self.layout.inspector_tab = ViewId::Selected;
        }
    }

    /// Replaces the simulation run, keeping the user's UI preferences. `stored` is its origin, if that is storage.
    pub(super) fn replace_session(
        &mut self,
        session: Session,
        is_playing: bool,
        stored: Option<&StoredRun>,
    ) {
        self.save_before_leaving();
        if self.player.incident.is_some() {
            // Keep the status message, which explains why the run was replaced.
            let status = self.player.status.take();
            self.set_route(self.simulation_route());
            self.player.status = status;
        }
        self.player.replace_session(session, is_playing);
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::Reset);
        self.tools.client.start(&self.player);
        if self.layout.stage_view == ViewId::SideBySide {
            self.layout.stage_view = ViewId::Stage;
        }
        if self.tools.lesson.is_active() {
            chunks::lesson::on_step_changed(self);
            if self.layout.is_open(ViewId::Why) {
                // The explanation was about the previous run.
                self.layout.close(ViewId::Why);
            }
            self.set_route(&LessonRoute);
        } else if !self.route.adopt_run(self, stored) {
            if self.layout.sidebar_tab == ViewId::Lesson {
                (self.layout.sidebar_tab, self.layout.sidebar_open) = (ViewId::Scenarios, false);
            }
            self.set_route(self.simulation_route());
        }
        self.apply_url_parameters();
    }

    /// Handles Escape by closing the topmost tooltip, overlay or panel. The browser closes modal dialogs itself.
    fn handle_escape(&mut self) {
        self.close_log_entry_tooltip();
        if self.drop_deferred_messages() || close_glossary_tooltip() {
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
}

#[cfg(test)]
impl Page {
    /// Removes and returns the queued browser effects for which `pick` returns `Some`.
    pub fn take_effects<T>(&mut self, pick: impl Fn(&Effect) -> Option<T>) -> Vec<T> {
        let taken = self.effects.iter().filter_map(&pick).collect();
        self.effects.retain(|effect| pick(effect).is_none());
        taken
    }
}
