//! etcdctl for the v3 API: the command definitions, and handlers that build a [`Program`](quorum_cluster::Program).
//!
//! Client-side validation matches etcdctl in its order, messages and exit codes.

mod auth;
mod cluster;
mod compare;
mod connect;
mod downgrade;
mod endpoint;
mod keys;
mod lease;
mod root;
mod snapshot;
mod txn;
mod watch;

pub(super) use root::ROOT;
pub(super) use watch::parse_watch_line;
