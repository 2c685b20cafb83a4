//! etcdctl for the v2 API (`ETCDCTL_API=2`). The real etcdctl parses v2 commands with the Go library urfave/cli 1.22,
//! so global flags come before the subcommand, and the subcommand's flags anywhere after it.

mod auth_stubs;
mod commands;
mod connect;
mod curl;
mod events;
mod members;
mod print;
mod urfave;

pub(super) use commands::ROOT;
pub(super) use urfave::execute;
