//! Stubs for the v2 `user`, `role` and `auth` commands. v2 users are separate from v3 users and aren't simulated, so
//! the stubs validate their arguments like etcdctl and then fail with an explanation.

use super::connect::fail_with;
use crate::command::{Call, Command, CommandFunction, NextStep};
use crate::flags::Flag;
use crate::output::Stop;

pub(super) const USER: Command =
    Command::new("user", "Manage users (not simulated)").subcommands(&[
        stub_command("add <user>", require_user),
        stub_command("get <user>", require_user),
        stub_command("list", require_no_args),
        stub_command("remove <user>", require_user),
        stub_command("grant <user>", require_roles_flag).flags(ROLES_FLAGS),
        stub_command("revoke <user>", require_roles_flag).flags(ROLES_FLAGS),
        stub_command("passwd <user>", require_user),
    ]);

const ROLES_FLAGS: &[Flag] = &[Flag::text("roles", "a role (repeatable)")];

pub(super) const ROLE: Command =
    Command::new("role", "Manage roles (not simulated)").subcommands(&[
        stub_command("add <role>", require_role),
        stub_command("get <role>", require_role),
        stub_command("list", require_no_args),
        stub_command("remove <role>", require_role),
        stub_command("grant <role>", require_permission).flags(PERMISSION_FLAGS),
        stub_command("revoke <role>", require_permission).flags(PERMISSION_FLAGS),
    ]);

const PERMISSION_FLAGS: &[Flag] = &[
    Flag::text("path", "a key path, or a prefix followed by *"),
    Flag::bool_off("read", "read-only access"),
    Flag::bool_off("write", "write-only access"),
    Flag::bool_off("readwrite", "read and write access"),
    Flag::bool_off("rw", "read and write access"),
];

pub(super) const AUTH: Command = Command::new("auth", "Manage authentication (not simulated)")
    .subcommands(&[
        stub_command("enable", require_no_args),
        stub_command("disable", require_no_args),
    ]);

const fn stub_command(usage: &'static str, run: CommandFunction) -> Command {
    Command::new(usage, "not simulated").run(run)
}

fn require_no_args(call: &mut Call) -> Result<NextStep, Stop> {
    match call.args() {
        [] => fail_not_simulated(call),
        _ => fail_with(call, "No arguments accepted"),
    }
}

fn require_user(call: &mut Call) -> Result<NextStep, Stop> {
    match call.args() {
        [_] => fail_not_simulated(call),
        _ => fail_with(call, "Please provide a username"),
    }
}

fn require_roles_flag(call: &mut Call) -> Result<NextStep, Stop> {
    if call.parsed.has_flag("roles") {
        require_user(call)
    } else {
        fail_with(call, "No roles specified; please use `--roles`")
    }
}

fn require_role(call: &mut Call) -> Result<NextStep, Stop> {
    match call.args() {
        [_] => fail_not_simulated(call),
        _ => fail_with(call, "Please provide a role name"),
    }
}

fn require_permission(call: &mut Call) -> Result<NextStep, Stop> {
    let path = call.flag_text("path").to_owned();
    if path.is_empty() {
        return fail_with(call, "No path specified; please use `--path`");
    }
    let canonical = super::curl::canonical_path(&path);
    if canonical != path {
        let message = format!("Not canonical path; please use `--path={canonical}`");
        return fail_with(call, &message);
    }
    let both = call.flag_on("readwrite") || call.flag_on("rw");
    let kinds = [call.flag_on("read"), call.flag_on("write"), both];
    if kinds.iter().filter(|kind| **kind).count() != 1 {
        let message = "Please specify exactly one of --read, --write or --readwrite";
        return fail_with(call, message);
    }
    require_role(call)
}

fn fail_not_simulated(call: &mut Call) -> Result<NextStep, Stop> {
    let why = "only v3 authentication is simulated; unset ETCDCTL_API=2";
    fail_with(call, why)
}
