//! A world with its clients' operations and its checkers. It can be cloned cheaply at any moment.

use super::certainty::{CertainEntry, Certainty};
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
    certainty_tracker: Certainty,
    /// The entry that has become certain in the last step.
    pub newly_certain: Option<CertainEntry>,
    /// What the checkers have found, oldest first.
    pub violations: Arc<Vec<Violation>>,
    /// The number of facts so far.
    pub event_count: usize,
    /// A buffer that is reused: empty between steps.
    event_buffer: Vec<TraceEvent>,
}

impl RunState {
    /// Starts a new run at time 0, and passes the facts of the start to `facts`.
    pub fn new(
        options: WorldOptions,
        seed: u64,
        on_event: &mut dyn FnMut(TraceEvent),
    ) -> Result<RunState, WorldOptionsError> {
        let mut state = RunState {
            world: World::new(options, seed)?,
            operations: Operations::new_sync(),
            checker: Checker::default(),
            certainty_tracker: Certainty::default(),
            newly_certain: None,
            violations: Arc::default(),
            event_count: 0,
            event_buffer: Vec::new(),
        };
        state.process_step_events(on_event);
        Ok(state)
    }

    pub fn position(&self) -> Position {
        Position::of(&self.world)
    }

    /// Runs the next event. Returns `false` if there is none.
    pub fn step(&mut self, on_event: &mut dyn FnMut(TraceEvent)) -> bool {
        let stepped = self.world.step();
        self.process_step_events(on_event);
        stepped
    }

    pub fn apply_action(
        &mut self,
        action: Action,
        on_event: &mut dyn FnMut(TraceEvent),
    ) -> Result<(), ActionError> {
        self.world.act(action)?;
        self.process_step_events(on_event);
        Ok(())
    }

    /// Passes the facts of the last step to the checkers, then these facts and any violations to
    /// `facts`.
    fn process_step_events(&mut self, on_event: &mut dyn FnMut(TraceEvent)) {
        let mut events = std::mem::take(&mut self.event_buffer);
        self.world.swap_trace(&mut events);
        let violations = self.checker.observe(&events, &self.world);
        self.newly_certain = self.certainty_tracker.observe(&events, &self.world);
        self.event_count += events.len() + violations.len();
        for event in events.drain(..) {
            update_operations(&mut self.operations, &event);
            on_event(event);
        }
        self.event_buffer = events;
        if !violations.is_empty() {
            Arc::make_mut(&mut self.violations).extend_from_slice(&violations);
        }
        for violation in violations {
            on_event(TraceEvent {
                time: self.world.now(),
                step: self.world.steps(),
                fact: TraceEventKind::Violated(Box::new(violation)),
            });
        }
    }
}

/// Adds an operation when a client calls it, and its outcome when it returns. Ignores all other
/// facts.
pub fn update_operations(operations: &mut Operations, event: &TraceEvent) {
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
            let index = usize::try_from(operation.0 - 1).unwrap_or(usize::MAX);
            if let Some(completed) = operations.get_mut(index) {
                completed.returned = Some((event.time, outcome.clone()));
            }
        }
        _ => {}
    }
}
