//! The player's state for the scene that is off screen: the run during an incident replay, and vice versa.

use super::selected::Selected;
use super::{PauseReason, Playback, Player, ViewId, WhyQuery};
use quorum_incident_view::IncidentPlayback;
use quorum_timeline::Position;
use std::mem::swap;

#[derive(Default)]
pub(crate) struct ParkedScene {
    pub incident: Option<Box<dyn IncidentPlayback>>,
    pub playback: Playback,
    pub error: Option<(ViewId, String)>,
    pub status: Option<String>,
    auto_pause_at: Option<Position>,
    selected: Selected,
    why: WhyQuery,
}

impl Player {
    /// Shows the scene in `parked`, and parks the current one there.
    pub(crate) fn swap_scene(&mut self, parked: &mut ParkedScene) {
        self.playback.set_paused_for(PauseReason::Scrubbing, false);
        swap(&mut parked.incident, &mut self.incident);
        swap(&mut parked.playback, &mut self.playback);
        swap(&mut parked.error, &mut self.error);
        swap(&mut parked.status, &mut self.status);
        swap(&mut parked.auto_pause_at, &mut self.pacing.auto_pause_at);
        swap(&mut parked.selected, &mut self.selected);
        swap(&mut parked.why, &mut self.why);
    }
}
