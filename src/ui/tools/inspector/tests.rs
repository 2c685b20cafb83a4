use super::trial::{pass, written};
use super::*;
use crate::cluster::{OperationId, WorldOptions};
use crate::raft::Index;
use crate::timeline::Session;
use crate::ui::run::Control;

/// Sends a message, and refreshes the page as the app does.
fn send(state: &mut State, message: Message, page: ViewId, run: &mut Run) {
    state.update(message, run);
    assert!(run.effects.is_empty());
    run.refresh(0);
    refresh(state, page, run);
}

/// Presses a button of the selected thing.
fn control(state: &mut State, control: Control, run: &mut Run) {
    run.control(control);
    run.refresh(0);
    refresh(state, ViewId::Selected, run);
}

/// Refreshes the inspector while this page is open.
fn refresh(state: &mut State, page: ViewId, run: &mut Run) {
    run.views = vec![page];
    state.refresh(run);
}

/// The pages that have something to show.
fn looked_up(state: &State) -> Vec<ViewId> {
    let pages = [
        (ViewId::Keys, state.keys.view.is_some()),
        (ViewId::Operations, state.operations.picture.is_some()),
        (ViewId::Checks, state.checks.is_some()),
    ];
    let there = pages.into_iter().filter(|(_, there)| *there);
    there.map(|(page, _)| page).collect()
}

#[test]
fn a_page_costs_nothing_while_it_is_not_shown() {
    let mut run = written(2);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut run);
    assert_eq!(looked_up(&state), []);
    refresh(&mut state, ViewId::Keys, &mut run);
    assert_eq!(looked_up(&state), [ViewId::Keys]);
    refresh(&mut state, ViewId::Checks, &mut run);
    assert_eq!(looked_up(&state), [ViewId::Checks]);
    send(&mut state, Message::Seen(false), ViewId::Checks, &mut run);
    assert_eq!(looked_up(&state), [], "the drawer is closed");
    pass(&mut run, 10_000);
    refresh(&mut state, ViewId::Checks, &mut run);
    assert_eq!(looked_up(&state), []);
    send(&mut state, Message::Seen(true), ViewId::Checks, &mut run);
    assert_eq!(looked_up(&state), [ViewId::Checks]);
}

#[test]
fn a_new_client_is_one_that_has_not_sent_anything() {
    let mut run = written(1);
    State::default().update(Message::NewClient, &mut run);
    let unused = Navigation::Select(CommandTarget::Client(ClientId(1)), true);
    assert!(matches!(run.effects[..], [Effect::Navigate(to)] if to == unused));
}

#[test]
fn a_command_takes_the_numbers_that_are_typed_and_is_set_back() {
    let mut run = written(0);
    let mut state = State::default();
    let member = run.member;
    let faster = |run: &Run| {
        let view = run.selection.commands.iter();
        let mut view = view.filter(|view| view.command == Command::ClockRate);
        view.next().unwrap().changed
    };
    let place = Command::ClockRate.parameters()[0];
    send(
        &mut state,
        Message::Number(place, "20".into()),
        ViewId::Selected,
        &mut run,
    );
    let clock = Control::Do(Command::ClockRate, ViewId::Selected);
    control(&mut state, clock, &mut run);
    assert!(faster(&run), "{:?}", run.notice);
    send(
        &mut state,
        Message::Usual(Command::ClockRate),
        ViewId::Selected,
        &mut run,
    );
    assert!(!faster(&run));
    send(
        &mut state,
        Message::Number(place, "fast".into()),
        ViewId::Selected,
        &mut run,
    );
    control(&mut state, clock, &mut run);
    assert!(run.notice_at(ViewId::Selected).is_some() && !faster(&run));
    assert_eq!(run.member, member);
}

#[test]
fn a_fault_for_a_while_and_later_is_planned_as_typed() {
    let mut run = written(0);
    let mut state = State::default();
    for typed in [Message::Lasts("2".into()), Message::At("9".into())] {
        send(&mut state, typed, ViewId::Selected, &mut run);
    }
    let crash = Control::Do(Command::Crash, ViewId::Selected);
    control(&mut state, crash, &mut run);
    let fault = &run.frame.faults[0];
    assert!(fault.planned && fault.at.0 == 9_000_000);
}

#[test]
fn the_disk_of_a_member_is_shown_while_the_member_is_down() {
    let mut run = written(2);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut run);
    assert_eq!(state.member.disk, None);
    let crash = Control::Do(Command::Crash, ViewId::Selected);
    control(&mut state, crash, &mut run);
    let keys = state.member.disk.as_ref().map(|disk| disk.keys.len());
    assert_eq!(keys, Some(2));
    let restart = Control::Do(Command::Restart, ViewId::Selected);
    control(&mut state, restart, &mut run);
    assert_eq!(state.member.disk, None);
}

#[test]
fn the_command_that_starts_a_member_is_shown_when_it_is_asked_for() {
    let mut run = written(0);
    let mut state = State::default();
    refresh(&mut state, ViewId::Selected, &mut run);
    assert_eq!(state.member.command, None);
    send(&mut state, Message::Flags, ViewId::Selected, &mut run);
    let name = format!("--name infra{}", run.member);
    assert!(state.member.command.as_ref().unwrap().contains(&name));
}

#[test]
fn what_is_asked_about_is_known_to_others() {
    let mut run = written(1);
    let mut state = State::default();
    assert_eq!(run.asked_entry(), None);
    state.why.ask(why::entry(Index(1), &run), &mut run);
    assert_eq!(run.asked_entry(), Some(Index(1)));
    state.why.ask(None, &mut run);
    assert_eq!(run.asked_entry(), None);
}

#[test]
fn another_run_begins_without_the_choices_of_the_last_one() {
    let mut run = written(1);
    let mut state = State::default();
    send(&mut state, Message::Flags, ViewId::Selected, &mut run);
    state.operations.show(OperationId(1), &run);
    state.why.ask(why::entry(Index(1), &run), &mut run);
    let next = Session::new(WorldOptions::with_members(3), 2).unwrap();
    run.adopt(next, false);
    state.reset();
    assert_eq!(run.asked_entry(), None);
    refresh(&mut state, ViewId::Selected, &mut run);
    assert!(state.member.command.is_some(), "it stays open");
}
