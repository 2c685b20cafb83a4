//! End-to-end tests of scripts, randomized runs, histories and the console. They share one test binary, so that the
//! library is linked only once. `cargo test --test runs scripts::` runs a single module.

mod certain;
mod chaos;
mod determinism;
mod editions;
mod etcdctl;
mod histories;
mod kubectl;
mod kubernetes;
mod leader_removal;
mod nesting;
mod pasted;
mod raft_logs;
mod recovery;
mod restore_advice;
mod restore_drill;
mod runbooks;
mod script_language;
mod scripts;
mod step_downs;

#[path = "../support"]
#[allow(dead_code, reason = "each test binary uses some of the helpers")]
mod support {
    pub mod chaos_hashes;
    pub mod cli;
    pub mod files;
    pub mod scripts;
    pub mod sessions;
}
