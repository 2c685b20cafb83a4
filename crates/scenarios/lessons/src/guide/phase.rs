//! The enums that a lesson guide exposes to the UI: [`StepPhase`], [`ForwardLabel`] and [`GuideEvent`].

/// The student's current activity within a lesson step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepPhase {
    /// The student is reading the step's text.
    Reading,
    /// A quiz question is waiting for the student's answer.
    Asking,
    /// The step's first script block is playing.
    Playing,
    /// Playback has paused after the step's first script block. The feedback for the quiz answer, if any, is shown.
    Stopped,
    /// The step's second script block is playing, after which the next step opens.
    Continuing,
    /// The student is working on the step's task.
    Solving,
    /// The task's reference solution is playing (*Show me*).
    Demonstrating,
    /// The step's task is complete.
    Done {
        /// Whether the student solved the task, as opposed to watching the reference solution.
        by_student: bool,
    },
    /// The student has finished the lesson's last step.
    Finished,
}

impl StepPhase {
    /// Returns whether the step's script is playing, so that the next phase will follow without user input.
    pub fn is_playing(self) -> bool {
        matches!(self, Self::Playing | Self::Continuing | Self::Demonstrating)
    }
}

/// The label of a lesson's forward button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ForwardLabel {
    /// Opens the next step (*Next*) or starts the current step's script (*Watch*).
    Next,
    /// *Skip*: skips a quiz question, a task or the current playback.
    Skip,
    /// *Watch*: resumes playback after the pause that follows the step's first script block.
    Continue,
    /// Opens the next lesson.
    NextLesson,
}

/// A change detected by [`Guide::poll`](super::Guide::poll). The UI announces it and may pause the simulation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuideEvent {
    /// Playback has paused after the step's first script block, to show the outcome of the quiz question.
    PlaybackStopped,
    /// The simulation has paused itself while the student was reading, because the cluster was about to change and
    /// would no longer match the step's text.
    AutoPaused,
    /// The next step has opened, or the lesson has finished.
    StepOpened,
    /// Simulated time is no longer frozen, because the student has acted or advanced it.
    Unfrozen,
    /// A goal of the task has been reached, and more goals remain.
    GoalReached,
    /// The task is complete.
    TaskCompleted,
}

/// The result of [`Guide::switch_translation`](super::Guide::switch_translation).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SwitchOutcome {
    /// The student continues at the same point.
    Continued,
    /// The current step starts again, because its decision question has changed.
    StepRestarted,
    /// Nothing has changed, because the script plays differently. Use [`Guide::resume`](super::Guide::resume).
    Rejected,
}
