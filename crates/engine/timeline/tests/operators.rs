//! Operator actions on data directories and processes during a run. The cluster loses the data that real etcd would
//! lose, and the checkers report the loss. `etcdctl.rs` compares the printed output with etcd's.

use crate::support::sessions::{
    MS, SECOND, act, answered, cluster, followers, get, leader, member, put, run,
};
use bytes::Bytes;
use quorum_cluster::{
    Action, Address, CLUSTER_TOKEN, Certificates, ClientId, ClientSubcommand, DataChange, DataCopy,
    Launch, Links, Lock, Member, NewMember, Program, ProgramEvent, Restore, Signal, TraceEventKind,
    Violation, WorldOptions, default_peer_url,
};
use quorum_raft::NodeId;
use quorum_timeline::Session;

fn copy_data_dir(session: &mut Session, from: &str, to: &str) {
    let (from, to) = (from.to_owned(), to.to_owned());
    let change = Box::new(DataChange::Copy(DataCopy { from, to }));
    act(session, Action::Data { change });
}

fn data_dir(session: &Session, id: NodeId) -> String {
    member(session, id).data_dir()
}

/// Returns the value of the key `name` in a member's store.
fn stored_value(session: &Session, id: NodeId) -> String {
    let server = member(session, id).server().expect("the member is running");
    let found = server.store().get(b"name").expect("the key exists");
    String::from_utf8_lossy(&found.value).into_owned()
}

#[test]
fn stopped_leader_transfers_leadership_first() {
    let mut session = cluster(3, 4);
    let leader_id = leader(&session);
    put(&mut session, leader_id, "joe");
    act(&mut session, Action::Stop { member: leader_id });
    session.advance(60 * MS);
    assert!(member(&session, leader_id).server().is_none());
    // The new leader took over sooner than any election timeout.
    assert_ne!(leader(&session), leader_id);
    act(&mut session, Action::Restart { member: leader_id });
    session.advance(SECOND);
    assert!(member(&session, leader_id).server().is_some());
}

#[test]
fn force_new_cluster_keeps_data_and_accepts_new_members() {
    let mut session = cluster(3, 5);
    let (survivor, lost) = (leader(&session), followers(&session));
    put(&mut session, survivor, "joe");
    session.advance(SECOND);
    for id in &lost {
        act(&mut session, Action::Crash { member: *id });
        act(&mut session, Action::WipeDisk { member: *id });
    }
    act(&mut session, Action::Crash { member: survivor });
    let launch = Launch {
        force_new_cluster: true,
        ..Launch::for_machine(survivor, session.options())
    };
    let launch = Box::new(launch);
    act(
        &mut session,
        Action::Launch {
            machine: survivor,
            launch,
        },
    );
    session.advance(SECOND);
    assert_eq!(leader(&session), survivor);
    assert_eq!(stored_value(&session, survivor), "joe");
    for id in lost {
        let new = NewMember {
            peer_urls: vec![default_peer_url(id)],
            learner: false,
        };
        let url = session
            .world()
            .member(survivor)
            .unwrap()
            .client_url()
            .to_owned();
        let program = Program {
            endpoints: vec![url],
            command_timeout_us: SECOND,
            job: ClientSubcommand::MemberAdd(new),
            ..Program::default()
        };
        run(&mut session, ClientId(1), program);
        session.advance(SECOND);
        let (added, _) = session.world().unstarted_members()[0];
        act(&mut session, Action::Join { member: added });
        session.advance(2 * SECOND);
        assert_eq!(stored_value(&session, added), "joe");
    }
    // A replay reproduces the run.
    let replayed = session.save().replay().unwrap();
    assert_eq!(replayed.trace_hash(), session.trace_hash());
}

#[test]
fn two_stale_disks_of_three_lose_acknowledged_write() {
    let mut session = cluster(3, 6);
    let (leader_id, old) = (leader(&session), followers(&session));
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    for id in &old {
        let from = data_dir(&session, *id);
        copy_data_dir(&mut session, &from, &format!("old-{id}"));
    }
    put(&mut session, leader_id, "jane");
    session.advance(SECOND);
    assert!(!session.checker().is_violated());
    for member in session
        .world()
        .members()
        .map(|m| m.id())
        .collect::<Vec<_>>()
    {
        act(&mut session, Action::Crash { member });
    }
    for member in &old {
        let to = data_dir(&session, *member);
        copy_data_dir(&mut session, &format!("old-{member}"), &to);
        act(&mut session, Action::Restart { member: *member });
    }
    session.advance(2 * SECOND);
    let leader_id = leader(&session);
    get(&mut session, leader_id, false);
    session.advance(SECOND);
    assert_eq!(stored_value(&session, leader_id), "joe");
    put(&mut session, leader_id, "ann");
    session.advance(SECOND);
    assert!(
        session.checker().is_violated(),
        "an acknowledged write is lost"
    );
}

/// A member that was down is restarted as a single-member cluster, without the writes acknowledged in the meantime.
#[test]
fn violation_names_force_new_cluster_as_cause() {
    let mut session = cluster(3, 6);
    let (leader_id, others) = (leader(&session), followers(&session));
    let survivor = others[0];
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    act(&mut session, Action::Crash { member: survivor });
    put(&mut session, leader_id, "jane");
    session.advance(SECOND);
    for member in [leader_id, others[1]] {
        act(&mut session, Action::Crash { member });
    }
    let launch = Box::new(Launch {
        force_new_cluster: true,
        ..Launch::for_machine(survivor, session.options())
    });
    let machine = survivor;
    act(&mut session, Action::Launch { machine, launch });
    session.advance(SECOND);
    assert_eq!(session.branch_violations(), []);
    get(&mut session, survivor, false);
    session.advance(SECOND);
    let violations = session.branch_violations();
    assert!(!violations.is_empty(), "an acknowledged write is lost");
    for violation in violations {
        let message = violation.later.claim.to_string();
        let cause = " (an operator has used --force-new-cluster; as in real etcd, this discards writes that only the other members had)";
        assert!(message.ends_with(cause), "{message}");
    }
}

#[test]
fn invalid_restore_is_rejected_without_changes() {
    let mut session = cluster(3, 8);
    let before = session.world().data_dirs().len();
    let defaults = Launch::for_machine(NodeId(1), session.options());
    let good = Restore {
        directory: "new.etcd".to_owned(),
        name: defaults.name,
        initial_cluster: defaults.initial_cluster,
        ..Restore::default()
    };
    for bad in [
        Restore {
            name: "nobody".to_owned(),
            ..good.clone()
        },
        Restore {
            initial_cluster: "infra1=nowhere".to_owned(),
            ..good.clone()
        },
        Restore {
            snapshot: vec![255; 9].into(),
            ..good.clone()
        },
        Restore {
            bump_revision: u64::MAX,
            ..good.clone()
        },
        Restore {
            directory: "infra1.etcd".to_owned(),
            ..good.clone()
        },
    ] {
        let change = Box::new(DataChange::Restore(bad));
        assert!(session.act(Action::Data { change }).is_err());
    }
    assert_eq!(session.world().data_dirs().len(), before);
    let change = Box::new(DataChange::Restore(good));
    act(&mut session, Action::Data { change });
    assert_eq!(session.world().data_dirs().len(), before + 1);
}

/// A client that is paused for longer than its lease TTL still believes that it holds the lock after another client has
/// acquired it.
#[test]
fn paused_client_loses_lock_without_noticing() {
    let mut session = cluster(3, 9);
    let url = member(&session, leader(&session)).client_url().to_owned();
    let lock = Lock {
        name: "l".into(),
        ttl: 1,
        hold: true,
    };
    let program = || Program {
        endpoints: vec![url.clone()],
        command_timeout_us: SECOND,
        job: ClientSubcommand::Lock(lock.clone()),
        ..Program::default()
    };
    let holds = |session: &Session, client: ClientId| {
        let mut events = session.branch_trace().iter();
        events.any(|event| match &event.fact {
            TraceEventKind::Ran {
                client: other,
                event,
                ..
            } => *other == client && matches!(**event, ProgramEvent::Locked { .. }),
            _ => false,
        })
    };
    let (first, second) = (ClientId(0), ClientId(1));
    run(&mut session, first, program());
    session.advance(SECOND);
    assert!(holds(&session, first));
    run(&mut session, second, program());
    session.advance(5 * SECOND);
    assert!(!holds(&session, second), "the lease is kept alive");
    let signal = |client, signal| Action::Signal { client, signal };
    act(&mut session, signal(first, Signal::Stop));
    session.advance(10 * SECOND);
    assert!(
        holds(&session, second),
        "the first client's lease has expired"
    );
    assert!(
        session
            .world()
            .programs()
            .any(|running| running.client == first)
    );
    // A stopped client cannot be stopped again, but it can be resumed.
    assert!(session.act(signal(first, Signal::Stop)).is_err());
    act(&mut session, signal(first, Signal::Continue));
    session.advance(SECOND);
    act(&mut session, signal(second, Signal::Kill));
    assert!(!session.world().has_process(second));
    let replayed = session.save().replay().unwrap();
    assert_eq!(replayed.trace_hash(), session.trace_hash());
}

/// After a member's certificates expire, its existing connections keep working until one side restarts.
#[test]
fn expired_certificates_block_new_connections() {
    let mut session = cluster(3, 10);
    let with_tls = |urls: Vec<String>| vec![urls[0].replace("http", "https")];
    for machine in [1, 2, 3].map(NodeId) {
        act(&mut session, Action::Crash { member: machine });
        let defaults = Launch::for_machine(machine, session.options());
        let launch = Box::new(Launch {
            peer_urls: with_tls(defaults.peer_urls),
            client_urls: with_tls(defaults.client_urls),
            listen_client_urls: with_tls(defaults.listen_client_urls),
            ..Launch::for_machine(machine, session.options())
        });
        act(&mut session, Action::Launch { machine, launch });
    }
    session.advance(2 * SECOND);
    let (leader_id, follower) = (leader(&session), followers(&session)[0]);
    let expire = |expired| {
        let machine = follower.0;
        let change = Box::new(DataChange::Certificates(Certificates { machine, expired }));
        Action::Data { change }
    };
    act(&mut session, expire(true));
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    assert_eq!(
        stored_value(&session, follower),
        "joe",
        "existing connections keep working"
    );
    act(&mut session, Action::Crash { member: follower });
    act(&mut session, Action::Restart { member: follower });
    put(&mut session, leader_id, "ann");
    session.advance(2 * SECOND);
    let store = member(&session, follower)
        .server()
        .map(|server| server.store());
    let known = store.and_then(|store| store.get(b"name"));
    assert!(
        known.is_none_or(|kv| kv.value != "ann"),
        "peers reject new connections"
    );
    assert!(
        session.act(expire(true)).is_err(),
        "the certificates have already expired"
    );
    act(&mut session, expire(false));
    session.advance(2 * SECOND);
    assert_eq!(stored_value(&session, follower), "ann");
}

/// etcd lets a known member restart with an empty disk if its initial cluster state is `existing`. The checkers report
/// the resulting data loss.
#[test]
fn rejoining_with_wiped_disk_is_violation() {
    let mut session = cluster(3, 11);
    let (leader_id, others) = (leader(&session), followers(&session));
    let links = Links::Of(others[1]);
    act(&mut session, Action::CutLinks { links });
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    let machine = others[0];
    act(&mut session, Action::Crash { member: machine });
    act(&mut session, Action::WipeDisk { member: machine });
    let is_violated = |session: &Session| session.checker().is_violated();
    assert!(
        !is_violated(&session),
        "no violation while the member is down"
    );
    let launch = Box::new(Launch {
        existing: true,
        ..Launch::for_machine(machine, session.options())
    });
    act(&mut session, Action::Launch { machine, launch });
    assert!(member(&session, machine).server().is_some());
    assert!(
        is_violated(&session),
        "only the leader has the acknowledged write"
    );
}

/// Returns the snapshot backup that `etcdctl snapshot save` would fetch from a member.
fn save_snapshot(session: &Session, id: NodeId) -> Bytes {
    let server = member(session, id).server().expect("the member is running");
    server.store().save()
}

/// Bootstraps a new cluster on all machines, either with empty disks or from a snapshot backup.
fn bootstrap_cluster(session: &mut Session, token: &str, snapshot: Option<Bytes>) {
    let machines: Vec<NodeId> = session.world().members().map(Member::id).collect();
    for member in &machines {
        act(session, Action::Crash { member: *member });
        let change = Box::new(DataChange::Remove(data_dir(session, *member)));
        act(session, Action::Data { change });
    }
    for machine in machines {
        let launch = Launch {
            token: token.to_owned(),
            ..Launch::for_machine(machine, session.options())
        };
        if let Some(snapshot) = snapshot.clone() {
            let restore = Restore {
                directory: launch.data_dir.clone(),
                snapshot,
                name: launch.name.clone(),
                initial_cluster: launch.initial_cluster.clone(),
                token: launch.token.clone(),
                ..Restore::default()
            };
            let change = Box::new(DataChange::Restore(restore));
            act(session, Action::Data { change });
        }
        let launch = Box::new(launch);
        act(session, Action::Launch { machine, launch });
    }
    session.advance(2 * SECOND);
}

#[test]
fn violation_names_snapshot_restore_as_cause() {
    for (edition, token) in [(3, CLUSTER_TOKEN), (3, "etcd-cluster"), (2, CLUSTER_TOKEN)] {
        let options = WorldOptions {
            edition,
            ..WorldOptions::with_members(3)
        };
        let mut session = Session::new(options, 12).unwrap();
        session.advance(SECOND);
        let leader_id = leader(&session);
        put(&mut session, leader_id, "joe");
        session.advance(SECOND);
        let snapshot = save_snapshot(&session, leader_id);
        put(&mut session, leader_id, "jane");
        session.advance(SECOND);
        bootstrap_cluster(&mut session, token, Some(snapshot));
        assert!(
            !session.checker().is_violated(),
            "no read has observed the loss yet"
        );
        let leader_id = leader(&session);
        get(&mut session, leader_id, false);
        session.advance(SECOND);
        let found = session.branch_violations();
        let is_named = |found: &Violation| {
            found
                .to_string()
                .contains("an operator has restored a snapshot")
        };
        assert!(!found.is_empty(), "an acknowledged write is lost");
        assert!(
            found.iter().all(|it| is_named(it) == (edition == 3)),
            "{found:?}"
        );
        assert_eq!(
            session.checker().discarding_recovery().is_some(),
            edition == 3
        );
    }
}

/// A restore takes no simulated time, so the old leader's heartbeats are still in flight when the new processes start.
#[test]
fn messages_to_old_process_do_not_reach_new_one() {
    let mut session = cluster(3, 12);
    let leader_id = leader(&session);
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    let snapshot = save_snapshot(&session, leader_id);
    put(&mut session, leader_id, "jane");
    session.advance(SECOND);
    let from_leader = |session: &Session| {
        let mut flights = session.world().messages_in_flight();
        flights.any(|(_, flight)| flight.from == Address::Member(leader_id))
    };
    while !from_leader(&session) {
        session.step();
    }
    bootstrap_cluster(&mut session, CLUSTER_TOKEN, Some(snapshot));
    let mut members = session.world().members();
    assert!(members.all(|member| member.server().is_some()));
}

/// The initial cluster is replaced first, as when a run switches to a kubeadm cluster.
#[test]
fn lossless_restore_is_no_violation() {
    let mut session = Session::new(WorldOptions::with_members(3), 15).unwrap();
    bootstrap_cluster(&mut session, "course", None);
    let leader_id = leader(&session);
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    let snapshot = save_snapshot(&session, leader_id);
    bootstrap_cluster(&mut session, "restored", Some(snapshot));
    let leader_id = leader(&session);
    let read = get(&mut session, leader_id, false);
    session.advance(SECOND);
    assert!(answered(&session, read));
    assert_eq!(session.branch_violations(), []);
}

/// etcd started with default flags bootstraps a separate cluster that knows nothing about the existing one.
#[test]
fn separate_cluster_is_checked_independently() {
    let mut session = cluster(3, 13);
    let (leader_id, machine) = (leader(&session), followers(&session)[0]);
    put(&mut session, leader_id, "joe");
    session.advance(SECOND);
    act(&mut session, Action::Crash { member: machine });
    let defaults = Launch::for_machine(machine, session.options());
    let launch = Launch {
        data_dir: "default.etcd".to_owned(),
        initial_cluster: format!("default={}", defaults.peer_urls[0]),
        peer_urls: defaults.peer_urls.clone(),
        ..Launch::default_flags()
    };
    let mut start = |launch: Launch, value| {
        let launch = Box::new(launch);
        act(&mut session, Action::Launch { machine, launch });
        session.advance(2 * SECOND);
        assert_eq!(leader(&session), leader_id);
        assert_eq!(session.world().conf_state().voters.len(), 3);
        for to in [machine, leader_id] {
            put(&mut session, to, value);
            session.advance(SECOND);
            get(&mut session, to, false);
            session.advance(SECOND);
        }
        assert_eq!(session.branch_violations(), []);
        act(&mut session, Action::Crash { member: machine });
    };
    start(launch, "ann");
    start(defaults, "bob");
}

#[test]
fn added_member_keeps_name_from_member_add() {
    let url = "http://127.0.0.1:42380";
    for (typed, name) in [
        (
            format!("etcdctl member add spare --peer-urls={url}"),
            "spare",
        ),
        (
            format!("etcdctl member add --learner --peer-urls={url} 'spare'"),
            "spare",
        ),
        (
            format!("etcdctl member add --learner -w json --peer-urls {url} spare"),
            "spare",
        ),
        (
            format!("etcdctl member add infra1 --peer-urls={url}"),
            "infra4",
        ),
    ] {
        let mut session = cluster(3, 14);
        let new = NewMember {
            peer_urls: vec![url.to_owned()],
            learner: false,
        };
        let program = Box::new(Program {
            endpoints: vec![member(&session, leader(&session)).client_url().to_owned()],
            command_timeout_us: SECOND,
            job: ClientSubcommand::MemberAdd(new),
            ..Program::default()
        });
        let client = ClientId(0);
        let add = Action::Run {
            client,
            program,
            typed,
        };
        act(&mut session, add);
        session.advance(SECOND);
        let added = NodeId(4);
        assert_eq!(
            session.world().unstarted_members(),
            [(added, name.to_owned())]
        );
        act(&mut session, Action::Join { member: added });
        session.advance(SECOND);
        let membership = session.world().membership();
        assert_eq!(membership[3].1.name, name, "{membership:?}");
        assert_eq!(member(&session, added).data_dir(), format!("{name}.etcd"));
    }
}
