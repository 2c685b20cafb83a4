//! Keeps the URL and the screen in step. [`Page::open_location`] shows what a URL names. In the other direction, the
//! app only changes its state, and [`Page::sync_navigation`] derives the URL from it.

use super::Page;
use crate::ui::components::chart::Gesture;
use crate::ui::pages::hidden_scene::HiddenScene;
use crate::ui::pages::navigation::navigator::Screen;
use crate::ui::pages::runs::saved_position::decode_stored_run;
use crate::ui::pages::{Route, TargetRoute, route_for};
use crate::ui::player::Tool as _;
use crate::ui::router::{Location, Parameter, RouteId, ScenarioSource};
use crate::ui::storage::RunSlot;
use crate::ui::tools::{lesson, scenario_bar, share};
use quorum_incident_view::IncidentPlayback;

impl Page {
    /// Shows `location`, after *Back*, *Forward* or an edit of the fragment.
    pub(crate) fn open_location(&mut self, location: Location) {
        if location == *self.location() {
            return;
        }
        self.save_before_leaving();
        self.tools.share.cancel_opening();
        self.tools.lesson.cancel_loading();
        self.tools.scenario_bar.cancel_opening();
        self.chunk_queue.drop_messages();
        self.chunk_queue.retry_failed();
        let lacks_static_html =
            route_for(location.route).info().needs_static_html && !self.is_on_route(location.route);
        // The route's own first cluster is gone.
        let leaves_scenario = self.shows_scenario() && !location.has_scenario();
        self.effects.extend(
            self.navigator
                .go_to(location, lacks_static_html || leaves_scenario),
        );
    }

    /// Continues a navigation, gives the run its slot, and updates the URL. Call it after every message. Returns whether
    /// to re-render.
    pub(crate) fn sync_navigation(&mut self) -> bool {
        let target = route_for(self.location().route);
        let has_started = self.navigator.try_start_opening();
        if has_started {
            target.open(self);
            self.refresh();
        }
        let is_replaying =
            self.tools.share.replay_progress().is_some() || self.tools.scenario_bar.is_opening();
        let has_arrived = !is_replaying
            && !self.tools.lesson.is_loading()
            && self.navigator.try_finish_navigation();
        if has_arrived {
            target.on_arrival(self);
            self.apply_url_parameters();
            self.route.after_update(self);
            self.refresh();
        }
        if self.navigator.is_navigating() || is_replaying || self.tools.lesson.is_awaiting_lesson()
        {
            return has_started || has_arrived;
        }
        let has_claimed = self.claim_slot();
        self.update_url(has_arrived);
        has_arrived || has_claimed
    }

    /// Makes the URL name the screen.
    fn update_url(&mut self, has_arrived: bool) {
        let screen = Screen {
            route: self.route.url_route(self),
            lesson: self.lesson_parameter(),
            is_dark: self.is_dark,
            resumes_from_storage: self.runs.resumes_from_storage(&self.player),
            has_replaced_link: !self.runs.is_initial_run(&self.player)
                || self.tools.share.error().is_some(),
            run: self.route.info().shows_run.then_some(&self.player),
        };
        let mut change = self.navigator.url_for(&screen, has_arrived);
        change.location = route_for(screen.route).describe(self, change.location);
        if screen.resumes_from_storage && screen.lesson.is_some() {
            self.tools.lesson.describe_step(&mut change.location);
        }
        self.effects.extend(self.navigator.apply(change));
    }

    /// Returns the value of `lesson`. A lesson that failed to load stays in the URL, so that a reload retries it.
    fn lesson_parameter(&self) -> Option<&str> {
        let lesson = &self.tools.lesson;
        let requested = self
            .location()
            .get(Parameter::Lesson)
            .filter(|_| lesson.error().is_some() && !lesson.is_editing);
        requested
            .or(lesson.url_id())
            .or(lesson.is_editing.then_some(""))
            .filter(|_| lesson.is_active() && self.route.info().shows_run)
    }

    /// Reloads the document, to get the latest version of the app. A run that isn't stored goes into the URL.
    pub(crate) fn reload(&mut self) {
        let is_stored = self.runs.resumes_from_storage(&self.player) && !self.runs.has_failed();
        let needs_link = !is_stored
            && !self.navigator.is_navigating()
            && !self.tools.lesson.is_active()
            && self.route.info().shows_run;
        match needs_link.then(|| self.player.share_fragment()).transpose() {
            Ok(link) => self.effects.push(self.navigator.reload(link)),
            Err(error) => self.tools.share.report_failure(error),
        }
    }

    /// Opens the run or the lesson that the location names, on a route that shows runs.
    pub(in crate::ui::pages) fn open_run_of_location(&mut self) {
        let route = route_for(self.location().route);
        if let Some(link) = self.location().run_fragment().map(str::to_owned) {
            // The route changes with the run, so that a bad link changes nothing.
            self.show_view_of_location();
            return self.update(share::Message::OpenRun(link).into());
        }
        self.set_route(route);
        self.show_view_of_location();
        if let Some(source) = self.location().scenario() {
            let message = match source {
                ScenarioSource::Script(text) => scenario_bar::Message::OpenScript(text),
                ScenarioSource::BuiltIn(name) => scenario_bar::Message::OpenBuiltIn(name),
            };
            return self.update(message.into());
        }
        match self.location().get(Parameter::Lesson).map(str::to_owned) {
            Some(name)
                if self.tools.lesson.url_id() == Some(&name)
                    && self.tools.lesson.error().is_none() => {}
            Some(name) => {
                self.tools.lesson.start = Some(self.lesson_start());
                self.update(lesson::Message::Open(name).into());
            }
            None => self.open_saved_run(),
        }
    }

    fn lesson_start(&self) -> lesson::LessonStart {
        let step = self.location().get(Parameter::Step);
        let run = self.runs.load(RunSlot::Lesson);
        lesson::LessonStart {
            step: step.and_then(|it| it.trim().parse::<usize>().ok()?.checked_sub(1)),
            last_lesson_step: self.runs.last_lesson_step(),
            run: run.and_then(|run| Some((decode_stored_run(&run).ok()?, run))),
        }
    }

    /// Switches to `route`. If that swaps the simulation run for an incident (a replay of real etcd logs) or vice
    /// versa, playback starts paused.
    pub(crate) fn set_route(&mut self, route: &'static dyn Route) {
        if !self.is_on_route(route.id()) {
            self.save_before_leaving();
            self.route.on_leave(self);
            self.close_card();
        }
        self.route = route;
        self.apply_policy();
        self.pause_for_explanation(false);
        let panel = self.layout.overlay;
        if panel.is_some_and(|panel| route.route_for_view(self, panel) != TargetRoute::ThisRoute) {
            self.layout.overlay = None;
        }
        let shows_run = route.info().shows_run;
        if !shows_run {
            self.player.playback.is_playing = false;
        }
        let shows_incident = self.player.incident.is_some();
        if shows_incident != self.is_on_route(RouteId::Incident)
            && (shows_incident || self.hidden_scene.parked.incident.is_some())
        {
            self.swap_run_and_incident();
            // Suspend playback again if a *Why?* explanation is still open.
            route.after_update(self);
            self.refresh();
        }
    }

    /// Shows `incident`, a replay of real etcd logs. Also called when logs are added to the incident on screen. `None`
    /// discards the current incident.
    pub(in crate::ui::pages) fn show_incident(
        &mut self,
        incident: Option<Box<dyn IncidentPlayback>>,
    ) {
        if incident.is_some() != self.player.incident.is_some() {
            self.swap_run_and_incident();
        }
        if incident.is_some() {
            self.player.incident = incident;
            (self.player.playback.is_playing, self.player.status) = (false, None);
            self.tools.timeline.reset();
            let sequence = &mut self.tools.sequence;
            sequence.reset();
            sequence.update(Gesture::ZoomToFit, &mut self.player);
        } else {
            self.hidden_scene = HiddenScene::default();
        }
        self.refresh();
    }

    fn swap_run_and_incident(&mut self) {
        self.player.playback.is_playing = false;
        self.hidden_scene
            .swap(&mut self.player, &mut self.layout, &mut self.tools);
    }
}
