use crate::timeline::{BranchId, StepFilter};
use crate::ui::elements::chart::Gesture;

/// What a person can ask of the timeline.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    Play,
    /// Play at this step of the speed scale.
    Speed(usize),
    /// Play at automatic speed.
    Automatic,
    /// Play one step slower.
    Slower,
    /// Play one step faster.
    Faster,
    /// To the next step of a kind, or to the one before.
    Step(StepFilter, bool),
    /// To the next step of the chosen kind, or to the one before.
    StepChosen(bool),
    /// Choose what the step buttons step to.
    StepBy(StepFilter),
    /// Select the next request that has a mark, or the one before.
    Request(bool),
    /// To the beginning of the run.
    Start,
    /// To the end of the branch.
    Live,
    /// A tenth of the picture forward, or back.
    Page(bool),
    /// To just before the last action.
    Undo,
    /// To just after the next action.
    Redo,
    /// Something was done with a pointer over the picture, or the picture has another size.
    Gesture(Gesture),
    /// Zoom in by this many notches, or out if the number is negative.
    Zoom(i32),
    Switch(BranchId),
}

impl Message {
    /// Whether this needs the permission to change the time. Playing, pausing and letting go do not.
    pub fn needs_time(&self) -> bool {
        use Gesture::{Cancel, Out, Size, Up};
        !matches!(
            self,
            Message::Play | Message::Gesture(Size(..) | Out | Up(..) | Cancel(_))
        )
    }
}
