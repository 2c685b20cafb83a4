//! Keeps the URL and the screen in step. [`Page::open_location`] shows what a URL names. In the other direction, the
//! app only changes its state, and [`Page::settle`] derives the URL from it.

use super::saved_position::decode_stored_run;
use super::url_parameters::invalid_value_error;
use super::{
    EmbedRoute, IncidentRoute, LessonRoute, LogEditorRoute, MemberRoute, NotesRoute, Page,
    PlaygroundRoute, Route, SubmissionsRoute, TargetRoute, WorkbenchRoute,
};
use crate::ui::player::{Chunk, Effect, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::{lesson, share};
use crate::words::{Language, language};

/// The values of `view`, besides the default `ring`.
const STAGE_VIEWS: [(&str, ViewId); 2] = [("logs", ViewId::Logs), ("sequence", ViewId::Sequence)];

/// The progress of the screen towards [`Page::location`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Transition {
    AwaitingChunks,
    /// The run is being replayed, or the lesson fetched.
    Opening,
    /// The document is about to be reloaded.
    Reloading,
}

pub(crate) fn route_for(id: RouteId) -> &'static dyn Route {
    match id {
        RouteId::Home => &PlaygroundRoute::HOME,
        RouteId::Playground => &PlaygroundRoute::STANDALONE,
        RouteId::Workbench => &WorkbenchRoute,
        RouteId::Member => &MemberRoute,
        RouteId::Embed => &EmbedRoute,
        RouteId::Lesson => &LessonRoute,
        RouteId::LogEditor => &LogEditorRoute,
        RouteId::Incident => &IncidentRoute,
        RouteId::Submissions => &SubmissionsRoute,
        RouteId::Notes => &NotesRoute,
    }
}

impl Page {
    /// Shows `location`, after *Back*, *Forward* or an edit of the fragment.
    pub fn open_location(&mut self, location: Location) {
        if location == self.location {
            return;
        }
        self.save_before_leaving();
        self.tools.share.cancel_opening();
        self.tools.lesson.cancel_loading();
        self.tools.scenario_bar.cancel_opening();
        self.drop_deferred_messages();
        self.retry_failed_chunks();
        (self.location, self.url_parameters) = (location, None);
        let lacks_static_html =
            route_for(self.location.route).needs_static_html() && !self.is_on(self.location.route);
        // The route's own first cluster is gone.
        let leaves_scenario = self.shows_scenario() && !self.location.has_scenario();
        if lacks_static_html || leaves_scenario {
            self.transition = Some(Transition::Reloading);
            self.effects.push(Effect::Reload(self.location.to_url()));
        } else {
            self.transition = Some(Transition::AwaitingChunks);
        }
    }

    /// Returns the Wasm chunk without which the location can't open.
    pub(super) fn chunk_for_location(&self) -> Chunk {
        match self.transition {
            Some(Transition::AwaitingChunks) if self.location.has_scenario() => Chunk::Lesson,
            Some(Transition::AwaitingChunks) => route_for(self.location.route).required_chunk(),
            _ => Chunk::Core,
        }
    }

    /// Continues a navigation, gives the run its slot, and updates the URL. Call it after every message. Returns whether
    /// to re-render.
    pub fn settle(&mut self) -> bool {
        let (before, target) = (self.transition, route_for(self.location.route));
        if before == Some(Transition::AwaitingChunks) && self.chunk_for_location().is_loaded() {
            self.transition = Some(Transition::Opening);
            target.open(self);
            self.refresh();
        }
        let (is_replaying, is_fetching) = (
            self.tools.share.replay_progress().is_some() || self.tools.scenario_bar.is_opening(),
            self.tools.lesson.is_loading(),
        );
        let has_arrived =
            self.transition == Some(Transition::Opening) && !is_replaying && !is_fetching;
        if has_arrived {
            self.transition = None;
            target.on_arrival(self);
            self.apply_url_parameters();
            self.route.after_update(self);
            self.refresh();
        }
        if self.transition.is_some() || is_replaying || self.tools.lesson.is_awaiting_lesson() {
            return self.transition != before;
        }
        let has_claimed = self.claim_slot();
        self.update_url(has_arrived);
        has_arrived || has_claimed
    }

    /// Opens the run or the lesson that the location names, on a route that shows runs.
    pub(super) fn open_run_of_location(&mut self) {
        let route = route_for(self.location.route);
        if let Some(link) = self.location.run().map(str::to_owned) {
            // The route changes with the run, so that a bad link changes nothing.
            self.show_view_of_location();
            return self.update(share::Message::OpenRun(link).into());
        }
        self.set_route(route);
        self.show_view_of_location();
        if let Some(source) = self.location.scenario() {
            return self.open_scenario(source);
        }
        match self.location.get(Parameter::Lesson).map(str::to_owned) {
            Some(name)
                if self.tools.lesson.url_id() == Some(&name)
                    && self.tools.lesson.error().is_none() => {}
            Some(name) => {
                if let Some(run) = self.runs.store.load(RunSlot::Lesson) {
                    self.tools.lesson.set_saved_run(decode_stored_run(&run));
                }
                self.update(lesson::Message::Open(name).into());
            }
            None => route.open_saved_run(self),
        }
    }

    fn show_view_of_location(&mut self) {
        let wanted = self.location.get(Parameter::View).map(str::trim);
        if wanted != self.view_parameter() {
            let view = STAGE_VIEWS
                .into_iter()
                .find(|it| Some(it.0) == wanted)
                .map(|it| it.1);
            self.layout.stage_view = view
                .filter(|it| self.has_stage_view(*it))
                .unwrap_or(ViewId::Stage);
        }
    }

    fn has_stage_view(&self, view: ViewId) -> bool {
        view == ViewId::Logs || self.route.route_for_view(self, view) == TargetRoute::ThisRoute
    }

    /// Adds a notice if the location asks for a view that only the workbench has.
    pub(super) fn report_unavailable_view(&mut self) {
        for (value, view) in STAGE_VIEWS {
            if self.location.get(Parameter::View) == Some(value) && !self.has_stage_view(view) {
                let expected = format!("workbench&view={value}");
                self.url_errors
                    .push(invalid_value_error("view", value, &expected));
            }
        }
    }

    /// Returns the value of `view` for the stage's content.
    pub(super) fn view_parameter(&self) -> Option<&'static str> {
        STAGE_VIEWS
            .into_iter()
            .find(|it| it.1 == self.layout.stage_view)
            .map(|it| it.0)
    }

    /// Returns the value of `lesson`. A lesson that failed to load stays in the URL, so that a reload retries it.
    fn lesson_parameter(&self) -> Option<&str> {
        let lesson = &self.tools.lesson;
        let requested = self
            .location
            .get(Parameter::Lesson)
            .filter(|_| lesson.error().is_some() && !lesson.is_editing);
        requested
            .or(lesson.url_id())
            .or(lesson.is_editing.then_some(""))
            .filter(|_| lesson.is_active() && self.route.shows_run())
    }

    /// Makes the URL name the screen. If the app `has_arrived` from that URL, a difference is only a correction.
    fn update_url(&mut self, has_arrived: bool) {
        let (route, lesson) = (self.route.url_route(self), self.lesson_parameter());
        let has_moved = !has_arrived
            && (route, lesson) != (self.location.route, self.location.get(Parameter::Lesson));
        let mut next = if has_moved {
            self.location.moved_to(route)
        } else {
            self.location.clone()
        };
        next.route = route;
        next.set(Parameter::Lesson, lesson);
        if self.resumes_from_storage() {
            // A link whose opening was cancelled stays until the user acts.
            if next.run().is_some()
                && (!self.is_initial_run() || self.tools.share.error().is_some())
            {
                next.clear_start();
            }
        } else if has_moved && lesson.is_none() && self.route.shows_run() {
            next.fragment = self.player.share_fragment().unwrap_or_default();
        }
        // These override the stored preferences, so they follow the buttons.
        if next
            .get(Parameter::Lang)
            .and_then(Language::of_tag)
            .is_some_and(|it| it != language())
        {
            next.set(Parameter::Lang, Some(language().code()));
        }
        if matches!(next.get(Parameter::Theme), Some("light" | "dark")) {
            next.set(
                Parameter::Theme,
                Some(if self.is_dark { "dark" } else { "light" }),
            );
        }
        let next = route_for(route).describe(self, next);
        if next != self.location {
            // An iframe's entries would take over the host page's *Back*.
            let effect = if has_moved && !self.is_framed {
                Effect::PushUrl
            } else {
                Effect::ReplaceUrl
            };
            self.effects.push(effect(next.to_url()));
            self.location = next;
        }
    }

    /// Reloads the document, to get the latest version of the app. A run that isn't stored goes into the URL.
    pub(crate) fn reload(&mut self) {
        let mut location = self.location.clone();
        if self.transition.is_none() {
            location.clear_start();
            let is_stored = self.resumes_from_storage() && !self.runs.store.has_failed();
            if !is_stored && !self.tools.lesson.is_active() && self.route.shows_run() {
                match self.player.share_fragment() {
                    Ok(link) => location.fragment = link,
                    Err(error) => return self.tools.share.report_failure(error),
                }
            }
        }
        (self.location, self.transition) = (location, Some(Transition::Reloading));
        self.effects.push(Effect::Reload(self.location.to_url()));
    }
}
