//! The complete state of a run: the simulated world, the client operations and the checkers.

use super::certainty::{CertainEntry, Certainty};
use super::position::Position;
use quorum_check::Checker;
use quorum_cluster::{
    Action, ActionError, Operation, TraceEvent, TraceEventKind, Violation, World, WorldOptions,
    WorldOptionsError,
};
use rpds::VectorSync;
use std::sync::Arc;

/// The client requests of a run with their outcomes, oldest first. The list is cheap to clone, because clones share
/// memory.
pub type Operations = VectorSync<Operation>;

/// The state of a run at one position. Cloning is cheap, because clones share unchanged data.
#[derive(Clone, Debug)]
pub(super) struct RunState {
    pub world: World,
    pub operations: Operations,
    pub checker: Checker,
    certainty_tracker: Certainty,
    /// The highest log entry that became certain (impossible to lose) in the last step, if any.
    pub newly_certain: Option<CertainEntry>,
    /// The violations that the checkers have reported, oldest first.
    pub violations: Arc<Vec<Violation>>,
    /// The number of trace events emitted so far.
    pub event_count: usize,
    /// A reusable buffer for the trace events of one step; empty between steps.
    event_buffer: Vec<TraceEvent>,
}

impl RunState {
    /// Starts a new run at time 0 and passes the trace events of member startup to `on_event`.
    pub(crate) fn new(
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

    /// Executes a set-up action. The run must have no steps yet.
    pub(crate) fn set_up(&mut self, action: Action) {
        let result = self.world.act(action);
        assert!(result.is_ok(), "the run already has steps");
    }

    pub(crate) fn position(&self) -> Position {
        Position::of(&self.world)
    }

    /// Executes the next simulator event. Returns `false` if none is scheduled.
    pub(crate) fn step(&mut self, on_event: &mut dyn FnMut(TraceEvent)) -> bool {
        let stepped = self.world.step();
        self.process_step_events(on_event);
        stepped
    }

    pub(crate) fn apply_action(
        &mut self,
        action: Action,
        on_event: &mut dyn FnMut(TraceEvent),
    ) -> Result<(), ActionError> {
        self.world.act(action)?;
        self.process_step_events(on_event);
        Ok(())
    }

    /// Runs the safety checkers on the trace events of the last step. Calls `on_event` with each of those events, and
    /// then with a `Violated` event for each violation found.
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

/// Updates a list of client operations from a trace event.
///
/// A `Called` event appends an operation, and a `Returned` event records its outcome. All other events are ignored.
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
