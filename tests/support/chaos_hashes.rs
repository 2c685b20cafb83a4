//! Golden trace hashes of chaos runs, checked natively by `tests/runs/chaos.rs` and in a browser by `tests/wasm.rs`.

use quorum_chaos::{Case, Profile, play};
use quorum_cluster::TraceEvent;
use quorum_raft::rules::Rules;
use quorum_timeline::trace_hash;

/// Number of seeds to run per cluster size.
pub(crate) const SEED_COUNT: u64 = 100;

/// Golden file with one line per cluster size: the size and the combined trace hash of its chaos runs. Any change to
/// the simulation's behaviour changes the hashes.
pub(crate) const EXPECTED_HASHES: &str = include_str!("chaos_hashes.txt");

/// Runs the chaos runs and returns their hashes in the format of [`EXPECTED_HASHES`].
pub(crate) fn trace_hashes() -> String {
    let lines = [3, 5].map(|members| format!("{members} {:016x}\n", combined_hash(members)));
    lines.concat()
}

/// Runs `SEED_COUNT` chaos runs on a cluster of size `members`, and combines their trace hashes.
fn combined_hash(members: usize) -> u64 {
    (0..SEED_COUNT).fold(0, |sum: u64, seed| {
        let case = Case {
            seed,
            members,
            steps: 400,
            profile: Profile::Everything,
            rules: Rules::all(),
        };
        let mut trace: Vec<TraceEvent> = Vec::new();
        let outcome = play(&case, |events| trace.extend_from_slice(events));
        assert_eq!(outcome.failure, None, "seed {seed}, {members} members");
        sum.rotate_left(1) ^ trace_hash(trace.iter())
    })
}
