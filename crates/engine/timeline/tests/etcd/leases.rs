//! Leases, locks and elections.

use super::{TestCluster, first_value, single_response};
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, CallResponse, CallResponseBody, ClientSubcommand, EDITION, Elect, Links, Lock,
    ProcessId, ProgramEvent, ProgramExit, TimeToLive, WorldOptions,
};
use quorum_kv::{LeaseGrantRequest, LeaseId, PutRequest, Request, ResponseBody};
use quorum_raft::NodeId;
use quorum_raft::rules::{Rule, Rules};

fn grant_lease(etcd: &mut TestCluster, ttl: i64) -> (LeaseId, i64) {
    let id = LeaseId::NONE;
    let request = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
    let response = etcd.call(&[2], Call::Store(request)).unwrap();
    match &response.response().unwrap().body {
        ResponseBody::LeaseGrant(lease) => (lease.id, lease.ttl),
        other => panic!("{other:?}"),
    }
}

fn put_with_lease(etcd: &mut TestCluster, key: &'static str, lease: LeaseId) {
    let put = Request::Put(PutRequest {
        key: key.into(),
        value: "v".into(),
        lease,
        ..PutRequest::default()
    });
    etcd.call(&[1], Call::Store(put)).unwrap();
}

fn ttl_and_key_count(etcd: &mut TestCluster, id: LeaseId) -> (i64, usize) {
    let request = TimeToLive { id, keys: true };
    match etcd
        .call(&[3], Call::LeaseTimeToLive(request))
        .unwrap()
        .body
    {
        CallResponseBody::TimeToLive { ttl, keys, .. } => (ttl, keys.len()),
        other => panic!("{other:?}"),
    }
}

#[test]
fn minimum_ttl_is_two_seconds_and_id_matches_etcd_format() {
    let mut etcd = TestCluster::new();
    for (expected, granted) in [(1, 2), (0, 2), (-5, 2), (3, 3)] {
        let (id, ttl) = grant_lease(&mut etcd, expected);
        assert_eq!(ttl, granted);
        let digits = format!("{:x}", id.0).len();
        assert!((14..=16).contains(&digits), "{id}");
    }
}

#[test]
fn expired_lease_deletes_attached_keys() {
    let mut etcd = TestCluster::new();
    let (id, _) = grant_lease(&mut etcd, 2);
    put_with_lease(&mut etcd, "a", id);
    put_with_lease(&mut etcd, "b", id);
    assert_eq!(ttl_and_key_count(&mut etcd, id), (1, 2));
    etcd.advance(4 * SECOND);
    assert_eq!(etcd.get(&[1], "a"), Ok(None));
    assert_eq!(ttl_and_key_count(&mut etcd, id), (-1, 0));
    let response = etcd
        .call(&[1], Call::Store(Request::get("b", false)))
        .unwrap();
    assert_eq!(
        response.header.revision, 4,
        "both are deleted in one revision"
    );
}

#[test]
fn keep_alive_via_follower_renews_lease_until_revoked() {
    let mut etcd = TestCluster::new();
    let (id, _) = grant_lease(&mut etcd, 3);
    put_with_lease(&mut etcd, "a", id);
    let process = etcd.spawn(&[2], ClientSubcommand::KeepAlive(id));
    etcd.advance(10 * SECOND);
    assert_eq!(etcd.get(&[1], "a"), Ok(Some("v".to_owned())));
    etcd.call(&[1], Call::Store(Request::LeaseRevoke(id)))
        .unwrap();
    etcd.advance(3 * SECOND);
    let events = etcd.program_events(process);
    assert!(matches!(events[0], ProgramEvent::KeptAlive { ttl: 3, .. }));
    assert_eq!(
        events[events.len() - 2..],
        [
            ProgramEvent::LeaseGone { id },
            ProgramEvent::Ended(ProgramExit::Done)
        ]
    );
}

#[test]
fn new_leader_resets_lease_ttl() {
    let mut etcd = TestCluster::new();
    let (id, _) = grant_lease(&mut etcd, 10);
    etcd.advance(8 * SECOND);
    assert!(ttl_and_key_count(&mut etcd, id).0 <= 1);
    etcd.crash(1);
    etcd.advance(4 * SECOND);
    let left = ttl_and_key_count(&mut etcd, id).0;
    assert!((6..=11).contains(&left), "{left}");
}

/// Returns the results that a keep-alive program has reported: a TTL for each renewal, or `None` once the lease is
/// gone.
fn keep_alive_ttls(etcd: &TestCluster, process: ProcessId) -> Vec<Option<i64>> {
    let events = etcd.program_events(process).into_iter();
    let ttls = events.filter_map(|event| match event {
        ProgramEvent::KeptAlive { ttl, .. } => Some(Some(ttl)),
        ProgramEvent::LeaseGone { .. } => Some(None),
        _ => None,
    });
    ttls.collect()
}

fn isolate_leader(etcd: &mut TestCluster) {
    let links = Links::Of(NodeId(1));
    etcd.act(Action::CutLinks { links });
}

fn heal_links(etcd: &mut TestCluster) {
    let links = Links::BetweenMembers;
    etcd.act(Action::MendLinks { links });
}

/// Returns a cluster whose isolated leader has proposed to revoke an expired lease but cannot commit the proposal.
fn expire_lease_on_isolated_leader(edition: u64) -> (TestCluster, LeaseId) {
    let mut etcd = TestCluster::with_options(WorldOptions {
        edition,
        ..WorldOptions::etcd()
    });
    let (id, _) = grant_lease(&mut etcd, 2);
    put_with_lease(&mut etcd, "a", id);
    // The leader checks for expired leases every 500 ms, counted from the start of the simulation.
    let expiry = etcd.world.now().after(2 * SECOND).0;
    let next_check = expiry.next_multiple_of(SECOND / 2);
    etcd.advance(next_check - SECOND / 5 - etcd.world.now().0);
    isolate_leader(&mut etcd);
    etcd.advance(SECOND / 4);
    (etcd, id)
}

#[test]
fn keep_alive_waits_for_pending_revoke() {
    let (mut etcd, id) = expire_lease_on_isolated_leader(EDITION);
    let process = etcd.spawn(&[1], ClientSubcommand::KeepAlive(id));
    etcd.advance(SECOND / 10);
    assert_eq!(
        keep_alive_ttls(&etcd, process),
        [],
        "the revoke is still pending"
    );
    heal_links(&mut etcd);
    etcd.advance(SECOND);
    assert_eq!(etcd.leader(), Some(1));
    assert_eq!(keep_alive_ttls(&etcd, process), [None]);
    assert_eq!(etcd.get(&[1], "a"), Ok(None));
}

#[test]
fn lease_survives_uncommitted_revoke_under_new_leader() {
    let (mut etcd, id) = expire_lease_on_isolated_leader(EDITION);
    let process = etcd.spawn(&[1], ClientSubcommand::KeepAlive(id));
    etcd.advance(5 * SECOND / 2);
    assert_ne!(etcd.leader(), Some(1));
    assert_eq!(
        keep_alive_ttls(&etcd, process),
        [],
        "an isolated member cannot respond"
    );
    heal_links(&mut etcd);
    etcd.advance(SECOND);
    assert_eq!(keep_alive_ttls(&etcd, process)[0], Some(2));
    assert_eq!(etcd.get(&[1], "a"), Ok(Some("v".to_owned())));
}

#[test]
fn edition_0_renews_lease_with_pending_revoke() {
    let (mut etcd, id) = expire_lease_on_isolated_leader(0);
    let process = etcd.spawn(&[1], ClientSubcommand::KeepAlive(id));
    etcd.advance(SECOND / 10);
    assert_eq!(keep_alive_ttls(&etcd, process), [Some(2)]);
}

/// Crashes the leader right after it acknowledges a lease grant, then starts a keep-alive. The followers have the grant
/// in their logs but don't yet know that it is committed.
fn grant_then_crash_leader(edition: u64) -> (TestCluster, ProcessId) {
    let mut etcd = TestCluster::with_options(WorldOptions {
        edition,
        ..WorldOptions::etcd()
    });
    let (ttl, id) = (10, LeaseId(77));
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
    let process = etcd.spawn(&[1], ClientSubcommand::Call(Call::Store(grant)));
    let applied = |etcd: &TestCluster, member| {
        let server = etcd.world.member(NodeId(member)).and_then(|m| m.server());
        server.is_some_and(|server| server.store().lease(id).is_some())
    };
    while !applied(&etcd, 1) {
        etcd.world.step();
    }
    isolate_leader(&mut etcd);
    etcd.advance(SECOND / 100);
    single_response(&etcd.program_events(process)).unwrap();
    assert!(!applied(&etcd, 2) && !applied(&etcd, 3));
    etcd.crash(1);
    etcd.act(Action::CutLinks {
        links: Links::BetweenMembers,
    });
    etcd.advance(3 * SECOND);
    // The keep-alive waits until a leader is elected.
    let process = etcd.spawn(&[2], ClientSubcommand::KeepAlive(id));
    etcd.advance(SECOND / 100);
    heal_links(&mut etcd);
    etcd.advance(5 * SECOND);
    (etcd, process)
}

#[test]
fn new_leader_defers_keep_alive_until_grants_are_applied() {
    let (etcd, process) = grant_then_crash_leader(EDITION);
    assert_eq!(keep_alive_ttls(&etcd, process)[0], Some(10));
    let (etcd, process) = grant_then_crash_leader(0);
    assert_eq!(
        keep_alive_ttls(&etcd, process),
        [None],
        "edition 0 reports the lease as gone"
    );
}

#[test]
fn lease_grant_is_retried_after_crash_but_put_is_not() {
    let crash_during_call = |edition, call: Call| {
        let mut etcd = TestCluster::with_options(WorldOptions {
            edition,
            ..WorldOptions::etcd()
        });
        // Isolate the leader so that it cannot commit the entry before it crashes.
        isolate_leader(&mut etcd);
        let process = etcd.spawn(&[1, 2, 3], ClientSubcommand::Patient(call));
        etcd.advance(SECOND / 10);
        etcd.crash(1);
        heal_links(&mut etcd);
        etcd.advance(8 * SECOND);
        single_response(&etcd.program_events(process)).map(|_| ())
    };
    let (ttl, id) = (10, LeaseId(77));
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
    let lost = Err("error reading from server: EOF".to_owned());
    assert_eq!(
        crash_during_call(EDITION, Call::Store(grant.clone())),
        Ok(())
    );
    assert_eq!(crash_during_call(0, Call::Store(grant)), lost);
    assert_eq!(
        crash_during_call(EDITION, Call::Store(Request::put("a", "b"))),
        lost
    );
}

#[test]
fn leases_expire_without_noop_entry() {
    let mut options = WorldOptions::etcd();
    options.raft.rules = Rules::all().without(Rule::NoopAtStart);
    let mut etcd = TestCluster::with_options(options);
    let (id, _) = grant_lease(&mut etcd, 2);
    etcd.crash(1);
    etcd.advance(10 * SECOND);
    let server = etcd.world.member(NodeId(2)).unwrap().server().unwrap();
    assert_eq!(server.store().lease(id), None);
}

#[test]
fn lease_list_is_sorted_by_expiry() {
    let mut etcd = TestCluster::new();
    let leases = [500, 100, 300].map(|ttl| grant_lease(&mut etcd, ttl).0);
    let response = etcd.call(&[1], Call::LeaseList).unwrap();
    let expected = vec![leases[1], leases[2], leases[0]];
    assert_eq!(response.body, CallResponseBody::Leases(expected));
}

fn lock_subcommand(hold: bool) -> ClientSubcommand {
    ClientSubcommand::Lock(Lock {
        name: "m".into(),
        ttl: 60,
        hold,
    })
}

#[test]
fn released_lock_passes_to_next_waiter() {
    let mut etcd = TestCluster::new();
    let first = etcd.spawn(&[1], lock_subcommand(true));
    etcd.advance(SECOND);
    let second = etcd.spawn(&[2], lock_subcommand(true));
    etcd.advance(SECOND);
    let held = |etcd: &TestCluster, process| {
        let is_held = |event: &ProgramEvent| matches!(event, ProgramEvent::Locked { .. });
        etcd.program_events(process).iter().any(is_held)
    };
    assert!(held(&etcd, first) && !held(&etcd, second));
    assert_eq!(etcd.program_events(second), [ProgramEvent::Ready]);
    etcd.interrupt(first);
    etcd.advance(SECOND);
    assert!(held(&etcd, second));
    let ended = ProgramEvent::Ended(ProgramExit::Interrupted);
    assert_eq!(etcd.program_events(first).last(), Some(&ended));
}

#[test]
fn lock_for_command_is_released_immediately() {
    let mut etcd = TestCluster::new();
    let (events, _) = etcd.run(&[1], lock_subcommand(false));
    let [
        ProgramEvent::Ready,
        ProgramEvent::Locked { key, .. },
        ProgramEvent::Ended(ProgramExit::Done),
    ] = &events[..]
    else {
        panic!("{events:?}");
    };
    let key = String::from_utf8_lossy(key).into_owned();
    assert!(key.starts_with("m/"), "{key}");
    let response = etcd
        .call(&[1], Call::Store(Request::get(key, false)))
        .unwrap();
    assert_eq!(first_value(&response), None);
}

#[test]
fn next_candidate_wins_after_resign_and_observers_see_it() {
    let mut etcd = TestCluster::new();
    let elect = |proposal: &'static str| {
        ClientSubcommand::Elect(Elect {
            name: "job".into(),
            proposal: proposal.into(),
            ttl: 60,
        })
    };
    let alice = etcd.spawn(&[1], elect("alice"));
    etcd.advance(SECOND);
    let listen = etcd.spawn(&[3], ClientSubcommand::Observe("job".into()));
    etcd.advance(SECOND);
    let bob = etcd.spawn(&[2], elect("bob"));
    etcd.advance(SECOND);
    let responses = |etcd: &TestCluster, process| {
        let events = etcd.program_events(process).into_iter();
        let responses = events.filter_map(|event| match event {
            ProgramEvent::Answered {
                answer: response, ..
            } => Some(response),
            _ => None,
        });
        responses
            .map(|response: CallResponse| first_value(&response).unwrap())
            .collect::<Vec<_>>()
    };
    assert_eq!(responses(&etcd, alice), ["alice"]);
    assert!(responses(&etcd, bob).is_empty());
    etcd.interrupt(alice);
    etcd.advance(SECOND);
    assert_eq!(responses(&etcd, bob), ["bob"]);
    assert_eq!(responses(&etcd, listen), ["alice", "bob"]);
}
