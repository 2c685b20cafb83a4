//! A simulated shell with `etcdctl`, `etcdutl`, `etcd` and a minimal `kubectl`. It turns command lines into cluster
//! requests, and responses into text.
//!
//! The crate does no I/O and has no clock. [`Shell`] takes lines of input. A command that contacts the cluster becomes
//! a [`Process`], which describes its requests as [`Program`](quorum_cluster::Program)s. The caller runs these in the
//! simulation and passes the resulting events back to the `Process`. Messages, their order and exit codes match the
//! cluster's etcd version; only the help text differs. `version.rs` has the differences between versions.

mod certificates;
mod cobra;
mod command;
mod command_line;
mod common_commands;
mod env;
mod etcd_flags;
mod etcdutl;
mod events;
mod feature_gates;
mod flags;
mod formatting;
mod go;
mod help;
mod json;
mod kubectl;
mod kubelet;
mod manifests;
mod output;
mod paths;
mod pki;
mod printer;
mod responses;
mod restore;
mod service;
mod shell;
mod snapshot_file;
mod table;
mod timers;
mod v2;
mod v3;
mod version;
mod writer;

pub use command_line::{CommandLineInfo, inspect_command_line};
pub use env::Env;
pub use etcd_flags::{ExitError, apply_etcd_flags};
pub use kubectl::parse_kubectl_command;
pub use output::{HINT_PREFIX, Output, Stream};
pub use shell::{
    Completion, EditedFile, JobCommand, JobSignal, JobState, LineResult, Process, ProcessEffects,
    SIGKILL_EXIT_CODE, Shell, is_ready_or_ended, job_line, was_interrupted,
};
pub use snapshot_file::SnapshotFile;
pub use table::render_unwrapped_table;
