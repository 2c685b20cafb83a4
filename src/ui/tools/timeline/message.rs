use crate::timeline::{BranchId, StepFilter};
use crate::ui::components::chart::Gesture;

/// What a person can ask of the timeline.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    TogglePlay,
    /// Play at this step of the speed scale.
    SetSpeed(usize),
    /// Play at automatic speed.
    SetAutoSpeed,
    /// Play one step slower.
    Slower,
    /// Play one step faster.
    Faster,
    /// To the next step of a kind, or to the one before.
    Step(StepFilter, bool),
    /// To the next step of the chosen kind, or to the one before.
    StepWithCurrentFilter(bool),
    /// Choose what the step buttons step to.
    SetStepFilter(StepFilter),
    /// Select the next request that has a mark, or the one before.
    SelectAdjacentRequest(bool),
    /// To the beginning of the run.
    SeekToStart,
    /// To the end of the branch.
    SeekToEnd,
    /// A tenth of the picture forward, or back.
    SeekByPage(bool),
    /// To just before the last action.
    Undo,
    /// To just after the next action.
    Redo,
    /// Something was done with a pointer over the picture, or the picture has another size.
    Gesture(Gesture),
    /// Zoom in by this many notches, or out if the number is negative.
    Zoom(i32),
    SwitchBranch(BranchId),
}

impl Message {
    /// Whether this needs the permission to change the time. Playing, pausing and letting go do not.
    pub fn needs_time_permission(&self) -> bool {
        use Gesture::{PointerCancel, PointerLeave, PointerUp, Resize};
        !matches!(
            self,
            Message::TogglePlay
                | Message::Gesture(Resize(..) | PointerLeave | PointerUp(..) | PointerCancel(_))
        )
    }
}
