//! What operators do to data directories, and the flags with which they start members, drawn at random.

use quorum_cluster::{
    Action, CLUSTER_TOKEN, DataChange, DataCopy, Launch, LaunchSettings, Member, World,
};
use quorum_raft::{NodeId, ReadMode};
use rand::RngExt;
use rand_pcg::Pcg32;

/// The name of the copied data directory.
const BACKUP_DIR: &str = "image";

/// Copies the data directory of a member, and puts the copy back.
#[derive(Clone, Debug, Default)]
pub(super) struct DataDirFaults {
    /// The member whose directory was copied, and the length of its log at that time.
    backup: Option<(NodeId, u64)>,
}

impl DataDirFaults {
    /// Copies the data directory of a member that is down, or puts the copy back if the member has been down ever
    /// since. (An older copy would make it forget votes and entries that it has acknowledged. Neither Raft nor etcd
    /// tolerates that.)
    pub fn back_up_or_restore(&mut self, world: &World) -> Option<Action> {
        let length = |member: &Member| member.disk().durable().len();
        if let Some((id, backup_len)) = self.backup.take()
            && let Some(member) = world.member(id)
            && member.server().is_none()
            && member.has_data()
            && length(member) == backup_len
        {
            return Some(copy_data_dir(BACKUP_DIR.to_owned(), member.data_dir()));
        }
        let mut members = world.members();
        let down = members.find(|member| can_start(world, member) && member.has_data())?;
        self.backup = Some((down.id(), length(down)));
        Some(copy_data_dir(down.data_dir(), BACKUP_DIR.to_owned()))
    }
}

fn copy_data_dir(from: String, to: String) -> Action {
    Action::Data {
        change: Box::new(DataChange::Copy(DataCopy { from, to })),
    }
}

/// Whether a member is down and may be started. One without data may only start while there is a leader and all running
/// members can reach it: otherwise etcd, too, takes it for a new member.
pub(super) fn can_start(world: &World, member: &Member) -> bool {
    let is_known = || {
        let leader = world.leader().map(Member::id);
        let both_ways = |id| world.connected(id, member.id()) && world.connected(member.id(), id);
        let mut others = world.members().filter(|other| other.server().is_some());
        leader.is_some() && others.all(|other| both_ways(other.id()))
    };
    let is_down = member.server().is_none() && member.failure().is_none();
    is_down && (member.has_data() || member.starts() == 0 || is_known())
}

/// Whether the disk of a member may be wiped. Not if a fault restarts the member by itself, perhaps while no other
/// member can be reached, nor if it starts as `existing` or with another token: then etcd, too, lets it come back as if
/// it had forgotten nothing, or as the first member of another cluster.
pub(super) fn can_wipe(world: &World, member: &Member) -> bool {
    let bootstraps = |launch: &Launch| !launch.existing && launch.token == CLUSTER_TOKEN;
    let restarts_member = |action: &Action| matches!(action, Action::Crash { member: id } | Action::TearWrite { member: id } if *id == member.id());
    let auto_restarts = world
        .active_faults()
        .any(|fault| restarts_member(fault.action));
    member.has_data() && member.launch_config().is_none_or(bootstraps) && !auto_restarts
}

/// Starts a member that is down with flags of its own. It has data, so the flags for new clusters have no effect.
pub(super) fn launch_with_random_flags(rng: &mut Pcg32, world: &World) -> Option<Action> {
    let mut members = world.members();
    let down = members.find(|member| can_start(world, member) && member.has_data())?;
    let defaults = Launch::for_machine(down.machine(), world.options());
    // Lease-based reads need the same timeouts at all members.
    let has_leases = world.options().raft.read_mode == ReadMode::LeaseBased;
    let settings = match has_leases {
        true => LaunchSettings::default(),
        false => LaunchSettings {
            heartbeat_ms: rng.random_range(20..50),
            // A member with a shorter timeout than the others and an old log would keep them from electing a leader.
            election_ms: rng.random_range(150..200),
            snapshot_count: rng.random_range(10..1_000),
            no_pre_vote: rng.random_ratio(1, 4),
            ..LaunchSettings::default()
        },
    };
    let launch = Launch {
        existing: rng.random_ratio(1, 2),
        token: match rng.random_ratio(1, 2) {
            true => defaults.token.clone(),
            false => "another".to_owned(),
        },
        settings,
        ..defaults
    };
    Some(Action::Launch {
        machine: down.machine(),
        launch: Box::new(launch),
    })
}

/// Starts a member whose disk was emptied, as one that belongs to the cluster.
pub(super) fn launch_wiped_as_existing(world: &World) -> Option<Action> {
    let is_wiped = |member: &&Member| {
        let is_down = member.server().is_none() && member.failure().is_none();
        is_down && !member.has_data() && member.starts() > 0
    };
    let machine = world.members().find(is_wiped)?.machine();
    let defaults = Launch::for_machine(machine, world.options());
    let launch = Box::new(Launch {
        existing: true,
        ..defaults
    });
    Some(Action::Launch { machine, launch })
}
