//! The calls of `start logs` into `quorum-raft-logs`. They go through pointers, so that the app can leave that crate
//! out of the lesson chunk.

use quorum_raft_logs::{Feasibility, LogHistory, LogInput, text};
use quorum_timeline::{Recording, Session};
use std::cell::Cell;

#[derive(Clone, Copy)]
pub(super) struct StartLogs {
    /// Parses logs, and finds a history that produces them.
    pub find_history: fn(&str) -> Result<LogHistory, String>,
    /// Records a history on a copy of a new session. Returns `None` if the options prevent it.
    pub plan: fn(&LogHistory, &Session) -> Option<Box<Recording>>,
}

const LINKED: StartLogs = StartLogs { find_history, plan };
const NOT_LINKED: StartLogs = StartLogs {
    find_history: |_| Err("`start logs` is not loaded".to_owned()),
    plan: |_, _| None,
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

fn plan(history: &LogHistory, session: &Session) -> Option<Box<Recording>> {
    let mut copy = session.clone();
    history.replay(&mut copy).ok()?;
    Some(Box::new(copy.recording()))
}
