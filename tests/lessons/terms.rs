//! Checks the course's lessons against the glossary and the syllabus.

use super::course::{course_parts, course_sources};
use super::{run_lesson_command, utf8};
use crate::support::files;
use quorum_lesson_view::{introduced_terms, introductions};
use quorum_lessons::Lesson;
use quorum_words::{Language, glossary, set_language};
use std::path::Path;

/// Returns each glossary term's key with the indices of the lesson and step that introduce it, sorted by key.
fn term_introductions(language: Language) -> Vec<(&'static str, usize, usize)> {
    set_language(language);
    let course = course_sources(language);
    let lessons: Vec<Lesson> = course
        .iter()
        .map(|it| Lesson::parse(&it.1).unwrap())
        .collect();
    let found = introductions(&lessons.iter().collect::<Vec<_>>()).into_iter();
    let mut found: Vec<_> = found
        .map(|intro| (intro.term.key, intro.lesson, intro.step))
        .collect();
    found.sort_unstable();
    found
}

#[test]
fn every_glossary_term_is_introduced_at_the_same_step_in_every_language() {
    let english = term_introductions(Language::English);
    for term in glossary::terms() {
        let is_introduced = english.iter().any(|(key, ..)| *key == term.key);
        assert!(is_introduced, "no lesson introduces {}", term.name);
    }
    for language in Language::ALL {
        assert_eq!(term_introductions(language), english, "{}", language.tag());
    }
}

#[test]
fn first_three_lessons_introduce_raft_consensus_and_high_availability() {
    let introduced = term_introductions(Language::English);
    for term in ["word.raft", "word.consensus", "word.high-availability"] {
        let is_early = |(key, lesson, _): &(&str, usize, usize)| *key == term && *lesson < 3;
        assert!(introduced.iter().any(is_early), "{term}");
    }
}

#[test]
fn every_lesson_has_the_same_key_terms_in_every_language() {
    let keys = |language| {
        set_language(language);
        let lesson_keys = |(name, source): (String, String)| {
            let mut keys: Vec<&str> = introduced_terms(&Lesson::parse(&source).unwrap())
                .iter()
                .map(|term| term.key)
                .collect();
            assert!(!keys.is_empty(), "{name} has no key terms");
            keys.sort_unstable();
            (name, keys)
        };
        let course = course_sources(language);
        course.into_iter().map(lesson_keys).collect::<Vec<_>>()
    };
    for language in Language::ALL {
        assert_eq!(keys(language), keys(Language::English));
    }
}

#[test]
fn checker_notes_a_term_used_before_its_lesson_only_in_a_course() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("premature-term");
    let _ = std::fs::remove_dir_all(&folder);
    let start = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member\n```\n";
    for (name, english, portuguese) in [
        ("first", "A heartbeat.", "Texto."),
        ("second", "A **heartbeat**.", "Um quórum."),
    ] {
        std::fs::create_dir_all(folder.join(name)).unwrap();
        for (file, text) in [("en.md", english), ("pt.md", portuguese)] {
            let source = format!("{start}## Step\n{text}\n");
            std::fs::write(folder.join(name).join(file), source).unwrap();
        }
    }
    assert_eq!(utf8(&run_lesson_command(&folder, ".").stderr), "");

    let index = folder.join("course.json");
    std::fs::write(&index, r#"[{ "lessons": ["first", "second"] }]"#).unwrap();
    let output = run_lesson_command(&folder, ".");
    assert!(output.status.success(), "notes are not errors");
    let notes = utf8(&output.stderr);
    let notes: Vec<&str> = notes
        .lines()
        .map(|line| line.split(". ").next().unwrap())
        .collect();
    assert_eq!(
        notes,
        [
            "./first/en.md:9: note: this step uses the glossary term “heartbeat” before `second` introduces it in step 1",
            "./second/pt.md:9: note: this step uses the glossary term “quórum” but no lesson introduces it",
        ]
    );

    std::fs::write(&index, "[{").unwrap();
    let notes = utf8(&run_lesson_command(&folder, ".").stderr);
    assert!(notes.contains("glossary terms were not checked"), "{notes}");
}

#[test]
fn part_may_rely_only_on_the_first_part_and_its_own_earlier_lessons() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("term-from-another-part");
    let start = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member\n```\n";
    for (name, text) in [
        ("basics", "A **heartbeat**."),
        ("theory", "A heartbeat, a **quota** and an **alarm**."),
        ("practice", "A heartbeat and an **alarm**."),
        ("more-practice", "An alarm and a quota."),
    ] {
        std::fs::create_dir_all(folder.join(name)).unwrap();
        let source = format!("{start}## Step\n{text}\n");
        std::fs::write(folder.join(name).join("en.md"), source).unwrap();
    }
    let parts = r#"[{ "lessons": ["basics"] }, { "lessons": ["theory"] }, { "lessons": ["practice", "more-practice"] }]"#;
    std::fs::write(folder.join("course.json"), parts).unwrap();
    assert_eq!(
        utf8(&run_lesson_command(&folder, ".").stderr),
        "./more-practice/en.md:9: note: this step uses the glossary term “quota” before `theory` introduces it in step 1. \
         Explain it in bold in this step's text, or reword the step. \
         A part of the course may rely only on the first part and on its own earlier lessons\n"
    );
}

#[test]
fn glossary_has_the_terms_that_students_look_up() {
    for term in [
        "Raft",
        "term",
        "pre-vote",
        "no-op",
        "watch",
        "nextIndex",
        "matchIndex",
        "persistent state",
        "volatile state",
    ] {
        assert!(glossary::lookup(term).is_some(), "{term}");
    }
    let transfer = glossary::lookup("leadership transfer").unwrap();
    assert!(transfer.definition.contains("etcdctl move-leader"));
}

/// Lessons have no numbers, because the parts can be taken in any order after the first.
#[test]
fn no_text_refers_to_a_lesson_by_number() {
    let folders = ["../lessons", "../questions"].map(files::path);
    let folders = folders.iter().flat_map(|it| std::fs::read_dir(it).unwrap());
    let folders = folders.map(|entry| entry.unwrap().path());
    for folder in folders.filter(|path| path.is_dir()) {
        for (file, word) in [("en.md", "lesson "), ("pt.md", "lição ")] {
            let text = files::read(folder.join(file)).to_lowercase();
            let mut after = text.split(word).skip(1);
            let has_number = after.any(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
            assert!(!has_number, "{}", folder.join(file).display());
        }
    }
}

#[test]
fn syllabus_matches_the_lessons() {
    let syllabus = files::read(files::path("../docs/syllabus.md"));
    let sections: Vec<&str> = syllabus.split("\n## ").skip(1).collect();
    let parts = course_parts(Language::English);
    assert_eq!(sections.len(), parts.len());
    for (section, part) in sections.iter().zip(&parts) {
        assert_eq!(section.lines().next(), Some(&part.title[..]));
        let rows = section.lines().filter(|line| line.starts_with("| ["));
        let rows = rows.map(|row| {
            let mut cells: Vec<&str> = row.split('|').map(str::trim).collect();
            // The column "Students learn" is free text.
            cells.remove(3);
            cells[1..5].to_vec()
        });
        let rows: Vec<Vec<&str>> = rows.collect();
        assert_eq!(rows.len(), part.lessons.len(), "{}", part.title);
        let mut minutes = 0;
        for (row, (name, source)) in rows.iter().zip(&part.lessons) {
            let lesson = Lesson::parse(source).unwrap();
            let terms: Vec<&str> = introduced_terms(&lesson)
                .iter()
                .map(|term| term.name)
                .collect();
            let tasks = lesson.steps.iter().filter(|step| step.task.is_some());
            let expected = [
                format!("[{}](../lessons/{name}/en.md)", lesson.title),
                lesson.minutes.to_string(),
                terms.join(", "),
                tasks.count().to_string(),
            ];
            assert_eq!(row[..], expected);
            minutes += lesson.minutes;
        }
        let total = format!(" {minutes} minutes");
        assert!(section.contains(&total), "{}:{total}", part.title);
    }
}
