//! Authentication, users, roles and permissions.

use super::{TestCluster, endpoints, first_value, single_response};
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, CallResponse, CallResponseBody, ClientError, ClientSubcommand, EDITION, Login,
    Program, ProgramError, ProgramEvent, ProgramExit, WatchRequest, WorldOptions,
};
use quorum_kv::{
    AuthRequest, Credentials, KvError, LeaseGrantRequest, LeaseId, Permission, PutRequest, Request,
    RolePermission, UserAddRequest, UserRole, password_digest,
};
use quorum_raft::NodeId;

fn send_auth_request(etcd: &mut TestCluster, request: AuthRequest) {
    let (events, _) = etcd.run(
        &[1],
        ClientSubcommand::Patient(Call::Store(Request::Auth(request))),
    );
    single_response(&events).unwrap();
}

fn request_as_user(
    etcd: &mut TestCluster,
    user: &str,
    password: &str,
    request: Request,
) -> Result<CallResponse, ProgramError> {
    let mut program = Program::request(endpoints(&[2]), request);
    program.user = Some(Login {
        name: user.to_owned(),
        password: password.to_owned(),
    });
    let (events, _) = etcd.run_program(program);
    match events.last() {
        Some(ProgramEvent::Ended(ProgramExit::Failed(error))) => Err(error.clone()),
        _ => Ok(single_response(&events).unwrap()),
    }
}

/// Returns a cluster with authentication enabled and two users: root, and alice, who may read `foo`.
fn cluster_with_auth(edition: u64) -> TestCluster {
    let mut etcd = TestCluster::with_options(WorldOptions {
        edition,
        ..WorldOptions::etcd()
    });
    for (name, password) in [("root", "rootpw"), ("alice", "secret")] {
        let user = UserAddRequest {
            name: name.to_owned(),
            password: Some(password_digest(password)),
        };
        send_auth_request(&mut etcd, AuthRequest::UserAdd(user));
    }
    send_auth_request(&mut etcd, AuthRequest::RoleAdd("reader".to_owned()));
    let permission = Permission {
        key: "foo".into(),
        ..Permission::default()
    };
    let role = "reader".to_owned();
    send_auth_request(
        &mut etcd,
        AuthRequest::RoleGrantPermission(RolePermission { role, permission }),
    );
    let (user, role) = ("alice".to_owned(), "reader".to_owned());
    send_auth_request(
        &mut etcd,
        AuthRequest::UserGrantRole(UserRole { user, role }),
    );
    let (events, _) = etcd.run(&[1], ClientSubcommand::AuthEnable);
    single_response(&events).unwrap();
    etcd
}

#[test]
fn roles_determine_user_permissions() {
    let mut etcd = cluster_with_auth(EDITION);
    let (put, get) = (Request::put("foo", "bar"), Request::get("foo", false));
    assert_eq!(
        etcd.get(&[1], "foo").unwrap_err(),
        "etcdserver: user name is empty"
    );
    request_as_user(&mut etcd, "root", "rootpw", put.clone()).unwrap();
    request_as_user(&mut etcd, "alice", "secret", get.clone()).unwrap();
    let denied = ClientError::Refused(KvError::PermissionDenied);
    assert_eq!(
        request_as_user(&mut etcd, "alice", "secret", put),
        Err(ProgramError::Call(denied))
    );
    let failed = ClientError::Refused(KvError::AuthFailed);
    assert_eq!(
        request_as_user(&mut etcd, "alice", "wrong", get),
        Err(ProgramError::Login(failed))
    );
}

#[test]
fn lease_expiry_deletes_keys_with_auth_enabled() {
    let mut etcd = cluster_with_auth(EDITION);
    let (id, key) = (LeaseId(7), "foo");
    let put = PutRequest {
        key: key.into(),
        lease: id,
        ..PutRequest::default()
    };
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl: 2, id });
    for request in [grant, Request::Put(put)] {
        request_as_user(&mut etcd, "root", "rootpw", request).unwrap();
    }
    etcd.advance(5 * SECOND);
    let get = request_as_user(&mut etcd, "root", "rootpw", Request::get(key, false));
    assert_eq!(first_value(&get.unwrap()), None);
}

#[test]
fn lagging_member_defers_login_until_caught_up() {
    let mut etcd = cluster_with_auth(EDITION);
    let groups = vec![vec![NodeId(3)]];
    etcd.act(Action::Partition { groups });
    let add = UserAddRequest {
        name: "bob".to_owned(),
        password: Some(password_digest("new")),
    };
    let change = Credentials {
        name: "root".to_owned(),
        password: password_digest("changed"),
    };
    for request in [
        AuthRequest::UserAdd(add),
        AuthRequest::UserChangePassword(change),
    ] {
        request_as_user(&mut etcd, "root", "rootpw", Request::Auth(request)).unwrap();
    }
    let mut begin = |name: &str, password: &str| {
        let get = Request::Auth(AuthRequest::UserGet(name.to_owned()));
        let mut program = Program::request(endpoints(&[3]), get);
        program.user = Some(Login {
            name: name.to_owned(),
            password: password.to_owned(),
        });
        etcd.spawn_program(program)
    };
    let (bob, root) = (begin("bob", "new"), begin("root", "rootpw"));
    etcd.advance(SECOND);
    assert_eq!(
        (etcd.program_events(bob), etcd.program_events(root)),
        (vec![], vec![])
    );
    etcd.act(Action::Heal);
    etcd.advance(3 * SECOND);
    assert!(single_response(&etcd.program_events(bob)).is_ok());
    let failed = ClientError::Refused(KvError::AuthFailed);
    let end = ProgramExit::Failed(ProgramError::Login(failed));
    assert_eq!(etcd.program_events(root), [ProgramEvent::Ended(end)]);
}

#[test]
fn user_detail_fetches_user_then_each_role() {
    let mut etcd = TestCluster::new();
    let name = "alice".to_owned();
    let user = UserAddRequest {
        name: name.clone(),
        password: None,
    };
    send_auth_request(&mut etcd, AuthRequest::UserAdd(user));
    for role in ["one", "two"] {
        send_auth_request(&mut etcd, AuthRequest::RoleAdd(role.to_owned()));
        let (user, role) = (name.clone(), role.to_owned());
        send_auth_request(
            &mut etcd,
            AuthRequest::UserGrantRole(UserRole { user, role }),
        );
    }
    let (events, _) = etcd.run(&[1], ClientSubcommand::UserDetail(name));
    assert_eq!(events.len(), 4, "one user, two roles and the exit event");
}

/// The client fetches a new auth token whenever it opens a stream, as etcd's clientv3 does.
#[test]
fn reconnected_watch_authenticates_again() {
    for edition in [EDITION, 0] {
        let mut etcd = cluster_with_auth(edition);
        let request = WatchRequest {
            key: "foo".into(),
            ..WatchRequest::default()
        };
        let mut program = Program::new(endpoints(&[2, 3]), ClientSubcommand::Watch(vec![request]));
        program.user = Some(Login {
            name: "alice".to_owned(),
            password: "secret".to_owned(),
        });
        let process = etcd.spawn_program(program);
        etcd.advance(SECOND);
        assert_eq!(etcd.program_events(process), [ProgramEvent::Ready]);
        // Changing the auth configuration invalidates the token from alice's first login.
        let role = Request::Auth(AuthRequest::RoleAdd("other".to_owned()));
        request_as_user(&mut etcd, "root", "rootpw", role).unwrap();
        // Keep both endpoints down for longer than the login timeout.
        etcd.crash(2);
        etcd.crash(3);
        etcd.advance(20 * SECOND);
        etcd.restart(2);
        etcd.restart(3);
        etcd.advance(20 * SECOND);
        let put = Request::put("foo", "bar");
        request_as_user(&mut etcd, "root", "rootpw", put).unwrap();
        etcd.advance(SECOND);
        let events = etcd.program_events(process);
        let responses = events.iter().filter_map(|event| match event {
            ProgramEvent::Watched {
                answer: response, ..
            } => match &response.body {
                CallResponseBody::Watch(part) => Some((part.events.len(), part.canceled.clone())),
                other => panic!("{other:?}"),
            },
            _ => None,
        });
        let rejection = KvError::AuthOldRevision.to_string();
        let expected = match edition {
            0 => (0, Some(rejection)),
            _ => (1, None),
        };
        assert_eq!(responses.collect::<Vec<_>>(), [expected]);
    }
}
