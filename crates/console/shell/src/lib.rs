//! The parts of the console's shell that have nothing to do with etcd: the [`grammar`] of `sh`, and text [`filter`]s
//! such as `grep`, `sed` and `awk`. The `quorum-etcdctl` crate expands the parsed commands and runs them.

pub mod escapes;
pub mod filter;
pub mod grammar;
pub mod options;

/// The home directory, which is also the initial working directory.
pub const HOME: &str = "/root";

/// The exit status for a syntax or usage error, as in bash.
pub const EXIT_USAGE: u8 = 2;
