//! Switching between routes, and between showing the simulation run and an incident (a replay of real etcd logs).

use super::hidden_scene::HiddenScene;
use super::{EmbedRoute, Page, Route, TargetRoute, WorkbenchRoute};
use crate::ui::components::chart::Gesture;
use crate::ui::player::PauseReason;
use crate::ui::player::{Playback, Policy, StageCorners, Tool as _};
use crate::ui::router::RouteId;
use crate::view::incident::IncidentPlayback;
use crate::view::narrator::EntryNaming;

impl Page {
    pub fn is_on(&self, route: RouteId) -> bool {
        self.route.id() == route
    }

    pub fn is_playground(&self) -> bool {
        matches!(self.route.id(), RouteId::Home | RouteId::Playground)
    }

    /// Passes the route's policy to the tools.
    pub(super) fn apply_policy(&mut self) {
        let mut policy = self.route.policy(self);
        if self.shows_logs_view() {
            policy.entry_naming = EntryNaming::Index;
        }
        // The link and the images are of the moment at which the dialog opened.
        self.player
            .playback
            .set_paused_for(PauseReason::Sharing, self.layout.is_sharing());
        let before = std::mem::replace(&mut self.player.policy, policy);
        if before.clients != policy.clients {
            self.tools.client.start(&self.player);
        }
    }

    /// Records whether the window is as wide as a text column. Returns whether the page must adapt to the new size.
    pub(crate) fn set_text_column(&mut self, is_text_column: bool) -> bool {
        let before = self.player.policy;
        self.layout.is_text_column = is_text_column;
        self.apply_policy();
        // These layouts tell the host page their height, which depends on the width.
        let has_forms_beside_stage =
            |it: &Policy| it.clients.len() > 1 && it.corners == StageCorners::Free;
        [before, self.player.policy]
            .iter()
            .any(has_forms_beside_stage)
            || self.shows_scenario()
    }

    /// Switches to `route`. If that swaps the simulation run for an incident (a replay of real etcd logs) or vice
    /// versa, playback starts paused.
    pub fn set_route(&mut self, route: &'static dyn Route) {
        if !self.is_on(route.id()) {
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
        let shows_run = route.shows_run();
        if !shows_run {
            self.player.playback.is_playing = false;
        }
        let shows_incident = self.player.incident.is_some();
        if shows_incident != self.is_on(RouteId::Incident)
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
    pub(super) fn show_incident(&mut self, incident: Option<Box<dyn IncidentPlayback>>) {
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

    /// Returns whether keyboard shortcuts have a simulation run or a replay of real etcd logs on screen to act on.
    pub fn shows_run_or_incident(&self) -> bool {
        self.route.shows_run() || self.player.incident.is_some()
    }

    /// Returns the route for showing a simulation run: the iframe route if embedded, otherwise the full simulator.
    pub(crate) fn simulation_route(&self) -> &'static dyn Route {
        if self.is_embedded {
            &EmbedRoute
        } else {
            &WorkbenchRoute
        }
    }

    /// Returns the simulation run's playback state, even while a replay of real etcd logs is shown instead.
    pub fn simulation_playback_state(&self) -> &Playback {
        match self.player.incident {
            Some(_) => &self.hidden_scene.parked.playback,
            None => &self.player.playback,
        }
    }
}
