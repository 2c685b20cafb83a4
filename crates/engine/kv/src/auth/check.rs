//! Authorization: checks a caller's permissions for each type of request.

use super::request::{AuthRequest, Caller, PermissionType};
use super::users::{Auth, User};
use crate::error::{KvError, require};
use crate::lease::LeaseId;
use crate::range::KeyRange;
use crate::request::{DeleteRangeRequest, PutRequest, Request, RequestOp, TxnRequest};
use bytes::Bytes;

impl Auth {
    /// Checks that `caller` is authorized to make `request`.
    ///
    /// `lease_keys` returns the keys attached to a lease. Revoking a lease, or attaching another key to it, requires
    /// write permission on all those keys.
    ///
    /// # Errors
    /// Returns an error such as [`KvError::PermissionDenied`] if the caller is not authorized.
    pub(crate) fn check_request(
        &self,
        caller: &Caller,
        request: &Request,
        lease_keys: &dyn Fn(LeaseId) -> Vec<Bytes>,
    ) -> Result<(), KvError> {
        if !self.status().enabled {
            return Ok(());
        }
        match request {
            Request::Range(range) => {
                self.check_read(caller, &KeyRange::new(&range.key, &range.range_end))
            }
            Request::Put(put) => self.check_put(caller, put, lease_keys),
            Request::DeleteRange(delete) => self.check_delete(caller, delete),
            Request::Txn(txn) => self.check_txn(caller, txn),
            Request::LeaseRevoke(lease) => self.check_lease_keys(caller, &lease_keys(*lease)),
            Request::Auth(request) => self.check_auth_request(caller, request),
            Request::Compaction(_)
            | Request::LeaseGrant(_)
            | Request::Alarm(_)
            | Request::V2(_) => Ok(()),
        }
    }

    /// Checks that `caller` has the `root` role, which allows everything. Always succeeds while authentication is
    /// disabled.
    ///
    /// # Errors
    /// Returns an error if the caller is anonymous, does not exist or lacks the `root` role.
    pub fn check_admin(&self, caller: &Caller) -> Result<(), KvError> {
        if !self.status().enabled {
            return Ok(());
        }
        require(!caller.user.is_empty(), KvError::UserEmpty)?;
        let user = self.user(&caller.user).ok_or(KvError::UserNotFound)?;
        require(user.is_root(), KvError::PermissionDenied)
    }

    pub(crate) fn check_read(&self, caller: &Caller, range: &KeyRange) -> Result<(), KvError> {
        self.check_range_permission(caller, range, PermissionType::Read)
    }

    fn check_put(
        &self,
        caller: &Caller,
        put: &PutRequest,
        lease_keys: &dyn Fn(LeaseId) -> Vec<Bytes>,
    ) -> Result<(), KvError> {
        self.check_range_permission(caller, &single_key_range(&put.key), PermissionType::Write)?;
        if put.lease.is_some() {
            self.check_lease_keys(caller, &lease_keys(put.lease))?;
        }
        if put.prev_kv {
            self.check_read(caller, &single_key_range(&put.key))?;
        }
        Ok(())
    }

    fn check_delete(&self, caller: &Caller, delete: &DeleteRangeRequest) -> Result<(), KvError> {
        let range = KeyRange::new(&delete.key, &delete.range_end);
        self.check_range_permission(caller, &range, PermissionType::Write)?;
        if delete.prev_kv {
            self.check_read(caller, &range)?;
        }
        Ok(())
    }

    fn check_lease_keys(&self, caller: &Caller, keys: &[Bytes]) -> Result<(), KvError> {
        if self.check_admin(caller).is_ok() {
            return Ok(());
        }
        keys.iter().try_for_each(|key| {
            self.check_range_permission(caller, &single_key_range(key), PermissionType::Write)
        })
    }

    fn check_txn(&self, caller: &Caller, txn: &TxnRequest) -> Result<(), KvError> {
        for compare in &txn.compare {
            self.check_read(caller, &KeyRange::new(&compare.key, &compare.range_end))?;
        }
        for op in txn.success.iter().chain(&txn.failure) {
            match op {
                RequestOp::Range(range) => {
                    self.check_read(caller, &KeyRange::new(&range.key, &range.range_end))?;
                }
                RequestOp::Put(put) => {
                    self.check_range_permission(
                        caller,
                        &single_key_range(&put.key),
                        PermissionType::Write,
                    )?;
                }
                RequestOp::DeleteRange(delete) => self.check_delete(caller, delete)?,
                RequestOp::Txn(txn) => self.check_txn(caller, txn)?,
            }
        }
        Ok(())
    }

    /// Checks that `caller` may make an auth request. Any user may log in and look up their own user and roles;
    /// everything else requires the `root` role.
    fn check_auth_request(&self, caller: &Caller, request: &AuthRequest) -> Result<(), KvError> {
        let is_about_caller = match request {
            AuthRequest::Authenticate(_) => true,
            AuthRequest::UserGet(name) => *name == caller.user,
            AuthRequest::RoleGet(role) => {
                let user = self.user(&caller.user);
                user.is_some_and(|user| user.has_role(role))
            }
            _ => false,
        };
        if is_about_caller {
            return Ok(());
        }
        self.check_admin(caller)
    }

    fn check_range_permission(
        &self,
        caller: &Caller,
        range: &KeyRange,
        required: PermissionType,
    ) -> Result<(), KvError> {
        let status = self.status();
        if !status.enabled {
            return Ok(());
        }
        require(caller.revision > 0, KvError::UserEmpty)?;
        require(caller.revision >= status.revision, KvError::AuthOldRevision)?;
        let user = self.user(&caller.user).ok_or(KvError::PermissionDenied)?;
        let permitted = user.is_root() || self.is_range_permitted(user, range, required);
        require(permitted, KvError::PermissionDenied)
    }

    /// Returns whether the combined permissions of the user's roles grant the `required` access to all of `range`.
    fn is_range_permitted(&self, user: &User, range: &KeyRange, required: PermissionType) -> bool {
        let mut permitted = Vec::new();
        for role in user.roles.iter().filter_map(|name| self.role(name)) {
            for granted in &role.permissions {
                if granted.kind == required || granted.kind == PermissionType::ReadWrite {
                    permitted.push(KeyRange::new(&granted.key, &granted.range_end));
                }
            }
        }
        let mut covered_until = range.key.clone();
        while let Some(next) = permitted
            .iter()
            .find(|granted| granted.contains(&covered_until))
        {
            if next.is_open() || range.is_point() {
                return true;
            }
            covered_until = if next.is_point() {
                [&covered_until[..], &[0]].concat().into()
            } else {
                next.range_end.clone()
            };
            if !range.is_open() && covered_until >= range.range_end {
                return true;
            }
        }
        false
    }
}

fn single_key_range(key: &Bytes) -> KeyRange {
    KeyRange::new(key, &Bytes::new())
}
