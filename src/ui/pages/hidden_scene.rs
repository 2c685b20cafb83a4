//! Keeps separate playback, selection and zoom state for the simulation run and for a replay of real etcd logs.

use crate::ui::layout::Layout;
use crate::ui::player::{CachedTool, ParkedScene, Player, Tool as _, ViewId};
use crate::ui::tools::{Tools, sequence, timeline};
use std::mem::swap;

/// The playback and view state of whichever is off screen: the simulation run, or the replay of real etcd logs.
pub(crate) struct HiddenScene {
    pub parked: ParkedScene,
    /// The view shown in the stage area, such as the cluster diagram or the sequence diagram.
    stage_view: ViewId,
    timeline: CachedTool<timeline::State>,
    sequence_diagram: CachedTool<sequence::State>,
}

impl Default for HiddenScene {
    fn default() -> HiddenScene {
        HiddenScene {
            parked: ParkedScene::default(),
            stage_view: ViewId::Stage,
            timeline: CachedTool::default(),
            sequence_diagram: CachedTool::default(),
        }
    }
}

impl HiddenScene {
    /// Swaps the off-screen playback and view state in `self` with the on-screen state in the arguments.
    pub(crate) fn swap(&mut self, player: &mut Player, layout: &mut Layout, tools: &mut Tools) {
        tools.timeline.viewport.release_pointers();
        tools.sequence.viewport.release_pointers();
        player.swap_scene(&mut self.parked);
        swap(&mut self.stage_view, &mut layout.stage_view);
        swap(&mut self.timeline, &mut tools.timeline);
        swap(&mut self.sequence_diagram, &mut tools.sequence);
    }

    /// Discards all cached text after the UI language has changed.
    pub(crate) fn language_changed(&mut self) {
        (self.parked.error, self.parked.status) = (None, None);
        self.timeline.language_changed();
        self.sequence_diagram.language_changed();
    }
}
