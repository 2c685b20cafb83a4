//! Checks decisions: each rule makes its first difference in what the member does, in every language.

use super::pointless;
use crate::decision::{Difference, Without};
use crate::flaw::Flaw;
use crate::lesson::{Besides, Decision, Lesson, Step};
use crate::play::PlayedStep;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Plays each answer of a decision in its own run.
pub(super) fn decided(
    step: &Step,
    place: &PlayedStep,
    decision: &Decision,
    session: &mut Session,
) -> Vec<Flaw> {
    session.seek_position(place.from);
    let asked = session.trace().len();
    let Some(member) = decision.member.resolve(session.world(), &place.names) else {
        return vec![Flaw::of(step, "`as` matches no member")];
    };
    let mut flaws = Vec::new();
    for (choice, rule) in decision.without.iter().enumerate() {
        let run = rule.and_then(|rule| Some((rule, Without::play(rule, place.stop, session)?)));
        let Some((rule, mut run)) = run else {
            flaws.extend(pointless(step, &only(choice, place.clone()), session));
            continue;
        };
        if let Some(wrong) = objection(run.difference.as_ref(), member, asked, place) {
            flaws.push(Flaw::of(
                step,
                format!("`without {}` {wrong}", rule.info().name),
            ));
        }
        let own = only(choice, run.place(step, place));
        flaws.extend(pointless(step, &own, &mut run.session));
    }
    flaws.dedup();
    flaws
}

/// Why the first difference is not the decision of the member. `asked`: how many facts there are before the question.
fn objection(
    first: Option<&Difference>,
    member: NodeId,
    asked: usize,
    place: &PlayedStep,
) -> Option<String> {
    let Some(first) = first else {
        return Some("has no effect before the script ends".to_owned());
    };
    let when = match first.member {
        _ if first.facts < asked => format!("before the question at {}", place.from.time),
        Some(who) if who == member => return None,
        _ => format!("before infra{member} decides"),
    };
    let who = first
        .member
        .map_or("something".to_owned(), |id| format!("infra{id}"));
    Some(format!(
        "makes {who} behave differently at {}, {when}",
        first.time
    ))
}

/// A place in which only the reply to this choice points at anything: the others are read in other runs.
fn only(choice: usize, mut place: PlayedStep) -> PlayedStep {
    for (other, halos) in place.replies.iter_mut().enumerate() {
        halos.retain(|_| other == choice);
    }
    place
}

/// Finds decisions that are others than in another language. The line numbers are those of `lesson`.
pub fn compare_decisions(lesson: &str, other: &str) -> Vec<Flaw> {
    let (Ok((lesson, besides)), Ok((_, others))) = (Lesson::read(lesson), Lesson::read(other))
    else {
        return Vec::new();
    };
    let says = |besides: &Besides| {
        let decision = besides.decision.clone()?;
        Some((decision.member, decision.without, decision.moral.is_some()))
    };
    let pairs = lesson.steps.iter().zip(besides.iter().zip(&others));
    let differ = pairs.filter(|(_, (one, other))| says(one) != says(other));
    differ
        .map(|(step, _)| Flaw::of(step, "the decision differs from the other language"))
        .collect()
}
