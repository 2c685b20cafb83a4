//! Virtual time: the simulation's own timeline, which is independent of the wall clock.

use serde::Serialize;
use std::fmt;

/// A point in virtual time, in microseconds since the start of the run. Members can't observe it directly: each member
/// reads its own [`Clock`](crate::Clock).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct SimTime(pub u64);

impl SimTime {
    /// The start of the run.
    pub const ZERO: SimTime = SimTime(0);

    /// Returns the time `us` microseconds later, saturating at the maximum.
    pub fn after(self, us: u64) -> SimTime {
        SimTime(self.0.saturating_add(us))
    }

    /// Returns the microseconds elapsed since `earlier`, or 0 if `earlier` is after `self`.
    pub fn since(self, earlier: SimTime) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

/// Formats the time in seconds with three decimals, such as `12.346 s`.
impl fmt::Display for SimTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03} s", self.0 / 1_000_000, self.0 / 1_000 % 1_000)
    }
}
