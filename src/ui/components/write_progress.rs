//! The progress of a write towards a quorum, for the lists of writes.

use quorum_view::playground::{WriteTone, WriteView};
use quorum_words::tr;
use yew::prelude::*;

/// Returns the name that the style sheet uses for a write's status colour.
pub(crate) fn status_color_class(tone: WriteTone) -> &'static str {
    match tone {
        WriteTone::Good => "good",
        WriteTone::Warning => "warning",
        _ => "neutral",
    }
}

/// Renders a write's replication progress as a row of dots, one per voter. Unless all have acknowledged it, a label says
/// whether they count acknowledgements or disks. A tick marks the quorum, except where reaching it would commit nothing.
pub(crate) fn quorum_dots(write: &WriteView) -> Html {
    let (n, total) = (write.persisted_count, write.voter_count);
    let (label, description) = if write.is_counted_from_disks {
        (
            tr!("writes.disks"),
            tr!("writes.on-disks", n = n, total = total),
        )
    } else {
        (
            tr!("writes.acks"),
            tr!("writes.acked-by", n = n, total = total),
        )
    };
    let has_label = write.term.is_some() && (write.is_counted_from_disks || n < total);
    let shows_quorum = write.state.is_committed() || !write.is_counted_from_disks;
    let dots = (0..total).map(|index| {
        let has_tick = index + 1 == write.quorum() && shows_quorum;
        html! { <i class={classes!((index < n).then_some("filled"), has_tick.then_some("quorum"))}></i> }
    });
    html! {
        <span class="quorum-dots" role="img" aria-label={description.clone()} title={description}>
            if has_label { <span>{label}</span> }
            {for dots}
        </span>
    }
}

/// Renders the number by which the status line tells a write apart from identical ones, if there are any.
pub(crate) fn attempt_label(write: &WriteView) -> Html {
    html! { if let Some(n) = write.attempt { <span class="attempt">{" "}{tr!("status.attempt", n = n)}</span> } }
}
