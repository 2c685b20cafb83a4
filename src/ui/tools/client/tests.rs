//! Tests of the client tool on its own.

use super::*;
use crate::ui::player::ViewId;
use quorum_cluster::{Action, WorldOptions};
use quorum_timeline::Session;
use quorum_view::OutcomeView;

fn new_fixture() -> (Player, State) {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    session.advance(1_000_000);
    let mut player = Player::new(session);
    player.refresh(0);
    (player, State::default())
}

fn outcomes(state: &State) -> Vec<OutcomeView> {
    state
        .rows
        .iter()
        .flat_map(|row| row.outcome.clone())
        .collect()
}

#[test]
fn typed_request_goes_to_the_endpoint_and_gets_a_response() {
    let (mut player, mut write) = new_fixture();
    player.pin_endpoint(NodeId(2));
    write.update(
        Message::SetValue(FIRST_CLIENT, "ann".to_owned()),
        &mut player,
    );
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Write),
        &mut player,
    );
    player.sync_side_panels();
    write.refresh(&player);
    assert_eq!(outcomes(&write), [OutcomeView::Pending]);
    let row = &write.rows[0];
    assert_eq!(row.via, NodeId(2));
    assert_eq!(row.command, "name = ann");
    player.session.advance(1_000_000);
    player.sync_side_panels();
    write.refresh(&player);
    assert_eq!(
        outcomes(&write),
        [OutcomeView::Succeeded(vec!["OK".to_owned()])]
    );
}

#[test]
fn skip_to_response_without_quorum_ends_in_unknown_outcome() {
    let (mut player, mut write) = new_fixture();
    for member in [NodeId(1), NodeId(3)] {
        assert!(player.try_action(Action::Crash { member }, ViewId::Stage));
    }
    player.pin_endpoint(NodeId(2));
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Write),
        &mut player,
    );
    player.sync_side_panels();
    write.refresh(&player);
    let id = write.rows[0].operation;
    write.update(Message::SkipToResponse(id), &mut player);
    player.sync_side_panels();
    write.refresh(&player);
    assert!(matches!(
        outcomes(&write)[..],
        [OutcomeView::Indeterminate(_)]
    ));
}

#[test]
fn empty_key_is_rejected_in_the_form() {
    let (mut player, mut write) = new_fixture();
    write.update(Message::SetKey(FIRST_CLIENT, String::new()), &mut player);
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Read),
        &mut player,
    );
    assert!(matches!(
        player.take_effects()[..],
        [Effect::Focus("[name=key]")]
    ));
    assert!(player.error_for_view(ViewId::Write).is_some());
    assert!(player.session.operations().is_empty());
    write.update(
        Message::SetKey(FIRST_CLIENT, "name".to_owned()),
        &mut player,
    );
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Read),
        &mut player,
    );
    assert_eq!(player.error_for_view(ViewId::Write), None);
}

#[test]
fn run_without_requests_keeps_the_input_and_clears_the_responses() {
    let (mut player, mut write) = new_fixture();
    write.update(
        Message::SetKey(FIRST_CLIENT, "colour".to_owned()),
        &mut player,
    );
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Delete),
        &mut player,
    );
    player.sync_side_panels();
    write.refresh(&player);
    write.start_run(&new_fixture().0);
    assert_eq!(write.settings.key(FIRST_CLIENT), "colour");
    assert_eq!(write.rows.len(), 0);
}

#[test]
fn input_that_a_task_needs_is_sent_unchanged() {
    let (mut player, mut write) = new_fixture();
    write.prefill("a ".to_owned(), Some(String::new()));
    write.update(
        Message::Send(FIRST_CLIENT, ClientCommand::Write),
        &mut player,
    );
    assert_eq!(
        player.session.operations().get(0).unwrap().request(),
        Some(&quorum_kv::Request::put("a ", ""))
    );
}
