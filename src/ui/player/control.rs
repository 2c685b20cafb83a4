//! What can be done to the run from anywhere on the page. No tool has to pass it on.

use super::{Player, ViewId};
use crate::raft::NodeId;
use crate::view::commands::{self, Command, CommandTarget, Direction};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlayerMessage {
    /// Carries out a command on what is selected, with the typed values. If that is impossible, this view says why.
    RunCommand(Command, ViewId),
    /// Carries out a command on a member, or its opposite if the command has already been carried out. If a worker is
    /// selected, that crashes instead.
    ToggleFault(Command, NodeId),
    /// Selects one or both directions of a link.
    SetLinkDirection(Direction),
    /// Sends requests and commands to this member from now on.
    SetEndpoint(NodeId),
    /// Plays the run again.
    Play,
}

impl Player {
    pub fn message(&mut self, control: PlayerMessage) {
        match control {
            PlayerMessage::RunCommand(command, view) => {
                match self.selection.to_action(self.session.world(), command) {
                    Ok(action) => _ = self.try_action(action, view),
                    Err(error) => self.error = Some((view, error)),
                }
            }
            PlayerMessage::ToggleFault(command, member) => self.toggle_fault(command, member),
            PlayerMessage::SetLinkDirection(way) => {
                self.update_selection(|selection| selection.direction = way)
            }
            PlayerMessage::SetEndpoint(member) => self.pin_endpoint(member),
            PlayerMessage::Play if self.playback.appears_playing() => {}
            PlayerMessage::Play => self.playback.toggle(),
        }
    }

    fn toggle_fault(&mut self, command: Command, member: NodeId) {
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
