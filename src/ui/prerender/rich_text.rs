//! Renders lesson text for the static pages. Links to lessons lead to their static pages, and links to steps open the
//! app. Links that would highlight part of the simulation become bold text.

use super::urls::{app_url, page_url_suffix};
use crate::ui::tools::lesson::parse_code_spans;
use quorum_lessons::{Block, Link, StyledSpan, Text};
use quorum_words::{Key, TemplatePart, language, template_parts};
use yew::prelude::*;

pub(super) fn view_blocks(text: &Text) -> Html {
    let blocks = text.blocks.iter().map(|block| match block {
        Block::Paragraph(line) => html! { <p>{view_spans(line)}</p> },
        Block::List(start, items) => {
            let items = items.iter().map(|item| html! { <li>{view_spans(item)}</li> });
            match start {
                Some(start) => html! { <ol start={start.to_string()}>{for items}</ol> },
                None => html! { <ul>{for items}</ul> },
            }
        }
        Block::Table(rows) => {
            let rows = rows.iter().enumerate().map(|(row, cells)| {
                let tag = |cell: &[StyledSpan]| if row == 0 && !cell.is_empty() { "th" } else { "td" };
                html! { <tr>{for cells.iter().map(|cell| html! { <@{tag(cell)}>{view_spans(cell)}</@> })}</tr> }
            });
            html! { <table><tbody>{for rows}</tbody></table> }
        }
        // Focusable, so that the keyboard can scroll long lines.
        Block::Code(code) => html! { <pre tabindex="0"><code>{code.clone()}</code></pre> },
    });
    blocks.collect()
}

/// Renders `text` as inline content, joining its blocks with spaces.
pub(super) fn view_inline(text: &Text) -> Html {
    let blocks = text.blocks.iter().enumerate().map(|(i, block)| {
        let block = Text {
            blocks: vec![block.clone()],
            highlight_targets: Vec::new(),
        };
        html! { <>if i > 0 { {" "} }{view_spans(&block.spans().cloned().collect::<Vec<_>>())}</> }
    });
    blocks.collect()
}

pub(super) fn view_spans(line: &[StyledSpan]) -> Html {
    // Group by boldness first, so that a bold phrase containing code is a single `<strong>`.
    let runs = line.chunk_by(|a, b| a.strong == b.strong).map(|run| {
        let html = run
            .chunk_by(|a, b| a.link == b.link)
            .map(view_same_link_spans)
            .collect();
        if run[0].strong {
            html! { <strong>{html}</strong> }
        } else {
            html
        }
    });
    runs.collect()
}

/// Renders a run of spans that share the same link, or have none.
fn view_same_link_spans(run: &[StyledSpan]) -> Html {
    let html = run.iter().map(|span| {
        let text = if span.code {
            view_code(&span.text)
        } else {
            html! { {span.text.clone()} }
        };
        if span.emphasis {
            html! { <em>{text}</em> }
        } else {
            text
        }
    });
    match &run[0].link {
        None => html.collect(),
        Some(Link::Highlight(_)) => html! { <b>{for html}</b> },
        Some(Link::Lesson(target)) => {
            let href = match Link::split_lesson_target(target) {
                (name, Some(step)) => app_url(&format!("lesson={name}&step={step}")),
                (name, None) => format!("../{name}/{}", page_url_suffix(language())),
            };
            html! { <a {href}>{for html}</a> }
        }
        Some(Link::Web(url)) => html! { <a href={url.clone()}>{for html}</a> },
    }
}

fn view_code(text: &str) -> Html {
    html! { <code>{nowrap_cli_options(text)}</code> }
}

/// Renders plain text in which backticks mark code, such as a lesson's learning objective.
pub(super) fn view_backticked(text: &str) -> Html {
    view_spans(&parse_code_spans(text))
}

/// Renders text in which command-line options such as `--force-new-cluster` do not wrap at their hyphens.
pub(super) fn nowrap_cli_options(text: &str) -> Html {
    let is_in_word = |letter: char| letter.is_alphanumeric() || ['-', '_'].contains(&letter);
    let words = text
        .split_inclusive(|letter| !is_in_word(letter))
        .map(|word| {
            let name = word.trim_end_matches(|end| !is_in_word(end) && end != '=');
            let rest = &word[name.len()..];
            if name.starts_with('-') && name.contains(char::is_alphanumeric) {
                html! { <><span class="option">{name.to_owned()}</span>{rest.to_owned()}</> }
            } else {
                html! { {word.to_owned()} }
            }
        });
    words.collect()
}

/// Splits a text after its first sentence.
pub(super) fn split_first_sentence(text: &str) -> (&str, &str) {
    let ends = [". ", "! ", "? "]
        .into_iter()
        .filter_map(|end| text.find(end));
    let (first, rest) = text.split_at(ends.min().map_or(text.len(), |end| end + 1));
    (first, rest.trim_start())
}

/// Renders the translation of `key`, replacing each named placeholder with its `Html` from `values`.
pub(super) fn tr_html(key: Key, values: &[(&str, Html)]) -> Html {
    let pieces = template_parts(key).map(|piece| match piece {
        TemplatePart::Literal(text) => html! { {text} },
        TemplatePart::Placeholder(name) => values
            .iter()
            .filter(|(key, _)| *key == name)
            .map(|(_, html)| html.clone())
            .collect(),
    });
    pieces.collect()
}
