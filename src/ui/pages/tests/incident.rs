//! The incident of a real cluster, in the parts that show runs.

use super::*;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::browser::{Piece, Reading};
use crate::ui::pages::Workbench;
use crate::ui::tools::incident;
use crate::view::RoleView;
use crate::view::stage::aria_labels::member_label;
use crate::view::stage::geometry::Point;

const LOGS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/operations/incident/tests/incidents/leader-killed"
);

/// A page with the logs of three members, above a run in which something was done.
fn page_with_incident() -> Page {
    let mut page = page(5);
    page.advance(2_000_000);
    page.send(Control::Switch(Command::Crash, NodeId(2)));
    read(&mut page, &["infra1", "infra2", "infra3"]);
    page
}

/// Reads the logs of these members.
pub(super) fn read(page: &mut Page, members: &[&str]) {
    let reading = Reading::default();
    page.send(incident::Message::Open(reading.clone(), 1));
    let mut tell = |piece| page.send(incident::Message::Piece(reading.clone(), piece));
    for member in members {
        let name = format!("{member}.log.gz");
        let bytes = std::fs::read(format!("{LOGS}/{name}")).unwrap();
        tell(Piece::Begins(name));
        tell(Piece::Bytes(bytes));
        tell(Piece::Ends);
    }
    tell(Piece::All);
}

fn now(page: &Page) -> SimTime {
    page.run.scene().position().time
}

fn clock(page: &Page) -> String {
    page.run.scene().clock(now(page))
}

#[test]
fn logs_are_shown_at_the_worst_moment_and_the_run_waits() {
    let mut page = page_with_incident();
    let run = page.run.session.position();
    assert!(clock(&page).ends_with("20:13:20.502"), "{}", clock(&page));
    assert_eq!(page.run.frame.members.len(), 3);
    assert_eq!(page.tools.timeline.picture.lanes.len(), 3);
    let label = member_label(&page.run.frame.members[0], None);
    assert_eq!(label, "infra1, follower in term 2", "nobody knows its data");
    let sentence = page.run.sentence();
    assert!(sentence.contains("infra3"), "{sentence}");
    // Nothing can be done to it, and what is done is not done to the run either.
    let edits = page.run.session.edits();
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    page.send(Time::Undo);
    page.send(Navigation::Open(ViewId::Write));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.run.selection.commands.is_empty());
    assert_eq!(
        (page.run.member, page.run.notice.clone()),
        (NodeId(3), None)
    );
    assert_eq!(
        (page.run.session.position(), page.run.session.edits()),
        (run, edits)
    );
}

#[test]
fn an_incident_plays_to_its_end_and_is_dragged_stepped_and_zoomed() {
    let mut page = page_with_incident();
    let end = page.run.scene().end().time;
    page.send(Time::Play);
    for _ in 0..200 {
        page.frame_after(500_000);
    }
    assert_eq!((now(&page), page.run.playback.playing), (end, false));
    page.send(Time::Play);
    assert!(page.run.playback.playing && now(&page) < end, "once more");
    page.send(Time::Gesture(Gesture::Size(1_000.0, 80.0)));
    page.send(Time::Gesture(Gesture::Down(1, Point::default())));
    let dragged = now(&page);
    page.frame_after(500_000);
    assert_eq!(now(&page), dragged, "a finger holds the playhead");
    page.send(Time::Gesture(Gesture::Cancel(1)));
    page.send(Time::Zoom(8));
    let window = page.tools.timeline.picture.window;
    assert!(window.span_us < page.run.scene().whole().span_us);
    page.send(Time::Step(StepFilter::Message, true));
    assert!(now(&page) > dragged && !page.run.playback.playing);
    page.send(Time::Faster);
    assert_eq!(page.run.speed_words().0, "2.5×");
}

#[test]
fn messages_over_time_show_the_whole_finding_and_lead_to_their_times() {
    let mut page = page_with_incident();
    page.send(Navigation::Open(ViewId::Sequence));
    page.send(Gesture::Size(1_000.0, 400.0));
    page.send(Time::Live);
    let picture = page.tools.sequence.picture.clone().unwrap();
    let spot = picture.spots.first().expect("votes are in sight").clone();
    page.send(Gesture::Down(1, spot.from));
    page.send(Gesture::Up(1, spot.from));
    let sent = page.tools.sequence.pane.plot().time_at(spot.from.x);
    assert_eq!(now(&page), sent);
}

#[test]
fn members_have_their_names_everywhere_and_the_run_has_its_own_again() {
    let mut page = page_with_incident();
    let before = now(&page);
    page.send(incident::Message::Call(0, "blue".to_owned()));
    let names = |page: &Page| page.run.frame.names.members(&[NodeId(1), NodeId(2)]);
    assert_eq!(names(&page), "blue, infra2");
    assert_eq!(page.run.frame.members[0].name, "blue");
    assert_eq!(now(&page), before);
    page.send(Time::Play);
    page.turn_to(&Workbench);
    assert_eq!(
        (names(&page), page.run.playback.playing),
        ("infra1, infra2".to_owned(), false)
    );
    page.turn_to(&Incident);
    assert_eq!(names(&page), "blue, infra2");
    page.send(incident::Message::PlayHere);
    assert!(page.run.incident.is_none());
    assert_eq!(names(&page), "infra1, infra2");
    page.turn_to(&Incident);
    assert_eq!(
        (names(&page), now(&page)),
        ("blue, infra2".to_owned(), before)
    );
}

#[test]
fn a_look_at_an_incident_changes_nothing_in_the_run() {
    let mut page = page(5);
    page.advance(2_000_000);
    page.send(Control::Switch(Command::Crash, NodeId(2)));
    page.send(Time::Undo);
    page.send(Time::Speed(Speed::FASTEST));
    page.send(Time::Zoom(4));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(5)), false));
    page.send(Navigation::Open(ViewId::Sequence));
    page.send(Navigation::Open(ViewId::Cut));
    let looks = |page: &Page| {
        let run = &page.run;
        let zoom = page.tools.timeline.window(run);
        let chosen = (run.selection.target, page.layout.stage);
        (run.playback.speed, run.status.clone(), zoom, chosen)
    };
    let before = looks(&page);
    read(&mut page, &["infra1"]);
    let (speed, status, _, chosen) = looks(&page);
    assert_eq!((speed, status), (Speed::default(), None));
    assert_eq!(chosen, (CommandTarget::Member(NodeId(1)), ViewId::Stage));
    assert_eq!(page.layout.panel, None, "nobody can cut it");
    assert_eq!(page.playback_of_run().speed, before.0, "that is stored");
    page.send(Time::Slower);
    page.send(Time::Zoom(4));
    let zoom = looks(&page).2;
    page.send(Time::Live);
    page.send(Time::StepChosen(true));
    assert!(page.run.status.is_some(), "there is no next one");
    page.send(Time::Play);
    assert_eq!(page.run.status, None);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    page.turn_to(&Workbench);
    assert_eq!(looks(&page), before);
    page.send(Time::Play);
    page.frame_after(100_000);
    assert!(page.run.frame.members[1].role != RoleView::Crashed);
    page.turn_to(&Incident);
    assert_eq!(page.run.playback.speed, Speed::default().slower());
    assert_eq!(looks(&page).2.span_us, zoom.span_us);
    page.send(incident::Message::PlayHere);
    assert_eq!(page.run.playback.speed, before.0);
    assert!(page.run.status.clone().unwrap().contains("simulated"));
}

#[test]
fn who_returns_from_an_incident_finds_the_same_page_in_the_present_language() {
    let mut page = page(3);
    page.turn_to(&Embedded);
    page.send(Control::Switch(Command::Crash, NodeId(2)));
    page.send(Time::Undo);
    page.send(Time::Gesture(Gesture::Down(1, Point::default())));
    assert!(page.run.playback.held);
    let stop = Some(page.run.session.end());
    page.run.stops_at = stop;
    read(&mut page, &["infra1"]);
    page.send(Time::Start);
    page.send(layout::Message::Speak(Language::Portuguese));
    assert!(page.return_to_run());
    assert_eq!(page.run.stops_at, stop);
    let told = page.run.status.clone();
    page.send(Time::Gesture(Gesture::Move(1, Point::default())));
    assert!(!page.run.playback.held, "the finger has gone up elsewhere");
    page.send(layout::Message::Speak(Language::English));
    assert_eq!((page.kind.name(), told), ("embedded", None));
}

#[test]
fn messages_over_time_show_the_finding_also_when_logs_are_added() {
    let mut page = page(5);
    read(&mut page, &["infra1"]);
    page.send(Navigation::Open(ViewId::Sequence));
    page.send(Gesture::Size(1_000.0, 400.0));
    read(&mut page, &["infra2", "infra3"]);
    let shown = page.tools.sequence.pane.view;
    assert_eq!(Some(shown), page.run.scene().first_view());
    page.send(incident::Message::Call(0, "blue".to_owned()));
    let picture = page.tools.sequence.picture.as_ref().unwrap();
    assert_eq!(picture.lanes[0].name, "blue");
}

#[test]
fn the_keys_of_an_incident_are_those_that_do_something() {
    let mut page = page_with_incident();
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    page.send(layout::Message::Escape);
    assert_eq!(page.focused(), None, "there is no action bar to close");
    page.send(Navigation::Open(ViewId::Help));
    let help = page.drawn().text(".help dl");
    assert!(help.contains("select a member"), "{help}");
    assert!(!help.contains("crash") && !help.contains("planner"));
    assert!(!help.contains("partition") && !help.contains(" cut "));
}

#[test]
fn whoever_returns_hears_whether_another_run_has_taken_the_place_of_theirs() {
    let mut page = page_with_incident();
    page.send(incident::Message::PlayHere);
    page.turn_to(&Incident);
    assert!(!page.return_to_run());
    page.turn_to(&Incident);
    assert!(page.shows_scene());
    page.send(incident::Message::Another);
    assert!(!page.shows_scene(), "keys would act on a hidden run");
    assert!(!page.drawn().has(".incident-world"));
}

#[test]
fn logs_that_are_dropped_on_a_run_are_not_added_to_those_of_before() {
    let mut page = page_with_incident();
    page.turn_to(&Workbench);
    read(&mut page, &["infra1"]);
    let has_log = |page: &Page| page.drawn().text(".remarks");
    assert!(has_log(&page).contains("No log was provided for infra2 and infra3"));
    read(&mut page, &["infra2"]);
    assert!(
        has_log(&page).contains("No log was provided for infra3"),
        "here they are"
    );
}

#[test]
fn whoever_returns_to_an_answer_can_play_while_it_is_open() {
    let mut page = page(3);
    page.turn_to(&Lesson);
    page.send(Navigation::Open(ViewId::Why));
    read(&mut page, &["infra1"]);
    page.return_to_run();
    page.send(Time::Play);
    let before = page.run.session.now();
    page.frame_after(100_000);
    assert!(page.run.session.now() > before);
}

#[test]
fn long_names_lose_what_they_share_where_there_is_little_room() {
    let mut page = page_with_incident();
    for place in 0..3 {
        let name = format!("ip-10-0-1-1{place}.eu-west-1.compute.internal");
        page.send(incident::Message::Call(place, name));
    }
    let members = page.run.frame.members.iter();
    let names: Vec<&str> = members.map(|member| &member.name[..]).collect();
    assert_eq!(names, ["ip-10-0-1-10", "ip-10-0-1-11", "ip-10-0-1-12"]);
    assert!(page.run.sentence().contains("ip-10-0-1-12.eu-west-1"));
}
