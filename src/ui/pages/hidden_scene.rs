//! Keeps separate playback, selection and zoom state for the simulation run and for a replay of real etcd logs.

use crate::raft::NodeId;
use crate::timeline::Position;
use crate::ui::layout::Layout;
use crate::ui::player::{CachedTool, PauseReason, Playback, Player, Selection, Tool as _, ViewId};
use crate::ui::scheduler::Shared;
use crate::ui::tools::{Tools, sequence, timeline};
use crate::view::incident::IncidentPlayback;
use crate::view::inspector::why::Topic;
use std::mem::swap;

/// The playback and view state of whichever is off screen: the simulation run, or the replay of real etcd logs.
pub struct HiddenScene {
    /// The incident (a replay of real etcd logs) while it is off screen. `None` if it is on screen, or if there is
    /// none.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    pub playback: Playback,
    auto_pause_at: Option<Position>,
    selected_member: NodeId,
    selection: Shared<Selection>,
    why_topic: Option<Topic>,
    error: Option<(ViewId, String)>,
    status: Option<String>,
    /// The view shown in the stage area, such as the cluster diagram or the sequence diagram.
    stage_view: ViewId,
    timeline: CachedTool<timeline::State>,
    sequence_diagram: CachedTool<sequence::State>,
}

impl Default for HiddenScene {
    fn default() -> HiddenScene {
        HiddenScene {
            incident: None,
            playback: Playback::default(),
            auto_pause_at: None,
            selected_member: NodeId(1),
            selection: Shared::default(),
            why_topic: None,
            error: None,
            status: None,
            stage_view: ViewId::Stage,
            timeline: CachedTool::default(),
            sequence_diagram: CachedTool::default(),
        }
    }
}

impl HiddenScene {
    /// Swaps the off-screen playback and view state in `self` with the on-screen state in the arguments.
    pub fn swap(&mut self, player: &mut Player, layout: &mut Layout, tools: &mut Tools) {
        player
            .playback
            .set_paused_for(PauseReason::Scrubbing, false);
        tools.timeline.viewport.release_pointers();
        tools.sequence.viewport.release_pointers();
        swap(&mut self.incident, &mut player.incident);
        swap(&mut self.playback, &mut player.playback);
        swap(&mut self.auto_pause_at, &mut player.auto_pause_at);
        swap(&mut self.selected_member, &mut player.selected_member);
        swap(&mut self.selection, &mut player.selection);
        swap(&mut self.why_topic, &mut player.why_topic);
        swap(&mut self.error, &mut player.error);
        swap(&mut self.status, &mut player.status);
        swap(&mut self.stage_view, &mut layout.stage_view);
        swap(&mut self.timeline, &mut tools.timeline);
        swap(&mut self.sequence_diagram, &mut tools.sequence);
    }

    /// Discards all cached text after the UI language has changed.
    pub fn language_changed(&mut self) {
        (self.error, self.status) = (None, None);
        self.timeline.language_changed();
        self.sequence_diagram.language_changed();
    }
}
