//! What is selected, and what can be done to it. Uses no browser API.

use crate::cluster::{Action, World};
use crate::raft::NodeId;
use crate::timeline::Session;
use crate::view::Scene;
use crate::view::commands::{
    self, Command, CommandTarget, CommandView, Direction, NumberError, NumberSpec, Parameter, Unit,
    parse_number,
};
use crate::words::{Key, key, tr};
use std::collections::BTreeMap;

/// An hour in microseconds: the longest duration of a temporary fault, and how far ahead a fault can be planned.
const HOUR_US: i64 = 3_600_000_000;

/// How long a fault lasts.
pub const DURATION_SPEC: NumberSpec = seconds_spec(key!("command.for"), 1);
/// When a fault happens.
pub const START_TIME_SPEC: NumberSpec = seconds_spec(key!("command.at"), 0);

const fn seconds_spec(name: Key, min: i64) -> NumberSpec {
    NumberSpec {
        name,
        unit: Unit::Seconds,
        usual: 1_000_000,
        least: min,
        most: HOUR_US,
    }
}

/// What is selected, what can be done to it, and what is typed for that.
#[derive(Clone, PartialEq, Debug)]
pub struct Selection {
    pub target: CommandTarget,
    /// The selected directions of a link.
    pub direction: Direction,
    pub commands: Vec<CommandView>,
    /// The numbers that are typed. Other parameters have their usual values.
    pub inputs: BTreeMap<Parameter, String>,
    /// How long a fault lasts in seconds, as typed; empty if it is permanent.
    pub duration_input: String,
    /// When a fault happens in seconds, as typed; empty for now.
    pub start_input: String,
    /// The two ends of a link, as chosen in the form of the inspector that selects it.
    pub link_ends: (NodeId, NodeId),
}

/// The first member.
impl Default for Selection {
    fn default() -> Selection {
        Selection {
            target: CommandTarget::Member(NodeId(1)),
            direction: Direction::Both,
            commands: Vec::new(),
            inputs: BTreeMap::new(),
            duration_input: String::new(),
            start_input: String::new(),
            link_ends: (NodeId(1), NodeId(2)),
        }
    }
}

impl Selection {
    /// Selects the first member.
    pub fn new(session: &Session) -> Selection {
        let mut selection = Selection::default();
        selection.refresh(session);
        selection
    }

    /// Updates the list of commands.
    pub fn refresh(&mut self, scene: &dyn Scene) {
        self.commands = scene.commands(self.target, self.direction);
    }

    /// What the field of a parameter shows.
    pub fn input_value(&self, parameter: Parameter) -> String {
        let spec = parameter.knob();
        let typed = self.inputs.get(&parameter).cloned();
        typed.unwrap_or_else(|| spec.unit.format(spec.usual))
    }

    /// The action of a command, with its typed values, duration and time.
    ///
    /// # Errors
    /// A sentence about the number that makes no sense.
    pub fn to_action(&self, world: &World, command: Command) -> Result<Action, String> {
        let parameters = command.parameters().iter();
        let typed = parameters.filter_map(|key| Some((*key, self.inputs.get(key)?)));
        let values: Result<Vec<(Parameter, i64)>, String> = typed
            .map(|(parameter, text)| Ok((parameter, parse_input(text, &parameter.knob())?)))
            .collect();
        let mut action = commands::action(world, self.target, self.direction, command, &values?);
        if action.can_end() && !self.duration_input.trim().is_empty() {
            action =
                action.during(parse_input(&self.duration_input, &DURATION_SPEC)?.unsigned_abs());
        }
        if !self.start_input.trim().is_empty() {
            let at = parse_input(&self.start_input, &START_TIME_SPEC)?.unsigned_abs();
            action = action.at(crate::sim::SimTime(at));
        }
        Ok(action)
    }

    /// The label of a command's button, with the typed duration.
    pub fn command_label(&self, view: &CommandView) -> String {
        let command = tr(view.command.name());
        if view.can_end && !self.duration_input.trim().is_empty() {
            tr!(
                "command.for-while",
                what = command,
                time = self.duration_input.trim()
            )
        } else {
            command.to_owned()
        }
    }
}

/// Reads a number that belongs to a knob.
///
/// # Errors
/// A sentence that names the number and what would be possible.
pub fn parse_input(text: &str, spec: &NumberSpec) -> Result<i64, String> {
    parse_number(text, spec).map_err(|error| {
        let (name, unit) = (tr(spec.name), spec.unit);
        let text = text.trim();
        match error {
            NumberError::NoNumber => tr!(
                "knob.no-number",
                text = text,
                name = name,
                example = unit.format(spec.usual)
            ),
            NumberError::OutOfRange => tr!(
                "knob.range",
                text = text,
                name = name,
                least = unit.format(spec.least),
                most = unit.format(spec.most)
            ),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::sim::DiskOptions;

    #[test]
    fn typed_values_override_defaults() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut selection = Selection::new(&session);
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
        selection
            .inputs
            .insert(Parameter::DiskSync, "soon".to_owned());
        let refused = selection.to_action(session.world(), Command::SlowDisk);
        assert!(refused.unwrap_err().contains("“soon” is not a number"));
        assert!(selection.to_action(session.world(), Command::Slow).is_ok());
    }
}
