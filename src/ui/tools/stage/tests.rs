//! Tests of what a person can ask of the stage, without a browser.

use super::*;
use crate::cluster::{Address, WorldOptions};
use crate::timeline::Session;
use crate::ui::run::{Control, Effect};
use crate::view::RoleView;
use crate::view::commands::Command;

/// A run and its stage, with the panel that cuts.
struct Stage {
    run: Run,
    state: State,
}

fn stage(members: usize) -> Stage {
    let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
    let mut stage = Stage {
        run: Run::new(session),
        state: State::default(),
    };
    stage.run.views.push(ViewId::Cut);
    stage.state.prepare_cut(&stage.run);
    stage
}

impl Stage {
    /// Sends a message, carries out its selections, and refreshes the stage. Returns the other effects.
    fn send(&mut self, message: Message) -> Vec<Effect> {
        self.state.update(message, &mut self.run);
        let mut effects = std::mem::take(&mut self.run.effects);
        effects.retain(|effect| match effect {
            Effect::Navigate(Navigation::Select(target, _)) => {
                self.select(*target);
                false
            }
            _ => true,
        });
        self.run.refresh(0);
        self.state.refresh(&self.run);
        effects
    }

    fn control(&mut self, control: Control) {
        self.run.control(control);
        self.run.refresh(0);
        self.state.refresh(&self.run);
    }

    fn select(&mut self, target: CommandTarget) {
        assert!(self.run.select(target));
        self.state.select(target);
    }

    fn is_connected(&self, from: u64, to: u64) -> bool {
        let world = self.run.session.world();
        world.connected(NodeId(from), NodeId(to))
    }

    fn groups(&self) -> Vec<Vec<NodeId>> {
        (*self.run.frame.groups).clone()
    }
}

fn ids<const N: usize>(ids: [u64; N]) -> Vec<NodeId> {
    ids.map(NodeId).into()
}

fn link(from: u64, to: u64) -> CommandTarget {
    CommandTarget::Link(Address::Member(NodeId(from)), Address::Member(NodeId(to)))
}

fn heal<const N: usize>(around: [u64; N]) -> Message {
    Message::MoveCut {
        around: ids(around),
        to: Vec::new(),
    }
}

#[test]
fn the_network_is_cut_as_it_was_prepared_and_the_panel_closes() {
    let mut stage = stage(5);
    stage.send(Message::NextGroup(NodeId(1)));
    stage.send(Message::NextGroup(NodeId(5)));
    let effects = stage.send(Message::Cut);
    assert!(matches!(
        effects[..],
        [Effect::Navigate(Navigation::Close(ViewId::Cut))]
    ));
    assert_eq!(stage.groups(), [ids([1, 3, 4]), ids([2, 5])]);
    stage.send(Message::Groups(3));
    stage.state.prepare_cut(&stage.run);
    assert_eq!(stage.state.cut.voter_counts(), [3, 2], "the present cut");
    assert!(stage.send(Message::Heal(ViewId::Stage)).is_empty());
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn links_between_groups_are_disturbed_each_way_by_itself_and_undone_at_once() {
    let mut stage = stage(3);
    // infra1 is alone in the second group.
    stage.send(Message::Way(Direction::There));
    let effects = stage.send(Message::Cut);
    assert!(matches!(
        effects[..],
        [Effect::Navigate(Navigation::Close(ViewId::Cut))]
    ));
    assert!(!stage.is_connected(2, 1) && !stage.is_connected(3, 1));
    assert!(stage.is_connected(1, 2) && stage.is_connected(1, 3) && stage.is_connected(2, 3));
    assert!(stage.run.session.undo());
    assert!(stage.is_connected(2, 1) && stage.is_connected(3, 1));
    stage.send(Message::Way(Direction::Both));
    for fault in [Fault::Slow, Fault::Lossy] {
        stage.send(Message::Disturb(fault));
        let links = stage.run.session.world().links();
        let changed = links.filter(|(_, link)| link.settings().options != *link.default_options());
        assert_eq!(changed.count(), 4);
        assert!(stage.run.session.undo());
    }
    stage.send(Message::NextGroup(NodeId(1)));
    assert!(stage.send(Message::Disturb(Fault::Slow)).is_empty());
    assert!(stage.run.notice_at(ViewId::Cut).is_some());
}

#[test]
fn a_cut_with_one_side_is_refused_in_the_panel_which_stays() {
    let mut stage = stage(3);
    stage.send(Message::NextGroup(NodeId(1)));
    assert!(stage.send(Message::Cut).is_empty());
    assert!(stage.run.notice_at(ViewId::Cut).is_some());
    stage.send(Message::NextGroup(NodeId(1)));
    assert_eq!(stage.run.notice, None);
}

#[test]
fn a_cut_that_was_prepared_for_other_members_is_proposed_anew() {
    let mut state = stage(5).state;
    let mut run = stage(3).run;
    run.views.clear();
    state.refresh(&run);
    assert_eq!(state.cut.voter_counts(), [3, 2], "nobody sees it");
    run.views.push(ViewId::Cut);
    state.refresh(&run);
    assert_eq!(state.cut.voter_counts(), [2, 1]);
}

#[test]
fn a_stroke_on_a_cut_network_cuts_further_and_a_cut_heals_alone() {
    let mut stage = stage(5);
    stage.send(Message::CutOff(ids([4, 5])));
    stage.send(Message::CutOff(ids([5, 1])));
    assert_eq!(stage.groups().len(), 4);
    stage.send(Message::CutOff(ids([5, 1])));
    assert!(stage.run.notice_at(ViewId::Stage).is_some(), "cut already");
    stage.send(heal([4]));
    assert_eq!(stage.groups().len(), 3);
    stage.send(Message::Heal(ViewId::Stage));
    stage.send(Message::CutOff(ids([4, 5])));
    stage.send(Message::MoveCut {
        around: ids([4, 5]),
        to: ids([5]),
    });
    assert_eq!(stage.groups(), [ids([1, 2, 3, 4]), ids([5])]);
    stage.send(heal([5]));
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn a_stroke_beside_the_members_is_refused_on_the_stage() {
    let mut stage = stage(3);
    for members in [ids([]), ids([1, 2, 3])] {
        stage.run.notice = None;
        stage.send(Message::CutOff(members));
        assert!(stage.run.notice_at(ViewId::Stage).is_some());
    }
    assert_eq!(stage.groups().len(), 1);
}

#[test]
fn strokes_leave_links_alone_that_were_cut_one_by_one() {
    let mut stage = stage(5);
    stage.select(link(1, 2));
    stage.control(Control::Direction(Direction::There));
    stage.control(Control::Do(Command::Cut, ViewId::Stage));
    assert!(!stage.is_connected(1, 2) && stage.is_connected(2, 1));
    stage.send(Message::CutOff(ids([5])));
    assert!(!stage.is_connected(1, 5) && !stage.is_connected(5, 1));
    stage.send(heal([5]));
    assert!(stage.is_connected(1, 5) && stage.is_connected(5, 1));
    assert!(!stage.is_connected(1, 2), "this one stays");
}

#[test]
fn a_key_crashes_and_restarts_and_so_do_those_that_pause_and_isolate() {
    let mut stage = stage(3);
    let role = |stage: &Stage| stage.run.frame.member(NodeId(2)).unwrap().role;
    stage.control(Control::Switch(Command::Crash, NodeId(2)));
    assert_eq!(role(&stage), RoleView::Crashed);
    stage.control(Control::Switch(Command::Crash, NodeId(2)));
    assert_ne!(role(&stage), RoleView::Crashed);
    for is_on in [true, false] {
        stage.control(Control::Switch(Command::Pause, NodeId(2)));
        let member = stage.run.frame.member(NodeId(2)).unwrap();
        assert_eq!(member.machine.paused, is_on);
        stage.control(Control::Switch(Command::Isolate, NodeId(2)));
        assert_eq!(stage.is_connected(1, 2), !is_on);
    }
}

#[test]
fn a_key_goes_from_message_to_message() {
    let mut stage = stage(3);
    assert!(
        stage.send(Message::NextMessage).is_empty(),
        "there is none yet"
    );
    while stage.run.frame.flights.len() < 2 {
        stage.run.session.advance(1_000);
        stage.run.refresh(0);
    }
    let mut seen = Vec::new();
    for _ in 0..=stage.run.frame.flights.len() {
        stage.send(Message::NextMessage);
        assert!(stage.state.bar && stage.run.message.is_some());
        seen.push(stage.run.selection.target);
    }
    assert_ne!(seen[0], seen[1]);
    assert_eq!(seen.first(), seen.last(), "after the last one, the first");
}

#[test]
fn a_key_goes_through_the_links_of_the_selected_member() {
    let mut stage = stage(3);
    stage.select(CommandTarget::Member(NodeId(2)));
    let mut seen = Vec::new();
    for _ in 0..3 {
        stage.send(Message::NextLink);
        seen.push(stage.run.selection.target);
    }
    assert_eq!(seen, [link(2, 1), link(2, 3), link(2, 1)]);
}

#[test]
fn the_buttons_stand_beside_everything_but_the_network() {
    let mut stage = stage(3);
    stage.select(CommandTarget::Member(NodeId(3)));
    assert!(stage.state.bar);
    stage.send(Message::CloseBar);
    assert!(!stage.state.close_bar());
    stage.select(CommandTarget::Network);
    assert!(!stage.state.bar);
}
