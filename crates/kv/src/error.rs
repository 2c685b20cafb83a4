//! Why a request is refused, in etcd's words.

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Why a request is refused, in etcd's words (`rpctypes/error.go`). A refused request has changed
/// nothing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Error, Serialize, Deserialize)]
pub enum KvError {
    #[error("etcdserver: key is not provided")]
    EmptyKey,
    /// A put is to keep the value or the lease of a key that does not exist.
    #[error("etcdserver: key not found")]
    KeyNotFound,
    /// A put has a value, although it is to keep the old one.
    #[error("etcdserver: value is provided")]
    ValueProvided,
    /// A put has a lease, although it is to keep the old one.
    #[error("etcdserver: lease is provided")]
    LeaseProvided,
    /// A transaction has more operations than [`MAX_TXN_OPS`](super::MAX_TXN_OPS).
    #[error("etcdserver: too many operations in txn request")]
    TooManyOps,
    /// A transaction would write a key twice.
    #[error("etcdserver: duplicate key given in txn request")]
    DuplicateKey,
    /// The revision is below the compacted one.
    #[error("etcdserver: mvcc: required revision has been compacted")]
    Compacted,
    /// The revision does not exist yet.
    #[error("etcdserver: mvcc: required revision is a future revision")]
    FutureRev,
    /// The member has no space left.
    #[error("etcdserver: mvcc: database space exceeded")]
    NoSpace,
    /// The lease does not exist, or not any more.
    #[error("etcdserver: requested lease not found")]
    LeaseNotFound,
    #[error("etcdserver: lease already exists")]
    LeaseExists,
    /// The time to live is above [`MAX_LEASE_TTL`](super::MAX_LEASE_TTL).
    #[error("etcdserver: too large lease TTL")]
    LeaseTtlTooLarge,
    /// The request is larger than [`MAX_REQUEST_BYTES`](super::MAX_REQUEST_BYTES).
    #[error("etcdserver: request is too large")]
    TooLarge,
    /// Authentication needs a user `root`.
    #[error("etcdserver: root user does not exist")]
    RootUserNotExist,
    /// Authentication needs a user `root` with the role `root`.
    #[error("etcdserver: root user does not have root role")]
    RootRoleNotExist,
    #[error("etcdserver: user name already exists")]
    UserAlreadyExists,
    /// The request has no caller, or names no user.
    #[error("etcdserver: user name is empty")]
    UserEmpty,
    #[error("etcdserver: user name not found")]
    UserNotFound,
    #[error("etcdserver: role name already exists")]
    RoleAlreadyExists,
    #[error("etcdserver: role name not found")]
    RoleNotFound,
    #[error("etcdserver: role name is empty")]
    RoleEmpty,
    /// The user does not exist, or the password is wrong.
    #[error("etcdserver: authentication failed, invalid user ID or password")]
    AuthFailed,
    /// The user has no password to log in with, or a password was given for such a user.
    #[error(
        "rpc error: code = Unknown desc = auth: authentication failed, password was given for no password user"
    )]
    NoPasswordUser,
    /// A permission is to be granted, but none is given.
    #[error("etcdserver: permission not given")]
    PermissionNotGiven,
    #[error("etcdserver: permission denied")]
    PermissionDenied,
    /// The user does not have the role that is to be revoked.
    #[error("etcdserver: role is not granted to the user")]
    RoleNotGranted,
    /// The role does not have the permission that is to be revoked.
    #[error("etcdserver: permission is not granted to the role")]
    PermissionNotGranted,
    /// Nobody can log in while authentication is disabled.
    #[error("etcdserver: authentication is not enabled")]
    AuthNotEnabled,
    /// The token is not valid, or not any more.
    #[error("etcdserver: invalid auth token")]
    InvalidAuthToken,
    /// The change would lock everybody out, or a permission has an invalid range.
    #[error("etcdserver: invalid auth management")]
    InvalidAuthMgmt,
    /// Users or roles have changed since the user logged in.
    #[error("etcdserver: revision of auth store is old")]
    AuthOldRevision,
    /// The data of a member differ from those of the others.
    #[error("etcdserver: corrupt cluster")]
    Corrupt,
}

/// Refuses a request unless a condition is fulfilled.
pub(crate) fn require(condition: bool, error: KvError) -> Result<(), KvError> {
    if condition { Ok(()) } else { Err(error) }
}
