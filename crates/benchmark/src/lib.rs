//! Workloads for benchmarks: the bare core in memory, the whole world, and a session.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! Nothing here looks at a clock. A workload does a given amount of work and says how much that
//! was. The caller measures the time, natively or in a browser.
//!
//! The first two always have a number of writes in flight at the leader. With one, every message
//! waits for the one before; with 64, entries are sent together.

mod core;
mod deprecated;
mod session;
mod world;

pub use self::core::CoreLoad;
pub use session::SessionLoad;
pub use world::{WorldLoad, WorldWork, simulate_minutes};

pub use deprecated::*;
