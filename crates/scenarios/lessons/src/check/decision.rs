//! Lints decision questions: quiz questions in which the student plays the role of one Raft member.
//!
//! A wrong answer may disable a Raft rule. The student's member must then be the first whose behavior changes.

use super::check_highlights;
use crate::decision::{Divergence, RuleOffRun};
use crate::lesson::{DecisionQuestion, Step};
use crate::lint::Lint;
use crate::play::PlayedStep;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Lints a quiz question that the student answers as one Raft member, by simulating the outcome of each answer.
pub(super) fn check_decision(
    step: &Step,
    played: &PlayedStep,
    decision: &DecisionQuestion,
    session: &mut Session,
) -> Vec<Lint> {
    session.seek_position(played.start);
    let prior_events = session.trace().len();
    let Some(member) = decision
        .member
        .resolve(session.world(), &played.name_bindings)
    else {
        return vec![Lint::at_step(step, "`as` matches no member")];
    };
    let mut lints = Vec::new();
    for (choice, rule) in decision.broken_rule_by_choice.iter().enumerate() {
        let run = rule.and_then(|rule| Some((rule, RuleOffRun::play(rule, played.stop, session)?)));
        let Some((rule, mut run)) = run else {
            let played = retain_chosen_feedback_highlights(choice, played.clone());
            lints.extend(check_highlights(step, &played, session));
            continue;
        };
        let divergence = run.divergence.as_ref();
        if let Some(error) = divergence_error(divergence, member, prior_events, played) {
            let message = format!("`without {}` {error}", rule.info().name);
            lints.push(Lint::at_step(step, message));
        }
        let replayed =
            retain_chosen_feedback_highlights(choice, run.remap_played_step(step, played));
        lints.extend(check_highlights(step, &replayed, &mut run.session));
    }
    lints.dedup();
    lints
}

/// Returns an error message unless `first`, the first effect of disabling a Raft rule, is a change in `member`'s
/// behavior after the quiz question is asked. `prior_events` is the number of trace events before the question.
fn divergence_error(
    first: Option<&Divergence>,
    member: NodeId,
    prior_events: usize,
    played: &PlayedStep,
) -> Option<String> {
    let Some(first) = first else {
        return Some("has no effect before the script ends".to_owned());
    };
    let (time, asked_at) = (first.time, played.start.time);
    let when = match first.member {
        _ if first.common_event_count < prior_events => {
            format!("before the question at {asked_at}")
        }
        Some(actor) if actor == member => return None,
        _ => format!("before infra{member} decides"),
    };
    let actor = first.member.map(|id| format!("infra{id}"));
    let actor = actor.as_deref().unwrap_or("something");
    Some(format!(
        "makes {actor} behave differently at {time}, {when}"
    ))
}

/// Clears the feedback highlights of every quiz answer except `choice`. Each answer may have its own simulation run, so
/// its highlights must be checked against that run only.
fn retain_chosen_feedback_highlights(choice: usize, mut played: PlayedStep) -> PlayedStep {
    for (other, highlights) in played.feedback.iter_mut().enumerate() {
        highlights.retain(|_| other == choice);
    }
    played
}
