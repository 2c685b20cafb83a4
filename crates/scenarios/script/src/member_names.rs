//! Custom member names, as in `start 3 members named a b c`.
//!
//! A name is the member's `--name` flag. It is part of the run's set-up, so a recording keeps it without the script.

use quorum_cluster::{Action, ActionError, Member, World, default_data_dir, default_name};
use quorum_raft::NodeId;

/// Returns the action that gives the initial members these names, or `None` if they already have them.
pub(super) fn naming_action(world: &World, names: &[String]) -> Option<Action> {
    (world.initial_names() != names).then(|| Action::NameMembers {
        names: names.to_vec(),
    })
}

/// Returns the name in scripts of the member with this ID, which need not exist.
pub(super) fn member_name(world: &World, id: NodeId) -> String {
    world.member(id).map_or_else(|| default_name(id), name_of)
}

/// Returns the member's name in scripts: its custom name, or else the default one, such as `infra2`.
pub(super) fn name_of(member: &Member) -> String {
    let default = default_name(member.id());
    match member.launch_config() {
        // `start-kubeadm` changes the name too, but scripts can't use that one. It also changes the data directory.
        Some(launch) if launch.data_dir == default_data_dir(&default) => launch.name.clone(),
        _ => default,
    }
}

/// Returns the error's message with custom names in place of the default ones, which the engine uses.
pub(super) fn describe_action_error(world: &World, error: &ActionError) -> String {
    let message = error.to_string();
    let mut described = String::new();
    for part in message.split_inclusive([' ', ',', ';', ':', '\'']) {
        let word = part.trim_end_matches([' ', ',', ';', ':', '\'']);
        match word.strip_prefix("infra").map(str::parse) {
            Some(Ok(id)) => described.push_str(&member_name(world, NodeId(id))),
            _ => described.push_str(word),
        }
        described.push_str(&part[word.len()..]);
    }
    described
}
