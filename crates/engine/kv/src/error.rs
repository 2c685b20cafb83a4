//! The errors with which the store rejects a request.

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// The reason for rejecting a request. The messages are etcd's (`rpctypes/error.go`).
///
/// A rejected request leaves the store unchanged.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Error, Serialize, Deserialize)]
pub enum KvError {
    /// The request has an empty key.
    #[error("etcdserver: key is not provided")]
    EmptyKey,
    /// A put sets `ignore_value` or `ignore_lease`, but the key does not exist.
    #[error("etcdserver: key not found")]
    KeyNotFound,
    /// A put sets `ignore_value` but also provides a value.
    #[error("etcdserver: value is provided")]
    ValueProvided,
    /// A put sets `ignore_lease` but also provides a lease.
    #[error("etcdserver: lease is provided")]
    LeaseProvided,
    /// A transaction has more operations than [`MAX_TXN_OPS`](super::MAX_TXN_OPS).
    #[error("etcdserver: too many operations in txn request")]
    TooManyOps,
    /// A transaction's `success` or `failure` list puts the same key twice, or both puts and deletes it.
    #[error("etcdserver: duplicate key given in txn request")]
    DuplicateKey,
    /// The requested revision has been discarded by a compaction.
    #[error("etcdserver: mvcc: required revision has been compacted")]
    Compacted,
    /// The requested revision is greater than the store's current revision.
    #[error("etcdserver: mvcc: required revision is a future revision")]
    FutureRev,
    /// The request needs space, but a member's database has exceeded its quota (the `NOSPACE` alarm).
    #[error("etcdserver: mvcc: database space exceeded")]
    NoSpace,
    /// The lease was never granted, has expired or has been revoked.
    #[error("etcdserver: requested lease not found")]
    LeaseNotFound,
    /// A lease with the requested ID already exists.
    #[error("etcdserver: lease already exists")]
    LeaseExists,
    /// The requested lease TTL exceeds [`MAX_LEASE_TTL`](super::MAX_LEASE_TTL).
    #[error("etcdserver: too large lease TTL")]
    LeaseTtlTooLarge,
    /// The request is larger than [`MAX_REQUEST_BYTES`](super::MAX_REQUEST_BYTES), or it uses etcd's v2 API and its key
    /// path has too many components.
    #[error("etcdserver: request is too large")]
    TooLarge,
    /// Authentication can't be enabled because there is no user named `root`.
    #[error("etcdserver: root user does not exist")]
    RootUserNotExist,
    /// Authentication can't be enabled because the user `root` does not have the role `root`.
    #[error("etcdserver: root user does not have root role")]
    RootRoleNotExist,
    /// The user to be added already exists.
    #[error("etcdserver: user name already exists")]
    UserAlreadyExists,
    /// The request is anonymous although authentication is enabled, or the user to be added has an empty name.
    #[error("etcdserver: user name is empty")]
    UserEmpty,
    /// No user has the given name.
    #[error("etcdserver: user name not found")]
    UserNotFound,
    /// The role to be added already exists.
    #[error("etcdserver: role name already exists")]
    RoleAlreadyExists,
    /// No role has the given name.
    #[error("etcdserver: role name not found")]
    RoleNotFound,
    /// The role to be added has an empty name.
    #[error("etcdserver: role name is empty")]
    RoleEmpty,
    /// A login failed because the user does not exist or the password is wrong.
    #[error("etcdserver: authentication failed, invalid user ID or password")]
    AuthFailed,
    /// A login gave a password for a user who was created without a password (`--no-password`).
    #[error(
        "rpc error: code = Unknown desc = auth: authentication failed, password was given for no password user"
    )]
    NoPasswordUser,
    /// A request to grant a permission to a role omits the permission. The store never returns this etcd error, because
    /// [`RolePermission`](super::RolePermission) always includes a permission.
    #[error("etcdserver: permission not given")]
    PermissionNotGiven,
    /// The caller's roles do not allow the request.
    #[error("etcdserver: permission denied")]
    PermissionDenied,
    /// The role to be revoked from a user is not granted to that user.
    #[error("etcdserver: role is not granted to the user")]
    RoleNotGranted,
    /// The permission to be revoked from a role is not granted to that role.
    #[error("etcdserver: permission is not granted to the role")]
    PermissionNotGranted,
    /// A login was attempted while authentication is disabled.
    #[error("etcdserver: authentication is not enabled")]
    AuthNotEnabled,
    /// The token that the client received when it logged in is unknown or no longer valid.
    #[error("etcdserver: invalid auth token")]
    InvalidAuthToken,
    /// A change to users or roles is not allowed, for one of two reasons:
    ///
    /// - It grants a permission on an invalid key range.
    /// - Authentication is enabled and the change would lock out the administrator: it deletes the user `root`, deletes
    ///   the role `root`, or revokes that role from that user.
    #[error("etcdserver: invalid auth management")]
    InvalidAuthMgmt,
    /// Users or roles have changed since the caller logged in, so the caller must log in again.
    #[error("etcdserver: revision of auth store is old")]
    AuthOldRevision,
    /// The `CORRUPT` alarm is active: one member's data differs from that of the other members.
    #[error("etcdserver: corrupt cluster")]
    Corrupt,
}

/// Returns `Err(error)` unless `condition` is true.
pub(crate) fn require(condition: bool, error: KvError) -> Result<(), KvError> {
    if condition { Ok(()) } else { Err(error) }
}
