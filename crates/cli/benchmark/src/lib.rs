//! Benchmark workloads for three layers of Quorum.
//!
//! - [`CoreLoad`] runs only the Raft nodes, in memory.
//! - [`WorldLoad`] runs the full simulation, with network, disks and clients.
//! - [`SessionLoad`] adds the rewindable timeline that the web app uses.
//!
//! Workloads never read a real clock. Each workload performs a given amount of work and reports counts; the caller
//! measures the elapsed time, natively or in a browser.
//!
//! `CoreLoad` and `WorldLoad` keep a fixed number of writes in flight at the leader. With one write, each round trip
//! waits for the previous one; with 64, replication is pipelined.

mod core;
mod session;
mod world;

pub use self::core::CoreLoad;
pub use session::SessionLoad;
pub use world::{WorldLoad, WorldWork, simulate_minutes};
