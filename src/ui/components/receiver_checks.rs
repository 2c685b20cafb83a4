//! The list of a receiver's checks from Figure 2 of the Raft paper, for the message card and the inspector.

use crate::view::inspector::receiver_checks::{Check, CheckOutcome, ReceiverChecks};
use crate::words::tr;
use yew::prelude::*;

pub fn view_receiver_checks(checks: &ReceiverChecks) -> Html {
    html! {
        <div class="receiver-checks">
            <p><b>{checks.title.clone()}</b><span>{tr!("receiver.source")}</span></p>
            if let Some(remark) = &checks.remark { <p>{remark.clone()}</p> }
            <ol>{for checks.checks.iter().zip(1..).map(view_check)}</ol>
        </div>
    }
}

/// Renders a rule with its number. A CSS counter inside a query container would make Chromium repeat its layout.
fn view_check((check, number): (&Check, u32)) -> Html {
    let (outcome, symbol, name) = match check.outcome {
        CheckOutcome::Passed => ("passed", "✓", tr!("receiver.passed")),
        CheckOutcome::Failed => ("failed", "✕", tr!("receiver.failed")),
        CheckOutcome::NotNeeded => ("not-needed", "–", tr!("receiver.not-needed")),
        _ => ("not-reached", "", tr!("receiver.not-reached")),
    };
    html! {
        <li data-outcome={outcome}>
            <i role="img" aria-label={name}>{symbol}</i><span>{format!("{number}. {}", check.rule)}</span>{" "}<small>{check.detail.clone()}</small>
        </li>
    }
}
