//! Tests of *Why?* explanations (their reasons, timeline links and Raft rule), and helpers that the tests share.

mod elections;
mod entries;
mod failures;
mod membership;
mod requests;
mod retries;
mod step_links;
mod unhealthy_cluster;

use crate::support::sessions::*;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, NodeId, Term};
use quorum_timeline::Session;
use quorum_view::Names;
use quorum_view::inspector::why::{Explanation, Reason, Topic};

pub(crate) fn run_until(
    session: &mut Session,
    label: &str,
    pred: impl Fn(&TraceEvent) -> bool,
) -> TraceEvent {
    for _ in 0..20_000 {
        assert!(session.step(), "no events left while waiting for: {label}");
        let step = session.steps();
        let trace = session.trace();
        let mut latest = trace.iter().rev().take_while(|event| event.step == step);
        if let Some(found) = latest.find(|event| pred(event)) {
            return found.clone();
        }
    }
    panic!("timed out waiting for: {label}");
}

pub(crate) fn last_entry(session: &Session, member: NodeId) -> (Index, Term) {
    let node = session.world().member(member).unwrap().server().unwrap();
    let last = node.node().last_index();
    (last, node.node().term_at(last).unwrap())
}

pub(crate) fn question_text(why: &Explanation) -> String {
    Names::default().plain_text(&why.question)
}

fn reason_text(reason: &Reason) -> String {
    Names::default().plain_text(&reason.text)
}

pub(crate) fn reason_texts(why: &Explanation) -> Vec<String> {
    why.reasons.iter().map(reason_text).collect()
}

/// Returns the first reason that contains `text`.
pub(crate) fn find_reason<'a>(why: &'a Explanation, text: &str) -> Option<&'a Reason> {
    why.reasons.iter().find(|r| reason_text(r).contains(text))
}

/// Asserts that a reason contains `text` and that its position, if any, is that of a trace event.
pub(crate) fn assert_says(session: &Session, why: &Explanation, text: &str) {
    let found = find_reason(why, text);
    let reason = found.unwrap_or_else(|| panic!("missing: {text}\n{:#?}", reason_texts(why)));
    if let Some(at) = reason.at {
        let mut events = session.trace().iter();
        let exists = events.any(|event| event.step == at.step && event.time == at.time);
        assert!(exists, "no trace event at {at:?}: {text}");
    }
}

/// Like [`assert_says`], but also requires the reason to have a position, and returns its step.
pub(crate) fn linked_step(session: &Session, why: &Explanation, text: &str) -> u64 {
    assert_says(session, why, text);
    let at = find_reason(why, text).unwrap().at;
    at.unwrap_or_else(|| panic!("no position: {text}")).step
}

pub(crate) fn assert_rule(why: &Explanation, rule: Rule) {
    let info = rule.info();
    let shown = why.rule.as_ref().expect("a rule");
    assert_eq!(
        (shown.description, shown.section),
        (info.sentence, info.section)
    );
}

/// Returns the simulation steps that an explanation's reasons link to.
pub(crate) fn linked_steps(why: &Explanation) -> Vec<u64> {
    let positions = why.reasons.iter().filter_map(|reason| reason.at);
    positions.map(|at| at.step).collect()
}

/// Returns the *Why?* topic for the vote that the trace event `refused` rejects.
pub(crate) fn refusal_topic(candidate: NodeId, voter: NodeId, refused: &TraceEvent) -> Topic {
    let TraceEventKind::Learned {
        event: Event::VoteRefused { term, pre, .. },
        ..
    } = refused.fact
    else {
        panic!("no vote was refused: {refused:?}");
    };
    Topic::Vote {
        candidate,
        voter,
        term,
        pre,
    }
}
