use super::super::test_support::{advance, player_with_keys, put};
use super::*;
use crate::ui::components::chart::ChartScroll;

/// Sends a message, and refreshes the page.
fn send(state: &mut State, message: Message, player: &mut Player) {
    state.update(message, player);
    state.refresh(player);
}

/// A chart of two operations.
fn chart_with_two_operations() -> (State, Player) {
    let mut player = player_with_keys(2);
    let mut state = State::default();
    let size = Gesture::Resize(400.0, 300.0);
    send(&mut state, Message::Chart(size), &mut player);
    (state, player)
}

/// The left end of an operation in the chart.
fn operation_point(state: &State, id: u64) -> Point {
    let thing = Selectable::Operation(OperationId(id));
    let mut spots = state.diagram.as_ref().unwrap().spots.iter();
    spots.find(|spot| spot.thing == thing).unwrap().from
}

/// Whether an operation is within the visible time.
fn is_visible(state: &State, player: &Player, id: u64) -> bool {
    let page = operation_page(&player.session, OperationId(id)).unwrap();
    let view = state.pane.window;
    view.start() <= page.called && page.returned.is_some_and(|at| at <= view.to())
}

#[test]
fn gestures_work_on_unmeasured_or_tiny_chart() {
    let mut player = player_with_keys(1);
    let mut state = State::default();
    for size in [None, Some((0.0, 0.0)), Some((40.0, 10.0))] {
        let size = size.map(|(width, height)| Gesture::Resize(width, height));
        for gesture in size.into_iter().chain([
            Gesture::Zoom(800),
            Gesture::Pan(100),
            Gesture::Zoom(1_250),
            Gesture::FollowPlayhead,
            Gesture::ZoomToFit,
            Gesture::Wheel(Point::new(5.0, 5.0), 0.0, 1.0),
        ]) {
            send(&mut state, Message::Chart(gesture), &mut player);
        }
    }
    assert!(is_visible(&state, &player, 1));
}

#[test]
fn click_selects_operation_and_seeks_to_its_end() {
    let (mut state, mut player) = chart_with_two_operations();
    let at = operation_point(&state, 1);
    send(
        &mut state,
        Message::Chart(Gesture::PointerMove(1, at)),
        &mut player,
    );
    let (_, text) = state.pane.tooltip.clone().unwrap();
    assert!(text.contains("put key0000 v"));
    let view = state.pane.window;
    send(
        &mut state,
        Message::Chart(Gesture::PointerDown(1, at)),
        &mut player,
    );
    send(
        &mut state,
        Message::Chart(Gesture::PointerUp(1, at)),
        &mut player,
    );
    let page = state.details.clone().unwrap();
    assert_eq!(Some(player.session.now()), page.returned);
    assert!(page.effect.is_some() && page.effect <= page.returned);
    assert_eq!(state.pane.window, view, "the picture stays");
    operation_point(&state, 2);
}

#[test]
fn keyboard_selects_operations() {
    let (mut state, mut player) = chart_with_two_operations();
    for (forward, id) in [(true, 1), (true, 2), (true, 2), (false, 1)] {
        let choose = Gesture::MoveSelection(forward);
        send(&mut state, Message::Chart(choose), &mut player);
        assert_eq!(state.selected, Some(OperationId(id)));
    }
    let (chosen, spots) = (
        state.selected.map(Selectable::Operation),
        &state.diagram.as_ref().unwrap().spots,
    );
    assert!(spots.iter().any(|spot| Some(spot.thing) == chosen));
    let now = player.session.now();
    send(
        &mut state,
        Message::Chart(Gesture::SeekToSelected),
        &mut player,
    );
    assert!(player.session.now() < now);
}

#[test]
fn revealed_operation_is_scrolled_into_view() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 20_000_000);
    state.hide();
    state.select_and_reveal(OperationId(1), &player);
    state.refresh(&player);
    operation_point(&state, 1);
    assert!(state.details.is_some());
    send(&mut state, Message::CloseDetails, &mut player);
    assert!(state.details.is_none());
}

#[test]
fn auto_fit_keeps_old_operations_visible() {
    let mut player = player_with_keys(2);
    advance(&mut player, 60_000_000);
    let mut state = State::default();
    send(
        &mut state,
        Message::Chart(Gesture::Resize(400.0, 300.0)),
        &mut player,
    );
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 2));
    let shapes = state.diagram.as_ref().unwrap().shapes.iter();
    let writes = shapes.filter(|shape| shape.look == crate::view::sequence::ShapeStyle::Write);
    assert_eq!(writes.count(), 2);
    put(&mut player, "later");
    advance(&mut player, 200_000);
    state.refresh(&player);
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 3));
}

#[test]
fn fitted_chart_stays_still_until_playhead_reaches_edge() {
    let (mut state, mut player) = chart_with_two_operations();
    let view = state.pane.window;
    assert!(!ChartScroll::new(&state.pane, player.session.now()).is_scrolling);
    advance(&mut player, 10_000);
    state.refresh(&player);
    assert_eq!(state.pane.window, view);
    while player.session.now() <= view.to() {
        advance(&mut player, 10_000);
        state.refresh(&player);
    }
    assert_ne!(state.pane.window, view);
    assert!(player.session.now() <= state.pane.window.to());
    assert!(is_visible(&state, &player, 1));
}

#[test]
fn chart_is_stale_when_playhead_moves_far() {
    let (mut state, mut player) = chart_with_two_operations();
    assert!(!state.is_stale(&player));
    player.session.advance(state.pane.window.span_us);
    assert!(state.is_stale(&player));
    state.hide();
    assert!(!state.is_stale(&player), "nobody sees it");
}

#[test]
fn manual_zoom_or_pan_persists_until_fit() {
    for gesture in [
        Gesture::Zoom(500),
        Gesture::Pan(-300),
        Gesture::FollowPlayhead,
    ] {
        let (mut state, mut player) = chart_with_two_operations();
        let fitted = state.pane.window;
        send(&mut state, Message::Chart(gesture), &mut player);
        let view = state.pane.window;
        assert_ne!(view, fitted, "{gesture:?}");
        state.refresh(&player);
        assert_eq!(state.pane.window, view, "{gesture:?}");
        send(&mut state, Message::Chart(Gesture::ZoomToFit), &mut player);
        assert_eq!(state.pane.window, fitted, "{gesture:?}");
    }
}

#[test]
fn long_run_fits_in_chart() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 120_000_000);
    put(&mut player, "later");
    advance(&mut player, 200_000);
    state.refresh(&player);
    let view = state.pane.window;
    assert!(view.span_us > 120_000_000);
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 3));
    send(
        &mut state,
        Message::Chart(Gesture::Zoom(1_500)),
        &mut player,
    );
    assert!(state.pane.window.span_us > view.span_us);
}

#[test]
fn prefix_filter_refits_chart_to_matching_operations() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 20_000_000);
    put(&mut player, "other");
    advance(&mut player, 200_000);
    send(
        &mut state,
        Message::SetPrefix("oth".to_owned()),
        &mut player,
    );
    assert!(is_visible(&state, &player, 3) && !is_visible(&state, &player, 1));
    send(&mut state, Message::SetPrefix(String::new()), &mut player);
    assert!(is_visible(&state, &player, 1));
}
