//! Goes to another kind of page, and between the run and the incident.

use super::viewpoint::Viewpoint;
use super::{Embedded, Kind, Page, Place, Workbench};
use crate::ui::elements::chart::Gesture;
use crate::ui::run::{Playback, Tool as _};
use crate::view::incident::IncidentPlayback;

impl Page {
    /// Shows another kind of page, with the scene that it had. A scene that was hidden stands still at first.
    pub fn turn_to(&mut self, kind: &'static dyn Kind) {
        if self.kind.name() != kind.name() {
            self.kind.leave(self);
        }
        self.kind = kind;
        self.hold(false);
        let panel = self.layout.panel;
        if panel.is_some_and(|panel| kind.place(self, panel) != Place::Here) {
            self.layout.panel = None;
        }
        let has_run = kind.has_run();
        if !has_run {
            self.run.playback.playing = false;
        }
        let shows_incident = self.run.incident.is_some();
        if shows_incident == has_run && (shows_incident || self.hidden.incident.is_some()) {
            self.change_scene();
            // Whoever has read an answer goes on reading.
            kind.follow(self);
            self.refresh();
        }
    }

    /// Shows the run again, on the page from which somebody has gone to the incident. Returns `false` if it is another run by now.
    pub fn return_to_run(&mut self) -> bool {
        let (kind, number) = self.left_for_incident;
        let is_same = self.run.number == number;
        self.turn_to(if is_same { kind } else { &Workbench });
        is_same
    }

    /// Shows another incident, or the same with more logs; without one, forgets the present one.
    pub(super) fn show_incident(&mut self, incident: Option<Box<dyn IncidentPlayback>>) {
        if incident.is_some() != self.run.incident.is_some() {
            self.change_scene();
        }
        if incident.is_some() {
            self.run.incident = incident;
            (self.run.playback.playing, self.run.status) = (false, None);
            self.tools.timeline.reset();
            self.tools.sequence.reset();
            self.tools.sequence.update(Gesture::Fit, &mut self.run);
        } else {
            self.hidden = Viewpoint::default();
        }
        self.refresh();
    }

    fn change_scene(&mut self) {
        self.run.playback.playing = false;
        self.hidden
            .swap(&mut self.run, &mut self.layout, &mut self.tools);
    }

    /// Whether keys have something to act on: not while a form or a table has taken the place of the scene.
    pub fn shows_scene(&self) -> bool {
        self.kind.has_run() || self.run.incident.is_some()
    }

    /// The page that shows runs.
    pub(super) fn home(&self) -> &'static dyn Kind {
        match self.is_embedded {
            true => &Embedded,
            false => &Workbench,
        }
    }

    /// How the run plays, also while an incident is shown.
    pub fn playback_of_run(&self) -> &Playback {
        match self.run.incident {
            Some(_) => &self.hidden.playback,
            None => &self.run.playback,
        }
    }
}
