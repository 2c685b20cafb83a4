use super::super::trial::{pass, written};
use super::*;
use crate::sim::SimTime;
use crate::view::commands::CommandTarget;

/// Sends a message, and returns what the page shows then.
fn send(state: &mut State, message: Message, run: &Run) -> Shared<KeysView> {
    state.update(message);
    state.refresh(run);
    state.view.clone().unwrap()
}

#[test]
fn of_a_long_list_only_the_rows_in_sight_are_made() {
    let run = written(120);
    let mut state = State::default();
    let view = send(&mut state, Message::Scroll(60, 10), &run);
    assert_eq!(view.total, 120);
    assert!(view.rows.len() < 40 && view.first <= 60);
    assert!(view.first + view.rows.len() >= 70);
    let next = send(&mut state, Message::Scroll(61, 10), &run);
    assert!(next == view, "a row more is no news");
    let view = send(&mut state, Message::Prefix("key011".to_owned()), &run);
    assert_eq!((view.total, view.first), (10, 0));
}

#[test]
fn the_keys_of_the_keyboard_go_through_the_list() {
    let run = written(30);
    let mut state = State::default();
    state.refresh(&run);
    for (rows, name) in [
        (1, "key0000"),
        (1, "key0001"),
        (10, "key0011"),
        (-1, "key0010"),
        (isize::MAX, "key0029"),
        (isize::MIN, "key0000"),
    ] {
        let view = send(&mut state, Message::Move(rows), &run);
        let open = view.open.as_ref().unwrap();
        assert_eq!(open.row.name, name);
        assert_eq!(open.place, Some(state.reveal.row));
    }
    assert!(send(&mut state, Message::Open(None), &run).open.is_none());
    let view = send(&mut state, Message::Move(isize::MAX), &run);
    assert_eq!(view.open.as_ref().unwrap().row.name, "key0029");
}

#[test]
fn the_keys_are_those_of_the_selected_member_at_the_playhead() {
    let mut run = written(1);
    let mut state = State::default();
    state.refresh(&run);
    let follower = NodeId(run.member.0 % 3 + 1);
    run.select(CommandTarget::Member(follower));
    state.refresh(&run);
    assert_eq!(state.view.as_ref().unwrap().member, follower);
    run.go_to(SimTime(1_000_000));
    pass(&mut run, 0);
    state.refresh(&run);
    assert_eq!(state.view.as_ref().unwrap().total, 0);
}

#[test]
fn who_comes_back_sees_the_list_from_its_beginning() {
    let run = written(120);
    let mut state = State::default();
    assert!(send(&mut state, Message::Scroll(60, 10), &run).first > 0);
    state.hide();
    state.refresh(&run);
    assert_eq!(state.view.as_ref().unwrap().first, 0);
}
