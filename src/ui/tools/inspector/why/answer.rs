//! Renders the short answer to *Why?*: the question, a few sentences, the rule and the lesson.

use crate::ui::components::view_spans;
use crate::ui::router::{Location, Parameter};
use quorum_view::Names;
use quorum_view::narrator::{Answer, QuorumOverlap};
use quorum_words::{language, tr};
use yew::prelude::*;

/// The most voters whose names fit into the diagram of overlapping quorums.
const MAX_NAMED_VOTERS: usize = 5;
const MAX_NAME_CHARS: usize = 6;

pub(crate) fn view(answer: &Answer, names: &Names) -> Html {
    let lesson_url = Location::of_lesson(answer.lesson.name)
        .with(Parameter::Lang, language().code())
        .to_url();
    html! {
        <div class="why-answer">
            <h2 class="why-question" data-testid="why-question">{view_spans(&answer.question, names)}</h2>
            <p data-testid="why-answer">{view_spans(&answer.text, names)}</p>
            if let Some(overlap) = &answer.overlap { {view_overlap(overlap, names)} }
            <p class="why-source">{answer.rule.clone()}</p>
            if let Some(disabled_rule) = answer.disabled_rule {
                <p class="warn">{"⚠ "}{tr!("why.page.rule-off", without = disabled_rule)}</p>
            }
            // In a new tab, so that the run is kept.
            <a class="why-lesson" href={lesson_url} target="_blank" rel="noopener">{answer.lesson.title}</a>
        </div>
    }
}

/// Draws the voters in a row, with one frame around those that acknowledged an entry and one around another quorum.
fn view_overlap(overlap: &QuorumOverlap, names: &Names) -> Html {
    let (total, quorum) = (overlap.voters.len(), overlap.quorum);
    let short = names.abbreviate_all(&overlap.voters, MAX_NAME_CHARS);
    let voters = overlap.voters.iter().zip(short).enumerate().map(|(i, (id, name))| {
        let has_entry = i + quorum >= total;
        let class = classes!(has_entry.then_some("has-entry"), (has_entry && i < quorum).then_some("in-both"));
        let text = if total <= MAX_NAMED_VOTERS { Some(name) } else { has_entry.then(|| "✓".to_owned()) };
        html! { <i {class} style={format!("grid-column: {}", i + 1)} title={names.member(*id)}>{text}</i> }
    });
    // The text above says the same, so a screen reader can skip the diagram.
    html! {
        <div class="why-overlap" style={format!("--voters: {total}; --quorum: {quorum}")} aria-hidden="true">
            <b class="acked">{view_spans(&overlap.label, names)}</b>
            {for voters}
            <b class="any">{tr!("answer.any-voters", n = quorum)}</b>
        </div>
    }
}
