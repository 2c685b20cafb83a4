use super::super::trial::{pass, written};
use super::*;
use crate::cluster::{Action, OperationId};
use crate::raft::NodeId;
use crate::ui::run::{Allowed, Permission};

/// A run in which the latest entry has been written by a client.
fn answered() -> (State, Run, Topic) {
    let mut run = written(1);
    let node = run.session.world().leader().unwrap().server().unwrap();
    let index = node.node().last_index();
    let topic = Topic::Entry(index, node.node().term_at(index).unwrap());
    let mut state = State::default();
    state.ask(Some(topic), &mut run);
    (state, run, topic)
}

/// Sends a message, and refreshes the answer.
fn send(state: &mut State, message: Message, run: &mut Run) {
    state.update(message, run);
    state.refresh(run);
}

#[test]
fn the_answer_stays_while_its_links_are_followed_and_is_given_anew_afterwards() {
    let (mut state, mut run, topic) = answered();
    let here = run.session.position();
    let answer = state.why.clone().unwrap();
    let called = answer.chain[0].at.unwrap();
    send(&mut state, Message::Go(called), &mut run);
    assert_eq!(run.session.position(), called);
    assert_eq!(state.why.as_ref(), Some(&answer));
    assert!(state.now < state.asked);
    send(&mut state, Message::Back, &mut run);
    assert_eq!(run.session.position(), here);
    assert_eq!(state.why.as_ref(), Some(&answer));
    assert_eq!(state.now, here);

    send(&mut state, Message::Go(called), &mut run);
    state.ask(Some(topic), &mut run);
    assert_eq!(state.asked, called, "asked again in the past");
    assert_ne!(state.why.as_ref(), Some(&answer));
}

#[test]
fn whoever_acts_in_the_past_gets_an_answer_for_the_new_branch() {
    let (mut state, mut run, _) = answered();
    let called = state.why.as_ref().unwrap().chain[0].at.unwrap();
    send(&mut state, Message::Go(called), &mut run);
    let member = NodeId(1);
    assert!(run.try_action(Action::Crash { member }, ViewId::Stage));
    state.refresh(&run);
    assert_eq!(state.asked, run.session.position());
}

#[test]
fn the_answer_is_as_new_as_the_run() {
    let (mut state, mut run, _) = answered();
    let asked = state.asked;
    pass(&mut run, 100_000);
    state.refresh(&run);
    assert!(state.asked > asked);
}

#[test]
fn an_index_means_the_leaders_entry_and_none_where_there_is_none() {
    let (_, run, topic) = answered();
    let Topic::Entry(index, _) = topic else {
        unreachable!();
    };
    assert_eq!(entry(index, &run), Some(topic));
    assert_eq!(entry(Index(99), &run), None);
}

#[test]
fn a_future_is_a_branch_in_which_the_power_fails_and_some_members_never_return() {
    let (mut state, mut run, _) = answered();
    let certainty = state.line.certainty.clone().unwrap();
    // The leader alone has the entry on its disk, and never returns.
    let leader = run.session.world().leader().unwrap().id();
    let (main, at) = (run.session.current_branch(), certainty.told[1].at);
    send(&mut state, Message::Watch(at, vec![leader]), &mut run);
    assert_ne!(run.session.current_branch(), main);
    let running = run
        .session
        .world()
        .members()
        .filter(|it| it.server().is_some());
    let running: Vec<NodeId> = running.map(|member| member.id()).collect();
    assert!(running.len() == 2 && !running.contains(&leader));
    assert!(run.playback.playing);
    assert!(
        run.status
            .clone()
            .unwrap()
            .contains(&format!("and infra{leader} will never come back."))
    );
    pass(&mut run, 2_000_000);
    state.refresh(&run);
    let lost = state.line.certainty.clone().unwrap();
    assert_eq!(lost.verdict, crate::view::certainty::CertaintyStatus::Gone);
    send(&mut state, Message::Back, &mut run);
    assert_eq!(run.session.current_branch(), main);
    assert_eq!(
        state.line.certainty,
        Some(certainty),
        "the next row can be tried"
    );
}

#[test]
fn no_future_is_played_where_faults_are_not_allowed() {
    let (mut state, mut run, _) = answered();
    run.allowed = Allowed::only(vec![Permission::Time]);
    let here = run.session.position();
    send(
        &mut state,
        Message::Watch(SimTime::ZERO, vec![NodeId(1)]),
        &mut run,
    );
    assert_eq!((run.session.position(), &run.status), (here, &None));
    assert!(run.notice.is_some() && state.left.is_none());
}

#[test]
fn a_final_answer_is_not_looked_up_again_unless_time_goes_back() {
    let (mut state, mut run, entry) = answered();
    for topic in [entry, Topic::Operation(OperationId(1))] {
        state.ask(Some(topic), &mut run);
        let here = run.session.position();
        state.why.take().unwrap();
        pass(&mut run, 100_000);
        state.refresh(&run);
        assert_eq!(state.why, None);
        run.go(here);
        state.refresh(&run);
        assert!(state.why.is_some());
    }
}

#[test]
fn a_future_leaves_the_run_alone_at_any_moment_and_is_about_the_write() {
    for is_early in [true, false] {
        let (mut state, mut run, _) = answered();
        let (main, end) = (run.session.current_branch(), run.session.end());
        let sent = state.line.certainty.as_ref().unwrap().axis.begin;
        let at = if is_early { sent } else { end.time };
        send(&mut state, Message::Watch(at, vec![NodeId(1)]), &mut run);
        assert_ne!(run.session.current_branch(), main);
        assert_eq!(run.question, Some(Topic::Operation(OperationId(1))));
        send(&mut state, Message::Back, &mut run);
        assert_eq!(run.session.end(), end);
    }
}
