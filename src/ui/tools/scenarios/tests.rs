//! Native tests of how the scenarios panel drives the player.

use super::*;
use crate::ui::player::ViewId;
use quorum_cluster::{Action, WorldOptions};
use quorum_raft::NodeId;
use quorum_script::SCENARIOS;
use quorum_timeline::Session;

/// The scenarios panel's state, together with a player.
struct Fixture {
    state: State,
    player: Player,
}

impl Fixture {
    fn new() -> Fixture {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        Fixture {
            state: State::default(),
            player: Player::new(session),
        }
    }

    fn send(&mut self, message: Message) {
        self.state.update(message, &mut self.player);
        for effect in self.player.take_effects() {
            if let Effect::ReplaceSession(session, plays) = effect {
                self.load_session(*session, plays);
            }
        }
        self.state.refresh(&self.player);
    }

    fn load_session(&mut self, session: Session, plays: bool) {
        self.player.replace_session(session, plays);
        self.state.reset();
    }

    fn open_with_script(&mut self, name: &str) {
        let found = SCENARIOS.iter().find(|scenario| scenario.name == name);
        self.send(Message::Open(found.unwrap()));
        self.send(Message::ToggleScript);
    }

    /// Seeks to the script statement with the given 0-based index.
    fn seek_statement(&mut self, statement: usize) {
        let position = self.active().script_steps().steps[statement].start;
        self.send(Message::Seek(position));
    }

    fn crash_member(&mut self) {
        let crash = Action::Crash { member: NodeId(1) };
        assert!(self.player.try_action(crash, ViewId::Stage));
        self.player.session.advance(500_000);
        self.state.refresh(&self.player);
    }

    fn active(&self) -> &ActiveScenario {
        self.state.active.as_ref().unwrap()
    }

    /// Simulates a page reload by saving the run and the scenario, and restoring them into a new fixture.
    fn reloaded(&self) -> Fixture {
        let saved = self.state.to_saved(&self.player);
        let mut fresh = Fixture::new();
        fresh.load_session(self.player.session.save().replay().unwrap(), false);
        if let Some(saved) = saved {
            fresh.state.restore(saved, &mut fresh.player);
            fresh.send(Message::ToggleScript);
        }
        fresh.state.refresh(&fresh.player);
        fresh
    }
}

#[test]
fn scenario_plays_from_the_start() {
    let mut page = Fixture::new();
    page.open_with_script("leader-crash");
    assert!(page.player.playback.is_playing);
    assert_eq!(page.player.session.steps(), 0);
    let status = page.player.status.as_ref().unwrap();
    assert!(status.contains("leader crashes"));
    page.player.session.advance(300_000);
    page.state.refresh(&page.player);
    let before = page.active().playback.progress.completed_statements;
    assert!(before > 0, "progress follows playback");
    page.send(Message::NextStep);
    assert_eq!(
        page.active().playback.progress.completed_statements,
        before,
        "plays, not jumps"
    );
    let wall = (0..6_000).find(|_| {
        page.player.advance(100_000);
        !page.player.playback.is_playing
    });
    page.state.refresh(&page.player);
    assert!(wall.is_some(), "playback stops at the next step");
    assert!(page.active().playback.progress.completed_statements > before);
    while page.active().playback.progress.can_seek.1 {
        page.send(Message::NextStep);
    }
    let all = page.active().script_steps().steps.len();
    assert_eq!(page.active().playback.progress.completed_statements, all);
    page.send(Message::PreviousStep);
    assert_eq!(
        page.active().playback.progress.completed_statements,
        all - 1
    );
    page.seek_statement(0);
    assert_eq!(page.player.session.steps(), 0);
}

#[test]
fn acting_by_hand_is_undone_by_returning_to_the_scenario() {
    let mut page = Fixture::new();
    page.open_with_script("leader-crash");
    page.seek_statement(3);
    let before = page.active().playback.progress.completed_statements;
    let main = page.player.session.current_branch();
    page.crash_member();
    assert!(page.active().playback.progress.has_branched);
    page.send(Message::ReturnToScript);
    assert_eq!(page.player.session.current_branch(), main);
    assert!(page.active().playback.progress.completed_statements >= before);
    let other = Session::new(WorldOptions::with_members(5), 1).unwrap();
    page.load_session(other, true);
    assert_eq!(
        page.state.to_saved(&page.player),
        None,
        "no active scenario"
    );
}

#[test]
fn reload_restores_the_scenario() {
    let mut page = Fixture::new();
    page.open_with_script("leader-crash");
    page.seek_statement(3);
    let reloaded = page.reloaded();
    assert_eq!(reloaded.active().scenario, page.active().scenario);
    assert_eq!(
        reloaded.active().playback.progress,
        page.active().playback.progress
    );
    assert!(!reloaded.state.shows_list);
}

#[test]
fn reload_keeps_the_scenario_branch() {
    let mut page = Fixture::new();
    page.open_with_script("leader-crash");
    page.seek_statement(3);
    let before = page.active().playback.progress.completed_statements;
    page.crash_member();
    page.send(Message::ShowList);
    let mut reloaded = page.reloaded();
    assert!(reloaded.state.shows_list, "the list stays open");
    assert!(reloaded.active().playback.progress.has_branched);
    reloaded.send(Message::ReturnToScript);
    assert!(!reloaded.active().playback.progress.has_branched);
    assert!(reloaded.active().playback.progress.completed_statements >= before);
    assert!(Fixture::new().reloaded().state.active.is_none());
}

#[test]
fn steps_are_grouped_by_comment_by_default() {
    let mut page = Fixture::new();
    page.open_with_script("leader-crash");
    let statements = page.active().script_steps().steps.len();
    page.send(Message::ToggleScript);
    let active = page.active();
    assert!(active.script_steps().steps.len() < statements);
    let lines: Vec<&str> = active.scenario.script.lines().collect();
    let steps = active.script_steps().steps;
    let captions: Vec<&str> = steps.iter().map(|step| lines[step.line - 1]).collect();
    let are_comments = captions.iter().all(|line| line.starts_with("# "));
    assert!(are_comments, "{captions:?}");
    page.send(Message::NextStep);
    page.send(Message::NextStep);
    assert_eq!(
        page.active().playback.progress.completed_statements,
        1,
        "a second click jumps"
    );
}

#[test]
fn kubeadm_scenario_opens_with_its_keys() {
    let mut page = Fixture::new();
    page.open_with_script("kubeadm");
    assert!(page.player.session.is_live());
    let leader = page.player.session.world().leader().unwrap();
    assert_eq!(leader.server().unwrap().store().iter().count(), 3);
}
