//! The scripts of `tests/scripts` with the hashes that their traces must have, natively and in a
//! browser alike.

use quorum_script::{Runner, Script, Verdict};
use quorum_timeline::Session;

/// A script and its name.
pub struct ScriptFixture {
    pub name: &'static str,
    pub text: &'static str,
}

macro_rules! scripts {
    ($($name:literal)*) => {
        [$(ScriptFixture {
            name: $name,
            text: include_str!(concat!("../scripts/", $name, ".quorum")),
        }),*]
    };
}

/// All scripts, in the order of their names.
pub fn scripts() -> impl IntoIterator<Item = ScriptFixture> {
    scripts! {
        "crash-of-a-follower"
        "crash-of-the-leader"
        "cut-3"
        "cut-4"
        "cut-6"
        "cut-7"
        "delete"
        "fault-disks"
        "fault-links"
        "fault-messages"
        "fault-processes"
        "first-election"
        "members"
        "nine-members"
        "no-pre-vote"
        "partition-3-2"
        "read-from-any-member"
        "restart-from-disk"
        "shop-with-a-majority"
        "shop-without-a-majority"
        "single-member"
        "slow-network"
        "snapshot-lost"
        "snapshot-overtaken"
        "time-out-by-hand"
        "two-clients"
        "two-votes"
        "unsynced-write"
        "write-through-a-follower"
    }
}

/// The file with the hashes: a name and a hash in each line.
const GOLDEN_HASHES: &str = include_str!("../scripts/hashes.txt");

/// The hash that a script's trace must have.
pub fn expected_hash(name: &str) -> Option<u64> {
    let line = GOLDEN_HASHES
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))?;
    u64::from_str_radix(line, 16).ok()
}

/// Plays a script to its end.
pub fn play(script: &ScriptFixture, seed: Option<u64>) -> (Session, Verdict) {
    let script = Script::parse(script.text).expect("a script can be read");
    let mut session = script.session(seed).expect("its options make sense");
    let verdict = Runner::new(script).run(&mut session);
    (session, verdict)
}
