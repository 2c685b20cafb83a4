//! The driver of a chaos run. It advances the simulation one event at a time, runs the checkers after each event, and
//! records the actions that it executes.

use super::certainty::CertaintyChecker;
use super::failure::Failure;
use super::schedule::{FaultSchedule, Outcome, TimedAction};
use quorum_check::Checker;
use quorum_cluster::{
    self as cluster, Action, ActionError, ClientError, OperationId, TraceEvent, TraceEventKind,
    Violation, World, WorldOptions,
};
use quorum_sim::SimTime;
use quorum_timeline::{Moment, Operations, Position, RecordedAction, Recording, update_operations};

/// A custom failure condition for a chaos run. It is called after every simulation step with a [`Moment`], a view of
/// the run at that step. Returning `true` fails the run.
pub type FailurePredicate<'a> = &'a dyn Fn(Moment<'_>) -> bool;

/// A simulation that runs all checkers after every step, records the actions executed on it, and stops at the first
/// failure.
pub(super) struct CheckedRun<'a> {
    pub world: World,
    pub failure: Option<Failure>,
    checker: Checker,
    certainty_checker: CertaintyChecker,
    /// The caller's custom failure condition, which replaces the built-in checks if present. It is paired with the
    /// history of client operations, because only the condition needs that history.
    failure_predicate: Option<(FailurePredicate<'a>, Operations)>,
    schedule: FaultSchedule,
    recorded_actions: Vec<RecordedAction>,
    /// The ID of the most recently invoked client operation.
    last_invoked_op: OperationId,
    /// The count of client requests that timed out after all faults were healed. `None` until the recovery phase starts
    /// counting.
    timeouts_after_healing: Option<TimeoutCounter>,
    on_step: &'a mut dyn FnMut(&[TraceEvent]),
}

/// A count of client operations that timed out although all faults were healed.
struct TimeoutCounter {
    /// The ID of the first client operation whose timeout is counted. Earlier operations may have been affected by
    /// faults, so they are allowed to time out.
    first_op: OperationId,
    count: usize,
}

impl<'a> CheckedRun<'a> {
    pub(crate) fn new(
        options: WorldOptions,
        seed: u64,
        fails_when: Option<FailurePredicate<'a>>,
        on_step: &'a mut dyn FnMut(&[TraceEvent]),
    ) -> Self {
        let world = World::new(options.clone(), seed).expect("the world options are valid");
        let mut run = CheckedRun {
            world,
            failure: None,
            checker: Checker::default(),
            certainty_checker: CertaintyChecker::default(),
            failure_predicate: fails_when.map(|fails_when| (fails_when, Operations::new_sync())),
            schedule: FaultSchedule {
                options,
                seed,
                actions: Vec::new(),
                end: SimTime::ZERO,
            },
            recorded_actions: Vec::new(),
            last_invoked_op: OperationId::default(),
            timeouts_after_healing: None,
            on_step,
        };
        run.check_last_step();
        run
    }

    /// Executes and checks the next simulation event. Returns `false` if no event is scheduled or the run had already
    /// failed.
    pub(crate) fn step(&mut self) -> bool {
        let stepped = self.failure.is_none() && self.world.step();
        if stepped {
            self.check_last_step();
        }
        stepped
    }

    /// Executes all events due up to and including `time`, stopping early if the run fails.
    pub(crate) fn advance_to(&mut self, time: SimTime) {
        while self.world.next_time().is_some_and(|next| next <= time) && self.step() {}
        if self.failure.is_none() {
            self.world.advance_to(time);
        }
    }

    /// Executes all events that are due at the current time.
    pub(crate) fn run_due_events(&mut self) {
        self.advance_to(self.world.now());
    }

    /// Executes `action` and appends it to the fault schedule. Does nothing if [`World::act`] rejects the action or the
    /// run has already failed.
    pub(crate) fn inject_and_add_to_schedule(&mut self, action: Action) {
        let time = self.world.now();
        if self.failure.is_none() && self.execute_action(action.clone()).is_ok() {
            self.schedule.actions.push(TimedAction { time, action });
        }
    }

    /// Executes `action`, adds it to the [`Recording`] of the whole run, and runs the checkers.
    ///
    /// The action is not added to the [`FaultSchedule`], the list of actions that a replay injects. To add it there
    /// too, use [`Self::inject_and_add_to_schedule`].
    pub(crate) fn execute_action(&mut self, action: Action) -> Result<(), ActionError> {
        self.world.act(action.clone())?;
        self.recorded_actions.push(RecordedAction {
            step: self.world.steps(),
            time: self.world.now(),
            action,
        });
        self.check_last_step();
        Ok(())
    }

    /// Passes the trace events of the last step to the checkers and to the run's `on_step` callback. Records the first
    /// failure found.
    fn check_last_step(&mut self) {
        let events = self.world.take_trace();
        (self.on_step)(&events);
        for event in &events {
            if let TraceEventKind::Called { operation, .. } = event.fact {
                self.last_invoked_op = operation;
            }
        }
        if let Some(counter) = &mut self.timeouts_after_healing {
            let timeouts = events
                .iter()
                .filter(|event| is_timeout(&event.fact, counter.first_op));
            counter.count += timeouts.count();
        }
        let violations = self.checker.observe(&events, &self.world);
        if let Some(first) = violations.first() {
            self.fail(Failure::SafetyViolation(Box::new(first.clone())));
        }
        if let Some(violation) = self.certainty_checker.observe(&events, &self.world) {
            self.fail(Failure::CertaintyViolation(violation));
        }
        if self.checker.undecided_count() > 0 {
            self.fail(Failure::LinearizabilityInconclusive);
        }
        self.check_failure_predicate(&events, &violations);
    }

    /// Ends the run with `failure`, unless it has already failed.
    ///
    /// Does nothing if the run was created with a [`FailurePredicate`], because that predicate replaces the built-in
    /// checks.
    pub(crate) fn fail(&mut self, failure: Failure) {
        if self.failure_predicate.is_none() {
            self.failure.get_or_insert(failure);
        }
    }

    fn check_failure_predicate(&mut self, events: &[TraceEvent], violations: &[Violation]) {
        let Some((fails_when, operations)) = &mut self.failure_predicate else {
            return;
        };
        events
            .iter()
            .for_each(|event| update_operations(operations, event));
        let moment = Moment {
            world: &self.world,
            operations,
            checker: &self.checker,
            violations,
        };
        if fails_when(moment) {
            self.failure.get_or_insert(Failure::PredicateMatched);
        }
    }

    /// Starts counting timeouts of client requests sent after this call. Requests that are already pending may have
    /// been affected by faults, so they are allowed to time out.
    pub(crate) fn start_counting_timeouts(&mut self) {
        let first_op = OperationId(self.last_invoked_op.0 + 1);
        self.timeouts_after_healing = Some(TimeoutCounter { first_op, count: 0 });
    }

    /// Returns the number of watches that have not yet received all events for their keys.
    pub(crate) fn lagging_watch_count(&self) -> usize {
        self.checker.watches_behind()
    }

    /// Returns the number of requests that were sent after [`Self::start_counting_timeouts`] and timed out.
    pub(crate) fn timeout_count(&self) -> usize {
        self.timeouts_after_healing
            .as_ref()
            .map_or(0, |counter| counter.count)
    }

    /// Runs the simulation until `condition` holds or the run fails, for at most `timeout_us` microseconds.
    ///
    /// Returns `false` only on timeout. A failed run returns `true`, so that the caller doesn't report the failure as a
    /// timeout.
    pub(crate) fn wait_until(
        &mut self,
        timeout_us: u64,
        condition: impl Fn(&World) -> bool,
    ) -> bool {
        let until = self.world.now().after(timeout_us);
        while !condition(&self.world) {
            let due = self.world.next_time().is_some_and(|next| next <= until);
            if !due || !self.step() {
                return self.failure.is_some();
            }
        }
        true
    }

    /// Marks the current time as the end of the fault schedule and the start of the recovery phase.
    pub(crate) fn end_schedule(&mut self) {
        self.schedule.end = self.world.now();
    }

    pub(crate) fn into_outcome(self) -> Outcome {
        Outcome {
            recording: Recording {
                options: self.schedule.options.clone(),
                seed: self.schedule.seed,
                actions: self.recorded_actions,
                end: Position::of(&self.world),
            },
            schedule: self.schedule,
            steps: self.world.steps(),
            failure: self.failure,
        }
    }
}

/// Returns whether `kind` reports the timeout of a client operation whose ID is at least `from`.
fn is_timeout(kind: &TraceEventKind, from: OperationId) -> bool {
    let TraceEventKind::Returned {
        operation,
        outcome: cluster::Outcome::Failed(error),
        ..
    } = kind
    else {
        return false;
    };
    let timed_out = matches!(
        error,
        ClientError::DeadlineExceeded | ClientError::RequestTimedOut
    );
    timed_out && *operation >= from
}
