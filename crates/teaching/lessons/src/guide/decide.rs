//! What the guide does for a learner who decides as one member.

use super::{Guide, Phase};
use crate::decision::{PlayedDecision, Without};
use crate::lesson::{Decision, Moral};
use crate::play::run_of;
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
        self.without.as_ref().map(|(rule, _)| *rule)
    }

    /// What learners remember of a step, if it is a decision and says so.
    pub fn moral(&self, step: usize) -> Option<&Moral> {
        self.besides.get(step)?.decision.as_ref()?.moral.as_ref()
    }

    /// Whether any step is a decision.
    pub fn has_decisions(&self) -> bool {
        self.besides.iter().any(|step| step.decision.is_some())
    }

    fn written_decision(&self) -> Option<&Decision> {
        self.besides.get(self.step)?.decision.as_ref()
    }

    /// Who decides in this step, and which rules the answers break.
    pub(super) fn choices(&self) -> Option<(Target, Vec<Option<Rule>>)> {
        let decision = self.written_decision()?;
        Some((decision.member.clone(), decision.without.clone()))
    }

    /// Where the run stands while the text is read, and from where its story plays.
    pub(super) fn begins(&self) -> Position {
        match (&self.decision, &self.without) {
            (Some(decision), None) => decision.moment,
            _ => self.place().from,
        }
    }

    /// Finds the moment of the decision, in a step that has just been opened.
    pub(super) fn find_decision(&mut self, session: &mut Session) {
        self.decision = None;
        if self.phase == Phase::Asking && self.written_decision().is_some() {
            self.go(self.place().from, session);
            let written = self.written_decision();
            self.decision = written.and_then(|it| it.play(self.place(), session));
        }
    }

    /// If an answer breaks a rule, puts the run without it in the place of the session.
    pub(super) fn break_rule(&mut self, choice: usize, session: &mut Session) {
        let written = self.decision.as_ref().and(self.written_decision());
        if let Some(rule) = written.and_then(|it| *it.without.get(choice)?)
            && let Some(mut run) = self.run_without(rule)
        {
            self.without = Some((rule, run.place(self.step(), self.place())));
            self.replace(run.session, session);
        }
    }

    /// Looks again what the replies point at: their order depends on the language.
    pub(super) fn point_anew(&mut self) {
        if let Some(rule) = self.broken_rule()
            && let Some(mut run) = self.run_without(rule)
        {
            let place = run.place(self.step(), &self.played.steps[self.step]);
            self.without = Some((rule, place));
        }
    }

    pub(super) fn run_without(&self, rule: Rule) -> Option<Without> {
        let stop = self.played.steps[self.step].stop;
        Without::play(rule, stop, &run_of(&self.lesson, self.step)?)
    }
}
