//! The tools that run further simulations: *Planner*, regions and zones, *Compare*, the search for counterexamples, and
//! *Add member* and *Remove member*. The export to real etcd is here too.

pub mod cluster_export;
pub mod membership_change;
pub mod planner;
pub mod search;
pub mod topology;
pub mod what_if;
pub mod worker_tasks;

#[cfg(test)]
#[path = "../../../../tests/support/small_runs.rs"]
mod test_support;
