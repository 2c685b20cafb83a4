//! Tests of the inspector's *Why?* tab: caching of explanations, and playing failure scenarios.

use super::super::test_support::{advance, player_with_keys};
use super::*;
use crate::ui::player::{Permission, Permissions};
use quorum_cluster::{Action, OperationId};
use quorum_raft::NodeId;

/// Writes one key and opens the *Why?* query for the resulting log entry.
fn query_latest_entry() -> (State, Player, Topic) {
    let mut player = player_with_keys(1);
    let node = player.session.world().leader().unwrap().server().unwrap();
    let index = node.node().last_index();
    let topic = Topic::Entry(index, node.node().term_at(index).unwrap());
    let mut state = State::default();
    state.open_query(Some(topic), &mut player);
    (state, player, topic)
}

/// Sends a message and refreshes the explanation.
fn send(state: &mut State, message: Message, player: &mut Player) {
    state.update(message, player);
    state.refresh(player);
}

#[test]
fn explanation_is_frozen_while_following_its_links() {
    let (mut state, mut player, topic) = query_latest_entry();
    let position = player.session.position();
    let answer = state.explanation.clone().unwrap();
    let called = answer.reasons[0].at.unwrap();
    send(&mut state, Message::SeekPosition(called), &mut player);
    assert_eq!(player.session.position(), called);
    assert_eq!(state.explanation.as_ref(), Some(&answer));
    assert!(state.current_position < state.asked_at);
    send(&mut state, Message::ReturnToQueryTime, &mut player);
    assert_eq!(player.session.position(), position);
    assert_eq!(state.explanation.as_ref(), Some(&answer));
    assert_eq!(state.current_position, position);

    send(&mut state, Message::SeekPosition(called), &mut player);
    state.open_query(Some(topic), &mut player);
    assert_eq!(state.asked_at, called, "asked again in the past");
    assert_ne!(state.explanation.as_ref(), Some(&answer));
}

#[test]
fn acting_in_past_recomputes_explanation_for_new_branch() {
    let (mut state, mut player, _) = query_latest_entry();
    let called = state.explanation.as_ref().unwrap().reasons[0].at.unwrap();
    send(&mut state, Message::SeekPosition(called), &mut player);
    let member = NodeId(1);
    assert!(player.try_action(Action::Crash { member }, ViewId::Stage));
    state.refresh(&player);
    assert_eq!(state.asked_at, player.session.position());
}

#[test]
fn explanation_follows_playhead() {
    let (mut state, mut player, _) = query_latest_entry();
    let asked = state.asked_at;
    advance(&mut player, 100_000);
    state.refresh(&player);
    assert!(state.asked_at > asked);
}

#[test]
fn index_resolves_to_leaders_entry_or_none() {
    let (_, player, topic) = query_latest_entry();
    let Topic::Entry(index, _) = topic else {
        unreachable!();
    };
    assert_eq!(topic_for_log_index(index, &player), Some(topic));
    assert_eq!(topic_for_log_index(Index(99), &player), None);
}

#[test]
fn scenario_forks_branch_with_power_failure_and_lost_members() {
    let (mut state, mut player, _) = query_latest_entry();
    let certainty = state.queried_entry_certainty.certainty.clone().unwrap();
    // The leader alone has the entry on its disk, and never returns.
    let leader = player.session.world().leader().unwrap().id();
    let (main, at) = (player.session.current_branch(), certainty.events[1].at);
    let scenario = Message::PlayFailureScenario(at, vec![leader]);
    send(&mut state, scenario, &mut player);
    assert_ne!(player.session.current_branch(), main);
    let members = player.session.world().members();
    let running = members.filter(|member| member.server().is_some());
    let running: Vec<NodeId> = running.map(|member| member.id()).collect();
    assert!(running.len() == 2 && !running.contains(&leader));
    assert!(player.playback.is_playing);
    let status = player.status.clone().unwrap();
    assert!(status.contains(&format!("and infra{leader} will never come back.")));
    advance(&mut player, 2_000_000);
    state.refresh(&player);
    let lost = state.queried_entry_certainty.certainty.clone().unwrap();
    assert_eq!(lost.status, quorum_view::certainty::CertaintyStatus::Lost);
    send(&mut state, Message::ReturnToQueryTime, &mut player);
    assert_eq!(player.session.current_branch(), main);
    let restored = state.queried_entry_certainty.certainty;
    assert_eq!(restored, Some(certainty), "the original chart is back");
}

#[test]
fn scenario_is_rejected_when_faults_are_not_allowed() {
    let (mut state, mut player, _) = query_latest_entry();
    player.permissions = Permissions::only(vec![Permission::ControlPlayback]);
    let position = player.session.position();
    let scenario = Message::PlayFailureScenario(SimTime::ZERO, vec![NodeId(1)]);
    send(&mut state, scenario, &mut player);
    assert_eq!(player.session.position(), position);
    assert_eq!(player.status, None);
    assert!(player.error.is_some() && state.scenario_origin.is_none());
}

#[test]
fn final_explanation_is_cached_until_rewind() {
    let (mut state, mut player, entry) = query_latest_entry();
    for topic in [entry, Topic::Operation(OperationId(1))] {
        state.open_query(Some(topic), &mut player);
        let position = player.session.position();
        state.explanation.take().unwrap();
        advance(&mut player, 100_000);
        state.refresh(&player);
        assert_eq!(state.explanation, None);
        player.seek_position(position);
        state.refresh(&player);
        assert!(state.explanation.is_some());
    }
}

#[test]
fn scenario_preserves_original_branch_and_queries_the_write() {
    for is_early in [true, false] {
        let (mut state, mut player, _) = query_latest_entry();
        let (main, end) = (player.session.current_branch(), player.session.end());
        let sent = state
            .queried_entry_certainty
            .certainty
            .as_ref()
            .unwrap()
            .axis
            .begin;
        let at = if is_early { sent } else { end.time };
        let scenario = Message::PlayFailureScenario(at, vec![NodeId(1)]);
        send(&mut state, scenario, &mut player);
        assert_ne!(player.session.current_branch(), main);
        assert_eq!(player.why.topic(), Some(Topic::Operation(OperationId(1))));
        send(&mut state, Message::ReturnToQueryTime, &mut player);
        assert_eq!(player.session.end(), end);
    }
}
