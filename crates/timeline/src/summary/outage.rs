//! The times in which nobody could write.

use super::RunSummary;
use crate::position::Position;
use quorum_cluster::World;
use quorum_sim::SimTime;

/// A time in which nobody could write: see [`World::is_write_available`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    pub from: Position,
    /// `None` if nobody can write yet.
    pub to: Option<Position>,
}

impl Outage {
    /// Returns whether the cluster was only starting: it had no leader yet.
    pub fn is_startup(&self) -> bool {
        self.from == Position::START
    }

    /// How long it has lasted at this time, in microseconds.
    pub fn duration_us(&self, now: SimTime) -> u64 {
        self.to
            .map_or(now, |to| to.time.min(now))
            .since(self.from.time)
    }
}

impl RunSummary {
    /// All times in which nobody could write, oldest first. A cluster starts with one, unless nothing is known of its
    /// start.
    pub fn outages(&self) -> &[Outage] {
        &self.outages
    }

    /// The outage at a position; `None` if somebody could write.
    pub fn outage_at(&self, at: Position) -> Option<&Outage> {
        let begun = self.outages.partition_point(|outage| outage.from <= at);
        let last = self.outages[..begun].last();
        last.filter(|outage| outage.to.is_none_or(|to| at < to))
    }

    pub(super) fn update_outages(&mut self, at: Position, world: &World) {
        let takes_writes = world.is_write_available();
        self.is_outage_or_stalled =
            !takes_writes || world.members().any(|it| it.settings().stalled);
        let last = self.outages.last_mut().filter(|last| last.to.is_none());
        match (last, takes_writes) {
            (Some(last), true) => last.to = Some(at),
            (None, false) => self.outages.push(Outage { from: at, to: None }),
            _ => return,
        }
        self.change_count += 1;
    }
}
