//! Checks Raft's safety properties and etcd's API guarantees during a simulation run.
//!
//! A [`Checker`] observes a simulated cluster (a [`World`](quorum_cluster::World)) from outside. The simulation
//! advances in *steps*, each of which handles one scheduled event, such as the arrival of a message. After each step,
//! the checker reads the step's trace events and the new state of the world. It compares them with everything it has
//! seen so far: the leader of each term, the entries in each log, the committed entries, the disks and the responses to
//! clients. It returns a [`Violation`](quorum_cluster::Violation) for each contradiction.
//!
//! The checker shares no logic with the code under test: it computes quorums, their overlap and log prefixes from their
//! definitions.
//!
//! # Example
//!
//! Check the first ten simulated seconds of a three-member cluster:
//!
//! ```
//! use quorum_check::Checker;
//! use quorum_cluster::{Property, World, WorldOptions};
//! use quorum_sim::SimTime;
//!
//! let mut world = World::new(WorldOptions::with_members(3), 1).unwrap();
//! let mut checker = Checker::default();
//! loop {
//!     // The first iteration checks the events from starting the members.
//!     let events = world.take_trace();
//!     let violations = checker.observe(&events, &world);
//!     assert!(violations.is_empty());
//!     if world.now() >= SimTime(10_000_000) || !world.step() {
//!         break;
//!     }
//! }
//!
//! let election_safety = checker.count(Property::ElectionSafety);
//! assert!(election_safety.checked > 0);
//! assert_eq!(election_safety.violated, 0);
//! ```
//!
//! # Structure
//!
//! Start with [`Checker`], which dispatches trace events to one private module per group of
//! [properties](quorum_cluster::Property). Each of these modules has its own state and tests:
//!
//! | module | properties |
//! |---|---|
//! | `election_safety` | Election Safety |
//! | `single_vote` | One Vote per Term |
//! | `log_matching` | Log Matching, Leader Append-Only |
//! | `leader_completeness` | Leader Completeness; State Machine Safety of committed entries |
//! | `state_machine_safety` | State Machine Safety of applied entries and snapshots |
//! | `durability` | Committed Is Durable, Match Index Accuracy |
//! | `monotonicity` | Monotonicity |
//! | `quorum_overlap` | Quorums Overlap |
//! | `message_integrity` | Message Integrity |
//! | `read_freshness` | Fresh Answers |
//! | `linearizability` | Linearizability |
//! | `read_atomicity` | Reads Show One Revision |
//! | `watch_completeness` | Watch Completeness |
//!
//! `read_atomicity` and `watch_completeness` compare responses with `key_history`, which replays the committed log to
//! record the changes of each revision. If a run has several independent clusters, each gets its own checker (see
//! `cluster_filter`).
//!
//! Then read the two public modules, which also work without a simulation: [`spec`] is the sequential specification of
//! the key-value store, and [`linear`] checks a history for linearizability against it.
//!
//! # Cost and limits
//!
//! - The work per step depends on what the step changed, not on the length of the run. Memory grows by about 100 bytes
//!   per log entry, and clones of a checker share it.
//! - A member's in-memory state is inspected only at the end of a step. Intermediate states are visible only through
//!   its trace events and messages.
//! - If an entry in the middle of an in-memory log is replaced while the end of the log stays the same, the change is
//!   detected only when the entry is persisted.
//! - The linearizability search gives up on a group of keys after a fixed number of attempts to order its operations
//!   (see [`Checker::undecided_count`]).

#![warn(missing_docs)]

mod checker;
mod cluster_filter;
mod durability;
mod election_safety;
mod index_vec;
mod key_history;
mod leader_completeness;
pub mod linear;
mod linearizability;
mod log_matching;
mod message_integrity;
mod monotonicity;
mod quorum;
mod quorum_overlap;
mod read_atomicity;
mod read_freshness;
mod report;
mod single_vote;
pub mod spec;
mod state_machine_safety;
mod watch_completeness;

pub use checker::Checker;
pub use report::Count;
