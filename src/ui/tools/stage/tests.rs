//! Tests of the stage's message handling, without a browser.

use super::*;
use crate::ui::player::PlayerMessage;
use quorum_cluster::{Address, WorldOptions};
use quorum_timeline::Session;
use quorum_view::RoleView;
use quorum_view::commands::{Command, Direction};

struct Fixture {
    player: Player,
}

fn new_fixture(members: usize) -> Fixture {
    let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
    Fixture {
        player: Player::new(session),
    }
}

impl Fixture {
    /// Sends a message, applies any selection effects and refreshes the stage. Returns the remaining effects.
    fn send(&mut self, message: Message) -> Vec<Effect> {
        State.update(message, &mut self.player);
        let mut effects = self.player.take_effects();
        effects.retain(|effect| match effect {
            Effect::OpenCard(target) => {
                self.select(*target);
                false
            }
            _ => true,
        });
        self.player.refresh(0);
        effects
    }

    fn send_to_player(&mut self, control: PlayerMessage) {
        self.player.handle_message(control);
        self.player.refresh(0);
    }

    fn select(&mut self, target: CommandTarget) {
        assert!(self.player.select(target));
    }

    fn is_connected(&self, from: u64, to: u64) -> bool {
        let world = self.player.session.world();
        world.connected(NodeId(from), NodeId(to))
    }

    fn groups(&self) -> Vec<Vec<NodeId>> {
        (*self.player.frame().partition_groups).clone()
    }
}

fn ids<const N: usize>(ids: [u64; N]) -> Vec<NodeId> {
    ids.map(NodeId).into()
}

fn link(from: u64, to: u64) -> CommandTarget {
    CommandTarget::Link(Address::Member(NodeId(from)), Address::Member(NodeId(to)))
}

fn heal_message<const N: usize>(members: [u64; N]) -> Message {
    let (from, to) = (ids(members), Vec::new());
    Message::MovePartitionLine {
        from_members: from,
        to_members: to,
    }
}

#[test]
fn new_line_replaces_the_partition_and_each_line_heals_separately() {
    let mut stage = new_fixture(5);
    stage
        .player
        .repartition(vec![ids([2, 3]), ids([1]), ids([4]), ids([5])]);
    stage.player.refresh(0);
    stage.send(heal_message([4]));
    assert_eq!(stage.groups().len(), 3);
    stage.send(Message::Split(ids([1, 2, 3]), ids([4, 5])));
    assert_eq!(stage.groups(), [ids([1, 2, 3]), ids([4, 5])]);
    let (from, to) = (ids([4, 5]), ids([5]));
    stage.send(Message::MovePartitionLine {
        from_members: from,
        to_members: to,
    });
    assert_eq!(stage.groups(), [ids([1, 2, 3, 4]), ids([5])]);
    stage.send(heal_message([5]));
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn line_beside_all_members_is_rejected() {
    let mut stage = new_fixture(3);
    stage.send(Message::Split(ids([1, 2, 3]), ids([])));
    assert!(stage.player.error_for_view(ViewId::Stage).is_some());
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn partition_and_heal_keep_individually_cut_links() {
    let mut stage = new_fixture(5);
    stage.select(link(1, 2));
    stage.send_to_player(PlayerMessage::SetLinkDirection(Direction::Forward));
    stage.send_to_player(PlayerMessage::RunCommand(Command::Cut, ViewId::Stage));
    assert!(!stage.is_connected(1, 2) && stage.is_connected(2, 1));
    stage.send(Message::Split(ids([1, 2, 3]), ids([4, 5])));
    stage.send(Message::MoveMember {
        member: NodeId(4),
        peer: NodeId(1),
    });
    assert!(!stage.is_connected(1, 5) && !stage.is_connected(5, 1));
    stage.send(heal_message([5]));
    assert!(stage.is_connected(1, 5) && stage.is_connected(5, 1));
    assert!(!stage.is_connected(1, 2), "the single link stays cut");
}

#[test]
fn shortcuts_toggle_crash_pause_and_isolation() {
    let mut stage = new_fixture(3);
    let role = |stage: &Fixture| stage.player.frame().member(NodeId(2)).unwrap().role;
    stage.send_to_player(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    assert_eq!(role(&stage), RoleView::Crashed);
    stage.send_to_player(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    assert_ne!(role(&stage), RoleView::Crashed);
    for is_on in [true, false] {
        stage.send_to_player(PlayerMessage::ToggleFault(Command::Pause, NodeId(2)));
        let member = stage.player.frame().member(NodeId(2)).unwrap();
        assert_eq!(member.machine.paused, is_on);
        stage.send_to_player(PlayerMessage::ToggleFault(Command::Isolate, NodeId(2)));
        assert_eq!(stage.is_connected(1, 2), !is_on);
    }
}

#[test]
fn shortcut_cycles_through_messages_in_flight() {
    let mut stage = new_fixture(3);
    let effects = stage.send(Message::SelectNextInFlight);
    assert!(effects.is_empty(), "no message is in flight yet");
    while stage.player.frame().messages_in_flight.len() < 2 {
        stage.player.session.advance(1_000);
        stage.player.refresh(0);
    }
    let mut seen = Vec::new();
    for _ in 0..=stage.player.frame().messages_in_flight.len() {
        stage.send(Message::SelectNextInFlight);
        assert!(stage.player.selected_message().is_some());
        seen.push(stage.player.selection().target);
    }
    assert_ne!(seen[0], seen[1]);
    assert_eq!(seen.first(), seen.last(), "the selection wraps around");
}

#[test]
fn shortcut_cycles_through_the_selected_members_links() {
    let mut stage = new_fixture(3);
    stage.select(CommandTarget::Member(NodeId(2)));
    let mut seen = Vec::new();
    for _ in 0..3 {
        stage.send(Message::SelectNextLink);
        seen.push(stage.player.selection().target);
    }
    assert_eq!(seen, [link(2, 1), link(2, 3), link(2, 1)]);
}
