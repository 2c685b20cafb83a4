mod advice;
mod assumptions;
mod exhaustive;
mod input;
mod notation;
mod pairs;
mod runs;
mod verdicts;

use crate::{Feasibility, GivenLogs, LogHistory, LogInput};
use rand::RngExt;
use rand_pcg::Pcg32;

const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / 1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";
const FIGURE_8: &str = "1 2 4 / 1 2 / 1 2 / 1 / 1 3";
const NEEDS_HIDDEN_ENTRY: &str = "1 / 1 / 2 / 3 / 5 6 / 5 7 / 5";

fn parse(text: &str) -> GivenLogs {
    LogInput::parse(text).unwrap().logs
}

/// Returns the logs, the names and the first index, which two readings of a text must agree on.
fn meaning(input: &LogInput) -> (&GivenLogs, &[String], usize) {
    let notation = &input.notation;
    (&input.logs, notation.names(), notation.first_index())
}

fn history_of(logs: &GivenLogs) -> LogHistory {
    match logs.feasibility() {
        Feasibility::Possible(history) => history,
        other => panic!("{:?}: {other:?}", logs.rows),
    }
}

fn rng(seed: u64) -> Pcg32 {
    quorum_sim::rng_stream(seed, "logs", [0, 0])
}

/// Plays random terms. Unless `obeys_elections` is set, any member may lead, so the logs can be impossible.
fn random_logs(seed: u64, obeys_elections: bool) -> GivenLogs {
    let mut rng = rng(seed);
    let mut logs = GivenLogs::empty(rng.random_range(1..=9));
    let reach = rng.random_range(1..8);
    for term in 1..=rng.random_range(1..16) {
        let candidates = if obeys_elections || rng.random_ratio(2, 3) {
            logs.electable()
        } else {
            logs.members().collect()
        };
        let leader = candidates[rng.random_range(0..candidates.len())];
        logs.rows[leader].extend(vec![term; rng.random_range(0..3)]);
        for follower in logs.members() {
            if rng.random_ratio(reach, 12) {
                logs.replicate(
                    leader,
                    follower,
                    rng.random_range(0..=logs.rows[leader].len()),
                );
            }
        }
    }
    logs
}
