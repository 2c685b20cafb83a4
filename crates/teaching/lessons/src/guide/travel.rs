//! How the guide moves the session.

use super::{Free, Guide, Phase};
use crate::play::{PlayedStep, run_of};
use quorum_timeline::{Position, Session};

impl Guide {
    /// Where the run is going while it plays, and where it is while it rests.
    pub(super) fn goes_to(&self) -> Position {
        let place = self.place();
        match self.phase {
            Phase::Reading | Phase::Asking | Phase::Doing | Phase::Done { by_learner: true } => {
                self.begins()
            }
            Phase::Playing | Phase::Stopped | Phase::Showing | Phase::Done { .. } => place.stop,
            Phase::GoingOn | Phase::Finished => place.end,
        }
    }

    /// Changes the phase when the run has reached its destination.
    pub(super) fn arrive(&mut self, session: &mut Session) {
        let PlayedStep { stop, end, .. } = *self.place();
        self.phase = match self.phase {
            // Without a reply, and with nothing to come, there is no reason to stop.
            Phase::Playing if self.answer.is_some() || stop < end => Phase::Stopped,
            Phase::Showing => Phase::Done { by_learner: false },
            _ => return self.open(self.step + 1, session),
        };
        self.rest(session);
        // Whoever skips the rest of the story sees what it has reached, too.
        if matches!(self.phase, Phase::Done { .. }) {
            self.watch_shown(session);
        }
    }

    /// Plays the lesson's run from here on.
    pub(super) fn play(&mut self, phase: Phase, from: Position, session: &mut Session) {
        (self.phase, self.still) = (phase, None);
        self.go(from, session);
    }

    /// Stops at the moment that the text describes, on a new branch on which the learner is free to act.
    pub(super) fn rest(&mut self, session: &mut Session) {
        self.go(self.goes_to(), session);
        session.fork();
        self.has_rested = false;
        self.free = Some(Free::new(session));
        self.stand(session);
    }

    /// Goes to a place of the lesson's run.
    pub(super) fn go(&mut self, to: Position, session: &mut Session) {
        if session.switch_branch(self.played.branch).is_err() {
            // The learner has deleted the lesson's branch.
            self.play_again(session);
        }
        session.seek_position(to);
        if let Some(free) = self.free.take() {
            free.delete_untouched(session);
        }
    }

    /// Puts the run of this step in the place of the session.
    pub(super) fn play_again(&mut self, session: &mut Session) {
        let run = match &self.without {
            Some((rule, _)) => self.run_without(*rule).map(|run| run.session),
            None => run_of(&self.lesson, self.step),
        };
        if let Some(run) = run {
            self.replace(run, session);
        }
    }

    /// The new session has none of the branches of the old one.
    pub(super) fn replace(&mut self, run: Session, session: &mut Session) {
        let left = std::mem::replace(session, run);
        let is_untouched = self
            .free
            .take()
            .is_some_and(|free| free.is_untouched(&left));
        if left.branches().count() > 1 + usize::from(is_untouched) {
            self.left = Some(Box::new(left));
        }
        self.played.branch = session.current_branch();
        (self.own, self.runs) = (None, self.runs + 1);
    }

    /// Changes whenever the guide puts another run in the place of the session.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Takes the run that was replaced, if the learner had acted in it. A page keeps it, so that nothing is lost.
    pub fn take_left(&mut self) -> Option<Box<Session>> {
        self.left.take()
    }
}
