//! Chaos runs with a known fingerprint: `tests/runs/chaos.rs` plays them natively, `tests/wasm.rs` in a
//! browser.

use quorum_chaos::{Case, Profile, play};
use quorum_cluster::TraceEvent;
use quorum_raft::rules::Rules;
use quorum_timeline::trace_hash;

/// How many seeds are played with each size of cluster.
pub const SEED_COUNT: u64 = 100;

/// The numbers of members, each with the fingerprint of all its runs. They change with everything that changes what
/// happens in a run.
pub const EXPECTED_HASHES: &str = include_str!("storms.txt");

/// What [`EXPECTED_HASHES`] has to be.
pub fn trace_hashes() -> String {
    let lines = [3, 5].map(|members| format!("{members} {:016x}\n", combined_hash(members)));
    lines.concat()
}

/// The fingerprint of all runs with this many members.
fn combined_hash(members: usize) -> u64 {
    (0..SEED_COUNT).fold(0, |sum: u64, seed| {
        let case = Case {
            seed,
            members,
            events: 400,
            profile: Profile::Everything,
            rules: Rules::all(),
        };
        let mut trace: Vec<TraceEvent> = Vec::new();
        let outcome = play(&case, |events| trace.extend_from_slice(events));
        assert_eq!(outcome.failure, None, "seed {seed}, {members} members");
        sum.rotate_left(1) ^ trace_hash(trace.iter())
    })
}
