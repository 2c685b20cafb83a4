//! What the guide notices while time passes.

use super::{Guide, GuideEvent, Phase};
use crate::play::PlayedStep;
use quorum_timeline::Session;

impl Guide {
    /// Whether the learner has gone their own way: has acted without being asked to, or gone to a moment that the text
    /// does not describe.
    pub fn is_exploring(&self, session: &Session) -> bool {
        let (branch, here) = (session.current_branch(), session.position());
        let from = self.place().from;
        // Here the learner is asked to act, or may.
        let may_act = matches!(
            self.phase,
            Phase::Doing | Phase::Done { .. } | Phase::Finished
        );
        match &self.free {
            None => branch != self.played.branch || here < from,
            // Time waits for whoever decides.
            _ if self.phase == Phase::Asking
                && self.decision.is_some()
                && here != self.begins() =>
            {
                true
            }
            Some(free) if may_act => !free.leads_to(branch, session) || here < free.from,
            Some(free) => branch != free.branch || here < free.from || !free.is_untouched(session),
        }
    }

    /// Notices what has happened since the last call. If the run has reached the place where it should stop, the
    /// playhead is put exactly there.
    pub fn watch(&mut self, session: &mut Session) -> Option<GuideEvent> {
        if self.is_exploring(session) {
            return None;
        }
        match self.phase {
            Phase::Reading | Phase::Asking => {
                let PlayedStep { from, calm_us, .. } = *self.place();
                let until = from.time.after(calm_us);
                // A learner who lets time pass after that wants to see more.
                let rests = !self.has_rested && session.now() > until;
                if rests {
                    self.has_rested = true;
                    session.seek(until);
                }
                rests.then_some(GuideEvent::Rested)
            }
            Phase::Doing => self.watch_task(session),
            Phase::Done { .. } => self.goes_on(session).then_some(GuideEvent::Moved),
            Phase::Playing | Phase::GoingOn | Phase::Showing => {
                if self.phase == Phase::Showing {
                    self.watch_shown(session);
                }
                if self.goes_to() > session.position() {
                    return None;
                }
                self.arrive(session);
                Some(match self.phase {
                    Phase::Stopped => GuideEvent::Stopped,
                    Phase::Done { .. } => GuideEvent::Done,
                    _ => GuideEvent::Opened,
                })
            }
            Phase::Stopped | Phase::Finished => None,
        }
    }

    /// The same while the learner does a task.
    fn watch_task(&mut self, session: &mut Session) -> Option<GuideEvent> {
        let moves = self.goes_on(session);
        let helpful = self.helpful();
        let goals = &self.lesson.steps[self.step].task.as_ref()?.goals;
        let names = &self.played.steps[self.step].names;
        let watch = &mut self.free.as_mut()?.watch;
        let before = watch.reached();
        let at = watch.look(session, goals, names);
        let (reached, all) = (watch.reached(), goals.len());
        // The hints were for a goal that is reached now.
        if self.helpful() != helpful {
            self.given.clear();
        }
        let needed = |hint: &usize| !self.is_needless(*hint, session);
        self.given = self.given.iter().copied().filter(needed).collect();
        let Some(at) = at.filter(|_| reached > before || reached == all) else {
            return moves.then_some(GuideEvent::Moved);
        };
        if reached == all {
            self.done = Some(session.recording().truncated_to(at));
            self.phase = Phase::Done { by_learner: true };
            self.still = None;
        }
        // Nobody should have to press Play only to see the next goal reached.
        if self.is_puzzle() && (reached == all || !self.needs_only_time(session)) {
            self.stop_at(at, session);
        }
        Some(match reached == all {
            true => GuideEvent::Done,
            false => GuideEvent::Reached,
        })
    }

    /// Microseconds until the next decisive moment; `None` if nothing is playing.
    pub fn until_moment(&self, session: &Session) -> Option<u64> {
        let (here, place) = (session.position(), self.place());
        // The run shows the answer where it stops.
        let stop = self.question().map(|_| &place.stop);
        let moments = place.moments.iter().chain(stop);
        let next = moments.filter(|moment| self.free.is_none() && **moment > here);
        Some(next.min()?.time.since(here.time))
    }

    /// Looks which goals are reached while the lesson does the task.
    pub(super) fn watch_shown(&mut self, session: &Session) {
        let task = self.lesson.steps[self.step].task.as_ref();
        if let (Some(task), Some(shown)) = (task, &mut self.shown) {
            let names = &self.played.steps[self.step].names;
            shown.look(session, &task.goals, names);
        }
    }
}
