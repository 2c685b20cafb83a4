//! What comes of a rule that a learner has broken: a broken promise or none, and the clients who suffer.

use quorum_cluster::{Operation, Outcome};
use quorum_lessons::Guide;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::OutcomeView;
use quorum_view::client_name;
use quorum_view::inspector::checks::{ViolatedProperty, last_write_before, violated_properties};
use quorum_view::inspector::operations::share_keys;
use quorum_view::operation_view;
use quorum_words::tr;

/// How long a client may wait for an answer that is not in vain, in microseconds.
const PATIENCE_US: u64 = 10_000_000;
/// How many requests are shown.
const MOST: usize = 4;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Harm {
    /// The first property that is violated. Without one, the harm is that clients wait in vain.
    pub broken: Option<ViolatedProperty>,
    /// The requests that show it, in the order in which they were sent.
    pub clients: Vec<Exchange>,
}

/// A request and its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exchange {
    pub client: String,
    pub command: String,
    pub answer: String,
    /// Whether the client suffers by this one. The others say what it could expect.
    pub is_bad: bool,
}

/// The harm where a step stops, wherever the playhead is. `None` if nothing is violated, and no client waits in vain.
pub fn harm(guide: &Guide, session: &Session) -> Option<Harm> {
    let session = &mut session.clone();
    session.switch_branch(guide.played().branch).ok()?;
    session.seek_position(guide.played_step().stop);
    // The player may have gone further, by as much as a frame takes.
    session.fork();
    let broken = violated_properties(session).first().copied();
    let mut clients = match broken {
        Some(_) => misled(session).unwrap_or_default(),
        None => waiting(session, guide.played_step().from.time),
    };
    clients.drain(..clients.len().saturating_sub(MOST));
    (broken.is_some() || !clients.is_empty()).then_some(Harm { broken, clients })
}

/// The first answer that violates a property, with the other answers about its keys since the last confirmed write.
fn misled(session: &Session) -> Option<Vec<Exchange>> {
    let mut violations = session.branch_violations().iter();
    let wrong = violations.find_map(|violation| {
        let ends_then =
            |it: &&Operation| matches!(it.returned, Some((at, _)) if at == violation.later.time);
        session.operations().iter().find(ends_then)
    })?;
    let id = wrong.id;
    let since = last_write_before(session, id);
    let matters = |other: &&Operation| {
        is_answered(other) && Some(other.id) >= since && share_keys(&other.call, &wrong.call)
    };
    let related: Vec<&Operation> = session.operations().iter().filter(matters).collect();
    // Who reads finds out. An OK shows nothing, unless nobody reads after it.
    let finds_out = |other: &Operation| other.id >= id && !other.call.is_write();
    let is_read = related.iter().any(|other| finds_out(other));
    let told = |other: &&Operation| exchange(other, finds_out(other) || !is_read && other.id == id);
    Some(related.iter().map(told).collect())
}

/// The requests that have waited since the decision, and will never be answered.
fn waiting(session: &Session, decided: SimTime) -> Vec<Exchange> {
    let mut later = session.clone();
    later.advance(PATIENCE_US);
    let is_vain = |it: &&Operation| {
        !is_answered(it) && it.returned.as_ref().is_none_or(|(at, _)| *at > decided)
    };
    let sent = later.operations().iter().take(session.operations().len());
    sent.filter(is_vain).map(|it| exchange(it, true)).collect()
}

fn is_answered(operation: &Operation) -> bool {
    matches!(operation.returned, Some((_, Outcome::Answered(_))))
}

fn exchange(operation: &Operation, is_bad: bool) -> Exchange {
    let view = operation_view(operation);
    Exchange {
        client: client_name(operation.client),
        command: view.command,
        answer: match view.outcome {
            // A read prints the key, and then the value.
            OutcomeView::Done(mut lines) => lines
                .pop()
                .unwrap_or_else(|| tr!("write.no-key").to_owned()),
            _ => tr!("lesson.no-answer").to_owned(),
        },
        is_bad,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_lessons::{Lesson, play};

    /// The harm of the wrong answer with this story, when the player has gone on for so long.
    fn harm_of(cluster: &str, rule: &str, story: &str, played_us: u64) -> Option<Harm> {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n## S\n```quorum\n{cluster}\n```\n\
             ```ask\nas infra3\nDo I?\n- Yes. | without {rule} | So.\n+ No. | So.\n```\n```quorum\n{story}\n```\n"
        );
        let lesson = Lesson::parse(&text).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        guide.load_extras(&text, &mut session);
        guide.answer(0, &mut session);
        session.advance(played_us);
        harm(&guide, &session)
    }

    #[test]
    fn what_goes_wrong_after_the_stop_does_not_count() {
        let cluster = "start 5 members with election 20s..30s pre-vote off check-quorum off\n\
                       cut infra1 infra2 <-> infra4 infra5\ntime-out infra1\nwait 3ms\ntime-out infra5";
        let harm = |story: &str| harm_of(cluster, "one-vote-per-term", story, 1_000_000);
        assert_eq!(harm("wait 15ms"), None, "the vote is not on the disk yet");
        assert!(
            harm("wait 30ms").is_some_and(|harm| harm.broken.is_some() && harm.clients.is_empty())
        );
    }

    #[test]
    fn a_client_waits_in_vain_whether_or_not_it_has_given_up_yet() {
        let cluster = "start 5 members with heartbeat 100ms election 1s..2s\ntime-out infra3\nwait 1s\n\
                       cut all except infra3 -> infra3";
        for wait in ["100ms", "9s"] {
            let story = format!("wait 4s\nput a 1 via infra2\nwait {wait}");
            let harm = harm_of(cluster, "check-quorum", &story, 0).unwrap();
            assert_eq!((harm.broken, harm.clients.len()), (None, 1), "{wait}");
        }
        // This one gets its answer, though only after the stop.
        let story = "wait 4s\nput a 1 via infra2\nheal\nwait 1ms";
        assert_eq!(harm_of(cluster, "check-quorum", story, 0), None);
    }
}
