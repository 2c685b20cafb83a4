//! Tests of viewing an incident (the logs of a real etcd cluster) in the cluster diagram, the timeline and the sequence
//! diagram, and of switching between the incident and the simulation run.

use super::*;
use crate::ui::browser::{AbortHandle, FileEvent};
use crate::ui::pages::WorkbenchRoute;
use crate::ui::tools::incident;
use quorum_sim::SimTime;
use quorum_view::RoleView;
use quorum_view::stage::aria_labels::member_label;
use quorum_view::stage::geometry::Point;

const LOGS_DIR: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/analysis/incident/tests/incidents/leader-killed"
);

/// Returns a page that shows the logs of three members, opened on top of a simulation run with a crashed member.
fn page_with_incident() -> Page {
    let mut page = new_page(5);
    page.advance(2_000_000);
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    load_logs(&mut page, &["infra1", "infra2", "infra3"]);
    page
}

/// Loads the given members' log files from the `leader-killed` fixture, as if the user had dropped them on the page.
pub(super) fn load_logs(page: &mut Page, members: &[&str]) {
    let handle = AbortHandle::default();
    page.send(incident::Message::ReadStarted(handle.clone(), 1));
    let mut send = |event| page.send(incident::Message::ReadProgress(handle.clone(), event));
    for member in members {
        let name = format!("{member}.log.gz");
        let bytes = std::fs::read(format!("{LOGS_DIR}/{name}")).unwrap();
        send(FileEvent::FileStart(name));
        send(FileEvent::Bytes(bytes));
        send(FileEvent::FileEnd);
    }
    send(FileEvent::Finished);
}

fn playhead(page: &Page) -> SimTime {
    page.player.scene().position().time
}

#[test]
fn incident_opens_at_the_worst_moment_and_leaves_the_run_untouched() {
    let mut page = page_with_incident();
    let position = page.position();
    let clock = page.player.scene().format_time(playhead(&page));
    assert!(clock.ends_with("20:13:20.502"), "{clock}");
    assert_eq!(page.player.frame().members.len(), 3);
    assert_eq!(page.tools.timeline.timeline.lanes.len(), 3);
    let label = member_label(&page.player.frame().members[0], None);
    assert_eq!(label, "infra1, follower in term 2", "its data is unknown");
    assert_contains(&page.player.status_line_text(), "infra3");
    // An incident is read-only, and actions on it must not reach the hidden simulation run.
    let edits = page.player.session.edits();
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    page.send(Time::Undo);
    page.send(Navigation::OpenView(ViewId::Write));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.player.selection().commands.is_empty());
    assert_eq!(page.player.selected_member(), NodeId(3));
    assert_eq!(page.player.error, None);
    assert_eq!(page.position(), position);
    assert_eq!(page.player.session.edits(), edits);
}

#[test]
fn an_incident_plays_to_its_end_and_is_dragged_stepped_and_zoomed() {
    let mut page = page_with_incident();
    let end = page.player.scene().end().time;
    page.send(Time::TogglePlay);
    for _ in 0..200 {
        page.frame_after(500_000);
    }
    assert_eq!(playhead(&page), end);
    assert!(!page.player.playback.is_playing);
    page.send(Time::TogglePlay);
    assert!(page.player.playback.is_playing);
    assert!(playhead(&page) < end, "playback restarts");
    page.send(Time::Gesture(Gesture::Resize(1_000.0, 80.0)));
    page.send(Time::Gesture(Gesture::PointerDown(1, Point::default())));
    let dragged = playhead(&page);
    page.frame_after(500_000);
    assert_eq!(playhead(&page), dragged, "dragging holds the playhead");
    page.send(Time::Gesture(Gesture::PointerCancel(1)));
    page.send(Time::ZoomBySteps(8));
    let window = page.tools.timeline.timeline.window;
    assert!(window.span_us < page.player.scene().full_window().span_us);
    page.send(Time::Step(StepFilter::Message, true));
    assert!(playhead(&page) > dragged && !page.player.playback.is_playing);
    page.send(Time::Faster);
    assert_eq!(page.text("[data-testid=speed]"), "2.5×");
}

#[test]
fn sequence_diagram_shows_the_finding_and_seeks_on_click() {
    let mut page = page_with_incident();
    page.send(Navigation::OpenView(ViewId::Sequence));
    page.send(Gesture::Resize(1_000.0, 400.0));
    page.send(Time::SeekToEnd);
    let diagram = page.tools.sequence.diagram.clone().unwrap();
    let spot = diagram
        .hit_targets
        .first()
        .expect("votes are visible")
        .clone();
    page.send(Gesture::PointerDown(1, spot.from));
    page.send(Gesture::PointerUp(1, spot.from));
    let sent = page
        .tools
        .sequence
        .viewport
        .plot_scale()
        .time_at(spot.from.x);
    assert_eq!(playhead(&page), sent);
}

#[test]
fn renaming_a_member_affects_the_incident_but_not_the_run() {
    let mut page = page_with_incident();
    let before = playhead(&page);
    page.send(incident::Message::RenameMember(0, "blue".to_owned()));
    let names = |page: &Page| {
        page.player
            .frame()
            .names
            .comma_separated(&[NodeId(1), NodeId(2)])
    };
    assert_eq!(names(&page), "blue, infra2");
    assert_eq!(page.player.frame().members[0].name, "blue");
    assert_eq!(playhead(&page), before);
    page.send(Time::TogglePlay);
    page.set_route(&WorkbenchRoute);
    assert_eq!(names(&page), "infra1, infra2");
    assert!(!page.player.playback.is_playing);
    page.set_route(&IncidentRoute);
    assert_eq!(names(&page), "blue, infra2");
    page.send(incident::Message::Simulate);
    assert!(page.player.incident.is_none());
    assert_eq!(names(&page), "infra1, infra2");
    page.set_route(&IncidentRoute);
    assert_eq!(names(&page), "blue, infra2");
    assert_eq!(playhead(&page), before);
}

#[test]
fn viewing_an_incident_does_not_change_the_run() {
    let mut page = new_page(5);
    page.advance(2_000_000);
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    page.send(Time::Undo);
    page.send(fixed_speed(Speed::MAX_INDEX));
    page.send(Time::ZoomBySteps(4));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(5)), false));
    page.send(Navigation::OpenView(ViewId::Sequence));
    page.send(Navigation::ChooseSides);
    let ui_state = |page: &Page| {
        let player = &page.player;
        let zoom = page.tools.timeline.window(player);
        let chosen = (player.selection().target, page.layout.stage_view);
        (player.playback.speed, player.status.clone(), zoom, chosen)
    };
    let before = ui_state(&page);
    load_logs(&mut page, &["infra1"]);
    let (speed, status, _, chosen) = ui_state(&page);
    assert_eq!((speed, status), (Speed::default(), None));
    assert_eq!(chosen, (CommandTarget::Member(NodeId(1)), ViewId::Stage));
    assert_eq!(page.layout.overlay, None, "the partition panel closes");
    assert_eq!(
        page.run_encoder().position("").speed_index,
        Some(before.0.index()),
        "the run's speed"
    );
    page.send(Time::Slower);
    page.send(Time::ZoomBySteps(4));
    let zoom = ui_state(&page).2;
    page.send(Time::SeekToEnd);
    page.send(Time::StepWithCurrentFilter(true));
    assert!(page.player.status.is_some(), "there is no next event");
    page.send(Time::TogglePlay);
    assert_eq!(page.player.status, None);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    page.set_route(&WorkbenchRoute);
    assert_eq!(ui_state(&page), before);
    page.send(Time::TogglePlay);
    page.frame_after(100_000);
    assert!(page.player.frame().members[1].role != RoleView::Crashed);
    page.set_route(&IncidentRoute);
    assert_eq!(page.player.playback.speed, Speed::default().slower());
    assert_eq!(ui_state(&page).2.span_us, zoom.span_us);
    page.send(incident::Message::Simulate);
    assert_eq!(page.player.playback.speed, before.0);
    assert!(page.player.status.clone().unwrap().contains("simulated"));
}

#[test]
fn leaving_an_incident_restores_the_route_in_the_current_language() {
    let mut page = new_page(3);
    page.set_route(&EmbedRoute);
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    page.send(Time::Undo);
    page.send(Time::Gesture(Gesture::PointerDown(1, Point::default())));
    assert!(page.player.playback.is_suspended());
    let stop = page.player.session.end();
    page.player.play_to(stop);
    load_logs(&mut page, &["infra1"]);
    page.send(Time::SeekToStart);
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    page.open_location(Location::new(RouteId::Embed));
    page.sync_navigation();
    assert_eq!(page.player.auto_pause_at(), Some(stop));
    let status = page.player.status.clone();
    page.send(Time::Gesture(Gesture::PointerMove(1, Point::default())));
    assert!(!page.player.playback.is_suspended(), "the drag has ended");
    page.send(layout::Message::SetLanguage(Language::English));
    assert_eq!((page.route.id().name(), status), ("embedded", None));
}

#[test]
fn sequence_diagram_shows_the_finding_after_logs_are_added() {
    let mut page = new_page(5);
    load_logs(&mut page, &["infra1"]);
    page.send(Navigation::OpenView(ViewId::Sequence));
    page.send(Gesture::Resize(1_000.0, 400.0));
    load_logs(&mut page, &["infra2", "infra3"]);
    let shown = page.tools.sequence.viewport.time_window;
    assert_eq!(Some(shown), page.player.scene().initial_window());
    page.send(incident::Message::RenameMember(0, "blue".to_owned()));
    let diagram = page.tools.sequence.diagram.as_ref().unwrap();
    assert_eq!(diagram.lanes[0].name, "blue");
}

#[test]
fn incident_help_lists_only_applicable_shortcuts() {
    let mut page = page_with_incident();
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    page.send(layout::Message::Escape);
    assert_eq!(page.focus_selector(), None, "no card to close");
    page.send(Navigation::OpenView(ViewId::Help));
    let help = page.dom().text(".help dl");
    assert!(help.contains("select a member"), "{help}");
    assert!(!help.contains("crash") && !help.contains("planner"));
    assert!(!help.contains("partition") && !help.contains(" cut "));
}

#[test]
fn closed_incident_leaves_nothing_for_keys_to_act_on() {
    let mut page = page_with_incident();
    page.send(incident::Message::Simulate);
    page.set_route(&IncidentRoute);
    assert!(page.shows_run_or_incident());
    page.send(incident::Message::CloseIncident);
    assert!(
        !page.shows_run_or_incident(),
        "keys would act on a hidden run"
    );
    assert!(!page.dom().has(".incident-world"));
}

#[test]
fn logs_dropped_on_a_run_start_a_new_incident() {
    let mut page = page_with_incident();
    page.set_route(&WorkbenchRoute);
    load_logs(&mut page, &["infra1"]);
    let remarks = |page: &Page| page.dom().text(".remarks");
    assert!(remarks(&page).contains("No log is known to be from infra2 and infra3"));
    load_logs(&mut page, &["infra2"]);
    // Logs dropped on an open incident are added to it.
    assert_contains(&remarks(&page), "No log is known to be from infra3");
}

#[test]
fn run_plays_after_returning_to_an_open_explanation() {
    let mut page = super::lesson::lesson_page("keys");
    page.send(Navigation::OpenView(ViewId::Why));
    load_logs(&mut page, &["infra1"]);
    page.open_location(Location::of_lesson("keys"));
    page.sync_navigation();
    page.send(Navigation::Press(Control::PlayOrPause));
    let before = page.player.session.now();
    page.frame_after(100_000);
    assert!(page.player.session.now() > before);
}

#[test]
fn long_member_names_are_shortened_by_their_common_suffix() {
    let mut page = page_with_incident();
    for index in 0..3 {
        let name = format!("ip-10-0-1-1{index}.eu-west-1.compute.internal");
        page.send(incident::Message::RenameMember(index, name));
    }
    let members = page.player.frame().members.iter();
    let names: Vec<&str> = members.map(|member| &member.name[..]).collect();
    assert_eq!(names, ["ip-10-0-1-10", "ip-10-0-1-11", "ip-10-0-1-12"]);
    assert_contains(&page.player.status_line_text(), "ip-10-0-1-12.eu-west-1");
}
