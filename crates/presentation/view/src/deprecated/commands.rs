//! Deprecated items of [`crate::commands`].

use crate::forms::commands::{
    NumberSpec, Parameter, build_action, command_views, parse_number, values_to_reset_target,
};

quorum_base::deprecated_aliases! {
    "CommandTarget" => pub use crate::forms::commands::CommandTarget as Target;
    "Direction" => pub use crate::forms::commands::Direction as Way;
    "NumberError" => pub use crate::forms::commands::NumberError as KnobError;
    "NumberSpec" => pub type Knob = NumberSpec;
    "build_action" => pub fn action(world: &quorum_cluster::World, target: crate::forms::commands::CommandTarget, direction: crate::forms::commands::Direction, command: crate::forms::commands::Command, values: &[(Parameter, i64)]) -> quorum_cluster::Action { build_action(world, target, direction, command, values) }
    "command_views" => pub fn commands(world: &quorum_cluster::World, target: crate::forms::commands::CommandTarget, direction: crate::forms::commands::Direction) -> Vec<crate::forms::commands::CommandView> { command_views(world, target, direction) }
    "values_to_reset_target" => pub fn usual(world: &quorum_cluster::World, target: crate::forms::commands::CommandTarget, way: crate::forms::commands::Direction, command: crate::forms::commands::Command) -> Option<Vec<(Parameter, i64)>> { values_to_reset_target(world, target, way, command) }
    "parse_number" => pub fn parse_knob(text: &str, spec: &crate::forms::commands::NumberSpec) -> Result<i64, crate::forms::commands::NumberError> { parse_number(text, spec) }
}
