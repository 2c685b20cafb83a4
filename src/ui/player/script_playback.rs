//! Plays a recorded script step by step, for the workbench's scenarios and the playground's.

use super::Player;
use crate::ui::browser::unix_time_us;
use quorum_timeline::{BranchId, Position};
use quorum_view::scenarios::{ScriptProgress, ScriptTimeline, script_progress};

/// The place of a scripted run in the player's session, and the playhead's progress through it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ScriptPlayback {
    /// The branch that holds the scripted run. The user may have deleted it.
    pub branch: BranchId,
    pub progress: ScriptProgress,
}

impl ScriptPlayback {
    pub(crate) fn new(branch: BranchId) -> ScriptPlayback {
        ScriptPlayback {
            branch,
            progress: ScriptProgress::default(),
        }
    }

    pub(crate) fn refresh(&mut self, timeline: &ScriptTimeline, player: &Player) {
        self.progress = script_progress(timeline, &player.session, self.branch);
    }

    /// Switches to the scripted run. If its branch was deleted, the playhead stays where it is.
    pub(crate) fn return_to_script(&self, player: &mut Player) {
        if self.branch != player.session.current_branch() {
            let _ = player.session.switch_branch(self.branch);
        }
    }

    /// Pauses at `position` in the scripted run.
    pub(crate) fn seek(&self, position: Position, player: &mut Player) {
        self.return_to_script(player);
        player.seek_position(position);
        player.status = None;
    }

    /// Plays up to the next step, or the script's end. If that is already in progress, jumps there.
    pub(crate) fn play_step(&self, timeline: &ScriptTimeline, player: &mut Player) {
        self.return_to_script(player);
        if let Some(end) = timeline.next_boundary(player.session.position()) {
            player.play_to(end);
            player.status = None;
        }
    }
}

/// Returns a function that says when to interrupt a script that is being run, so that the page stays responsive. Call it
/// after each statement or simulation event.
pub(crate) fn script_slice() -> impl FnMut() -> bool {
    const MAX_US: i64 = 20_000;
    const MAX_STEPS: u32 = 5_000;
    let (deadline, mut steps) = (unix_time_us().map(|it| it + MAX_US), 0);
    move || {
        steps += 1;
        steps >= MAX_STEPS || unix_time_us() > deadline
    }
}
