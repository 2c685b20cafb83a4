//! Requests about users, roles and permissions, and the answers.

use bytes::Bytes;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use xxhash_rust::xxh3::xxh3_64;

pub type UserName = String;

pub type RoleName = String;

/// The user in whose name a request is made: etcd's `AuthInfo`, which goes into the log with the
/// request. While authentication is disabled, `Caller::default()` is enough, which stands for
/// nobody.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Caller {
    /// Empty for nobody.
    pub user: UserName,
    /// The revision of users and roles when the user logged in; 0 for nobody.
    pub revision: u64,
}

/// A request about users, roles and permissions. All of them go through the log, reads too.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum AuthRequest {
    /// Enables authentication: from now on everybody has to log in.
    Enable,
    /// Disables authentication: from now on everybody may do everything.
    Disable,
    #[default]
    Status,
    /// Logs a user in.
    Authenticate(Credentials),
    UserAdd(UserAddRequest),
    /// Asks for the roles of a user.
    UserGet(UserName),
    UserList,
    UserDelete(UserName),
    UserChangePassword(Credentials),
    UserGrantRole(UserRole),
    UserRevokeRole(UserRole),
    RoleAdd(RoleName),
    /// Asks for the permissions of a role.
    RoleGet(RoleName),
    RoleList,
    /// Deletes a role, and takes it from all users.
    RoleDelete(RoleName),
    /// Gives a role a permission, or changes the one for the same keys.
    RoleGrantPermission(RolePermission),
    /// Takes the permission for exactly these keys from a role.
    RoleRevokePermission(RolePermission),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Credentials {
    pub name: UserName,
    /// See [`password_digest`].
    pub password: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct UserAddRequest {
    /// At least one character.
    pub name: UserName,
    /// See [`password_digest`]; `None` for a user that cannot log in with a password
    /// (`--no-password`).
    pub password: Option<u64>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct UserRole {
    pub user: UserName,
    pub role: RoleName,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RolePermission {
    pub role: RoleName,
    /// When a permission is revoked, its type does not matter.
    pub permission: Permission,
}

/// What may be done to the keys from `key` to `range_end`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Permission {
    pub kind: PermissionType,
    /// The first key, at least one byte.
    pub key: Bytes,
    /// The end of the range, excluded. Empty for the one key; a single zero byte for all keys from
    /// `key` on.
    pub range_end: Bytes,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum PermissionType {
    #[default]
    Read,
    /// Put and delete keys.
    Write,
    ReadWrite,
}

/// The answer to an [`AuthRequest`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum AuthResponse {
    /// The request was carried out, and has no result.
    #[default]
    Done,
    Status(AuthStatus),
    /// The roles of a user, in order; or all users, or all roles.
    Names(Vec<String>),
    /// The permissions of a role, in the order of their keys.
    Permissions(Vec<Permission>),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct AuthStatus {
    pub enabled: bool,
    /// The revision of users and roles, which rises with each change of them.
    pub revision: u64,
}

/// The form in which the log and the store keep a password. etcd keeps a bcrypt hash; in a
/// simulation there is nothing that would be worth its cost.
pub fn password_digest(password: &str) -> u64 {
    xxh3_64(password.as_bytes())
}

impl_enum_codec! {
    AuthRequest {
        0 => Enable, 1 => Disable, 2 => Status, 3 => Authenticate(it), 4 => UserAdd(it),
        5 => UserGet(it), 6 => UserList, 7 => UserDelete(it), 8 => UserChangePassword(it),
        9 => UserGrantRole(it), 10 => UserRevokeRole(it), 11 => RoleAdd(it), 12 => RoleGet(it),
        13 => RoleList, 14 => RoleDelete(it), 15 => RoleGrantPermission(it),
        16 => RoleRevokePermission(it),
    }
    PermissionType { 0 => Read, 1 => Write, 2 => ReadWrite }
    AuthResponse { 0 => Done, 1 => Status(it), 2 => Names(it), 3 => Permissions(it) }
}

impl_struct_codec! {
    Caller { user, revision }
    Credentials { name, password }
    UserAddRequest { name, password }
    UserRole { user, role }
    RolePermission { role, permission }
    Permission { kind, key, range_end }
    AuthStatus { enabled, revision }
}

serde_as_bytes!(Caller);
