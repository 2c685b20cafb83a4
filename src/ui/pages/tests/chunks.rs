//! Pages while the other chunks of the program are still loading.

use super::incident::read;
use super::lesson::learning;
use super::*;
use crate::lessons::StepPhase;
use crate::ui::browser::Call;
use crate::ui::run::Chunk;
use crate::ui::tools::{lesson, share};
use crate::words::language;

/// A lesson as it begins in a browser: with the first chunk and the lesson chunk.
fn early(name: &str) -> Page {
    Chunk::forget_all();
    futures::executor::block_on(Chunk::Lesson.load());
    learning(name)
}

/// An embedded cluster with a leader, and with only the first chunk.
fn core_only() -> Page {
    Chunk::forget_all();
    let mut page = page(3);
    page.is_embedded = true;
    page.turn_to(&Embedded);
    page.advance(3_000_000);
    page
}

impl Page {
    fn gets(&mut self, chunk: Chunk) {
        futures::executor::block_on(chunk.load());
        self.arrive(chunk);
    }

    fn host_calls(&mut self, method: &str, argument: &str) {
        self.call(Call {
            id: 0.0,
            method: method.to_owned(),
            argument: argument.to_owned(),
        });
    }

    /// Answers the calls that can be answered, and returns the error of each, if any.
    fn call_errors(&mut self) -> Vec<Option<String>> {
        self.answer_calls();
        self.take_effects(|effect| match effect {
            Effect::Answer(_, answer) => Some(answer.clone().err()),
            _ => None,
        })
    }

    fn note(&self) -> Vec<String> {
        self.drawn().texts(".chunk-note > *")
    }
}

const LOADING: [&str; 2] = ["Loading…", "Cancel"];

#[test]
fn a_lesson_is_the_same_without_the_other_chunks() {
    let take = |mut page: Page| {
        page.send(lesson::Message::Next);
        page.send(lesson::Message::Answer(1));
        page.watch(StepPhase::Stopped);
        page.send(Time::Play);
        page.watch(StepPhase::Doing);
        page.send(Navigation::Select(CommandTarget::Member(NodeId(1)), false));
        page.send(Control::Switch(Command::Crash, NodeId(1)));
        page.send(toggle(ViewId::Cut));
        assert!(page.drawn().has(".cut-panel") && page.drawn().has(".write form"));
        (
            page.run.session.trace_hash(),
            page.text(".page"),
            page.note(),
        )
    };
    let whole = take(learning("leader-crashes"));
    assert_eq!(take(early("leader-crashes")), whole);
}

#[test]
fn the_workbench_comes_unasked_and_the_rest_does_not() {
    let mut page = early("leader-crashes");
    for chunk in [Chunk::Workbench, Chunk::Console] {
        assert_eq!(page.wanted_chunks(), [chunk], "one after the other");
        assert!(page.note().is_empty(), "nobody waits");
        page.gets(chunk);
    }
    assert_eq!(page.wanted_chunks(), []);
}

#[test]
fn an_embedded_cluster_loads_only_what_it_shows() {
    Chunk::forget_all();
    let mut page = page(3);
    page.turn_to(&Embedded);
    assert_eq!(page.wanted_chunks(), []);
    page.layout.show = vec![ViewId::Log, ViewId::Console];
    assert_eq!(page.wanted_chunks(), [Chunk::Console]);
    page.layout.show = vec![ViewId::Branches];
    assert_eq!(page.wanted_chunks(), [Chunk::Workbench]);
}

#[test]
fn a_message_for_a_tool_waits_for_the_chunk_of_that_tool() {
    let mut page = early("leader-crashes");
    page.send(tools::console::Message::Type("etcdctl".into()));
    page.send(tools::planner::Message::Members(7));
    assert_eq!(page.wanted_chunks(), [Chunk::Console, Chunk::Workbench]);
    Chunk::TOOLS.iter().for_each(|chunk| page.gets(*chunk));
    assert_eq!(page.tools.console.line, "etcdctl");
    assert_ne!(*page.tools.planner, Default::default());
}

#[test]
fn a_button_that_is_pressed_too_early_acts_once_when_its_chunk_is_there() {
    let mut page = early("leader-crashes");
    page.send(Navigation::Why(None));
    page.send(toggle(ViewId::Share));
    page.send(toggle(ViewId::Share));
    assert_eq!(page.note(), LOADING);
    assert!(!page.layout.is_open(ViewId::Share));
    page.send(lesson::Message::Next);
    assert_eq!(
        page.tools.lesson.phase(),
        Some(StepPhase::Asking),
        "it goes on"
    );
    page.gets(Chunk::Workbench);
    assert!(page.drawn().has("#share-link"));
    assert!(!page.layout.is_open(ViewId::Why), "the latest wish counts");
    assert!(page.note().is_empty());
}

#[test]
fn what_a_tool_asks_for_waits_as_a_button_does() {
    let mut page = early("leader-crashes");
    page.run.ask(Navigation::Why(None));
    page.carry_out();
    assert_eq!(page.note(), LOADING);
    page.gets(Chunk::Workbench);
    assert!(page.drawn().has("#lesson-why .why"));
}

#[test]
fn the_lesson_stays_until_the_whole_workbench_is_there() {
    let wishes: [Message; 2] = [
        layout::Message::ShowLesson(false).into(),
        Navigation::Open(ViewId::Sequence).into(),
    ];
    for wish in wishes {
        let mut page = early("leader-crashes");
        page.send(wish);
        assert_eq!(page.wanted_chunks(), [Chunk::Workbench, Chunk::Console]);
        page.gets(Chunk::Workbench);
        assert_eq!(page.kind.name(), "lesson");
        page.gets(Chunk::Console);
        assert!(page.drawn().has("#new-cluster"));
    }
}

#[test]
fn a_wish_can_be_taken_back() {
    let mut page = early("leader-crashes");
    page.send(toggle(ViewId::Share));
    page.send(layout::Message::Escape);
    assert!(page.note().is_empty());
    page.gets(Chunk::Workbench);
    assert!(!page.layout.is_open(ViewId::Share));
}

#[test]
fn a_chunk_that_has_failed_is_tried_again_only_when_somebody_asks() {
    let mut page = early("leader-crashes");
    page.arrive(Chunk::Workbench);
    page.arrive(Chunk::Console);
    assert_eq!((page.wanted_chunks(), page.note()), (vec![], vec![]));
    page.send(toggle(ViewId::Share));
    assert_eq!(page.wanted_chunks(), [Chunk::Workbench]);
    page.arrive(Chunk::Workbench);
    let note = page.note();
    assert!(note[0].contains("Could not load"), "{note:?}");
    assert_eq!(
        note[1..],
        ["Try again", "Reload and keep this run", "Cancel"]
    );
    assert!(!page.wanted_chunks().contains(&Chunk::Workbench));
    page.send(layout::Message::TryAgain);
    assert_eq!(page.wanted_chunks(), [Chunk::Workbench]);
    assert_eq!(page.note(), LOADING);
    page.gets(Chunk::Workbench);
    assert!(page.layout.is_open(ViewId::Share));
}

#[test]
fn what_a_step_shows_comes_first_and_has_its_place_meanwhile() {
    let cases = [
        ("talk-to-etcd", Chunk::Console, "#console-line"),
        ("when-certain", Chunk::Workbench, ".milestones"),
    ];
    for (name, chunk, selector) in cases {
        let mut page = early(name);
        let waits = (0..6).any(|step| {
            page.send(lesson::Message::Step(step));
            page.drawn().has(".chunk-place")
        });
        assert!(waits, "{name}");
        assert_eq!(page.wanted_chunks(), [chunk]);
        page.gets(chunk);
        let drawn = page.drawn();
        assert!(drawn.has(selector) && !drawn.has(".chunk-place"), "{name}");
    }
}

#[test]
fn logs_that_are_dropped_early_are_read_whole() {
    let members = ["infra1", "infra2", "infra3"];
    let mut whole = learning("leader-crashes");
    read(&mut whole, &members);
    let expected = whole.text(".page");

    let mut page = early("leader-crashes");
    read(&mut page, &members);
    assert_eq!((page.kind.name(), page.note().len()), ("lesson", 2));
    Chunk::LOGS.iter().rev().for_each(|chunk| page.gets(*chunk));
    assert_eq!(page.text(".page"), expected);
}

#[test]
fn another_language_is_spoken_when_its_texts_are_there() {
    let mut page = early("leader-crashes");
    page.send(layout::Message::Speak(Language::Portuguese));
    assert_eq!(language(), Language::English);
    assert_eq!(page.wanted_chunks(), [Chunk::Translations]);
    page.gets(Chunk::Translations);
    assert_eq!(page.text("#lesson-back"), "Voltar");
}

#[test]
fn a_run_that_is_opened_early_is_shown_when_the_workbench_is_there() {
    let link = page(3).run.link().unwrap();
    let mut page = early("leader-crashes");
    page.send(share::Message::Open(link));
    assert_eq!(page.note(), LOADING[..1], "nothing is there to go back to");
    Chunk::TOOLS.iter().for_each(|chunk| page.gets(*chunk));
    assert_eq!(page.run.frame.members.len(), 3);
    assert!(page.drawn().has("#new-cluster") && page.note().is_empty());
}

#[test]
fn a_cluster_plays_prints_and_changes_language_without_the_lesson_chunk() {
    let mut page = core_only();
    page.layout.show = vec![ViewId::Log, ViewId::Write];
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    page.frame_after(100_000);
    page.print(true);
    assert!(page.drawn().has(".member[data-role=crashed]") && page.drawn().has(".logrow"));
    assert!(!page.drawn().has(".printed"), "it is printed as it is");
    page.send(layout::Message::Speak(Language::Portuguese));
    page.gets(Chunk::Translations);
    assert_eq!(language(), Language::Portuguese);
    assert!(page.title().is_some());
    assert_eq!((page.wanted_chunks(), page.note()), (vec![], vec![]));
}

#[test]
fn a_dropped_lesson_or_script_waits_for_the_lesson_chunk() {
    let script = "start 2 members\n# They elect a leader.\nwait until leader\n";
    let text = std::fs::read_to_string("lessons/leader-crashes/en.md").unwrap();
    let files: [Message; 2] = [
        share::Message::File(Ok(script.to_owned())).into(),
        lesson::Message::File(Ok(text)).into(),
    ];
    for file in files {
        let mut page = core_only();
        page.send(file);
        assert_eq!(page.note(), LOADING);
        assert_eq!(page.wanted_chunks(), [Chunk::Lesson]);
        page.gets(Chunk::Lesson);
        assert!(page.drawn().has("#lesson-next") && page.note().is_empty());
    }
}

#[test]
fn a_saved_run_opens_without_the_lesson_chunk() {
    let link = page(5).run.link().unwrap();
    let mut page = core_only();
    page.send(share::Message::File(Ok(link.clone())));
    assert_eq!(page.run.frame.members.len(), 5);
    page.host_calls("load", &link);
    assert_eq!(page.call_errors(), [None]);
    assert_eq!(page.wanted_chunks(), []);
}

#[test]
fn act_and_later_calls_wait_for_the_lesson_chunk() {
    let mut page = core_only();
    page.host_calls("act", "crash leader");
    page.host_calls("seek", "soon");
    assert_eq!(page.call_errors(), []);
    assert_eq!(page.wanted_chunks(), [Chunk::Lesson]);
    page.gets(Chunk::Lesson);
    assert!(matches!(page.call_errors()[..], [None, Some(_)]));
    assert!(page.drawn().has(".member[data-role=crashed]"));
}

#[test]
fn load_is_answered_after_the_lesson_chunk_and_the_lesson_have_arrived() {
    let mut page = core_only();
    page.host_calls("load", "leader-crashes");
    assert_eq!(page.wanted_chunks(), [Chunk::Lesson]);
    page.gets(Chunk::Lesson);
    assert_eq!(page.call_errors(), []);
    page.load();
    assert_eq!(page.call_errors(), [None]);
    assert!(page.drawn().has("#lesson-next"));
}

#[test]
fn a_call_fails_when_its_chunk_fails_and_the_next_call_retries() {
    let mut page = core_only();
    page.host_calls("act", "crash leader");
    page.host_calls("pause", "");
    page.arrive(Chunk::Lesson);
    let errors = page.call_errors();
    assert!(matches!(&errors[..], [Some(why), None] if why.contains("Could not load")));
    assert_eq!(page.wanted_chunks(), []);
    page.host_calls("act", "crash leader");
    assert_eq!(page.wanted_chunks(), [Chunk::Lesson]);
    page.gets(Chunk::Lesson);
    assert_eq!(page.call_errors(), [None]);
}

#[test]
#[should_panic(expected = "workbench::draw was called before its chunk was loaded")]
fn call_into_a_missing_chunk_panics() {
    _ = crate::ui::pages::chunks::workbench::draw(&core_only());
}
