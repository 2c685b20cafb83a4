//! The tools that only the workbench has: *Planner*, regions and zones, *What if*, the counterexample search, *Add
//! member* and *Remove member*, and the export to real etcd.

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
