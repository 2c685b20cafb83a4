//! What can be done to the run from anywhere on the page. No tool has to pass it on.

use super::{Run, ViewId};
use crate::raft::NodeId;
use crate::view::commands::{self, Command, CommandTarget, Direction};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Control {
    /// Carries out a command on what is selected, with the typed values. If that is impossible, this view says why.
    Do(Command, ViewId),
    /// Carries out a command on a member, or its opposite if the command has already been carried out. If a worker is
    /// selected, that crashes instead.
    Switch(Command, NodeId),
    /// Selects one or both directions of a link.
    Direction(Direction),
    /// Sends requests and commands to this member from now on.
    TalkTo(NodeId),
    /// Plays the run again.
    Play,
}

impl Run {
    pub fn control(&mut self, control: Control) {
        match control {
            Control::Do(command, view) => {
                match self.selection.action(self.session.world(), command) {
                    Ok(action) => _ = self.try_action(action, view),
                    Err(sentence) => self.notice = Some((view, sentence)),
                }
            }
            Control::Switch(command, member) => self.switch(command, member),
            Control::Direction(way) => self.change_selection(|selection| selection.way = way),
            Control::TalkTo(member) => self.talk_to(member),
            Control::Play if self.playback.seems_to_play() => {}
            Control::Play => self.playback.toggle(),
        }
    }

    fn switch(&mut self, command: Command, member: NodeId) {
        let world = self.session.world();
        let target = match self.selection.target {
            selected if selected.is_worker_node() && command == Command::Crash => selected,
            _ => CommandTarget::Member(member),
        };
        let offered = commands::commands(world, target, Direction::Both);
        let mut offered = offered.iter().map(|view| view.command);
        let opposite = offered.find(|offered| offered.undoes() == Some(command));
        let command = opposite.unwrap_or(command);
        let action = commands::action(world, target, Direction::Both, command, &[]);
        self.try_action(action, ViewId::Stage);
    }
}
