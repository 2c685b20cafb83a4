//! A lesson as a learner takes it.

use super::*;
use crate::lessons::StepPhase;
use crate::ui::pages::Reported;
use crate::ui::tools::inspector::{self, why};
use crate::ui::tools::lesson;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;

impl Page {
    /// Loads the texts that the page has asked for, as the browser would.
    pub(super) fn load(&mut self) {
        for address in self.wanted() {
            let text = fs::read_to_string(&address).map_err(|error| error.to_string());
            self.send(lesson::Message::Loaded(address, text));
        }
    }

    /// Makes frames until the lesson is in this phase.
    pub(super) fn watch(&mut self, phase: StepPhase) {
        for _ in 0..2_000 {
            if self.tools.lesson.phase() == Some(phase) {
                return;
            }
            self.pass(100_000);
            let is_drawn = self.frame();
            assert!(
                is_drawn || self.tools.lesson.phase() != Some(phase),
                "and nobody sees it"
            );
        }
        panic!(
            "{:?} never comes in {:?}: {:?} at {:?}",
            phase,
            self.tools.lesson.name(),
            self.tools.lesson.phase(),
            self.run.session.position()
        );
    }
}

pub(super) fn learning(name: &str) -> Page {
    let mut page = page(5);
    page.send(lesson::Message::Open(name.to_owned()));
    page.load();
    page
}

#[test]
fn a_lesson_plays_answers_and_stops_by_itself() {
    let mut page = learning("leader-crashes");
    assert_eq!(page.kind.name(), "lesson");
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Reading));
    assert!(
        page.run.highlights.alone
            && page
                .run
                .highlights
                .member(page.run.session.world().leader().unwrap().id())
    );
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(1));
    assert!(page.run.playback.playing);
    let fast = page.run.playback.speed;
    page.watch(StepPhase::Stopped);
    assert!(!page.run.playback.playing);
    assert!(
        page.run.playback.speed.step() < fast.step(),
        "slowly where it matters"
    );
    page.send(Time::Play);
    page.watch(StepPhase::Doing);
    assert!(page.tools.lesson.shows(crate::lessons::UiPart::Write));
}

#[test]
fn a_frame_with_a_lesson_can_begin_at_a_step_and_one_with_a_run_cannot() {
    let has_field = |mut page: Page| {
        page.send(Navigation::Open(ViewId::Embed));
        page.drawn().has("#embed-step")
    };
    assert!(has_field(learning("leader-crashes")));
    assert!(!has_field(page(3)));
}

#[test]
fn a_page_around_a_lesson_is_told_how_much_it_asks() {
    // Two questions and a task, in four steps.
    let page = learning("majority-commit");
    let events = Reported::default().until(&Reported::of(&page));
    let (_, details) = events.iter().find(|(event, _)| *event == "step").unwrap();
    for (name, told) in [
        ("steps", json!(4)),
        ("asks", json!(false)),
        ("asking", json!(3)),
    ] {
        assert_eq!(details[name], told, "{name} in {details}");
    }
}

#[test]
fn a_page_around_a_lesson_hears_of_an_answer_before_the_reply_to_it() {
    let mut page = learning("majority-commit");
    for (choice, right) in [(0, false), (1, true)] {
        page.send(lesson::Message::Step(1));
        let asked = Reported::of(&page);
        page.send(lesson::Message::Answer(choice));
        let events = asked.until(&Reported::of(&page));
        let answer = events.iter().find(|(event, _)| *event == "answer");
        assert_eq!(answer.unwrap().1, json!({ "right": right }));
    }
}

#[test]
fn who_does_not_get_on_gets_hints_and_is_shown_how() {
    let mut page = learning("leader-crashes");
    page.send(lesson::Message::Step(2));
    for _ in 0..450 {
        page.frame_after(100_000);
    }
    assert!(!page.tools.lesson.said.is_empty());
    page.send(lesson::Message::ShowMe);
    page.frame();
    assert!(
        page.run.highlights.part(crate::lessons::UiPart::Write),
        "first where it is done"
    );
    page.watch(StepPhase::Done { by_learner: false });
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Finished));
    assert_eq!(
        page.tools.lesson.progress.to_string(),
        "leader-crashes:done"
    );
}

#[test]
fn who_has_gone_their_own_way_comes_back() {
    let mut page = learning("leader-crashes");
    let there = page.run.session.branches().count();
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    assert!(page.tools.lesson.is_exploring(&page.run));
    assert!(page.run.highlights.halos.is_empty());
    page.send(lesson::Message::Return);
    assert!(!page.tools.lesson.is_exploring(&page.run));
    assert!(
        page.run.session.branches().count() > there,
        "what was done is kept"
    );
}

#[test]
fn the_workbench_shows_the_same_run_and_has_the_words_at_its_side() {
    let mut page = learning("leader-crashes");
    let here = page.run.session.position();
    page.send(layout::Message::ShowLesson(false));
    assert_eq!(page.run.session.position(), here);
    assert_eq!(page.layout.sidebar, ViewId::Lesson);
    page.send(layout::Message::ShowLesson(true));
    assert_eq!(page.kind.name(), "lesson");
}

#[test]
fn a_step_shows_the_futures_of_the_latest_write_and_later_ones_underline_what_is_certain() {
    let text = fs::read_to_string("lessons/when-certain/en.md").unwrap();
    let mut page = page(5);
    page.send(lesson::Message::File(Ok(
        text.replace("#milestones", "#futures")
    )));
    page.send(lesson::Message::Step(3));
    assert!(page.drawn().has(".logs") && !page.drawn().has("[data-certain=true]"));
    page.send(lesson::Message::Step(4));
    let drawn = page.drawn();
    assert_eq!(drawn.all(".with-futures .future").len(), 10);
    assert_eq!(drawn.text(".futures .all"), "10 of 10");
    let watch = why::Message::Watch(page.run.session.now(), vec![NodeId(1), NodeId(2)]);
    page.send(inspector::Message::Answer(watch));
    assert!(!page.drawn().has(".with-futures"), "the ring is back");
    page.send(lesson::Message::Step(6));
    let drawn = page.drawn();
    assert!(!drawn.has(".future"));
    assert_eq!(drawn.texts("[data-certain=true]").last().unwrap(), "6");
    assert!(!drawn.has(".cell[data-index='6'][data-state=committed]"));
}

#[test]
fn milestones_separate_the_time_at_risk_from_certain_committed_and_acknowledged() {
    let mut page = learning("when-certain");
    page.send(lesson::Message::Step(4));
    let drawn = page.drawn();
    assert_eq!(
        drawn.texts(".milestones h2"),
        [
            "If the power fails now, the write may be lost.",
            "Durable after 18 ms"
        ]
    );
    let at_risk = drawn.texts(".at-risk li");
    let disks = at_risk
        .iter()
        .filter(|it| it.ends_with("persists the entry"));
    assert_eq!(disks.count(), 2, "{at_risk:?}");
    let safe = drawn.texts(".safe li");
    let ends = [
        "persists the entry, making it durable",
        "commits the entry",
        "receives OK",
    ];
    assert_eq!(safe.len(), ends.len());
    assert!(
        safe.iter().zip(ends).all(|(it, end)| it.ends_with(end)),
        "{safe:?}"
    );
    page.send(lesson::Message::Step(6));
    let drawn = page.drawn();
    assert!(!drawn.has(".milestones"));
    assert_eq!(drawn.texts("[data-certain=true]").last().unwrap(), "6");
}

#[test]
fn summary_of_a_lesson_renders_backticks_as_code() {
    let mut page = learning("talk-to-etcd");
    page.send(lesson::Message::Step(5));
    assert_eq!(page.text(".known code"), "etcdctl");
    assert!(!page.text(".lesson-text").contains('`') && !page.tools.lesson.said.contains('`'));
}

#[test]
fn legend_waits_for_a_step_that_is_about_the_ring() {
    let mut page = learning("talk-to-etcd");
    page.send(lesson::Message::Step(3));
    assert!(!page.drawn().has(".new-marks"));
    assert!(learning("leader-crashes").drawn().has(".new-marks"));
}

#[test]
fn console_task_has_the_console_beside_the_ring_and_no_form_of_an_earlier_task() {
    for (name, step) in [("talk-to-etcd", 2), ("majority-lost", 4)] {
        let mut page = learning(name);
        page.send(lesson::Message::Step(step));
        let drawn = page.drawn();
        assert!(
            drawn.has(".about-console .lesson-picture .console"),
            "{name}"
        );
        assert!(!drawn.has(".write-form"), "{name}");
    }
}

#[test]
fn step_after_a_task_first_says_that_the_run_is_no_longer_the_students() {
    let mut page = learning("pods");
    page.send(lesson::Message::Step(4));
    page.send(Control::Switch(Command::Restart, NodeId(3)));
    page.watch(StepPhase::Done { by_learner: true });
    page.send(lesson::Message::Next);
    assert!(
        page.text(".lesson-text h1 + p")
            .contains("its scripted run")
    );
}

#[test]
fn why_is_answered_beside_the_lesson_and_time_waits_for_the_reader() {
    const WHY: Navigation = Navigation::Why(None);
    let mut page = learning("leader-crashes");
    page.send(WHY);
    assert_eq!(
        (page.kind.name(), page.layout.is_open(ViewId::Why)),
        ("lesson", true)
    );
    assert!(page.run.question.is_some(), "one question, answered");
    let here = page.run.session.position();
    page.pass(500_000);
    assert_eq!(page.run.session.position(), here);
    page.send(WHY);
    assert!(page.run.question.is_none(), "all questions");
    page.send(Navigation::Toggle(ViewId::Why));
    page.pass(500_000);
    assert_ne!(page.run.session.position(), here);
    page.send(WHY);
    page.send(lesson::Message::Next);
    assert!(!page.layout.is_open(ViewId::Why));
    page.send(WHY);
    page.send(lesson::Message::Choose("keys".to_owned()));
    let from = page.wanted().pop().expect("its text is needed");
    let keys = std::fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Loaded(from, Ok(keys)));
    assert!(
        !page.layout.is_open(ViewId::Why),
        "it was about another run"
    );
    let here = page.run.session.position();
    page.pass(500_000);
    assert_ne!(page.run.session.position(), here);
}

#[test]
fn what_happens_in_the_story_is_seen_before_it_goes_on() {
    let mut page = learning("leader-crashes");
    let leader = page.run.session.world().leader().unwrap().id();
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(0));
    let here = page.run.session.position();
    page.pass(300_000);
    assert_eq!(
        page.run.session.position(),
        here,
        "whoever answers looks up"
    );
    while !page.run.highlights.member(leader) {
        page.frame_after(100_000);
    }
    let runs = |page: &Page| {
        let member = page.run.session.world().member(leader);
        member.unwrap().server().is_some()
    };
    assert!(!runs(&page) && page.run.playback.waits());
    let crashed = page.run.session.position();
    page.frame_after(1_000_000);
    assert_eq!(page.run.session.position(), crashed);
    let mut frames = 0;
    while page.tools.lesson.phase() != Some(StepPhase::Stopped) {
        page.frame_after(100_000);
        frames += 1;
    }
    assert!(
        frames > 20,
        "the timers run out in {frames} tenths of a second"
    );
}

#[test]
fn two_writes_at_once_are_at_once_however_slow_the_learner_is() {
    let mut page = learning("two-writers");
    page.send(lesson::Message::Step(2));
    let here = page.run.session.now();
    let write = |page: &mut Page, value: &str, member: u64| {
        page.send(write::Message::Key("shape".to_owned()));
        page.send(write::Message::Value(value.to_owned()));
        page.send(Control::TalkTo(NodeId(member)));
        page.send(write::Message::Send(Verb::Put));
    };
    write(&mut page, "round", 3);
    for _ in 0..100 {
        page.frame_after(100_000);
    }
    assert_eq!(page.run.session.now(), here);
    write(&mut page, "square", 2);
    page.watch(StepPhase::Done { by_learner: true });
    let value = |page: &Page| {
        let server = page.run.session.world().leader().unwrap().server().unwrap();
        server.store().get(b"shape").map(|pair| pair.value.clone())
    };
    let mine = value(&page);
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Finished));
    assert_eq!(value(&page), mine, "what the learner did stays");
}

#[test]
fn the_form_has_what_the_task_asks_for_from_its_first_moment() {
    let mut page = learning("old-answer");
    let form = |page: &Page| {
        let drawn = page.drawn();
        let value = |selector: &str| drawn.attribute(selector, "value").to_owned();
        let through = value("#through option[selected]");
        let local = drawn.has("#local[checked]");
        (value("#key"), value("#value"), through, local)
    };
    let asked = |value: &str| ("name".to_owned(), value.to_owned(), "1".to_owned(), false);
    assert_eq!(form(&page), asked("ann"));
    let change = |page: &mut Page| {
        page.send(write::Message::Value("eve".to_owned()));
        page.send(write::Message::ToggleLocal);
        page.send(Control::TalkTo(NodeId(3)));
    };
    change(&mut page);
    page.send(lesson::Message::StartAgain);
    assert_eq!(form(&page), asked("ann"));
    change(&mut page);
    page.send(lesson::Message::Choose("done-unheard".to_owned()));
    page.load();
    assert_eq!(form(&page), asked("joe"));
    page.send(write::Message::Value("ev".to_owned()));
    assert_eq!(form(&page), asked("ev"), "what is typed stays");
}

#[test]
fn a_lesson_goes_on_where_it_was_left() {
    let mut left = learning("leader-crashes");
    left.send(lesson::Message::Step(2));
    left.send(write::Message::Send(Verb::Put));
    left.advance(300_000);
    let (code, at) = visits::kept(&left);
    let mut page = page(5);
    page.tools.lesson.progress = left.tools.lesson.progress.clone();
    page.tools
        .lesson
        .keep(crate::ui::pages::saved_run(&code, at.as_ref()));
    page.send(lesson::Message::Open("leader-crashes".to_owned()));
    page.load();
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Doing));
    assert_eq!(page.run.session.position(), left.run.session.position());
    assert_eq!(
        page.run.session.operations().iter().count(),
        left.run.session.operations().iter().count()
    );
}

/// Watches the film that plays now, and returns how many seconds it takes.
fn film(page: &mut Page) -> f64 {
    let phase = page.tools.lesson.phase();
    for tenths in 0..600 {
        if page.tools.lesson.phase() != phase {
            return f64::from(tenths) / 10.0;
        }
        // Time passes faster between two messages, and the page sees that only with each frame.
        (0..5).for_each(|_| page.frame_after(20_000));
    }
    panic!("{phase:?} does not end");
}

#[test]
fn each_lesson_of_the_course_plays_to_its_end_and_has_no_long_film() {
    let course = fs::read_to_string("lessons/course.json").unwrap();
    let words = course
        .split('"')
        .filter(|name| fs::exists(format!("lessons/{name}/en.md")).unwrap());
    let names: Vec<&str> = words.filter(|name| !name.is_empty()).collect();
    let lessons = fs::read_dir("lessons").unwrap();
    let lessons = lessons.filter(|entry| entry.as_ref().unwrap().path().is_dir());
    assert_eq!(names.len(), lessons.count(), "the course has all lessons");
    for name in names {
        let mut page = learning(name);
        // A wrong decision leads back to its question, where the next answer is tried.
        let mut tries = BTreeMap::<usize, usize>::new();
        while let Some(phase) = page
            .tools
            .lesson
            .phase()
            .filter(|phase| *phase != StepPhase::Finished)
        {
            let step = page.tools.lesson.guide().unwrap().step_index();
            // Learners are bored by a film of 16 seconds. They have more patience with one that they have asked for.
            let watch = |page: &mut Page, most: f64| {
                let seconds = film(page);
                assert!(seconds <= most, "{name}, step {}: {seconds} s", step + 1);
            };
            match phase {
                StepPhase::Asking => {
                    let choice = *tries.entry(step).and_modify(|it| *it += 1).or_default();
                    page.send(lesson::Message::Answer(choice));
                    if page.tools.lesson.phase() == Some(StepPhase::Playing) {
                        watch(&mut page, 13.0);
                    }
                    page.watch(StepPhase::Stopped);
                }
                StepPhase::Doing => {
                    page.send(lesson::Message::ShowMe);
                    film(&mut page);
                    if page.tools.lesson.phase() == Some(StepPhase::Showing) {
                        let most = if page.run.shop.is_some() { 21.0 } else { 15.0 };
                        watch(&mut page, most);
                    }
                    page.watch(StepPhase::Done { by_learner: false });
                }
                StepPhase::GoingOn | StepPhase::Playing => watch(&mut page, 13.0),
                _ => page.send(lesson::Message::Next),
            }
        }
    }
}

#[test]
fn the_run_waits_while_the_learner_reads_what_to_watch_on_the_way_to_the_next_step() {
    let mut page = learning("split-network");
    page.send(lesson::Message::Answer(1));
    page.watch(StepPhase::Stopped);
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::GoingOn));
    let before = page.run.session.now();
    (0..10).for_each(|_| page.frame_after(100_000));
    assert_eq!(page.run.session.now(), before);
}

#[test]
fn early_answer_applies_to_the_previewed_step_and_is_reported_after_it() {
    use crate::ui::pages::Reported;
    let mut page = learning("leader-crashes");
    page.press_static("answer:2", Some(1));
    assert_eq!(page.tools.lesson.answered(), Some(false));
    let events = Reported::default().until(&Reported::of(&page));
    let names = events.iter().map(|(name, _)| *name);
    let names: Vec<_> = names
        .filter(|name| ["step", "answer"].contains(name))
        .collect();
    assert_eq!(names, ["step", "answer"]);
}
