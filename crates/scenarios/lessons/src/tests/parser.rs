//! Tests of parsing Markdown into a lesson.

use super::{LESSON, parse};
use crate::{
    Block, HighlightTarget, Lesson, Link, MAX_LESSON_BYTES, StyledSpan, compare_translation,
};

/// Parses `text` as the main text of a lesson step and returns its blocks.
fn parse_blocks(text: &str) -> Vec<Block> {
    let original = "The [**leader**](#old) sends *heartbeats* to `all`.";
    parse(&LESSON.replace(original, text))
        .steps
        .remove(0)
        .text
        .blocks
}

fn span(text: &str) -> StyledSpan {
    StyledSpan::plain(text)
}

#[test]
fn spans_keep_their_style_and_link() {
    let lesson = parse(LESSON);
    let [Block::Paragraph(spans)] = &lesson.steps[0].text.blocks[..] else {
        panic!("{:?}", lesson.steps[0].text);
    };
    let texts: Vec<&str> = spans.iter().map(|span| &*span.text).collect();
    assert_eq!(
        texts,
        [
            "The ",
            "leader",
            " sends ",
            "heartbeats",
            " to ",
            "all",
            "."
        ]
    );
    assert!(spans[1].strong && spans[3].emphasis && spans[5].code);
    assert_eq!(spans[1].link, Some(Link::Highlight(0)));
    let target = &lesson.steps[0].text.highlight_targets[0];
    assert!(matches!(target, HighlightTarget::Members(_)));
}

#[test]
fn blank_lines_may_precede_the_front_matter() {
    let lesson = parse(&format!("\n\n{LESSON}"));
    assert_eq!(lesson.title, parse(LESSON).title);
}

#[test]
fn a_text_can_have_lists_tables_and_commands() {
    let found = parse_blocks(
        "1. one\n2. two\n   - three\n\n| a | b |\n|---|---|\n| c |\n\n```sh\netcdctl get\n```\n\nEnd",
    );
    let row = |cells: [&str; 2]| {
        cells.map(|cell| match cell {
            "" => vec![],
            text => vec![span(text)],
        })
    };
    let rows = [row(["a", "b"]), row(["c", ""])];
    let items = ["one", "two", "three"].map(|item| vec![span(item)]);
    let expected = [
        Block::List(Some(1), items.to_vec()),
        Block::Table(rows.map(Vec::from).to_vec()),
        Block::Code("etcdctl get".to_owned()),
        Block::Paragraph(vec![span("End")]),
    ];
    assert_eq!(found, expected);
}

#[test]
fn html_is_text() {
    for html in ["<script>alert(1)</script>", "a <b>c</b>"] {
        assert_eq!(parse_blocks(html), [Block::Paragraph(vec![span(html)])]);
    }
}

#[test]
fn links_target_urls_lessons_and_highlights() {
    let found = parse_blocks("[a](https://etcd.io) [b](../keys/en.md) [c](#entry-5)");
    let [Block::Paragraph(spans)] = &found[..] else {
        panic!("{found:?}");
    };
    let links: Vec<&Link> = spans.iter().filter_map(|span| span.link.as_ref()).collect();
    let (web, lesson) = ("https://etcd.io".to_owned(), "keys".to_owned());
    let expected = [Link::Web(web), Link::Lesson(lesson), Link::Highlight(0)];
    assert_eq!(links, expected.iter().collect::<Vec<_>>());
}

#[test]
fn lesson_link_keeps_a_step_anchor_and_ignores_other_anchors() {
    for (url, target, step) in [
        ("../keys/en.md#step-12", "keys&step=12", Some(12)),
        ("../keys/#step-1", "keys&step=1", Some(1)),
        ("../keys/en.md#step-by-step", "keys", None),
        ("../keys/en.md#your-turn", "keys", None),
    ] {
        let found = parse_blocks(&format!("[a]({url})"));
        let [Block::Paragraph(spans)] = &found[..] else {
            panic!("{found:?}");
        };
        assert_eq!(spans[0].link, Some(Link::Lesson(target.to_owned())));
        assert_eq!(Link::split_lesson_target(target), ("keys", step));
    }
}

#[test]
fn linked_lessons_are_names_without_steps() {
    let start = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member\n```\n";
    let lesson = Lesson::parse(&format!("{start}## Step\n[a](../keys/en.md#step-2)\n"));
    assert_eq!(lesson.unwrap().linked_lessons(), [(9, "keys")]);
}

#[test]
fn crlf_and_byte_order_mark_are_accepted() {
    let other = LESSON.replace('\n', "\r\n");
    assert_eq!(parse(&other), parse(LESSON));
}

#[test]
fn translations_may_differ_only_in_prose() {
    let translated = LESSON
        .replace("Write a name.", "Escreva um nome.")
        .replace("hint First.", "hint Primeiro.");
    assert_eq!(compare_translation(&parse(&translated), &parse(LESSON)), []);
    for (ours, theirs, reported_at) in [
        ("crash old", "crash infra3", "crash old"),
        ("seed 7", "seed 8", "start"),
        ("messages, timeline", "messages", "## Look"),
        ("hint First.\n", "", "## Do"),
        ("+ The", "- Nobody. | No.\n+ The", "## Guess"),
        ("minutes: 4", "minutes: 5", "---"),
    ] {
        let mut source_lines = LESSON.lines();
        let line = source_lines.position(|line| line.starts_with(reported_at));
        let other = parse(&LESSON.replacen(ours, theirs, 1));
        let lints = compare_translation(&other, &parse(LESSON));
        let lines: Vec<usize> = lints.iter().map(|lint| lint.line - 1).collect();
        assert_eq!(lines, [line.unwrap()], "{ours}: {lints:?}");
    }
}

#[test]
fn parser_never_panics_on_truncated_input() {
    // Try every prefix and suffix of a lesson, and the lesson with each line removed.
    for (at, _) in LESSON.char_indices() {
        let _ = Lesson::parse(&LESSON[..at]);
        let _ = Lesson::parse(&LESSON[at..]);
    }
    let lines: Vec<&str> = LESSON.lines().collect();
    for out in 0..lines.len() {
        let text = [&lines[..out], &lines[out + 1..]].concat().join("\n");
        if let Err(errors) = Lesson::parse(&text) {
            assert!(!errors.errors.is_empty(), "without line {}", out + 1);
            assert!(!errors.render("lesson").is_empty());
        }
    }
    assert!(Lesson::parse(&"a".repeat(MAX_LESSON_BYTES + 1)).is_err());
}
