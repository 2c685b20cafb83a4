//! Tests of what a person can ask of the whole page, without a browser.

mod chunks;
mod compare;
mod decision;
mod drawn;
mod faults;
mod given;
mod homework;
mod incident;
mod lesson;
mod lesson_files;
mod majority;
mod member;
mod new_cluster;
mod pace;
mod playground;
mod puzzle;
mod random;
mod shop;
mod shown;
mod site;
mod store;
mod terms;
mod visits;
mod why;

use super::{Embedded, Incident, Lesson, Page, Proofs};
use crate::cluster::{OperationId, WorldOptions};
use crate::raft::NodeId;
use crate::timeline::{Session, StepFilter};
use crate::ui::elements::chart::Gesture;
use crate::ui::layout;
use crate::ui::pace::Schedule;
use crate::ui::run::{Control, Effect, Navigation, Speed, ViewId, ask};
use crate::ui::tools::inspector::keys;
use crate::ui::tools::timeline::Message as Time;
use crate::ui::tools::write::Verb;
use crate::ui::tools::{self, Message, console, inspector, planner, real, settings, stage, write};
use crate::view::cluster_export::ExportTarget;
use crate::view::commands::{Command, CommandTarget};
use crate::view::inspector::why::Topic;
use crate::words::Language;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// A page with a fresh cluster that plays.
fn page(members: usize) -> Page {
    Page::new(Session::new(WorldOptions::with_members(members), 7).unwrap())
}

impl Page {
    fn send(&mut self, message: impl Into<Message>) {
        self.update(message.into());
    }

    /// Advances the run by this much wall-clock time, however long that takes.
    fn pass(&mut self, wall_us: u64) {
        self.pass_until(wall_us, &|| false);
    }

    /// Makes the next frame, after this much wall-clock time.
    fn frame_after(&mut self, wall_us: u64) {
        self.pass(wall_us);
        self.frame();
    }

    /// Advances the run by `us` microseconds, and refreshes the whole page.
    fn advance(&mut self, us: u64) {
        self.run.session.advance(us);
        self.refresh();
    }

    /// Where the focus goes next.
    fn focused(&self) -> Option<&'static str> {
        let mut latest = self.effects.iter().rev();
        latest.find_map(|effect| match effect {
            Effect::Focus(selectors) => Some(*selectors),
            _ => None,
        })
    }

    /// Takes the addresses of the texts that the browser has to load.
    fn wanted(&mut self) -> Vec<String> {
        self.take_effects(|effect| match effect {
            Effect::Load(address, _) => Some(address.clone()),
            _ => None,
        })
    }

    /// Takes the names and texts of the files that the browser has to save.
    fn saved(&mut self) -> Vec<(String, String)> {
        self.take_effects(|effect| match effect {
            Effect::Save(name, text) => Some((name.clone(), text.clone())),
            _ => None,
        })
    }

    fn enter(&mut self, line: &str) {
        self.send(console::Message::Type(line.to_owned()));
        self.send(console::Message::Enter);
    }
}

fn toggle(place: ViewId) -> Navigation {
    Navigation::Toggle(place)
}

#[test]
fn what_a_button_asks_for_comes_to_the_part_that_it_is_for() {
    let heard = Rc::new(RefCell::new(Vec::new()));
    let hears = heard.clone();
    tools::serve(Callback::from(move |message| {
        hears.borrow_mut().push(message);
    }));
    let open = Navigation::Open(ViewId::Log);
    ask().emit(open);
    let close = keys::Message::Open(None);
    ask().emit(close.clone());
    let for_inspector = inspector::Message::Keys(close);
    assert_eq!(*heard.borrow(), [open.into(), for_inspector.into()]);
}

#[test]
fn a_step_back_undoes_a_step_and_an_action() {
    let mut page = page(3);
    for _ in 0..30 {
        page.send(Time::Step(StepFilter::Step, true));
    }
    let (before, shown) = (page.run.session.steps(), page.run.frame.step);
    page.send(write::Message::Send(Verb::Put));
    let answers = |page: &Page| page.tools.write.answers.iter().count();
    assert_eq!(answers(&page), 1);
    page.send(Time::Step(StepFilter::Step, true));
    for _ in 0..2 {
        page.send(Time::Step(StepFilter::Step, false));
    }
    assert_eq!(page.run.session.steps(), before);
    assert_eq!((page.run.frame.step, answers(&page)), (shown, 0));
    page.send(Time::Step(StepFilter::Step, true));
    assert_eq!(answers(&page), 1, "what happened is kept");
}

#[test]
fn another_cluster_keeps_what_was_chosen_for_the_page_and_forgets_the_rest() {
    let mut page = page(5);
    page.send(Time::Speed(12));
    page.send(Time::StepBy(StepFilter::Election));
    page.send(write::Message::Key("colour".to_owned()));
    page.send(Control::TalkTo(NodeId(4)));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(5)), false));
    page.send(Navigation::Open(ViewId::Checks));
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Members("3".to_owned()));
    page.send(settings::Message::Seed("42".to_owned()));
    page.send(settings::Message::Start);
    assert_eq!((page.layout.panel, page.layout.sheet), (None, None));
    assert_eq!(page.focused(), Some(".play"));
    assert_eq!(page.run.session.seed(), 42);
    assert_eq!(page.run.frame.members.len(), 3);
    assert_eq!(page.tools.timeline.picture.lanes.len(), 3);
    assert!(page.run.playback.playing);
    assert_eq!((page.run.member, page.run.through), (NodeId(1), NodeId(1)));
    assert!(!page.tools.stage.bar);

    assert_eq!(page.run.playback.speed, Speed::at(12));
    assert_eq!(page.tools.timeline.step_by, StepFilter::Election);
    assert_eq!(page.tools.write.key, "colour");
    assert_eq!(page.layout.inspector, ViewId::Checks);
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut page = page(5);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    page.send(toggle(ViewId::Help));
    page.send(layout::Message::Escape);
    assert_eq!(page.layout.panel, None);
    assert_eq!(page.focused(), Some("#help"));
    assert!(page.tools.stage.bar);
    page.send(layout::Message::Escape);
    assert!(!page.tools.stage.bar);
}

#[test]
fn the_sidebar_opens_at_the_page_that_is_asked_for_and_closes() {
    let mut page = page(3);
    page.send(toggle(ViewId::Scenarios));
    page.send(toggle(ViewId::Planner));
    assert!(page.layout.is_open(ViewId::Planner));
    page.send(toggle(ViewId::Planner));
    assert!(!page.layout.sidebar_open);
    assert_eq!(page.focused(), Some("#open-left, #open-left-sheet"));
    page.send(layout::Message::ToggleSidebar);
    assert!(page.layout.is_open(ViewId::Planner), "as it was");
}

#[test]
fn a_sidebar_that_stands_beside_the_stage_stays_when_something_else_is_escaped_from() {
    let mut page = page(3);
    page.send(toggle(ViewId::Scenarios));
    page.layout.sidebar_stays = true;
    page.send(layout::Message::Escape);
    assert!(page.layout.sidebar_open);
    page.layout.sidebar_stays = false;
    page.send(layout::Message::Escape);
    assert!(!page.layout.sidebar_open);
}

#[test]
fn a_split_is_tried_beside_the_planner() {
    let mut page = page(3);
    page.send(toggle(ViewId::Planner));
    page.send(planner::Message::Try(vec![3, 3]));
    assert_eq!(page.run.frame.groups.len(), 2);
    assert!(page.run.playback.playing && page.layout.is_open(ViewId::Planner));
}

#[test]
fn the_files_for_real_follow_what_is_done() {
    let mut page = page(3);
    page.send(toggle(ViewId::Real));
    page.send(real::Message::Form(ExportTarget::Compose));
    page.send(real::Message::File("commands.sh".to_owned()));
    let crashes = |page: &mut Page| {
        page.send(real::Message::Save);
        let (_, text) = page.saved().pop().unwrap();
        text.contains("docker compose kill infra2")
    };
    assert!(!crashes(&mut page));
    page.send(Control::Switch(Command::Crash, NodeId(2)));
    page.frame_after(1_000_000);
    assert!(crashes(&mut page));
    page.send(Time::Undo);
    assert!(!crashes(&mut page));
}

#[test]
fn the_console_answers_at_once_in_a_run_that_stands() {
    let mut page = page(3);
    page.send(Time::Play);
    let steps = page.run.session.steps();
    page.enter("echo joe");
    let shown = &page.tools.console.screen.shown;
    assert_eq!(shown.last().unwrap().text, "joe\n");
    page.send(console::Message::Clear);
    assert!(page.tools.console.screen.shown.is_empty());
    assert_eq!(page.run.session.steps(), steps);
}

#[test]
fn evidence_and_questions_open_their_pages_of_the_inspector() {
    let mut page = page(3);
    page.advance(1_000_000);
    page.send(write::Message::Send(Verb::Put));
    page.advance(500_000);
    page.send(Navigation::Open(ViewId::Checks));
    page.send(Navigation::Operation(OperationId(1)));
    assert!(page.layout.is_open(ViewId::Operations));
    page.send(Navigation::Why(Some(Topic::Operation(OperationId(1)))));
    assert!(page.layout.is_open(ViewId::Why));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.layout.is_open(ViewId::Selected));
}

#[test]
fn the_keys_stay_in_sight_when_another_member_is_selected() {
    let mut page = page(3);
    page.advance(1_000_000);
    page.send(write::Message::Send(Verb::Put));
    page.advance(500_000);
    page.send(Navigation::Open(ViewId::Keys));
    assert_eq!(page.tools.inspector.keys(), 1);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.layout.is_open(ViewId::Keys));
    page.send(Navigation::Select(CommandTarget::Network, false));
    assert!(page.layout.is_open(ViewId::Selected));
    assert_eq!(page.tools.inspector.keys(), 0, "they cost nothing any more");
}

#[test]
fn messages_over_time_cost_nothing_while_they_are_not_shown() {
    let mut page = page(3);
    page.send(toggle(ViewId::Sequence));
    page.send(Gesture::Size(900.0, 400.0));
    page.advance(1_000_000);
    let before = page.tools.sequence.picture.clone();
    page.advance(1_000_000);
    assert!(before.is_some() && page.tools.sequence.picture != before);

    page.send(toggle(ViewId::Sequence));
    let before = page.tools.sequence.picture.clone();
    page.advance(1_000_000);
    assert!(page.tools.sequence.picture == before);
    page.send(toggle(ViewId::Sequence));
    assert!(page.tools.sequence.picture != before);
}

#[test]
fn frames_come_as_often_as_the_stage_needs_them_whatever_else_is_opened() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    for place in [
        ViewId::Sequence,
        ViewId::Planner,
        ViewId::Planner,
        ViewId::Help,
    ] {
        page.send(toggle(place));
        assert!(page.schedule.is_sequence, "{place:?}");
    }
    page.send(toggle(ViewId::Sequence));
    assert!(!page.schedule.is_sequence);
}

#[test]
fn all_of_the_page_speaks_the_chosen_language() {
    let mut page = page(3);
    page.send(Time::Play);
    let english = page.run.side_frame.sentence.clone();
    page.send(layout::Message::Speak(Language::Portuguese));
    assert_ne!(*page.run.side_frame.sentence, *english);
    page.send(layout::Message::Speak(Language::English));
    assert_eq!(*page.run.side_frame.sentence, *english);
}

#[test]
fn the_whole_page_is_drawn_without_a_browser() {
    let mut page = page(5);
    page.advance(2_000_000);
    let drawn = page.drawn();
    let leader = page.run.frame.vitals.leader;
    assert!(leader.is_some());
    assert_eq!(
        drawn
            .roles()
            .iter()
            .filter(|role| **role == "leader")
            .count(),
        1
    );
    assert_eq!(drawn.all(".logrow[data-member]").len(), 5);
    assert_eq!(drawn.buttons("Put").len(), 1);
}
