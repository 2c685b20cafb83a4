//! A shell with `etcdctl`, `etcdutl`, `etcd` and a little of `kubectl`: it turns typed lines into requests to the cluster,
//! and the answers into text.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! This crate does no I/O and has no clock. [`Shell`] takes lines. A command that has to ask the
//! cluster becomes a [`Process`]: the caller runs its programs
//! ([`Program`](quorum_cluster::Program)) and passes their events back to it. Messages, their order
//! and exit codes are those of etcdctl 3.5.16; the help is our own.

mod certificates;
mod cobra;
mod command;
mod deprecated;
mod env;
mod etcd_flags;
mod etcdutl;
mod events;
mod flags;
mod formatting;
mod go;
mod help;
mod inspection;
mod json;
mod kubectl;
mod manifest;
mod output;
mod paths;
mod printer;
mod responses;
mod restore;
mod shell;
mod snapshot_file;
mod table;
mod v2;
mod v3;
mod version;
mod writer;

pub use deprecated::*;
pub use env::Env;
pub use etcd_flags::{Exit, read_flags};
pub use inspection::{Inspection, inspect};
pub use kubectl::read_kubectl;
pub use output::{Output, Stream};
/// The released name of [`LineResult`]. Rust has no warning for a second name whose variants can be imported.
pub use shell::LineResult as Entered;
pub use shell::{
    Completion, JobCommand, JobSignal, JobState, LineResult, Process, Reaction, SIGKILL_EXIT_CODE,
    Shell, is_ready_or_ended, job_line, was_interrupted,
};
pub use snapshot_file::SavedFile;
pub use table::draw_lines as draw_table;
