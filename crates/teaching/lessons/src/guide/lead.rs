//! Where each button of a lesson leads.

use super::{Forward, Guide, Phase};
use crate::lesson::Step;
use crate::play::PlayedStep;
use crate::watch::Watch;
use quorum_timeline::{BranchId, Position, Session};

impl Guide {
    /// The label of the button that goes forward.
    pub fn forward(&self) -> Forward {
        match self.phase {
            Phase::Asking | Phase::Playing | Phase::GoingOn | Phase::Doing | Phase::Showing => {
                Forward::Skip
            }
            Phase::Stopped if self.place().stop < self.place().end => Forward::GoOn,
            Phase::Reading | Phase::Stopped | Phase::Done { .. } => Forward::Next,
            Phase::Finished => Forward::NextLesson,
        }
    }

    /// Carries out the button that goes forward. Does nothing at the end of the lesson, since the guide does not know
    /// the next one.
    pub fn next(&mut self, session: &mut Session) {
        let PlayedStep {
            from, stop, end, ..
        } = *self.place();
        match self.phase {
            Phase::Reading if from < stop => self.play(Phase::Playing, from, session),
            Phase::Stopped if stop < end => self.play(Phase::GoingOn, stop, session),
            Phase::Playing | Phase::GoingOn | Phase::Showing => self.arrive(session),
            Phase::Stopped if self.without.is_some() => self.open(self.step, session),
            Phase::Finished => {}
            _ => self.open(self.step + 1, session),
        }
    }

    /// Goes back: to the beginning of the step if its story has begun, else to the step before.
    pub fn back(&mut self, session: &mut Session) {
        let step = self.step.saturating_sub(usize::from(!self.has_begun()));
        self.open(step, session);
    }

    /// Whether there is something to go back to.
    pub fn can_go_back(&self) -> bool {
        self.step > 0 || self.has_begun()
    }

    fn has_begun(&self) -> bool {
        !matches!(self.phase, Phase::Reading | Phase::Asking | Phase::Doing)
    }

    /// Goes to the beginning of a step, by its number from 0; behind the last one, to the end of the lesson.
    pub fn open(&mut self, step: usize, session: &mut Session) {
        let last = self.lesson.steps.len() - 1;
        self.own = self.own_run(session);
        let left = std::mem::replace(&mut self.step, step.min(last));
        let is_elsewhere = self.lesson.start_of(left) != self.lesson.start_of(self.step);
        if self.without.take().is_some() || is_elsewhere {
            self.play_again(session);
        }
        (self.answer, self.given, self.done) = (None, Vec::new(), None);
        self.phase = match self.step() {
            _ if step > last => Phase::Finished,
            Step {
                question: Some(_), ..
            } => Phase::Asking,
            Step { task: Some(_), .. } => Phase::Doing,
            _ => Phase::Reading,
        };
        self.find_decision(session);
        // At the end no text describes another moment, so the learner keeps looking at what they have done.
        if self.phase != Phase::Finished || self.own.is_none() {
            self.rest(session);
        }
    }

    /// The run in which the learner has acted in the task that they leave, and how far they are.
    fn own_run(&self, session: &Session) -> Option<(BranchId, Position)> {
        let does = matches!(self.phase, Phase::Doing | Phase::Done { by_learner: true });
        let has_acted = self.free.as_ref()?.has_acted(session);
        let is_own = does && has_acted && !self.is_exploring(session);
        is_own.then(|| (session.current_branch(), session.position()))
    }

    /// Whether the lesson shows its own run again, although the learner did the previous task in another one.
    pub fn has_own_run(&self) -> bool {
        self.own.is_some() && matches!(self.phase, Phase::Reading | Phase::Asking | Phase::Doing)
    }

    /// Goes to the run in which the learner did the previous task.
    pub fn show_own_run(&self, session: &mut Session) {
        if let Some((branch, at)) = self.own
            && session.switch_branch(branch).is_ok()
        {
            session.seek_position(at);
        }
    }

    /// Chooses an answer, by its place. The run begins to play.
    pub fn answer(&mut self, choice: usize, session: &mut Session) {
        let choices = self.question().map_or(0, |question| question.choices.len());
        if self.phase == Phase::Asking && choice < choices {
            self.answer = Some(choice);
            self.break_rule(choice, session);
            self.play(Phase::Playing, self.begins(), session);
        }
    }

    /// Lets the lesson do the task: the session is at its beginning, and [`PlayedStep::actions`] has what will be done.
    pub fn show_me(&mut self, session: &mut Session) {
        if self.phase == Phase::Doing {
            self.play(Phase::Showing, self.place().from, session);
            self.shown = Some(Watch::new(session));
        }
    }

    /// Goes back to the moment that the text describes. A task starts again from its beginning.
    pub fn come_back(&mut self, session: &mut Session) {
        match self.phase {
            Phase::Playing | Phase::Showing => self.play(self.phase, self.begins(), session),
            Phase::GoingOn => self.play(self.phase, self.place().stop, session),
            Phase::Finished if self.own.is_some() => self.show_own_run(session),
            _ => self.rest(session),
        }
    }
}
