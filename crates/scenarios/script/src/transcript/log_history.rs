//! Recognizes the actions with which `start logs` has produced a run's initial logs. Recordings don't mark them.

use super::start_line::StartLine;
use quorum_cluster::{Action, World};
use quorum_raft_logs::{Feasibility, GivenLogs, LogInput};
use quorum_timeline::{RecordedAction, Session};

/// The longest pause between two actions of a history. It only keeps the search out of runs that a user has made.
const MAX_PAUSE_US: u64 = 250_000;

/// Returns the `start logs` statement that takes exactly `actions`, which have led to `world`, if there is one.
pub(super) fn start_with_logs(world: &World, actions: &[RecordedAction]) -> Option<StartLine> {
    // Every history ends with the restart of its last leader.
    let is_plausible = world.uses_paper_preset()
        && matches!(actions.last()?.action, Action::Restart { .. })
        && actions.first()?.time.0 <= MAX_PAUSE_US
        && actions
            .array_windows()
            .all(|[one, next]| next.time.since(one.time) <= MAX_PAUSE_US);
    if !is_plausible {
        return None;
    }
    let logs = GivenLogs::from_world(world)?.to_text().replace('\n', " / ");
    let Feasibility::Possible(history) = LogInput::parse(&logs).ok()?.verdict().feasibility else {
        return None;
    };
    let mut session = Session::new(world.options().clone(), world.seed()).ok()?;
    history.replay(&mut session).ok()?;
    if session.recording().actions != actions {
        return None;
    }
    StartLine::new(world, &format!("logs {logs}"), &history.options()).ok()
}
