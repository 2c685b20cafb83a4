//! Requests and responses for authentication and for managing users, roles and permissions.

use bytes::Bytes;
use quorum_base::codec::{impl_enum_codec, impl_struct_codec, serde_as_bytes};
use xxhash_rust::xxh3::xxh3_64;

/// The name of an etcd user.
pub type UserName = String;

/// The name of a role, which is a set of permissions that can be granted to users.
pub type RoleName = String;

/// The user on whose behalf a request is made (etcd's `AuthInfo`). It goes into the Raft log with the request.
///
/// `Caller::default()` is the anonymous caller, which is sufficient while authentication is disabled.
#[doc(alias = "AuthInfo")]
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Caller {
    /// The user's name, or an empty string for the anonymous caller.
    pub user: UserName,
    /// The value of [`AuthStatus::revision`] when the user logged in, or 0 for the anonymous caller.
    ///
    /// That counter increases whenever users or roles change. If it has increased since the login, the user must log in
    /// again to read or write keys.
    pub revision: u64,
}

/// A request about authentication, users or roles. Every auth request goes through the Raft log, even a read.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum AuthRequest {
    /// Enables authentication, so that clients must log in. Requires a user `root` with the role `root`.
    Enable,
    /// Disables authentication, so that every client may make any request.
    Disable,
    /// Returns the [`AuthStatus`].
    #[default]
    Status,
    /// Logs a user in.
    Authenticate(Credentials),
    /// Creates a user without any roles.
    UserAdd(UserAddRequest),
    /// Lists the roles of a user.
    UserGet(UserName),
    /// Lists the names of all users.
    UserList,
    /// Deletes a user.
    UserDelete(UserName),
    /// Sets a user's password. A user who was created without a password stays without one.
    UserChangePassword(Credentials),
    /// Grants a role to a user.
    UserGrantRole(UserRole),
    /// Revokes a role from a user.
    UserRevokeRole(UserRole),
    /// Creates a role without any permissions.
    RoleAdd(RoleName),
    /// Lists the permissions of a role.
    RoleGet(RoleName),
    /// Lists the names of all roles.
    RoleList,
    /// Deletes a role and revokes it from all users.
    RoleDelete(RoleName),
    /// Grants a permission to a role, replacing any permission that the role has for the same key range.
    RoleGrantPermission(RolePermission),
    /// Revokes a role's permission for exactly the given key range.
    RoleRevokePermission(RolePermission),
}

/// A user name and a hashed password.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Credentials {
    /// The user's name.
    pub name: UserName,
    /// The password's hash, from [`password_digest`].
    pub password: u64,
}

/// A request to create a user (`etcdctl user add`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct UserAddRequest {
    /// The new user's name. Must not be empty.
    pub name: UserName,
    /// The password's hash, from [`password_digest`], or `None` for a user who can't log in with a password
    /// (`--no-password`).
    pub password: Option<u64>,
}

/// A user and a role to grant to, or revoke from, that user.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct UserRole {
    /// The user whose roles change.
    pub user: UserName,
    /// The role to grant or revoke.
    pub role: RoleName,
}

/// A role and a permission to grant to, or revoke from, that role.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RolePermission {
    /// The role whose permissions change.
    pub role: RoleName,
    /// The permission to grant or revoke. Revoking matches on the key range alone and ignores `kind`.
    pub permission: Permission,
}

/// Permission to read or write a key or the keys in `[key, range_end)`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Permission {
    /// The type of access that is allowed (etcd's `permType`).
    pub kind: PermissionType,
    /// The key, or the first key of the range. Must not be empty.
    pub key: Bytes,
    /// The exclusive end of the range. If empty, the permission covers only `key`. If it is a single zero byte, the
    /// range has no upper bound.
    pub range_end: Bytes,
}

/// The type of access that a [`Permission`] allows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum PermissionType {
    /// Permission to read and watch keys.
    #[default]
    Read,
    /// Permission to put and delete keys.
    Write,
    /// Both read and write permission.
    ReadWrite,
}

/// The response to an [`AuthRequest`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum AuthResponse {
    /// Confirmation of a request that returns no data.
    #[default]
    Done,
    /// The response to [`AuthRequest::Status`].
    Status(AuthStatus),
    /// A sorted list of names: all users, all roles, or the roles of one user, depending on the request.
    Names(Vec<String>),
    /// The permissions of a role, sorted by key.
    Permissions(Vec<Permission>),
}

/// The state of authentication, as shown by `etcdctl auth status`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct AuthStatus {
    /// Whether authentication is enabled.
    pub enabled: bool,
    /// The auth revision: a counter, separate from the revision of the keys, that increases with each change to users
    /// or roles.
    pub revision: u64,
}

/// Returns the hash of a password. The Raft log and the store keep this hash instead of the password.
///
/// etcd uses bcrypt, which is slow by design. A simulation has no real secrets, so this is a fast, non-cryptographic
/// hash.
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
