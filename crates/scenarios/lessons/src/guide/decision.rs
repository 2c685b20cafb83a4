//! [`Guide`] methods for decision questions, in which the student answers as one Raft member.

use super::{Guide, StepPhase};
use crate::decision::{PlayedDecision, RuleOffRun};
use crate::play::replay_cluster_of_step;
use quorum_raft::rules::Rule;
use quorum_script::Target;
use quorum_timeline::{Position, Session};

impl Guide {
    /// Returns the member whose role the student plays in the current quiz question, and the moment that it decides.
    /// Returns `None` if the step has no such question. The result is the same before and after the student answers.
    pub fn decision(&self) -> Option<&PlayedDecision> {
        self.decision.as_ref()
    }

    /// Returns the Raft rule that the chosen answer breaks, if any. The session then plays with that rule disabled, and
    /// afterwards [`Guide::next`] returns to the question.
    pub fn broken_rule(&self) -> Option<Rule> {
        self.rule_off_replay.as_ref().map(|(rule, _)| *rule)
    }

    /// Returns whether the lesson has a quiz question that the student answers as one Raft member.
    pub fn has_decisions(&self) -> bool {
        self.lesson.steps.iter().any(|step| step.decision.is_some())
    }

    /// Returns the member whose role the student plays in the current quiz question, and the Raft rule that each answer
    /// breaks. [`Guide::switch_translation`] compares this value to detect that the question has changed.
    pub(super) fn decision_member_and_rules(&self) -> Option<(Target, Vec<Option<Rule>>)> {
        let decision = self.step().decision.as_ref()?;
        Some((
            decision.member.clone(),
            decision.broken_rule_by_choice.clone(),
        ))
    }

    /// Returns the position in the run at which the step's text is shown and from which its script plays.
    pub(super) fn start_position(&self) -> Position {
        match (&self.decision, &self.rule_off_replay) {
            (Some(decision), None) => decision.position,
            _ => self.played_step().start,
        }
    }

    /// Updates `self.decision` for a newly opened step. If the student answers its quiz question as a Raft member,
    /// finds the moment at which that member decides; otherwise clears the field.
    pub(super) fn locate_decision(&mut self, session: &mut Session) {
        self.decision = None;
        if self.phase == StepPhase::Asking && self.step().decision.is_some() {
            self.seek_lesson_run(self.played_step().start, session);
            let parsed = self.step().decision.as_ref();
            self.decision =
                parsed.and_then(|decision| decision.locate(self.played_step(), session));
        }
    }

    /// If quiz answer `choice` breaks a Raft rule, replaces the session with a run in which that rule is disabled.
    pub(super) fn switch_to_rule_off_run(&mut self, choice: usize, session: &mut Session) {
        let parsed = self.decision.as_ref().and(self.step().decision.as_ref());
        if let Some(rule) =
            parsed.and_then(|decision| *decision.broken_rule_by_choice.get(choice)?)
            && let Some(mut run) = self.play_without_rule(rule)
        {
            self.rule_off_replay =
                Some((rule, run.remap_played_step(self.step(), self.played_step())));
            self.replace_session(run.session, session);
        }
    }

    /// Recomputes the highlights of the quiz feedback if the chosen answer has disabled a Raft rule. Needed after a
    /// language switch, because a translation may mention the highlighted elements in a different order.
    pub(super) fn refresh_rule_off_highlights(&mut self) {
        if let Some(rule) = self.broken_rule()
            && let Some(mut run) = self.play_without_rule(rule)
        {
            let played = run.remap_played_step(self.step(), &self.played_lesson.steps[self.step]);
            self.rule_off_replay = Some((rule, played));
        }
    }

    pub(super) fn play_without_rule(&self, rule: Rule) -> Option<RuleOffRun> {
        let stop = self.played_lesson.steps[self.step].stop;
        RuleOffRun::play(
            rule,
            stop,
            &replay_cluster_of_step(&self.lesson, self.step)?,
        )
    }
}
