//! Tests of taking a lesson (steps, quiz questions, tasks and playback), and helpers for other lesson tests.

use super::*;
use crate::ui::pages::ReportedState;
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::inspector::{self, why};
use crate::ui::tools::lesson;
use quorum_lessons::{StepPhase, UiPart};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;

impl Page {
    /// Answers the page's pending fetches with the lesson files on disk.
    pub(super) fn fetch_files(&mut self) {
        for url in self.take_fetch_urls() {
            let text = fs::read_to_string(&url).map_err(|error| error.to_string());
            self.send(lesson::Message::Loaded(url, text));
        }
    }

    /// Delivers the text of a lesson file, or an error, as the response to a fetch of `url`.
    pub(super) fn respond_to_fetch(&mut self, url: &str, response: Result<&str, &str>) {
        let response = response.map(str::to_owned).map_err(str::to_owned);
        self.send(lesson::Message::Loaded(url.to_owned(), response));
    }

    /// Sends a message to the homework submission form.
    pub(super) fn send_to_form(&mut self, message: lesson::FormMessage) {
        self.send(lesson::Message::Submission(message));
    }

    /// Returns the saved progress of each lesson that has any, as `name:step`.
    pub(super) fn stored_progress(&self) -> String {
        self.stored_list(|it| it.progress.to_string())
    }

    pub(super) fn stored_scores(&self) -> String {
        self.stored_list(|it| it.answers.clone())
    }

    fn stored_list(&self, value: fn(&quorum_lesson_view::LessonWork) -> String) -> String {
        let lessons = self.player.saved_work.export().lessons;
        let entries = lessons
            .iter()
            .map(|(name, work)| format!("{name}:{}", value(work)));
        entries
            .filter(|it| !it.ends_with(':'))
            .collect::<Vec<_>>()
            .join(" ")
    }

    pub(super) fn phase(&self) -> Option<StepPhase> {
        self.tools.lesson.phase()
    }

    /// Plays frames until the lesson step is in `phase`. Panics after 200 s of wall-clock time.
    pub(super) fn play_to_phase(&mut self, phase: StepPhase) {
        for _ in 0..2_000 {
            if self.phase() == Some(phase) {
                return;
            }
            self.elapse(100_000);
            let is_drawn = self.refresh_if_due();
            assert!(is_drawn || self.phase() != Some(phase), "stale frame");
        }
        let (name, current, position) = (self.tools.lesson.name(), self.phase(), self.position());
        panic!("{name:?} never reaches {phase:?}: {current:?} at {position:?}");
    }
}

pub(super) fn lesson_page(name: &str) -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(name.to_owned()));
    page.fetch_files();
    page
}

/// Simulates a browser reload of `previous`, on which the lesson `name` is open.
pub(super) fn reloaded_lesson(previous: &Page, name: &str) -> Page {
    let (code, position) = reload::saved_state(previous);
    let mut page = new_page(5);
    let saved = decode_saved_run(&code, position.as_ref()).unwrap();
    let mut run = StoredRun::from_fields(RunSlot::Lesson, Default::default());
    run.origin = previous.tools.lesson.run_origin();
    page.player.saved_work = previous.player.saved_work.clone();
    page.tools.lesson.start = Some(lesson::LessonStart {
        step: run.origin.as_ref().map(|it| it.step),
        last_lesson_step: None,
        run: Some((saved, run)),
    });
    page.send(lesson::Message::Open(name.to_owned()));
    page.fetch_files();
    page
}

#[test]
fn a_lesson_plays_answers_and_stops_by_itself() {
    let mut page = lesson_page("leader-crashes");
    assert_eq!(page.route.id().name(), "lesson");
    assert_eq!(page.phase(), Some(StepPhase::Reading));
    let highlights = page.player.highlights();
    assert!(highlights.is_reading && highlights.has_member(page.leader_id()));
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(1));
    assert!(page.player.playback.is_playing);
    let fast = page.player.playback.speed;
    page.play_to_phase(StepPhase::Stopped);
    assert!(!page.player.playback.is_playing);
    let slow = page.player.playback.speed;
    assert!(slow.index() < fast.index(), "key moments play slower");
    page.send(Time::TogglePlay);
    page.play_to_phase(StepPhase::Solving);
    assert!(page.tools.lesson.shows_ui_part(UiPart::Write));
}

#[test]
fn embed_panel_offers_a_start_step_only_for_lessons() {
    let has_field = |mut page: Page| {
        page.send(Navigation::OpenView(ViewId::Embed));
        page.dom().has("#embed-step")
    };
    assert!(has_field(lesson_page("leader-crashes")));
    assert!(!has_field(new_page(3)));
}

#[test]
fn step_event_reports_the_number_of_questions_and_tasks() {
    // Two questions and a task, in four steps.
    let page = lesson_page("majority-commit");
    let events = ReportedState::default().diff_events(&ReportedState::capture(&page));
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
        let before = ReportedState::capture(&page);
        page.send(lesson::Message::Answer(choice));
        let events = before.diff_events(&ReportedState::capture(&page));
        let answer = events.iter().find(|(event, _)| *event == "answer");
        assert_eq!(answer.unwrap().1, json!({ "right": right }));
    }
}

#[test]
fn announcement_separates_blocks_and_includes_commands() {
    let mut page = lesson_page("backup-and-restore");
    for (step, expected) in [
        (2, "Restore the snapshot. To get"),
        (2, "no certificates: etcdutl snapshot restore"),
        (3, "Is the key back? The restore"),
        (
            4,
            "three times: hostPath: the directory on the node. mountPath",
        ),
    ] {
        page.send(lesson::Message::GoToStep(step));
        assert_contains(&page.tools.lesson.announcement, expected);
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
    page.refresh_if_due();
    // The solution starts by highlighting the control that it uses.
    assert!(page.player.highlights().has_ui_part(UiPart::Write));
    page.play_to_phase(StepPhase::Done { by_student: false });
    page.send(lesson::Message::Next);
    assert_eq!(page.phase(), Some(StepPhase::Finished));
    let progress = page.stored_progress();
    assert_eq!(progress, "leader-crashes:done");
}

#[test]
fn student_returns_to_the_lesson_after_exploring() {
    let mut page = lesson_page("leader-crashes");
    let branches = page.player.session.branches().count();
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    assert!(page.tools.lesson.is_exploring(&page.player));
    assert!(page.player.highlights().items.is_empty());
    page.send(lesson::Message::ReturnToLesson);
    assert!(!page.tools.lesson.is_exploring(&page.player));
    let after = page.player.session.branches().count();
    assert!(after > branches, "the student's branch is kept");
}

#[test]
fn workbench_keeps_the_run_and_shows_the_lesson_in_the_sidebar() {
    let mut page = lesson_page("leader-crashes");
    let before = page.position();
    page.send(layout::Message::SetLessonOnly(false));
    assert_eq!(page.position(), before);
    assert_eq!(page.layout.sidebar_tab, ViewId::Lesson);
    page.send(layout::Message::SetLessonOnly(true));
    assert_eq!(page.route.id().name(), "lesson");
}

#[test]
fn steps_show_failure_scenarios_then_underline_certain_entries() {
    let text = fs::read_to_string("lessons/when-certain/en.md").unwrap();
    let mut page = new_page(5);
    let text = text.replace("#milestones", "#futures");
    page.send(lesson::Message::FileLoaded(Ok(text)));
    page.send(lesson::Message::GoToStep(3));
    assert!(page.dom().has(".logs") && !page.dom().has("[data-certain=true]"));
    page.send(lesson::Message::GoToStep(4));
    let dom = page.dom();
    assert_eq!(dom.count(".with-futures .future"), 10);
    assert_eq!(dom.text(".futures .all"), "10 of 10");
    let watch =
        why::Message::PlayFailureScenario(page.player.session.now(), vec![NodeId(1), NodeId(2)]);
    page.send(inspector::Message::Why(watch));
    assert!(!page.dom().has(".with-futures"), "the stage is back");
    page.send(lesson::Message::GoToStep(6));
    page.play_rewind();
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
    let is_persist = |text: &&String| text.ends_with("persists the entry");
    assert_eq!(at_risk.iter().filter(is_persist).count(), 2, "{at_risk:?}");
    let safe = dom.texts(".safe li");
    let ends = [
        "persists the entry, making it durable",
        "commits the entry",
        "receives OK",
    ];
    assert_eq!(safe.len(), ends.len());
    for (text, end) in safe.iter().zip(ends) {
        assert!(text.ends_with(end), "{safe:?}");
    }
    page.send(lesson::Message::GoToStep(6));
    let dom = page.dom();
    assert!(!dom.has(".milestones"));
    assert_eq!(dom.texts("[data-certain=true]").last().unwrap(), "6");
}

#[test]
fn summary_of_a_lesson_renders_backticks_as_code() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(lesson::Message::GoToStep(6));
    assert_eq!(page.text(".known code"), "etcdctl");
    assert!(!page.text(".lesson-text").contains('`'));
    assert!(!page.tools.lesson.announcement.contains('`'));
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
        assert!(!dom.has(".client-form"), "{name}");
    }
}

#[test]
fn step_after_a_task_notes_the_return_to_the_scripted_run() {
    let mut page = lesson_page("pods");
    page.send(lesson::Message::GoToStep(4));
    page.send(PlayerMessage::ToggleFault(Command::Restart, NodeId(3)));
    page.play_to_phase(StepPhase::Done { by_student: true });
    page.send(lesson::Message::Next);
    assert_contains(&page.text(".rewind-notice"), "the lesson's own run");
}

#[test]
fn why_panel_opens_beside_the_lesson_and_pauses_playback() {
    const WHY: Navigation = Navigation::ExplainStatusLine;
    let mut page = lesson_page("leader-crashes");
    page.send(WHY);
    assert_eq!(page.route.id().name(), "lesson");
    assert!(page.layout.is_open(ViewId::Why));
    assert!(page.dom().has("[data-testid=why-answer]"));
    let before = page.position();
    page.elapse(500_000);
    assert_eq!(page.position(), before);
    page.send(Navigation::Explain(None));
    assert!(page.dom().has(".questions"), "all queries are listed");
    page.send(Navigation::ToggleView(ViewId::Why));
    page.elapse(500_000);
    assert_ne!(page.position(), before);
    page.send(WHY);
    page.send(lesson::Message::Next);
    assert!(!page.layout.is_open(ViewId::Why));
    page.send(WHY);
    page.send(lesson::Message::Open("keys".to_owned()));
    let url = page.take_fetch_urls().pop().expect("the lesson is fetched");
    let keys = fs::read_to_string("lessons/keys/en.md").unwrap();
    page.respond_to_fetch(&url, Ok(&keys));
    assert!(!page.layout.is_open(ViewId::Why), "the run has changed");
    let before = page.position();
    page.elapse(500_000);
    assert_ne!(page.position(), before);
}

#[test]
fn playback_holds_after_a_scripted_action() {
    let mut page = lesson_page("leader-crashes");
    let leader = page.leader_id();
    page.send(lesson::Message::Next);
    page.send(lesson::Message::Answer(0));
    let before = page.position();
    page.elapse(300_000);
    assert_eq!(page.position(), before, "playback holds after an answer");
    while !page.player.highlights().has_member(leader) {
        page.frame_after(100_000);
    }
    let is_running = |page: &Page| {
        let member = page.player.session.world().member(leader);
        member.unwrap().server().is_some()
    };
    assert!(!is_running(&page) && page.player.playback.is_on_hold());
    let crashed = page.position();
    page.frame_after(1_000_000);
    assert_eq!(page.position(), crashed);
    let mut frames = 0;
    while page.phase() != Some(StepPhase::Stopped) {
        page.frame_after(100_000);
        frames += 1;
    }
    assert!(frames > 20, "the timers expire after {frames} frames");
}

#[test]
fn two_writes_are_concurrent_however_slow_the_student_is() {
    let mut page = lesson_page("two-writers");
    page.send(lesson::Message::GoToStep(2));
    let before = page.player.session.now();
    page.send_request(ClientCommand::Write, "shape", "round", 3);
    for _ in 0..100 {
        page.frame_after(100_000);
    }
    assert_eq!(page.player.session.now(), before);
    page.send_request(ClientCommand::Write, "shape", "square", 2);
    page.play_to_phase(StepPhase::Done { by_student: true });
    let value = |page: &Page| {
        let leader = page.player.session.world().leader().unwrap();
        let server = leader.server().unwrap();
        server.store().get(b"shape").map(|pair| pair.value.clone())
    };
    let written = value(&page);
    page.send(lesson::Message::Next);
    assert_eq!(page.phase(), Some(StepPhase::Finished));
    assert_eq!(value(&page), written, "the student's write is kept");
}

#[test]
fn task_without_a_request_offers_the_latest_key_and_a_new_value() {
    for (setup, key, value) in [("put age 10\n", "age", "11"), ("", "name", "ann")] {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\nelect infra1\n{setup}```\n\
             ## Crash\nCrash infra3.\n```do\nshow write\ngoal infra3 is crashed\nhint Press its power button.\n```\n\
             ```quorum\ncrash infra3\n```\n"
        );
        let mut page = new_page(5);
        page.send(lesson::Message::Open("mine.md".to_owned()));
        page.respond_to_fetch("mine.md", Ok(&text));
        let dom = page.dom();
        assert_eq!(dom.attribute("[name=key]", "value"), key);
        assert_eq!(dom.attribute("[name=value]", "value"), value);
    }
}

#[test]
fn write_form_is_prefilled_from_the_task() {
    let mut page = lesson_page("old-answer");
    let form = |page: &Page| {
        let dom = page.dom();
        let value = |selector: &str| dom.attribute(selector, "value").to_owned();
        let endpoint = value(".client-form option[selected]");
        let has_menu = dom.has(".client-menu");
        (
            value("[name=key]"),
            value("[name=value]"),
            endpoint,
            has_menu,
        )
    };
    let expected = |value: &str| ("name".to_owned(), value.to_owned(), "1".to_owned(), false);
    assert_eq!(form(&page), expected("ann"));
    let change = |page: &mut Page| {
        page.send(Client::SetValue(A, "eve".to_owned()));
        page.send(Client::ToggleMenu(A));
        page.send(PlayerMessage::SetEndpoint(NodeId(3)));
    };
    change(&mut page);
    page.send(lesson::Message::RestartPuzzle);
    assert_eq!(form(&page), expected("ann"));
    change(&mut page);
    page.send(lesson::Message::Open("done-unheard".to_owned()));
    page.fetch_files();
    assert_eq!(form(&page), expected("joe"));
    page.send(Client::SetValue(A, "ev".to_owned()));
    assert_eq!(form(&page), expected("ev"), "typed text is kept");
}

#[test]
fn lesson_resumes_after_a_reload() {
    let mut previous = lesson_page("leader-crashes");
    previous.send(lesson::Message::GoToStep(2));
    previous.send(Client::Send(A, ClientCommand::Write));
    previous.advance(300_000);
    let page = reloaded_lesson(&previous, "leader-crashes");
    assert_eq!(page.phase(), Some(StepPhase::Solving));
    assert_eq!(page.position(), previous.position());
    let operations = |page: &Page| page.player.session.operations().iter().count();
    assert_eq!(operations(&page), operations(&previous));
}

/// Plays until the lesson step's phase changes, and returns the wall-clock seconds that this took.
fn time_playback(page: &mut Page) -> f64 {
    let phase = page.phase();
    for tenths in 0..600 {
        if page.phase() != phase {
            return f64::from(tenths) / 10.0;
        }
        // Frames must be short: playback speeds up between messages, and the page adjusts the speed only once per
        // frame.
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
        while let Some(phase) = page.phase().filter(|phase| *phase != StepPhase::Finished) {
            let step = page.tools.lesson.guide().unwrap().step_index();
            // A 16-second animation bores students. They are more patient with a solution that they asked to see.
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
                    let tried = tries.entry(step).or_default();
                    page.send(lesson::Message::Answer(*tried));
                    *tried += 1;
                    if page.phase() == Some(StepPhase::Playing) {
                        watch(&mut page, 13.0);
                    }
                    page.play_to_phase(StepPhase::Stopped);
                }
                StepPhase::Solving => {
                    page.send(lesson::Message::ShowSolution);
                    time_playback(&mut page);
                    if page.phase() == Some(StepPhase::Demonstrating) {
                        let has_kubernetes = page.player.kubernetes().is_some();
                        watch(&mut page, if has_kubernetes { 21.0 } else { 15.0 });
                    }
                    page.play_to_phase(StepPhase::Done { by_student: false });
                }
                StepPhase::Continuing | StepPhase::Playing => watch(&mut page, 13.0),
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
    assert_eq!(page.phase(), Some(StepPhase::Continuing));
    let before = page.player.session.now();
    (0..10).for_each(|_| page.frame_after(100_000));
    assert_eq!(page.player.session.now(), before);
}

#[test]
fn early_answer_applies_to_the_previewed_step_and_is_reported_after_it() {
    let mut page = lesson_page("leader-crashes");
    page.press_static_button("answer:2", Some(1));
    assert_eq!(page.tools.lesson.is_answer_correct(), Some(false));
    let events = ReportedState::default().diff_events(&ReportedState::capture(&page));
    let mut names: Vec<_> = events.iter().map(|(name, _)| *name).collect();
    names.retain(|name| ["step", "answer"].contains(name));
    assert_eq!(names, ["step", "answer"]);
}
