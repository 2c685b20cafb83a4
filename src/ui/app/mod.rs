//! The root Yew component, [`App`]. It owns the app state ([`Page`]) and receives every message. `update` applies a
//! message to the state and runs the resulting effects; `view` renders the state.
//!
//! `App` also connects the state to the browser: frame clock, keyboard shortcuts, URL, autosave and preferences.

mod autosave;
mod effects;
mod home;
mod keyboard;
mod preferences;

use autosave::Autosave;

use super::browser::{
    self, DropTarget, HostCall, HostPage, Listener, VisibilityObserver, focus, has_focused_element,
    listed_lessons, open_dialog, query_selector,
};
use super::layout;
use super::pages::{Page, ReportedState, document_title, route_for, view_page};
use super::player::{Chunk, dispatcher};
use super::router::{Location, Parameter, RouteId};
use super::scheduler::{FrameClock, FrameSchedule, PlaybackState, Shared, Tick};
use super::storage::RunStore;
use super::tools::{self, Message, share};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// The time after a key press during which the app restores the focus if a re-render removes the focused element.
const REFOCUS_WINDOW_MS: f64 = 500.0;
/// The delays before a changed status line is announced to screen readers: `[while paused, while playing]`. The second
/// is longer so that a screen reader doesn't talk nonstop during playback.
const ANNOUNCE_DELAY_MS: [u32; 2] = [200, 4_000];

pub(crate) enum AppMessage {
    /// A message from a tool (UI panel) or the layout, forwarded to [`Page::update`].
    Page(Message),
    /// A tick of the [`FrameClock`]: advance the simulation, or re-render.
    Tick(Tick),
    KeyDown(KeyboardEvent),
    /// A `postMessage` request from the host page (around the iframe).
    HostCall(HostCall),
    /// A Wasm chunk has finished loading, or failed to.
    ChunkLoaded(Chunk),
    /// Runs the next slice of background work, such as a search.
    RunBackgroundWork,
    /// Copies the status line into the ARIA live region for screen readers.
    Announce,
    /// Sends the host page the height that the iframe needs.
    ReportHeight,
    /// The window has a new size.
    Resized,
    UrlChanged,
    /// Handles the pending click, if any, on a button in the static HTML of `index.html`.
    StaticClick,
    /// Printing has started (`true`) or ended.
    SetPrinting(bool),
    /// The app has become visible (`true`) or hidden.
    SetVisible(bool),
    /// Performs a write to browser storage that was postponed.
    Autosave,
    /// Another tab has changed the saved work.
    SavedWorkChanged,
    /// Local storage has been emptied in another tab.
    StorageCleared,
    /// The user is leaving the document.
    PageHide,
}

/// The root component, which owns all app state.
pub(crate) struct App {
    /// The app state, which lives as long as the tab. It is leaked because dropping it would link the drop code of
    /// every lazily loaded Wasm chunk into the initial download.
    page: &'static mut Page,
    loading_chunks: Vec<Chunk>,
    /// Whether the Wasm chunks that load in the background have all loaded or failed.
    has_loaded_chunks: bool,
    has_removed_home: bool,
    has_replaced_preview: bool,
    /// The last value set as `document.title`.
    title: Option<String>,
    frame_clock: FrameClock,
    is_hidden: bool,
    /// The host page, if the app runs in an iframe.
    host: Option<HostPage>,
    reported_to_host: ReportedState,
    height_timer: Option<Timeout>,
    background_timer: Option<Timeout>,
    /// The timer that sends [`AppMessage::Announce`]. The flag is `true` if the timer was started during playback.
    announce_timer: Option<(Timeout, bool)>,
    preferences: preferences::PreferenceWriter,
    autosave: Autosave,
    /// The time of the last key press while an element had the focus.
    last_keydown_ms: f64,
    _visibility: VisibilityObserver,
    _listeners: [Listener; 9],
    _drop_target: DropTarget,
}

impl Component for App {
    type Message = AppMessage;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        preferences::init_language();
        let is_framed = browser::is_in_iframe();
        let mut location = current_location();
        // The URL has changed while the app was loading, and the loader has removed the playground's static HTML.
        if route_for(location.route).info().needs_static_html
            && browser::query_selector("html[data-opens]:not([data-playground])").is_some()
        {
            location.route = RouteId::Workbench;
        }
        let mut page = Page::start(
            location,
            RunStore::in_browser(is_framed),
            is_framed,
            preferences::has_finished_tour(),
        );
        page.layout.sidebar_fits = preferences::is_desktop();
        page.set_text_column(preferences::is_text_column());
        let reduced = browser::media_matches("(prefers-reduced-motion: reduce)");
        page.frame_schedule = FrameSchedule::new_throttled(reduced);
        preferences::restore(&mut page);
        // A standalone lesson belongs to no course.
        let standalone = page.location().get(Parameter::Alone);
        let (is_in_course, is_lms_graded) = (standalone.is_none(), standalone == Some("marked"));
        page.tools.lesson.is_lms_graded = is_lms_graded;
        if is_in_course {
            page.tools.lesson.course = Shared::new(listed_lessons());
        }
        layout::restore_pane_sizes();
        let on_visible = ctx.link().callback(AppMessage::SetVisible);
        let on_call = ctx.link().callback(AppMessage::HostCall);
        tools::set_dispatcher(ctx.link().callback(AppMessage::Page));
        let allowed_host = page.location().get(Parameter::Host).map(str::to_owned);
        let mut app = App {
            page: Box::leak(Box::new(page)),
            loading_chunks: Vec::new(),
            has_loaded_chunks: false,
            has_removed_home: false,
            has_replaced_preview: false,
            title: None,
            frame_clock: FrameClock::new(ctx.link().callback(AppMessage::Tick), reduced),
            is_hidden: false,
            host: HostPage::new(allowed_host, move |call| on_call.emit(call)),
            reported_to_host: ReportedState::default(),
            height_timer: None,
            background_timer: None,
            announce_timer: None,
            preferences: preferences::PreferenceWriter::default(),
            autosave: Autosave::default(),
            last_keydown_ms: f64::NEG_INFINITY,
            _visibility: VisibilityObserver::new(move |visible| on_visible.emit(visible)),
            _listeners: add_window_listeners(ctx.link()),
            _drop_target: DropTarget::new(|files| {
                dispatcher().emit(share::Message::OpenFiles(files))
            }),
        };
        app.publish_slot();
        app.page.sync_navigation();
        if app.handle_static_click() {
            app.page.sync_navigation();
        }
        app.run_effects();
        app.remove_static_home();
        app.preferences = preferences::PreferenceWriter::new(app.page);
        app.sync_frame_clock(true);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: AppMessage) -> bool {
        let status = self.page.player.frame().status_line.clone();
        // Catch up first, so that input between two frames applies at the moment that the user sees.
        if matches!(
            msg,
            AppMessage::Page(_)
                | AppMessage::KeyDown(_)
                | AppMessage::ChunkLoaded(_)
                | AppMessage::StaticClick
        ) {
            self.advance_playback();
        }
        let is_tick = matches!(msg, AppMessage::Tick(_));
        if !is_tick {
            self.page.render_slots.invalidate_all();
        }
        let mut should_render = match msg {
            AppMessage::Page(message) => {
                self.page.layout.is_phone = preferences::is_phone();
                self.page.layout.sidebar_fits = preferences::is_desktop();
                self.page.update(message);
                true
            }
            AppMessage::Tick(Tick::Advance) => self.on_frame_tick(),
            AppMessage::Tick(Tick::Render { changed }) => {
                let (schedule, rate) = (&self.page.frame_schedule, self.page.player.rate());
                let busy = schedule.is_under_steady_load(rate) && !schedule.is_slow_machine();
                self.frame_clock.before_render();
                self.page.render_slots.begin_frame(busy, changed)
            }
            AppMessage::KeyDown(event) => self.on_keydown(&event),
            AppMessage::HostCall(call) => {
                self.page.enqueue_host_call(call);
                true
            }
            AppMessage::ChunkLoaded(chunk) => {
                self.loading_chunks.retain(|other| *other != chunk);
                self.page.on_chunk_settled(chunk);
                true
            }
            AppMessage::StaticClick => self.handle_static_click(),
            AppMessage::Resized => self.page.set_text_column(preferences::is_text_column()),
            AppMessage::UrlChanged => {
                self.page.open_location(current_location());
                true
            }
            AppMessage::SetPrinting(is_printing) => {
                self.page.set_printing(is_printing);
                true
            }
            AppMessage::SetVisible(is_visible) => {
                self.is_hidden = !is_visible;
                false
            }
            AppMessage::Autosave => {
                self.autosave.timer = None;
                false
            }
            AppMessage::SavedWorkChanged => {
                self.page.sync_saved_work();
                true
            }
            AppMessage::StorageCleared => {
                self.page.retry_saving();
                true
            }
            AppMessage::PageHide => {
                self.page.retry_saving();
                self.page.save_before_leaving();
                false
            }
            AppMessage::RunBackgroundWork => {
                self.background_timer = None;
                if let Some((next, _)) = self.page.next_tool_work_message() {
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
        let mut has_changed = self.page.sync_navigation();
        if self.host.is_some() {
            self.page.process_host_calls();
            has_changed |= self.page.sync_navigation();
        }
        if self.autosave(ctx) || has_changed {
            self.page.render_slots.invalidate_all();
            should_render = true;
        }
        if self.preferences.save_changes(self.page) {
            self.page.announcement = self.page.player.status_line_text().into();
        }
        if status != self.page.player.frame().status_line {
            self.schedule_announcement(ctx);
        }
        self.run_effects();
        self.remove_static_home();
        self.notify_host();
        self.schedule_background(ctx);
        if should_render {
            self.frame_clock.before_render();
        }
        if !self.frame_clock.is_render_pending() {
            self.sync_frame_clock(should_render);
        }
        should_render
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        self.frame_clock
            .after_render(&mut self.page.frame_schedule, is_first);
        self.page.render_slots.after_page_render();
        self.schedule_height_report(ctx);
        self.load_chunks(ctx);
        open_dialog("dialog.help");
        if let Some(title) = document_title(self.page)
            && self.title.as_ref() != Some(&title)
        {
            browser::set_title(&title);
            self.title = Some(title);
        }
        // Until it replaces the preview, the app is inert and cannot take the focus.
        self.replace_preview(ctx);
        self.run_post_render_effects();
        // If a key press removed the focused element, focus the selected member, or else the stage's view switch.
        if browser::now_ms() - self.last_keydown_ms < REFOCUS_WINDOW_MS && !has_focused_element() {
            let selectors = [".member[aria-pressed=true]", ".switch [aria-pressed=true]"];
            let exists = |selector: &&str| query_selector(selector).is_some();
            if let Some(selector) = selectors.into_iter().find(exists) {
                focus(selector);
            }
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        view_page(self.page)
    }
}

impl App {
    /// Advances the simulation by the wall-clock time since the last call. Stops early after 16 ms of computation.
    fn advance_playback(&mut self) {
        const TIME_SLICE_MS: f64 = 16.0;
        if let Some(us) = self.frame_clock.take_elapsed_us() {
            let start_ms = browser::now_ms();
            let should_yield = || browser::now_ms() - start_ms >= TIME_SLICE_MS;
            let left_us = self.page.advance_time_slice(us, &should_yield);
            let lost_us = self
                .frame_clock
                .carry_over_lag(left_us, browser::now_ms() - start_ms);
            let playback = &mut self.page.player.playback;
            playback.record_wall_time(us.saturating_sub(left_us), lost_us);
        }
    }

    /// Advances the simulation by one animation frame. Returns whether to re-render immediately. Usually it returns
    /// `false` and schedules the render as a separate [`Tick::Render`].
    fn on_frame_tick(&mut self) -> bool {
        self.frame_clock.clear_frame_timer();
        if self.page.tools.share.replay_progress().is_some() {
            return self.continue_loading_run();
        }
        let rate = self.page.player.rate();
        self.advance_playback();
        // An earlier render may still be finishing. It would focus and scroll a DOM that lacks the change.
        let moves_focus = self.has_pending_focus();
        if self.frame_clock.is_catching_up() && !moves_focus {
            return false;
        }
        let changed = self.page.refresh_if_due();
        if moves_focus {
            return true;
        }
        // Render a speed change now, or messages would keep moving at the old speed and then jump back.
        if self.page.player.playback.is_auto_speed() && self.page.player.rate() != rate {
            return true;
        }
        self.frame_clock.schedule_render(changed);
        false
    }

    /// Continues opening a saved simulation run by replaying it for up to about 20 ms. Always returns `true`, which
    /// requests a re-render.
    fn continue_loading_run(&mut self) -> bool {
        const LOAD_SLICE_MS: f64 = 20.0;
        const BATCH_STEPS: u64 = 200;
        self.page.render_slots.invalidate_all();
        let start_ms = browser::now_ms();
        let page = &mut *self.page;
        while page.tools.share.replay_progress().is_some()
            && browser::now_ms() - start_ms < LOAD_SLICE_MS
        {
            page.update(share::Message::ContinueOpening(BATCH_STEPS).into());
        }
        true
    }

    /// Passes the playback state to the frame clock, which schedules the next tick. A hidden app counts as paused.
    /// `rendered` is whether a re-render follows.
    fn sync_frame_clock(&mut self, rendered: bool) {
        let (player, schedule) = (&self.page.player, &mut self.page.frame_schedule);
        let (rate, delay_ms) = match self.page.tools.share.replay_progress() {
            // A host page may keep the iframe hidden until its run has loaded.
            Some(_) => (0.0, Some(0)),
            None if self.is_hidden => (0.0, None),
            None => {
                let rate = player.rate();
                let delay_ms = || {
                    if self.frame_clock.is_catching_up() {
                        return 0;
                    }
                    let change_ms = player.next_speed_change_ms().map(|ms| ms.ceil() as u32);
                    let frame_ms = schedule.next_delay_ms(rate, player.time_until_changes());
                    frame_ms.min(change_ms.unwrap_or(u32::MAX))
                };
                (rate, player.playback.is_playing.then(delay_ms))
            }
        };
        let state = PlaybackState {
            now: player.scene().position().time,
            branch_end: player.scene().end().time,
            rate,
            is_time_frozen: player.playback.is_on_hold(),
            next_frame_delay_ms: delay_ms,
        };
        self.frame_clock.sync_with_playback(state, rendered);
    }

    /// Schedules [`AppMessage::Announce`], which makes screen readers read the status line.
    fn schedule_announcement(&mut self, ctx: &Context<Self>) {
        let playing = self.page.player.playback.is_playing;
        if !self.page.announces_status() {
            return;
        }
        let is_pending = |(_, was_playing): &(Timeout, bool)| playing || !was_playing;
        if !self.announce_timer.as_ref().is_some_and(is_pending) {
            let delay_ms = ANNOUNCE_DELAY_MS[usize::from(playing)];
            self.announce_timer = Some((send_after(ctx, delay_ms, AppMessage::Announce), playing));
        }
    }
}

fn current_location() -> Location {
    Location::parse(&browser::current_url(), browser::is_in_iframe())
}

/// Sends `message` to the root component after a delay. Dropping the returned `Timeout` cancels it.
fn send_after(ctx: &Context<App>, delay_ms: u32, message: AppMessage) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(delay_ms, move || link.send_message(message))
}

fn add_window_listeners(link: &yew::html::Scope<App>) -> [Listener; 9] {
    let window = browser::window();
    let on = |kind, to_message: fn(web_sys::Event) -> AppMessage| {
        let callback = link.callback(to_message);
        Listener::new(&window, kind, move |event| callback.emit(event))
    };
    [
        on("keydown", |key| AppMessage::KeyDown(key.unchecked_into())),
        on("resize", |_| AppMessage::Resized),
        on("hashchange", |_| AppMessage::UrlChanged),
        on("popstate", |_| AppMessage::UrlChanged),
        on("beforeprint", |_| AppMessage::SetPrinting(true)),
        on("afterprint", |_| AppMessage::SetPrinting(false)),
        autosave::listen_for_page_hide(link.clone()),
        autosave::listen_for_other_tabs(link.clone()),
        on(browser::STATIC_CLICK_EVENT, |_| AppMessage::StaticClick),
    ]
}
