//! The limits that etcd puts on `--heartbeat-interval` and `--election-timeout`.

/// The longest election timeout that etcd accepts.
const MAX_ELECTION_MS: u64 = 50_000;

/// Checks the heartbeat interval and the election timeout, both in milliseconds. Fails with etcd's message.
pub(crate) fn check_timers(heartbeat: u64, election: u64) -> Result<(), String> {
    if heartbeat.saturating_mul(5) > election {
        return Err(format!(
            "--election-timeout[{election}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat}ms]"
        ));
    }
    if election > MAX_ELECTION_MS {
        return Err(format!(
            "--election-timeout[{election}ms] is too long, and should be set less than {MAX_ELECTION_MS}ms"
        ));
    }
    Ok(())
}
