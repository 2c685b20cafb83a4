//! Renders the text of a lesson. Words that refer to something with a halo are marked, and select it.

use super::terms::view_with_tooltips;
use crate::cluster::Address;
use crate::lessons::{Block, Highlight, Link, StepPhase, StyledSpan, Text, UiPart};
use crate::ui::components::{CopyableCommand, on_click};
use crate::ui::player::Navigation;
use crate::view::commands::CommandTarget;
use crate::view::embed::EmbedContent;
use crate::view::lesson::{LessonPage, PageText, resolve_link};
use yew::prelude::*;

/// Renders paragraphs, lists, tables and code. `from` is the address of the lesson.
pub fn view_text(rich: &PageText, from: &str) -> Html {
    let blocks = rich.text.blocks.iter().map(|block| match block {
        Block::Paragraph(line) => html! { <p>{view_spans(line, rich, from)}</p> },
        Block::List(start, items) => {
            let items = items
                .iter()
                .map(|item| html! { <li>{view_spans(item, rich, from)}</li> });
            match start {
                Some(start) => {
                    html! { <ol class="list" start={start.to_string()}>{for items}</ol> }
                }
                None => html! { <ul class="list">{for items}</ul> },
            }
        }
        Block::Table(rows) => view_table(rows, rich, from),
        Block::Code(code) => html! { <CopyableCommand text={code.clone()} /> },
    });
    blocks.collect()
}

fn view_table(rows: &[Vec<Vec<StyledSpan>>], rich: &PageText, from: &str) -> Html {
    let Some((head, rows)) = rows.split_first() else {
        return Html::default();
    };
    let head = head
        .iter()
        .map(|cell| html! { <th scope="col">{view_spans(cell, rich, from)}</th> });
    let rows = rows.iter().map(|row| {
        let cells = row
            .iter()
            .map(|cell| html! { <td>{view_spans(cell, rich, from)}</td> });
        html! { <tr>{for cells}</tr> }
    });
    html! { <table><thead><tr>{for head}</tr></thead><tbody>{for rows}</tbody></table> }
}

/// Renders the words of a line. `from` is the address of the lesson.
pub fn view_spans(line: &[StyledSpan], rich: &PageText, from: &str) -> Html {
    const PUNCTUATION: [char; 7] = ['.', ',', ':', ';', '?', '!', ')'];
    let (mut taken, mut terms) = (0, Vec::new());
    let parts = line.iter().enumerate().map(|(index, span)| {
        let text = &span.text[std::mem::take(&mut taken)..];
        // Code is an inline block, after which a line could break. Long code has to wrap within itself.
        let is_short_code = span.code && text.len() <= 24;
        if span.link.is_none() && !span.code {
            return view_emphasis(span, view_with_tooltips(text, span.strong, &mut terms));
        }
        if span.link.is_none() && !is_short_code {
            return view_styled(span, text);
        }
        // A punctuation mark after a link or code stays on the same line.
        let next = line
            .get(index + 1)
            .filter(|next| next.link.is_none() && !next.code);
        let mark = next.and_then(|next| {
            next.text
                .chars()
                .next()
                .filter(|mark| PUNCTUATION.contains(mark))
        });
        taken = mark.map_or(0, char::len_utf8);
        let linked = match &span.link {
            Some(link) => view_link(view_unlinked_span(span), link, rich, from),
            None => view_unlinked_span(span),
        };
        match mark {
            Some(mark) => html! { <span class="together">{linked}{mark}</span> },
            None => linked,
        }
    });
    parts.collect()
}

fn view_link(text: Html, link: &Link, rich: &PageText, from: &str) -> Html {
    match link {
        Link::Lesson(name) => {
            let lesson = EmbedContent::Lesson(resolve_link(from, name), 1);
            html! { <a href={lesson.url("", &[])}>{text}</a> }
        }
        Link::Web(address) => {
            html! { <a href={address.clone()} target="_blank" rel="noopener">{text}</a> }
        }
        Link::Mark(index) => {
            let Some(highlight) = rich.halos.get(*index).filter(|_| rich.lit) else {
                return text;
            };
            let (kind, target) = match highlight {
                Highlight::Members(members) => (
                    "members",
                    members.first().copied().map(CommandTarget::Member),
                ),
                Highlight::Link(from, to) => {
                    let ends = [*from, *to].map(Address::Member);
                    ("link", Some(CommandTarget::Link(ends[0], ends[1])))
                }
                Highlight::Messages => ("messages", None),
                Highlight::Entry(_) => ("entry", None),
                Highlight::Part(UiPart::Worker(worker)) => {
                    ("part", Some(CommandTarget::Client(*worker)))
                }
                Highlight::Part(_) => ("part", None),
            };
            match target.map(|target| Navigation::Select(target, false)) {
                Some(select) => html! {
                    <button type="button" class="spoken" data-of={kind} onclick={on_click(select)}>{text}</button>
                },
                None => html! { <span class="spoken" data-of={kind}>{text}</span> },
            }
        }
    }
}

/// Renders a span without its link.
pub fn view_unlinked_span(span: &StyledSpan) -> Html {
    view_styled(span, &span.text)
}

fn view_styled(span: &StyledSpan, text: &str) -> Html {
    let text = if span.code {
        html! { <code>{text.to_owned()}</code> }
    } else {
        html! { {text.to_owned()} }
    };
    view_emphasis(span, text)
}

fn view_emphasis(span: &StyledSpan, text: Html) -> Html {
    match (span.strong, span.emphasis) {
        (true, _) => html! { <b>{text}</b> },
        (_, true) => html! { <em>{text}</em> },
        _ => text,
    }
}

/// Splits plain text in which backticks mark code, such as the front matter's `learn`.
pub fn parse_code_spans(text: &str) -> Vec<StyledSpan> {
    let spans = text.split('`').enumerate().map(|(index, part)| StyledSpan {
        text: part.to_owned(),
        code: index % 2 == 1,
        ..StyledSpan::default()
    });
    spans.collect()
}

/// Renders plain text in which backticks mark code.
pub fn view_with_code(text: &str) -> Html {
    parse_code_spans(text)
        .iter()
        .map(view_unlinked_span)
        .collect()
}

/// The text without its formatting.
pub fn plain_text(text: &Text) -> String {
    text.spans().map(|span| span.text.as_str()).collect()
}

/// The text for a screen reader at a new place of the lesson.
pub fn announcement(page: &LessonPage) -> String {
    let question = page
        .question
        .as_ref()
        .map(|(rich, _)| plain_text(&rich.text));
    let reply = page.reply.as_ref().map(|(rich, _)| plain_text(&rich.text));
    match page.phase {
        StepPhase::Finished => page.end.0.replace('`', ""),
        StepPhase::Stopped => reply.unwrap_or_default(),
        StepPhase::Reading | StepPhase::Asking | StepPhase::Doing => {
            let texts = [
                Some(page.heading.clone()),
                Some(plain_text(&page.text.text)),
                question,
            ];
            let texts: Vec<String> = texts
                .into_iter()
                .flatten()
                .filter(|text| !text.is_empty())
                .collect();
            texts.join(". ")
        }
        _ => String::new(),
    }
}
