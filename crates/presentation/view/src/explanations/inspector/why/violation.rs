//! The *Why?* explanation for a safety violation: the contradicting observations and the likely causes.

use super::context::{Context, as_action, new_reason};
use super::lease_read::{self, LeaseReadReasons};
use super::{Explanation, OutcomeTone, Reason, RuleView};
use crate::explanations::inspector::checks::{EvidenceView, evidence_views};
use crate::explanations::inspector::operations::evidence_position;
use crate::model::operation_lookup::find_operation;
use crate::text::rules;
use crate::text::wording::spans::text_span;
use quorum_cluster::{Action, TraceEventKind, Violation};
use quorum_timeline::{Marker, MarkerKind};
use quorum_words::key;

/// Returns the first safety violation that was detected in `step`.
fn violation_at_step(ctx: &Context, step: u64) -> Option<Violation> {
    let of_step = |marker: &&Marker| marker.at.step == step && marker.what == MarkerKind::Violated;
    let marker = ctx.session.summary().markers().iter().find(of_step)?;
    let events = ctx.with_latest_time(marker.at).events_in_step(step);
    let violations = events.filter_map(|event| match &event.fact {
        TraceEventKind::Violated(violation) => Some((**violation).clone()),
        _ => None,
    });
    violations.last()
}

/// Explains the last operation in a safety violation's `evidence`. Returns `None` unless that operation is a read
/// served under a leader lease.
fn explain_lease_read(ctx: &Context, evidence: &[EvidenceView]) -> Option<LeaseReadReasons> {
    let read = find_operation(ctx.session.operations(), evidence.last()?.operation?)?;
    let is_call = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Called { operation, .. } if *operation == read.id);
    lease_read::explain(ctx, read, ctx.last_event(&is_call)?.step)
}

pub(super) fn question_only_explanation(ctx: &Context, step: u64) -> Explanation {
    match violation_at_step(ctx, step) {
        None => Explanation::new(OutcomeTone::Good, key!("why.violation.none"), &[]),
        Some(_) if ctx.session.checker().discarding_recovery().is_some() => {
            Explanation::new(OutcomeTone::Bad, key!("why.discarded-writes?"), &[])
        }
        Some(violation) => {
            let name = text_span(rules::property_name(violation.property));
            let args = [("property", name)];
            Explanation::new(OutcomeTone::Bad, key!("why.violation?"), &args)
        }
    }
}

pub(super) fn explain(ctx: &Context, step: u64) -> Explanation {
    let mut explanation = question_only_explanation(ctx, step);
    let Some(violation) = violation_at_step(ctx, step) else {
        return explanation;
    };
    let evidence = evidence_views(ctx.session, &violation);
    let lease = explain_lease_read(
        &ctx.with_latest_time(evidence_position(&violation.later)),
        &evidence,
    );
    let (before, relied) = lease
        .map(|lease| (lease.prior_reasons, lease.read_reasons))
        .unwrap_or_default();
    let claims = evidence.into_iter().map(|evidence| {
        let claim = [("claim", text_span(evidence.description))];
        new_reason(Some(evidence.at), key!("why.violation.claim"), &claim)
    });
    let mut claims: Vec<Reason> = claims.collect();
    let last = claims.pop();
    let before = before.into_iter().chain(claims);
    explanation.reasons.extend(before.chain(relied).chain(last));
    for rule in ctx.session.options().raft.rules.switched_off() {
        let args = [
            ("rule", text_span(rules::description(rule))),
            ("without", text_span(rules::consequence_if_off(rule))),
        ];
        explanation.add_text(None, key!("why.violation.rule-off"), &args);
    }
    let wiped =
        ctx.find_recent_event(&|kind| matches!(as_action(kind), Some(Action::WipeDisk { .. })));
    explanation.add_event(ctx, wiped);
    if wiped.is_some() {
        explanation.add_text(None, key!("why.violation.wiped"), &[]);
    }
    let replaced = ctx.find_recent_event(&|kind| match as_action(kind) {
        Some(Action::Data { .. }) => true,
        Some(Action::Launch { launch, .. }) => launch.force_new_cluster,
        _ => false,
    });
    explanation.add_event(ctx, replaced);
    if replaced.is_some() || ctx.session.checker().discarding_recovery().is_some() {
        explanation.add_text(None, key!("why.violation.data"), &[]);
    }
    explanation.rule = RuleView::for_property(violation.property);
    explanation
}
