//! Tests of the timeline's message handling, without a browser.

use super::layout::VerticalLayout;
use super::{Message, State};
use crate::ui::components::chart::Gesture;
use crate::ui::player::{Effect, Navigation, Player, Speed, Tool, ViewId, WhyQuery};
use quorum_cluster::{Action, ClientId, Links, OperationId, Workload, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{Session, StepFilter};
use quorum_view::inspector::why::Topic;
use quorum_view::stage::geometry::Point;
use quorum_view::timeline::Window;

struct Fixture {
    player: Player,
    state: State,
}

impl Fixture {
    /// Returns a five-member cluster that is paused after four seconds, with a timeline 1000 pixels wide.
    fn new() -> Fixture {
        let session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        let mut page = Fixture {
            player: Player::new(session),
            state: State::default(),
        };
        page.player.session.advance(4_000_000);
        page.player.playback.is_playing = false;
        page.gesture(Gesture::Resize(1000.0, 80.0));
        page
    }

    fn refresh(&mut self) {
        self.player.refresh(0);
        self.player.sync_side_panels();
        self.state.refresh_chart(&self.player);
    }

    fn send(&mut self, message: Message) {
        self.state.update(message, &mut self.player);
        self.refresh();
    }

    fn apply_action(&mut self, action: Action) {
        assert!(self.player.try_action(action, ViewId::Stage));
        self.refresh();
    }

    fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        self.apply_action(Action::Crash { member });
    }

    fn is_running(&self, member: u64) -> bool {
        let member = self.player.session.world().member(NodeId(member));
        member.unwrap().server().is_some()
    }

    fn window(&self) -> Window {
        self.state.window(&self.player)
    }

    fn gesture(&mut self, gesture: Gesture) {
        self.send(Message::Gesture(gesture));
    }

    fn now(&self) -> SimTime {
        self.player.session.now()
    }

    fn status(&self) -> &str {
        self.player.status.as_deref().unwrap_or_default()
    }
}

fn point_at(x: u32) -> Point {
    Point::new(x.into(), 40.0)
}

#[test]
fn dragging_moves_the_playhead_and_suspends_playback() {
    let mut page = Fixture::new();
    page.send(Message::TogglePlay);
    page.gesture(Gesture::PointerDown(1, point_at(300)));
    let window = page.window();
    assert!(page.now().0.abs_diff(window.time_at(300, 1000).0) < window.span_us / 100);
    page.player.advance(50_000);
    let held = page.now();
    page.gesture(Gesture::PointerMove(1, point_at(500)));
    assert_eq!(page.now(), window.time_at(500, 1000));
    assert_ne!(page.now(), held);
    page.player.advance(50_000);
    assert_eq!(page.now(), window.time_at(500, 1000));
    page.gesture(Gesture::PointerCancel(1));
    page.player.advance(50_000);
    assert!(page.now() > window.time_at(500, 1000), "playback resumes");
}

#[test]
fn click_on_a_tick_seeks_to_its_step() {
    let mut page = Fixture::new();
    let election = page.player.session.summary().markers()[0].at;
    let x = page.window().x_at(election.time, 1000);
    page.gesture(Gesture::PointerDown(1, point_at(x + 2)));
    page.gesture(Gesture::PointerCancel(1));
    assert_eq!(page.player.session.steps(), election.step);
    let (_, text) = page.state.tooltip.clone().unwrap();
    assert!(text.contains("leader"), "{text}");
}

#[test]
fn tooltip_shows_on_hover_and_hides_on_leave() {
    let mut page = Fixture::new();
    page.gesture(Gesture::PointerMove(1, point_at(900)));
    let under = page.window().time_at(900, 1000).to_string();
    assert_eq!(page.state.tooltip, Some((900, under)));
    page.gesture(Gesture::PointerLeave);
    assert_eq!(page.state.tooltip, None);
}

#[test]
fn two_fingers_zoom_and_do_not_seek() {
    let mut page = Fixture::new();
    let full = page.window();
    page.gesture(Gesture::PointerDown(1, point_at(400)));
    let now = page.now();
    page.gesture(Gesture::PointerDown(2, point_at(500)));
    page.gesture(Gesture::PointerMove(2, point_at(700)));
    assert_eq!(page.now(), now);
    assert!(page.window().span_us < full.span_us / 2);
    page.gesture(Gesture::PointerCancel(2));
    page.gesture(Gesture::PointerMove(1, point_at(100)));
    assert_eq!(page.now(), now, "the remaining finger does not seek");
    page.gesture(Gesture::PointerCancel(1));
    page.send(Message::ZoomBySteps(-99));
    assert_eq!(page.window(), full);
}

#[test]
fn the_wheel_zooms_around_the_pointer_and_pans() {
    let mut page = Fixture::new();
    let full = page.window();
    let under = full.time_at(800, 1000);
    let wheel = |dx, dy| Message::Gesture(Gesture::Wheel(point_at(800), dx, dy));
    for _ in 0..5 {
        page.send(wheel(0.0, -100.0));
    }
    let near = page.window();
    assert!(near.span_us < full.span_us / 2);
    assert!(near.x_at(under, 1000).abs_diff(800) <= 2);
    page.send(wheel(-200.0, 0.0));
    assert!(page.window().from < near.from);
    assert_eq!(page.window().span_us, near.span_us);
}

#[test]
fn the_window_follows_the_playhead() {
    let mut page = Fixture::new();
    page.send(Message::ZoomBySteps(8));
    page.send(Message::SeekToStart);
    assert_eq!(page.window().from, SimTime::ZERO);
    page.send(Message::SeekToEnd);
    assert!(page.window().to() >= page.now());
    assert!(page.player.session.is_live());
}

#[test]
fn paging_seeks_by_a_tenth_of_the_window() {
    let mut page = Fixture::new();
    let (now, tenth) = (page.now(), page.window().span_us / 10);
    page.send(Message::SeekByTenthOfWindow(false));
    assert_eq!(now.since(page.now()), tenth);
    page.send(Message::SeekByTenthOfWindow(true));
    assert_eq!(page.now(), now);
}

#[test]
fn each_step_filter_steps_forward_and_back() {
    let mut page = Fixture::new();
    for filter in [
        StepFilter::Message,
        StepFilter::Election,
        StepFilter::Commit,
    ] {
        page.send(Message::SeekToStart);
        page.send(Message::SetStepFilter(Some(filter)));
        page.send(Message::StepWithCurrentFilter(true));
        let first = page.player.session.steps();
        assert!(first > 0);
        page.send(Message::Step(StepFilter::Step, true));
        page.send(Message::Step(filter, false));
        assert_eq!(page.player.session.steps(), first);
    }
    page.send(Message::Step(StepFilter::Violation, false));
    assert!(!page.status().is_empty(), "reports that no step matches");
}

#[test]
fn faster_and_slower_change_the_speed_by_one_step() {
    let mut page = Fixture::new();
    page.player.playback.set_speed(Speed::from_index(3));
    page.send(Message::Faster);
    assert_eq!(page.player.playback.speed, Speed::from_index(4));
    page.send(Message::Slower);
    page.send(Message::Slower);
    assert_eq!(page.player.playback.speed, Speed::from_index(2));
}

#[test]
fn playing_after_undo_forks_without_the_action() {
    let mut page = Fixture::new();
    page.crash(2);
    page.apply_action(Action::Request {
        client: ClientId(0),
        member: NodeId(1),
        request: Request::put("name", "joe"),
    });
    page.player.playback.is_playing = true;
    page.send(Message::Undo);
    assert!(!page.player.playback.is_playing);
    assert!(page.player.session.operations().is_empty());
    page.send(Message::Undo);
    let status = page.status();
    assert!(status.contains("infra2 crashed"), "{status}");
    assert!(page.is_running(2));
    page.send(Message::Undo);
    assert!(!page.status().is_empty(), "there is nothing more to undo");
    page.send(Message::TogglePlay);
    for _ in 0..20 {
        page.player.advance(50_000);
    }
    assert!(page.is_running(2), "the crash is not replayed");
    assert_eq!(page.player.session.branches().count(), 2, "undo forks");
}

#[test]
fn redo_restores_the_undone_action() {
    let mut page = Fixture::new();
    page.crash(2);
    page.send(Message::Undo);
    page.send(Message::Redo);
    assert!(page.status().contains("infra2 crashed"));
    assert!(!page.is_running(2));
    page.send(Message::Step(StepFilter::Step, true));
    assert_eq!(page.player.session.branches().count(), 1);
    page.send(Message::Redo);
    assert!(!page.status().is_empty(), "there is nothing more to redo");
}

#[test]
fn action_in_the_past_creates_and_reports_a_branch() {
    let mut page = Fixture::new();
    page.gesture(Gesture::PointerDown(1, point_at(400)));
    page.gesture(Gesture::PointerCancel(1));
    page.crash(1);
    assert!(page.status().contains("branch 2") && page.status().contains("main"));
    assert_eq!(page.state.timeline.branches.len(), 2);
}

#[test]
fn timeline_updates_when_a_branch_is_renamed_or_deleted() {
    let mut page = Fixture::new();
    let end = page.player.session.end();
    page.send(Message::SeekToStart);
    page.crash(1);
    let [main, other] = &page.state.timeline.branches[..] else {
        panic!("expected two branches");
    };
    let (main, other) = (main.id, other.id);
    let session = &mut page.player.session;
    session.rename_branch(other, "without infra1").unwrap();
    page.refresh();
    assert_eq!(page.state.timeline.branches[1].name, "without infra1");

    page.send(Message::SwitchBranch(main));
    assert_eq!(page.player.session.end(), end);
    page.player.session.delete_branch(other).unwrap();
    page.refresh();
    assert!(page.state.timeline.branches.is_empty());
}

#[test]
fn new_run_resets_the_zoom_but_keeps_the_step_filter() {
    let mut page = Fixture::new();
    page.send(Message::ZoomBySteps(4));
    page.send(Message::SetStepFilter(Some(StepFilter::Election)));
    page.player = Player::new(Session::new(WorldOptions::with_members(3), 4).unwrap());
    page.state.reset();
    page.refresh();
    assert_eq!(page.state.timeline.lanes.len(), 3);
    assert_eq!(page.window().from, SimTime::ZERO);
    assert_eq!(page.state.step_filter, Some(StepFilter::Election));
}

/// Runs a client workload of twenty requests per second for three seconds.
fn run_workload(page: &mut Fixture) {
    let load = Some(Workload {
        per_second: 20,
        ..Workload::default()
    });
    let client = ClientId(1);
    page.apply_action(Action::SetLoad { client, load });
    page.player.session.advance(3_000_000);
    page.refresh();
}

/// Returns the centre of the timeline's first request mark, and the id of its request.
fn first_mark(page: &Fixture) -> (Point, OperationId) {
    let timeline = &page.state.timeline;
    let mark = timeline.requests[0];
    let y = VerticalLayout::new(page.state.height, timeline).latency_to_y(mark.latency_bucket);
    let id = timeline.request_for_mark(page.player.session.summary(), mark);
    (Point::new(mark.x.into(), y.into()), id.unwrap())
}

#[test]
fn click_on_a_request_mark_selects_it_without_seeking() {
    for height in [66.0, 166.0] {
        let mut page = Fixture::new();
        run_workload(&mut page);
        page.gesture(Gesture::Resize(1000.0, height));
        let ((mark, id), now) = (first_mark(&page), page.now());
        page.gesture(Gesture::PointerMove(1, mark));
        let (_, text) = page.state.tooltip.clone().unwrap();
        assert!(text.starts_with("client B: "), "{text}");
        assert_eq!(page.state.hovered_request, Some(id));
        page.player.status = Some("about another request".to_owned());
        page.gesture(Gesture::PointerDown(1, mark));
        page.gesture(Gesture::PointerUp(1, mark));
        assert_eq!(page.player.status, None);
        let effect = page.player.take_effects().pop();
        let Some(Effect::Navigate(Navigation::Explain(selected))) = effect else {
            panic!("expected a Why? explanation");
        };
        assert_eq!(selected, Some(Topic::Operation(id)));
        assert_eq!(page.now(), now);
        let lanes = Point::new(mark.x, height - 2.0);
        page.gesture(Gesture::PointerMove(1, lanes));
        assert_eq!(page.state.hovered_request, None);
        page.gesture(Gesture::PointerDown(1, lanes));
        page.gesture(Gesture::PointerUp(1, lanes));
        assert!(page.player.take_effects().is_empty());
        assert!(page.now() < now, "a click on the lanes seeks");
    }
}

#[test]
fn click_on_a_future_mark_seeks_to_its_response_and_selects_it() {
    let mut page = Fixture::new();
    run_workload(&mut page);
    let (mark, id) = first_mark(&page);
    page.player.seek_time(SimTime::ZERO);
    page.gesture(Gesture::PointerDown(1, mark));
    page.gesture(Gesture::PointerUp(1, mark));
    let request = page.player.session.summary().request(id);
    assert_eq!(Some(page.now()), request.unwrap().returned);
    page.player.why = WhyQuery::Topic(Topic::Operation(id));
    for (view, framed) in [(ViewId::Why, true), (ViewId::Keys, false)] {
        page.player.open_views = [view].into();
        page.refresh();
        let first = page.state.timeline.requests[0];
        assert_eq!(page.state.selected_mark, framed.then_some(first));
    }
}

#[test]
fn drag_from_a_mark_moves_the_playhead() {
    let mut page = Fixture::new();
    run_workload(&mut page);
    let (mark, _) = first_mark(&page);
    page.gesture(Gesture::PointerDown(1, mark));
    let target = Point::new(300.0, mark.y);
    page.gesture(Gesture::PointerMove(1, target));
    page.gesture(Gesture::PointerUp(1, target));
    assert_eq!(page.now(), page.window().time_at(300, 1000));
    assert!(page.player.take_effects().is_empty());
}

#[test]
fn ongoing_outage_updates_its_band_and_summary() {
    let mut page = Fixture::new();
    assert_eq!(page.state.outage_summary, None, "startup is not an outage");
    let leader = page.player.session.world().leader().unwrap().id();
    let links = Links::Of(leader);
    page.apply_action(Action::CutLinks { links });
    page.gesture(Gesture::Resize(100_000.0, 80.0));
    let mut labels = Vec::new();
    for _ in 0..2 {
        page.player.session.advance(100_000);
        page.refresh();
        labels.push(page.state.timeline.outages.last().unwrap().label.clone());
    }
    assert!(labels[0].contains("write outage"), "{labels:?}");
    assert_ne!(labels[0], labels[1]);
    let summary = page.state.outage_summary.unwrap();
    assert!(summary.starts_with("Writes unavailable for "), "{summary}");
}

#[test]
fn paused_outage_band_matches_the_summary() {
    let mut page = Fixture::new();
    for member in 1..=3 {
        page.crash(member);
    }
    page.gesture(Gesture::Resize(100_000.0, 80.0));
    page.player.playback.is_playing = true;
    for us in [110_000, 7_000] {
        page.player.session.advance(us);
        page.refresh();
    }
    let band = |page: &Fixture| page.state.timeline.outages.last().unwrap().label.clone();
    assert!(band(&page).contains("110 ms"), "redraws are throttled");
    page.send(Message::TogglePlay);
    assert!(band(&page).contains("117 ms"), "{}", band(&page));
    assert!(page.state.outage_summary.unwrap().contains("117 ms"));
}
