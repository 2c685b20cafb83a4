//! Everything that a person can do to what is selected, as data: a name, numbers to enter, whether it can end by
//! itself, and why it is impossible now. The code that draws it needs no special case for any of them.

mod action_builder;
mod command;
mod number_input;
mod parameters;

pub use command::Command;
pub use number_input::{NumberError, NumberSpec, Unit, parse_number};
pub use parameters::Parameter;

use crate::enum_table::enum_table;
use crate::member_names::Names;
use action_builder::ActionBuilder;
use quorum_cluster::{Action, Address, ClientId, Links, Member, World};
use quorum_raft::NodeId;
use quorum_sim::FlightId;
use quorum_words::{Key, key};

/// What is selected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandTarget {
    /// All links between members.
    Network,
    Member(NodeId),
    /// The two links between two actors, one in each direction.
    Link(Address, Address),
    /// A message on its way.
    Message(FlightId),
    Client(ClientId),
}

impl CommandTarget {
    /// Whether it is a worker of a shop.
    pub fn is_worker_node(self) -> bool {
        matches!(self, CommandTarget::Client(id) if id.worker_number().is_some())
    }
}

/// Which of the two links between two actors is meant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Direction {
    #[default]
    Both,
    /// From the first to the second.
    There,
    /// From the second to the first.
    Back,
}

enum_table! {
    /// The part of a form that a command belongs to.
    enum Section, pub title: Key {
        /// The most used commands: the buttons beside the selected thing, on the stage and in the inspector.
        Main: key!("command.main");
        Process: key!("command.process");
        Disk: key!("command.disk");
        Clock: key!("command.clock");
        /// Delay, loss and duplication of messages.
        Traffic: key!("command.traffic");
        /// The requests that a client sends by itself.
        Workload: key!("command.workload");
    }
}

impl Section {
    /// The sections of the form, below the main buttons.
    pub const FORM: [Section; 5] = {
        let [_, form @ ..] = Section::ALL;
        form
    };
}

/// A command for the selected thing, whether it is possible now or not.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandView {
    pub command: Command,
    /// Why it is impossible now; `None` if it is possible.
    pub refused: Option<String>,
    /// Whether it can be undone automatically after a while.
    pub can_end: bool,
    /// Whether it changes a setting that differs from the start of the run, so that it can be set back.
    pub changed: bool,
}

/// The commands for the target, the most useful first. Of two opposites only the one that makes sense now is listed.
/// What is impossible for another reason is listed with the reason.
pub fn commands(world: &World, target: CommandTarget, way: Direction) -> Vec<CommandView> {
    let names = Names::from_world(world);
    let view = |command: Command| {
        let action = action(world, target, way, command, &[]);
        CommandView {
            command,
            refused: world
                .check(&action)
                .err()
                .map(|error| names.localize(&error)),
            can_end: action.can_end(),
            changed: reset_values(world, target, way, command).is_some(),
        }
    };
    let offered = Command::available_for(world, target, way).into_iter();
    offered.map(view).collect()
}

/// Whether a member reaches no other member and none reaches it.
pub fn is_isolated(world: &World, id: NodeId) -> bool {
    let mut others = world.members().map(Member::id).filter(|other| *other != id);
    others.all(|other| !world.connected(id, other) && !world.connected(other, id))
}

fn selected_links(target: CommandTarget, way: Direction) -> Links {
    match (target, way) {
        (CommandTarget::Member(id), _) => Links::Of(id),
        (CommandTarget::Link(a, b), Direction::Both) => Links::between(a, b),
        (CommandTarget::Link(a, b), Direction::There) => Links::List(vec![(a, b)]),
        (CommandTarget::Link(a, b), Direction::Back) => Links::List(vec![(b, a)]),
        (CommandTarget::Network | CommandTarget::Message(_) | CommandTarget::Client(_), _) => {
            Links::BetweenMembers
        }
    }
}

/// The action of a command. `values` are in the stored units of the parameters and within their limits. If one is
/// missing, its default is used.
pub fn action(
    world: &World,
    target: CommandTarget,
    way: Direction,
    command: Command,
    values: &[(Parameter, i64)],
) -> Action {
    command.to_action(&ActionBuilder {
        world,
        target,
        direction: way,
        arguments: values,
    })
}

/// The values with which a command sets everything back to how it was at the start of the run. `None` if nothing
/// differs, or if the command changes no setting.
pub fn reset_values(
    world: &World,
    target: CommandTarget,
    way: Direction,
    command: Command,
) -> Option<Vec<(Parameter, i64)>> {
    // `get` has the value of a parameter now, and that at the start.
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
    let selected = selected_links(target, way);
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

quorum_base::deprecated_aliases! {
    "CommandTarget" => pub use self::CommandTarget as Target;
    "Direction" => pub use self::Direction as Way;
    "NumberError" => pub use self::NumberError as KnobError;
    "NumberSpec" => pub type Knob = NumberSpec;
    "parse_number" => pub fn parse_knob(text: &str, spec: &crate::commands::NumberSpec) -> Result<i64, crate::commands::NumberError> { parse_number(text, spec) }
    "reset_values" => pub fn usual(world: &quorum_cluster::World, target: crate::commands::CommandTarget, way: crate::commands::Direction, command: crate::commands::Command) -> Option<Vec<(Parameter, i64)>> { reset_values(world, target, way, command) }
}
