//! Sessions: interactive runs that can be advanced, rewound and forked.

mod branches;
mod compare;
mod moment;
mod nearby_checkpoints;
mod playhead;

pub use branches::{BranchError, BranchId, BranchInfo};
pub use compare::{Comparison, Difference, MemberAttribute};
pub use moment::{Moment, TraceCursor};

use super::history::{BranchHistory, SeekTarget};
use super::position::Position;
use super::recording::Recording;
use super::run_state::{Operations, RunState};
use super::summary::RunSummary;
use super::trace::{SegmentPrefix, Trace};
use branches::Branches;
use nearby_checkpoints::NearbyCheckpoints;
use quorum_check::Checker;
use quorum_cluster::{
    Action, ActionError, TraceEvent, Violation, World, WorldOptions, WorldOptionsError,
};
use quorum_sim::SimTime;

/// An interactive simulation run that can be advanced, rewound and forked into branches.
///
/// A session has one or more *branches* (alternative histories) and a *playhead*, the position being viewed on the
/// current branch. Accessors such as [`Session::world`] and [`Session::trace`] return the state at the playhead.
///
/// While the playhead is at the end of its branch, the session is *live*: stepping and advancing extend the branch. At
/// an earlier position they replay recorded history, and an action forks a new branch, leaving the old branch intact.
#[derive(Clone, Debug)]
pub struct Session {
    branches: Branches,
    /// The past state being viewed after a rewind; `None` while the end of the current branch is being viewed.
    rewound: Option<RewoundPlayhead>,
    nearby_checkpoints: NearbyCheckpoints,
    edits: u64,
}

/// The past state that a session shows after its [playhead](Session) has been moved back from the end of the branch.
#[derive(Clone, Debug)]
struct RewoundPlayhead {
    state: RunState,
    /// The index of the [`Segment`](crate::segment::Segment) of the current branch that contains `state`.
    segment_index: usize,
    /// The trace events from the start of the segment up to `state`; `None` if the [`BranchHistory`] already has the
    /// segment's events in memory.
    segment_events: Option<Vec<TraceEvent>>,
}

impl Session {
    /// The default name of a session's first branch.
    pub const FIRST_BRANCH: &str = "main";

    /// Starts a new run at time 0.
    ///
    /// # Errors
    /// Returns an error if the options are invalid.
    pub fn new(options: WorldOptions, seed: u64) -> Result<Session, WorldOptionsError> {
        Ok(Session {
            branches: Branches::new(BranchHistory::new(options, seed)?),
            rewound: None,
            nearby_checkpoints: NearbyCheckpoints::default(),
            edits: 0,
        })
    }

    /// Returns the simulated members, clients and network at the playhead (the position being viewed).
    pub fn world(&self) -> &World {
        &self.playhead_state().world
    }

    /// Returns the options with which the run was started.
    pub fn options(&self) -> &WorldOptions {
        self.world().options()
    }

    /// Returns the seed of the run's random number generator.
    pub fn seed(&self) -> u64 {
        self.world().seed()
    }

    /// Returns the simulated time at the [playhead](Session).
    pub fn now(&self) -> SimTime {
        self.world().now()
    }

    /// Returns the number of simulation steps executed up to the [playhead](Session).
    ///
    /// Apart from the clock, [`Session::world`] changes only when this number or the current branch changes.
    pub fn steps(&self) -> u64 {
        self.world().steps()
    }

    /// Returns the position of the playhead: the point in the run that is being viewed.
    pub fn position(&self) -> Position {
        self.playhead_state().position()
    }

    /// Returns the position at which the current branch ends.
    pub fn end(&self) -> Position {
        self.history().end()
    }

    /// Returns whether the [playhead](Session) is at the end of its branch, where advancing simulates new steps instead
    /// of replaying recorded ones.
    pub fn is_live(&self) -> bool {
        self.rewound.is_none()
    }

    /// Returns the trace events from the start of the run up to the [playhead](Session).
    pub fn trace(&self) -> Trace<'_> {
        let prefix = self.rewound.as_ref().and_then(|rewound| {
            Some(SegmentPrefix {
                segment: rewound.segment_index,
                events: rewound.segment_events.as_deref()?,
            })
        });
        Trace::new(self.history(), self.playhead_state().event_count, prefix)
    }

    /// Returns all trace events of the current branch. Unlike [`Session::trace`], the result is unaffected by
    /// rewinding.
    pub fn branch_trace(&self) -> Trace<'_> {
        Trace::new(
            self.history(),
            self.history().head_state().event_count,
            None,
        )
    }

    /// Returns the summary of the whole current branch, up to its end even if the session is rewound.
    pub fn summary(&self) -> &RunSummary {
        self.history().summary()
    }

    /// Returns the hash of the events in [`Session::trace`]. Compare hashes to verify that two runs are identical.
    pub fn trace_hash(&self) -> u64 {
        self.history().trace_hash(self.playhead_state().event_count)
    }

    /// Returns the client requests sent up to the [playhead](Session), oldest first. The operation with ID `n` is at
    /// index `n - 1`.
    pub fn operations(&self) -> &Operations {
        &self.playhead_state().operations
    }

    /// Returns all client requests of the current branch. Unlike [`Session::operations`], the result is unaffected by
    /// rewinding.
    pub fn branch_operations(&self) -> &Operations {
        &self.history().head_state().operations
    }

    /// Returns the safety violations on the whole current branch, oldest first, even if the session is rewound.
    ///
    /// Only the first 20 violations of each safety property are listed. The checkers merely count the rest.
    pub fn branch_violations(&self) -> &[Violation] {
        &self.history().head_state().violations
    }

    /// Returns the state of the safety checkers at the [playhead](Session). The violations that they reported appear in
    /// the trace as [`TraceEventKind::Violated`](quorum_cluster::TraceEventKind::Violated).
    pub fn checker(&self) -> &Checker {
        &self.playhead_state().checker
    }

    /// Returns a recording that reproduces the current branch up to its end.
    pub fn recording(&self) -> Recording {
        Recording {
            options: self.options().clone(),
            seed: self.seed(),
            actions: self.history().actions_from(0).collect(),
            end: self.end(),
        }
    }

    /// Executes an action, such as a client request or a fault, at the [playhead](Session) and records it. If the
    /// session is rewound, the action forks a new branch, which becomes the current one.
    ///
    /// # Errors
    /// Returns an error if the action is invalid in the current state. The session is then unchanged.
    pub fn act(&mut self, action: Action) -> Result<(), ActionError> {
        match &self.rewound {
            None => self.branches.current_history_mut().append_action(action)?,
            Some(_) => {
                let mut history = self.history_until_playhead();
                history.append_action(action)?;
                self.add_fork_at_playhead(history);
            }
        }
        self.edits += 1;
        Ok(())
    }

    /// Returns a counter that increases whenever an action is executed or a branch is created, renamed or deleted. The
    /// session needs to be saved again only if the counter has changed.
    pub fn edits(&self) -> u64 {
        self.edits
    }

    /// Moves the [playhead](Session) forward by one simulation step. Returns `false` if the playhead is at the end of
    /// its branch and no event is scheduled. Nothing then happens until the next [`Session::act`].
    pub fn step(&mut self) -> bool {
        if self.rewound.is_some() {
            self.seek_step(self.steps() + 1);
            return true;
        }
        self.branches.current_history_mut().step()
    }

    /// Runs the simulation for `us` microseconds of simulated time. If the session is rewound, the recorded history is
    /// replayed first.
    pub fn advance(&mut self, us: u64) {
        self.advance_within(us, u64::MAX);
    }

    /// Runs the simulation for `us` microseconds like [`Session::advance`], but stops after `max_steps` steps. Returns
    /// whether the full duration has elapsed.
    pub fn advance_within(&mut self, us: u64, max_steps: u64) -> bool {
        let target = self.now().after(us);
        if self.rewound.is_some() {
            self.seek_within(target, max_steps);
        }
        if self.is_live() && self.now() < target {
            self.branches
                .current_history_mut()
                .advance_to(target, max_steps);
        }
        self.now() >= target
    }

    /// Starts a new branch (alternative history) at the [playhead](Session) and makes it the current one. The old
    /// branch is left intact.
    pub fn fork(&mut self) {
        self.add_fork_at_playhead(self.history_until_playhead());
    }

    /// Returns a copy of the current branch's history that ends at the [playhead](Session).
    fn history_until_playhead(&self) -> BranchHistory {
        let (history, state) = (self.history(), self.playhead_state().clone());
        let segment = history.segment_at(SeekTarget::Step(state.position().step));
        let events = self.trace().iter_from(history.first_event_index(segment));
        history.truncated_to(state, events.cloned().collect())
    }

    /// Adds `history` as a new branch that forks at the [playhead](Session), and moves the playhead to the end of that
    /// branch.
    fn add_fork_at_playhead(&mut self, history: BranchHistory) {
        let fork = self.position();
        self.edits += 1;
        self.branches.add_fork(history, fork);
        self.nearby_checkpoints.discard_after(fork.step);
        self.rewound = None;
    }

    /// Advances the clock at the end of the branch to `time` without executing events. Returns `false` and changes
    /// nothing if an event is due earlier, `time` is in the past, or the session is rewound.
    pub(super) fn wait_until(&mut self, time: SimTime) -> bool {
        self.is_live() && self.branches.current_history_mut().wait_until(time)
    }

    fn history(&self) -> &BranchHistory {
        self.branches.current_history()
    }

    fn playhead_state(&self) -> &RunState {
        let rewound = self.rewound.as_ref().map(|rewound| &rewound.state);
        rewound.unwrap_or_else(|| self.history().head_state())
    }
}
