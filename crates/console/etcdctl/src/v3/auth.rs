//! The v3 `auth`, `user` and `role` commands.

use super::connect::{
    connect, exact_args, key_range, prompt_password, run_with_timeout, wrap_store_request,
};
use crate::command::{Command, Invocation, NextStep};
use crate::flags::Flag;
use crate::output::{StopReason, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand};
use quorum_kv::{
    AuthRequest, Credentials, Permission, PermissionType, Request, RolePermission, UserAddRequest,
    UserRole, password_digest,
};

pub(crate) const AUTH_COMMAND: Command =
    Command::new("auth <enable or disable>", "Manage authentication").with_subcommands(&[
        Command::new("enable", "Enable authentication").with_handler(|call| {
            exact_args::<0>(call, "auth enable command does not accept any arguments")?;
            let subcommand = Subcommand::FixedMessage("Authentication Enabled".into());
            run_with_timeout(call, ClientSubcommand::AuthEnable, subcommand)
        }),
        Command::new("disable", "Disable authentication").with_handler(|call| {
            exact_args::<0>(call, "auth disable command does not accept any arguments")?;
            let subcommand = Subcommand::FixedMessage("Authentication Disabled".into());
            let job = wrap_store_request(Request::Auth(AuthRequest::Disable));
            run_with_timeout(call, job, subcommand)
        }),
        Command::new("status", "Print the authentication status").with_handler(|call| {
            exact_args::<0>(call, "auth status command does not accept any arguments")?;
            let job = wrap_store_request(Request::Auth(AuthRequest::Status));
            run_with_timeout(call, job, Subcommand::Stateless)
        }),
    ]);

const INTERACTIVE_FLAG: Flag = Flag::bool_on(
    "interactive",
    "prompt for the password; if false, read it from stdin",
);

pub(crate) const USER_COMMAND: Command = Command::new("user <subcommand>", "Manage users")
    .with_subcommands(&[
        Command::new("add <user name or user:password> [options]", "Add a user")
            .with_handler(add_user)
            .with_flags(&[
                INTERACTIVE_FLAG,
                Flag::text("new-user-password", "the password"),
                Flag::bool_off("no-password", "create the user without a password"),
            ]),
        Command::new("delete <user name>", "Delete a user").with_handler(|call| {
            let error = "user delete command requires user name as its argument";
            let [name] = exact_args(call, error)?;
            let text = format!("User {name} deleted");
            send_auth_change(call, AuthRequest::UserDelete(name), text)
        }),
        Command::new("get <user name> [options]", "Print a user's roles")
            .with_handler(get_user)
            .with_flags(&[Flag::bool_off("detail", "show the roles' permissions")]),
        Command::new("list", "List all users").with_handler(|call| {
            exact_args::<0>(call, "user list command requires no arguments")?;
            send_auth_request(call, AuthRequest::UserList, Subcommand::UserList)
        }),
        Command::new("passwd <user name> [options]", "Change a user's password")
            .with_handler(change_password)
            .with_flags(&[INTERACTIVE_FLAG]),
        Command::new(
            "grant-role <user name> <role name>",
            "Grant a role to a user",
        )
        .with_handler(|call| {
            let error = "user grant command requires user name and role name as its argument";
            let [user, role] = exact_args(call, error)?;
            let text = format!("Role {role} is granted to user {user}");
            let grant = AuthRequest::UserGrantRole(UserRole { user, role });
            send_auth_change(call, grant, text)
        }),
        Command::new(
            "revoke-role <user name> <role name>",
            "Revoke a role from a user",
        )
        .with_handler(|call| {
            let error = "user revoke-role requires user name and role name as its argument";
            let [user, role] = exact_args(call, error)?;
            let text = format!("Role {role} is revoked from user {user}");
            let revoke = AuthRequest::UserRevokeRole(UserRole { user, role });
            send_auth_change(call, revoke, text)
        }),
    ]);

fn add_user(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [arg] = exact_args(call, "user add command requires user name as its argument")?;
    let given = call.flag_text("new-user-password").to_owned();
    let (name, password) = if call.flag_bool("no-password") {
        (arg, None)
    } else if !given.is_empty() {
        (arg, Some(given))
    } else if let Some((name, password)) = arg.split_once(':') {
        if name.is_empty() {
            return fail(exit::BAD_ARGS, "empty user name is not allowed");
        }
        (name.to_owned(), Some(password.to_owned()))
    } else {
        let password = read_new_password(call, &arg)?;
        (arg, Some(password))
    };
    let password = password.map(|password| password_digest(&password));
    let text = format!("User {name} created");
    let add = AuthRequest::UserAdd(UserAddRequest { name, password });
    send_auth_change(call, add, text)
}

fn get_user(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [name] = exact_args(call, "user get command requires user name as its argument")?;
    if !call.flag_bool("detail") {
        let subcommand = Subcommand::UserGet(name.clone());
        return send_auth_request(call, AuthRequest::UserGet(name), subcommand);
    }
    let subcommand = Subcommand::UserDetail {
        name: name.clone(),
        pending_roles: Vec::new(),
    };
    connect(call)?.into_run_step(0, ClientSubcommand::UserDetail(name), subcommand)
}

fn change_password(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let error = "user passwd command requires user name as its argument";
    let [name] = exact_args(call, error)?;
    let password = password_digest(&read_new_password(call, &name)?);
    let change = AuthRequest::UserChangePassword(Credentials { name, password });
    send_auth_change(call, change, "Password updated".into())
}

const RANGE_FLAGS: &[Flag] = &[
    Flag::bool_off("prefix", "all keys with this prefix"),
    Flag::bool_off("from-key", "all keys from this key onwards"),
];

pub(crate) const ROLE: Command = Command::new("role <subcommand>", "Manage roles")
    .with_subcommands(&[
        Command::new("add <role name>", "Add a role").with_handler(|call| {
            let [role] = exact_args(call, "role add command requires role name as its argument")?;
            let text = format!("Role {role} created");
            send_auth_change(call, AuthRequest::RoleAdd(role), text)
        }),
        Command::new("delete <role name>", "Delete a role").with_handler(|call| {
            let error = "role delete command requires role name as its argument";
            let [role] = exact_args(call, error)?;
            let text = format!("Role {role} deleted");
            send_auth_change(call, AuthRequest::RoleDelete(role), text)
        }),
        Command::new("get <role name>", "Print a role's permissions").with_handler(|call| {
            let [role] = exact_args(call, "role get command requires role name as its argument")?;
            let subcommand = Subcommand::RoleGet(role.clone());
            send_auth_request(call, AuthRequest::RoleGet(role), subcommand)
        }),
        Command::new("list", "List all roles").with_handler(|call| {
            exact_args::<0>(call, "role list command requires no arguments")?;
            send_auth_request(call, AuthRequest::RoleList, Subcommand::RoleList)
        }),
        Command::new(
            "grant-permission [options] <role name> <read, write or readwrite> <key> [endkey]",
            "Grant a permission to a role",
        )
        .with_handler(grant_permission)
        .with_flags(RANGE_FLAGS),
        Command::new(
            "revoke-permission <role name> <key> [endkey]",
            "Revoke a permission from a role",
        )
        .with_handler(revoke_permission)
        .with_flags(RANGE_FLAGS),
    ]);

fn grant_permission(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [role, kind, keys @ ..] = call.args() else {
        return fail(exit::BAD_ARGS, ERR_GRANT_ARGS);
    };
    if keys.is_empty() {
        return fail(exit::BAD_ARGS, ERR_GRANT_ARGS);
    }
    let kind = match kind.to_ascii_lowercase().as_str() {
        "read" => PermissionType::Read,
        "write" => PermissionType::Write,
        "readwrite" => PermissionType::ReadWrite,
        _ => return fail(exit::BAD_ARGS, format!("invalid permission type: {kind}")),
    };
    let permission = permission_from_args(call, kind, keys)?;
    let role = role.clone();
    let text = format!("Role {role} updated");
    let grant = AuthRequest::RoleGrantPermission(RolePermission { role, permission });
    send_auth_change(call, grant, text)
}

const ERR_GRANT_ARGS: &str =
    "role grant command requires role name, permission type, and key [endkey] as its argument";

fn revoke_permission(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [role, keys @ ..] = call.args() else {
        return fail(exit::BAD_ARGS, ERR_REVOKE_ARGS);
    };
    let Some(key) = keys.first() else {
        return fail(exit::BAD_ARGS, ERR_REVOKE_ARGS);
    };
    let permission = permission_from_args(call, PermissionType::Read, keys)?;
    let end = String::from_utf8_lossy(&permission.range_end);
    let target = match &permission.range_end[..] {
        [] => format!("key {key}"),
        [0] => format!("range [{key}, <open ended>"),
        _ => format!("range [{key}, {end})"),
    };
    let text = format!("Permission of {target} is revoked from role {role}");
    let role = role.clone();
    let revoke = AuthRequest::RoleRevokePermission(RolePermission { role, permission });
    send_auth_change(call, revoke, text)
}

const ERR_REVOKE_ARGS: &str =
    "role revoke-permission command requires role name and key [endkey] as its argument";

/// Builds a permission from the `<key> [endkey]` arguments and the `--prefix` and `--from-key` flags.
fn permission_from_args(
    call: &Invocation,
    kind: PermissionType,
    keys: &[String],
) -> Result<Permission, StopReason> {
    let (key, end) = (&keys[0][..], keys.get(1));
    let (prefix, from_key) = (call.flag_bool("prefix"), call.flag_bool("from-key"));
    let (key, range_end) = match end {
        _ if prefix && from_key && (key.is_empty() || end.is_none()) => {
            let message = "--from-key and --prefix flags are mutually exclusive";
            return fail(exit::BAD_ARGS, message);
        }
        // An empty key stands for the smallest possible key.
        _ if key.is_empty() && !prefix && !from_key => key_range(call, "\0", None),
        Some(_) if !key.is_empty() && (prefix || from_key) => {
            let flag = if prefix { "prefix" } else { "from-key" };
            let message = format!("unexpected endkey argument with --{flag} flag");
            return fail(exit::BAD_ARGS, message);
        }
        end => key_range(call, key, end),
    };
    Ok(Permission {
        kind,
        key,
        range_end,
    })
}

/// Prompts twice for a new password. With `--interactive=false`, reads it once from standard input instead.
fn read_new_password(call: &mut Invocation, name: &str) -> Result<String, StopReason> {
    if !call.flag_bool("interactive") {
        let line = call.stdin.read_line()?.unwrap_or_default();
        let password = line.split_whitespace().next().unwrap_or_default();
        return Ok(password.to_owned());
    }
    let first = prompt_password(call, &format!("Password of {name}: "))?;
    if first.is_empty() {
        return fail(exit::BAD_ARGS, "empty password");
    }
    let prompt = format!("Type password of {name} again for confirmation: ");
    if first == prompt_password(call, &prompt)? {
        Ok(first)
    } else {
        fail(exit::BAD_ARGS, "given passwords are different")
    }
}

/// Sends a request that changes a user or role, and prints `message` on success.
fn send_auth_change(
    call: &mut Invocation,
    request: AuthRequest,
    message: String,
) -> Result<NextStep, StopReason> {
    send_auth_request(call, request, Subcommand::AuthChange(message))
}

/// Sends a user or role request without a timeout.
fn send_auth_request(
    call: &mut Invocation,
    request: AuthRequest,
    subcommand: Subcommand,
) -> Result<NextStep, StopReason> {
    let job = ClientSubcommand::Patient(cluster::Call::Store(Request::Auth(request)));
    connect(call)?.into_run_step(0, job, subcommand)
}
