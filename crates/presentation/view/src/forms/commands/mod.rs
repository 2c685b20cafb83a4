//! The commands (mostly fault injection) that the user can apply to a selected member, client, link or message. Each is
//! described as data, with a label, parameters and availability, so the UI needs no special case for any command.

mod action_builder;
mod command;
mod number_input;
mod parameters;

pub use crate::model::member_moves::move_member_action;
pub use command::Command;
pub use number_input::{NumberError, NumberSpec, Unit, parse_number};
pub use parameters::Parameter;

use crate::model::member_names::Names;
use action_builder::ActionBuilder;
use quorum_base::enum_table;
use quorum_cluster::{Action, Address, ClientId, Links, Member, World};
use quorum_raft::NodeId;
use quorum_sim::FlightId;
use quorum_words::{Key, key};

/// The selected object that a command applies to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandTarget {
    /// All links between members.
    Network,
    Member(NodeId),
    /// The links in both directions between two endpoints (members or clients).
    Link(Address, Address),
    /// A message in flight.
    Message(FlightId),
    Client(ClientId),
}

impl CommandTarget {
    /// Returns whether the target is a worker node of the Kubernetes demo.
    pub fn is_worker_node(self) -> bool {
        matches!(self, CommandTarget::Client(id) if id.worker_number().is_some())
    }
}

/// The direction of a [`CommandTarget::Link`] that a command affects.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Direction {
    #[default]
    Both,
    /// From the link's first endpoint to its second.
    Forward,
    /// From the link's second endpoint to its first.
    Reverse,
}

enum_table! {
    /// A group of related commands in the UI.
    enum Section, pub title: Key {
        /// The most common commands, shown as buttons next to the selection in the cluster diagram and the inspector.
        Main: key!("command.main");
        Process: key!("command.process");
        Disk: key!("command.disk");
        Clock: key!("command.clock");
        /// Delay, loss and duplication of messages.
        Traffic: key!("command.traffic");
        /// Continuous requests that a client generates automatically.
        Workload: key!("command.workload");
    }
}

impl Section {
    /// All sections except `Main`. The UI shows their commands in a form, below the buttons for the `Main` commands.
    pub const SHOWN_IN_FORM: [Section; 5] = {
        let [_, form @ ..] = Section::ALL;
        form
    };
}

/// A command that the UI lists, possibly as disabled, for the selected object (such as a member or link).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandView {
    pub command: Command,
    /// The reason why the command is disabled, or `None` if it is enabled.
    pub disabled_reason: Option<String>,
    /// Whether the command accepts a duration, after which it is undone automatically.
    pub accepts_duration: bool,
    /// Whether the setting that the command controls differs from its initial value, and so can be reset.
    pub changed: bool,
}

/// Returns the commands for `target`, most useful first. Of a pair such as crash/restart, only the applicable one is
/// listed. Commands that would fail for another reason are listed as disabled.
pub fn command_views(
    world: &World,
    target: CommandTarget,
    direction: Direction,
) -> Vec<CommandView> {
    let names = Names::from_world(world);
    let view = |command: Command| {
        let action = build_action(world, target, direction, command, &[]);
        let error = world.check(&action).err();
        CommandView {
            command,
            disabled_reason: error.map(|error| names.localize(&error)),
            accepts_duration: action.can_end(),
            changed: values_to_reset_target(world, target, direction, command).is_some(),
        }
    };
    let offered = Command::available_for(world, target, direction).into_iter();
    offered.map(view).collect()
}

/// Returns whether a member is partitioned from every other member, in both directions.
pub(crate) fn is_isolated(world: &World, id: NodeId) -> bool {
    let mut others = world.members().map(Member::id).filter(|other| *other != id);
    others.all(|other| !world.connected(id, other) && !world.connected(other, id))
}

fn selected_links(target: CommandTarget, direction: Direction) -> Links {
    match (target, direction) {
        (CommandTarget::Member(id), _) => Links::Of(id),
        (CommandTarget::Link(a, b), Direction::Both) => Links::between(a, b),
        (CommandTarget::Link(a, b), Direction::Forward) => Links::List(vec![(a, b)]),
        (CommandTarget::Link(a, b), Direction::Reverse) => Links::List(vec![(b, a)]),
        (CommandTarget::Network | CommandTarget::Message(_) | CommandTarget::Client(_), _) => {
            Links::BetweenMembers
        }
    }
}

/// Builds the simulation action that executes `command`. `values` must be within the parameters' limits, with times in
/// microseconds and percentages in parts per million. Missing parameters take their defaults.
pub fn build_action(
    world: &World,
    target: CommandTarget,
    direction: Direction,
    command: Command,
    values: &[(Parameter, i64)],
) -> Action {
    command.to_action(&ActionBuilder {
        world,
        target,
        direction,
        arguments: values,
    })
}

/// Returns the parameter values that make `command` restore the target's initial settings. Returns `None` if the
/// settings are unchanged, or if the command controls no setting.
pub fn values_to_reset_target(
    world: &World,
    target: CommandTarget,
    direction: Direction,
    command: Command,
) -> Option<Vec<(Parameter, i64)>> {
    // `get` returns a parameter's current value and its initial value.
    let changed = |get: &dyn Fn(Parameter) -> Option<(u64, u64)>| {
        let parameters = command.parameters().iter();
        let values: Option<Vec<_>> = parameters.map(|p| Some((*p, get(*p)?))).collect();
        let values = values?;
        let is_changed = values.iter().any(|(_, (now, start))| now != start);
        let start = values.iter().map(|(p, (_, start))| (*p, *start as i64));
        is_changed.then(|| start.collect())
    };
    if let CommandTarget::Member(id) = target {
        let settings = world.member(id)?.settings();
        let (disk, start) = (settings.disk, world.options().disk);
        return changed(&|parameter| match parameter {
            Parameter::MessageDelay => Some((settings.delay_us, 0)),
            Parameter::DiskWrite => Some((disk.write_us, start.write_us)),
            Parameter::DiskSync => Some((disk.sync_us, start.sync_us)),
            Parameter::DiskJitter => Some((disk.jitter_us, start.jitter_us)),
            Parameter::ClockRate => Some((settings.clock.0.unsigned_abs().into(), 0)),
            _ => None,
        });
    }
    let selected = selected_links(target, direction);
    let mut links = world.links().filter(|((from, to), _)| match &selected {
        Links::List(list) => list.contains(&(*from, *to)),
        _ => matches!((from, to), (Address::Member(_), Address::Member(_))),
    });
    links.find_map(|(_, link)| {
        let (now, start) = (link.settings().options, link.default_options());
        changed(&|parameter| match parameter {
            Parameter::Latency => Some((now.latency_us, start.latency_us)),
            Parameter::Jitter => Some((now.jitter_us, start.jitter_us)),
            Parameter::Loss => Some((now.loss_ppm.into(), start.loss_ppm.into())),
            Parameter::Duplication => Some((now.duplicate_ppm.into(), start.duplicate_ppm.into())),
            _ => None,
        })
    })
}

#[cfg(test)]
mod tests;
