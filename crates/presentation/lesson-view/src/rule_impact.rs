//! The consequences of breaking a Raft rule. A wrong quiz answer can disable a rule in the simulation, which leads to a
//! safety violation or to requests that get no response.

use quorum_cluster::{Operation, Outcome};
use quorum_lessons::Guide;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::inspector::checks::{ViolatedProperty, last_write_before, violated_properties};
use quorum_view::inspector::operations::have_common_key;
use quorum_view::{OutcomeView, client_name, operation_view};
use quorum_words::tr;

/// The time for which the simulation continues after a lesson step ends, to see if pending requests get a response.
const RESPONSE_TIMEOUT_US: u64 = 10_000_000;
/// The maximum number of requests in a `RuleImpact`. The most recent ones are kept.
const MAX_REQUESTS_SHOWN: usize = 4;

/// The consequences of breaking a Raft rule in a lesson step, and the client requests that demonstrate them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RuleImpact {
    /// The first violated safety property, or `None` if the only consequence is that requests get no response.
    pub violation: Option<ViolatedProperty>,
    /// The client requests that demonstrate the problem, in the order in which they were sent.
    pub clients: Vec<ClientExchange>,
}

/// A client request and its response, as display text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientExchange {
    pub client: String,
    pub command: String,
    /// The last line of the response, or a note that there was none.
    pub response: String,
    /// Whether the response is incorrect or missing. If `false`, the exchange is shown only as context.
    pub is_anomalous: bool,
}

/// Returns the consequences of the Raft rule that the student's quiz answer disabled. Evaluates the simulation at the
/// end of the current lesson step, wherever the playhead is. Returns `None` if no safety property is violated and every
/// request gets a response.
pub fn rule_impact(guide: &Guide, session: &Session) -> Option<RuleImpact> {
    let session = &mut session.clone();
    session.switch_branch(guide.played().branch).ok()?;
    session.seek_position(guide.played_step().stop);
    // Discard later history: playback may have overshot the stop by up to one animation frame.
    session.fork();
    let violation = violated_properties(session).first().copied();
    let mut clients = match violation {
        Some(_) => violating_exchanges(session).unwrap_or_default(),
        None => unanswered_requests(session, guide.played_step().start.time),
    };
    clients.drain(..clients.len().saturating_sub(MAX_REQUESTS_SHOWN));
    (violation.is_some() || !clients.is_empty()).then_some(RuleImpact { violation, clients })
}

/// Returns the first client operation whose response violates a safety property, along with its context. The context is
/// the completed operations on the same keys, starting at the last write acknowledged before that operation began.
fn violating_exchanges(session: &Session) -> Option<Vec<ClientExchange>> {
    let mut violations = session.branch_violations().iter();
    let culprit = violations.find_map(|violation| {
        let ends_then =
            |op: &&Operation| matches!(op.returned, Some((at, _)) if at == violation.later.time);
        session.operations().iter().find(ends_then)
    })?;
    let id = culprit.id;
    let since = last_write_before(session, id);
    let is_relevant = |other: &&Operation| {
        has_response(other)
            && Some(other.id) >= since
            && have_common_key(&other.call, &culprit.call)
    };
    let related: Vec<&Operation> = session.operations().iter().filter(is_relevant).collect();
    // Flag the reads that expose the violation. An acknowledged write is flagged only if no read follows it.
    let is_later_read = |other: &Operation| other.id >= id && !other.call.is_write();
    let is_read = related.iter().any(|other| is_later_read(other));
    let to_exchange = |other: &&Operation| {
        to_client_exchange(other, is_later_read(other) || !is_read && other.id == id)
    };
    Some(related.iter().map(to_exchange).collect())
}

/// Returns the requests that never get a response. Omits those that had ended by `decided`, the lesson step's start.
fn unanswered_requests(session: &Session, decided: SimTime) -> Vec<ClientExchange> {
    let mut later = session.clone();
    later.advance(RESPONSE_TIMEOUT_US);
    let is_unanswered = |op: &&Operation| {
        !has_response(op) && op.returned.as_ref().is_none_or(|(at, _)| *at > decided)
    };
    let sent = later.operations().iter().take(session.operations().len());
    let unanswered = sent.filter(is_unanswered);
    unanswered.map(|op| to_client_exchange(op, true)).collect()
}

fn has_response(operation: &Operation) -> bool {
    matches!(operation.returned, Some((_, Outcome::Answered(_))))
}

fn to_client_exchange(operation: &Operation, is_anomalous: bool) -> ClientExchange {
    let view = operation_view(operation);
    ClientExchange {
        client: client_name(operation.client),
        command: view.command,
        response: match view.outcome {
            // A read prints the key and then the value, so take the last line.
            OutcomeView::Succeeded(mut lines) => lines
                .pop()
                .unwrap_or_else(|| tr!("write.no-key").to_owned()),
            _ => tr!("lesson.no-answer").to_owned(),
        },
        is_anomalous,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_lessons::{Lesson, play};

    /// Returns the impact of the quiz answer that disables `rule`, after playing the step's `script` for `played_us`.
    fn impact_of(cluster: &str, rule: &str, script: &str, played_us: u64) -> Option<RuleImpact> {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n## S\n```quorum\n{cluster}\n```\n\
             ```ask\nas infra3\nDo I?\n- Yes. | without {rule} | So.\n+ No. | So.\n```\n```quorum\n{script}\n```\n"
        );
        let lesson = Lesson::parse(&text).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        guide.choose_answer(0, &mut session);
        session.advance(played_us);
        rule_impact(&guide, &session)
    }

    #[test]
    fn violation_after_step_stop_is_ignored() {
        let cluster = "start 5 members with election 20s..30s pre-vote off check-quorum off\n\
                       cut infra1 infra2 <-> infra4 infra5\ntime-out infra1\nwait 3ms\ntime-out infra5";
        let impact = |script: &str| impact_of(cluster, "one-vote-per-term", script, 1_000_000);
        assert_eq!(impact("wait 15ms"), None, "the vote is not on the disk yet");
        let impact = impact("wait 30ms").unwrap();
        assert!(impact.violation.is_some() && impact.clients.is_empty());
    }

    #[test]
    fn unanswered_request_counts_before_and_after_client_timeout() {
        let cluster = "start 5 members with heartbeat 100ms election 1s..2s\ntime-out infra3\nwait 1s\n\
                       cut all except infra3 -> infra3";
        for wait in ["100ms", "9s"] {
            let script = format!("wait 4s\nput a 1 via infra2\nwait {wait}");
            let impact = impact_of(cluster, "check-quorum", &script, 0).unwrap();
            assert_eq!(
                (impact.violation, impact.clients.len()),
                (None, 1),
                "{wait}"
            );
        }
        // This request gets its response, though only after the step has stopped.
        let script = "wait 4s\nput a 1 via infra2\nheal\nwait 1ms";
        assert_eq!(impact_of(cluster, "check-quorum", script, 0), None);
    }
}
