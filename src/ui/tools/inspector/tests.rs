//! Tests of the inspector: lazy refresh of its tabs, the fault form, and reset for a new run.

use super::test_support::{advance, player_with_keys};
use super::*;
use crate::ui::player::PlayerMessage;
use quorum_cluster::{OperationId, WorldOptions};
use quorum_raft::Index;
use quorum_timeline::Session;

/// Sends a message and refreshes the inspector with `page` open, as the app does.
fn send(state: &mut State, message: Message, page: ViewId, player: &mut Player) {
    state.update(message, player);
    assert!(player.take_effects().is_empty());
    player.refresh(0);
    refresh(state, page, player);
}

/// Simulates a click on a command button for the current selection.
fn press_control(state: &mut State, control: PlayerMessage, player: &mut Player) {
    player.handle_message(control);
    player.refresh(0);
    refresh(state, ViewId::Selected, player);
}

/// Refreshes the inspector with `page` open.
fn refresh(state: &mut State, page: ViewId, player: &mut Player) {
    player.open_views = vec![page];
    state.refresh(player);
}

/// Returns the inspector tabs that currently hold computed data.
fn pages_with_data(state: &State) -> Vec<ViewId> {
    let pages = [
        (ViewId::Keys, state.keys.view_model.is_some()),
        (ViewId::Operations, state.operations.diagram.is_some()),
        (ViewId::Checks, state.checks.is_some()),
    ];
    let filled = pages.into_iter().filter(|(_, filled)| *filled);
    filled.map(|(page, _)| page).collect()
}

#[test]
fn hidden_page_is_not_computed() {
    let mut player = player_with_keys(2);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut player);
    assert_eq!(pages_with_data(&state), []);
    refresh(&mut state, ViewId::Keys, &mut player);
    assert_eq!(pages_with_data(&state), [ViewId::Keys]);
    refresh(&mut state, ViewId::Checks, &mut player);
    assert_eq!(pages_with_data(&state), [ViewId::Checks]);
    let hide = Message::SetVisible(false);
    send(&mut state, hide, ViewId::Checks, &mut player);
    assert_eq!(pages_with_data(&state), [], "the drawer is closed");
    advance(&mut player, 10_000);
    refresh(&mut state, ViewId::Checks, &mut player);
    assert_eq!(pages_with_data(&state), []);
    let show = Message::SetVisible(true);
    send(&mut state, show, ViewId::Checks, &mut player);
    assert_eq!(pages_with_data(&state), [ViewId::Checks]);
}

#[test]
fn new_client_selects_unused_id() {
    let mut player = player_with_keys(1);
    State::default().update(Message::SelectUnusedClient, &mut player);
    let unused = Navigation::Select(CommandTarget::Client(ClientId(1)), true);
    assert!(matches!(player.take_effects()[..], [Effect::Navigate(to)] if to == unused));
}

#[test]
fn command_uses_typed_parameters_and_restores_default() {
    let mut player = player_with_keys(0);
    let mut state = State::default();
    let member = player.selected_member();
    let faster = |player: &Player| {
        let mut commands = player.selection().commands.iter();
        let view = commands.find(|view| view.command == Command::ClockRate);
        view.unwrap().changed
    };
    let parameter = Command::ClockRate.parameters()[0];
    let valid = Message::SetParameter(parameter, "20".into());
    send(&mut state, valid, ViewId::Selected, &mut player);
    let clock = PlayerMessage::RunCommand(Command::ClockRate, ViewId::Selected);
    press_control(&mut state, clock, &mut player);
    assert!(faster(&player), "{:?}", player.error);
    let restore = Message::ResetSetting(Command::ClockRate);
    send(&mut state, restore, ViewId::Selected, &mut player);
    assert!(!faster(&player));
    let invalid = Message::SetParameter(parameter, "fast".into());
    send(&mut state, invalid, ViewId::Selected, &mut player);
    press_control(&mut state, clock, &mut player);
    assert!(player.error_for_view(ViewId::Selected).is_some() && !faster(&player));
    assert_eq!(player.selected_member(), member);
}

#[test]
fn fault_with_duration_and_start_time_is_scheduled() {
    let mut player = player_with_keys(0);
    let mut state = State::default();
    for typed in [
        Message::SetFaultDuration("2".into()),
        Message::SetFaultStartTime("9".into()),
    ] {
        send(&mut state, typed, ViewId::Selected, &mut player);
    }
    let crash = PlayerMessage::RunCommand(Command::Crash, ViewId::Selected);
    press_control(&mut state, crash, &mut player);
    let fault = &player.frame().faults[0];
    assert!(fault.scheduled && fault.at.0 == 9_000_000);
}

#[test]
fn disk_is_shown_only_while_member_is_down() {
    let mut player = player_with_keys(2);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut player);
    assert_eq!(state.member_state.disk_contents, None);
    let crash = PlayerMessage::RunCommand(Command::Crash, ViewId::Selected);
    press_control(&mut state, crash, &mut player);
    let keys = state
        .member_state
        .disk_contents
        .as_ref()
        .map(|disk| disk.keys.len());
    assert_eq!(keys, Some(2));
    let restart = PlayerMessage::RunCommand(Command::Restart, ViewId::Selected);
    press_control(&mut state, restart, &mut player);
    assert_eq!(state.member_state.disk_contents, None);
}

#[test]
fn toggle_shows_start_command() {
    let mut player = player_with_keys(0);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut player);
    assert_eq!(state.member_state.start_command, None);
    let toggle = Message::ToggleStartCommand;
    send(&mut state, toggle, ViewId::Selected, &mut player);
    let name = format!("--name infra{}", player.selected_member());
    assert!(
        state
            .member_state
            .start_command
            .as_ref()
            .unwrap()
            .contains(&name)
    );
}

#[test]
fn queried_entry_is_exposed_by_player() {
    let mut player = player_with_keys(1);
    let mut state = State::default();
    assert_eq!(player.explained_entry(), None);
    let topic = why::topic_for_log_index(Index(1), &player);
    state.why.open_query(topic, &mut player);
    assert_eq!(player.explained_entry(), Some(Index(1)));
    state.why.open_query(None, &mut player);
    assert_eq!(player.explained_entry(), None);
}

#[test]
fn new_run_clears_query_but_keeps_start_command_open() {
    let mut player = player_with_keys(1);
    let mut state = State::default();
    let toggle = Message::ToggleStartCommand;
    send(&mut state, toggle, ViewId::Selected, &mut player);
    state.operations.select_and_reveal(OperationId(1), &player);
    let topic = why::topic_for_log_index(Index(1), &player);
    state.why.open_query(topic, &mut player);
    let next = Session::new(WorldOptions::with_members(3), 2).unwrap();
    player.replace_session(next, false);
    state.reset();
    assert_eq!(player.explained_entry(), None);
    refresh(&mut state, ViewId::Selected, &mut player);
    assert!(state.member_state.start_command.is_some(), "it stays open");
}
