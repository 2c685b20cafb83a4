//! Randomized testing of the simulated cluster, with fault injection and counterexample shrinking.
//!
//! A chaos run ([`play()`]) has two phases, and the checkers observe every step of both:
//!
//! 1. **Fault injection.** Random faults are injected, of the kinds that a [`Profile`] selects. Meanwhile, some clients
//!    run continuous workloads, and others send single requests, read old revisions, compact the history and watch
//!    keys.
//! 2. **Recovery.** All faults are healed, and the cluster must demonstrate liveness: it must elect a leader within 20
//!    election timeouts, respond to every request, converge its logs and deliver all watch events.
//!
//! Every random choice, including the cluster's options, derives from the seed in a [`Case`], so the case alone
//! reproduces a failure. Each run also records its actions in a [`FaultSchedule`], which [`shrink()`] reduces to fewer
//! actions, fewer members and less time.
//!
//! On native targets, [`Campaign`] runs many seeds in parallel.
//!
//! This crate is internal: new items may change at any time. See the `quorum` crate for the stability policy.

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
