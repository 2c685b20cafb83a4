//! The list of a receiver's checks from Figure 2 of the Raft paper, for the message card and the inspector.

use quorum_view::inspector::receiver_checks::{Check, CheckOutcome, ReceiverChecks};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_receiver_checks(checks: &ReceiverChecks) -> Html {
    html! {
        <div class="receiver-checks">
            <p><b>{checks.title.clone()}</b><span>{tr!("receiver.source")}</span></p>
            if let Some(remark) = &checks.not_reached_reason { <p>{remark.clone()}</p> }
            <ol>{for checks.checks.iter().map(view_check)}</ol>
        </div>
    }
}

fn view_check(check: &Check) -> Html {
    let (outcome, symbol, name) = match check.outcome {
        CheckOutcome::Passed => ("passed", "✓", tr!("receiver.passed")),
        CheckOutcome::Failed => ("failed", "✕", tr!("receiver.failed")),
        CheckOutcome::NotNeeded => ("not-needed", "–", tr!("receiver.not-needed")),
        _ => ("not-reached", "", tr!("receiver.not-reached")),
    };
    html! {
        <li data-outcome={outcome}>
            <i role="img" aria-label={name}>{symbol}</i><span>{check.rule}</span>{" "}<small>{check.detail.clone()}</small>
        </li>
    }
}
