//! A shell with `etcdctl`, `etcdutl`, `etcd` and a little of `kubectl`: it turns typed lines into requests to the cluster,
//! and the answers into text.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! This crate does no I/O and has no clock. [`Shell`] takes lines. A command that has to ask the
//! cluster becomes a [`Process`]: the caller runs its programs
//! ([`Program`](quorum_cluster::Program)) and passes their events back to it. Messages, their order
//! and exit codes are those of etcdctl 3.5.16; the help is our own.

mod answers;
mod certificates;
mod cobra;
mod command;
mod env;
mod etcd;
mod events;
mod flags;
mod go;
mod help;
mod inspection;
mod json;
mod kubectl;
mod manifest;
mod output;
mod paths;
mod printer;
mod restore;
mod saved;
mod shell;
mod show;
mod table;
mod utl;
mod v2;
mod v3;
mod version;
mod writer;

pub use env::Env;
pub use etcd::{Exit, read_flags};
pub use inspection::{Inspection, inspect};
pub use kubectl::read_kubectl;
pub use output::{Output, Stream};
pub use saved::SavedFile;
/// The released name of [`LineResult`]. Rust has no warning for a second name whose variants can be imported.
pub use shell::LineResult as Entered;
pub use shell::{
    Completion, Job, JobSignal, JobState, KILLED_AT_ONCE, LineResult, Process, Reaction, Shell,
    is_set_up, job_line, was_killed,
};
pub use table::draw_lines as draw_table;
