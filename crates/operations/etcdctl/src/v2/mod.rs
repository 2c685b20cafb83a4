//! etcdctl for the version 2 API (`ETCDCTL_API=2`). It is written with urfave/cli 1.22: global
//! flags come before the command, the flags of a command anywhere after it.

mod commands;
mod connect;
mod curl;
mod events;
mod members;
mod print;
mod urfave;
mod users;

pub(super) use commands::ROOT;
pub(super) use urfave::execute;
