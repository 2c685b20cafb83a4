//! Why does a member refuse to start?

use super::case::{Case, acted};
use super::{Tone, Why};
use crate::frame::Span;
use quorum_cluster::{Action, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_words::key;

pub(super) fn question(case: &Case, member: NodeId) -> Why {
    let name = [("member", case.member(member))];
    Why::new(Tone::Bad, key!("why.start?"), &name)
}

pub(super) fn why(case: &Case, member: NodeId) -> Why {
    let name = [("member", case.member(member))];
    let it = case.world.member(member);
    let mut why = question(case, member);
    let damaged = case.recent(&|fact| match acted(fact) {
        Some(
            Action::DamageDisk { member: id, .. }
            | Action::TearWrite { member: id }
            | Action::WipeDisk { member: id },
        ) => *id == member,
        _ => false,
    });
    why.tell(case, damaged);
    why.add(case.down(member));
    why.chain.iter_mut().for_each(|reason| reason.topic = None);
    if let Some(failure) = it.and_then(|it| it.failure()) {
        let error = [("error", Span::Code(failure.to_owned()))];
        why.say(None, key!("why.start.error"), &error);
    }
    if it.is_some_and(|it| it.was_removed()) {
        return why.say(None, key!("why.start.removed"), &name).clone();
    }
    let key = match it.is_some_and(|it| it.read_disk().is_ok()) {
        true => key!("why.start.lost"),
        false => key!("why.start.promises"),
    };
    why.say(None, key, &name);
    let refuses = |fact: &TraceEventKind| matches!(fact, TraceEventKind::FailedToStart { member: id, .. } if *id == member);
    if case.recent(&refuses).is_none() {
        why.tone = Tone::Good;
    }
    why.rule = case.rule(Rule::DurableVote);
    why
}
