//! Tests of what a person can do with the timeline, without a browser.

use super::plan::Plan;
use super::{Message, State};
use crate::cluster::{Action, ClientId, Links, OperationId, Workload, WorldOptions};
use crate::kv::Request;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{Session, StepFilter};
use crate::ui::elements::chart::Gesture;
use crate::ui::run::{Effect, Navigation, Run, Speed, Tool, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::stage::geometry::Point;
use crate::view::timeline::Window;

/// A run with its timeline.
struct Page {
    run: Run,
    time: State,
}

impl Page {
    /// A run that has gone on for some seconds, paused.
    fn new() -> Page {
        let session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        let mut page = Page {
            run: Run::new(session),
            time: State::default(),
        };
        page.run.session.advance(4_000_000);
        page.run.playback.playing = false;
        page.touch(Gesture::Size(1000.0, 80.0));
        page
    }

    fn refresh(&mut self) {
        self.run.refresh(0);
        self.run.refresh_side();
        self.time.refresh(&self.run);
    }

    fn send(&mut self, message: Message) {
        self.time.update(message, &mut self.run);
        self.refresh();
    }

    fn act(&mut self, action: Action) {
        assert!(self.run.try_action(action, ViewId::Stage));
        self.refresh();
    }

    fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Crash { member });
    }

    fn is_running(&self, member: u64) -> bool {
        let member = self.run.session.world().member(NodeId(member));
        member.unwrap().server().is_some()
    }

    fn window(&self) -> Window {
        self.time.window(&self.run)
    }

    fn touch(&mut self, gesture: Gesture) {
        self.send(Message::Gesture(gesture));
    }

    fn now(&self) -> SimTime {
        self.run.session.now()
    }

    fn status(&self) -> &str {
        self.run.status.as_deref().unwrap_or_default()
    }
}

fn at(x: u32) -> Point {
    Point::new(x.into(), 40.0)
}

#[test]
fn a_drag_moves_the_playhead_and_holds_time_meanwhile() {
    let mut page = Page::new();
    page.send(Message::Play);
    page.touch(Gesture::Down(1, at(300)));
    let window = page.window();
    assert!(page.now().0.abs_diff(window.time_at(300, 1000).0) < window.span_us / 100);
    page.run.pass(50_000);
    let held = page.now();
    page.touch(Gesture::Move(1, at(500)));
    assert_eq!(page.now(), window.time_at(500, 1000));
    assert_ne!(page.now(), held);
    page.run.pass(50_000);
    assert_eq!(page.now(), window.time_at(500, 1000));
    page.touch(Gesture::Cancel(1));
    page.run.pass(50_000);
    assert!(page.now() > window.time_at(500, 1000), "it goes on");
}

#[test]
fn a_click_on_a_tick_goes_to_its_step() {
    let mut page = Page::new();
    let election = page.run.session.summary().markers()[0].at;
    let x = page.window().x_at(election.time, 1000);
    page.touch(Gesture::Down(1, at(x + 2)));
    page.touch(Gesture::Cancel(1));
    assert_eq!(page.run.session.steps(), election.step);
    let (_, under) = page.time.tip.clone().unwrap();
    assert!(under.contains("leader"), "{under}");
}

#[test]
fn the_pointer_names_what_lies_under_it_as_long_as_it_is_there() {
    let mut page = Page::new();
    page.touch(Gesture::Move(1, at(900)));
    let under = page.window().time_at(900, 1000).to_string();
    assert_eq!(page.time.tip, Some((900, under)));
    page.touch(Gesture::Out);
    assert_eq!(page.time.tip, None);
}

#[test]
fn two_fingers_zoom_and_do_not_seek() {
    let mut page = Page::new();
    let whole = page.window();
    page.touch(Gesture::Down(1, at(400)));
    let now = page.now();
    page.touch(Gesture::Down(2, at(500)));
    page.touch(Gesture::Move(2, at(700)));
    assert_eq!(page.now(), now);
    assert!(page.window().span_us < whole.span_us / 2);
    page.touch(Gesture::Cancel(2));
    page.touch(Gesture::Move(1, at(100)));
    assert_eq!(page.now(), now, "the finger that stays does not jump");
    page.touch(Gesture::Cancel(1));
    page.send(Message::Zoom(-99));
    assert_eq!(page.window(), whole);
}

#[test]
fn the_wheel_zooms_around_the_pointer_and_pans() {
    let mut page = Page::new();
    let whole = page.window();
    let under = whole.time_at(800, 1000);
    let wheel = |dx, dy| Message::Gesture(Gesture::Wheel(at(800), dx, dy));
    for _ in 0..5 {
        page.send(wheel(0.0, -100.0));
    }
    let near = page.window();
    assert!(near.span_us < whole.span_us / 2);
    assert!(near.x_at(under, 1000).abs_diff(800) <= 2);
    page.send(wheel(-200.0, 0.0));
    assert!(page.window().from < near.from);
    assert_eq!(page.window().span_us, near.span_us);
}

#[test]
fn the_window_follows_the_playhead() {
    let mut page = Page::new();
    page.send(Message::Zoom(8));
    page.send(Message::Start);
    assert_eq!(page.window().from, SimTime::ZERO);
    page.send(Message::Live);
    assert!(page.window().to() >= page.now());
    assert!(page.run.session.is_live());
}

#[test]
fn a_page_is_a_tenth_of_what_is_in_sight() {
    let mut page = Page::new();
    let (now, tenth) = (page.now(), page.window().span_us / 10);
    page.send(Message::Page(false));
    assert_eq!(now.since(page.now()), tenth);
    page.send(Message::Page(true));
    assert_eq!(page.now(), now);
}

#[test]
fn steps_of_every_kind_lead_there_and_back() {
    let mut page = Page::new();
    for landmark in [
        StepFilter::Message,
        StepFilter::Election,
        StepFilter::Commit,
    ] {
        page.send(Message::Start);
        page.send(Message::StepBy(landmark));
        page.send(Message::StepChosen(true));
        let first = page.run.session.steps();
        assert!(first > 0);
        page.send(Message::Step(StepFilter::Step, true));
        page.send(Message::Step(landmark, false));
        assert_eq!(page.run.session.steps(), first);
    }
    page.send(Message::Step(StepFilter::Violation, false));
    assert!(!page.status().is_empty(), "there is none, and it says so");
}

#[test]
fn speeds_are_chosen_and_changed_by_steps() {
    let mut page = Page::new();
    page.send(Message::Speed(3));
    page.send(Message::Faster);
    assert_eq!(page.run.playback.speed, Speed::at(4));
    page.send(Message::Slower);
    page.send(Message::Slower);
    assert_eq!(page.run.playback.speed, Speed::at(2));
}

#[test]
fn undo_goes_back_before_an_action_and_going_on_leaves_it_undone() {
    let mut page = Page::new();
    page.crash(2);
    page.act(Action::Request {
        client: ClientId(0),
        member: NodeId(1),
        request: Request::put("name", "joe"),
    });
    page.run.playback.playing = true;
    page.send(Message::Undo);
    assert!(!page.run.playback.playing);
    assert!(page.run.session.operations().is_empty());
    page.send(Message::Undo);
    assert!(
        page.status().contains("infra2 crashed"),
        "{}",
        page.status()
    );
    assert!(page.is_running(2));
    page.send(Message::Undo);
    assert!(!page.status().is_empty(), "there is nothing more to undo");
    page.send(Message::Play);
    for _ in 0..20 {
        page.run.pass(50_000);
    }
    assert!(page.is_running(2), "it was undone");
    assert_eq!(page.run.session.branches().count(), 2, "and is kept");
}

#[test]
fn redo_brings_back_what_was_undone() {
    let mut page = Page::new();
    page.crash(2);
    page.send(Message::Undo);
    page.send(Message::Redo);
    assert!(page.status().contains("infra2 crashed"));
    assert!(!page.is_running(2));
    page.send(Message::Step(StepFilter::Step, true));
    assert_eq!(page.run.session.branches().count(), 1);
    page.send(Message::Redo);
    assert!(!page.status().is_empty(), "there is nothing more to redo");
}

#[test]
fn an_action_in_the_past_opens_a_branch_and_says_so() {
    let mut page = Page::new();
    page.touch(Gesture::Down(1, at(400)));
    page.touch(Gesture::Cancel(1));
    page.crash(1);
    assert!(page.status().contains("branch 2") && page.status().contains("main"));
    assert_eq!(page.time.picture.branches.len(), 2);
}

#[test]
fn the_picture_follows_changes_of_the_branches() {
    let mut page = Page::new();
    let end = page.run.session.end();
    page.send(Message::Start);
    page.crash(1);
    let [main, other] = &page.time.picture.branches[..] else {
        panic!("two branches are drawn");
    };
    let (main, other) = (main.id, other.id);
    page.run
        .session
        .rename_branch(other, "without infra1")
        .unwrap();
    page.refresh();
    assert_eq!(page.time.picture.branches[1].name, "without infra1");

    page.send(Message::Switch(main));
    assert_eq!(page.run.session.end(), end);
    page.run.session.delete_branch(other).unwrap();
    page.refresh();
    assert!(page.time.picture.branches.is_empty());
}

#[test]
fn another_run_has_a_timeline_of_its_own() {
    let mut page = Page::new();
    page.send(Message::Zoom(4));
    page.send(Message::StepBy(StepFilter::Election));
    page.run = Run::new(Session::new(WorldOptions::with_members(3), 4).unwrap());
    page.time.reset();
    page.refresh();
    assert_eq!(page.time.picture.lanes.len(), 3);
    assert_eq!(page.window().from, SimTime::ZERO);
    assert_eq!(page.time.step_by, StepFilter::Election);
}

/// Lets a client send twenty requests a second for three seconds.
fn load(page: &mut Page) {
    let load = Some(Workload {
        per_second: 20,
        ..Workload::default()
    });
    let client = ClientId(1);
    page.act(Action::SetLoad { client, load });
    page.run.session.advance(3_000_000);
    page.refresh();
}

/// The middle of the picture's first mark, and its request.
fn first_mark(page: &Page) -> (Point, OperationId) {
    let picture = &page.time.picture;
    let mark = picture.requests[0];
    let y = Plan::of(page.time.height, picture).place(mark.height);
    let id = picture.request_of(page.run.session.summary(), mark);
    (Point::new(mark.x.into(), y.into()), id.unwrap())
}

#[test]
fn a_click_on_the_mark_of_a_request_selects_it_and_the_playhead_stays() {
    for height in [66.0, 166.0] {
        let mut page = Page::new();
        load(&mut page);
        page.touch(Gesture::Size(1000.0, height));
        let ((mark, id), now) = (first_mark(&page), page.now());
        page.touch(Gesture::Move(1, mark));
        let (_, words) = page.time.tip.clone().unwrap();
        assert!(words.starts_with("client B: "), "{words}");
        assert_eq!(page.time.pointed, Some(id));
        page.run.status = Some("about another request".to_owned());
        page.touch(Gesture::Down(1, mark));
        page.touch(Gesture::Up(1, mark));
        assert_eq!(page.run.status, None);
        let asked = page.run.effects.pop();
        let Some(Effect::Navigate(Navigation::Why(selected))) = asked else {
            panic!("a request is selected");
        };
        assert_eq!(selected, Some(Topic::Operation(id)));
        assert_eq!(page.now(), now);
        let lanes = Point::new(mark.x, height - 2.0);
        page.touch(Gesture::Move(1, lanes));
        assert_eq!(page.time.pointed, None);
        page.touch(Gesture::Down(1, lanes));
        page.touch(Gesture::Up(1, lanes));
        assert!(
            page.run.effects.is_empty() && page.now() < now,
            "below it, a click seeks"
        );
    }
}

#[test]
fn a_click_on_a_mark_ahead_goes_to_the_end_of_its_request_and_frames_it() {
    let mut page = Page::new();
    load(&mut page);
    let (mark, id) = first_mark(&page);
    page.run.go_to(SimTime::ZERO);
    page.touch(Gesture::Down(1, mark));
    page.touch(Gesture::Up(1, mark));
    let request = page.run.session.summary().request(id);
    assert_eq!(Some(page.now()), request.unwrap().returned);
    page.run.question = Some(Topic::Operation(id));
    for (view, framed) in [(ViewId::Why, true), (ViewId::Keys, false)] {
        page.run.views = [view].into();
        page.refresh();
        let first = page.time.picture.requests[0];
        assert_eq!(page.time.selected, framed.then_some(first));
    }
}

#[test]
fn whoever_drags_from_a_mark_moves_the_playhead() {
    let mut page = Page::new();
    load(&mut page);
    let (mark, _) = first_mark(&page);
    page.touch(Gesture::Down(1, mark));
    let there = Point::new(300.0, mark.y);
    page.touch(Gesture::Move(1, there));
    page.touch(Gesture::Up(1, there));
    assert_eq!(page.now(), page.window().time_at(300, 1000));
    assert!(page.run.effects.is_empty());
}

#[test]
fn while_nobody_can_write_the_picture_goes_on_and_the_sum_is_told() {
    let mut page = Page::new();
    assert_eq!(page.time.outages, None, "a start is no outage");
    let leader = page.run.session.world().leader().unwrap().id();
    let links = Links::Of(leader);
    page.act(Action::CutLinks { links });
    page.touch(Gesture::Size(100_000.0, 80.0));
    let mut labels = Vec::new();
    for _ in 0..2 {
        page.run.session.advance(100_000);
        page.refresh();
        labels.push(page.time.picture.outages.last().unwrap().label.clone());
    }
    assert!(
        labels[0].contains("write outage") && labels[0] != labels[1],
        "{labels:?}"
    );
    let summary = page.time.outages.unwrap();
    assert!(summary.starts_with("Writes unavailable for "), "{summary}");
}

#[test]
fn in_a_pause_the_band_is_as_long_as_its_sum() {
    let mut page = Page::new();
    for member in 1..=3 {
        page.crash(member);
    }
    page.touch(Gesture::Size(100_000.0, 80.0));
    page.run.playback.playing = true;
    for us in [110_000, 7_000] {
        page.run.session.advance(us);
        page.refresh();
    }
    let band = |page: &Page| page.time.picture.outages.last().unwrap().label.clone();
    assert!(band(&page).contains("110 ms"), "it is drawn now and then");
    page.send(Message::Play);
    assert!(band(&page).contains("117 ms"), "{}", band(&page));
    assert!(page.time.outages.unwrap().contains("117 ms"));
}
