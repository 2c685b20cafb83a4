//! Random operator actions on stopped members: backing up and restoring data directories, and restarting with different
//! flags.

use quorum_cluster::{
    Action, CLUSTER_TOKEN, DataChange, DataCopy, Launch, LaunchSettings, Member, World,
};
use quorum_raft::{NodeId, ReadMode};
use rand::RngExt;
use rand_pcg::Pcg32;

/// The name of the directory that holds the backup of a data directory.
const BACKUP_DIR: &str = "image";

/// A generator of actions that back up and restore a member's data directory.
#[derive(Clone, Debug, Default)]
pub(super) struct BackupActionGenerator {
    backup: Option<Backup>,
}

/// The most recent backup of a data directory: the member that it came from, and the length of that member's WAL at the
/// time.
#[derive(Clone, Debug)]
struct Backup {
    member: NodeId,
    /// The number of records in the member's WAL when the backup was taken.
    wal_len: u64,
}

impl BackupActionGenerator {
    /// Returns an action that restores the last backup, if the backed-up member is down and has written nothing since
    /// the backup. Otherwise, returns an action that backs up a stopped member's data directory.
    ///
    /// Restoring an outdated backup would make the member forget votes and acknowledged entries, which neither Raft nor
    /// etcd tolerates.
    pub(crate) fn back_up_or_restore(&mut self, world: &World) -> Option<Action> {
        let length = |member: &Member| member.disk().durable().len();
        if let Some(backup) = self.backup.take()
            && let Some(member) = world.member(backup.member)
            && member.server().is_none()
            && member.has_data()
            && length(member) == backup.wal_len
        {
            return Some(copy_data_dir(BACKUP_DIR.to_owned(), member.data_dir()));
        }
        let mut members = world.members();
        let down = members.find(|member| can_start_safely(world, member) && member.has_data())?;
        self.backup = Some(Backup {
            member: down.id(),
            wal_len: length(down),
        });
        Some(copy_data_dir(down.data_dir(), BACKUP_DIR.to_owned()))
    }
}

fn copy_data_dir(from: String, to: String) -> Action {
    Action::Data {
        change: Box::new(DataChange::Copy(DataCopy { from, to })),
    }
}

/// Returns whether `member` is down and can be started safely.
///
/// As in etcd, a member with a wiped disk bootstraps as if it were new, unless a peer tells it that it already belongs
/// to the cluster. Bootstrapping again is unsafe, because the member has forgotten its votes and its log. To make sure
/// that a peer tells it, a wiped member may start only if the cluster has a leader and the member can reach every
/// running peer.
pub(super) fn can_start_safely(world: &World, member: &Member) -> bool {
    let is_known = || {
        let leader = world.leader().map(Member::id);
        let both_ways = |id| world.connected(id, member.id()) && world.connected(member.id(), id);
        let mut others = world.members().filter(|other| other.server().is_some());
        leader.is_some() && others.all(|other| both_ways(other.id()))
    };
    let is_down = member.server().is_none() && member.failure().is_none();
    is_down && (member.has_data() || member.starts() == 0 || is_known())
}

/// Returns whether the disk of `member` can be wiped without risking a safety violation.
///
/// A wipe is safe if the member can't run again afterwards. Normally it can't: at startup, its peers tell it that it
/// already belongs to the cluster, and it exits. As in etcd, it could rejoin without its state or bootstrap another
/// cluster in these cases, so the result is `false`:
///
/// - It is down because of a temporary crash. It will restart automatically, possibly while its peers are
///   unreachable.
/// - It starts with `--initial-cluster-state existing` or with a different cluster token.
pub(super) fn can_wipe(world: &World, member: &Member) -> bool {
    let bootstraps = |launch: &Launch| !launch.existing && launch.token == CLUSTER_TOKEN;
    let restarts_member = |action: &Action| matches!(action, Action::Crash { member: id } | Action::TearWrite { member: id } if *id == member.id());
    let auto_restarts = world
        .active_faults()
        .any(|fault| restarts_member(fault.action));
    member.has_data() && member.launch_config().is_none_or(bootstraps) && !auto_restarts
}

/// Returns an action that restarts a stopped member with random command-line flags.
///
/// Only a member that has data is chosen. Such a member should ignore the random initial cluster state and token,
/// because these flags apply only to an empty data directory.
pub(super) fn launch_with_random_flags(rng: &mut Pcg32, world: &World) -> Option<Action> {
    let mut members = world.members();
    let down = members.find(|member| can_start_safely(world, member) && member.has_data())?;
    let defaults = Launch::for_machine(down.machine(), world.options());
    // Lease-based reads require the same timeouts on all members.
    let has_leases = world.options().raft.read_mode == ReadMode::LeaseBased;
    let settings = if has_leases {
        LaunchSettings::default()
    } else {
        LaunchSettings {
            heartbeat_ms: rng.random_range(20..50),
            // Don't go below the other members' timeout: a member with a shorter timeout and an outdated log would keep
            // disrupting elections.
            election_ms: rng.random_range(150..200),
            snapshot_count: rng.random_range(10..1_000),
            no_pre_vote: rng.random_ratio(1, 4),
            ..LaunchSettings::default()
        }
    };
    let launch = Launch {
        existing: rng.random_ratio(1, 2),
        token: if rng.random_ratio(1, 2) {
            defaults.token.clone()
        } else {
            "another".to_owned()
        },
        settings,
        ..defaults
    };
    Some(Action::Launch {
        machine: down.machine(),
        launch: Box::new(launch),
    })
}

/// Returns an action that starts a wiped member with `--initial-cluster-state existing`. This is an operator error,
/// because the member rejoins without its persistent state.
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
