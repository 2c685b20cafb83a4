//! Tests of the inspector's keys tab: list virtualization, filtering and keyboard selection.

use super::super::test_support::{advance, player_with_keys};
use super::*;
use quorum_sim::SimTime;
use quorum_view::commands::CommandTarget;

/// Sends a message and returns the refreshed view model.
fn send(state: &mut State, message: Message, player: &Player) -> Shared<KeysView> {
    state.update(message);
    state.refresh(player);
    state.view_model.clone().unwrap()
}

#[test]
fn long_list_renders_only_visible_rows() {
    let player = player_with_keys(120);
    let mut state = State::default();
    let view = send(&mut state, Message::Scrolled(60, 10), &player);
    assert_eq!(view.total, 120);
    assert!(view.rows.len() < 40 && view.first_row <= 60);
    assert!(view.first_row + view.rows.len() >= 70);
    let next = send(&mut state, Message::Scrolled(61, 10), &player);
    assert!(next == view, "scrolling by one row must not re-render");
    let view = send(&mut state, Message::SetPrefix("key011".to_owned()), &player);
    assert_eq!((view.total, view.first_row), (10, 0));
}

#[test]
fn keyboard_moves_selection_through_list() {
    let player = player_with_keys(30);
    let mut state = State::default();
    state.refresh(&player);
    for (rows, name) in [
        (1, "key0000"),
        (1, "key0001"),
        (10, "key0011"),
        (-1, "key0010"),
        (isize::MAX, "key0029"),
        (isize::MIN, "key0000"),
    ] {
        let view = send(&mut state, Message::MoveSelection(rows), &player);
        let open = view.selected.as_ref().unwrap();
        assert_eq!(open.row.name, name);
        assert_eq!(open.index, Some(state.scroll_request.row));
    }
    let view = send(&mut state, Message::Select(None), &player);
    assert!(view.selected.is_none());
    let view = send(&mut state, Message::MoveSelection(isize::MAX), &player);
    assert_eq!(view.selected.as_ref().unwrap().row.name, "key0029");
}

#[test]
fn list_shows_selected_members_keys_at_playhead() {
    let mut player = player_with_keys(1);
    let mut state = State::default();
    state.refresh(&player);
    let follower = NodeId(player.selected_member().0 % 3 + 1);
    player.select(CommandTarget::Member(follower));
    state.refresh(&player);
    assert_eq!(state.view_model.as_ref().unwrap().member, follower);
    player.seek_time(SimTime(1_000_000));
    advance(&mut player, 0);
    state.refresh(&player);
    assert_eq!(state.view_model.as_ref().unwrap().total, 0);
}

#[test]
fn reopened_list_starts_at_top() {
    let player = player_with_keys(120);
    let mut state = State::default();
    assert!(send(&mut state, Message::Scrolled(60, 10), &player).first_row > 0);
    state.drop_view_model();
    state.refresh(&player);
    assert_eq!(state.view_model.as_ref().unwrap().first_row, 0);
}
