//! A world under all checkers, with a record of what is done to it.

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

/// Judges a moment of a run.
pub type FailurePredicate<'a> = &'a dyn Fn(Moment<'_>) -> bool;

pub(super) struct CheckedRun<'a> {
    pub world: World,
    pub failure: Option<Failure>,
    checker: Checker,
    certainty_checker: CertaintyChecker,
    /// Decides alone whether the run fails, by the operations of clients, too.
    failure_predicate: Option<(FailurePredicate<'a>, Operations)>,
    schedule: FaultSchedule,
    actions: Vec<RecordedAction>,
    /// The last operation that was called.
    last_invoked_op: OperationId,
    /// The first operation that must be answered, and how many were not since then.
    timeouts_since_op: Option<(OperationId, usize)>,
    on_step: &'a mut dyn FnMut(&[TraceEvent]),
}

impl<'a> CheckedRun<'a> {
    pub fn new(
        options: WorldOptions,
        seed: u64,
        fails_when: Option<FailurePredicate<'a>>,
        on_step: &'a mut dyn FnMut(&[TraceEvent]),
    ) -> Self {
        let world = World::new(options.clone(), seed).expect("a case has options that make sense");
        let mut run = CheckedRun {
            world,
            failure: None,
            checker: Checker::default(),
            certainty_checker: CertaintyChecker::default(),
            failure_predicate: fails_when.map(|fails_when| (fails_when, Operations::new_sync())),
            schedule: FaultSchedule {
                options,
                seed,
                deeds: Vec::new(),
                end: SimTime::ZERO,
            },
            actions: Vec::new(),
            last_invoked_op: OperationId::default(),
            timeouts_since_op: None,
            on_step,
        };
        run.check_last_step();
        run
    }

    /// Lets the next event happen. `false` if there is none, or the run has failed.
    pub fn step(&mut self) -> bool {
        let stepped = self.failure.is_none() && self.world.step();
        if stepped {
            self.check_last_step();
        }
        stepped
    }

    /// Lets everything happen until `time`, as long as nothing fails.
    pub fn advance_to(&mut self, time: SimTime) {
        while self.world.next_time().is_some_and(|next| next <= time) && self.step() {}
        if self.failure.is_none() {
            self.world.advance_to(time);
        }
    }

    /// Lets everything happen that is due at this very moment.
    pub fn run_due_events(&mut self) {
        self.advance_to(self.world.now());
    }

    /// Carries out an action of the storm and adds it to the story. Skips it if the world refuses it.
    pub fn try_inject_action(&mut self, action: Action) {
        let time = self.world.now();
        if self.failure.is_none() && self.execute_action(action.clone()).is_ok() {
            self.schedule.deeds.push(TimedAction { time, action });
        }
    }

    /// Carries out an action, and records it.
    pub fn execute_action(&mut self, action: Action) -> Result<(), ActionError> {
        self.world.act(action.clone())?;
        self.actions.push(RecordedAction {
            step: self.world.steps(),
            time: self.world.now(),
            action,
        });
        self.check_last_step();
        Ok(())
    }

    /// Shows the last step to the checkers.
    fn check_last_step(&mut self) {
        let events = self.world.take_trace();
        (self.on_step)(&events);
        for event in &events {
            if let TraceEventKind::Called { operation, .. } = event.fact {
                self.last_invoked_op = operation;
            }
        }
        if let Some((from, timeout_count)) = &mut self.timeouts_since_op {
            let timeouts = events.iter().filter(|event| is_timeout(&event.fact, *from));
            *timeout_count += timeouts.count();
        }
        let violations = self.checker.observe(&events, &self.world);
        if let Some(first) = violations.first() {
            self.fail(Failure::Violated(Box::new(first.clone())));
        }
        if let Some(violation) = self.certainty_checker.observe(&events, &self.world) {
            self.fail(Failure::Uncertain(violation));
        }
        if self.checker.undecided_count() > 0 {
            self.fail(Failure::Undecided);
        }
        self.check_failure_predicate(&events, &violations);
    }

    /// Ends the run with a failure, unless a condition alone decides.
    pub fn fail(&mut self, failure: Failure) {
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
            self.failure.get_or_insert(Failure::Met);
        }
    }

    /// Clients must have answers from now on. (Requests that are still open come from the storm, and may time out.)
    pub fn start_counting_timeouts(&mut self) {
        let next = OperationId(self.last_invoked_op.0 + 1);
        self.timeouts_since_op = Some((next, 0));
    }

    /// How many watches have not received all events of their keys.
    pub fn lagging_watch_count(&self) -> usize {
        self.checker.watches_behind()
    }

    /// How many requests ended without an answer since answers were expected.
    pub fn timeout_count(&self) -> usize {
        self.timeouts_since_op.map_or(0, |(_, count)| count)
    }

    /// Lets time pass until `holds` is true, for at most `patience_us`. Returns whether it was; a run that has failed
    /// returns `true` at once.
    pub fn wait_until(&mut self, timeout_us: u64, condition: impl Fn(&World) -> bool) -> bool {
        let until = self.world.now().after(timeout_us);
        while !condition(&self.world) {
            let due = self.world.next_time().is_some_and(|next| next <= until);
            if !due || !self.step() {
                return self.failure.is_some();
            }
        }
        true
    }

    /// Ends the story: the actions of the recovery do not belong to it.
    pub fn end_schedule(&mut self) {
        self.schedule.end = self.world.now();
    }

    pub fn into_outcome(self) -> Outcome {
        Outcome {
            recording: Recording {
                options: self.schedule.options.clone(),
                seed: self.schedule.seed,
                actions: self.actions,
                end: Position::of(&self.world),
            },
            story: self.schedule,
            steps: self.world.steps(),
            failure: self.failure,
        }
    }
}

/// Whether an operation ended without an answer. Those before `from` do not count.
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
