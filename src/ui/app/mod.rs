//! The root component: composes the tools, and owns the clock, the keys, the address and what is stored between visits.

mod address;
mod autosave;
mod effects;
mod home;
mod preferences;

use autosave::Autosave;

use super::browser::{
    self, Call, DropTarget, Host, Listener, SightWatch, find, focus, has_focus, listed_lessons,
    open_dialog,
};
use super::layout;
use super::pace::{Clock, Playing, Schedule, Shared, Tick};
use super::pages::{self, Focus, Lesson, Page, Proofs, Reported, saved_run};
use super::run::Chunk;
use super::tools::{self, Message, incident, lesson, proofs, share};
use gloo_timers::callback::Timeout;
use serde_json::json;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// How long after a key press the page looks after a lost focus, in milliseconds.
const FOCUS_MS: f64 = 500.0;
/// How long after a change a screen reader reads the sentence, in milliseconds: while the run is paused, and while it
/// plays. Otherwise it would never stop reading.
const SAY_PAUSE_MS: [u32; 2] = [200, 4_000];

/// The messages of the root component.
pub enum AppMessage {
    /// A person asks for something.
    Message(Message),
    /// The run has to be advanced or drawn.
    Tick(Tick),
    Key(KeyboardEvent),
    /// The embedding page asks for something.
    Called(Call),
    /// Loading a chunk of the program has ended, well or not.
    Arrived(Chunk),
    /// The background work has to be continued.
    Background,
    /// A screen reader has to read the sentence.
    Say,
    /// The embedding page has to be told how high this one has to be.
    Measure,
    Address,
    /// A static button may have been pressed.
    Pressed,
    /// The browser begins to print, or has finished.
    Prints(bool),
    /// The page has become visible or hidden.
    Seen(bool),
    /// The run has to be stored in the browser. `true`: at once, since the page may be closing.
    Save(bool),
}

/// The root component.
pub struct App {
    /// It lives as long as the tab. The code that would drop it reaches into every chunk of the program.
    page: &'static mut Page,
    /// The chunks that are on their way.
    loading: Vec<Chunk>,
    /// Whether those that come unasked have arrived, or failed.
    has_settled: bool,
    /// Whether the static parts of the home page were removed.
    has_left_home: bool,
    /// Whether the app has replaced the preview.
    has_taken_over: bool,
    /// The title of the tab.
    title: Option<String>,
    clock: Clock,
    unseen: bool,
    /// The embedding page, and what it was told last.
    host: Option<Host>,
    reported: Reported,
    measuring: Option<Timeout>,
    /// The pause before the next slice of background work.
    background: Option<Timeout>,
    /// The pause before the next sentence, and whether the run played when it began.
    saying: Option<(Timeout, bool)>,
    /// Whether the address has a link to a run.
    is_linked: bool,
    preferences: preferences::Keeper,
    autosave: Autosave,
    autosave_pause: Option<Timeout>,
    /// When a key was last pressed while an element had the focus.
    pressed: f64,
    _sight: SightWatch,
    _listeners: [Listener; 7],
    _drops: DropTarget,
}

impl Component for App {
    type Message = AppMessage;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        preferences::speak_first();
        let mut page = home::first_page();
        let reduced = browser::media_matches("(prefers-reduced-motion: reduce)");
        page.schedule = Schedule::watched(reduced);
        preferences::restore(&mut page);
        let link = browser::linked_run();
        let lesson = browser::lesson().filter(|_| link.is_none());
        // A lesson that is shown alone is in no course.
        let alone = browser::parameter("alone");
        page.tools.lesson.is_marked = alone.as_deref() == Some("marked");
        if alone.is_none() {
            page.tools.lesson.course = Shared::new(listed_lessons());
        }
        layout::restore_edges();
        let on = ctx.link().clone();
        let seen = ctx.link().callback(AppMessage::Seen);
        let called = ctx.link().callback(AppMessage::Called);
        tools::serve(ctx.link().callback(AppMessage::Message));
        let mut app = App {
            page: Box::leak(Box::new(page)),
            loading: Vec::new(),
            has_settled: false,
            has_left_home: false,
            has_taken_over: false,
            title: None,
            clock: Clock::new(ctx.link().callback(AppMessage::Tick), reduced),
            unseen: false,
            host: Host::new(browser::parameter("host"), move |call| called.emit(call)),
            reported: Reported::default(),
            measuring: None,
            background: None,
            saying: None,
            is_linked: false,
            preferences: preferences::Keeper::default(),
            autosave: Autosave::new(lesson.is_some()),
            autosave_pause: None,
            pressed: f64::NEG_INFINITY,
            _sight: SightWatch::new(move |sight| seen.emit(sight)),
            _listeners: listeners(&on),
            _drops: DropTarget::new(move |files| {
                if browser::parameter("proofs").is_some() {
                    return proofs::read(&files);
                }
                let are_logs = files.iter().any(|file| incident::is_log(&file.name()));
                if are_logs || browser::parameter("incident").is_some() {
                    return incident::read(files);
                }
                match files.iter().any(|file| file.name().ends_with(".md")) {
                    true => lesson::read_all(&files),
                    false => share::read(&files),
                }
            }),
        };
        app.read_url_parameters();
        let kept = app.autosave.recall().filter(|_| !app.page.is_embedded);
        if let Some(before) = app.autosave.recall_before() {
            app.page.tools.share.keep_before(before);
        }
        // These pages do not show the workbench's run.
        let mut others = ["proofs", "incident"].into_iter();
        let shows_run =
            !app.page.is_playground() && !others.any(|name| browser::parameter(name).is_some());
        if link.is_none() && lesson.is_none() && kept.is_none() {
            app.page.apply_url_parameters();
        }
        if let Some((code, at)) = kept {
            match (shows_run && link.is_none(), &lesson) {
                (false, _) => app.page.keep_last_visit(&code, at.as_ref()),
                (true, Some(_)) => app.page.tools.lesson.keep(saved_run(&code, at.as_ref())),
                (true, None) => app.page.restore(code, at),
            }
        }
        if let Some(link) = link {
            app.open_link(link);
        }
        if browser::parameter("proofs").is_some() {
            app.page.turn_to(&Proofs);
            app.open_proof();
        }
        if browser::parameter("incident").is_some() {
            app.begin_incident();
        }
        if let Some(lesson) = lesson {
            app.page.turn_to(&Lesson);
            app.page.update(lesson::Message::Open(lesson).into());
        }
        app.handle_press();
        app.carry_out();
        app.leave_link();
        app.leave_home();
        app.preferences = preferences::Keeper::new(app.page);
        app.follow(true);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, event: AppMessage) -> bool {
        let sentence = self.page.run.side_frame.sentence.clone();
        // Somebody who acts between two frames acts at the moment that they see.
        if matches!(
            event,
            AppMessage::Message(_)
                | AppMessage::Key(_)
                | AppMessage::Arrived(_)
                | AppMessage::Pressed
        ) {
            self.pass();
        }
        if !matches!(event, AppMessage::Tick(_)) {
            self.page.turns.all();
        }
        let redraw = match event {
            AppMessage::Message(message) => {
                self.page.layout.sheets_cover = preferences::is_phone();
                self.page.layout.sidebar_fits = preferences::is_roomy();
                self.page.update(message);
                true
            }
            AppMessage::Tick(Tick::Frame) => self.frame(),
            AppMessage::Tick(Tick::Draw(new)) => {
                let (schedule, rate) = (&self.page.schedule, self.page.run.rate());
                let busy = schedule.is_busy(rate) && !schedule.is_slow();
                self.clock.draws();
                self.page.turns.frame(busy, new)
            }
            AppMessage::Key(event) => self.press(&event),
            AppMessage::Called(call) => {
                self.page.call(call);
                true
            }
            AppMessage::Arrived(chunk) => {
                self.loading.retain(|other| *other != chunk);
                self.page.arrive(chunk);
                true
            }
            AppMessage::Pressed => self.handle_press(),
            AppMessage::Address => self.open_address(),
            AppMessage::Prints(prints) => {
                self.page.print(prints);
                true
            }
            AppMessage::Seen(seen) => {
                self.unseen = !seen;
                false
            }
            AppMessage::Save(now) => {
                self.autosave_pause = None;
                if now {
                    self.save(ctx, true);
                }
                false
            }
            AppMessage::Background => {
                self.background = None;
                if let Some((next, _)) = self.page.background() {
                    self.page.update(next);
                }
                true
            }
            AppMessage::Measure => {
                self.measuring = None;
                if let Some(host) = &mut self.host {
                    host.tell_height();
                }
                false
            }
            AppMessage::Say => {
                self.saying = None;
                self.page.said = self.page.run.sentence().into();
                true
            }
        };
        if self.preferences.remember_changes(self.page) {
            self.page.said = self.page.run.sentence().into();
        }
        if sentence != self.page.run.side_frame.sentence {
            self.put_off(ctx);
        }
        self.leave_link();
        self.page.answer_calls();
        self.carry_out();
        self.leave_home();
        self.tell_host();
        self.schedule_background(ctx);
        self.save(ctx, false);
        if redraw {
            self.clock.draws();
        }
        if !self.clock.waits_to_draw() {
            self.follow(redraw);
        }
        redraw
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.clock.has_drawn(&mut self.page.schedule, first);
        self.page.turns.drawn();
        self.measure_later(ctx);
        self.load_chunks(ctx);
        open_dialog("dialog.help");
        if let Some(title) = self.page.title()
            && self.title.as_ref() != Some(&title)
        {
            browser::entitle(&title);
            self.title = Some(title);
        }
        self.carry_out_drawn();
        self.take_over(ctx);
        // If a key press has removed the focused element, the selected member gets the focus, or the switch of the
        // stage.
        if browser::now_ms() - self.pressed < FOCUS_MS && !has_focus() {
            let places = [".member[aria-pressed=true]", ".switch [aria-pressed=true]"];
            let there = places.into_iter().find(|place| find(place).is_some());
            there.into_iter().for_each(focus);
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.page.draw()
    }
}

impl App {
    /// Advances the run by the wall-clock time since the last turn, but works no longer than a frame on the screen lasts.
    fn pass(&mut self) {
        const TURN_MS: f64 = 16.0;
        if let Some(us) = self.clock.pass() {
            let began = browser::now_ms();
            let enough = || browser::now_ms() - began >= TURN_MS;
            let left_us = self.page.pass_until(us, &enough);
            let lost_us = self.clock.leave(left_us, browser::now_ms() - began);
            let passed_us = us.saturating_sub(left_us);
            self.page.run.playback.watch(passed_us, lost_us);
        }
    }

    /// Handles [`Tick::Frame`]. What is new is drawn after a break.
    fn frame(&mut self) -> bool {
        self.clock.came();
        if self.page.tools.share.progress().is_some() {
            return self.open_more();
        }
        let rate = self.page.run.rate();
        self.pass();
        if self.clock.goes_on() {
            return false;
        }
        let new = self.page.frame();
        // During a break the browser would move the messages on at the old speed, and they would then jump back.
        if self.page.run.playback.is_automatic() && self.page.run.rate() != rate {
            return true;
        }
        self.clock.draw_soon(new);
        false
    }

    /// Replays more of the run that is being opened, not so long that the page cannot react in between.
    fn open_more(&mut self) -> bool {
        const SLICE_MS: f64 = 20.0;
        const STEPS: u64 = 200;
        self.page.turns.all();
        let began = browser::now_ms();
        while self.page.tools.share.progress().is_some() && browser::now_ms() - began < SLICE_MS {
            self.page.update(share::Message::GoOn(STEPS).into());
        }
        true
    }

    /// Tells the clock how the run continues. While the page is hidden, the run is paused.
    fn follow(&mut self, drawn: bool) {
        let (run, schedule) = (&self.page.run, &mut self.page.schedule);
        let (rate, rest_ms) = match self.page.tools.share.progress() {
            _ if self.unseen => (0.0, None),
            Some(_) => (0.0, Some(0)),
            None => {
                let rate = run.rate();
                let rest_ms = || match self.clock.goes_on() {
                    true => 0,
                    false => {
                        let change_ms = run.next_speed_change_ms().map(|ms| ms.ceil() as u32);
                        schedule
                            .rest_ms(rate, run.coming())
                            .min(change_ms.unwrap_or(u32::MAX))
                    }
                };
                (rate, run.playback.playing.then(rest_ms))
            }
        };
        let playing = Playing {
            now: run.scene().position().time,
            end: run.scene().end().time,
            rate,
            waits: run.playback.waits(),
            rest_ms,
        };
        self.clock.follow(playing, drawn);
    }

    /// Schedules the sentence for a screen reader.
    fn put_off(&mut self, ctx: &Context<Self>) {
        let playing = self.page.run.playback.playing;
        // A screen reader reads the text of the lesson then.
        // The playground has a live region of its own.
        if playing && self.page.kind.leads() || self.page.is_playground() {
            return;
        }
        let is_coming = |(_, put_off_playing): &(Timeout, bool)| playing || !put_off_playing;
        if !self.saying.as_ref().is_some_and(is_coming) {
            let pause_ms = SAY_PAUSE_MS[usize::from(playing)];
            self.saying = Some((later(ctx, pause_ms, AppMessage::Say), playing));
        }
    }

    /// Stores the run in the browser, if it is time.
    fn save(&mut self, ctx: &Context<Self>, now: bool) {
        let waits = self.autosave_pause.is_some() && !self.autosave.is_behind(self.page);
        // The first run is not worth the one of the last visit, if that is not open.
        if self.page.is_embedded
            || self.page.is_playground()
            || self.page.tools.share.progress().is_some()
            || self.page.tools.share.has_last_visit()
            || self.page.tools.lesson.is_coming()
            || (waits && !now)
        {
            return;
        }
        if let Some(ms) = self.autosave.save(self.page, now) {
            self.autosave_pause = Some(later(ctx, ms, AppMessage::Save(false)));
        }
    }

    fn press(&mut self, event: &KeyboardEvent) -> bool {
        if has_focus() && event.key() != "Tab" {
            self.pressed = browser::now_ms();
        }
        if event.alt_key() || event.default_prevented() || event.is_composing() {
            return false;
        }
        self.page.layout.sidebar_stays =
            preferences::is_roomy() && find("#left:focus-within").is_none();
        let command = event.ctrl_key() || event.meta_key();
        let key = pages::name(&event.key(), event.shift_key(), command);
        let focus = Focus::of(event);
        let message = pages::message(&key, focus, self.page.run.member);
        let message = message.filter(|_| self.page.kind.has_shortcuts() || key == "Escape");
        // Slides around a frame turn with these.
        let turns = ["PageUp", "PageDown", "Escape"].contains(&&key[..]);
        if let Some(host) = &self.host
            && focus != Focus::Field
            && (turns || message.is_none())
        {
            host.tell("key", json!({ "key": event.key(), "code": event.code() }));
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
fn later(ctx: &Context<App>, pause_ms: u32, message: AppMessage) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(pause_ms, move || link.send_message(message))
}

fn listeners(link: &yew::html::Scope<App>) -> [Listener; 7] {
    let window = browser::window();
    let on = |kind, event: fn(web_sys::Event) -> AppMessage| {
        let link = link.clone();
        Listener::new(&window, kind, move |what| link.send_message(event(what)))
    };
    [
        on("keydown", |event| AppMessage::Key(event.unchecked_into())),
        on("hashchange", |_| AppMessage::Address),
        on("popstate", |_| AppMessage::Address),
        on("beforeprint", |_| AppMessage::Prints(true)),
        on("afterprint", |_| AppMessage::Prints(false)),
        on("pagehide", |_| AppMessage::Save(true)),
        on(browser::PRESS_EVENT, |_| AppMessage::Pressed),
    ]
}
