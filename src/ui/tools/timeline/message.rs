//! The timeline's `Message` enum: playback, stepping, seeking, undo and zoom.

use crate::ui::components::chart::Gesture;
use quorum_timeline::{BranchId, StepFilter};

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    TogglePlay,
    Slower,
    Faster,
    /// Moves the playhead to the next (`true`) or previous (`false`) simulation step that matches the filter.
    Step(StepFilter, bool),
    /// Moves the playhead to the next (`true`) or previous (`false`) event of the kind chosen in the step dropdown.
    StepWithCurrentFilter(bool),
    /// Selects the kind of event that the step buttons jump to, or sentences for `None`.
    SetStepFilter(Option<StepFilter>),
    /// Moves the playhead to the next (`true`) or previous sentence of the status line, or failing that, message.
    StepStatusLine(bool),
    /// Selects the next (`true`) or previous (`false`) request that is marked on the timeline.
    SelectAdjacentRequest(bool),
    SeekToStart,
    SeekToEnd,
    /// Moves the playhead forward (`true`) or back (`false`) by a tenth of the visible time range.
    SeekByTenthOfWindow(bool),
    /// Moves the playhead to just before the user's last action.
    Undo,
    /// Moves the playhead to just after the user's next action.
    Redo,
    /// A pointer, wheel or resize event on the timeline chart.
    Gesture(Gesture),
    /// Zooms in by the given number of wheel notches, or out if it is negative.
    ZoomBySteps(i32),
    SwitchBranch(BranchId),
}

impl Message {
    /// Returns whether the message requires `Permission::ControlPlayback`, which a site that embeds the app can
    /// withhold. Play/pause, resizing and ending a gesture are always allowed.
    pub(crate) fn needs_time_permission(&self) -> bool {
        use Gesture::{PointerCancel, PointerLeave, PointerUp, Resize};
        !matches!(
            self,
            Message::TogglePlay
                | Message::Gesture(Resize(..) | PointerLeave | PointerUp(..) | PointerCancel(_))
        )
    }
}
