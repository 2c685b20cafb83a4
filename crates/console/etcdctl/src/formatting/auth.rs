//! Prints the responses to `auth`, `user` and `role` commands.

use crate::go;
use crate::output::StopReason;
use crate::printer::{Printer, Subcommand};
use bytes::Bytes;
use quorum_cluster::Header;
use quorum_kv::{AuthStatus, Permission, PermissionType, prefix_end};

impl Printer {
    /// Prints the confirmation of a change to a lease, user or role: `text` in the `simple` output format, and only the
    /// response header in the `json` and `fields` formats.
    pub(crate) fn print_success(&mut self, header: &Header, text: &str) -> Result<(), StopReason> {
        self.print(&format!("{text}\n"), |writer| writer.header(header))
    }

    pub(crate) fn print_auth_status(
        &mut self,
        header: &Header,
        status: &AuthStatus,
    ) -> Result<(), StopReason> {
        self.reject_fields_format()?;
        let (enabled, revision) = (status.enabled, status.revision);
        let text = format!("Authentication Status: {enabled}\nAuthRevision: {revision}\n");
        self.print(&text, |writer| {
            writer.header(header);
            writer.field("enabled", "", enabled);
            writer.field("authRevision", "", revision);
        })
    }

    /// Prints the names returned by `user get`, `user list` or `role list`.
    pub(crate) fn print_names(
        &mut self,
        header: &Header,
        names: &[String],
    ) -> Result<(), StopReason> {
        let lines = || names.iter().map(|name| format!("{name}\n")).collect();
        let (kind, text) = match &self.subcommand {
            Subcommand::UserGet(user) => {
                let roles: String = names.iter().map(|name| format!(" {name}")).collect();
                ("roles", format!("User: {user}\nRoles:{roles}\n"))
            }
            Subcommand::UserList => ("users", lines()),
            _ => ("roles", lines()),
        };
        if !matches!(self.subcommand, Subcommand::RoleList) {
            self.reject_fields_format()?;
        }
        self.print(&text, |writer| {
            writer.header(header);
            writer.field(kind, "", names);
            let quoted = names.iter().map(|name| go::quote(name.as_bytes()));
            let quoted: String = quoted.map(|name| format!(" {name}")).collect();
            writer.push_raw_line(&format!("\"Roles\" :{quoted}"));
        })
    }

    pub(crate) fn print_role(
        &mut self,
        header: &Header,
        role: &str,
        permissions: &[Permission],
    ) -> Result<(), StopReason> {
        let all_keys = [Permission {
            kind: PermissionType::ReadWrite,
            key: Bytes::new(),
            range_end: Bytes::from_static(&[0]),
        }];
        let lists_all_keys = role == "root" && self.release.root_role_lists_all_keys;
        let permissions = if lists_all_keys {
            &all_keys
        } else {
            permissions
        };
        let allowed = |excluded: PermissionType| -> String {
            let all = permissions.iter().filter(|perm| perm.kind != excluded);
            all.map(|perm| format!("\t{}\n", format_key_range(perm)))
                .collect()
        };
        let (read, write) = (PermissionType::Read, PermissionType::Write);
        let (readable, writable) = (allowed(write), allowed(read));
        let text = format!("Role {role}\nKV Read:\n{readable}KV Write:\n{writable}");
        self.print(&text, |writer| {
            writer.header(header);
            writer.list("perm", permissions, |writer, permission| {
                writer.field("permType", "", permission.kind as i64);
                let name = ["READ", "WRITE", "READWRITE"][permission.kind as usize];
                writer.push_raw_line(&format!("\"PermType\" :  {name}"));
                writer.bytes_field("key", "Key", &permission.key);
                writer.bytes_field("range_end", "RangeEnd", &permission.range_end);
            });
        })
    }
}

fn format_key_range(permission: &Permission) -> String {
    let key = String::from_utf8_lossy(&permission.key);
    let end = String::from_utf8_lossy(&permission.range_end);
    let mut text = match &permission.range_end[..] {
        [] => return key.into_owned(),
        [0] => format!("[{key}, <open ended>"),
        _ => format!("[{key}, {end})"),
    };
    if !key.is_empty() && prefix_end(&permission.key) == permission.range_end {
        text.push_str(&format!(" (prefix {key})"));
    }
    text
}
