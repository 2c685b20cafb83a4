//! A lesson as a learner takes it.

use super::*;
use crate::lessons::StepPhase;
use crate::ui::pages::HostSnapshot;
use crate::ui::tools::inspector::{self, why};
use crate::ui::tools::lesson;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;

impl Page {
    /// Loads the texts that the page has asked for, as the browser would.
    pub(super) fn fetch_files(&mut self) {
        for url in self.take_fetch_urls() {
            let text = fs::read_to_string(&url).map_err(|error| error.to_string());
            self.send(lesson::Message::Loaded(url, text));
        }
    }

    /// Makes frames until the lesson is in this phase.
    pub(super) fn play_to_phase(&mut self, phase: StepPhase) {
        for _ in 0..2_000 {
            if self.tools.lesson.phase() == Some(phase) {
                return;
            }
            self.elapse(100_000);
            let is_drawn = self.refresh_frame();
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
            self.player.session.position()
        );
    }
}

pub(super) fn lesson_page(name: &str) -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(name.to_owned()));
    page.fetch_files();
    page
}

#[test]
fn a_lesson_plays_answers_and_stops_by_itself() {
    let mut page = lesson_page("leader-crashes");
    assert_eq!(page.route.name(), "lesson");
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Reading));
    assert!(
        page.player.highlights.dims_others
            && page
                .player
                .highlights
                .has_member(page.player.session.world().leader().unwrap().id())
    );
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(1));
    assert!(page.player.playback.is_playing);
    let fast = page.player.playback.speed;
    page.play_to_phase(StepPhase::Stopped);
    assert!(!page.player.playback.is_playing);
    assert!(
        page.player.playback.speed.step() < fast.step(),
        "slowly where it matters"
    );
    page.send(Time::TogglePlay);
    page.play_to_phase(StepPhase::Doing);
    assert!(page.tools.lesson.shows_part(crate::lessons::UiPart::Write));
}

#[test]
fn embed_panel_offers_a_start_step_only_for_lessons() {
    let has_field = |mut page: Page| {
        page.send(Navigation::Open(ViewId::Embed));
        page.dom().has("#embed-step")
    };
    assert!(has_field(lesson_page("leader-crashes")));
    assert!(!has_field(new_page(3)));
}

#[test]
fn step_event_reports_the_number_of_questions_and_tasks() {
    // Two questions and a task, in four steps.
    let page = lesson_page("majority-commit");
    let events = HostSnapshot::default().diff_events(&HostSnapshot::capture(&page));
    let (_, details) = events.iter().find(|(event, _)| *event == "step").unwrap();
    for (name, expected) in [
        ("steps", json!(4)),
        ("asks", json!(false)),
        ("asking", json!(3)),
    ] {
        assert_eq!(details[name], expected, "{name} in {details}");
    }
}

#[test]
fn answer_event_is_emitted_before_the_feedback() {
    let mut page = lesson_page("majority-commit");
    for (choice, right) in [(0, false), (1, true)] {
        page.send(lesson::Message::GoToStep(1));
        let before = HostSnapshot::capture(&page);
        page.send(lesson::Message::Answer(choice));
        let events = before.diff_events(&HostSnapshot::capture(&page));
        let answer = events.iter().find(|(event, _)| *event == "answer");
        assert_eq!(answer.unwrap().1, json!({ "right": right }));
    }
}

#[test]
fn stuck_student_gets_hints_and_the_solution() {
    let mut page = lesson_page("leader-crashes");
    page.send(lesson::Message::GoToStep(2));
    for _ in 0..450 {
        page.frame_after(100_000);
    }
    assert!(!page.tools.lesson.announcement.is_empty());
    page.send(lesson::Message::ShowSolution);
    page.refresh_frame();
    assert!(
        page.player
            .highlights
            .has_part(crate::lessons::UiPart::Write),
        "first where it is done"
    );
    page.play_to_phase(StepPhase::Done { by_learner: false });
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Finished));
    assert_eq!(
        page.tools.lesson.progress.to_string(),
        "leader-crashes:done"
    );
}

#[test]
fn student_returns_to_the_lesson_after_exploring() {
    let mut page = lesson_page("leader-crashes");
    let branches = page.player.session.branches().count();
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    assert!(page.tools.lesson.is_exploring(&page.player));
    assert!(page.player.highlights.items.is_empty());
    page.send(lesson::Message::ReturnToLesson);
    assert!(!page.tools.lesson.is_exploring(&page.player));
    assert!(
        page.player.session.branches().count() > branches,
        "what was done is kept"
    );
}

#[test]
fn workbench_keeps_the_run_and_shows_the_lesson_in_the_sidebar() {
    let mut page = lesson_page("leader-crashes");
    let before = page.player.session.position();
    page.send(layout::Message::SetLessonOnly(false));
    assert_eq!(page.player.session.position(), before);
    assert_eq!(page.layout.sidebar, ViewId::Lesson);
    page.send(layout::Message::SetLessonOnly(true));
    assert_eq!(page.route.name(), "lesson");
}

#[test]
fn steps_show_failure_scenarios_then_underline_certain_entries() {
    let text = fs::read_to_string("lessons/when-certain/en.md").unwrap();
    let mut page = new_page(5);
    page.send(lesson::Message::FileLoaded(Ok(
        text.replace("#milestones", "#futures")
    )));
    page.send(lesson::Message::GoToStep(3));
    assert!(page.dom().has(".logs") && !page.dom().has("[data-certain=true]"));
    page.send(lesson::Message::GoToStep(4));
    let dom = page.dom();
    assert_eq!(dom.find_all(".with-futures .future").len(), 10);
    assert_eq!(dom.text(".futures .all"), "10 of 10");
    let watch = why::Message::PlayScenario(page.player.session.now(), vec![NodeId(1), NodeId(2)]);
    page.send(inspector::Message::Why(watch));
    assert!(!page.dom().has(".with-futures"), "the ring is back");
    page.send(lesson::Message::GoToStep(6));
    let dom = page.dom();
    assert!(!dom.has(".future"));
    assert_eq!(dom.texts("[data-certain=true]").last().unwrap(), "6");
    assert!(!dom.has(".cell[data-index='6'][data-state=committed]"));
}

#[test]
fn milestones_separate_the_time_at_risk_from_certain_committed_and_acknowledged() {
    let mut page = lesson_page("when-certain");
    page.send(lesson::Message::GoToStep(4));
    let dom = page.dom();
    assert_eq!(
        dom.texts(".milestones h2"),
        [
            "If the power fails now, the write may be lost.",
            "Durable after 18 ms"
        ]
    );
    let at_risk = dom.texts(".at-risk li");
    let disks = at_risk
        .iter()
        .filter(|text| text.ends_with("persists the entry"));
    assert_eq!(disks.count(), 2, "{at_risk:?}");
    let safe = dom.texts(".safe li");
    let ends = [
        "persists the entry, making it durable",
        "commits the entry",
        "receives OK",
    ];
    assert_eq!(safe.len(), ends.len());
    assert!(
        safe.iter().zip(ends).all(|(text, end)| text.ends_with(end)),
        "{safe:?}"
    );
    page.send(lesson::Message::GoToStep(6));
    let dom = page.dom();
    assert!(!dom.has(".milestones"));
    assert_eq!(dom.texts("[data-certain=true]").last().unwrap(), "6");
}

#[test]
fn summary_of_a_lesson_renders_backticks_as_code() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(lesson::Message::GoToStep(5));
    assert_eq!(page.text(".known code"), "etcdctl");
    assert!(
        !page.text(".lesson-text").contains('`') && !page.tools.lesson.announcement.contains('`')
    );
}

#[test]
fn legend_is_hidden_until_a_step_is_about_the_stage() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(lesson::Message::GoToStep(3));
    assert!(!page.dom().has(".new-marks"));
    assert!(lesson_page("leader-crashes").dom().has(".new-marks"));
}

#[test]
fn console_task_shows_the_console_and_hides_the_write_form() {
    for (name, step) in [("talk-to-etcd", 2), ("majority-lost", 4)] {
        let mut page = lesson_page(name);
        page.send(lesson::Message::GoToStep(step));
        let dom = page.dom();
        assert!(dom.has(".about-console .lesson-picture .console"), "{name}");
        assert!(!dom.has(".write-form"), "{name}");
    }
}

#[test]
fn step_after_a_task_notes_the_return_to_the_scripted_run() {
    let mut page = lesson_page("pods");
    page.send(lesson::Message::GoToStep(4));
    page.send(PlayerMessage::ToggleFault(Command::Restart, NodeId(3)));
    page.play_to_phase(StepPhase::Done { by_learner: true });
    page.send(lesson::Message::Next);
    assert!(
        page.text(".lesson-text h1 + p")
            .contains("its scripted run")
    );
}

#[test]
fn why_panel_opens_beside_the_lesson_and_pauses_playback() {
    const WHY: Navigation = Navigation::Explain(None);
    let mut page = lesson_page("leader-crashes");
    page.send(WHY);
    assert_eq!(
        (page.route.name(), page.layout.is_open(ViewId::Why)),
        ("lesson", true)
    );
    assert!(page.player.why_topic.is_some(), "one question, answered");
    let before = page.player.session.position();
    page.elapse(500_000);
    assert_eq!(page.player.session.position(), before);
    page.send(WHY);
    assert!(page.player.why_topic.is_none(), "all questions");
    page.send(Navigation::Toggle(ViewId::Why));
    page.elapse(500_000);
    assert_ne!(page.player.session.position(), before);
    page.send(WHY);
    page.send(lesson::Message::Next);
    assert!(!page.layout.is_open(ViewId::Why));
    page.send(WHY);
    page.send(lesson::Message::SelectLesson("keys".to_owned()));
    let url = page.take_fetch_urls().pop().expect("its text is needed");
    let keys = std::fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Loaded(url, Ok(keys)));
    assert!(
        !page.layout.is_open(ViewId::Why),
        "it was about another run"
    );
    let before = page.player.session.position();
    page.elapse(500_000);
    assert_ne!(page.player.session.position(), before);
}

#[test]
fn playback_holds_after_a_scripted_action() {
    let mut page = lesson_page("leader-crashes");
    let leader = page.player.session.world().leader().unwrap().id();
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(0));
    let before = page.player.session.position();
    page.elapse(300_000);
    assert_eq!(
        page.player.session.position(),
        before,
        "whoever answers looks up"
    );
    while !page.player.highlights.has_member(leader) {
        page.frame_after(100_000);
    }
    let is_running = |page: &Page| {
        let member = page.player.session.world().member(leader);
        member.unwrap().server().is_some()
    };
    assert!(!is_running(&page) && page.player.playback.is_waiting());
    let crashed = page.player.session.position();
    page.frame_after(1_000_000);
    assert_eq!(page.player.session.position(), crashed);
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
fn two_writes_are_concurrent_however_slow_the_student_is() {
    let mut page = lesson_page("two-writers");
    page.send(lesson::Message::GoToStep(2));
    let before = page.player.session.now();
    let write = |page: &mut Page, value: &str, member: u64| {
        page.send(request_form::Message::SetKey("shape".to_owned()));
        page.send(request_form::Message::SetValue(value.to_owned()));
        page.send(PlayerMessage::SetEndpoint(NodeId(member)));
        page.send(request_form::Message::Send(Verb::Put));
    };
    write(&mut page, "round", 3);
    for _ in 0..100 {
        page.frame_after(100_000);
    }
    assert_eq!(page.player.session.now(), before);
    write(&mut page, "square", 2);
    page.play_to_phase(StepPhase::Done { by_learner: true });
    let value = |page: &Page| {
        let server = page
            .player
            .session
            .world()
            .leader()
            .unwrap()
            .server()
            .unwrap();
        server.store().get(b"shape").map(|pair| pair.value.clone())
    };
    let mine = value(&page);
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Finished));
    assert_eq!(value(&page), mine, "what the learner did stays");
}

#[test]
fn write_form_is_prefilled_from_the_task() {
    let mut page = lesson_page("old-answer");
    let form = |page: &Page| {
        let dom = page.dom();
        let value = |selector: &str| dom.attribute(selector, "value").to_owned();
        let endpoint = value("#through option[selected]");
        let local = dom.has("#local[checked]");
        (value("#key"), value("#value"), endpoint, local)
    };
    let expected = |value: &str| ("name".to_owned(), value.to_owned(), "1".to_owned(), false);
    assert_eq!(form(&page), expected("ann"));
    let change = |page: &mut Page| {
        page.send(request_form::Message::SetValue("eve".to_owned()));
        page.send(request_form::Message::ToggleSerializable);
        page.send(PlayerMessage::SetEndpoint(NodeId(3)));
    };
    change(&mut page);
    page.send(lesson::Message::RestartPuzzle);
    assert_eq!(form(&page), expected("ann"));
    change(&mut page);
    page.send(lesson::Message::SelectLesson("done-unheard".to_owned()));
    page.fetch_files();
    assert_eq!(form(&page), expected("joe"));
    page.send(request_form::Message::SetValue("ev".to_owned()));
    assert_eq!(form(&page), expected("ev"), "what is typed stays");
}

#[test]
fn lesson_resumes_after_a_reload() {
    let mut previous = lesson_page("leader-crashes");
    previous.send(lesson::Message::GoToStep(2));
    previous.send(request_form::Message::Send(Verb::Put));
    previous.advance(300_000);
    let (code, at) = reload::saved_state(&previous);
    let mut page = new_page(5);
    page.tools.lesson.progress = previous.tools.lesson.progress.clone();
    page.tools
        .lesson
        .set_saved_run(crate::ui::pages::decode_saved_run(&code, at.as_ref()));
    page.send(lesson::Message::Open("leader-crashes".to_owned()));
    page.fetch_files();
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Doing));
    assert_eq!(
        page.player.session.position(),
        previous.player.session.position()
    );
    assert_eq!(
        page.player.session.operations().iter().count(),
        previous.player.session.operations().iter().count()
    );
}

/// Watches the film that plays now, and returns how many seconds it takes.
fn time_playback(page: &mut Page) -> f64 {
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
fn every_lesson_plays_to_its_end_without_long_animations() {
    let course = fs::read_to_string("lessons/course.json").unwrap();
    let candidates = course
        .split('"')
        .filter(|name| fs::exists(format!("lessons/{name}/en.md")).unwrap());
    let names: Vec<&str> = candidates.filter(|name| !name.is_empty()).collect();
    let lessons = fs::read_dir("lessons").unwrap();
    let lessons = lessons.filter(|entry| entry.as_ref().unwrap().path().is_dir());
    assert_eq!(names.len(), lessons.count(), "the course has all lessons");
    for name in names {
        let mut page = lesson_page(name);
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
            let watch = |page: &mut Page, max_secs: f64| {
                let seconds = time_playback(page);
                assert!(
                    seconds <= max_secs,
                    "{name}, step {}: {seconds} s",
                    step + 1
                );
            };
            match phase {
                StepPhase::Asking => {
                    let choice = *tries
                        .entry(step)
                        .and_modify(|count| *count += 1)
                        .or_default();
                    page.send(lesson::Message::Answer(choice));
                    if page.tools.lesson.phase() == Some(StepPhase::Playing) {
                        watch(&mut page, 13.0);
                    }
                    page.play_to_phase(StepPhase::Stopped);
                }
                StepPhase::Doing => {
                    page.send(lesson::Message::ShowSolution);
                    time_playback(&mut page);
                    if page.tools.lesson.phase() == Some(StepPhase::Showing) {
                        let max_secs = if page.player.kubernetes.is_some() {
                            21.0
                        } else {
                            15.0
                        };
                        watch(&mut page, max_secs);
                    }
                    page.play_to_phase(StepPhase::Done { by_learner: false });
                }
                StepPhase::GoingOn | StepPhase::Playing => watch(&mut page, 13.0),
                _ => page.send(lesson::Message::Next),
            }
        }
    }
}

#[test]
fn playback_holds_while_the_transition_text_is_read() {
    let mut page = lesson_page("split-network");
    page.send(lesson::Message::Answer(1));
    page.play_to_phase(StepPhase::Stopped);
    page.send(lesson::Message::Next);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::GoingOn));
    let before = page.player.session.now();
    (0..10).for_each(|_| page.frame_after(100_000));
    assert_eq!(page.player.session.now(), before);
}

#[test]
fn early_answer_applies_to_the_previewed_step_and_is_reported_after_it() {
    use crate::ui::pages::HostSnapshot;
    let mut page = lesson_page("leader-crashes");
    page.press_static_button("answer:2", Some(1));
    assert_eq!(page.tools.lesson.is_answer_correct(), Some(false));
    let events = HostSnapshot::default().diff_events(&HostSnapshot::capture(&page));
    let names = events.iter().map(|(name, _)| *name);
    let names: Vec<_> = names
        .filter(|name| ["step", "answer"].contains(name))
        .collect();
    assert_eq!(names, ["step", "answer"]);
}
