//! Whole runs as people have them: scripts, random runs, histories, the console. One program, so that the library is linked
//! once; `cargo test --test runs scripts::` runs a part.

mod certain;
mod chaos;
mod determinism;
mod etcdctl;
mod histories;
mod kubernetes;
mod leader_removal;
mod pasted;
mod runbooks;
mod script_language;
mod scripts;

#[path = "../support"]
#[allow(dead_code, reason = "each program needs some of it")]
mod support {
    pub mod files;
    pub mod scripts;
    pub mod sessions;
    pub mod storms;
}
