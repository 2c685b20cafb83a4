//! Tests of the stage's message handling, without a browser.

use super::*;
use crate::cluster::{Address, WorldOptions};
use crate::timeline::Session;
use crate::ui::player::{Effect, PlayerMessage};
use crate::view::RoleView;
use crate::view::commands::Command;

/// A player and the stage's state, with the partition panel open.
struct Fixture {
    player: Player,
    state: State,
}

fn new_fixture(members: usize) -> Fixture {
    let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
    let mut stage = Fixture {
        player: Player::new(session),
        state: State::default(),
    };
    stage.player.open_views.push(ViewId::Cut);
    stage.state.init_partition_draft(&stage.player);
    stage
}

impl Fixture {
    /// Sends a message, applies any selection effects and refreshes the stage. Returns the remaining effects.
    fn send(&mut self, message: Message) -> Vec<Effect> {
        self.state.update(message, &mut self.player);
        let mut effects = std::mem::take(&mut self.player.effects);
        effects.retain(|effect| match effect {
            Effect::Navigate(Navigation::Select(target, _)) => {
                self.select(*target);
                false
            }
            _ => true,
        });
        self.player.refresh(0);
        self.state.refresh(&self.player);
        effects
    }

    fn send_to_player(&mut self, control: PlayerMessage) {
        self.player.handle_message(control);
        self.player.refresh(0);
        self.state.refresh(&self.player);
    }

    fn select(&mut self, target: CommandTarget) {
        assert!(self.player.select(target));
        self.state.on_select(target);
    }

    fn is_connected(&self, from: u64, to: u64) -> bool {
        let world = self.player.session.world();
        world.connected(NodeId(from), NodeId(to))
    }

    fn groups(&self) -> Vec<Vec<NodeId>> {
        (*self.player.frame.partition_groups).clone()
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

fn closes_panel(effects: &[Effect]) -> bool {
    matches!(
        effects,
        [Effect::Navigate(Navigation::CloseView(ViewId::Cut))]
    )
}

#[test]
fn applying_the_draft_partitions_the_network_and_closes_the_panel() {
    let mut stage = new_fixture(5);
    stage.send(Message::CycleMemberGroup(NodeId(1)));
    stage.send(Message::CycleMemberGroup(NodeId(5)));
    assert!(closes_panel(&stage.send(Message::ApplyPartition)));
    assert_eq!(stage.groups(), [ids([1, 3, 4]), ids([2, 5])]);
    stage.send(Message::SetGroupCount(3));
    stage.state.init_partition_draft(&stage.player);
    assert_eq!(
        stage.state.partition_draft.voter_counts(),
        [3, 2],
        "current sides"
    );
    assert!(stage.send(Message::Heal(ViewId::Stage)).is_empty());
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn group_link_faults_follow_the_direction_and_undo_in_one_step() {
    let mut stage = new_fixture(3);
    // infra1 is alone in the second group.
    stage.send(Message::SetCutDirection(Direction::There));
    assert!(closes_panel(&stage.send(Message::ApplyPartition)));
    assert!(!stage.is_connected(2, 1) && !stage.is_connected(3, 1));
    assert!(stage.is_connected(1, 2) && stage.is_connected(1, 3) && stage.is_connected(2, 3));
    assert!(stage.player.session.undo());
    assert!(stage.is_connected(2, 1) && stage.is_connected(3, 1));
    stage.send(Message::SetCutDirection(Direction::Both));
    for fault in [GroupLinkFault::Slow, GroupLinkFault::Lossy] {
        stage.send(Message::ApplyGroupFault(fault));
        let links = stage.player.session.world().links();
        let changed = links.filter(|(_, link)| link.settings().options != *link.default_options());
        assert_eq!(changed.count(), 4);
        assert!(stage.player.session.undo());
    }
    stage.send(Message::CycleMemberGroup(NodeId(1)));
    let effects = stage.send(Message::ApplyGroupFault(GroupLinkFault::Slow));
    assert!(effects.is_empty());
    assert!(stage.player.error_for_view(ViewId::Cut).is_some());
}

#[test]
fn one_sided_partition_is_rejected_and_the_panel_stays_open() {
    let mut stage = new_fixture(3);
    stage.send(Message::CycleMemberGroup(NodeId(1)));
    assert!(stage.send(Message::ApplyPartition).is_empty());
    assert!(stage.player.error_for_view(ViewId::Cut).is_some());
    stage.send(Message::CycleMemberGroup(NodeId(1)));
    assert_eq!(stage.player.error, None);
}

#[test]
fn draft_is_replaced_when_the_members_change() {
    let mut state = new_fixture(5).state;
    let mut player = new_fixture(3).player;
    player.open_views.clear();
    state.refresh(&player);
    assert_eq!(
        state.partition_draft.voter_counts(),
        [3, 2],
        "the panel is closed"
    );
    player.open_views.push(ViewId::Cut);
    state.refresh(&player);
    assert_eq!(state.partition_draft.voter_counts(), [2, 1]);
}

#[test]
fn second_cut_splits_further_and_each_cut_heals_separately() {
    let mut stage = new_fixture(5);
    stage.send(Message::Isolate(ids([4, 5])));
    stage.send(Message::Isolate(ids([5, 1])));
    assert_eq!(stage.groups().len(), 4);
    stage.send(Message::Isolate(ids([5, 1])));
    let error = stage.player.error_for_view(ViewId::Stage);
    assert!(error.is_some(), "already isolated");
    stage.send(heal_message([4]));
    assert_eq!(stage.groups().len(), 3);
    stage.send(Message::Heal(ViewId::Stage));
    stage.send(Message::Isolate(ids([4, 5])));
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
fn isolating_no_members_or_all_members_is_rejected() {
    let mut stage = new_fixture(3);
    for members in [ids([]), ids([1, 2, 3])] {
        stage.player.error = None;
        stage.send(Message::Isolate(members));
        assert!(stage.player.error_for_view(ViewId::Stage).is_some());
    }
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn partition_and_heal_keep_individually_cut_links() {
    let mut stage = new_fixture(5);
    stage.select(link(1, 2));
    stage.send_to_player(PlayerMessage::SetLinkDirection(Direction::There));
    stage.send_to_player(PlayerMessage::RunCommand(Command::Cut, ViewId::Stage));
    assert!(!stage.is_connected(1, 2) && stage.is_connected(2, 1));
    stage.send(Message::Isolate(ids([5])));
    assert!(!stage.is_connected(1, 5) && !stage.is_connected(5, 1));
    stage.send(heal_message([5]));
    assert!(stage.is_connected(1, 5) && stage.is_connected(5, 1));
    assert!(!stage.is_connected(1, 2), "the single link stays cut");
}

#[test]
fn shortcuts_toggle_crash_pause_and_isolation() {
    let mut stage = new_fixture(3);
    let role = |stage: &Fixture| stage.player.frame.member(NodeId(2)).unwrap().role;
    stage.send_to_player(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    assert_eq!(role(&stage), RoleView::Crashed);
    stage.send_to_player(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    assert_ne!(role(&stage), RoleView::Crashed);
    for is_on in [true, false] {
        stage.send_to_player(PlayerMessage::ToggleFault(Command::Pause, NodeId(2)));
        let member = stage.player.frame.member(NodeId(2)).unwrap();
        assert_eq!(member.machine.paused, is_on);
        stage.send_to_player(PlayerMessage::ToggleFault(Command::Isolate, NodeId(2)));
        assert_eq!(stage.is_connected(1, 2), !is_on);
    }
}

#[test]
fn shortcut_cycles_through_messages_in_flight() {
    let mut stage = new_fixture(3);
    let effects = stage.send(Message::SelectNextMessage);
    assert!(effects.is_empty(), "no message is in flight yet");
    while stage.player.frame.messages_in_flight.len() < 2 {
        stage.player.session.advance(1_000);
        stage.player.refresh(0);
    }
    let mut seen = Vec::new();
    for _ in 0..=stage.player.frame.messages_in_flight.len() {
        stage.send(Message::SelectNextMessage);
        assert!(stage.state.is_action_bar_open && stage.player.selected_message.is_some());
        seen.push(stage.player.selection.target);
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
        seen.push(stage.player.selection.target);
    }
    assert_eq!(seen, [link(2, 1), link(2, 3), link(2, 1)]);
}

#[test]
fn action_bar_opens_for_a_member_but_not_for_the_network() {
    let mut stage = new_fixture(3);
    stage.select(CommandTarget::Member(NodeId(3)));
    assert!(stage.state.is_action_bar_open);
    stage.send(Message::CloseActionBar);
    assert!(!stage.state.close_action_bar());
    stage.select(CommandTarget::Network);
    assert!(!stage.state.is_action_bar_open);
}
