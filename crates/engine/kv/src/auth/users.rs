//! The users and roles, and the auth requests that read or change them.

use super::request::{
    AuthRequest, AuthResponse, AuthStatus, Caller, Credentials, Permission, RoleName,
    RolePermission, UserAddRequest, UserName, UserRole,
};
use crate::error::{KvError, require};
use bytes::Bytes;
use quorum_base::codec::impl_struct_codec;

/// The name of both the administrator and the role that allows everything. A user with this name must exist before
/// authentication can be enabled.
const ROOT: &str = "root";

/// The authentication state of the store: all users and roles, and whether authentication is enabled.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Auth {
    status: AuthStatus,
    /// All users, sorted by name.
    users: Vec<User>,
    /// All roles, sorted by name.
    roles: Vec<Role>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct User {
    name: UserName,
    /// The hash of the user's password, or `None` if the user can't log in with a password.
    password_hash: Option<u64>,
    /// The names of the roles granted to the user, sorted.
    pub roles: Vec<RoleName>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Role {
    name: RoleName,
    /// The role's permissions, sorted by key.
    pub permissions: Vec<Permission>,
}

impl_struct_codec! {
    Auth { status, users, roles }
    User { name, password_hash, roles }
    Role { name, permissions }
}

impl Default for Auth {
    fn default() -> Self {
        let (enabled, revision) = (false, 1);
        Auth {
            status: AuthStatus { enabled, revision },
            users: Vec::new(),
            roles: Vec::new(),
        }
    }
}

impl User {
    /// Returns whether the user has the `root` role, which allows everything.
    pub(crate) fn is_root(&self) -> bool {
        self.has_role(ROOT)
    }

    pub(crate) fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|granted| granted == role)
    }
}

impl Auth {
    /// Returns whether authentication is enabled, and the counter of changes to users and roles.
    pub fn status(&self) -> AuthStatus {
        self.status
    }

    /// Returns the number of records that a real etcd's database would hold for this state: one for each user and role,
    /// one for [`AuthStatus::revision`], and one more if authentication is enabled.
    pub(crate) fn db_record_count(&self) -> u64 {
        let count = self.users.len() + self.roles.len();
        count as u64 + 1 + u64::from(self.status.enabled)
    }

    /// Verifies a user's password for a login, and returns the [`Caller`] to use for that user's later requests.
    ///
    /// # Errors
    /// Returns an error if authentication is disabled, the user does not exist or has no password, or the password is
    /// wrong.
    pub fn check_password(&self, credentials: &Credentials) -> Result<Caller, KvError> {
        require(self.status.enabled, KvError::AuthNotEnabled)?;
        let user = self.user(&credentials.name).ok_or(KvError::AuthFailed)?;
        match user.password_hash {
            None => Err(KvError::NoPasswordUser),
            Some(password) if password != credentials.password => Err(KvError::AuthFailed),
            Some(_) => Ok(Caller {
                user: user.name.clone(),
                revision: self.status.revision,
            }),
        }
    }

    pub(super) fn user(&self, name: &str) -> Option<&User> {
        self.users.get(search_users(&self.users, name).ok()?)
    }

    pub(super) fn role(&self, name: &str) -> Option<&Role> {
        self.roles.get(search_roles(&self.roles, name).ok()?)
    }

    /// Applies an auth request. The caller's permissions must already have been checked.
    pub(crate) fn apply(&mut self, request: &AuthRequest) -> Result<AuthResponse, KvError> {
        let revision = self.status.revision;
        let changed = match request {
            AuthRequest::Status => return Ok(AuthResponse::Status(self.status)),
            AuthRequest::Enable => return self.enable(),
            AuthRequest::Disable => {
                let was_enabled = self.status.enabled;
                self.status.enabled = false;
                was_enabled
            }
            AuthRequest::Authenticate(credentials) => {
                return self.apply_verified_login(credentials);
            }
            AuthRequest::UserGet(name) => {
                let user = self.user(name).ok_or(KvError::UserNotFound)?;
                return Ok(AuthResponse::Names(user.roles.clone()));
            }
            AuthRequest::UserList => {
                let names = self.users.iter().map(|user| user.name.clone());
                return Ok(AuthResponse::Names(names.collect()));
            }
            AuthRequest::RoleGet(name) => {
                let role = self.role(name).ok_or(KvError::RoleNotFound)?;
                return Ok(AuthResponse::Permissions(role.permissions.clone()));
            }
            AuthRequest::RoleList => {
                let names = self.roles.iter().map(|role| role.name.clone());
                return Ok(AuthResponse::Names(names.collect()));
            }
            AuthRequest::UserAdd(add) => self.add_user(add)?,
            AuthRequest::UserDelete(name) => self.delete_user(name)?,
            AuthRequest::UserChangePassword(change) => self.change_password(change)?,
            AuthRequest::UserGrantRole(grant) => self.grant_role(grant)?,
            AuthRequest::UserRevokeRole(revoke) => self.revoke_role(revoke)?,
            AuthRequest::RoleAdd(name) => self.add_role(name)?,
            AuthRequest::RoleDelete(name) => self.delete_role(name)?,
            AuthRequest::RoleGrantPermission(grant) => self.grant_permission(grant)?,
            AuthRequest::RoleRevokePermission(revoke) => self.revoke_permission(revoke)?,
        };
        self.status.revision = revision + u64::from(changed);
        Ok(AuthResponse::Done)
    }

    fn enable(&mut self) -> Result<AuthResponse, KvError> {
        let root = self.user(ROOT).ok_or(KvError::RootUserNotExist);
        if !self.status.enabled && !root?.is_root() {
            return Err(KvError::RootRoleNotExist);
        }
        self.status.enabled = true;
        Ok(AuthResponse::Done)
    }

    /// Applies a login request. The member that received the request has already verified the password.
    fn apply_verified_login(&self, credentials: &Credentials) -> Result<AuthResponse, KvError> {
        require(self.status.enabled, KvError::AuthNotEnabled)?;
        let user = self.user(&credentials.name).ok_or(KvError::AuthFailed)?;
        user.password_hash.ok_or(KvError::AuthFailed)?;
        Ok(AuthResponse::Done)
    }

    /// Returns an error if authentication is enabled and `locks_out` is true. The caller sets `locks_out` for a change
    /// that would lock out the administrator, such as deleting the user `root`.
    fn check_no_lockout(&self, locks_out: bool) -> Result<(), KvError> {
        require(!self.status.enabled || !locks_out, KvError::InvalidAuthMgmt)
    }

    fn user_mut(&mut self, name: &str) -> Result<&mut User, KvError> {
        let index = search_users(&self.users, name).map_err(|_| KvError::UserNotFound)?;
        Ok(&mut self.users[index])
    }

    fn role_mut(&mut self, name: &str) -> Result<&mut Role, KvError> {
        let index = search_roles(&self.roles, name).map_err(|_| KvError::RoleNotFound)?;
        Ok(&mut self.roles[index])
    }

    fn add_user(&mut self, add: &UserAddRequest) -> Result<bool, KvError> {
        require(!add.name.is_empty(), KvError::UserEmpty)?;
        let Err(index) = search_users(&self.users, &add.name) else {
            return Err(KvError::UserAlreadyExists);
        };
        let user = User {
            name: add.name.clone(),
            password_hash: add.password,
            roles: Vec::new(),
        };
        self.users.insert(index, user);
        Ok(true)
    }

    fn delete_user(&mut self, name: &str) -> Result<bool, KvError> {
        self.check_no_lockout(name == ROOT)?;
        let index = search_users(&self.users, name).map_err(|_| KvError::UserNotFound)?;
        self.users.remove(index);
        Ok(true)
    }

    fn change_password(&mut self, change: &Credentials) -> Result<bool, KvError> {
        let user = self.user_mut(&change.name)?;
        if let Some(password) = &mut user.password_hash {
            *password = change.password;
        }
        Ok(true)
    }

    /// Grants a role to a user, and returns whether anything changed. The role must exist, unless it is `root`.
    fn grant_role(&mut self, grant: &UserRole) -> Result<bool, KvError> {
        self.user_mut(&grant.user)?;
        if grant.role != ROOT {
            self.role_mut(&grant.role)?;
        }
        let user = self.user_mut(&grant.user)?;
        let Err(index) = user.roles.binary_search(&grant.role) else {
            return Ok(false);
        };
        user.roles.insert(index, grant.role.clone());
        Ok(true)
    }

    fn revoke_role(&mut self, revoke: &UserRole) -> Result<bool, KvError> {
        self.check_no_lockout(revoke.user == ROOT && revoke.role == ROOT)?;
        let user = self.user_mut(&revoke.user)?;
        let index = user.roles.binary_search(&revoke.role);
        user.roles
            .remove(index.map_err(|_| KvError::RoleNotGranted)?);
        Ok(true)
    }

    fn add_role(&mut self, name: &RoleName) -> Result<bool, KvError> {
        require(!name.is_empty(), KvError::RoleEmpty)?;
        let Err(index) = search_roles(&self.roles, name) else {
            return Err(KvError::RoleAlreadyExists);
        };
        let role = Role {
            name: name.clone(),
            permissions: Vec::new(),
        };
        self.roles.insert(index, role);
        Ok(true)
    }

    fn delete_role(&mut self, name: &str) -> Result<bool, KvError> {
        self.check_no_lockout(name == ROOT)?;
        let index = search_roles(&self.roles, name).map_err(|_| KvError::RoleNotFound)?;
        self.roles.remove(index);
        for user in &mut self.users {
            user.roles.retain(|role| role != name);
        }
        Ok(true)
    }

    fn grant_permission(&mut self, grant: &RolePermission) -> Result<bool, KvError> {
        let permission = &grant.permission;
        require(is_valid_permission(permission), KvError::InvalidAuthMgmt)?;
        let role = self.role_mut(&grant.role)?;
        let same = |existing: &&mut Permission| has_same_range(existing, permission);
        match role.permissions.iter_mut().find(same) {
            Some(existing) => existing.kind = permission.kind,
            None => {
                let sorts_before = |existing: &Permission| existing.key <= permission.key;
                let index = role.permissions.partition_point(sorts_before);
                role.permissions.insert(index, permission.clone());
            }
        }
        Ok(true)
    }

    fn revoke_permission(&mut self, revoke: &RolePermission) -> Result<bool, KvError> {
        let role = self.role_mut(&revoke.role)?;
        let same = |existing: &Permission| has_same_range(existing, &revoke.permission);
        let index = role.permissions.iter().position(same);
        role.permissions
            .remove(index.ok_or(KvError::PermissionNotGranted)?);
        Ok(true)
    }
}

fn search_users(users: &[User], name: &str) -> Result<usize, usize> {
    users.binary_search_by(|user| user.name.as_str().cmp(name))
}

fn search_roles(roles: &[Role], name: &str) -> Result<usize, usize> {
    roles.binary_search_by(|role| role.name.as_str().cmp(name))
}

fn has_same_range(one: &Permission, other: &Permission) -> bool {
    one.key == other.key && one.range_end == other.range_end
}

fn is_valid_permission(permission: &Permission) -> bool {
    let (key, end): (&Bytes, &Bytes) = (&permission.key, &permission.range_end);
    !key.is_empty() && (end.is_empty() || end[..] == [0] || key < end)
}
