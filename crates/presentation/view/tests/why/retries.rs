//! Tests of the *Why?* explanations for failed attempts that the client retried.

use super::*;
use quorum_cluster::{Action, ClientId, OperationId, Outcome, Workload};
use quorum_timeline::RequestEnd;
use quorum_view::inspector::why::explain;

/// Runs five members under load, crashes the leader, and lets the cluster recover.
fn crash_under_load() -> Session {
    let mut session = cluster(5, 7);
    let load = Some(Workload {
        per_second: 50,
        ..Workload::default()
    });
    let client = ClientId(0);
    act(&mut session, Action::SetLoad { client, load });
    session.advance(SECOND / 2);
    let member = leader(&session);
    act(&mut session, Action::Crash { member });
    session.advance(6 * SECOND);
    session
}

/// Returns the first refused attempt that was retried, and its last retry.
fn find_retried_attempt(session: &Session) -> (OperationId, OperationId) {
    let summary = session.summary();
    let mut ids = (1..=summary.requests().len() as u64).map(OperationId);
    let found = ids.find_map(|id| {
        let last = summary.retries_of_request(id).last()?;
        let is_refused = summary.request(id)?.end == RequestEnd::Failed;
        (is_refused && answered(session, last)).then_some((id, last))
    });
    found.expect("a retry succeeds")
}

#[test]
fn refused_attempt_links_to_the_retry_that_succeeded() {
    let session = crash_under_load();
    let (refused, last) = find_retried_attempt(&session);
    let why = explain(&session, Topic::Operation(refused));
    assert!(question_text(&why).ends_with("retried?"));
    let step = linked_step(&session, &why, " succeeded");
    let is_retry = |event: &TraceEvent| matches!(event.fact, TraceEventKind::Called { operation, .. } if operation == last);
    assert_eq!(
        session.trace().iter().find(|e| is_retry(e)).unwrap().step,
        step
    );
    assert_eq!(
        why.reasons.last().unwrap().topic,
        Some(Topic::Operation(last))
    );
}

#[test]
fn only_final_attempt_is_reported_as_given_up() {
    let session = crash_under_load();
    let operations = session.operations();
    let mut retried = 0;
    for attempt in operations.iter() {
        if !matches!(attempt.returned, Some((_, Outcome::Failed(_)))) {
            continue;
        }
        // A workload shares one call between all attempts of a request.
        let mut later = operations.iter().filter(|other| other.id > attempt.id);
        let retry = later.find(|other| std::sync::Arc::ptr_eq(&other.call, &attempt.call));
        let linked = session.summary().retries_of_request(attempt.id).next();
        assert_eq!(linked, retry.map(|op| op.id));
        let chain = reason_texts(&explain(&session, Topic::Operation(attempt.id))).join("\n");
        assert_eq!(chain.contains("gives up"), retry.is_none(), "{chain}");
        assert!(
            retry.is_none() || !chain.contains("did not take effect"),
            "{chain}"
        );
        retried += usize::from(retry.is_some());
    }
    assert!(retried > 0);
}

#[test]
fn explanation_ignores_retry_outcome_after_playhead() {
    let mut session = crash_under_load();
    let (refused, last) = find_retried_attempt(&session);
    session.seek(session.summary().request(last).unwrap().called);
    let why = explain(&session, Topic::Operation(refused));
    assert_says(&session, &why, "is still waiting");
    // A branch forked before the retry has no link to it until the retry happens again.
    session.seek(session.summary().request(refused).unwrap().called);
    session.fork();
    assert_eq!(session.summary().retries_of_request(refused).next(), None);
    session.advance(6 * SECOND);
    assert_eq!(
        session.summary().retries_of_request(refused).last(),
        Some(last)
    );
}
