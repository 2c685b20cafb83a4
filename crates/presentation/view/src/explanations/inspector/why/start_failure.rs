//! The *Why?* explanation for a member that fails to start, for example because its disk is corrupt or wiped.

use super::context::{Context, as_action};
use super::{Explanation, OutcomeTone};
use crate::model::frame::TextSpan;
use quorum_cluster::{Action, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_words::key;

/// Parts of the errors with which etcd exits when its peers know more about it than its own disk does.
const LOST_STATE_ERRORS: [&str; 2] = ["already been bootstrapped", "tocommit"];

pub(super) fn question_only_explanation(ctx: &Context, member: NodeId) -> Explanation {
    let args = [("member", ctx.name_span(member))];
    Explanation::new(OutcomeTone::Bad, key!("why.start?"), &args)
}

pub(super) fn explain(ctx: &Context, member: NodeId) -> Explanation {
    let args = [("member", ctx.name_span(member))];
    let node = ctx.world.member(member);
    let mut explanation = question_only_explanation(ctx, member);
    let corruption = ctx.find_recent_event(&|kind| match as_action(kind) {
        Some(
            Action::DamageDisk { member: id, .. }
            | Action::TearWrite { member: id }
            | Action::WipeDisk { member: id },
        ) => *id == member,
        _ => false,
    });
    explanation.add_event(ctx, corruption);
    explanation.add(ctx.down_reason(member));
    explanation
        .reasons
        .iter_mut()
        .for_each(|reason| reason.topic = None);
    if let Some(failure) = node.and_then(|node| node.failure()) {
        let error = [("error", TextSpan::Code(failure.to_owned()))];
        explanation.add_text(None, key!("why.start.error"), &error);
    }
    if node.is_some_and(|node| node.was_removed()) {
        return explanation
            .add_text(None, key!("why.start.removed"), &args)
            .clone();
    }
    let error = node.and_then(|node| node.failure()).unwrap_or_default();
    let key = if node.is_some_and(|node| node.read_disk().is_err()) {
        key!("why.start.promises")
    } else if error.is_empty() || LOST_STATE_ERRORS.iter().any(|text| error.contains(text)) {
        key!("why.start.lost")
    } else {
        // For any other cause, such as a wrong flag, the error message is all that is known.
        return explanation;
    };
    explanation.add_text(None, key, &args);
    let is_failure = |kind: &TraceEventKind| matches!(kind, TraceEventKind::FailedToStart { member: id, .. } if *id == member);
    if ctx.find_recent_event(&is_failure).is_none() {
        explanation.tone = OutcomeTone::Good;
    }
    explanation.rule = ctx.rule_view(Rule::DurableVote);
    explanation
}
