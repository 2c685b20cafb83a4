//! Temporary faults, and actions that are planned for later.

use super::super::action::{Action, Signal};
use super::super::action_error::ActionError;
use super::super::require::require;
use super::super::trace::Fact;
use super::{Pending, World};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, FlightId, HeldBy, SimTime};

/// How many plans there can be at a time.
const MAX_PLANS: usize = 1_000;

/// Something that happens by itself later.
#[derive(Clone, Debug)]
pub(super) enum Timed {
    /// An action that is done later.
    Plan(Action, SimTime),
    /// A fault that is undone later.
    Fault {
        action: Action,
        until: SimTime,
        /// For a crash: how often the member had been started. If that has changed, somebody has restarted it.
        start: u64,
    },
}

/// A temporary fault that is not over.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActiveFault<'a> {
    /// Its number, counted over all temporary faults and plans.
    pub id: FaultId,
    /// The action that caused it.
    pub action: &'a Action,
    /// When it will be undone.
    pub until: SimTime,
}

impl World {
    /// The temporary faults that are not over, oldest first. Those that somebody has undone before their time are left
    /// out.
    pub fn active_faults(&self) -> impl Iterator<Item = ActiveFault<'_>> {
        self.timed.iter().filter_map(|(id, timed)| match timed {
            Timed::Fault {
                action,
                until,
                start,
                ..
            } if self.is_active(*id, action, *start) => Some(ActiveFault {
                id: *id,
                action,
                until: *until,
            }),
            _ => None,
        })
    }

    /// The planned actions and when they are due, in the order in which they were planned.
    pub fn plans(&self) -> impl Iterator<Item = (&Action, SimTime)> {
        self.timed.values().filter_map(|timed| match timed {
            Timed::Plan(action, time) => Some((action, *time)),
            Timed::Fault { .. } => None,
        })
    }

    pub(super) fn check_plan(&self, action: &Action, time: SimTime) -> Result<(), ActionError> {
        let plan = matches!(action, Action::At { .. });
        require(!plan, ActionError::PlanOfPlan)?;
        require(
            time >= self.environment.now,
            ActionError::InThePast(time, self.environment.now),
        )?;
        let room = self.plans().count() < MAX_PLANS;
        require(room, ActionError::TooManyPlans(MAX_PLANS))?;
        match self.check(action) {
            // What is impossible now may be possible then.
            Err(error) if error.is_for_good() => Err(error),
            _ => Ok(()),
        }
    }

    /// Begins a temporary fault.
    pub(super) fn begin(&mut self, action: Action, for_us: u64) {
        let id = self.next_fault();
        let until = self.environment.now.after(for_us);
        self.environment.queue.schedule(until, Pending::Timed(id));
        let start = crashing(&action).map_or(0, |member| self.members[member].starts());
        let fault = Timed::Fault {
            action: action.clone(),
            until,
            start,
        };
        self.timed.insert(id, fault);
        self.perform(action, Some(id));
    }

    pub(super) fn plan(&mut self, action: Action, time: SimTime) {
        let id = self.next_fault();
        self.environment.queue.schedule(time, Pending::Timed(id));
        self.timed.insert(id, Timed::Plan(action, time));
    }

    fn next_fault(&mut self) -> FaultId {
        self.given += 1;
        FaultId(self.given)
    }

    /// Does what was planned for now, or ends a fault.
    pub(super) fn timed_event(&mut self, id: FaultId) {
        match self.timed.remove(&id) {
            None => {}
            Some(Timed::Plan(action, _)) => match self.check(&action) {
                Ok(()) => {
                    self.note(Fact::Acted(Box::new(action.clone())));
                    self.perform(action, None);
                }
                Err(error) => self.note(Fact::Refused {
                    action: Box::new(action),
                    reason: error.traced_reason(),
                }),
            },
            Some(Timed::Fault { action, start, .. }) if self.is_active(id, &action, start) => {
                self.note(Fact::Ended {
                    action: Box::new(action.clone()),
                });
                self.undo(id, &action);
            }
            Some(Timed::Fault { .. }) => {}
        }
    }

    /// Whether the fault still has an effect that can be undone.
    fn is_active(&self, id: FaultId, action: &Action, start: u64) -> bool {
        if let Some(crashed) = crashing(action).and_then(|id| self.member(id)) {
            return crashed.server().is_none() && crashed.starts() == start;
        }
        match action {
            Action::HoldMessage { flight } => {
                let flight = self.environment.network.flight(*flight);
                flight.is_some_and(|flight| flight.is_held_by(HeldBy::Hand))
            }
            Action::SetLoad { client, .. } => {
                let working = self.workloads.get(client);
                working.is_some_and(|working| working.fault == Some(id))
            }
            Action::Signal { client, .. } if action.worker().is_some() => {
                self.is_down_by(*client, id)
            }
            Action::Signal { client, .. } => {
                let stopped = self.stopped.get(client);
                stopped.is_some_and(|stopped| stopped.fault == Some(id))
            }
            _ => {
                self.environment.network.contains(id)
                    || self.members().any(|member| member.contains(id))
            }
        }
    }

    fn undo(&mut self, id: FaultId, action: &Action) {
        match action {
            Action::Crash { member } | Action::TearWrite { member } => self.restart(*member),
            Action::HoldMessage { flight } => self.release_message(*flight),
            Action::SetLoad { client, .. } => self.set_workload(*client, None, None),
            Action::Signal { client, .. } if action.worker().is_some() => {
                self.restart_worker(*client)
            }
            Action::Signal { client, .. } => self.signal(*client, Signal::Continue, None),
            _ => {
                if self.environment.network.remove_fault(id) {
                    self.mended_at = self.environment.now;
                    self.release_held();
                }
                for member in self.members.ids().collect::<Vec<_>>() {
                    self.with_member(member, |member, out| member.lift(id, out));
                }
            }
        }
    }

    /// If the message was held for a while, the end of that is cancelled: the message has already been released.
    pub(super) fn forget_hold(&mut self, held: FlightId) {
        let queue = &mut self.environment.queue;
        self.timed.retain(|id, timed| match timed {
            Timed::Fault {
                action: Action::HoldMessage { flight },
                ..
            } if *flight == held => {
                queue.cancel(&|event| matches!(event, Pending::Timed(other) if other == id));
                false
            }
            _ => true,
        });
    }
}

/// The member that an action crashes.
fn crashing(action: &Action) -> Option<NodeId> {
    match action {
        Action::Crash { member } | Action::TearWrite { member } => Some(*member),
        _ => None,
    }
}
