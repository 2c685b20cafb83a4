//! What a Markdown file becomes.

use super::{LESSON, read};
use crate::{Block, Lesson, Link, MAX_LESSON_BYTES, Mark, Span, compare};

/// The blocks of a text in the first step.
fn blocks(text: &str) -> Vec<Block> {
    let lesson = read(&LESSON.replace("The [**leader**](#old) sends *heartbeats* to `all`.", text));
    lesson.steps[0].text.blocks.clone()
}

fn span(text: &str) -> Span {
    Span {
        text: text.to_owned(),
        ..Span::default()
    }
}

#[test]
fn words_keep_how_they_look_and_where_they_lead() {
    let lesson = read(LESSON);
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
    assert_eq!(spans[1].link, Some(Link::Mark(0)));
    assert!(matches!(lesson.steps[0].text.marks[0], Mark::Members(_)));
}

#[test]
fn empty_lines_can_stand_above_everything() {
    let lesson = read(&format!("\n\n{LESSON}"));
    assert_eq!(lesson.title, read(LESSON).title);
}

#[test]
fn a_text_can_have_lists_tables_and_commands() {
    let found = blocks(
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
    let html = "<script>alert(1)</script>";
    assert_eq!(blocks(html), [Block::Paragraph(vec![span(html)])]);
    assert_eq!(
        blocks("a <b>c</b>"),
        [Block::Paragraph(vec![span("a <b>c</b>")])]
    );
}

#[test]
fn links_lead_to_the_web_to_lessons_and_to_things() {
    let found = blocks("[a](https://etcd.io) [b](../keys/en.md) [c](#entry-5)");
    let [Block::Paragraph(spans)] = &found[..] else {
        panic!("{found:?}");
    };
    let links: Vec<&Link> = spans.iter().filter_map(|span| span.link.as_ref()).collect();
    let (web, lesson) = ("https://etcd.io".to_owned(), "keys".to_owned());
    let expected = [Link::Web(web), Link::Lesson(lesson), Link::Mark(0)];
    assert_eq!(links, expected.iter().collect::<Vec<_>>());
}

#[test]
fn a_file_may_have_the_line_ends_and_the_first_character_of_windows() {
    let other = format!("\u{feff}{}", LESSON.replace('\n', "\r\n"));
    assert_eq!(read(&other), read(LESSON));
}

#[test]
fn languages_may_differ_in_their_words_only() {
    let translated = LESSON
        .replace("Write a name.", "Escreva um nome.")
        .replace("hint First.", "hint Primeiro.");
    assert_eq!(compare(&read(&translated), &read(LESSON)), []);
    for (ours, theirs, told_at) in [
        ("crash old", "crash infra3", "crash old"),
        ("seed 7", "seed 8", "start"),
        ("messages, timeline", "messages", "## Look"),
        ("hint First.\n", "", "## Do"),
        ("+ The", "- Nobody. | No.\n+ The", "## Guess"),
        ("minutes: 4", "minutes: 5", "---"),
    ] {
        let line = LESSON.lines().position(|line| line.starts_with(told_at));
        let other = read(&LESSON.replacen(ours, theirs, 1));
        let flaws = compare(&other, &read(LESSON));
        let lines: Vec<usize> = flaws.iter().map(|flaw| flaw.line - 1).collect();
        assert_eq!(lines, [line.unwrap()], "{ours}: {flaws:?}");
    }
}

#[test]
fn no_text_makes_it_panic() {
    // Every beginning and every end of a lesson, and the lesson with a line left out.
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
