//! What the guide notices while time passes.

use super::{Guide, GuideEvent, StepPhase};
use crate::play::PlayedStep;
use quorum_timeline::Session;

impl Guide {
    /// Whether the learner has gone their own way: has acted without being asked to, or gone to a moment that the text
    /// does not describe.
    pub fn is_exploring(&self, session: &Session) -> bool {
        let (branch, now) = (session.current_branch(), session.position());
        let from = self.played_step().from;
        // Here the learner is asked to act, or may.
        let may_act = matches!(
            self.phase,
            StepPhase::Doing | StepPhase::Done { .. } | StepPhase::Finished
        );
        match &self.sandbox {
            None => branch != self.played.branch || now < from,
            // Time waits for whoever decides.
            _ if self.phase == StepPhase::Asking
                && self.decision.is_some()
                && now != self.start_position() =>
            {
                true
            }
            Some(sandbox) if may_act => {
                !sandbox.is_ancestor_of(branch, session) || now < sandbox.start
            }
            Some(sandbox) => {
                branch != sandbox.branch || now < sandbox.start || !sandbox.is_untouched(session)
            }
        }
    }

    /// Notices what has happened since the last call. If the run has reached the place where it should stop, the
    /// playhead is put exactly there.
    pub fn poll(&mut self, session: &mut Session) -> Option<GuideEvent> {
        if self.is_exploring(session) {
            return None;
        }
        match self.phase {
            StepPhase::Reading | StepPhase::Asking => {
                let PlayedStep { from, calm_us, .. } = *self.played_step();
                let until = from.time.after(calm_us);
                // A learner who lets time pass after that wants to see more.
                let pauses = !self.has_auto_paused && session.now() > until;
                if pauses {
                    self.has_auto_paused = true;
                    session.seek(until);
                }
                pauses.then_some(GuideEvent::Rested)
            }
            StepPhase::Doing => self.poll_task(session),
            StepPhase::Done { .. } => self.maybe_unfreeze(session).then_some(GuideEvent::Moved),
            StepPhase::Playing | StepPhase::GoingOn | StepPhase::Showing => {
                if self.phase == StepPhase::Showing {
                    self.update_demo_goals(session);
                }
                if self.target_position() > session.position() {
                    return None;
                }
                self.finish_playback(session);
                Some(match self.phase {
                    StepPhase::Stopped => GuideEvent::Stopped,
                    StepPhase::Done { .. } => GuideEvent::Done,
                    _ => GuideEvent::Opened,
                })
            }
            StepPhase::Stopped | StepPhase::Finished => None,
        }
    }

    /// The same while the learner does a task.
    fn poll_task(&mut self, session: &mut Session) -> Option<GuideEvent> {
        let thawed = self.maybe_unfreeze(session);
        let hints = self.next_goal_hints();
        let goals = &self.lesson.steps[self.step].task.as_ref()?.goals;
        let names = &self.played.steps[self.step].names;
        let tracker = &mut self.sandbox.as_mut()?.goals;
        let before = tracker.reached();
        let at = tracker.update(session, goals, names);
        let (reached, all) = (tracker.reached(), goals.len());
        // The hints were for a goal that is reached now.
        if self.next_goal_hints() != hints {
            self.revealed_hints.clear();
        }
        let needed = |hint: &usize| !self.is_hint_obsolete(*hint, session);
        self.revealed_hints = self.revealed_hints.iter().copied().filter(needed).collect();
        let Some(at) = at.filter(|_| reached > before || reached == all) else {
            return thawed.then_some(GuideEvent::Moved);
        };
        if reached == all {
            self.solved_run = Some(session.recording().truncated_to(at));
            self.phase = StepPhase::Done { by_learner: true };
            self.freeze = None;
        }
        // Nobody should have to press Play only to see the next goal reached.
        if self.is_puzzle() && (reached == all || !self.waiting_reaches_goal(session)) {
            self.freeze_at_goal(at, session);
        }
        Some(if reached == all {
            GuideEvent::Done
        } else {
            GuideEvent::Reached
        })
    }

    /// Microseconds until the next decisive moment; `None` if nothing is playing.
    pub fn us_to_next_moment(&self, session: &Session) -> Option<u64> {
        let (now, played) = (session.position(), self.played_step());
        // The run shows the answer where it stops.
        let stop = self.question().map(|_| &played.stop);
        let moments = played.moments.iter().chain(stop);
        let next = moments.filter(|moment| self.sandbox.is_none() && **moment > now);
        Some(next.min()?.time.since(now.time))
    }

    /// Looks which goals are reached while the lesson does the task.
    pub(super) fn update_demo_goals(&mut self, session: &Session) {
        let task = self.lesson.steps[self.step].task.as_ref();
        if let (Some(task), Some(demo)) = (task, &mut self.demo_goals) {
            let names = &self.played.steps[self.step].names;
            demo.update(session, &task.goals, names);
        }
    }
}
