//! A session: a run that a user watches, acts on and rewinds.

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
use super::trace::Trace;
use branches::Branches;
use nearby_checkpoints::NearbyCheckpoints;
use quorum_check::Checker;
use quorum_cluster::{
    Action, ActionError, TraceEvent, Violation, World, WorldOptions, WorldOptionsError,
};
use quorum_sim::SimTime;

/// A run with all its branches and a playhead, which is at a position in one of them.
///
/// A session shows its world, trace and operations as they were at the playhead. While the playhead
/// is at the end of its branch, the session is *live*: stepping and advancing make new history.
/// Before the end, they replay what has happened, and an action opens a new branch; the old branch
/// keeps its future.
#[derive(Clone, Debug)]
pub struct Session {
    branches: Branches,
    /// The run at the playhead; `None` if the playhead is at the end of its branch.
    rewound: Option<RewoundPlayhead>,
    nearby_checkpoints: NearbyCheckpoints,
    edits: u64,
}

/// The playhead before the end of its branch.
#[derive(Clone, Debug)]
struct RewoundPlayhead {
    state: RunState,
    /// The segment that the playhead is in.
    segment_index: usize,
    /// The facts of the segment up to the playhead; `None` if the branch has them cached.
    segment_events: Option<Vec<TraceEvent>>,
}

impl Session {
    /// The name of the first branch, until the user renames it.
    pub const FIRST_BRANCH: &str = "main";

    /// Starts a new run at time 0.
    ///
    /// # Errors
    /// The options are invalid.
    pub fn new(options: WorldOptions, seed: u64) -> Result<Session, WorldOptionsError> {
        Ok(Session {
            branches: Branches::new(BranchHistory::new(options, seed)?),
            rewound: None,
            nearby_checkpoints: NearbyCheckpoints::default(),
            edits: 0,
        })
    }

    pub fn world(&self) -> &World {
        &self.playhead_state().world
    }

    pub fn options(&self) -> &WorldOptions {
        self.world().options()
    }

    pub fn seed(&self) -> u64 {
        self.world().seed()
    }

    /// The time at the playhead.
    pub fn now(&self) -> SimTime {
        self.world().now()
    }

    /// The number of steps before the playhead. What a session shows changes only with this number
    /// and with the branch.
    pub fn steps(&self) -> u64 {
        self.world().steps()
    }

    /// The position of the playhead.
    pub fn position(&self) -> Position {
        self.playhead_state().position()
    }

    /// The end of the current branch.
    pub fn end(&self) -> Position {
        self.history().end()
    }

    /// Returns whether the playhead is at the end of its branch.
    pub fn is_live(&self) -> bool {
        self.rewound.is_none()
    }

    /// All facts before the playhead.
    pub fn trace(&self) -> Trace<'_> {
        let window = self.rewound.as_ref().and_then(|rewound| {
            let events = rewound.segment_events.as_ref()?;
            Some((rewound.segment_index, &events[..]))
        });
        Trace::new(self.history(), self.playhead_state().event_count, window)
    }

    /// All facts of the current branch, including those after the playhead.
    pub fn branch_trace(&self) -> Trace<'_> {
        Trace::new(
            self.history(),
            self.history().head_state().event_count,
            None,
        )
    }

    /// The outline of the current branch, including what is after the playhead.
    pub fn summary(&self) -> &RunSummary {
        self.history().summary()
    }

    /// The hash of [`Session::trace`].
    pub fn trace_hash(&self) -> u64 {
        self.history().trace_hash(self.playhead_state().event_count)
    }

    /// The operations that clients called before the playhead, oldest first. The operation with the
    /// id `n` is the `n`th.
    pub fn operations(&self) -> &Operations {
        &self.playhead_state().operations
    }

    /// All operations that clients called on the current branch, including those after the
    /// playhead.
    pub fn branch_operations(&self) -> &Operations {
        &self.history().head_state().operations
    }

    /// The violations on the current branch that are reported in full, oldest first, including
    /// those after the playhead.
    pub fn branch_violations(&self) -> &[Violation] {
        &self.history().head_state().violations
    }

    /// What the checkers have checked before the playhead. The violations that they found are in
    /// the trace, as [`Fact::Violated`](quorum_cluster::Fact::Violated).
    pub fn checker(&self) -> &Checker {
        &self.playhead_state().checker
    }

    /// Everything that is needed to replay the current branch up to its end.
    pub fn recording(&self) -> Recording {
        Recording {
            options: self.options().clone(),
            seed: self.seed(),
            actions: self.history().actions_from(0).collect(),
            end: self.end(),
        }
    }

    /// Does an action at the playhead, and records it. If the playhead is not at the end, this
    /// opens a branch and makes it the current one.
    ///
    /// # Errors
    /// The action is impossible now, and nothing has changed.
    pub fn act(&mut self, action: Action) -> Result<(), ActionError> {
        match &self.rewound {
            None => self.branches.current_history_mut().append_action(action)?,
            Some(_) => {
                let mut history = self.history_until_playhead();
                history.append_action(action)?;
                self.open_branch(history);
            }
        }
        self.edits += 1;
        Ok(())
    }

    /// The number of actions and of branches that were opened, renamed or deleted. While it stays
    /// the same, the session need not be saved again.
    pub fn edits(&self) -> u64 {
        self.edits
    }

    /// Moves the playhead to just after the next event. Returns `false` if there is none: nothing
    /// will happen until the user acts.
    pub fn step(&mut self) -> bool {
        if self.rewound.is_some() {
            self.seek_step(self.steps() + 1);
            return true;
        }
        self.branches.current_history_mut().step()
    }

    /// Moves the playhead forward by this many microseconds, and runs all events on the way.
    pub fn advance(&mut self, us: u64) {
        self.advance_within(us, u64::MAX);
    }

    /// Like [`Session::advance`], but stops after `budget` steps. Returns whether the whole time
    /// has passed.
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

    /// Opens a branch at the playhead and makes it the current one. The old branch keeps what
    /// happened after the playhead.
    pub fn fork(&mut self) {
        self.open_branch(self.history_until_playhead());
    }

    /// The history of the current branch up to the playhead.
    fn history_until_playhead(&self) -> BranchHistory {
        let (history, state) = (self.history(), self.playhead_state().clone());
        let segment = history.segment_at(SeekTarget::Step(state.position().step));
        let events = self.trace().iter_from(history.first_event_index(segment));
        history.truncated_to(state, events.cloned().collect())
    }

    /// Adds a branch that was forked at the playhead, and moves the playhead to its end.
    fn open_branch(&mut self, history: BranchHistory) {
        let fork = self.position();
        self.edits += 1;
        self.branches.add_fork(history, fork);
        self.nearby_checkpoints.discard_after(fork.step);
        self.rewound = None;
    }

    /// Moves the clock at the end of the branch to `time` without running events. Returns `false`,
    /// and changes nothing, if an event is due before, if that time is over, or if the playhead is
    /// not at the end.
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
