//! Restores a saved session by replaying its actions.
//!
//! A saved session is untrusted input:
//!
//! - Its step numbers and times are validated before the replay starts.
//! - Limits such as [`MAX_STEPS`] bound the time and memory that the replay can use.
//! - An action that is invalid at its recorded step ends the replay with an error.

use super::position::Position;
use super::recording::{RecordedAction, Recording};
use super::saved::{Saved, SavedBranch};
use super::session::{BranchError, BranchId, Session};
use super::setup::Setup;
use quorum_base::phrase;
use quorum_cluster::{ActionError, WorldOptionsError, localized_enums};
use quorum_sim::SimTime;
use thiserror::Error;

/// The maximum number of branches (alternative histories) in a [`Saved`] session.
pub const MAX_BRANCHES: usize = 200;

/// The maximum number of actions in a saved session, summed over all branches.
pub const MAX_ACTIONS: usize = 100_000;

/// The maximum number of simulation steps in a [`Saved`] session, summed over all branches. A busy cluster takes more
/// than an hour of simulated time to reach it.
///
/// Restoring a session of this size is slow. [`Replayer`] does the work in small batches, which lets the user cancel.
pub const MAX_STEPS: u64 = 100_000_000;

/// The latest simulated time at which a saved session may end: 100 days.
pub const MAX_TIME: SimTime = SimTime(100 * 24 * 3_600 * 1_000_000);

localized_enums! {
    /// An error from restoring a saved session.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum ReplayError {
        /// The saved cluster options are invalid.
        Options(#[from] error: WorldOptionsError) => phrase!("error.replay-options",
            "this recording has invalid options: {why}", why = error.phrase());
        /// The action recorded at `step` is invalid in the state that the replay has reached.
        Action { step: u64, error: ActionError } => phrase!("error.replay-action",
            "this recording has an invalid action at step {step}: {why}", step = step, why = error.phrase());
        /// The saved session contains an invalid [`Position`] (a place in the run). Either its positions are out of
        /// order, or the replay does not reach `step` at `time`.
        #[doc(alias = "Position")]
        Place { step: u64, time: SimTime } => phrase!("error.replay-place",
            "this recording cannot be replayed: step {step} does not occur at the recorded time ({time}); the recording was edited, or was made by another version of Quorum",
            step = step, time = time);
        /// The total number of steps exceeds [`MAX_STEPS`].
        TooManySteps(n: u64) => phrase!("error.replay-steps",
            "this recording is too long to open: its branches have {n} steps (the limit is {most})",
            n = n, most = MAX_STEPS);
        /// A branch ends later than [`MAX_TIME`].
        TooLate(time: SimTime) => phrase!("error.replay-late",
            "this recording is too long to open: it ends at {time} (the limit is {most})",
            time = time, most = MAX_TIME);
        /// The total number of actions exceeds [`MAX_ACTIONS`].
        TooManyActions(n: usize) => phrase!("error.replay-actions",
            "this recording is too long to open: it has {n} actions (the limit is {most})",
            n = n, most = MAX_ACTIONS);
        /// The session has no branches or more than [`MAX_BRANCHES`], or [`Saved::current`] is out of range. The value
        /// is the number of branches.
        Branches(n: usize) => phrase!("error.replay-branches",
            "this recording has {n} branches; it must have between 1 and {most}", n = n, most = MAX_BRANCHES);
        /// The branch at the given index has an invalid parent. Every branch except the first needs a parent that is
        /// listed before it.
        Parent(n: usize) => phrase!("error.replay-parent",
            "this recording is invalid: the parent of branch {n} must be listed before it", n = n);
        /// A branch name is empty, too long or not unique.
        Name(#[from] error: BranchError) => phrase!("error.replay-name",
            "this recording has an invalid branch name: {why}", why = error.phrase());
    }
}

/// The progress of a replay, in simulation steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReplayProgress {
    /// The number of steps replayed so far.
    pub done: u64,
    /// The total number of steps to replay, summed over all branches.
    pub total: u64,
}

/// An incremental replay of a saved session. Each call to [`Replayer::advance`] does a bounded amount of work, which
/// keeps a UI responsive.
#[derive(Debug)]
pub struct Replayer {
    saved: Saved,
    session: Session,
    /// The IDs of the branches created so far, in the order of `saved.branches`.
    branch_ids: Vec<BranchId>,
    /// The number of actions already executed on the branch being replayed.
    applied_actions: usize,
    progress: ReplayProgress,
}

/// The state of a replay after a call to [`Replayer::advance`]: still running, or done.
#[derive(Debug)]
pub enum Replay {
    /// The replay is unfinished. Call [`Replayer::advance`] again to continue.
    Running(Box<Replayer>),
    /// The replay has finished and produced the restored session.
    Done(Box<Session>),
}

impl Saved {
    /// Restores the session by replaying it in a single call. Use [`Replayer`] to replay incrementally.
    ///
    /// # Errors
    /// Returns an error if the session exceeds a limit or does not describe a valid run.
    pub fn replay(self) -> Result<Session, ReplayError> {
        let mut replay = Replay::Running(Box::new(Replayer::new(self)?));
        loop {
            match replay {
                Replay::Running(replayer) => replay = replayer.advance(u64::MAX)?,
                Replay::Done(session) => return Ok(*session),
            }
        }
    }

    /// Validates the session's size and structure without replaying it. Unlike [`Replayer::new`], this does not
    /// validate the cluster options.
    ///
    /// # Errors
    /// Returns an error if the session exceeds a limit such as [`MAX_STEPS`], if a branch has an invalid parent, if a
    /// branch's fork, actions and end are not in chronological order, or if set-up isn't at the start of the run.
    pub fn check(&self) -> Result<(), ReplayError> {
        let branches = self.branches.len();
        if !(1..=MAX_BRANCHES).contains(&branches) || self.current >= branches {
            return Err(ReplayError::Branches(branches));
        }
        let actions = self
            .branches
            .iter()
            .map(|branch| branch.actions.len())
            .sum();
        if actions > MAX_ACTIONS {
            return Err(ReplayError::TooManyActions(actions));
        }
        for (number, branch) in self.branches.iter().enumerate() {
            // Only the first branch has no parent.
            if !branch.parent.map_or(number == 0, |parent| parent < number) {
                return Err(ReplayError::Parent(number));
            }
            branch.check()?;
        }
        if self.branches[0].fork != Position::START {
            return Err(self.branches[0].fork.into());
        }
        let steps = self.total_steps();
        if steps > MAX_STEPS {
            return Err(ReplayError::TooManySteps(steps));
        }
        Ok(())
    }

    /// Returns the number of steps to replay. Steps that a branch shares with its parent are counted only once.
    fn total_steps(&self) -> u64 {
        let steps = self.branches.iter().map(SavedBranch::steps_since_fork);
        steps.fold(0, u64::saturating_add)
    }
}

impl SavedBranch {
    /// Returns the actions without the run's set-up, which only the first branch may have.
    pub(super) fn actions_after_setup(&self) -> &[RecordedAction] {
        match self.parent {
            None => Setup::split(&self.actions).1,
            Some(_) => &self.actions,
        }
    }

    fn steps_since_fork(&self) -> u64 {
        self.end.step.saturating_sub(self.fork.step)
    }

    /// Checks that the branch's fork, actions and end are in chronological order, and that it ends no later than
    /// [`MAX_TIME`].
    fn check(&self) -> Result<(), ReplayError> {
        let mut last = self.fork;
        for action in self.actions_after_setup() {
            let position = action.position();
            if action.action.is_setup() {
                let (step, error) = (action.step, ActionError::VersionIsFixed);
                return Err(ReplayError::Action { step, error });
            }
            if position.step <= last.step || position.time < last.time {
                return Err(position.into());
            }
            last = position;
        }
        if self.end.step < last.step || self.end.time < last.time {
            return Err(self.end.into());
        }
        if self.end.time > MAX_TIME {
            return Err(ReplayError::TooLate(self.end.time));
        }
        Ok(())
    }
}

impl Recording {
    /// Replays the recording and returns a session positioned at its end.
    ///
    /// # Errors
    /// Returns an error if the recording exceeds a limit or does not describe a valid run.
    pub fn replay(&self) -> Result<Session, ReplayError> {
        Saved::from(self.clone()).replay()
    }
}

impl From<Position> for ReplayError {
    fn from(Position { step, time }: Position) -> ReplayError {
        ReplayError::Place { step, time }
    }
}

impl Replayer {
    /// Validates a saved session and prepares to replay it.
    ///
    /// # Errors
    /// Returns an error if the options or positions are invalid, or if a limit is exceeded.
    pub fn new(saved: Saved) -> Result<Replayer, ReplayError> {
        saved.check()?;
        let session = Session::with_setup_of(
            saved.options.clone(),
            saved.seed,
            &saved.branches[0].actions,
        )?;
        let total = saved.total_steps();
        let mut replayer = Replayer {
            branch_ids: vec![session.current_branch()],
            session,
            applied_actions: 0,
            progress: ReplayProgress { done: 0, total },
            saved,
        };
        replayer.restore_branch_name()?;
        Ok(replayer)
    }

    /// Returns the number of steps replayed so far and the total.
    pub fn progress(&self) -> ReplayProgress {
        self.progress
    }

    /// Replays approximately `steps` more simulation steps. Returns the restored session if the replay has finished,
    /// and otherwise this replayer.
    ///
    /// # Errors
    /// Returns an error if an action, a position or a branch name is invalid.
    pub fn advance(mut self: Box<Self>, steps: u64) -> Result<Replay, ReplayError> {
        let mut budget = steps.max(1);
        loop {
            let branch = &self.saved.branches[self.branch_ids.len() - 1];
            let action = branch
                .actions_after_setup()
                .get(self.applied_actions)
                .cloned();
            let until = action
                .as_ref()
                .map_or(branch.end, RecordedAction::position_before);
            if !self.run_until(until, &mut budget)? {
                return Ok(Replay::Running(self));
            }
            match action {
                Some(action) => self.apply_action(action, &mut budget)?,
                None if self.branch_ids.len() == self.saved.branches.len() => return self.finish(),
                None => self.open_next_branch()?,
            }
        }
    }

    /// Executes simulator events up to the position `until`. Returns `false` if the step budget runs out first.
    fn run_until(&mut self, until: Position, budget: &mut u64) -> Result<bool, ReplayError> {
        while self.session.steps() < until.step {
            if *budget == 0 {
                return Ok(false);
            }
            let next = self.session.world().next_time();
            if next.is_none_or(|next| next > until.time) {
                return Err(until.into());
            }
            self.session.step();
            self.count_step(budget);
        }
        if !self.session.advance_clock_without_events(until.time) {
            return Err(until.into());
        }
        Ok(true)
    }

    fn apply_action(
        &mut self,
        action: RecordedAction,
        budget: &mut u64,
    ) -> Result<(), ReplayError> {
        let RecordedAction { step, action, .. } = action;
        self.session
            .act(action)
            .map_err(|error| ReplayError::Action { step, error })?;
        self.applied_actions += 1;
        self.count_step(budget);
        Ok(())
    }

    fn count_step(&mut self, budget: &mut u64) {
        self.progress.done += 1;
        *budget = budget.saturating_sub(1);
    }

    fn open_next_branch(&mut self) -> Result<(), ReplayError> {
        // Replaying one of these branches a second time would exceed the step budget.
        let remaining = &self.saved.branches[self.branch_ids.len()..];
        let needed = remaining
            .iter()
            .filter_map(|it| it.parent)
            .chain([self.saved.current]);
        let needed = needed.filter_map(|index| self.branch_ids.get(index).copied());
        self.session.pin_branches(needed.collect());
        let branch = &remaining[0];
        let parent = branch.parent.unwrap_or(0);
        self.session.switch_branch(self.branch_ids[parent])?;
        self.session.seek_position(branch.fork);
        if self.session.position() != branch.fork {
            return Err(branch.fork.into());
        }
        self.session.fork();
        self.branch_ids.push(self.session.current_branch());
        self.applied_actions = 0;
        self.restore_branch_name()
    }

    /// Gives the most recently created branch its saved name.
    fn restore_branch_name(&mut self) -> Result<(), ReplayError> {
        let name = &self.saved.branches[self.branch_ids.len() - 1].name;
        let id = self.session.current_branch();
        Ok(self.session.rename_branch(id, name)?)
    }

    fn finish(mut self: Box<Self>) -> Result<Replay, ReplayError> {
        let playhead = self.saved.playhead;
        self.session.pin_branches(Vec::new());
        self.session
            .switch_branch(self.branch_ids[self.saved.current])?;
        self.session.seek_position(playhead);
        if self.session.position() != playhead {
            return Err(playhead.into());
        }
        Ok(Replay::Done(Box::new(self.session)))
    }
}
