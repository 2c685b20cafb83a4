//! The root component: composes the tools, and owns the clock, the keys, the address and what is stored between visits.

mod autosave;
mod effects;
mod home;
mod preferences;
mod url;

use autosave::Autosave;

use super::browser::{
    self, DropTarget, HostCall, HostPage, Listener, VisibilityObserver, focus, has_focused_element,
    listed_lessons, open_dialog, query_selector,
};
use super::layout;
use super::pages::{
    self, FocusKind, HostSnapshot, LessonRoute, Page, SubmissionsRoute, decode_saved_run,
};
use super::player::Chunk;
use super::scheduler::{FrameClock, FrameSchedule, PlaybackState, Shared, Tick};
use super::tools::{self, Message, incident, lesson, share, submissions};
use gloo_timers::callback::Timeout;
use serde_json::json;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// How long after a key press the page looks after a lost focus, in milliseconds.
const REFOCUS_WINDOW_MS: f64 = 500.0;
/// How long after a change a screen reader reads the sentence, in milliseconds: while the run is paused, and while it
/// plays. Otherwise it would never stop reading.
const ANNOUNCE_DELAY_MS: [u32; 2] = [200, 4_000];

/// The messages of the root component.
pub enum AppMessage {
    /// A person asks for something.
    Page(Message),
    /// The run has to be advanced or drawn.
    Tick(Tick),
    KeyDown(KeyboardEvent),
    /// The embedding page asks for something.
    HostCall(HostCall),
    /// Loading a chunk of the program has ended, well or not.
    ChunkLoaded(Chunk),
    /// The background work has to be continued.
    RunBackgroundWork,
    /// A screen reader has to read the sentence.
    Announce,
    /// The embedding page has to be told how high this one has to be.
    ReportHeight,
    UrlChanged,
    /// A static button may have been pressed.
    StaticClick,
    /// The browser begins to print, or has finished.
    SetPrinting(bool),
    /// The page has become visible or hidden.
    SetVisible(bool),
    /// The run has to be stored in the browser. `true`: at once, since the page may be closing.
    Autosave(bool),
}

/// The root component.
pub struct App {
    /// It lives as long as the tab. The code that would drop it reaches into every chunk of the program.
    page: &'static mut Page,
    /// The chunks that are on their way.
    loading_chunks: Vec<Chunk>,
    /// Whether those that come unasked have arrived, or failed.
    has_loaded_chunks: bool,
    /// Whether the static parts of the home page were removed.
    has_removed_home: bool,
    /// Whether the app has replaced the preview.
    has_replaced_preview: bool,
    /// The title of the tab.
    title: Option<String>,
    clock: FrameClock,
    is_hidden: bool,
    /// The embedding page, and what it was told last.
    host: Option<HostPage>,
    reported_to_host: HostSnapshot,
    height_timer: Option<Timeout>,
    /// The pause before the next slice of background work.
    background_timer: Option<Timeout>,
    /// The pause before the next sentence, and whether the run played when it began.
    announce_timer: Option<(Timeout, bool)>,
    /// Whether the address has a link to a run.
    has_run_link: bool,
    preferences: preferences::PreferenceStore,
    autosave: Autosave,
    autosave_timer: Option<Timeout>,
    /// When a key was last pressed while an element had the focus.
    last_keydown_ms: f64,
    _visibility: VisibilityObserver,
    _listeners: [Listener; 7],
    _drop_target: DropTarget,
}

impl Component for App {
    type Message = AppMessage;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        preferences::init_language();
        let mut page = home::initial_page();
        let reduced = browser::media_matches("(prefers-reduced-motion: reduce)");
        page.schedule = FrameSchedule::interactive(reduced);
        preferences::restore(&mut page);
        let link = browser::linked_run();
        let lesson = browser::linked_lesson().filter(|_| link.is_none());
        // A lesson that is shown alone is in no course.
        let standalone = browser::query_param("alone");
        page.tools.lesson.is_lms_graded = standalone.as_deref() == Some("marked");
        if standalone.is_none() {
            page.tools.lesson.course = Shared::new(listed_lessons());
        }
        layout::restore_pane_sizes();
        let scope = ctx.link().clone();
        let on_visible = ctx.link().callback(AppMessage::SetVisible);
        let on_call = ctx.link().callback(AppMessage::HostCall);
        tools::set_dispatcher(ctx.link().callback(AppMessage::Page));
        let mut app = App {
            page: Box::leak(Box::new(page)),
            loading_chunks: Vec::new(),
            has_loaded_chunks: false,
            has_removed_home: false,
            has_replaced_preview: false,
            title: None,
            clock: FrameClock::new(ctx.link().callback(AppMessage::Tick), reduced),
            is_hidden: false,
            host: HostPage::new(browser::query_param("host"), move |call| on_call.emit(call)),
            reported_to_host: HostSnapshot::default(),
            height_timer: None,
            background_timer: None,
            announce_timer: None,
            has_run_link: false,
            preferences: preferences::PreferenceStore::default(),
            autosave: Autosave::new(lesson.is_some()),
            autosave_timer: None,
            last_keydown_ms: f64::NEG_INFINITY,
            _visibility: VisibilityObserver::new(move |visible| on_visible.emit(visible)),
            _listeners: add_window_listeners(&scope),
            _drop_target: DropTarget::new(move |files| {
                if browser::query_param("proofs").is_some() {
                    return submissions::read_files(&files);
                }
                let are_logs = files.iter().any(|file| incident::is_log_file(&file.name()));
                if are_logs || browser::query_param("incident").is_some() {
                    return incident::read_files(files);
                }
                if files.iter().any(|file| file.name().ends_with(".md")) {
                    lesson::read_lesson_files(&files)
                } else {
                    share::read_first_file(&files)
                }
            }),
        };
        app.read_url_parameters();
        let saved = app.autosave.load().filter(|_| !app.page.is_embedded);
        if let Some(previous) = app.autosave.load_previous() {
            app.page.tools.share.set_previous_run(previous);
        }
        // These pages do not show the workbench's run.
        let mut others = ["proofs", "incident"].into_iter();
        let shows_run =
            !app.page.is_playground() && !others.any(|name| browser::query_param(name).is_some());
        if link.is_none() && lesson.is_none() && saved.is_none() {
            app.page.apply_url_parameters();
        }
        if let Some((code, at)) = saved {
            match (shows_run && link.is_none(), &lesson) {
                (false, _) => app.page.offer_last_run(&code, at.as_ref()),
                (true, Some(_)) => app
                    .page
                    .tools
                    .lesson
                    .set_saved_run(decode_saved_run(&code, at.as_ref())),
                (true, None) => app.page.restore_saved_run(code, at),
            }
        }
        if let Some(link) = link {
            app.open_run_link(link);
        }
        if browser::query_param("proofs").is_some() {
            app.page.set_route(&SubmissionsRoute);
            app.open_submission();
        }
        if browser::query_param("incident").is_some() {
            app.open_incident();
        }
        if let Some(lesson) = lesson {
            app.page.set_route(&LessonRoute);
            app.page.update(lesson::Message::Open(lesson).into());
        }
        app.handle_static_click();
        app.run_effects();
        app.clear_stale_link();
        app.remove_static_home();
        app.preferences = preferences::PreferenceStore::new(app.page);
        app.sync_clock(true);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, event: AppMessage) -> bool {
        let status = self.page.player.panel_frame.sentence.clone();
        // Somebody who acts between two frames acts at the moment that they see.
        if matches!(
            event,
            AppMessage::Page(_)
                | AppMessage::KeyDown(_)
                | AppMessage::ChunkLoaded(_)
                | AppMessage::StaticClick
        ) {
            self.advance_playback();
        }
        if !matches!(event, AppMessage::Tick(_)) {
            self.page.render_slots.invalidate_all();
        }
        let redraw = match event {
            AppMessage::Page(message) => {
                self.page.layout.is_phone = preferences::is_phone();
                self.page.layout.sidebar_fits = preferences::is_desktop();
                self.page.update(message);
                true
            }
            AppMessage::Tick(Tick::Advance) => self.on_frame_tick(),
            AppMessage::Tick(Tick::Render(changed)) => {
                let (schedule, rate) = (&self.page.schedule, self.page.player.rate());
                let busy = schedule.is_busy(rate) && !schedule.is_slow_machine();
                self.clock.before_render();
                self.page.render_slots.begin_frame(busy, changed)
            }
            AppMessage::KeyDown(event) => self.on_keydown(&event),
            AppMessage::HostCall(call) => {
                self.page.handle_host_call(call);
                true
            }
            AppMessage::ChunkLoaded(chunk) => {
                self.loading_chunks.retain(|other| *other != chunk);
                self.page.on_chunk_settled(chunk);
                true
            }
            AppMessage::StaticClick => self.handle_static_click(),
            AppMessage::UrlChanged => self.open_url(),
            AppMessage::SetPrinting(is_printing) => {
                self.page.set_printing(is_printing);
                true
            }
            AppMessage::SetVisible(is_visible) => {
                self.is_hidden = !is_visible;
                false
            }
            AppMessage::Autosave(force) => {
                self.autosave_timer = None;
                if force {
                    self.maybe_autosave(ctx, true);
                }
                false
            }
            AppMessage::RunBackgroundWork => {
                self.background_timer = None;
                if let Some((next, _)) = self.page.background_work() {
                    self.page.update(next);
                }
                true
            }
            AppMessage::ReportHeight => {
                self.height_timer = None;
                if let Some(host) = &mut self.host {
                    host.send_height();
                }
                false
            }
            AppMessage::Announce => {
                self.announce_timer = None;
                self.page.announcement = self.page.player.status_line_text().into();
                true
            }
        };
        if self.preferences.save_changes(self.page) {
            self.page.announcement = self.page.player.status_line_text().into();
        }
        if status != self.page.player.panel_frame.sentence {
            self.schedule_announcement(ctx);
        }
        self.clear_stale_link();
        self.page.process_host_calls();
        self.run_effects();
        self.remove_static_home();
        self.notify_host();
        self.schedule_background(ctx);
        self.maybe_autosave(ctx, false);
        if redraw {
            self.clock.before_render();
        }
        if !self.clock.is_render_pending() {
            self.sync_clock(redraw);
        }
        redraw
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.clock.after_render(&mut self.page.schedule, first);
        self.page.render_slots.mark_rendered();
        self.schedule_height_report(ctx);
        self.load_chunks(ctx);
        open_dialog("dialog.help");
        if let Some(title) = self.page.document_title()
            && self.title.as_ref() != Some(&title)
        {
            browser::set_title(&title);
            self.title = Some(title);
        }
        self.run_post_render_effects();
        self.replace_preview(ctx);
        // If a key press has removed the focused element, the selected member gets the focus, or the switch of the
        // stage.
        if browser::now_ms() - self.last_keydown_ms < REFOCUS_WINDOW_MS && !has_focused_element() {
            let selectors = [".member[aria-pressed=true]", ".switch [aria-pressed=true]"];
            let target = selectors
                .into_iter()
                .find(|selector| query_selector(selector).is_some());
            target.into_iter().for_each(focus);
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.page.view()
    }
}

impl App {
    /// Advances the run by the wall-clock time since the last turn, but works no longer than a frame on the screen lasts.
    fn advance_playback(&mut self) {
        const TIME_SLICE_MS: f64 = 16.0;
        if let Some(us) = self.clock.take_elapsed_us() {
            let start_ms = browser::now_ms();
            let should_yield = || browser::now_ms() - start_ms >= TIME_SLICE_MS;
            let left_us = self.page.advance_time_slice(us, &should_yield);
            let lost_us = self.clock.carry_over(left_us, browser::now_ms() - start_ms);
            let passed_us = us.saturating_sub(left_us);
            self.page
                .player
                .playback
                .record_speed_sample(passed_us, lost_us);
        }
    }

    /// Handles [`Tick::Advance`]. What is new is drawn after a break.
    fn on_frame_tick(&mut self) -> bool {
        self.clock.clear_frame_timer();
        if self.page.tools.share.open_progress().is_some() {
            return self.continue_loading_run();
        }
        let rate = self.page.player.rate();
        self.advance_playback();
        if self.clock.is_catching_up() {
            return false;
        }
        let changed = self.page.refresh_frame();
        // During a break the browser would move the messages on at the old speed, and they would then jump back.
        if self.page.player.playback.is_auto_speed() && self.page.player.rate() != rate {
            return true;
        }
        self.clock.schedule_render(changed);
        false
    }

    /// Replays more of the run that is being opened, not so long that the page cannot react in between.
    fn continue_loading_run(&mut self) -> bool {
        const LOAD_SLICE_MS: f64 = 20.0;
        const BATCH_STEPS: u64 = 200;
        self.page.render_slots.invalidate_all();
        let start_ms = browser::now_ms();
        while self.page.tools.share.open_progress().is_some()
            && browser::now_ms() - start_ms < LOAD_SLICE_MS
        {
            self.page
                .update(share::Message::ContinueOpening(BATCH_STEPS).into());
        }
        true
    }

    /// Tells the clock how the run continues. While the page is hidden, the run is paused.
    fn sync_clock(&mut self, rendered: bool) {
        let (player, schedule) = (&self.page.player, &mut self.page.schedule);
        let (rate, delay_ms) = match self.page.tools.share.open_progress() {
            _ if self.is_hidden => (0.0, None),
            Some(_) => (0.0, Some(0)),
            None => {
                let rate = player.rate();
                let delay_ms = || {
                    if self.clock.is_catching_up() {
                        0
                    } else {
                        let change_ms = player.next_speed_change_ms().map(|ms| ms.ceil() as u32);
                        schedule
                            .next_delay_ms(rate, player.next_changes())
                            .min(change_ms.unwrap_or(u32::MAX))
                    }
                };
                (rate, player.playback.is_playing.then(delay_ms))
            }
        };
        let state = PlaybackState {
            now: player.scene().position().time,
            end: player.scene().end().time,
            rate,
            is_waiting: player.playback.is_waiting(),
            next_frame_ms: delay_ms,
        };
        self.clock.sync(state, rendered);
    }

    /// Schedules the sentence for a screen reader.
    fn schedule_announcement(&mut self, ctx: &Context<Self>) {
        let playing = self.page.player.playback.is_playing;
        // A screen reader reads the text of the lesson then.
        // The playground has a live region of its own.
        if playing && self.page.route.is_lesson() || self.page.is_playground() {
            return;
        }
        let is_pending = |(_, was_playing): &(Timeout, bool)| playing || !was_playing;
        if !self.announce_timer.as_ref().is_some_and(is_pending) {
            let delay_ms = ANNOUNCE_DELAY_MS[usize::from(playing)];
            self.announce_timer = Some((send_after(ctx, delay_ms, AppMessage::Announce), playing));
        }
    }

    /// Stores the run in the browser, if it is time.
    fn maybe_autosave(&mut self, ctx: &Context<Self>, force: bool) {
        let waits = self.autosave_timer.is_some() && !self.autosave.is_dirty(self.page);
        // The first run is not worth the one of the last visit, if that is not open.
        if self.page.is_embedded
            || self.page.is_playground()
            || self.page.tools.share.open_progress().is_some()
            || self.page.tools.share.has_last_visit_run()
            || self.page.tools.lesson.is_initial_load()
            || (waits && !force)
        {
            return;
        }
        if let Some(ms) = self.autosave.save(self.page, force) {
            self.autosave_timer = Some(send_after(ctx, ms, AppMessage::Autosave(false)));
        }
    }

    fn on_keydown(&mut self, event: &KeyboardEvent) -> bool {
        if has_focused_element() && event.key() != "Tab" {
            self.last_keydown_ms = browser::now_ms();
        }
        if event.alt_key() || event.default_prevented() || event.is_composing() {
            return false;
        }
        self.page.layout.sidebar_ignores_escape =
            preferences::is_desktop() && query_selector("#left:focus-within").is_none();
        let command = event.ctrl_key() || event.meta_key();
        let key = pages::key_combo(&event.key(), event.shift_key(), command);
        let focus = FocusKind::from_event(event);
        let message = pages::shortcut_message(&key, focus, self.page.player.selected_member);
        let message = message.filter(|_| self.page.route.has_shortcuts() || key == "Escape");
        // Slides around a frame turn with these.
        let is_slide_key = ["PageUp", "PageDown", "Escape"].contains(&&key[..]);
        if let Some(host) = &self.host
            && focus != FocusKind::TextField
            && (is_slide_key || message.is_none())
        {
            host.send_event("key", json!({ "key": event.key(), "code": event.code() }));
            if key != "Escape" {
                return false;
            }
        }
        if let Some(message) = message.filter(|_| self.page.shows_scene() || key == "Escape") {
            event.prevent_default();
            self.page.update(message);
            return true;
        }
        false
    }
}

/// Sends a message after a pause, as long as the result is kept.
fn send_after(ctx: &Context<App>, delay_ms: u32, message: AppMessage) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(delay_ms, move || link.send_message(message))
}

fn add_window_listeners(link: &yew::html::Scope<App>) -> [Listener; 7] {
    let window = browser::window();
    let on = |kind, to_message: fn(web_sys::Event) -> AppMessage| {
        let link = link.clone();
        Listener::new(&window, kind, move |event| {
            link.send_message(to_message(event))
        })
    };
    [
        on("keydown", |to_message| {
            AppMessage::KeyDown(to_message.unchecked_into())
        }),
        on("hashchange", |_| AppMessage::UrlChanged),
        on("popstate", |_| AppMessage::UrlChanged),
        on("beforeprint", |_| AppMessage::SetPrinting(true)),
        on("afterprint", |_| AppMessage::SetPrinting(false)),
        on("pagehide", |_| AppMessage::Autosave(true)),
        on(browser::STATIC_CLICK_EVENT, |_| AppMessage::StaticClick),
    ]
}
