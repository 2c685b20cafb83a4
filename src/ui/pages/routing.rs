//! Goes to another kind of page, and between the run and the incident.

use super::scene_state::SceneState;
use super::{EmbedRoute, Page, Route, ViewPlacement, WorkbenchRoute};
use crate::ui::components::chart::Gesture;
use crate::ui::player::{Playback, Tool as _};
use crate::view::incident::IncidentPlayback;

impl Page {
    /// Shows another kind of page, with the scene that it had. A scene that was hidden stands still at first.
    pub fn set_route(&mut self, route: &'static dyn Route) {
        if self.route.name() != route.name() {
            self.route.on_leave(self);
        }
        self.route = route;
        self.pause_for_explanation(false);
        let panel = self.layout.overlay;
        if panel.is_some_and(|panel| route.placement(self, panel) != ViewPlacement::ThisRoute) {
            self.layout.overlay = None;
        }
        let shows_run = route.shows_run();
        if !shows_run {
            self.player.playback.is_playing = false;
        }
        let shows_incident = self.player.incident.is_some();
        if shows_incident == shows_run && (shows_incident || self.hidden_scene.incident.is_some()) {
            self.swap_scene();
            // Whoever has read an answer goes on reading.
            route.after_update(self);
            self.refresh();
        }
    }

    /// Shows the run again, on the page from which somebody has gone to the incident. Returns `false` if it is another run by now.
    pub fn return_to_run(&mut self) -> bool {
        let (route, number) = self.before_incident;
        let is_same = self.player.generation == number;
        self.set_route(if is_same { route } else { &WorkbenchRoute });
        is_same
    }

    /// Shows another incident, or the same with more logs; without one, forgets the present one.
    pub(super) fn show_incident(&mut self, incident: Option<Box<dyn IncidentPlayback>>) {
        if incident.is_some() != self.player.incident.is_some() {
            self.swap_scene();
        }
        if incident.is_some() {
            self.player.incident = incident;
            (self.player.playback.is_playing, self.player.status) = (false, None);
            self.tools.timeline.reset();
            self.tools.sequence.reset();
            self.tools
                .sequence
                .update(Gesture::ZoomToFit, &mut self.player);
        } else {
            self.hidden_scene = SceneState::default();
        }
        self.refresh();
    }

    fn swap_scene(&mut self) {
        self.player.playback.is_playing = false;
        self.hidden_scene
            .swap(&mut self.player, &mut self.layout, &mut self.tools);
    }

    /// Whether keys have something to act on: not while a form or a table has taken the place of the scene.
    pub fn shows_scene(&self) -> bool {
        self.route.shows_run() || self.player.incident.is_some()
    }

    /// The page that shows runs.
    pub(super) fn default_route(&self) -> &'static dyn Route {
        if self.is_embedded {
            &EmbedRoute
        } else {
            &WorkbenchRoute
        }
    }

    /// How the run plays, also while an incident is shown.
    pub fn run_playback(&self) -> &Playback {
        match self.player.incident {
            Some(_) => &self.hidden_scene.playback,
            None => &self.player.playback,
        }
    }
}
