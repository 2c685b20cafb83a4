//! Renders a lesson's formatted text. A phrase can refer to an object in the diagram; clicking it selects the object.

use super::glossary_terms::view_with_tooltips;
use crate::ui::components::{CopyableCommand, on_click};
use crate::ui::player::Navigation;
use crate::ui::router::{Location, Parameter};
use quorum_cluster::Address;
use quorum_lesson_view::{LessonPage, Passage, linked_lesson_name};
use quorum_lessons::{Block, Highlight, Link, StepPhase, StyledSpan, Text, UiPart};
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use yew::prelude::*;

/// Renders a lesson's paragraphs, lists, tables and code. Links are relative to the lesson whose name or path is
/// `from`.
pub(crate) fn view_text(rich: &Passage, from: &str) -> Html {
    let blocks = rich.text.blocks.iter().map(|block| match block {
        Block::Paragraph(line) => html! { <p>{view_spans(line, rich, from)}</p> },
        Block::List(start, items) => {
            let view_item = |item: &Vec<_>| html! { <li>{view_spans(item, rich, from)}</li> };
            let items = items.iter().map(view_item);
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

/// Renders lesson text that highlights nothing in the UI. Links are relative to the lesson whose name or path is
/// `from`.
pub(crate) fn view_unhighlighted(text: Text, from: &str) -> Html {
    let rich = Passage {
        text,
        ..Passage::default()
    };
    view_text(&rich, from)
}

fn view_table(rows: &[Vec<Vec<StyledSpan>>], rich: &Passage, from: &str) -> Html {
    let Some((head, rows)) = rows.split_first() else {
        return Html::default();
    };
    let th = |cell: &Vec<_>| html! { <th scope="col">{view_spans(cell, rich, from)}</th> };
    let td = |cell: &Vec<_>| html! { <td>{view_spans(cell, rich, from)}</td> };
    let tr = |row: &Vec<_>| html! { <tr>{for row.iter().map(td)}</tr> };
    let (head, rows) = (head.iter().map(th), rows.iter().map(tr));
    html! { <table><thead><tr>{for head}</tr></thead><tbody>{for rows}</tbody></table> }
}

/// Renders one line of styled lesson text. Links are relative to the lesson whose name or path is `from`.
pub(crate) fn view_spans(line: &[StyledSpan], rich: &Passage, from: &str) -> Html {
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
        let next = line.get(index + 1);
        let next = next.filter(|next| next.link.is_none() && !next.code);
        let punctuation = next.and_then(|next| next.text.chars().next());
        let punctuation = punctuation.filter(|punctuation| PUNCTUATION.contains(punctuation));
        taken = punctuation.map_or(0, char::len_utf8);
        let linked = match &span.link {
            Some(link) => view_link(view_unlinked_span(span), link, rich, from),
            None => view_unlinked_span(span),
        };
        match punctuation {
            Some(punctuation) => html! { <span class="together">{linked}{punctuation}</span> },
            None => linked,
        }
    });
    parts.collect()
}

fn view_link(text: Html, link: &Link, rich: &Passage, from: &str) -> Html {
    match link {
        Link::Lesson(target) => {
            let (name, step) = Link::split_lesson_target(target);
            let mut lesson = Location::of_lesson(&linked_lesson_name(from, name));
            if let Some(step) = step {
                lesson = lesson.with(Parameter::Step, &step.to_string());
            }
            html! { <a href={lesson.to_url()}>{text}</a> }
        }
        Link::Web(url) => html! { <a href={url.clone()} target="_blank" rel="noopener">{text}</a> },
        Link::Highlight(index) => {
            let Some(highlight) = rich.highlights.get(*index).filter(|_| rich.is_highlighted)
            else {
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
                // These views fill the picture, so nothing in it has the highlighter's colour.
                Highlight::Part(UiPart::LogsView | UiPart::StatesView | UiPart::QuorumTable) => {
                    return text;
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
pub(crate) fn view_unlinked_span(span: &StyledSpan) -> Html {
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

/// Splits text at backticks into alternating plain and code spans. No other Markdown is recognized.
pub(crate) fn parse_code_spans(text: &str) -> Vec<StyledSpan> {
    let spans = text.split('`').enumerate().map(|(index, part)| StyledSpan {
        text: part.to_owned(),
        code: index % 2 == 1,
        ..StyledSpan::default()
    });
    spans.collect()
}

/// Renders plain text in which backticks mark code.
pub(crate) fn view_with_code(text: &str) -> Html {
    let spans = parse_code_spans(text);
    spans.iter().map(view_unlinked_span).collect()
}

/// Returns lesson text without its formatting. Spaces separate its paragraphs, list items, table cells and code blocks.
pub(crate) fn plain_text(text: &Text) -> String {
    let mut parts: Vec<String> = Vec::new();
    for block in &text.blocks {
        let mut push =
            |spans: &Vec<StyledSpan>| parts.push(spans.iter().map(|it| it.text.as_str()).collect());
        match block {
            Block::Paragraph(spans) => push(spans),
            Block::List(_, items) => items.iter().for_each(push),
            Block::Table(rows) => rows.iter().flatten().for_each(push),
            Block::Code(code) => parts.push(code.clone()),
        }
    }
    parts.join(" ")
}

/// Returns the text that screen readers announce when the lesson enters a new step or phase.
pub(crate) fn announcement(page: &LessonPage) -> String {
    let feedback = page.feedback.as_ref().map(|(rich, is_correct)| {
        let text = plain_text(&rich.text);
        if *is_correct {
            text
        } else {
            format!("{}. {text}", tr!("lesson.wrong"))
        }
    });
    match page.phase {
        StepPhase::Finished => page.conclusion.0.replace('`', ""),
        StepPhase::Stopped => feedback.unwrap_or_default(),
        StepPhase::Reading | StepPhase::Asking | StepPhase::Solving => {
            let mut heading = page.heading.clone();
            if heading.ends_with(|last| !".?!".contains(last)) {
                heading.push('.');
            }
            let mut texts = vec![heading, plain_text(&page.text.text)];
            if let Some((question, _)) = &page.question {
                texts.push(plain_text(&question.text));
            }
            texts.retain(|text| !text.is_empty());
            texts.join(" ")
        }
        _ => String::new(),
    }
}
