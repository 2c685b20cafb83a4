//! Custom member names, as in `start 3 members named a b c`.
//!
//! A name is the member's `--name` flag. The members are launched again with that flag at time 0, so a recording keeps
//! the names without the script. Their URLs and data directories stay the default ones.

use super::syntax::{Script, StatementKind};
use quorum_cluster::{
    Action, ActionError, Launch, Member, World, default_data_dir, default_name, default_peer_url,
};
use quorum_raft::NodeId;

impl Script {
    /// Returns the names that the initial `start` statement gives the members, or an empty list if it has no `named`.
    pub fn member_names(&self) -> &[String] {
        for statement in &self.statements {
            match &statement.kind {
                StatementKind::EtcdVersion(_) | StatementKind::PaperPreset => {}
                StatementKind::MemberNames(names) => return names,
                _ => break,
            }
        }
        &[]
    }
}

/// Returns the actions that give the initial members these names, or none if the members already have them.
pub(super) fn naming_actions(world: &World, names: &[String]) -> Vec<Action> {
    let members = || world.options().member_ids().zip(names);
    if members().all(|(id, name)| member_name(world, id) == *name) {
        return Vec::new();
    }
    let peers = members().map(|(id, name)| format!("{name}={}", default_peer_url(id)));
    let initial_cluster = peers.collect::<Vec<_>>().join(",");
    let crashes = members().map(|(member, _)| Action::Crash { member });
    let launches = members().map(|(machine, name)| Action::Launch {
        machine,
        launch: Box::new(Launch {
            name: name.clone(),
            initial_cluster: initial_cluster.clone(),
            ..Launch::for_machine(machine, world.options())
        }),
    });
    crashes.chain(launches).collect()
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
