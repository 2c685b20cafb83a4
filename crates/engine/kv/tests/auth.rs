//! Tests of users, roles and permissions. Transcript: `auth`.

use super::support::*;
use bytes::Bytes;
use quorum_kv::{
    AuthRequest, AuthResponse, Caller, Compare, Credentials, DeleteRangeRequest, KeyRange, KvError,
    Permission, PermissionType, PutRequest, Request, RequestOp, ResponseBody, RolePermission,
    Store, TxnRequest, UserAddRequest, UserRole, password_digest, prefix_end,
};

fn add_user_request(name: &str, password: &str) -> AuthRequest {
    AuthRequest::UserAdd(UserAddRequest {
        name: name.to_owned(),
        password: (!password.is_empty()).then(|| password_digest(password)),
    })
}

fn user_role(user: &str, role: &str) -> UserRole {
    UserRole {
        user: user.to_owned(),
        role: role.to_owned(),
    }
}

fn permission(role: &str, kind: PermissionType, key: &str, end: &[u8]) -> RolePermission {
    RolePermission {
        role: role.to_owned(),
        permission: Permission {
            kind,
            key: key.to_owned().into(),
            range_end: Bytes::copy_from_slice(end),
        },
    }
}

fn apply_auth(store: &mut Store, request: AuthRequest) -> Result<AuthResponse, KvError> {
    let response = store.apply(&Request::Auth(request))?;
    match response.body {
        ResponseBody::Auth(response) => Ok(response),
        other => panic!("{other:?}"),
    }
}

fn apply_auth_err(store: &mut Store, request: AuthRequest) -> String {
    apply_err(store, Request::Auth(request))
}

fn list_names(store: &mut Store, request: AuthRequest) -> Vec<String> {
    match apply_auth(store, request) {
        Ok(AuthResponse::Names(names)) => names,
        other => panic!("{other:?}"),
    }
}

/// Returns a store with authentication disabled and the users root, alice, bob and carol. alice has the role `reader`,
/// which may read `foo` and read and write keys with the prefix `/app/`.
fn store_with_users() -> Store {
    let mut store = Store::default();
    for request in [
        add_user_request("root", "rootpw"),
        add_user_request("alice", "secret"),
        add_user_request("bob", "pw"),
        add_user_request("carol", ""),
        AuthRequest::RoleAdd("reader".into()),
        AuthRequest::RoleGrantPermission(permission("reader", PermissionType::Read, "foo", b"")),
        AuthRequest::RoleGrantPermission(permission(
            "reader",
            PermissionType::ReadWrite,
            "/app/",
            b"/app0",
        )),
        AuthRequest::UserGrantRole(user_role("alice", "reader")),
    ] {
        apply_auth(&mut store, request).unwrap();
    }
    store
}

fn store_with_auth_enabled() -> Store {
    let mut store = store_with_users();
    let root = AuthRequest::UserGrantRole(user_role("root", "root"));
    apply_auth(&mut store, root).unwrap();
    apply_auth(&mut store, AuthRequest::Enable).unwrap();
    store
}

fn apply_as_user(store: &mut Store, user_name: &str, request: Request) -> Result<(), String> {
    let caller = caller(user_name, store);
    let response = store.apply_as(&caller, &request);
    response.map(drop).map_err(|error| error.to_string())
}

const DENIED: &str = "etcdserver: permission denied";

#[test]
fn auth_starts_disabled_and_changes_bump_its_revision() {
    let mut store = Store::default();
    let status = store.auth_status();
    assert_eq!((status.enabled, status.revision), (false, 1));
    assert_eq!(
        apply_auth(&mut store, AuthRequest::Status),
        Ok(AuthResponse::Status(status))
    );
    apply_auth(&mut store, add_user_request("root", "x")).unwrap();
    assert_eq!(store.auth_status().revision, 2);
    // Requests that change nothing keep the auth revision, and no auth request changes the revision of the keys.
    apply_auth(&mut store, AuthRequest::UserList).unwrap();
    apply_auth(&mut store, AuthRequest::Disable).unwrap();
    assert_eq!(store.auth_status().revision, 2);
    assert_eq!(store.revision().0, 1);
}

#[test]
fn users_and_roles_are_listed_in_order() {
    let mut store = store_with_users();
    let users = list_names(&mut store, AuthRequest::UserList);
    assert_eq!(users, ["alice", "bob", "carol", "root"]);
    apply_auth(&mut store, AuthRequest::RoleAdd("admin".into())).unwrap();
    assert_eq!(
        list_names(&mut store, AuthRequest::RoleList),
        ["admin", "reader"]
    );
    let roles = list_names(&mut store, AuthRequest::UserGet("alice".into()));
    assert_eq!(roles, ["reader"]);
    let Ok(AuthResponse::Permissions(permissions)) =
        apply_auth(&mut store, AuthRequest::RoleGet("reader".into()))
    else {
        panic!("expected a list of permissions");
    };
    let keys: Vec<&[u8]> = permissions.iter().map(|granted| &granted.key[..]).collect();
    assert_eq!(keys, [&b"/app/"[..], b"foo"]);
}

#[test]
fn invalid_auth_requests_return_etcd_errors() {
    let mut store = store_with_users();
    for (request, expected) in [
        (
            add_user_request("alice", "x"),
            "etcdserver: user name already exists",
        ),
        (add_user_request("", "x"), "etcdserver: user name is empty"),
        (
            AuthRequest::UserGet("nobody".into()),
            "etcdserver: user name not found",
        ),
        (
            AuthRequest::UserDelete("nobody".into()),
            "etcdserver: user name not found",
        ),
        (
            AuthRequest::RoleGet("nothing".into()),
            "etcdserver: role name not found",
        ),
        (
            AuthRequest::RoleAdd("reader".into()),
            "etcdserver: role name already exists",
        ),
        (
            AuthRequest::RoleAdd("".into()),
            "etcdserver: role name is empty",
        ),
        (
            AuthRequest::UserGrantRole(user_role("alice", "nothing")),
            "etcdserver: role name not found",
        ),
        (
            AuthRequest::UserRevokeRole(user_role("bob", "reader")),
            "etcdserver: role is not granted to the user",
        ),
        (
            AuthRequest::RoleRevokePermission(permission(
                "reader",
                PermissionType::Read,
                "/app/",
                b"",
            )),
            "etcdserver: permission is not granted to the role",
        ),
        (
            AuthRequest::RoleGrantPermission(permission("reader", PermissionType::Read, "b", b"a")),
            "etcdserver: invalid auth management",
        ),
        (
            AuthRequest::Enable,
            "etcdserver: root user does not have root role",
        ),
        (
            AuthRequest::Authenticate(Credentials::default()),
            "etcdserver: authentication is not enabled",
        ),
    ] {
        assert_eq!(
            apply_auth_err(&mut store, request.clone()),
            expected,
            "{request:?}"
        );
    }
    let no_root = apply_auth_err(&mut Store::default(), AuthRequest::Enable);
    assert_eq!(no_root, "etcdserver: root user does not exist");
}

#[test]
fn enabled_auth_rejects_anonymous_requests() {
    let mut store = store_with_auth_enabled();
    let anonymous = Caller::default();
    for request in [
        Request::get("foo", false),
        Request::put("foo", "bar"),
        Request::Auth(AuthRequest::Status),
    ] {
        let error = store.apply_as(&anonymous, &request).unwrap_err();
        assert_eq!(error.to_string(), "etcdserver: user name is empty");
    }
}

#[test]
fn non_root_users_are_limited_by_their_roles() {
    let mut store = store_with_auth_enabled();
    assert_eq!(
        apply_as_user(&mut store, "root", Request::put("foo", "bar")),
        Ok(())
    );
    assert_eq!(
        apply_as_user(&mut store, "alice", Request::get("foo", false)),
        Ok(())
    );
    let denied = Err(DENIED.to_owned());
    for request in [
        Request::put("foo", "bar"),
        Request::get("fo", false),
        Request::get("foo1", false),
        Request::delete("foo"),
        Request::Range(range("/app/", "/app1")),
        Request::Range(all_keys()),
        Request::Auth(AuthRequest::UserList),
        Request::Auth(AuthRequest::UserGet("bob".into())),
        Request::Auth(AuthRequest::RoleGet("root".into())),
    ] {
        assert_eq!(
            apply_as_user(&mut store, "alice", request.clone()),
            denied,
            "{request:?}"
        );
    }
    for request in [
        Request::put("/app/x", "1"),
        Request::Range(prefix("/app/")),
        Request::Range(range("/app/a", "/app/b")),
        Request::DeleteRange(delete_request("/app/", "/app0")),
        Request::Auth(AuthRequest::UserGet("alice".into())),
        Request::Auth(AuthRequest::RoleGet("reader".into())),
    ] {
        assert_eq!(
            apply_as_user(&mut store, "alice", request.clone()),
            Ok(()),
            "{request:?}"
        );
    }
    assert_eq!(
        apply_as_user(&mut store, "bob", Request::get("foo", false)),
        denied
    );
    let unknown = apply_as_user(&mut store, "mallory", Request::Auth(AuthRequest::UserList));
    assert_eq!(unknown, Err("etcdserver: user name not found".to_owned()));
}

#[test]
fn permissions_combine_across_roles_and_ranges() {
    let mut store = store_with_auth_enabled();
    let root = caller("root", &store);
    for request in [
        AuthRequest::RoleAdd("more".into()),
        AuthRequest::RoleGrantPermission(permission("more", PermissionType::Read, "/app0", b"/b")),
        AuthRequest::RoleGrantPermission(permission("more", PermissionType::Write, "w", b"\0")),
        AuthRequest::UserGrantRole(user_role("alice", "more")),
    ] {
        store.apply_as(&root, &Request::Auth(request)).unwrap();
    }
    let both = Request::Range(range("/app/", "/b"));
    assert_eq!(apply_as_user(&mut store, "alice", both), Ok(()));
    let too_far = Request::Range(range("/app/", "/b1"));
    assert_eq!(
        apply_as_user(&mut store, "alice", too_far),
        Err(DENIED.to_owned())
    );
    let to_the_end = |key: &'static str, prev_kv| {
        Request::DeleteRange(DeleteRangeRequest {
            prev_kv,
            ..delete_request(key, "\0")
        })
    };
    assert_eq!(
        apply_as_user(&mut store, "alice", to_the_end("x", false)),
        Ok(())
    );
    assert_eq!(
        apply_as_user(&mut store, "alice", to_the_end("v", false)),
        Err(DENIED.to_owned())
    );
    // A delete with `prev_kv` also requires read permission.
    assert_eq!(
        apply_as_user(&mut store, "alice", to_the_end("x", true)),
        Err(DENIED.to_owned())
    );
    let prev = PutRequest {
        prev_kv: true,
        ..put_request("x", "1")
    };
    assert_eq!(
        apply_as_user(&mut store, "alice", Request::Put(prev)),
        Err(DENIED.to_owned())
    );
    assert_eq!(
        apply_as_user(&mut store, "alice", Request::put("x", "1")),
        Ok(())
    );
}

#[test]
fn txn_requires_permission_for_every_operation() {
    let mut store = store_with_auth_enabled();
    let compare = |key: &'static str| Compare {
        key: key.into(),
        ..Compare::default()
    };
    let txn = |compared, put: &'static str| TxnRequest {
        compare: vec![compare(compared)],
        success: vec![RequestOp::Put(put_request(put, "1"))],
        failure: vec![],
    };
    let allowed = txn("foo", "/app/x");
    for (txn, expected) in [
        (allowed.clone(), Ok(())),
        (txn("secret", "/app/x"), Err(DENIED.to_owned())),
        (txn("foo", "foo"), Err(DENIED.to_owned())),
        (
            TxnRequest {
                failure: vec![RequestOp::DeleteRange(delete_request("foo", ""))],
                ..allowed.clone()
            },
            Err(DENIED.to_owned()),
        ),
        (
            TxnRequest {
                failure: vec![RequestOp::Txn(txn("foo", "foo"))],
                ..allowed
            },
            Err(DENIED.to_owned()),
        ),
    ] {
        assert_eq!(
            apply_as_user(&mut store, "alice", Request::Txn(txn)),
            expected
        );
    }
}

#[test]
fn lease_use_requires_permission_on_attached_keys() {
    let mut store = store_with_auth_enabled();
    let root = caller("root", &store);
    let lease = {
        let mut granted = store.clone();
        let id = quorum_kv::LeaseId(7);
        let request = quorum_kv::LeaseGrantRequest { ttl: 60, id };
        let response = granted.apply_as(&root, &Request::LeaseGrant(request));
        response.unwrap();
        store = granted;
        id
    };
    let leased = |key| {
        Request::Put(PutRequest {
            lease,
            ..put_request(key, "1")
        })
    };
    assert_eq!(apply_as_user(&mut store, "alice", leased("/app/x")), Ok(()));
    assert_eq!(
        store.check_lease_keys_read_permission(&caller("alice", &store), lease),
        Ok(())
    );
    assert_eq!(apply_as_user(&mut store, "root", leased("other")), Ok(()));
    let denied = Err(DENIED.to_owned());
    assert_eq!(apply_as_user(&mut store, "alice", leased("/app/y")), denied);
    assert_eq!(
        apply_as_user(&mut store, "alice", Request::LeaseRevoke(lease)),
        denied
    );
    let result = store.check_lease_keys_read_permission(&caller("alice", &store), lease);
    assert_eq!(result, Err(KvError::PermissionDenied));
    assert_eq!(
        apply_as_user(&mut store, "root", Request::LeaseRevoke(lease)),
        Ok(())
    );
}

#[test]
fn passwords_are_checked() {
    let store = store_with_auth_enabled();
    let check = |name: &str, password: &str| {
        let credentials = Credentials {
            name: name.to_owned(),
            password: password_digest(password),
        };
        let checked = store.auth().check_password(&credentials);
        checked.map_err(|error| error.to_string())
    };
    assert_eq!(check("alice", "secret"), Ok(caller("alice", &store)));
    let failed = "etcdserver: authentication failed, invalid user ID or password";
    assert_eq!(check("alice", "wrong"), Err(failed.to_owned()));
    assert_eq!(check("nobody", "secret"), Err(failed.to_owned()));
    let no_password = check("carol", "").unwrap_err();
    assert!(no_password.contains("no password user"), "{no_password}");
}

#[test]
fn login_fails_with_old_password_or_deleted_user() {
    let mut store = store_with_auth_enabled();
    let root = caller("root", &store);
    let alice = |password: &str| Credentials {
        name: "alice".into(),
        password: password_digest(password),
    };
    let change = AuthRequest::UserChangePassword(alice("new"));
    store.apply_as(&root, &Request::Auth(change)).unwrap();
    assert!(store.auth().check_password(&alice("new")).is_ok());
    assert!(store.auth().check_password(&alice("secret")).is_err());
    let login = Request::Auth(AuthRequest::Authenticate(alice("new")));
    assert!(store.apply(&login).is_ok());
    let delete_user = AuthRequest::UserDelete("alice".into());
    let root = caller("root", &store);
    store.apply_as(&root, &Request::Auth(delete_user)).unwrap();
    assert_eq!(store.apply(&login), Err(KvError::AuthFailed));
}

#[test]
fn stale_auth_revision_is_rejected() {
    let mut store = store_with_auth_enabled();
    let (root, alice) = (caller("root", &store), caller("alice", &store));
    let add = Request::Auth(add_user_request("dave", "x"));
    store.apply_as(&root, &add).unwrap();
    let old = store.apply_as(&alice, &Request::get("foo", false));
    let message = old.unwrap_err().to_string();
    assert_eq!(message, "etcdserver: revision of auth store is old");
    // Admin requests don't check the auth revision, so root's outdated login still works for them.
    let list = Request::Auth(AuthRequest::UserList);
    assert!(store.apply_as(&root, &list).is_ok());
}

#[test]
fn root_cannot_be_removed_while_auth_is_enabled() {
    let mut store = store_with_auth_enabled();
    for request in [
        AuthRequest::UserDelete("root".into()),
        AuthRequest::UserRevokeRole(user_role("root", "root")),
        AuthRequest::RoleDelete("root".into()),
    ] {
        let message = apply_as_user(&mut store, "root", Request::Auth(request));
        assert_eq!(
            message,
            Err("etcdserver: invalid auth management".to_owned())
        );
    }
    let off = Request::Auth(AuthRequest::Disable);
    assert_eq!(
        apply_as_user(&mut store, "alice", off.clone()),
        Err(DENIED.to_owned())
    );
    assert_eq!(apply_as_user(&mut store, "root", off), Ok(()));
    apply_auth(&mut store, AuthRequest::UserDelete("root".into())).unwrap();
}

#[test]
fn deleted_role_is_revoked_from_all_users() {
    let mut store = store_with_users();
    apply_auth(&mut store, AuthRequest::RoleDelete("reader".into())).unwrap();
    assert_eq!(
        list_names(&mut store, AuthRequest::UserGet("alice".into())),
        [""; 0]
    );
}

#[test]
fn grant_on_same_range_replaces_permission() {
    let mut store = store_with_users();
    let again = permission("reader", PermissionType::Write, "foo", b"");
    apply_auth(&mut store, AuthRequest::RoleGrantPermission(again.clone())).unwrap();
    let kinds = |store: &mut Store| match apply_auth(store, AuthRequest::RoleGet("reader".into())) {
        Ok(AuthResponse::Permissions(granted)) => {
            granted.iter().map(|p| p.kind).collect::<Vec<_>>()
        }
        other => panic!("{other:?}"),
    };
    assert_eq!(
        kinds(&mut store),
        [PermissionType::ReadWrite, PermissionType::Write]
    );
    apply_auth(&mut store, AuthRequest::RoleRevokePermission(again)).unwrap();
    assert_eq!(kinds(&mut store), [PermissionType::ReadWrite]);
}

#[test]
fn watch_requires_read_permission() {
    let store = store_with_auth_enabled();
    let alice = caller("alice", &store);
    let app = KeyRange {
        key: "/app/".into(),
        range_end: prefix_end(b"/app/"),
    };
    assert_eq!(store.check_read_permission(&alice, &app), Ok(()));
    let all = KeyRange::prefix("");
    assert_eq!(
        store.check_read_permission(&alice, &all),
        Err(KvError::PermissionDenied)
    );
    assert_eq!(
        store.auth().check_admin(&alice),
        Err(KvError::PermissionDenied)
    );
    assert_eq!(store.auth().check_admin(&caller("root", &store)), Ok(()));
}
