//! The crate's integration tests. One binary compiles and links their shared code once.

mod anonymization;
mod contradictions;
mod excerpts;
mod exits;
mod explanations;
mod exports;
mod ground_truth;
mod log_formats;
mod overlapping;
mod partial_logs;
mod posted;
mod prefixes;
mod random;
mod restarts;
mod support;
mod warnings;
