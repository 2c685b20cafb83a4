//! Outages: intervals during which the cluster could not commit writes.

use super::RunSummary;
use crate::position::Position;
use quorum_cluster::World;
use quorum_sim::SimTime;

/// An interval during which the cluster could not commit writes. See [`World::is_write_available`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    /// The position at which writes became unavailable.
    pub from: Position,
    /// The position at which writes became available again; `None` if the outage is ongoing.
    pub to: Option<Position>,
}

impl Outage {
    /// Returns whether this is the initial outage, before the cluster elected its first leader.
    pub fn is_startup(&self) -> bool {
        self.from == Position::START
    }

    /// Returns the duration of the outage as of `now`, in microseconds.
    pub fn duration_us(&self, now: SimTime) -> u64 {
        self.to
            .map_or(now, |to| to.time.min(now))
            .since(self.from.time)
    }
}

impl RunSummary {
    /// Returns all intervals during which the cluster could not commit writes, oldest first. For a simulated run, the
    /// first is the wait for the initial election ([`Outage::is_startup`]).
    pub fn outages(&self) -> &[Outage] {
        &self.outages
    }

    /// Returns the outage in progress at position `at`, or `None` if writes were available.
    pub fn outage_at(&self, at: Position) -> Option<&Outage> {
        let begun = self.outages.partition_point(|outage| outage.from <= at);
        let last = self.outages[..begun].last();
        last.filter(|outage| outage.to.is_none_or(|to| at < to))
    }

    pub(super) fn update_outages(&mut self, at: Position, world: &World) {
        let is_write_available = world.is_write_available();
        self.has_outage_or_stalled_disk =
            !is_write_available || world.members().any(|it| it.settings().stalled);
        let last = self.outages.last_mut().filter(|last| last.to.is_none());
        match (last, is_write_available) {
            (Some(last), true) => last.to = Some(at),
            (None, false) => self.outages.push(Outage { from: at, to: None }),
            _ => return,
        }
        self.change_count += 1;
    }
}
