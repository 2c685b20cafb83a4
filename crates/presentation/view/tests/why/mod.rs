//! "Why?": for each kind of question the chain of facts, their moments, and the rule at the end.

mod elections;
mod entries;
mod failures;
mod membership;
mod requests;
mod retries;
mod step_links;

use crate::support::sessions::*;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, NodeId, Term};
use quorum_timeline::Session;
use quorum_view::Names;
use quorum_view::inspector::why::{Explanation, Topic};

pub fn run_until(
    session: &mut Session,
    label: &str,
    pred: impl Fn(&TraceEvent) -> bool,
) -> TraceEvent {
    for _ in 0..20_000 {
        assert!(session.step(), "nothing happens any more: {label}");
        let step = session.steps();
        let trace = session.trace();
        let mut latest = trace.iter().rev().take_while(|event| event.step == step);
        if let Some(found) = latest.find(|event| pred(event)) {
            return found.clone();
        }
    }
    panic!("never seen: {label}");
}

pub fn last_entry(session: &Session, member: NodeId) -> (Index, Term) {
    let node = session.world().member(member).unwrap().server().unwrap();
    let last = node.node().last_index();
    (last, node.node().term_at(last).unwrap())
}

pub fn reason_texts(why: &Explanation) -> Vec<String> {
    why.chain
        .iter()
        .map(|reason| Names::default().plain_text(&reason.sentence))
        .collect()
}

/// The chain holds this sentence, whose moment is right: something happened in that step.
pub fn assert_says(session: &Session, why: &Explanation, text: &str) {
    let found = why
        .chain
        .iter()
        .find(|r| Names::default().plain_text(&r.sentence).contains(text));
    let reason = found.unwrap_or_else(|| panic!("not told: {text}\n{:#?}", reason_texts(why)));
    if let Some(at) = reason.at {
        let mut events = session.trace().iter();
        let exists = events.any(|event| event.step == at.step && event.time == at.time);
        assert!(exists, "no fact at {at:?}: {text}");
    }
}

/// Like [`assert_says`], and it links to a moment.
pub fn linked_step(session: &Session, why: &Explanation, text: &str) -> u64 {
    assert_says(session, why, text);
    let found = why
        .chain
        .iter()
        .find(|r| Names::default().plain_text(&r.sentence).contains(text));
    found
        .unwrap()
        .at
        .unwrap_or_else(|| panic!("no moment: {text}"))
        .step
}

pub fn assert_rule(why: &Explanation, rule: Rule) {
    let info = rule.info();
    let shown = why.rule.as_ref().expect("a rule");
    assert_eq!(
        (shown.sentence, shown.section),
        (info.sentence, info.section)
    );
}

/// The steps that an explanation leads back to.
pub fn linked_steps(why: &Explanation) -> Vec<u64> {
    let positions = why.chain.iter().filter_map(|reason| reason.at);
    positions.map(|at| at.step).collect()
}

/// The question about the vote that this event refuses.
pub fn refusal_topic(candidate: NodeId, voter: NodeId, refused: &TraceEvent) -> Topic {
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
