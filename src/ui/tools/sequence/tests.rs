use super::*;
use crate::cluster::WorldOptions;
use crate::raft::NodeId;
use crate::timeline::Session;

/// A run that is paused after its first second, and the view of it.
struct Shown {
    run: Run,
    state: State,
}

fn shown() -> Shown {
    let session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    let mut shown = Shown {
        run: Run::new(session),
        state: State::default(),
    };
    shown.run.playback.playing = false;
    shown.run.views = vec![ViewId::Sequence];
    shown.run.session.advance(1_000_000);
    shown.send(Gesture::Size(900.0, 400.0));
    shown
}

impl Shown {
    /// Sends a gesture, carries out its selections, and refreshes the view. Returns the other effects.
    fn send(&mut self, gesture: Gesture) -> Vec<Effect> {
        self.state.update(gesture, &mut self.run);
        let mut effects = std::mem::take(&mut self.run.effects);
        effects.retain(|effect| match effect {
            Effect::Navigate(Navigation::Select(target, _)) => !self.run.select(*target),
            _ => true,
        });
        self.run.refresh(0);
        self.state.refresh(&self.run);
        effects
    }

    fn view(&self) -> TimeWindow {
        self.state.pane.view
    }

    fn chosen(&self) -> Option<FlightId> {
        chosen(&self.run)
    }
}

fn at(x: f64, y: f64) -> Point {
    Point::new(x, y)
}

#[test]
fn it_is_made_once_its_size_is_known_and_anew_only_when_something_happened() {
    let mut state = State::default();
    let mut shown = shown();
    state.refresh(&shown.run);
    assert!(state.picture.is_none());
    let before = shown.state.picture.clone();
    shown.state.refresh(&shown.run);
    assert!(before.is_some() && shown.state.picture == before);
    shown.run.session.advance(100_000);
    shown.state.refresh(&shown.run);
    assert!(shown.state.picture != before);
}

#[test]
fn a_drag_moves_in_time_and_is_no_click() {
    let mut shown = shown();
    let (view, now) = (shown.view(), shown.run.session.position());
    shown.send(Gesture::Down(1, at(300.0, 5.0)));
    shown.send(Gesture::Move(1, at(302.0, 5.0)));
    assert_eq!(shown.view(), view);
    shown.send(Gesture::Move(1, at(500.0, 5.0)));
    shown.send(Gesture::Up(1, at(500.0, 5.0)));
    assert!(shown.view().from < view.from);
    assert_eq!(shown.view().span_us, view.span_us);
    assert_eq!(shown.run.session.position(), now);
    shown.send(Gesture::Follow);
    assert_eq!(shown.view(), view);
}

#[test]
fn two_fingers_zoom() {
    let mut shown = shown();
    let span = shown.view().span_us;
    shown.send(Gesture::Down(1, at(300.0, 100.0)));
    shown.send(Gesture::Down(2, at(500.0, 100.0)));
    shown.send(Gesture::Move(2, at(700.0, 100.0)));
    assert_eq!(shown.view().span_us, span / 2);
    shown.send(Gesture::Cancel(2));
    shown.send(Gesture::Up(1, at(300.0, 100.0)));
    assert_eq!(shown.view().span_us, span / 2);
}

#[test]
fn the_wheel_zooms_around_the_playhead_while_it_is_followed() {
    let mut shown = shown();
    let span = shown.view().span_us;
    shown.send(Gesture::Wheel(at(200.0, 100.0), 0.0, -1.0));
    assert_eq!(shown.view().span_us, span * 8 / 10);
    assert!(shown.state.pane.follows);
    let plot = shown.state.pane.plot();
    let share = plot.fraction_at(plot.x(shown.run.session.now()));
    assert!((share - 0.85).abs() < 0.01);
    shown.send(Gesture::Wheel(at(200.0, 100.0), 40.0, 0.0));
    assert!(!shown.state.pane.follows, "sideways it moves");
}

#[test]
fn the_keys_zoom_around_the_playhead_that_is_in_sight() {
    let mut shown = shown();
    shown.send(Gesture::Pan(50));
    assert!(!shown.state.pane.follows);
    let now = shown.run.session.now();
    let before = shown.state.pane.plot().x(now);
    shown.send(Gesture::Zoom(500));
    let after = shown.state.pane.plot().x(now);
    assert!((before - after).abs() < 1.0, "{before} {after}");
}

#[test]
fn a_click_on_a_message_selects_it_and_keys_go_on_from_there() {
    let mut shown = shown();
    let line = shown.state.picture.as_ref().unwrap().spots[1].clone();
    let place = line.from.towards(line.to, 0.5);
    shown.send(Gesture::Down(1, place));
    shown.send(Gesture::Up(1, place));
    let chosen = shown.chosen().expect("a message is selected");
    let spots = &shown.state.picture.as_ref().unwrap().spots;
    assert!(
        spots
            .iter()
            .any(|spot| spot.thing == Selectable::Message(chosen))
    );
    shown.send(Gesture::Choose(true));
    assert_ne!(shown.chosen(), Some(chosen));
    shown.send(Gesture::Choose(false));
    assert_eq!(shown.chosen(), Some(chosen));
}

#[test]
fn a_message_that_is_asked_about_stands_out_unless_one_is_selected() {
    let mut shown = shown();
    let spots = shown.state.picture.as_ref().unwrap().spots.iter();
    let messages = spots.filter_map(|spot| match spot.thing {
        Selectable::Message(flight) => Some(flight),
        _ => None,
    });
    let messages: Vec<FlightId> = messages.take(2).collect();
    shown.run.question = Some(Topic::Message(messages[0]));
    shown.state.refresh(&shown.run);
    assert_eq!(shown.chosen(), Some(messages[0]));
    let shapes = &shown.state.picture.as_ref().unwrap().shapes;
    assert!(shapes.iter().any(|shape| shape.selected));
    shown.run.select(CommandTarget::Message(messages[1]));
    assert_eq!(shown.chosen(), Some(messages[1]));
}

#[test]
fn a_click_on_the_axis_goes_to_that_moment() {
    let mut shown = shown();
    let plot = shown.state.pane.plot();
    shown.send(Gesture::Down(1, at(300.0, 6.0)));
    shown.send(Gesture::Up(1, at(300.0, 6.0)));
    assert!(shown.run.session.now() <= plot.time_at(300.0));
    assert!(shown.run.session.now() < shown.run.session.end().time);
    assert!(!shown.state.pane.follows, "the picture stays where it is");
}

#[test]
fn the_selected_member_is_the_one_of_the_page() {
    let mut shown = shown();
    shown.run.select(CommandTarget::Member(NodeId(2)));
    shown.state.refresh(&shown.run);
    let lanes = &shown.state.picture.as_ref().unwrap().lanes;
    let selected: Vec<bool> = lanes.iter().map(|lane| lane.selected).collect();
    assert_eq!(selected, [false, true, false]);
}

#[test]
fn it_is_saved_as_a_picture_named_after_its_moment() {
    let mut shown = shown();
    let effects = shown.send(Gesture::Save);
    let [Effect::Save(name, text)] = &effects[..] else {
        panic!("one file is saved")
    };
    assert_eq!(name, "quorum-1.000.svg");
    assert!(text.starts_with("<svg") && text.contains("3 members, seed 1"));
}

#[test]
fn another_run_begins_with_the_same_time_in_sight() {
    let mut shown = shown();
    shown.send(Gesture::Zoom(500));
    let span_us = shown.view().span_us;
    shown.state.reset();
    assert!(shown.state.picture.is_none() && shown.state.pane.is_measured());
    assert_eq!(shown.view().span_us, span_us);
}
