//! etcdctl for the version 3 API: its commands as tables, and how each becomes a
//! [`Program`](quorum_cluster::Program).
//!
//! What is refused before anything is sent, in which order, and with which messages and exit codes,
//! is the same as in etcdctl 3.5.16.

mod auth;
mod cluster;
mod compare;
mod connect;
mod endpoint;
mod keys;
mod lease;
mod root;
mod snapshot;
mod txn;
mod watch;

pub(super) use root::ROOT;
pub(super) use watch::parse_watch_line;
