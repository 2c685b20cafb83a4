//! Tests that a lesson's status line uses only the terms that the course has taught, and advises only what is possible.

use super::lesson::lesson_page;
use super::*;
use crate::ui::tools::lesson::Message as Lesson;
use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_lesson_view::{FIRST_LESSONS, introductions};
use quorum_view::narrator::narrate;
use quorum_words::glossary::find_mentions;
use quorum_words::{language, set_language};
use std::collections::BTreeSet;
use std::fs;

/// Returns the first lessons' status lines, each with its lesson and step: after every event of the step's script, and
/// of a student's random crashes, restarts and writes.
fn status_lines_of_first_lessons() -> BTreeSet<(usize, usize, String, String)> {
    let (mut lines, mut random) = (BTreeSet::new(), 1_u64);
    for (lesson, name) in FIRST_LESSONS.iter().enumerate() {
        let mut page = lesson_page(name);
        let played = page.tools.lesson.guide().unwrap().played().clone();
        for (step, script) in played.steps.iter().enumerate() {
            page.send(Lesson::GoToStep(step));
            page.player.session.switch_branch(played.branch).unwrap();
            let mut record = |page: &mut Page| {
                page.player.refresh(0);
                let mut whole = page.player.copy_for_image(page.player.session.clone());
                whole.status_filter = None;
                whole.refresh(0);
                lines.insert((
                    lesson,
                    step,
                    page.player.status_line_text(),
                    whole.status_line_text(),
                ));
            };
            for event in script.start.step..=script.end.step {
                page.player.session.seek_step(event);
                record(&mut page);
            }
            page.player.session.fork();
            for _ in 0..8 {
                random = random
                    .wrapping_mul(6_364_136_223_846_793_005)
                    .wrapping_add(1);
                let ids = page.player.frame().member_ids.to_vec();
                let member = ids[(random >> 40) as usize % ids.len()];
                let action = match (random >> 33) % 4 {
                    0 => Action::Crash { member },
                    1 => Action::Restart { member },
                    _ => Action::Request {
                        client: A,
                        member,
                        request: Request::put(&b"name"[..], &b"ann"[..]),
                    },
                };
                // Restarting a running member is rejected.
                let _ = page.player.session.act(action);
                for _ in 0..10 {
                    page.player.session.advance(15_000);
                    record(&mut page);
                }
            }
        }
    }
    lines
}

#[test]
fn first_lessons_show_exactly_the_leading_sentences_with_taught_terms() {
    let course: serde_json::Value =
        serde_json::from_str(&fs::read_to_string("lessons/course.json").unwrap()).unwrap();
    assert_eq!(
        course[0]["lessons"].as_array().unwrap()[..FIRST_LESSONS.len()],
        FIRST_LESSONS
    );
    for current in Language::ALL {
        set_language(current);
        let read =
            |name| fs::read_to_string(format!("lessons/{name}/{}.md", language().code())).unwrap();
        let sources = FIRST_LESSONS.map(read);
        let introduced = introductions(
            &sources
                .each_ref()
                .map(|it| quorum_lessons::Lesson::parse(it).unwrap())
                .each_ref(),
        );
        let (mut shown, mut shortened, mut hidden) = (0, 0, 0);
        for (lesson, step, line, whole) in status_lines_of_first_lessons() {
            let is_taught = |sentence: &&str| {
                find_mentions(sentence).iter().all(|(_, term)| {
                    let mut earlier = introduced
                        .iter()
                        .filter(|it| (it.lesson, it.step) <= (lesson, step));
                    earlier.any(|it| it.term == *term)
                })
            };
            let expected: String = whole.split_inclusive(". ").take_while(is_taught).collect();
            assert_eq!(
                line,
                expected,
                "{}, step {}",
                FIRST_LESSONS[lesson],
                step + 1
            );
            *match &line[..] {
                "" => &mut hidden,
                _ if line == whole => &mut shown,
                _ => &mut shortened,
            } += 1;
        }
        assert!(
            shown > 20 && shortened > 5 && hidden > 20,
            "{shown} {shortened} {hidden}"
        );
    }
}

#[test]
fn first_lesson_has_no_status_line_and_no_why_but_a_later_one_has_both() {
    let dom = lesson_page("keys").dom();
    assert!(dom.text(".sentence").is_empty() && !dom.has(".say-why"));
    let mut page = lesson_page("keys");
    page.send(Lesson::Open("catching-up".to_owned()));
    page.fetch_files();
    page.send(Lesson::GoToStep(usize::MAX));
    assert!(!page.text(".sentence").is_empty() && page.dom().has(".say-why"));
}

#[test]
fn quorum_table_has_no_status_line() {
    let mut page = lesson_page("how-many-may-fail");
    page.send(Lesson::GoToStep(5));
    assert!(!page.player.status_line_text().is_empty() && !page.dom().has(".sentence"));
}

#[test]
fn timeline_mentions_no_leader_before_the_course_does() {
    for (name, is_taught) in [("one-member", false), ("leader-crashes", true)] {
        let mut page = lesson_page(name);
        page.send(Lesson::GoToStep(usize::MAX));
        assert_eq!(page.text(".lesson-line").contains("no leader"), is_taught);
    }
}

#[test]
fn advice_to_write_again_needs_the_write_button() {
    let source = fs::read_to_string("lessons/one-member/en.md").unwrap();
    let with_form = source.replace("[both keys](#keys)", "[both keys](#write)");
    for current in Language::ALL {
        set_language(current);
        let lines = [&source, &with_form].map(|text| {
            // A lesson outside the course may use every term.
            let mut page = new_page(1);
            page.send(Lesson::FileLoaded(Ok(text.clone())));
            page.send(Lesson::GoToStep(1));
            page.advance(100_000);
            assert!(narrate(&page.player.session).retry_client.is_some());
            (
                page.dom().has("[data-press=write-a]"),
                page.text(".sentence"),
            )
        });
        let [(false, facts), (true, advice)] = lines else {
            panic!("{lines:?}");
        };
        let advice = advice.strip_prefix(&facts).unwrap();
        assert!(facts.ends_with('.') && [" Write again.", " Escreva de novo."].contains(&advice));
    }
}
