//! Chaos: random runs under all checkers.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! A run has two parts. In the *storm* clients are at work while random faults happen, drawn by the weights of a
//! [`Profile`]. Some clients have a workload, as in the page; others send single requests, read old revisions, compact,
//! and watch. Then all faults are healed, and in the *recovery* the cluster has to show that it still works: one leader
//! within twenty election timeouts, an answer to every request, equal logs, and all events for every watch. The
//! checkers look at every step of both.
//!
//! Everything is drawn from the seed, even the options of the world ([`Case`]), so the seed is enough to reproduce a
//! failure. Each run keeps its actions as a list of [`TimedAction`]s; [`shrink`] looks for a shorter list, fewer
//! members and less time that still fail.
//!
//! Natively [`Campaign`] spreads the seeds over threads.

#[cfg(not(target_arch = "wasm32"))]
mod campaign;
mod case;
mod certainty;
mod clients;
mod data_dirs;
mod deprecated;
mod failure;
mod faults;
mod membership;
mod nemesis;
mod play;
mod profile;
mod recovery;
mod replace;
mod rule_scenarios;
mod run;
mod schedule;
mod shrink;

#[cfg(not(target_arch = "wasm32"))]
pub use campaign::{Campaign, CampaignResults, Finding};
pub use case::Case;
pub use certainty::CertaintyViolation;
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use failure::{Failure, Stuck};
pub use play::{
    play, play_with_operator_errors, play_with_predicate, replay, replay_with_predicate,
};
pub use profile::Profile;
pub use rule_scenarios::{RuleScenario, scenario_for_rule};
pub use run::FailurePredicate;
pub use schedule::{FaultSchedule, Outcome, TimedAction};
pub use shrink::shrink;
