//! Stubs for the v2 `user`, `role` and `auth` commands. v2 users are separate from v3 users and aren't simulated, so
//! the stubs validate their arguments like etcdctl and then fail with an explanation.

use super::connect::fail_without_prefix;
use crate::command::{Command, CommandFunction, Invocation, NextStep};
use crate::flags::Flag;
use crate::output::StopReason;

pub(super) const USER_COMMAND: Command = Command::new("user", "Manage users (not simulated)")
    .with_subcommands(&[
        stub_command("add <user>", user_arg_stub),
        stub_command("get <user>", user_arg_stub),
        stub_command("list", no_args_stub),
        stub_command("remove <user>", user_arg_stub),
        stub_command("grant <user>", roles_flag_stub).with_flags(ROLES_FLAGS),
        stub_command("revoke <user>", roles_flag_stub).with_flags(ROLES_FLAGS),
        stub_command("passwd <user>", user_arg_stub),
    ]);

const ROLES_FLAGS: &[Flag] = &[Flag::text("roles", "a role (repeatable)")];

pub(super) const ROLE_COMMAND: Command = Command::new("role", "Manage roles (not simulated)")
    .with_subcommands(&[
        stub_command("add <role>", role_arg_stub),
        stub_command("get <role>", role_arg_stub),
        stub_command("list", no_args_stub),
        stub_command("remove <role>", role_arg_stub),
        stub_command("grant <role>", permission_stub).with_flags(PERMISSION_FLAGS),
        stub_command("revoke <role>", permission_stub).with_flags(PERMISSION_FLAGS),
    ]);

const PERMISSION_FLAGS: &[Flag] = &[
    Flag::text("path", "a key path, or a prefix followed by *"),
    Flag::bool_off("read", "read-only access"),
    Flag::bool_off("write", "write-only access"),
    Flag::bool_off("readwrite", "read and write access"),
    Flag::bool_off("rw", "read and write access"),
];

pub(super) const AUTH_COMMAND: Command =
    Command::new("auth", "Manage authentication (not simulated)").with_subcommands(&[
        stub_command("enable", no_args_stub),
        stub_command("disable", no_args_stub),
    ]);

const fn stub_command(usage: &'static str, run: CommandFunction) -> Command {
    Command::new(usage, "not simulated").with_handler(run)
}

fn no_args_stub(call: &mut Invocation) -> Result<NextStep, StopReason> {
    match call.args() {
        [] => fail_not_simulated(call),
        _ => fail_without_prefix(call, "No arguments accepted"),
    }
}

fn user_arg_stub(call: &mut Invocation) -> Result<NextStep, StopReason> {
    match call.args() {
        [_] => fail_not_simulated(call),
        _ => fail_without_prefix(call, "Please provide a username"),
    }
}

fn roles_flag_stub(call: &mut Invocation) -> Result<NextStep, StopReason> {
    if call.parsed.has_flag("roles") {
        user_arg_stub(call)
    } else {
        fail_without_prefix(call, "No roles specified; please use `--roles`")
    }
}

fn role_arg_stub(call: &mut Invocation) -> Result<NextStep, StopReason> {
    match call.args() {
        [_] => fail_not_simulated(call),
        _ => fail_without_prefix(call, "Please provide a role name"),
    }
}

fn permission_stub(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let path = call.flag_text("path").to_owned();
    if path.is_empty() {
        return fail_without_prefix(call, "No path specified; please use `--path`");
    }
    let canonical = super::curl::canonical_path(&path);
    if canonical != path {
        let message = format!("Not canonical path; please use `--path={canonical}`");
        return fail_without_prefix(call, &message);
    }
    let both = call.flag_bool("readwrite") || call.flag_bool("rw");
    let kinds = [call.flag_bool("read"), call.flag_bool("write"), both];
    if kinds.iter().filter(|kind| **kind).count() != 1 {
        let message = "Please specify exactly one of --read, --write or --readwrite";
        return fail_without_prefix(call, message);
    }
    role_arg_stub(call)
}

fn fail_not_simulated(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let message = "only v3 authentication is simulated; unset ETCDCTL_API=2";
    fail_without_prefix(call, message)
}
