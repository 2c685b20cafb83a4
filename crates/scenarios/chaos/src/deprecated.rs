//! Deprecated aliases of released names. The project itself uses none of them.

use super::{
    Case, FailurePredicate, FaultSchedule, Outcome, TimedAction, play_with_predicate,
    replay_with_predicate,
};
#[cfg(not(target_arch = "wasm32"))]
use crate::campaign::CampaignResults;
use crate::failure::Failure;
use crate::play::play_with_operator_errors;
use crate::rule_scenarios::{RuleScenario, scenario_for_rule};
use quorum_cluster::TraceEvent;
use quorum_raft::rules::Rule;
use quorum_script::{Condition, NameBindings};
use quorum_timeline::Moment;

/// Deprecated: use [`play_with_predicate`]. If `condition` is given, the run fails if and only if the condition holds
/// after some step.
#[doc(hidden)]
#[deprecated = "use `play_with_predicate`"]
pub fn play_unless(
    case: &Case,
    condition: Option<&Condition>,
    watch: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let holds =
        |moment: Moment<'_>| condition.is_some_and(|it| it.holds(moment, &NameBindings::default()));
    let judge: FailurePredicate<'_> = &holds;
    play_with_predicate(case, condition.map(|_| judge), watch)
}

/// Deprecated: use [`replay_with_predicate`]. If `condition` is given, the run fails if and only if the condition holds
/// after some step.
#[doc(hidden)]
#[deprecated = "use `replay_with_predicate`"]
pub fn replay_unless(
    story: &FaultSchedule,
    condition: Option<&Condition>,
    watch: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let holds =
        |moment: Moment<'_>| condition.is_some_and(|it| it.holds(moment, &NameBindings::default()));
    let judge: FailurePredicate<'_> = &holds;
    replay_with_predicate(story, condition.map(|_| judge), watch)
}

quorum_base::deprecated_aliases! {
    "TimedAction" => pub type Deed = TimedAction;
    "CampaignResults" => #[cfg(not(target_arch = "wasm32"))] pub type Tally = CampaignResults;
    "CertaintyViolation" => pub use crate::certainty::CertaintyViolation as Refutation;
    "play_with_predicate" => pub fn play_judged(case: &Case, fails_when: Option<FailurePredicate<'_>>, on_step: impl FnMut(&[TraceEvent])) -> Outcome { play_with_predicate(case, fails_when, on_step) }
    "play_with_operator_errors" => pub fn play_carelessly(case: &Case, fails_when: Option<FailurePredicate<'_>>, on_step: impl FnMut(&[TraceEvent])) -> Outcome { play_with_operator_errors(case, fails_when, on_step) }
    "replay_with_predicate" => pub fn replay_judged(schedule: &FaultSchedule, fails_when: Option<FailurePredicate<'_>>, on_step: impl FnMut(&[TraceEvent])) -> Outcome { replay_with_predicate(schedule, fails_when, on_step) }
    "FailurePredicate" => pub type Judge<'a> = FailurePredicate<'a>;
    "RuleScenario" => pub type Script = RuleScenario;
    "scenario_for_rule" => pub fn script_for(rule: Rule) -> Option<RuleScenario> { scenario_for_rule(rule) }
    "FaultSchedule" => pub type Story = FaultSchedule;
}

impl Failure {
    quorum_base::deprecated_aliases! {
        "Failure::is_same_kind" => pub fn is_like(&self, other: &Failure) -> bool { self.is_same_kind(other) }
    }
}
