//! A world with its clients' operations and its checkers. It can be cloned cheaply at any moment.

use super::certainty::{Certain, Certainty};
use super::position::Position;
use quorum_check::Checker;
use quorum_cluster::{
    Action, ActionError, Operation, TraceEvent, TraceEventKind, Violation, World, WorldOptions,
    WorldOptionsError,
};
use rpds::VectorSync;
use std::sync::Arc;

/// The operations of clients, oldest first. Clones share memory.
pub type Operations = VectorSync<Operation>;

/// The state of a run at one moment. Clones share whatever has not changed between them.
#[derive(Clone, Debug)]
pub(super) struct RunState {
    pub world: World,
    pub operations: Operations,
    pub checker: Checker,
    certainty: Certainty,
    /// The entry that has become certain in the last step.
    pub certain: Option<Certain>,
    /// What the checkers have found, oldest first.
    pub violations: Arc<Vec<Violation>>,
    /// The number of facts so far.
    pub facts: usize,
    /// A buffer that is reused: empty between steps.
    news: Vec<TraceEvent>,
}

impl RunState {
    /// Starts a new run at time 0, and passes the facts of the start to `facts`.
    pub fn new(
        options: WorldOptions,
        seed: u64,
        facts: &mut dyn FnMut(TraceEvent),
    ) -> Result<RunState, WorldOptionsError> {
        let mut state = RunState {
            world: World::new(options, seed)?,
            operations: Operations::new_sync(),
            checker: Checker::default(),
            certainty: Certainty::default(),
            certain: None,
            violations: Arc::default(),
            facts: 0,
            news: Vec::new(),
        };
        state.collect(facts);
        Ok(state)
    }

    pub fn position(&self) -> Position {
        Position::of(&self.world)
    }

    /// Runs the next event. Returns `false` if there is none.
    pub fn step(&mut self, facts: &mut dyn FnMut(TraceEvent)) -> bool {
        let happened = self.world.step();
        self.collect(facts);
        happened
    }

    pub fn apply(
        &mut self,
        action: Action,
        facts: &mut dyn FnMut(TraceEvent),
    ) -> Result<(), ActionError> {
        self.world.act(action)?;
        self.collect(facts);
        Ok(())
    }

    /// Passes the facts of the last step to the checkers, then these facts and any violations to
    /// `facts`.
    fn collect(&mut self, facts: &mut dyn FnMut(TraceEvent)) {
        let mut news = std::mem::take(&mut self.news);
        self.world.swap_trace(&mut news);
        let violations = self.checker.observe(&news, &self.world);
        self.certain = self.certainty.observe(&news, &self.world);
        self.facts += news.len() + violations.len();
        for event in news.drain(..) {
            note(&mut self.operations, &event);
            facts(event);
        }
        self.news = news;
        if !violations.is_empty() {
            Arc::make_mut(&mut self.violations).extend_from_slice(&violations);
        }
        for violation in violations {
            facts(TraceEvent {
                time: self.world.now(),
                step: self.world.steps(),
                fact: TraceEventKind::Violated(Box::new(violation)),
            });
        }
    }
}

/// Adds an operation when a client calls it, and its outcome when it returns. Ignores all other
/// facts.
pub fn note(operations: &mut Operations, event: &TraceEvent) {
    match &event.fact {
        TraceEventKind::Called {
            operation,
            client,
            member,
            call,
            ..
        } => operations.push_back_mut(Operation {
            id: *operation,
            client: *client,
            member: *member,
            call: call.clone(),
            called: event.time,
            returned: None,
        }),
        TraceEventKind::Returned {
            operation, outcome, ..
        } => {
            let place = usize::try_from(operation.0 - 1).unwrap_or(usize::MAX);
            if let Some(ended) = operations.get_mut(place) {
                ended.returned = Some((event.time, outcome.clone()));
            }
        }
        _ => {}
    }
}
