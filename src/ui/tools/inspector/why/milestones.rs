//! A lesson's list of the events in a write's life, split at the moment when the write became impossible to lose.

use super::State;
use crate::ui::components::view_spans;
use quorum_view::Names;
use quorum_view::certainty::{CertaintyDiagram, CertaintyStatus, EntryEvent};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the events of the latest write, split at the moment when the write became impossible to lose.
pub(crate) fn view_milestones(state: &State, names: &Names) -> Html {
    let content = match &state.latest_write_certainty.certainty {
        Some(certainty) => view_before_and_after_certain(certainty, names),
        None => html! { <p class="faint">{tr!("certain.no-write")}</p> },
    };
    html! { <div class="milestones">{content}</div> }
}

fn view_before_and_after_certain(certainty: &CertaintyDiagram, names: &Names) -> Html {
    let certain = certainty
        .milestones
        .iter()
        .find(|milestone| milestone.is_certain);
    let since = certain.map(|milestone| certainty.axis.begin.after(milestone.at_us));
    let is_before = |event: &EntryEvent| since.is_none_or(|since| event.at < since);
    let events = &certainty.events;
    let (before, after) = events.split_at(events.partition_point(is_before));
    let period = |class: &'static str, heading: &str, events: &[EntryEvent]| {
        let events = events.iter().map(|event| {
            html! { <li><span class="ms">{format!("{} ms", event.elapsed_ms_text)}</span>{" "}<span>{view_spans(&event.description, names)}</span></li> }
        });
        html! { <section {class}><h2>{heading.to_owned()}</h2><ol>{for events}</ol></section> }
    };
    html! {
        <>
            <p><code>{certainty.command.clone()}</code></p>
            if certainty.status == CertaintyStatus::Certain {
                {period("at-risk", tr!("certain.may-be-lost"), before)}
                {period("safe", &certainty.headline, after)}
            } else {
                {period("at-risk", &certainty.remark, before)}
            }
        </>
    }
}
