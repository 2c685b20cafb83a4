//! Lints decision questions: disabling an answer's Raft rule must first affect the deciding member, and translations
//! must name the same member and rules.

use super::check_highlights;
use crate::decision::{Divergence, RuleOffRun};
use crate::lesson::{Decision, Step, StepExtras};
use crate::lint::{Lint, compare_extras};
use crate::play::PlayedStep;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Lints a decision question by playing each answer in its own simulation run.
pub(super) fn check_decision(
    step: &Step,
    played: &PlayedStep,
    decision: &Decision,
    session: &mut Session,
) -> Vec<Lint> {
    session.seek_position(played.from);
    let prior_events = session.trace().len();
    let Some(member) = decision.member.resolve(session.world(), &played.names) else {
        return vec![Lint::at_step(step, "`as` matches no member")];
    };
    let mut lints = Vec::new();
    for (choice, rule) in decision.broken_rules.iter().enumerate() {
        let run = rule.and_then(|rule| Some((rule, RuleOffRun::play(rule, played.stop, session)?)));
        let Some((rule, mut run)) = run else {
            let played = keep_choice_highlights(choice, played.clone());
            lints.extend(check_highlights(step, &played, session));
            continue;
        };
        let divergence = run.divergence.as_ref();
        if let Some(error) = divergence_error(divergence, member, prior_events, played) {
            let message = format!("`without {}` {error}", rule.info().name);
            lints.push(Lint::at_step(step, message));
        }
        let replayed = keep_choice_highlights(choice, run.locate_step(step, played));
        lints.extend(check_highlights(step, &replayed, &mut run.session));
    }
    lints.dedup();
    lints
}

/// Returns an error message unless the first effect of disabling a Raft rule is an action of `member` after the
/// question is asked. `prior_events` is the number of trace events before the question.
fn divergence_error(
    first: Option<&Divergence>,
    member: NodeId,
    prior_events: usize,
    played: &PlayedStep,
) -> Option<String> {
    let Some(first) = first else {
        return Some("has no effect before the script ends".to_owned());
    };
    let (time, asked_at) = (first.time, played.from.time);
    let when = match first.member {
        _ if first.shared_events < prior_events => format!("before the question at {asked_at}"),
        Some(actor) if actor == member => return None,
        _ => format!("before infra{member} decides"),
    };
    let actor = first.member.map(|id| format!("infra{id}"));
    let actor = actor.as_deref().unwrap_or("something");
    Some(format!(
        "makes {actor} behave differently at {time}, {when}"
    ))
}

/// Clears the feedback highlights of every answer except `choice`, since other answers are shown in other runs.
fn keep_choice_highlights(choice: usize, mut played: PlayedStep) -> PlayedStep {
    for (other, highlights) in played.replies.iter_mut().enumerate() {
        highlights.retain(|_| other == choice);
    }
    played
}

/// Reports decision questions that differ between two translations of a lesson. Line numbers refer to `lesson`.
pub fn compare_decisions(lesson: &str, other: &str) -> Vec<Lint> {
    let key = |extras: &StepExtras| {
        let decision = extras.decision.clone()?;
        let has_moral = decision.moral.is_some();
        Some((decision.member, decision.broken_rules, has_moral))
    };
    let message = "the decision differs from the other language";
    compare_extras(lesson, other, message, &|a, b| key(a) != key(b))
}
