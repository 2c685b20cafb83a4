//! [`PlayerMessage`]: messages that any component can send directly to the [`Player`], the state that all panels share.

use super::{PlaybackHold, Player, Speed, ViewId};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_view::commands::{self, Command, CommandTarget, Direction};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PlayerMessage {
    /// Runs a command, such as a crash, on the selected member, link, client or message, with the parameters that the
    /// user entered. Any error appears in the given view (panel).
    RunCommand(Command, ViewId),
    /// Injects a fault into the given member, or undoes the fault if it is already active. Exception: while a worker
    /// node of the Kubernetes demo is selected, `Command::Crash` applies to that node instead of the member.
    ToggleFault(Command, NodeId),
    /// Crashes or restarts a member, whatever is selected.
    TogglePower(NodeId),
    /// Selects one or both directions of a link.
    SetLinkDirection(Direction),
    /// Sends client requests and console commands to this member from now on.
    SetEndpoint(NodeId),
    /// Resumes playback if it is paused.
    Play,
    /// Moves the playhead and starts playback.
    PlayFrom(SimTime),
    /// Sets a fixed playback speed, or automatic speed for `None`.
    SetSpeed(Option<Speed>),
}

impl Player {
    pub(crate) fn handle_message(&mut self, message: PlayerMessage) {
        match message {
            PlayerMessage::RunCommand(command, view) => {
                match self.selection().to_action(self.session.world(), command) {
                    Ok(action) => _ = self.try_action(action, view),
                    Err(error) => self.error = Some((view, error)),
                }
            }
            PlayerMessage::ToggleFault(Command::Crash, _)
                if self.selection().target.is_worker_node() =>
            {
                self.toggle_fault(Command::Crash, self.selection().target)
            }
            PlayerMessage::ToggleFault(command, member) => {
                self.toggle_fault(command, CommandTarget::Member(member))
            }
            PlayerMessage::TogglePower(member) => {
                self.toggle_fault(Command::Crash, CommandTarget::Member(member))
            }
            PlayerMessage::SetLinkDirection(direction) => {
                self.modify_selection(|selection| selection.direction = direction)
            }
            PlayerMessage::SetEndpoint(member) => self.pin_endpoint(member),
            PlayerMessage::Play if self.playback.appears_playing() => {}
            PlayerMessage::Play => self.playback.toggle(),
            PlayerMessage::PlayFrom(time) => {
                self.seek_time(time);
                (self.playback.is_playing, self.playback.hold) = (true, PlaybackHold::None);
            }
            PlayerMessage::SetSpeed(speed) => {
                self.playback.is_speed_pinned = speed.is_some();
                match speed {
                    Some(speed) => self.playback.set_speed(speed),
                    None => self.playback.enable_auto_speed(),
                }
            }
        }
    }

    fn toggle_fault(&mut self, command: Command, target: CommandTarget) {
        let world = self.session.world();
        let offered = commands::command_views(world, target, Direction::Both);
        let mut offered = offered.iter().map(|view| view.command);
        let opposite = offered.find(|offered| offered.undone_command() == Some(command));
        let command = opposite.unwrap_or(command);
        let action = commands::build_action(world, target, Direction::Both, command, &[]);
        self.try_action(action, ViewId::Stage);
    }
}
