//! [`Guide::poll`]: detects when playback should pause, a goal is reached or the student strays from the lesson.

use super::{Guide, GuideEvent, StepPhase};
use crate::play::PlayedStep;
use quorum_cluster::World;
use quorum_timeline::Session;

impl Guide {
    /// Returns whether the student has left the lesson's path, by acting when not asked to or by moving to a moment
    /// that the step's text does not describe.
    pub fn is_exploring(&self, session: &Session) -> bool {
        let (branch, now) = (session.current_branch(), session.position());
        let from = self.played_step().start;
        // In these phases, acting is part of the lesson.
        let may_act = matches!(
            self.phase,
            StepPhase::Solving | StepPhase::Done { .. } | StepPhase::Finished
        );
        let is_deciding = self.phase == StepPhase::Asking && self.decision.is_some();
        match &self.sandbox {
            None => branch != self.played_lesson.branch || now < from,
            // Time must not advance while a decision question is open.
            _ if is_deciding && now != self.start_position() => true,
            Some(sandbox) if now < sandbox.start => true,
            Some(sandbox) if may_act => !sandbox.is_ancestor_of(branch, session),
            Some(sandbox) => branch != sandbox.branch || !sandbox.is_untouched(session),
        }
    }

    /// Updates the guide after the session has advanced, and returns the resulting event, if any. If playback has
    /// overshot the position at which it should pause, moves the playhead back to that position.
    pub fn poll(&mut self, session: &mut Session) -> Option<GuideEvent> {
        if self.is_exploring(session) {
            return None;
        }
        match self.phase {
            StepPhase::Reading | StepPhase::Asking => {
                let PlayedStep {
                    start,
                    stable_duration_us,
                    ..
                } = *self.played_step();
                // The answer plays from the step's start. A timer that had run on would look as if a heartbeat had reset it.
                let pauses_immediately =
                    self.phase == StepPhase::Asking && has_disconnected_follower(session.world());
                let until = start.time.after(if pauses_immediately {
                    0
                } else {
                    stable_duration_us
                });
                // Pause only once: a student who resumes wants to see more.
                let pauses = !self.has_auto_paused && session.now() > until;
                if pauses {
                    self.has_auto_paused = true;
                    session.seek(until);
                }
                pauses.then_some(GuideEvent::AutoPaused)
            }
            StepPhase::Solving => self.poll_task(session),
            StepPhase::Done { .. } => self.maybe_unfreeze(session).then_some(GuideEvent::Unfrozen),
            StepPhase::Playing | StepPhase::Continuing | StepPhase::Demonstrating => {
                if self.phase == StepPhase::Demonstrating {
                    self.update_demo_goals(session);
                }
                if self.target_position() > session.position() {
                    return None;
                }
                self.finish_playback(session);
                Some(match self.phase {
                    StepPhase::Stopped => GuideEvent::PlaybackStopped,
                    StepPhase::Done { .. } => GuideEvent::TaskCompleted,
                    _ => GuideEvent::StepOpened,
                })
            }
            StepPhase::Stopped | StepPhase::Finished => None,
        }
    }

    /// Updates the reached goals and revealed hints while the student works on a task, and freezes or unfreezes time.
    fn poll_task(&mut self, session: &mut Session) -> Option<GuideEvent> {
        let unfrozen = self.maybe_unfreeze(session);
        let hints = self.current_goal_hint_range();
        let goals = &self.lesson.steps[self.step].task.as_ref()?.goals;
        let names = &self.played_lesson.steps[self.step].name_bindings;
        let tracker = &mut self.sandbox.as_mut()?.goal_tracker;
        let before = tracker.reached_count();
        let at = tracker.update(session, goals, names);
        let (reached, all) = (tracker.reached_count(), goals.len());
        // The revealed hints belong to a goal that has now been reached.
        if self.current_goal_hint_range() != hints {
            self.hint_indices.clear();
        }
        let needed = |hint: &usize| !self.is_hint_obsolete(*hint, session);
        self.hint_indices = self.hint_indices.iter().copied().filter(needed).collect();
        let Some(at) = at.filter(|_| reached > before || reached == all) else {
            return unfrozen.then_some(GuideEvent::Unfrozen);
        };
        if reached == all {
            self.solved_run = Some(session.recording().truncated_to(at));
            self.phase = StepPhase::Done { by_student: true };
            self.freeze = None;
        }
        // Don't freeze if waiting reaches the next goal: the student would have to press Play just to see that.
        if self.is_puzzle() && (reached == all || !self.waiting_reaches_goal(session)) {
            self.freeze_at_goal(at, session);
        }
        Some(if reached == all {
            GuideEvent::TaskCompleted
        } else {
            GuideEvent::GoalReached
        })
    }

    /// Returns the microseconds until playback reaches a key moment: the end of a script's `wait until` statement, or
    /// the outcome of a quiz question. Returns `None` if nothing is playing or the step has no key moment left.
    pub fn us_until_key_moment(&self, session: &Session) -> Option<u64> {
        let (now, played) = (session.position(), self.played_step());
        // The stop position shows the outcome of a quiz question.
        let stop = self.question().map(|_| &played.stop);
        let moments = played.key_moments.iter().chain(stop);
        let next = moments.filter(|moment| self.sandbox.is_none() && **moment > now);
        Some(next.min()?.time.since(now.time))
    }

    /// Updates the goals reached so far by the playback of the task's reference solution (the *Show me* button).
    pub(super) fn update_demo_goals(&mut self, session: &Session) {
        let task = self.lesson.steps[self.step].task.as_ref();
        if let (Some(task), Some(demo)) = (task, &mut self.demo_goal_tracker) {
            let names = &self.played_lesson.steps[self.step].name_bindings;
            demo.update(session, &task.goals, names);
        }
    }
}

/// Returns whether the cluster has a leader whose heartbeats can't reach some running member.
fn has_disconnected_follower(world: &World) -> bool {
    let mut running = world.members().filter(|it| it.server().is_some());
    world.leader().is_some_and(|leader| {
        running.any(|it| it.id() != leader.id() && !world.connected(leader.id(), it.id()))
    })
}
