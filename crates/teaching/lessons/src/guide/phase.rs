//! What a guide tells the page: the phase of a step, where the button leads, and what has happened.

/// What a learner is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepPhase {
    /// The learner reads the text of a step.
    Reading,
    /// The learner is asked what will happen.
    Asking,
    /// The run plays up to where it stops by itself.
    Playing,
    /// The run has stopped there, and the page says whether the answer was right.
    Stopped,
    /// The run plays on to the next step.
    GoingOn,
    /// The learner has a task to do.
    Doing,
    /// The lesson does the task for the learner.
    Showing,
    /// The task is done.
    Done {
        /// Whether the learner did it, and not the lesson.
        by_learner: bool,
    },
    /// The last step is over.
    Finished,
}

impl StepPhase {
    /// Whether the story plays, so that another phase will follow by itself.
    pub fn is_playing(self) -> bool {
        matches!(
            self,
            StepPhase::Playing | StepPhase::GoingOn | StepPhase::Showing
        )
    }
}

/// The label of the button that goes forward.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ForwardLabel {
    /// To the next step, or on with the story.
    Next,
    /// Past a question, a task, or what is playing.
    Skip,
    /// On with the run that has stopped.
    GoOn,
    /// To the next lesson.
    NextLesson,
}

/// Something that [`Guide::poll`](super::Guide::poll) has noticed. The page announces it, and can stop time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuideEvent {
    /// The run has stopped at the moment that answers the question.
    Stopped,
    /// Time has passed while the learner read, for as long as the text stays true.
    Rested,
    /// Another step has begun, or the lesson is at its end.
    Opened,
    /// The learner has done what time has stood still for.
    Moved,
    /// One goal of the task is reached, and others are left.
    Reached,
    /// The task is done.
    Done,
}
