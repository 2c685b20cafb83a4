//! Gives each timeline branch its own output and running commands. The files and the history are common to all.

use super::State;
use super::screen::Scrollback;
use crate::ui::player::Player;
use quorum_timeline::{BranchId, BranchInfo, Session};

/// The output of a branch other than the current one.
pub(super) struct ParkedOutput {
    pub branch: BranchId,
    pub scrollback: Scrollback,
    /// The number of the branch's trace events that the output reflects.
    pub trace_cursor: usize,
}

impl State {
    /// If the timeline has switched to another branch, shows that branch's output and continues its commands. A new
    /// branch starts with what precedes its fork.
    pub(super) fn sync_branch(&mut self, player: &Player) {
        let session = &player.session;
        let branch = session.current_branch();
        let before = self.last_synced_branch.replace(branch);
        let Some(before) = before.filter(|before| *before != branch) else {
            return;
        };
        let branches: Vec<BranchInfo> = session.branches().collect();
        let exists = |id: BranchId| branches.iter().any(|it| it.id == id);
        let shared = last_common_step(&branches, before, branch);
        self.typeahead.clear();
        self.abandon_membership_change(shared.min(session.steps()));

        let (scrollback, trace_cursor) = (self.screen.scrollback.clone(), self.trace_cursor);
        self.parked_outputs.push(ParkedOutput {
            branch: before,
            scrollback,
            trace_cursor,
        });
        self.screen.truncate_after(shared);
        self.trace_cursor = trace_cursor.min(count_events_until(session, shared));
        if let Some(index) = self
            .parked_outputs
            .iter()
            .position(|it| it.branch == branch)
        {
            let parked = self.parked_outputs.remove(index);
            self.screen.scrollback = parked.scrollback;
            self.trace_cursor = self.trace_cursor.max(parked.trace_cursor);
        }
        self.parked_outputs.retain(|it| exists(it.branch));

        let foreground = self.foreground.take_if(|it| it.start_step > shared);
        if foreground.is_some() {
            self.shell.discard_line();
        }
        let later = foreground
            .into_iter()
            .chain(self.background.extract_if(.., |it| it.start_step > shared));
        self.parked_commands
            .extend(later.map(|command| (before, command)));
        for (origin, command) in std::mem::take(&mut self.parked_commands) {
            let has_room = command.job_number.is_some() || self.foreground.is_none();
            if has_room && command.start_step <= last_common_step(&branches, origin, branch) {
                self.set_foreground_or_background(command);
            } else if exists(origin) {
                self.parked_commands.push((origin, command));
            }
        }
    }
}

/// Returns the number of the current branch's trace events up to and including `step`.
fn count_events_until(session: &Session, step: u64) -> usize {
    let trace = session.branch_trace();
    let (mut low, mut high) = (0, trace.len());
    while low < high {
        let middle = low + (high - low) / 2;
        match trace.get(middle) {
            Some(event) if event.step <= step => low = middle + 1,
            _ => high = middle,
        }
    }
    low
}

/// Returns the last simulation step that two timeline branches share.
fn last_common_step(branches: &[BranchInfo], first: BranchId, other: BranchId) -> u64 {
    // Yields a branch and its ancestors, each with the last step that it shares with the branch.
    let ancestors = |id: BranchId| {
        std::iter::successors(Some((id, u64::MAX)), |(id, same)| {
            let branch = branches.iter().find(|branch| branch.id == *id)?;
            Some((branch.parent?, branch.fork.step.min(*same)))
        })
    };
    let common = ancestors(first).find_map(|(origin, same)| {
        let (_, other_same) = ancestors(other).find(|(id, _)| *id == origin)?;
        Some(same.min(other_same))
    });
    common.unwrap_or(0)
}
