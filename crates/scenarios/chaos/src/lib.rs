//! Randomized testing of the simulated cluster, with fault injection and counterexample shrinking.
//!
//! A chaos run ([`play()`]) checks safety properties after every simulation step. It has two phases:
//!
//! 1. **Fault injection.** The run injects random faults, of the kinds that a [`Profile`] selects. Meanwhile, some
//!    clients send requests continuously. Others send single requests, read old revisions, compact the history and
//!    watch keys.
//! 2. **Recovery.** The run heals all faults and checks liveness. The cluster must elect a leader within 20 election
//!    timeouts, respond to every request, converge its logs and deliver all watch events.
//!
//! Every random choice, including the cluster's options, derives from the seed in a [`Case`], so the case alone
//! reproduces a failure. Each run also records its actions in a [`FaultSchedule`], which [`shrink()`] reduces to fewer
//! actions, fewer members and less time.
//!
//! On native targets, [`Campaign`] runs many seeds in parallel.

#[cfg(not(target_arch = "wasm32"))]
mod campaign;
mod case;
mod certainty;
mod clients;
mod data_dirs;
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
pub use failure::{Failure, LivenessFailure};
pub use play::{
    play, play_with_operator_errors, play_with_predicate, replay, replay_with_predicate,
};
pub use profile::Profile;
pub use rule_scenarios::{RuleScenario, scenario_for_rule};
pub use run::FailurePredicate;
pub use schedule::{FaultSchedule, Outcome, TimedAction};
pub use shrink::shrink;
