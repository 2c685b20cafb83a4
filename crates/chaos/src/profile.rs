//! What fails in a chaos run.

use std::fmt;
use std::str::FromStr;

/// The kinds of faults that a chaos run draws from.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Profile {
    /// Clients only; nothing fails.
    Calm,
    /// Messages are lost, duplicated, delayed and reordered.
    Lossy,
    /// The network is partitioned, in both directions or in one, and healed.
    Partitions,
    /// Members crash, pause, are slow, and restart.
    Crashes,
    /// Disks are slow, stall, and tear writes in a crash. One is damaged, and its member is replaced in the recovery.
    /// (None is wiped before that: Raft does not tolerate a member that forgets its votes.)
    Disks,
    /// Clocks run fast or slow, and jump. (With lease-based reads, only within the drift that leases allow for.)
    Clocks,
    /// Members are added, promoted and removed, leaders most of all, and the leadership is transferred, while the
    /// network and the members fail.
    Membership,
    /// Operators wipe a disk, restore copies of data directories, and start members with other flags.
    Operators,
    /// All kinds of faults at once. (The members stay the same.)
    Everything,
    /// The same faults with short logs, so that members that were away need a snapshot.
    Snapshots,
}

impl Profile {
    /// All profiles, the calmest first.
    pub const ALL: [Profile; 10] = [
        Profile::Calm,
        Profile::Lossy,
        Profile::Partitions,
        Profile::Crashes,
        Profile::Disks,
        Profile::Clocks,
        Profile::Membership,
        Profile::Operators,
        Profile::Everything,
        Profile::Snapshots,
    ];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Profile::Calm => "calm",
            Profile::Lossy => "lossy",
            Profile::Partitions => "partitions",
            Profile::Crashes => "crashes",
            Profile::Disks => "disks",
            Profile::Clocks => "clocks",
            Profile::Membership => "membership",
            Profile::Operators => "operators",
            Profile::Everything => "everything",
            Profile::Snapshots => "snapshots",
        }
    }
}

impl fmt::Display for Profile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Profile {
    type Err = String;

    fn from_str(name: &str) -> Result<Profile, String> {
        let found = Profile::ALL
            .into_iter()
            .find(|profile| profile.name() == name);
        found.ok_or_else(|| {
            let names = Profile::ALL.map(Profile::name).join(", ");
            format!("unknown profile {name}; valid profiles: {names}")
        })
    }
}
