//! Temporary faults ([`Action::During`]) and scheduled actions ([`Action::At`]).

use super::super::action::{Action, Signal};
use super::super::action_error::ActionError;
use super::super::require::require;
use super::super::trace::TraceEventKind;
use super::{ScheduledEvent, World};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, HeldBy, SimTime};

/// The maximum number of actions that can be scheduled at the same time.
const MAX_SCHEDULED_ACTIONS: usize = 1_000;

/// An action that will be executed or undone automatically at a later time.
#[derive(Clone, Debug)]
pub(super) enum TimedAction {
    /// An action to execute at the given time.
    Scheduled(Action, SimTime),
    /// A fault that has been injected, and will be undone at `until`.
    TemporaryFault {
        action: Action,
        until: SimTime,
        /// For a crash fault, the number of times that the member had been started when it crashed. If the member's
        /// count is higher when the fault ends, something else has already restarted the member.
        incarnation: u64,
    },
}

/// A temporary fault ([`Action::During`]) that is still in effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActiveFault<'a> {
    /// The fault's id, unique among all temporary faults and scheduled actions in a run.
    pub id: FaultId,
    /// The action that injected the fault.
    pub action: &'a Action,
    /// The time at which the fault will be undone.
    pub until: SimTime,
}

impl World {
    /// Returns the temporary faults that are still in effect, oldest first. Faults that another action has undone early
    /// are not included.
    pub fn active_faults(&self) -> impl Iterator<Item = ActiveFault<'_>> {
        self.timed_actions
            .iter()
            .filter_map(|(id, timed)| match timed {
                TimedAction::TemporaryFault {
                    action,
                    until,
                    incarnation,
                    ..
                } if self.is_fault_active(*id, action, *incarnation) => Some(ActiveFault {
                    id: *id,
                    action,
                    until: *until,
                }),
                _ => None,
            })
    }

    /// Returns the pending scheduled actions with their due times, in the order in which they were scheduled.
    pub fn scheduled_actions(&self) -> impl Iterator<Item = (&Action, SimTime)> {
        self.timed_actions.values().filter_map(|timed| match timed {
            TimedAction::Scheduled(action, time) => Some((action, *time)),
            TimedAction::TemporaryFault { .. } => None,
        })
    }

    pub(super) fn check_scheduled_action(
        &self,
        action: &Action,
        time: SimTime,
    ) -> Result<(), ActionError> {
        let is_nested = matches!(action, Action::At { .. });
        require(!is_nested, ActionError::PlanOfPlan)?;
        require(
            time >= self.environment.now,
            ActionError::InThePast(time, self.environment.now),
        )?;
        let has_capacity = self.scheduled_actions().count() < MAX_SCHEDULED_ACTIONS;
        require(
            has_capacity,
            ActionError::TooManyPlans(MAX_SCHEDULED_ACTIONS),
        )?;
        match self.check(action) {
            // An action that is invalid now may be valid by the time it is due, so reject only permanent errors.
            Err(error) if error.is_permanent() => Err(error),
            _ => Ok(()),
        }
    }

    /// Executes `action`, and schedules it to be undone after `for_us` microseconds.
    pub(super) fn begin_temporary_fault(&mut self, action: Action, for_us: u64) {
        let id = self.next_fault_id();
        let until = self.environment.now.after(for_us);
        self.environment
            .queue
            .schedule(until, ScheduledEvent::TimedAction(id));
        let incarnation = crash_target(&action).map_or(0, |member| self.members[member].starts());
        let fault = TimedAction::TemporaryFault {
            action: action.clone(),
            until,
            incarnation,
        };
        self.timed_actions.insert(id, fault);
        self.execute_action(action, Some(id));
    }

    pub(super) fn schedule_action(&mut self, action: Action, time: SimTime) {
        let id = self.next_fault_id();
        self.environment
            .queue
            .schedule(time, ScheduledEvent::TimedAction(id));
        self.timed_actions
            .insert(id, TimedAction::Scheduled(action, time));
    }

    fn next_fault_id(&mut self) -> FaultId {
        self.timed_action_count += 1;
        FaultId(self.timed_action_count)
    }

    /// Executes a scheduled action that has become due, or undoes a temporary fault that has expired.
    pub(super) fn handle_timed_action(&mut self, id: FaultId) {
        match self.timed_actions.remove(&id) {
            None => {}
            Some(TimedAction::Scheduled(action, _)) => match self.check(&action) {
                Ok(()) => {
                    self.emit(TraceEventKind::Acted(Box::new(action.clone())));
                    self.execute_action(action, None);
                }
                Err(error) => self.emit(TraceEventKind::Refused {
                    action: Box::new(action),
                    reason: error.traced_reason(),
                }),
            },
            Some(TimedAction::TemporaryFault {
                action,
                incarnation,
                ..
            }) if self.is_fault_active(id, &action, incarnation) => {
                self.emit(TraceEventKind::Ended {
                    action: Box::new(action.clone()),
                });
                self.undo_fault(id, &action);
            }
            Some(TimedAction::TemporaryFault { .. }) => {}
        }
    }

    /// Returns whether a temporary fault is still in effect. It isn't if another action has undone it early, for
    /// example by restarting a crashed member.
    ///
    /// For a crash fault, `incarnation` is the number of times that the member had been started when it crashed.
    fn is_fault_active(&self, id: FaultId, action: &Action, incarnation: u64) -> bool {
        if let Some(crashed) = crash_target(action).and_then(|id| self.member(id)) {
            return crashed.server().is_none() && crashed.starts() == incarnation;
        }
        match action {
            Action::HoldMessage { flight } => {
                let flight = self.environment.network.flight(*flight);
                flight.is_some_and(|flight| flight.is_held_by(HeldBy::Hand))
            }
            Action::SetLoad { client, .. } => {
                let workload = self.workloads.get(client);
                workload.is_some_and(|workload| workload.fault == Some(id))
            }
            Action::Signal { client, .. } if action.target_worker().is_some() => {
                self.is_worker_crashed_by(*client, id)
            }
            Action::Signal { client, .. } => {
                let paused = self.paused_clients.get(client);
                paused.is_some_and(|paused| paused.fault == Some(id))
            }
            _ => {
                self.environment.network.contains(id)
                    || self.members().any(|member| member.has_fault(id))
            }
        }
    }

    fn undo_fault(&mut self, id: FaultId, action: &Action) {
        match action {
            Action::Crash { member } | Action::TearWrite { member } => self.restart_member(*member),
            Action::HoldMessage { flight } => self.release_message(*flight),
            Action::SetLoad { client, .. } => self.set_workload(*client, None, None),
            Action::Signal { client, .. } if action.target_worker().is_some() => {
                self.restart_worker(*client)
            }
            Action::Signal { client, .. } => self.signal_client(*client, Signal::Continue, None),
            _ => {
                if self.environment.network.remove_fault(id) {
                    self.peer_connections_reopened_at = self.environment.now;
                    self.release_held_messages();
                }
                for member in self.members.ids().collect::<Vec<_>>() {
                    self.with_member(member, |member, out| member.revert_fault(id, out));
                }
            }
        }
    }

    /// Cancels the scheduled release of the message `held`, which a temporary [`Action::HoldMessage`] suspended. The
    /// caller is releasing the message now.
    pub(super) fn cancel_hold_expiry(&mut self, held: FlightId) {
        let queue = &mut self.environment.queue;
        self.timed_actions.retain(|id, timed| match timed {
            TimedAction::TemporaryFault {
                action: Action::HoldMessage { flight },
                ..
            } if *flight == held => {
                queue.cancel(
                    &|event| matches!(event, ScheduledEvent::TimedAction(other) if other == id),
                );
                false
            }
            _ => true,
        });
    }
}

/// Returns the member that `action` crashes, if any.
fn crash_target(action: &Action) -> Option<NodeId> {
    match action {
        Action::Crash { member } | Action::TearWrite { member } => Some(*member),
        _ => None,
    }
}
