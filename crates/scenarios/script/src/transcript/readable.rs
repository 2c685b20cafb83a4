//! Writes the readable form of a transcript, which has no timestamps.

use super::Transcript;
use super::literals::{client_clause, duration};
use super::replay::{ReplayEpisode, RunReplay};
use quorum_cluster::{MAX_DURATION_US, TICK_US, WorldOptions};

/// The unit to which waits are rounded up.
pub(super) const ROUND_US: u64 = 100_000;

/// The longest client timeout that the default limit of `wait until` safely covers.
const MAX_USUAL_TIMEOUT_US: u64 = 4_000_000;

/// Returns the readable transcript that begins with the statement `start`, which gives the cluster these `options`.
pub(super) fn readable_transcript(
    replay: &RunReplay,
    start: String,
    options: &WorldOptions,
) -> Transcript {
    let (mut setup, mut steps) = (vec![start], Vec::new());
    let has_same_timers = *options == replay.recording.options;
    if let Some((opening, episodes)) = replay.episodes.split_first() {
        for episode in episodes {
            let reaction_us = if has_same_timers {
                episode.reaction_us
            } else {
                0
            };
            let mut lines = step_statements(episode, options);
            let wait_us = closing_wait_us(episode, reaction_us, options);
            lines.extend(wait_us.map(|us| format!("wait {}", duration(us))));
            steps.push(lines);
        }
        if steps.is_empty() {
            steps.push(elections(opening).collect());
        } else {
            setup.extend(elections(opening));
        }
    }
    Transcript {
        setup,
        steps,
        is_exact: false,
    }
}

fn elections(episode: &ReplayEpisode) -> impl Iterator<Item = String> {
    episode.leaders.iter().map(|name| format!("elect {name}"))
}

fn step_statements(episode: &ReplayEpisode, options: &WorldOptions) -> Vec<String> {
    let mut lines = episode.statements.clone();
    if let (Some(plain), Some(last)) = (&episode.plain_request, lines.last_mut())
        && episode.has_response
        && episode.leaders.is_empty()
    {
        last.clone_from(plain);
    }
    lines.extend(elections(episode));
    // A step waits for its own requests by itself, but not for earlier ones, nor for a stuck one before an `elect`.
    for client in &episode.slow_clients {
        let client = client_clause("of", *client).unwrap_or_default();
        let mut line = format!("wait until answer{client}");
        if options.client_timeout_us > MAX_USUAL_TIMEOUT_US {
            line =
                line + " within " + &duration(MAX_DURATION_US.min(2 * options.client_timeout_us));
        }
        lines.push(line);
    }
    lines
}

/// Returns the wait that shows the remaining effects of an episode, if it has any. The script's random timeouts aren't
/// those of the run, so the wait allows for the longest. It also covers `reaction_us`, which the run needed.
fn closing_wait_us(
    episode: &ReplayEpisode,
    reaction_us: u64,
    options: &WorldOptions,
) -> Option<u64> {
    let catch_up_us = 4 * options.raft.heartbeat_interval * TICK_US;
    let timeout_us = options.raft.election_timeout_max * TICK_US;
    let has_election = !episode.leaders.is_empty();
    let has_waited = has_election || !episode.slow_clients.is_empty();
    let usual_us = if episode.has_lost_leader {
        // The leader steps down within one timeout, and its followers notice within another.
        if has_waited {
            timeout_us
        } else {
            2 * timeout_us
        }
    } else if episode.has_faults && !has_election
        || episode.has_pending_request && !has_election
        || episode.has_response && has_waited
        || reaction_us > catch_up_us
    {
        catch_up_us
    } else {
        return None;
    };
    let us = usual_us.max(reaction_us).next_multiple_of(ROUND_US);
    Some(us.min(MAX_DURATION_US))
}
