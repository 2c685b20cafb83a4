//! "Why?": for each kind of question the chain of facts, their moments, and the rule at the end.

mod elections;
mod entries;
mod incidents;
mod links;
mod membership;
mod requests;
mod retries;

use crate::support::sessions::*;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, NodeId, Term};
use quorum_timeline::Session;
use quorum_view::Names;
use quorum_view::inspector::why::{Topic, Why};

pub fn until(
    session: &mut Session,
    what: &str,
    wanted: impl Fn(&TraceEvent) -> bool,
) -> TraceEvent {
    for _ in 0..20_000 {
        assert!(session.step(), "nothing happens any more: {what}");
        let step = session.steps();
        let trace = session.trace();
        let mut latest = trace.iter().rev().take_while(|event| event.step == step);
        if let Some(found) = latest.find(|event| wanted(event)) {
            return found.clone();
        }
    }
    panic!("never seen: {what}");
}

pub fn last_entry(session: &Session, member: NodeId) -> (Index, Term) {
    let node = session.world().member(member).unwrap().server().unwrap();
    let last = node.node().last_index();
    (last, node.node().term_at(last).unwrap())
}

pub fn told(why: &Why) -> Vec<String> {
    why.chain
        .iter()
        .map(|reason| Names::default().plain(&reason.sentence))
        .collect()
}

/// The chain holds this sentence, whose moment is right: something happened in that step.
pub fn tells(session: &Session, why: &Why, sentence: &str) {
    let found = why
        .chain
        .iter()
        .find(|r| Names::default().plain(&r.sentence).contains(sentence));
    let reason = found.unwrap_or_else(|| panic!("not told: {sentence}\n{:#?}", told(why)));
    if let Some(at) = reason.at {
        let mut facts = session.trace().iter();
        let there = facts.any(|event| event.step == at.step && event.time == at.time);
        assert!(there, "no fact at {at:?}: {sentence}");
    }
}

/// Like [`tells`], and it links to a moment.
pub fn links(session: &Session, why: &Why, sentence: &str) -> u64 {
    tells(session, why, sentence);
    let found = why
        .chain
        .iter()
        .find(|r| Names::default().plain(&r.sentence).contains(sentence));
    found
        .unwrap()
        .at
        .unwrap_or_else(|| panic!("no moment: {sentence}"))
        .step
}

pub fn ends_in(why: &Why, rule: Rule) {
    let info = rule.info();
    let shown = why.rule.as_ref().expect("a rule");
    assert_eq!(
        (shown.sentence, shown.section),
        (info.sentence, info.section)
    );
}

/// The steps that an explanation leads back to.
pub fn steps(why: &Why) -> Vec<u64> {
    let places = why.chain.iter().filter_map(|reason| reason.at);
    places.map(|at| at.step).collect()
}

/// The question about the vote that this event refuses.
pub fn refused_vote(candidate: NodeId, voter: NodeId, refused: &TraceEvent) -> Topic {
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
