//! The calls of `start logs` into `quorum-raft-logs`. They go through pointers, so that the app can leave that crate
//! out of the lesson chunk.

use quorum_raft_logs::{Feasibility, LogHistory, LogInput, text};
use quorum_timeline::Session;
use std::cell::Cell;

#[derive(Clone, Copy)]
pub(super) struct StartLogs {
    /// Parses logs, and finds a history that produces them.
    pub find_history: fn(&str) -> Result<LogHistory, String>,
    /// Plays a history, and returns whether that succeeded.
    pub replay: fn(&LogHistory, &mut Session) -> bool,
}

const LINKED: StartLogs = StartLogs {
    find_history,
    replay: |history, session| history.replay(session).is_ok(),
};
const NOT_LINKED: StartLogs = StartLogs {
    find_history: |_| Err("`start logs` is not loaded".to_owned()),
    replay: |_, _| false,
};

thread_local! {
    pub(super) static START_LOGS: Cell<StartLogs> = const { Cell::new(if cfg!(feature = "lazy-logs") { NOT_LINKED } else { LINKED }) };
}

/// Makes `start logs` available on this thread. Only a build with the `lazy-logs` feature needs this.
#[doc(hidden)]
pub fn link_start_logs() {
    START_LOGS.set(LINKED);
}

fn find_history(source: &str) -> Result<LogHistory, String> {
    let logs = LogInput::parse(source)?.logs;
    match logs.feasibility() {
        Feasibility::Possible(history) => Ok(history),
        other => Err(format!(
            "{}. {}",
            text::verdict(&other),
            text::reason(&logs, &other).unwrap_or_default()
        )),
    }
}
