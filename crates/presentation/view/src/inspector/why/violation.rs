//! Why was a property violated?

use super::case::{Case, acted, reason};
use super::lease::{self, Lease};
use super::{Reason, RuleView, Tone, Why};
use crate::attempts::operation;
use crate::inspector::checks::{EvidenceView, evidence};
use crate::inspector::operations::position;
use crate::rules;
use crate::wording::phrase::word;
use quorum_cluster::{Action, TraceEventKind, Violation};
use quorum_timeline::{Marker, MarkerKind};
use quorum_words::key;

/// What was found violated in this step.
fn found(case: &Case, step: u64) -> Option<Violation> {
    let of_step = |mark: &&Marker| mark.at.step == step && mark.what == MarkerKind::Violated;
    let mark = case.session.summary().markers().iter().find(of_step)?;
    let facts = case.around(mark.at).step(step);
    let violations = facts.filter_map(|event| match &event.fact {
        TraceEventKind::Violated(violation) => Some((**violation).clone()),
        _ => None,
    });
    violations.last()
}

/// Whether the last answer was given by a lease that was wrong.
fn lease_behind(case: &Case, seen: &[EvidenceView]) -> Option<Lease> {
    let read = operation(case.session.operations(), seen.last()?.operation?)?;
    let is_it = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Called { operation, .. } if *operation == read.id);
    lease::explain(case, read, case.last(&is_it)?.step)
}

pub(super) fn question(case: &Case, step: u64) -> Why {
    match found(case, step) {
        None => Why::new(Tone::Good, key!("why.violation.none"), &[]),
        Some(violation) => {
            let name = [("property", word(rules::name(violation.property)))];
            Why::new(Tone::Bad, key!("why.violation?"), &name)
        }
    }
}

pub(super) fn why(case: &Case, step: u64) -> Why {
    let mut why = question(case, step);
    let Some(violation) = found(case, step) else {
        return why;
    };
    let seen = evidence(case.session, &violation);
    let lease = lease_behind(&case.around(position(&violation.later)), &seen);
    let (before, relied) = lease
        .map(|lease| (lease.before, lease.relied))
        .unwrap_or_default();
    let claims = seen.into_iter().map(|seen| {
        let claim = [("claim", word(seen.claim))];
        reason(Some(seen.at), key!("why.violation.claim"), &claim)
    });
    let mut claims: Vec<Reason> = claims.collect();
    let answer = claims.pop();
    let before = before.into_iter().chain(claims);
    why.chain.extend(before.chain(relied).chain(answer));
    for rule in case.session.options().raft.rules.switched_off() {
        let fills = [
            ("rule", word(rules::sentence(rule))),
            ("without", word(rules::without(rule))),
        ];
        why.say(None, key!("why.violation.rule-off"), &fills);
    }
    let wiped = case.recent(&|fact| matches!(acted(fact), Some(Action::WipeDisk { .. })));
    why.tell(case, wiped);
    if wiped.is_some() {
        why.say(None, key!("why.violation.wiped"), &[]);
    }
    let replaced = case.recent(&|fact| match acted(fact) {
        Some(Action::Data { .. }) => true,
        Some(Action::Launch { launch, .. }) => launch.force_new_cluster,
        _ => false,
    });
    why.tell(case, replaced);
    if replaced.is_some() {
        why.say(None, key!("why.violation.data"), &[]);
    }
    why.rule = RuleView::of_property(violation.property);
    why
}
