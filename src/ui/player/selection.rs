//! The selected member, link, client or message, with its available commands and their inputs. Uses no browser API.

use quorum_cluster::{Action, World};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::Scene;
use quorum_view::commands::{
    self, Command, CommandTarget, CommandView, Direction, NumberError, NumberSpec, Parameter, Unit,
    parse_number,
};
use quorum_words::{Key, key, tr};
use std::collections::BTreeMap;

/// An hour: the longest duration of a temporary fault, and the latest start time of a scheduled one.
const HOUR_US: i64 = 3_600_000_000;

/// The input field for a fault's duration.
pub(crate) const DURATION_INPUT_SPEC: NumberSpec = seconds_spec(key!("command.for"), 1);
/// The input field for a fault's start time.
pub(crate) const START_TIME_INPUT_SPEC: NumberSpec = seconds_spec(key!("command.at"), 0);

const fn seconds_spec(name: Key, min: i64) -> NumberSpec {
    NumberSpec {
        name,
        unit: Unit::Seconds,
        default: 1_000_000,
        min,
        max: HOUR_US,
    }
}

/// The selected member, link, client or message, with its available commands and the values entered for them.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Selection {
    pub target: CommandTarget,
    /// The direction in which commands affect the selected network link: one way or both ways.
    pub direction: Direction,
    pub commands: Vec<CommandView>,
    /// The text entered for each command parameter. Missing parameters use their defaults.
    pub inputs: BTreeMap<Parameter, String>,
    /// The fault's duration in seconds, as entered; empty for a permanent fault.
    pub duration_input: String,
    /// The fault's start time in seconds, as entered; empty to start immediately.
    pub start_time_input: String,
    /// The two members chosen in the inspector's form for selecting a link.
    pub link_form_members: (NodeId, NodeId),
}

impl Default for Selection {
    fn default() -> Selection {
        Selection {
            target: CommandTarget::Member(NodeId(1)),
            direction: Direction::Both,
            commands: Vec::new(),
            inputs: BTreeMap::new(),
            duration_input: String::new(),
            start_time_input: String::new(),
            link_form_members: (NodeId(1), NodeId(2)),
        }
    }
}

impl Selection {
    /// Creates a selection of the first member.
    pub(crate) fn first_member(session: &Session) -> Selection {
        let mut selection = Selection::default();
        selection.refresh_commands(session);
        selection
    }

    /// Recomputes the commands that are available for the selected member, link, client or message.
    pub(crate) fn refresh_commands(&mut self, scene: &dyn Scene) {
        self.commands = scene.commands(self.target, self.direction);
    }

    /// Returns the text for a parameter's input field: the entered text, or else the default value.
    pub(crate) fn input_value(&self, parameter: Parameter) -> String {
        let spec = parameter.spec();
        let typed = self.inputs.get(&parameter).cloned();
        typed.unwrap_or_else(|| spec.unit.format(spec.default))
    }

    /// Builds the simulation action for a command, from the entered parameters, duration and start time.
    ///
    /// # Errors
    /// Returns a message for the user if an input is invalid.
    pub(crate) fn to_action(&self, world: &World, command: Command) -> Result<Action, String> {
        let parameters = command.parameters().iter();
        let typed = parameters.filter_map(|key| Some((*key, self.inputs.get(key)?)));
        let values: Result<Vec<(Parameter, i64)>, String> = typed
            .map(|(parameter, text)| Ok((parameter, parse_number_input(text, &parameter.spec())?)))
            .collect();
        let mut action =
            commands::build_action(world, self.target, self.direction, command, &values?);
        if action.can_end() && !self.duration_input.trim().is_empty() {
            action = action.during(
                parse_number_input(&self.duration_input, &DURATION_INPUT_SPEC)?.unsigned_abs(),
            );
        }
        if !self.start_time_input.trim().is_empty() {
            let start_time =
                parse_number_input(&self.start_time_input, &START_TIME_INPUT_SPEC)?.unsigned_abs();
            action = action.at(quorum_sim::SimTime(start_time));
        }
        Ok(action)
    }

    /// Returns the label of a command's button, including the entered duration if the fault can be temporary.
    pub(crate) fn command_button_label(&self, view: &CommandView) -> String {
        let command = tr(view.command.label_key());
        let duration = self.duration_input.trim();
        if view.accepts_duration && !duration.is_empty() {
            tr!("command.for-while", what = command, time = duration)
        } else {
            command.to_owned()
        }
    }
}

/// Parses the text of a numeric input field.
///
/// # Errors
/// Returns a message for the user that names the field and gives an example or the valid range.
pub(crate) fn parse_number_input(text: &str, spec: &NumberSpec) -> Result<i64, String> {
    parse_number(text, spec).map_err(|error| {
        let (name, unit) = (tr(spec.name), spec.unit);
        let text = text.trim();
        match error {
            NumberError::NotANumber => tr!(
                "knob.no-number",
                text = text,
                name = name,
                example = unit.format(spec.default)
            ),
            NumberError::OutOfRange => tr!(
                "knob.range",
                text = text,
                name = name,
                least = unit.format(spec.min),
                most = unit.format(spec.max)
            ),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;
    use quorum_sim::DiskOptions;

    #[test]
    fn typed_values_override_defaults() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut selection = Selection::first_member(&session);
        selection.inputs.insert(Parameter::DiskSync, "7".to_owned());
        assert_eq!(selection.input_value(Parameter::DiskSync), "7");
        assert_eq!(selection.input_value(Parameter::DiskWrite), "10");
        let slow = selection.to_action(session.world(), Command::SlowDisk);
        let disk = DiskOptions {
            write_us: 10_000,
            sync_us: 7_000,
            jitter_us: 10_000,
        };
        let member = NodeId(1);
        assert_eq!(slow, Ok(Action::SetDisk { member, disk }));
        selection.inputs.insert(Parameter::DiskSync, "soon".into());
        let refused = selection.to_action(session.world(), Command::SlowDisk);
        assert!(refused.unwrap_err().contains("“soon” is not a number"));
        assert!(
            selection
                .to_action(session.world(), Command::SlowProcess)
                .is_ok()
        );
    }
}
