//! `user …`, `role …` and `auth …` of the version 2 API. Its users are separate from those of
//! version 3, and the simulated members have none. Wrong arguments are refused as in etcdctl,
//! everything else with a message that says so.

use super::connect::say;
use crate::command::{Call, Command, CommandFunction, Step};
use crate::flags::Flag;
use crate::output::Stop;

pub(super) const USER: Command = Command::new("user", "Manage users (not simulated)").sub(&[
    refused("add <user>", with_user),
    refused("get <user>", with_user),
    refused("list", without_arguments),
    refused("remove <user>", with_user),
    refused("grant <user>", with_roles).flags(ROLES),
    refused("revoke <user>", with_roles).flags(ROLES),
    refused("passwd <user>", with_user),
]);

const ROLES: &[Flag] = &[Flag::text("roles", "a role (repeatable)")];

pub(super) const ROLE: Command = Command::new("role", "Manage roles (not simulated)").sub(&[
    refused("add <role>", with_role),
    refused("get <role>", with_role),
    refused("list", without_arguments),
    refused("remove <role>", with_role),
    refused("grant <role>", with_permission).flags(PERMISSION),
    refused("revoke <role>", with_permission).flags(PERMISSION),
]);

const PERMISSION: &[Flag] = &[
    Flag::text("path", "a key path, or a prefix followed by *"),
    Flag::off("read", "read-only access"),
    Flag::off("write", "write-only access"),
    Flag::off("readwrite", "read and write access"),
    Flag::off("rw", "read and write access"),
];

pub(super) const AUTH: Command =
    Command::new("auth", "Manage authentication (not simulated)").sub(&[
        refused("enable", without_arguments),
        refused("disable", without_arguments),
    ]);

const fn refused(usage: &'static str, run: CommandFunction) -> Command {
    Command::new(usage, "not simulated").run(run)
}

fn without_arguments(call: &mut Call) -> Result<Step, Stop> {
    match call.args() {
        [] => not_here(call),
        _ => say(call, "No arguments accepted"),
    }
}

fn with_user(call: &mut Call) -> Result<Step, Stop> {
    match call.args() {
        [_] => not_here(call),
        _ => say(call, "Please provide a username"),
    }
}

fn with_roles(call: &mut Call) -> Result<Step, Stop> {
    match call.values.given("roles") {
        true => with_user(call),
        false => say(call, "No roles specified; please use `--roles`"),
    }
}

fn with_role(call: &mut Call) -> Result<Step, Stop> {
    match call.args() {
        [_] => not_here(call),
        _ => say(call, "Please provide a role name"),
    }
}

fn with_permission(call: &mut Call) -> Result<Step, Stop> {
    let path = call.text("path").to_owned();
    if path.is_empty() {
        return say(call, "No path specified; please use `--path`");
    }
    let canonical = super::curl::canonical(&path);
    if canonical != path {
        let message = format!("Not canonical path; please use `--path={canonical}`");
        return say(call, &message);
    }
    let both = call.on("readwrite") || call.on("rw");
    let kinds = [call.on("read"), call.on("write"), both];
    if kinds.iter().filter(|kind| **kind).count() != 1 {
        let message = "Please specify exactly one of --read, --write or --readwrite";
        return say(call, message);
    }
    with_role(call)
}

fn not_here(call: &mut Call) -> Result<Step, Stop> {
    let why = "only v3 authentication is simulated; unset ETCDCTL_API=2";
    say(call, why)
}
