//! Tests of the sequence diagram tool: caching, gestures, selection and SVG export.

use super::*;
use crate::ui::player::WhyQuery;
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A player paused after one simulated second, and its sequence diagram.
struct Fixture {
    player: Player,
    state: State,
}

/// Returns a fixture whose diagram follows the playhead.
fn fixture() -> Fixture {
    let mut app = fitted_fixture();
    app.send(Gesture::FollowPlayhead);
    app
}

fn fitted_fixture() -> Fixture {
    let session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    let mut app = Fixture {
        player: Player::new(session),
        state: State::default(),
    };
    app.player.playback.is_playing = false;
    app.player.open_views = vec![ViewId::Sequence];
    app.player.session.advance(1_000_000);
    app.send(Gesture::Resize(900.0, 400.0));
    app
}

impl Fixture {
    /// Sends a gesture, applies any resulting selection, and refreshes the diagram. Returns the remaining effects.
    fn send(&mut self, gesture: Gesture) -> Vec<Effect> {
        self.state.update(gesture, &mut self.player);
        let mut effects = self.player.take_effects();
        effects.retain(|effect| match effect {
            Effect::Navigate(Navigation::Select(target, _)) => !self.player.select(*target),
            _ => true,
        });
        self.player.refresh(0);
        self.state.refresh(&self.player);
        effects
    }

    /// Writes a key and waits for a second. Returns the start and end of that time.
    fn write(&mut self) -> (Position, Position) {
        let session = &mut self.player.session;
        let from = session.position();
        let action = Action::Request {
            client: ClientId(0),
            member: NodeId(1),
            request: Request::put("name", "joe"),
        };
        session.act(action).unwrap();
        session.advance(1_000_000);
        self.state.refresh(&self.player);
        (from, self.player.session.position())
    }

    fn set_step(&mut self, step: (Position, Position)) {
        self.state.step = Some(step);
        self.state.refresh(&self.player);
    }

    fn shows(&self, at: Position) -> bool {
        (self.view().start()..self.view().to()).contains(&at.time)
    }

    fn view(&self) -> TimeWindow {
        self.state.viewport.time_window
    }

    fn selected_message(&self) -> Option<FlightId> {
        selected_message(&self.player)
    }
}

#[test]
fn diagram_is_built_once_measured_and_rebuilt_only_on_change() {
    let mut state = State::default();
    let mut app = fixture();
    state.refresh(&app.player);
    assert!(state.diagram.is_none());
    let before = app.state.diagram.clone();
    app.state.refresh(&app.player);
    assert!(before.is_some() && app.state.diagram == before);
    app.player.session.advance(100_000);
    app.state.refresh(&app.player);
    assert!(app.state.diagram != before);
}

#[test]
fn drag_pans_without_clicking() {
    let mut app = fixture();
    let (view, now) = (app.view(), app.player.session.position());
    app.send(Gesture::PointerDown(1, Point::new(300.0, 5.0)));
    app.send(Gesture::PointerMove(1, Point::new(302.0, 5.0)));
    assert_eq!(app.view(), view);
    app.send(Gesture::PointerMove(1, Point::new(500.0, 5.0)));
    app.send(Gesture::PointerUp(1, Point::new(500.0, 5.0)));
    assert!(app.view().from < view.from);
    assert_eq!(app.view().span_us, view.span_us);
    assert_eq!(app.player.session.position(), now);
    app.send(Gesture::FollowPlayhead);
    assert_eq!(app.view(), view);
}

#[test]
fn pinch_zooms() {
    let mut app = fixture();
    let span = app.view().span_us;
    app.send(Gesture::PointerDown(1, Point::new(300.0, 100.0)));
    app.send(Gesture::PointerDown(2, Point::new(500.0, 100.0)));
    app.send(Gesture::PointerMove(2, Point::new(700.0, 100.0)));
    assert_eq!(app.view().span_us, span / 2);
    app.send(Gesture::PointerCancel(2));
    app.send(Gesture::PointerUp(1, Point::new(300.0, 100.0)));
    assert_eq!(app.view().span_us, span / 2);
}

#[test]
fn wheel_zooms_around_followed_playhead() {
    let mut app = fixture();
    let span = app.view().span_us;
    app.send(Gesture::Wheel(Point::new(200.0, 100.0), 0.0, -1.0));
    assert_eq!(app.view().span_us, span * 8 / 10);
    assert!(app.state.viewport.follows_playhead);
    let plot = app.state.viewport.plot_scale();
    let share = plot.fraction_at(plot.x(app.player.session.now()));
    assert!((share - 0.85).abs() < 0.01);
    app.send(Gesture::Wheel(Point::new(200.0, 100.0), 40.0, 0.0));
    assert!(
        !app.state.viewport.follows_playhead,
        "a sideways wheel pans"
    );
}

#[test]
fn keyboard_zooms_around_visible_playhead() {
    let mut app = fixture();
    app.send(Gesture::Pan(50));
    assert!(!app.state.viewport.follows_playhead);
    let now = app.player.session.now();
    let before = app.state.viewport.plot_scale().x(now);
    app.send(Gesture::Zoom(500));
    let after = app.state.viewport.plot_scale().x(now);
    assert!((before - after).abs() < 1.0, "{before} {after}");
}

#[test]
fn click_selects_message_and_keyboard_moves_selection() {
    let mut app = fixture();
    let line = app.state.diagram.as_ref().unwrap().hit_targets[1].clone();
    let middle = line.from.lerp(line.to, 0.5);
    app.send(Gesture::PointerDown(1, middle));
    app.send(Gesture::PointerUp(1, middle));
    let selected = app.selected_message().expect("a message is selected");
    let spots = &app.state.diagram.as_ref().unwrap().hit_targets;
    let target = Selectable::Message(selected);
    assert!(spots.iter().any(|spot| spot.target == target));
    app.send(Gesture::MoveSelection(true));
    assert_ne!(app.selected_message(), Some(selected));
    app.send(Gesture::MoveSelection(false));
    assert_eq!(app.selected_message(), Some(selected));
}

#[test]
fn queried_message_is_highlighted_unless_another_is_selected() {
    let mut app = fixture();
    let spots = app.state.diagram.as_ref().unwrap().hit_targets.iter();
    let messages = spots.filter_map(|spot| match spot.target {
        Selectable::Message(flight) => Some(flight),
        _ => None,
    });
    let messages: Vec<FlightId> = messages.take(2).collect();
    app.player.why = WhyQuery::Topic(Topic::Message(messages[0]));
    app.state.refresh(&app.player);
    assert_eq!(app.selected_message(), Some(messages[0]));
    let shapes = &app.state.diagram.as_ref().unwrap().shapes;
    assert!(shapes.iter().any(|shape| shape.selected));
    app.player.select(CommandTarget::Message(messages[1]));
    assert_eq!(app.selected_message(), Some(messages[1]));
}

#[test]
fn click_on_axis_seeks() {
    let mut app = fixture();
    let plot = app.state.viewport.plot_scale();
    app.send(Gesture::PointerDown(1, Point::new(300.0, 6.0)));
    app.send(Gesture::PointerUp(1, Point::new(300.0, 6.0)));
    assert!(app.player.session.now() <= plot.time_at(300.0));
    assert!(app.player.session.now() < app.player.session.end().time);
    assert!(
        !app.state.viewport.follows_playhead,
        "the chart stays still"
    );
}

#[test]
fn selected_members_lane_is_highlighted() {
    let mut app = fixture();
    app.player.select(CommandTarget::Member(NodeId(2)));
    app.state.refresh(&app.player);
    let lanes = &app.state.diagram.as_ref().unwrap().lanes;
    let selected: Vec<bool> = lanes.iter().map(|lane| lane.selected).collect();
    assert_eq!(selected, [false, true, false]);
}

#[test]
fn save_exports_svg_named_after_playhead_time() {
    let mut app = fixture();
    let effects = app.send(Gesture::SaveSvg);
    let [Effect::Download(name, text)] = &effects[..] else {
        panic!("expected exactly one download")
    };
    assert_eq!(name, "quorum-1.000.svg");
    assert!(text.starts_with("<svg") && text.contains("3 members, seed 1"));
}

#[test]
fn new_run_keeps_zoom_level() {
    let mut app = fixture();
    app.send(Gesture::Zoom(500));
    let span_us = app.view().span_us;
    app.state.reset();
    assert!(app.state.diagram.is_none() && app.state.viewport.is_measured());
    assert_eq!(app.view().span_us, span_us);
}

#[test]
fn view_stays_fitted_until_the_user_moves_it() {
    let axis = Point::new(300.0, 6.0);
    let click = [Gesture::PointerDown(1, axis), Gesture::PointerUp(1, axis)];
    for gestures in [&[Gesture::Zoom(500)][..], &[Gesture::Pan(100)], &click] {
        let mut app = fitted_fixture();
        let (first, _) = app.write();
        assert!(app.shows(first));
        for gesture in gestures {
            app.send(*gesture);
        }
        let moved = app.view();
        app.player.session.advance(1_000_000);
        let (second, _) = app.write();
        assert_eq!(app.view(), moved);
        app.send(Gesture::ZoomToFit);
        assert!(app.shows(second) && !app.shows(first));
    }
}

#[test]
fn new_step_fits_the_view_again_and_a_conclusion_keeps_it() {
    let mut app = fitted_fixture();
    let (first, second) = (app.write(), app.write());
    app.set_step(first);
    assert!(app.shows(first.0));
    let fitted = app.view();
    app.set_step((first.1, first.1));
    assert_eq!(app.view(), fitted);
    app.send(Gesture::Pan(900));
    app.set_step((first.1, first.1));
    assert_ne!(app.view(), fitted);
    app.set_step(second);
    assert!(app.shows(second.0));
}

#[test]
fn heartbeats_appear_when_the_user_asks_for_them() {
    let mut app = fitted_fixture();
    app.write();
    app.send(Gesture::Zoom(3_000));
    let has_heartbeats = |app: &Fixture| {
        app.state
            .transcript
            .iter()
            .any(|line| line.contains("heartbeat"))
    };
    assert!(!has_heartbeats(&app));
    app.send(Gesture::ToggleHeartbeats);
    assert!(has_heartbeats(&app));
    assert!(export_svg(&app.state, &app.player).contains(">heartbeat<"));
}

#[test]
fn image_is_one_svg_of_the_given_size_with_the_lane_names() {
    let mut app = fitted_fixture();
    let step = app.write();
    let image = format!(
        "{:?}",
        view_for_image(&app.player, (832.0, 368.0), Some(step), None)
    );
    for part in [
        "\"svg\"", "\"832\"", "\"368\"", "infra3", "client A", "append 2",
    ] {
        assert!(image.contains(part), "{part}");
    }
    assert!(!image.contains("button"));
}
