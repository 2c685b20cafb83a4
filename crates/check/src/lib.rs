//! The checkers: properties that must hold in every run, checked after every step.
//!
//! A [`Checker`] observes from outside. After each step it gets the new facts of the trace and the
//! world, and compares them with everything that it has seen before: who led which term, which
//! entries were ever in a log, which were ever considered committed, what is on the disks. It
//! shares no logic with what it checks: majorities, overlaps and prefixes are computed again here,
//! from their definitions (`quorum`).
//!
//! There is one file for each group of properties, with its own small state and its own tests:
//!
//! | file | properties |
//! |---|---|
//! | `elections` | Election Safety |
//! | `votes` | One Vote per Term |
//! | `logs` | Log Matching, Leader Append-Only |
//! | `commits` | Leader Completeness; no two commits of different entries at one index |
//! | `applied` | State Machine Safety |
//! | `durability` | Committed Is Durable, Match Index Accuracy |
//! | `backwards` | Monotonicity |
//! | `configurations` | Quorums Overlap |
//! | `messages` | Message Integrity |
//! | `answers` | Fresh Answers |
//! | `histories` | Linearizability, by `linear` and `spec` |
//! | `past` | what each revision changed, by `spec`: what the next two compare with |
//! | `one_revision` | Reads Show One Revision |
//! | `watches` | Watch Completeness |
//!
//! `checker` reads the facts and the members, and calls these files; a cluster that is founded
//! beside the first one has a checker of its own (`clusters`). The work of a step depends on what
//! the step changed, never on the length of the run. The memory grows by about a hundred bytes for
//! each entry of the log, and clones share it.
//!
//! Two caveats. What a member does within one step is seen only by its facts and its messages,
//! not by its memory in between. And an entry that is replaced in the middle of a log in memory,
//! under an unchanged end, is noticed only when it reaches the disk.

mod checker;
mod cluster_filter;
mod deprecated;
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
