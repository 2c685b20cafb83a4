//! A world under all checkers, with a record of what is done to it.

use super::certain::Refuter;
use super::failure::Failure;
use super::story::{Outcome, Story, TimedAction};
use quorum_check::Checker;
use quorum_cluster::{
    self as cluster, Action, ActionError, ClientError, OperationId, TraceEvent, TraceEventKind,
    Violation, World, WorldOptions,
};
use quorum_sim::SimTime;
use quorum_timeline::{Moment, Operations, Position, RecordedAction, Recording, update_operations};

/// Judges a moment of a run.
pub type Judge<'a> = &'a dyn Fn(Moment<'_>) -> bool;

pub(super) struct CheckedRun<'a> {
    pub world: World,
    pub failure: Option<Failure>,
    checker: Checker,
    refuter: Refuter,
    /// Decides alone whether the run fails, by the operations of clients, too.
    judged: Option<(Judge<'a>, Operations)>,
    story: Story,
    actions: Vec<RecordedAction>,
    /// The last operation that was called.
    called: OperationId,
    /// The first operation that must be answered, and how many were not since then.
    answers: Option<(OperationId, usize)>,
    watch: &'a mut dyn FnMut(&[TraceEvent]),
}

impl<'a> CheckedRun<'a> {
    pub fn new(
        options: WorldOptions,
        seed: u64,
        judge: Option<Judge<'a>>,
        watch: &'a mut dyn FnMut(&[TraceEvent]),
    ) -> Self {
        let world = World::new(options.clone(), seed).expect("a case has options that make sense");
        let mut run = CheckedRun {
            world,
            failure: None,
            checker: Checker::default(),
            refuter: Refuter::default(),
            judged: judge.map(|judge| (judge, Operations::new_sync())),
            story: Story {
                options,
                seed,
                deeds: Vec::new(),
                end: SimTime::ZERO,
            },
            actions: Vec::new(),
            called: OperationId::default(),
            answers: None,
            watch,
        };
        run.look();
        run
    }

    /// Lets the next event happen. `false` if there is none, or the run has failed.
    pub fn step(&mut self) -> bool {
        let happened = self.failure.is_none() && self.world.step();
        if happened {
            self.look();
        }
        happened
    }

    /// Lets everything happen until `time`, as long as nothing fails.
    pub fn advance_to(&mut self, time: SimTime) {
        while self.world.next_time().is_some_and(|next| next <= time) && self.step() {}
        if self.failure.is_none() {
            self.world.advance_to(time);
        }
    }

    /// Lets everything happen that is due at this very moment.
    pub fn finish_moment(&mut self) {
        self.advance_to(self.world.now());
    }

    /// Carries out an action of the storm and adds it to the story. Skips it if the world refuses it.
    pub fn act_if_possible(&mut self, action: Action) {
        let time = self.world.now();
        if self.failure.is_none() && self.act(action.clone()).is_ok() {
            self.story.deeds.push(TimedAction { time, action });
        }
    }

    /// Carries out an action, and records it.
    pub fn act(&mut self, action: Action) -> Result<(), ActionError> {
        self.world.act(action.clone())?;
        self.actions.push(RecordedAction {
            step: self.world.steps(),
            time: self.world.now(),
            action,
        });
        self.look();
        Ok(())
    }

    /// Shows the last step to the checkers.
    fn look(&mut self) {
        let facts = self.world.take_trace();
        (self.watch)(&facts);
        for event in &facts {
            if let TraceEventKind::Called { operation, .. } = event.fact {
                self.called = operation;
            }
        }
        if let Some((from, unanswered)) = &mut self.answers {
            let timeouts = facts.iter().filter(|event| is_timeout(&event.fact, *from));
            *unanswered += timeouts.count();
        }
        let violations = self.checker.observe(&facts, &self.world);
        if let Some(first) = violations.first() {
            self.fail(Failure::Violated(Box::new(first.clone())));
        }
        if let Some(refutation) = self.refuter.observe(&facts, &self.world) {
            self.fail(Failure::Uncertain(refutation));
        }
        if self.checker.undecided_count() > 0 {
            self.fail(Failure::Undecided);
        }
        self.judge(&facts, &violations);
    }

    /// Ends the run with a failure, unless a condition alone decides.
    pub fn fail(&mut self, failure: Failure) {
        if self.judged.is_none() {
            self.failure.get_or_insert(failure);
        }
    }

    fn judge(&mut self, facts: &[TraceEvent], violations: &[Violation]) {
        let Some((judge, operations)) = &mut self.judged else {
            return;
        };
        facts
            .iter()
            .for_each(|event| update_operations(operations, event));
        let moment = Moment {
            world: &self.world,
            operations,
            checker: &self.checker,
            violations,
        };
        if judge(moment) {
            self.failure.get_or_insert(Failure::Met);
        }
    }

    /// Clients must have answers from now on. (Requests that are still open come from the storm, and may time out.)
    pub fn expect_answers(&mut self) {
        let next = OperationId(self.called.0 + 1);
        self.answers = Some((next, 0));
    }

    /// How many watches have not received all events of their keys.
    pub fn watches_behind(&self) -> usize {
        self.checker.watches_behind()
    }

    /// How many requests ended without an answer since answers were expected.
    pub fn timed_out(&self) -> usize {
        self.answers.map_or(0, |(_, unanswered)| unanswered)
    }

    /// Lets time pass until `holds` is true, for at most `patience_us`. Returns whether it was; a run that has failed
    /// returns `true` at once.
    pub fn wait(&mut self, patience_us: u64, holds: impl Fn(&World) -> bool) -> bool {
        let until = self.world.now().after(patience_us);
        while !holds(&self.world) {
            let due = self.world.next_time().is_some_and(|next| next <= until);
            if !due || !self.step() {
                return self.failure.is_some();
            }
        }
        true
    }

    /// Ends the story: the actions of the recovery do not belong to it.
    pub fn end_story(&mut self) {
        self.story.end = self.world.now();
    }

    pub fn outcome(self) -> Outcome {
        Outcome {
            recording: Recording {
                options: self.story.options.clone(),
                seed: self.story.seed,
                actions: self.actions,
                end: Position::of(&self.world),
            },
            story: self.story,
            steps: self.world.steps(),
            failure: self.failure,
        }
    }
}

/// Whether an operation ended without an answer. Those before `from` do not count.
fn is_timeout(fact: &TraceEventKind, from: OperationId) -> bool {
    let TraceEventKind::Returned {
        operation,
        outcome: cluster::Outcome::Failed(error),
        ..
    } = fact
    else {
        return false;
    };
    let no_answer = matches!(
        error,
        ClientError::DeadlineExceeded | ClientError::RequestTimedOut
    );
    no_answer && *operation >= from
}
