//! Tests of the inspector's operations tab: selection, gestures and zoom to fit.

use super::super::test_support::{advance, player_with_keys, put};
use super::*;
use crate::ui::components::chart::ChartScrollAnimation;

/// Sends a message and refreshes the operations tab.
fn send(state: &mut State, message: Message, player: &mut Player) {
    state.update(message, player);
    state.refresh(player);
}

fn send_gesture(state: &mut State, gesture: Gesture, player: &mut Player) {
    send(state, Message::ChartGesture(gesture), player);
}

fn chart_with_two_operations() -> (State, Player) {
    let mut player = player_with_keys(2);
    let mut state = State::default();
    send_gesture(&mut state, Gesture::Resize(400.0, 300.0), &mut player);
    (state, player)
}

/// Returns the left end of an operation's bar in the chart. Panics if the operation is not drawn.
fn operation_point(state: &State, id: u64) -> Point {
    let target = Selectable::Operation(OperationId(id));
    let mut spots = state.diagram.as_ref().unwrap().hit_targets.iter();
    spots.find(|spot| spot.target == target).unwrap().from
}

/// Returns whether an operation lies entirely within the chart's time window.
fn is_visible(state: &State, player: &Player, id: u64) -> bool {
    let page = operation_details(&player.session, OperationId(id)).unwrap();
    let view = state.viewport.time_window;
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
            send_gesture(&mut state, gesture, &mut player);
        }
    }
    assert!(is_visible(&state, &player, 1));
}

#[test]
fn click_selects_operation_and_seeks_to_its_end() {
    let (mut state, mut player) = chart_with_two_operations();
    let at = operation_point(&state, 1);
    send_gesture(&mut state, Gesture::PointerMove(1, at), &mut player);
    let (_, text) = state.viewport.tooltip.clone().unwrap();
    assert!(text.contains("put key0000 v"));
    let view = state.viewport.time_window;
    send_gesture(&mut state, Gesture::PointerDown(1, at), &mut player);
    send_gesture(&mut state, Gesture::PointerUp(1, at), &mut player);
    let page = state.details.clone().unwrap();
    assert_eq!(Some(player.session.now()), page.returned);
    assert!(page.applied_at.is_some() && page.applied_at <= page.returned);
    assert_eq!(
        state.viewport.time_window, view,
        "the chart must not scroll"
    );
    operation_point(&state, 2);
}

#[test]
fn keyboard_selects_operations() {
    let (mut state, mut player) = chart_with_two_operations();
    for (forward, id) in [(true, 1), (true, 2), (true, 2), (false, 1)] {
        send_gesture(&mut state, Gesture::MoveSelection(forward), &mut player);
        assert_eq!(state.selected, Some(OperationId(id)));
    }
    let selected = state.selected.map(Selectable::Operation);
    let spots = &state.diagram.as_ref().unwrap().hit_targets;
    assert!(spots.iter().any(|spot| Some(spot.target) == selected));
    let now = player.session.now();
    send_gesture(&mut state, Gesture::SeekToSelected, &mut player);
    assert!(player.session.now() < now);
}

#[test]
fn revealed_operation_is_scrolled_into_view() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 20_000_000);
    state.drop_diagram();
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
    send_gesture(&mut state, Gesture::Resize(400.0, 300.0), &mut player);
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 2));
    let shapes = state.diagram.as_ref().unwrap().shapes.iter();
    let writes = shapes.filter(|shape| shape.style == quorum_view::sequence::ShapeStyle::Write);
    assert_eq!(writes.count(), 2);
    put(&mut player, "later");
    advance(&mut player, 200_000);
    state.refresh(&player);
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 3));
}

#[test]
fn fitted_chart_stays_still_until_playhead_reaches_edge() {
    let (mut state, mut player) = chart_with_two_operations();
    let view = state.viewport.time_window;
    assert!(
        !ChartScrollAnimation::new(&state.viewport, player.session.now()).scrolls_under_playhead
    );
    advance(&mut player, 10_000);
    state.refresh(&player);
    assert_eq!(state.viewport.time_window, view);
    while player.session.now() <= view.to() {
        advance(&mut player, 10_000);
        state.refresh(&player);
    }
    assert_ne!(state.viewport.time_window, view);
    assert!(player.session.now() <= state.viewport.time_window.to());
    assert!(is_visible(&state, &player, 1));
}

#[test]
fn chart_is_stale_when_playhead_moves_far() {
    let (mut state, mut player) = chart_with_two_operations();
    assert!(!state.has_playhead_drifted(&player));
    player.session.advance(state.viewport.time_window.span_us);
    assert!(state.has_playhead_drifted(&player));
    state.drop_diagram();
    assert!(
        !state.has_playhead_drifted(&player),
        "a hidden chart is never stale"
    );
}

#[test]
fn manual_zoom_or_pan_persists_until_fit() {
    for gesture in [
        Gesture::Zoom(500),
        Gesture::Pan(-300),
        Gesture::FollowPlayhead,
    ] {
        let (mut state, mut player) = chart_with_two_operations();
        let fitted = state.viewport.time_window;
        send_gesture(&mut state, gesture, &mut player);
        let view = state.viewport.time_window;
        assert_ne!(view, fitted, "{gesture:?}");
        state.refresh(&player);
        assert_eq!(state.viewport.time_window, view, "{gesture:?}");
        send_gesture(&mut state, Gesture::ZoomToFit, &mut player);
        assert_eq!(state.viewport.time_window, fitted, "{gesture:?}");
    }
}

#[test]
fn long_run_fits_in_chart() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 120_000_000);
    put(&mut player, "later");
    advance(&mut player, 200_000);
    state.refresh(&player);
    let view = state.viewport.time_window;
    assert!(view.span_us > 120_000_000);
    assert!(is_visible(&state, &player, 1) && is_visible(&state, &player, 3));
    send_gesture(&mut state, Gesture::Zoom(1_500), &mut player);
    assert!(state.viewport.time_window.span_us > view.span_us);
}

#[test]
fn prefix_filter_refits_chart_to_matching_operations() {
    let (mut state, mut player) = chart_with_two_operations();
    advance(&mut player, 20_000_000);
    put(&mut player, "other");
    advance(&mut player, 200_000);
    send(&mut state, Message::SetPrefix("oth".into()), &mut player);
    assert!(is_visible(&state, &player, 3) && !is_visible(&state, &player, 1));
    send(&mut state, Message::SetPrefix(String::new()), &mut player);
    assert!(is_visible(&state, &player, 1));
}
