//! Checks decisions: each rule makes its first difference in what the member does, in every language.

use super::check_highlights;
use crate::decision::{Divergence, RuleOffRun};
use crate::lesson::{Decision, Lesson, Step, StepExtras};
use crate::lint::Lint;
use crate::play::PlayedStep;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Plays each answer of a decision in its own run.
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
            lints.extend(check_highlights(
                step,
                &keep_choice_highlights(choice, played.clone()),
                session,
            ));
            continue;
        };
        if let Some(error) = divergence_error(run.divergence.as_ref(), member, prior_events, played)
        {
            lints.push(Lint::at_step(
                step,
                format!("`without {}` {error}", rule.info().name),
            ));
        }
        let replayed = keep_choice_highlights(choice, run.locate_step(step, played));
        lints.extend(check_highlights(step, &replayed, &mut run.session));
    }
    lints.dedup();
    lints
}

/// Why the first difference is not the decision of the member. `prior_events`: how many facts there are before the question.
fn divergence_error(
    first: Option<&Divergence>,
    member: NodeId,
    prior_events: usize,
    played: &PlayedStep,
) -> Option<String> {
    let Some(first) = first else {
        return Some("has no effect before the script ends".to_owned());
    };
    let when = match first.member {
        _ if first.shared_events < prior_events => {
            format!("before the question at {}", played.from.time)
        }
        Some(actor) if actor == member => return None,
        _ => format!("before infra{member} decides"),
    };
    let actor = first
        .member
        .map_or("something".to_owned(), |id| format!("infra{id}"));
    Some(format!(
        "makes {actor} behave differently at {}, {when}",
        first.time
    ))
}

/// A place in which only the reply to this choice points at anything: the others are read in other runs.
fn keep_choice_highlights(choice: usize, mut played: PlayedStep) -> PlayedStep {
    for (other, highlights) in played.replies.iter_mut().enumerate() {
        highlights.retain(|_| other == choice);
    }
    played
}

/// Finds decisions that are others than in another language. The line numbers are those of `lesson`.
pub fn compare_decisions(lesson: &str, other: &str) -> Vec<Lint> {
    let (Ok((lesson, extras)), Ok((_, others))) = (
        Lesson::parse_with_extras(lesson),
        Lesson::parse_with_extras(other),
    ) else {
        return Vec::new();
    };
    let key = |extras: &StepExtras| {
        let decision = extras.decision.clone()?;
        Some((
            decision.member,
            decision.broken_rules,
            decision.moral.is_some(),
        ))
    };
    let pairs = lesson.steps.iter().zip(extras.iter().zip(&others));
    let differ = pairs.filter(|(_, (ours, other))| key(ours) != key(other));
    differ
        .map(|(step, _)| Lint::at_step(step, "the decision differs from the other language"))
        .collect()
}
