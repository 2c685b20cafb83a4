//! The scripts in `tests/scripts` and their golden trace hashes, embedded so that browser tests can use them too.

use quorum_script::{Runner, Script, Verdict};
use quorum_timeline::Session;

pub(crate) struct ScriptFixture {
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

/// Returns all scripts in `tests/scripts`, sorted by name.
pub(crate) fn scripts() -> impl IntoIterator<Item = ScriptFixture> {
    scripts! {
        "chosen-elections"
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
        "given-logs"
        "members"
        "named-members"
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

/// Golden trace hashes: one script name and hexadecimal hash per line.
const GOLDEN_HASHES: &str = include_str!("../scripts/hashes.txt");

/// Returns the golden trace hash of the script `name`, or `None` if it has none.
pub(crate) fn expected_hash(name: &str) -> Option<u64> {
    let line = GOLDEN_HASHES
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))?;
    u64::from_str_radix(line, 16).ok()
}

/// Runs a script to its end. `seed` overrides the script's own seed.
pub(crate) fn play(script: &ScriptFixture, seed: Option<u64>) -> (Session, Verdict) {
    let script = Script::parse(script.text).expect("the script parses");
    let mut session = script.session(seed).expect("the options are valid");
    let verdict = Runner::new(script).run(&mut session);
    (session, verdict)
}
