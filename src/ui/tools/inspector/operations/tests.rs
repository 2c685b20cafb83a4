use super::super::trial::{pass, put, written};
use super::*;
use crate::ui::elements::chart::ChartPace;

/// Sends a message, and refreshes the page.
fn send(state: &mut State, message: Message, run: &mut Run) {
    state.update(message, run);
    state.refresh(run);
}

/// A chart of two operations.
fn chart() -> (State, Run) {
    let mut run = written(2);
    let mut state = State::default();
    let size = Gesture::Size(400.0, 300.0);
    send(&mut state, Message::Chart(size), &mut run);
    (state, run)
}

/// The left end of an operation in the chart.
fn spot(state: &State, id: u64) -> Point {
    let thing = Selectable::Operation(OperationId(id));
    let mut spots = state.picture.as_ref().unwrap().spots.iter();
    spots.find(|spot| spot.thing == thing).unwrap().from
}

/// Whether an operation is within the visible time.
fn in_sight(state: &State, run: &Run, id: u64) -> bool {
    let page = operation_page(&run.session, OperationId(id)).unwrap();
    let view = state.pane.view;
    view.start() <= page.called && page.returned.is_some_and(|at| at <= view.to())
}

#[test]
fn the_chart_is_zoomed_before_its_size_is_known_and_where_there_is_no_room() {
    let mut run = written(1);
    let mut state = State::default();
    for size in [None, Some((0.0, 0.0)), Some((40.0, 10.0))] {
        let size = size.map(|(width, height)| Gesture::Size(width, height));
        for gesture in size.into_iter().chain([
            Gesture::Zoom(800),
            Gesture::Pan(100),
            Gesture::Zoom(1_250),
            Gesture::Follow,
            Gesture::Fit,
            Gesture::Wheel(Point::new(5.0, 5.0), 0.0, 1.0),
        ]) {
            send(&mut state, Message::Chart(gesture), &mut run);
        }
    }
    assert!(in_sight(&state, &run, 1));
}

#[test]
fn a_click_on_an_operation_chooses_it_and_goes_to_its_end() {
    let (mut state, mut run) = chart();
    let at = spot(&state, 1);
    send(&mut state, Message::Chart(Gesture::Move(1, at)), &mut run);
    let (_, words) = state.pane.tip.clone().unwrap();
    assert!(words.contains("put key0000 v"));
    let view = state.pane.view;
    send(&mut state, Message::Chart(Gesture::Down(1, at)), &mut run);
    send(&mut state, Message::Chart(Gesture::Up(1, at)), &mut run);
    let page = state.page.clone().unwrap();
    assert_eq!(Some(run.session.now()), page.returned);
    assert!(page.effect.is_some() && page.effect <= page.returned);
    assert_eq!(state.pane.view, view, "the picture stays");
    spot(&state, 2);
}

#[test]
fn operations_are_chosen_with_the_keyboard() {
    let (mut state, mut run) = chart();
    for (forward, id) in [(true, 1), (true, 2), (true, 2), (false, 1)] {
        let choose = Gesture::Choose(forward);
        send(&mut state, Message::Chart(choose), &mut run);
        assert_eq!(state.chosen, Some(OperationId(id)));
    }
    let (chosen, spots) = (
        state.chosen.map(Selectable::Operation),
        &state.picture.as_ref().unwrap().spots,
    );
    assert!(spots.iter().any(|spot| Some(spot.thing) == chosen));
    let now = run.session.now();
    send(&mut state, Message::Chart(Gesture::Enter), &mut run);
    assert!(run.session.now() < now);
}

#[test]
fn an_operation_that_is_shown_is_brought_into_sight() {
    let (mut state, mut run) = chart();
    pass(&mut run, 20_000_000);
    state.hide();
    state.show(OperationId(1), &run);
    state.refresh(&run);
    spot(&state, 1);
    assert!(state.page.is_some());
    send(&mut state, Message::Close, &mut run);
    assert!(state.page.is_none());
}

#[test]
fn the_operations_are_in_sight_however_long_ago_they_were() {
    let mut run = written(2);
    pass(&mut run, 60_000_000);
    let mut state = State::default();
    send(
        &mut state,
        Message::Chart(Gesture::Size(400.0, 300.0)),
        &mut run,
    );
    assert!(in_sight(&state, &run, 1) && in_sight(&state, &run, 2));
    let shapes = state.picture.as_ref().unwrap().shapes.iter();
    let writes = shapes.filter(|shape| shape.look == crate::view::sequence::ShapeStyle::Write);
    assert_eq!(writes.count(), 2);
    put(&mut run, "later");
    pass(&mut run, 200_000);
    state.refresh(&run);
    assert!(in_sight(&state, &run, 1) && in_sight(&state, &run, 3));
}

#[test]
fn a_fitted_chart_stands_while_the_run_plays_until_the_playhead_comes_to_its_edge() {
    let (mut state, mut run) = chart();
    let view = state.pane.view;
    assert!(!ChartPace::of(&state.pane, run.session.now()).scrolls);
    pass(&mut run, 10_000);
    state.refresh(&run);
    assert_eq!(state.pane.view, view);
    while run.session.now() <= view.to() {
        pass(&mut run, 10_000);
        state.refresh(&run);
    }
    assert_ne!(state.pane.view, view);
    assert!(run.session.now() <= state.pane.view.to());
    assert!(in_sight(&state, &run, 1));
}

#[test]
fn the_chart_says_when_the_playhead_has_left_it_behind() {
    let (mut state, mut run) = chart();
    assert!(!state.has_run_away(&run));
    run.session.advance(state.pane.view.span_us);
    assert!(state.has_run_away(&run));
    state.hide();
    assert!(!state.has_run_away(&run), "nobody sees it");
}

#[test]
fn whoever_zooms_or_moves_the_chart_has_it_so_until_they_ask_for_everything() {
    for gesture in [Gesture::Zoom(500), Gesture::Pan(-300), Gesture::Follow] {
        let (mut state, mut run) = chart();
        let fitted = state.pane.view;
        send(&mut state, Message::Chart(gesture), &mut run);
        let view = state.pane.view;
        assert_ne!(view, fitted, "{gesture:?}");
        state.refresh(&run);
        assert_eq!(state.pane.view, view, "{gesture:?}");
        send(&mut state, Message::Chart(Gesture::Fit), &mut run);
        assert_eq!(state.pane.view, fitted, "{gesture:?}");
    }
}

#[test]
fn a_long_run_can_be_seen_whole() {
    let (mut state, mut run) = chart();
    pass(&mut run, 120_000_000);
    put(&mut run, "later");
    pass(&mut run, 200_000);
    state.refresh(&run);
    let view = state.pane.view;
    assert!(view.span_us > 120_000_000);
    assert!(in_sight(&state, &run, 1) && in_sight(&state, &run, 3));
    send(&mut state, Message::Chart(Gesture::Zoom(1_500)), &mut run);
    assert!(state.pane.view.span_us > view.span_us);
}

#[test]
fn keys_that_are_searched_for_are_in_sight() {
    let (mut state, mut run) = chart();
    pass(&mut run, 20_000_000);
    put(&mut run, "other");
    pass(&mut run, 200_000);
    send(&mut state, Message::Prefix("oth".to_owned()), &mut run);
    assert!(in_sight(&state, &run, 3) && !in_sight(&state, &run, 1));
    send(&mut state, Message::Prefix(String::new()), &mut run);
    assert!(in_sight(&state, &run, 1));
}
