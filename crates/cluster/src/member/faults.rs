//! What can be done to a member from outside: when it is possible, and what it changes.

use super::{Member, Server};
use crate::action::MAX_JUMP_US;
use crate::action_error::{ActionError, short_enough};
use crate::environment::{Alarm, Effects};
use crate::fault::MemberFault;
use crate::require::require;
use quorum_raft::Role;
use quorum_sim::{Change, ClockRate, DiskOptions, FaultId};
use std::mem::discriminant;

/// The settings of a member that faults and operators can change.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MemberSettings {
    /// The speed of its disk.
    pub disk: DiskOptions,
    /// Whether its disk has stalled.
    pub stalled: bool,
    /// Whether its process is paused.
    pub paused: bool,
    /// The time that its process needs for each message or other event, in microseconds.
    pub delay_us: u64,
    /// The speed of its clock.
    pub clock: ClockRate,
}

impl Change<MemberSettings> for MemberFault {
    fn apply(self, settings: &mut MemberSettings) {
        match self {
            MemberFault::Disk(disk) => settings.disk = disk,
            MemberFault::Stall | MemberFault::Unstall => {
                settings.stalled = self == MemberFault::Stall;
            }
            MemberFault::Pause | MemberFault::Resume => {
                settings.paused = self == MemberFault::Pause
            }
            MemberFault::Slow(delay_us) => settings.delay_us = delay_us,
            MemberFault::ClockRate(rate) => settings.clock = rate,
            // The others change no setting.
            _ => {}
        }
    }

    fn same_setting(self, other: Self) -> bool {
        let setting = |fault| {
            discriminant(&match fault {
                MemberFault::Unstall => MemberFault::Stall,
                MemberFault::Resume => MemberFault::Pause,
                other => other,
            })
        };
        setting(self) == setting(other)
    }
}

impl Member {
    /// Checks whether this can be done to the member now.
    pub(crate) fn check(&self, fault: MemberFault) -> Result<(), ActionError> {
        let id = self.id;
        let (runs, settings) = (self.server().is_some(), self.settings());
        match fault {
            MemberFault::Crash => require(runs, ActionError::AlreadyCrashed(id)),
            MemberFault::Restart => require(!runs, ActionError::AlreadyRunning(id)),
            MemberFault::Stop | MemberFault::Pause => self.awake().map(|_| ()),
            MemberFault::Resume => {
                require(runs, ActionError::NotRunning(id))?;
                require(settings.paused, ActionError::NotPaused(id))
            }
            MemberFault::TimeOut => {
                let leads = self.awake()?.node().role() == Role::Leader;
                require(!leads, ActionError::IsLeader(id))
            }
            MemberFault::Slow(delay_us) => short_enough([delay_us]),
            MemberFault::ClockRate(rate) => {
                let possible = (ClockRate::SLOWEST..=ClockRate::FASTEST).contains(&rate);
                require(possible, ActionError::ClockRate(rate))
            }
            MemberFault::ClockJump(by_us) => {
                require(by_us.unsigned_abs() <= MAX_JUMP_US, ActionError::ClockJump)
            }
            MemberFault::Tear => {
                require(runs, ActionError::NotRunning(id))?;
                let writes = self.disk().unsynced() > 0;
                require(writes, ActionError::NothingWritten(id))
            }
            MemberFault::Damage(back) => {
                let (member, records) = (id, self.disk().durable().len());
                require(
                    back < records,
                    ActionError::NoSuchRecord { member, records },
                )
            }
            MemberFault::Wipe => {
                require(!runs, ActionError::DiskInUse(id))?;
                let full = !self.disk().durable().is_empty();
                require(full, ActionError::DiskIsEmpty(id))
            }
            MemberFault::Stall => require(!settings.stalled, ActionError::DiskStalled(id)),
            MemberFault::Unstall => require(settings.stalled, ActionError::DiskNotStalled(id)),
            MemberFault::Disk(disk) => short_enough([disk.write_us, disk.sync_us, disk.jitter_us]),
            // Whatever else is done to a member is always possible.
            _ => Ok(()),
        }
    }

    /// The process, which must be running and not paused.
    fn awake(&self) -> Result<&Server, ActionError> {
        let server = self.server.as_ref();
        let server = server.ok_or(ActionError::NotRunning(self.id))?;
        require(!self.settings().paused, ActionError::IsPaused(self.id))?;
        Ok(server)
    }

    /// Does something to the member. A setting changes permanently, or until the fault ends.
    pub(crate) fn undergo(&mut self, what: MemberFault, fault: Option<FaultId>, out: &mut Effects) {
        match what {
            MemberFault::Crash => return self.crash(false, out),
            MemberFault::Tear => return self.crash(true, out),
            MemberFault::TimeOut => {
                return self.with_server(out, |server, _| server.node.campaign());
            }
            MemberFault::Damage(back) => return self.damage_disk(back),
            MemberFault::Wipe => return self.wipe_disk(out.now),
            MemberFault::ClockJump(by_us) => {
                self.clock.jump(out.now, by_us);
                if !self.settings().paused {
                    self.wake(out);
                }
                return;
            }
            _ => {}
        }
        let was_paused = self.settings().paused;
        match fault {
            Some(fault) => self.settings.add(fault, what),
            None => self.settings.set(what),
        }
        self.settle(was_paused, out);
    }

    /// Undoes what a fault changed.
    pub(crate) fn lift(&mut self, fault: FaultId, out: &mut Effects) {
        let was_paused = self.settings().paused;
        if self.settings.remove_fault(fault) {
            self.settle(was_paused, out);
        }
    }

    /// Returns whether a change by this fault is still there.
    pub(crate) fn contains(&self, fault: FaultId) -> bool {
        self.settings.contains(fault)
    }

    /// Makes the disk, the clock and the process follow the settings.
    fn settle(&mut self, was_paused: bool, out: &mut Effects) {
        let settings = *self.settings();
        self.disk.set_options(settings.disk);
        if settings.stalled {
            self.disk.stall(out.now);
        } else if self.disk.is_stalled() {
            self.disk.resume(out.now);
            self.await_sync(out);
        }
        if settings.clock != self.clock.rate() {
            self.clock.set_rate(out.now, settings.clock);
        }
        if settings.paused {
            if let Some(server) = &mut self.server {
                server.inbox.turn = None;
            }
        } else if was_paused {
            // The process first notices the time that has passed.
            self.wake(out);
            self.await_turn(out);
        }
    }

    /// Sets an alarm for the time at which the process can handle the first item in its inbox.
    pub(super) fn await_turn(&mut self, out: &mut Effects) {
        let settings = *self.settings();
        if let Some(server) = &mut self.server
            && !settings.paused
            && server.inbox.turn.is_none()
            && !server.inbox.items.is_empty()
        {
            let turn = out.now.after(settings.delay_us);
            server.inbox.turn = Some(turn);
            out.alarm(turn, Alarm::TakeIn);
        }
    }
}
