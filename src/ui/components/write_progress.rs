//! The progress of a write towards a quorum, for the lists of writes.

use crate::view::playground::{WriteTone, WriteView};
use crate::words::tr;
use yew::prelude::*;

/// Returns the name that the style sheet uses for a write's status colour.
pub fn status_color_class(tone: WriteTone) -> &'static str {
    match tone {
        WriteTone::Good => "good",
        WriteTone::Warning => "warning",
        _ => "neutral",
    }
}

/// Renders a write's replication progress as a row of dots, one per voter. Each replica of the write fills one dot, and
/// a tick mark shows the quorum size.
pub fn quorum_dots(write: &WriteView) -> Html {
    let copies = tr!(
        "writes.copies",
        n = write.persisted_count,
        total = write.voter_count
    );
    let dots = (0..write.voter_count).map(|index| {
        let has_tick = index + 1 == write.quorum();
        html! { <i class={classes!((index < write.persisted_count).then_some("filled"), has_tick.then_some("quorum"))}></i> }
    });
    html! { <span class="quorum-dots" role="img" aria-label={copies}>{for dots}</span> }
}
