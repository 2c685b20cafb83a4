//! What the guide does for a learner who decides as one member.

use super::{Guide, StepPhase};
use crate::decision::{PlayedDecision, RuleOffRun};
use crate::lesson::{Decision, Moral};
use crate::play::play_step_cluster;
use quorum_raft::rules::Rule;
use quorum_script::Target;
use quorum_timeline::{Position, Session};

impl Guide {
    /// The decision of this step, before and after the learner has made it.
    pub fn decision(&self) -> Option<&PlayedDecision> {
        self.decision.as_ref()
    }

    /// The rule that the chosen answer breaks. The session plays without it then, and [`Guide::next`] leads from its end
    /// back to the decision.
    pub fn broken_rule(&self) -> Option<Rule> {
        self.rule_off.as_ref().map(|(rule, _)| *rule)
    }

    /// What learners remember of a step, if it is a decision and says so.
    pub fn moral(&self, step: usize) -> Option<&Moral> {
        self.extras.get(step)?.decision.as_ref()?.moral.as_ref()
    }

    /// Whether any step is a decision.
    pub fn has_decisions(&self) -> bool {
        self.extras.iter().any(|step| step.decision.is_some())
    }

    fn parsed_decision(&self) -> Option<&Decision> {
        self.extras.get(self.step)?.decision.as_ref()
    }

    /// Who decides in this step, and which rules the answers break.
    pub(super) fn decision_key(&self) -> Option<(Target, Vec<Option<Rule>>)> {
        let decision = self.parsed_decision()?;
        Some((decision.member.clone(), decision.broken_rules.clone()))
    }

    /// Where the run stands while the text is read, and from where its story plays.
    pub(super) fn start_position(&self) -> Position {
        match (&self.decision, &self.rule_off) {
            (Some(decision), None) => decision.moment,
            _ => self.played_step().from,
        }
    }

    /// Finds the moment of the decision, in a step that has just been opened.
    pub(super) fn locate_decision(&mut self, session: &mut Session) {
        self.decision = None;
        if self.phase == StepPhase::Asking && self.parsed_decision().is_some() {
            self.seek_lesson_run(self.played_step().from, session);
            let parsed = self.parsed_decision();
            self.decision =
                parsed.and_then(|decision| decision.locate(self.played_step(), session));
        }
    }

    /// If an answer breaks a rule, puts the run without it in the place of the session.
    pub(super) fn switch_to_rule_off_run(&mut self, choice: usize, session: &mut Session) {
        let parsed = self.decision.as_ref().and(self.parsed_decision());
        if let Some(rule) = parsed.and_then(|decision| *decision.broken_rules.get(choice)?)
            && let Some(mut run) = self.play_without_rule(rule)
        {
            self.rule_off = Some((rule, run.locate_step(self.step(), self.played_step())));
            self.replace_session(run.session, session);
        }
    }

    /// Looks again what the replies point at: their order depends on the language.
    pub(super) fn refresh_rule_off_highlights(&mut self) {
        if let Some(rule) = self.broken_rule()
            && let Some(mut run) = self.play_without_rule(rule)
        {
            let played = run.locate_step(self.step(), &self.played.steps[self.step]);
            self.rule_off = Some((rule, played));
        }
    }

    pub(super) fn play_without_rule(&self, rule: Rule) -> Option<RuleOffRun> {
        let stop = self.played.steps[self.step].stop;
        RuleOffRun::play(rule, stop, &play_step_cluster(&self.lesson, self.step)?)
    }
}
