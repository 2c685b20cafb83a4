//! Adding, promoting and removing members, and leadership transfer.

use super::{TestCluster, endpoints, single_response};
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, ActionError, Call, CallResponseBody, ClientError, ClientSubcommand, EDITION,
    MemberInfo, MemberUrls, NewMember, ProgramError, ProgramEvent, ProgramExit, TraceEventKind,
    WorldOptions, member_id,
};
use quorum_kv::{CompactionRequest, Request};
use quorum_raft::NodeId;

fn add_member(etcd: &mut TestCluster, port: u64, learner: bool) -> Result<MemberInfo, String> {
    let new = NewMember {
        peer_urls: vec![format!("http://127.0.0.1:{port}")],
        learner,
    };
    let response = etcd.call(&[1], Call::MemberAdd(new))?;
    match response.body {
        CallResponseBody::Members { member, .. } => Ok(*member.unwrap()),
        other => panic!("{other:?}"),
    }
}

fn list_members(etcd: &mut TestCluster) -> Vec<MemberInfo> {
    match etcd.call(&[1], Call::MemberList(true)).unwrap().body {
        CallResponseBody::Members { members, .. } => members,
        other => panic!("{other:?}"),
    }
}

fn member_names(etcd: &mut TestCluster) -> Vec<String> {
    let describe = |member: MemberInfo| match (member.name.as_str(), member.is_learner) {
        ("", _) => "unstarted".to_owned(),
        (name, true) => format!("{name} learns"),
        (name, false) => name.to_owned(),
    };
    list_members(etcd).into_iter().map(describe).collect()
}

#[test]
fn learner_joins_is_promoted_and_votes() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "before", "joining").unwrap();
    let added = add_member(&mut etcd, 42380, true).unwrap();
    assert_eq!(
        member_names(&mut etcd),
        ["infra1", "infra2", "infra3", "unstarted"]
    );
    let promote = Call::MemberPromote(added.id);
    assert_eq!(
        etcd.call(&[1], promote.clone()).unwrap_err(),
        "etcdserver: can only promote a learner member which is in sync with leader"
    );
    assert_eq!(
        add_member(&mut etcd, 52380, true).unwrap_err(),
        "etcdserver: too many learner members in cluster"
    );
    etcd.act(Action::Join { member: NodeId(4) });
    etcd.advance(2 * SECOND);
    assert_eq!(
        member_names(&mut etcd),
        ["infra1", "infra2", "infra3", "infra4 learns"]
    );
    assert_eq!(
        etcd.get(&[4], "before").unwrap_err(),
        "etcdserver: rpc not supported for learner"
    );
    assert_eq!(
        etcd.read(&[4], "before", true),
        Ok(Some("joining".to_owned()))
    );
    etcd.call(&[2], promote.clone()).unwrap();
    assert_eq!(
        etcd.call(&[1], promote).unwrap_err(),
        "etcdserver: can only promote a learner member"
    );
    etcd.advance(SECOND);
    assert_eq!(etcd.put(&[4], "now", "voter"), Ok(()));
    etcd.crash(2);
    etcd.crash(1);
    etcd.advance(5 * SECOND);
    assert_eq!(etcd.leader(), None, "two of four voters are not a quorum");
}

#[test]
fn request_rejected_by_learner_fails_over() {
    for edition in [EDITION, 0] {
        let mut etcd = TestCluster::with_options(WorldOptions {
            edition,
            ..WorldOptions::etcd()
        });
        add_member(&mut etcd, 42380, true).unwrap();
        etcd.act(Action::Join { member: NodeId(4) });
        etcd.advance(2 * SECOND);
        let rejection = "etcdserver: rpc not supported for learner".to_owned();
        assert_eq!(etcd.put(&[4], "a", "1"), Err(rejection.clone()));
        // The endpoint that connects first is random, so send several requests.
        etcd.advance(SECOND);
        let responses: Vec<_> = (0..8).map(|_| etcd.put(&[4, 1], "a", "1")).collect();
        assert_eq!(
            responses.contains(&Err(rejection)),
            edition == 0,
            "{responses:?}"
        );
    }
}

#[test]
fn learner_is_promoted_after_leader_crash() {
    let mut etcd = TestCluster::new();
    let added = add_member(&mut etcd, 42380, true).unwrap();
    etcd.act(Action::Join { member: NodeId(4) });
    etcd.advance(2 * SECOND);
    etcd.crash(1);
    assert!(etcd.call(&[2], Call::MemberPromote(added.id)).is_ok());
}

#[test]
fn unstarted_voter_blocks_next_member_add() {
    let mut etcd = TestCluster::new();
    assert_eq!(
        add_member(&mut etcd, 22380, false).unwrap_err(),
        "etcdserver: Peer URLs already exists"
    );
    let added = add_member(&mut etcd, 42380, false).unwrap();
    assert_eq!(
        add_member(&mut etcd, 52380, false).unwrap_err(),
        "etcdserver: unhealthy cluster"
    );
    let moved = MemberUrls {
        id: added.id,
        peer_urls: vec!["http://127.0.0.1:42390".to_owned()],
    };
    etcd.call(&[1], Call::MemberUpdate(moved)).unwrap();
    assert_eq!(
        list_members(&mut etcd)[3].peer_urls,
        ["http://127.0.0.1:42390"]
    );
    etcd.call(&[1], Call::MemberRemove(added.id)).unwrap();
    for call in [
        Call::MemberRemove(added.id),
        Call::MemberPromote(0x1234),
        Call::MemberUpdate(MemberUrls {
            id: 0x1234,
            peer_urls: vec!["http://127.0.0.1:1".to_owned()],
        }),
    ] {
        let error = etcd.call(&[1], call).unwrap_err();
        assert_eq!(error, ClientError::MemberNotFound.to_string());
    }
    assert_eq!(member_names(&mut etcd), ["infra1", "infra2", "infra3"]);
}

fn single_member_cluster() -> TestCluster {
    TestCluster::with_options(WorldOptions {
        members: 1,
        ..WorldOptions::etcd()
    })
}

#[test]
fn single_member_cluster_grows_to_three() {
    let mut etcd = single_member_cluster();
    etcd.put(&[1], "before", "growing").unwrap();
    add_member(&mut etcd, 22380, false).unwrap();
    let few = "etcdserver: re-configuration failed due to not enough started members";
    assert_eq!(add_member(&mut etcd, 32380, false).unwrap_err(), few);
    etcd.act(Action::Join { member: NodeId(2) });
    etcd.advance(6 * SECOND);
    assert_eq!(member_names(&mut etcd), ["infra1", "infra2"]);
    assert_eq!(etcd.get(&[2], "before"), Ok(Some("growing".to_owned())));
    add_member(&mut etcd, 32380, false).unwrap();
    etcd.act(Action::Join { member: NodeId(3) });
    etcd.advance(2 * SECOND);
    assert_eq!(member_names(&mut etcd), ["infra1", "infra2", "infra3"]);
}

/// Returns whether Raft's configuration and the member list have the same voters and learners.
fn conf_matches_membership(etcd: &TestCluster) -> bool {
    etcd.world
        .members()
        .filter_map(|member| member.server())
        .all(|server| {
            let conf = server.node().conf();
            let listed = |learners: bool| -> Vec<NodeId> {
                let members = server.membership().members();
                let of = members.filter(|(_, info)| info.is_learner == learners);
                of.map(|(id, _)| id).collect()
            };
            conf.voters == listed(false) && conf.learners == listed(true)
        })
}

#[test]
fn concurrent_adds_keep_conf_and_membership_consistent() {
    for apart in 0..20 {
        let mut etcd = TestCluster::new();
        let new = |port: u64, learner| {
            let peer_urls = vec![format!("http://127.0.0.1:{port}")];
            ClientSubcommand::Call(Call::MemberAdd(NewMember { peer_urls, learner }))
        };
        etcd.spawn(&[2], new(42380, false));
        etcd.advance(apart * 200);
        etcd.spawn(&[3], new(52380, true));
        etcd.advance(8 * SECOND);
        assert!(conf_matches_membership(&etcd), "{} µs apart", apart * 200);
    }
}

#[test]
fn concurrent_learner_adds_admit_only_one() {
    for apart in 0..20 {
        let mut etcd = TestCluster::new();
        for (member, port) in [(2, 42380), (3, 52380)] {
            let peer_urls = vec![format!("http://127.0.0.1:{port}")];
            let learner = true;
            let new = NewMember { peer_urls, learner };
            etcd.spawn(&[member], ClientSubcommand::Call(Call::MemberAdd(new)));
            etcd.advance(apart * 200);
        }
        etcd.advance(8 * SECOND);
        assert!(conf_matches_membership(&etcd), "{} µs apart", apart * 200);
        assert_eq!(member_names(&mut etcd).len(), 4, "{} µs apart", apart * 200);
    }
}

#[test]
fn member_add_is_rejected_while_voter_is_down() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    for learner in [false, true] {
        assert_eq!(
            add_member(&mut etcd, 42380, learner).unwrap_err(),
            "etcdserver: unhealthy cluster"
        );
    }
    etcd.restart(3);
    etcd.advance(SECOND);
    let soon = add_member(&mut etcd, 42380, true).unwrap_err();
    assert_eq!(soon, "etcdserver: unhealthy cluster");
    etcd.advance(5 * SECOND);
    assert!(add_member(&mut etcd, 42380, true).is_ok());
}

#[test]
fn member_remove_is_rejected_if_quorum_would_be_lost() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    let remove = |member| Call::MemberRemove(member_id(NodeId(member)));
    let rejection = etcd.call(&[1], remove(2)).unwrap_err();
    assert_eq!(rejection, "etcdserver: unhealthy cluster");
    assert!(etcd.call(&[1], remove(3)).is_ok());
}

#[test]
fn removed_member_exits_and_cannot_restart() {
    let mut etcd = TestCluster::new();
    etcd.call(&[1], Call::MemberRemove(member_id(NodeId(2))))
        .unwrap();
    etcd.advance(4 * SECOND);
    let removed = etcd.world.member(NodeId(2)).unwrap();
    assert!(removed.server().is_none());
    etcd.restart(2);
    let removed = etcd.world.member(NodeId(2)).unwrap();
    let message = "the member has been permanently removed from the cluster";
    assert_eq!(removed.failure(), Some(message));
    assert_eq!(etcd.put(&[3], "k", "v"), Ok(()));
}

#[test]
fn cluster_stays_available_after_leader_is_removed() {
    let mut etcd = TestCluster::new();
    etcd.call(&[2], Call::MemberRemove(member_id(NodeId(1))))
        .unwrap();
    etcd.advance(5 * SECOND);
    assert!(etcd.world.member(NodeId(1)).unwrap().server().is_none());
    assert_eq!(etcd.put(&[3], "k", "v"), Ok(()));
}

#[test]
fn only_added_members_can_join() {
    let mut etcd = TestCluster::new();
    let join = |member| Action::Join { member };
    assert_eq!(
        etcd.world.act(join(NodeId(4))),
        Err(ActionError::NotAdded(NodeId(4)))
    );
    assert_eq!(
        etcd.world.act(join(NodeId(3))),
        Err(ActionError::HasStarted(NodeId(3)))
    );
}

#[test]
fn member_list_needs_quorum_but_status_does_not() {
    let mut etcd = TestCluster::new();
    etcd.crash(2);
    etcd.crash(3);
    etcd.advance(4 * SECOND);
    assert_eq!(
        etcd.call(&[1], Call::MemberList(true)).unwrap_err(),
        "context deadline exceeded"
    );
    let CallResponseBody::Status(status) = etcd.call(&[1], Call::Status).unwrap().body else {
        panic!();
    };
    assert_eq!(
        (status.leader, &status.errors[..]),
        (0, &["etcdserver: no leader".to_owned()][..])
    );
}

#[test]
fn move_leader_requires_leader_endpoint() {
    let mut etcd = TestCluster::new();
    let to = |member| member_id(NodeId(member));
    let (events, _) = etcd.run(&[1, 2, 3], ClientSubcommand::MoveLeader(to(2)));
    let moved = ProgramEvent::Moved {
        from: to(1),
        to: to(2),
    };
    assert_eq!(events, [moved, ProgramEvent::Ended(ProgramExit::Done)]);
    assert_eq!(etcd.leader(), Some(2));
    let (events, _) = etcd.run(&[1], ClientSubcommand::MoveLeader(to(3)));
    assert_eq!(events[0], ProgramEvent::NoLeaderEndpoint);
    let (events, _) = etcd.run(&[2], ClientSubcommand::MoveLeader(0x1234));
    assert_eq!(
        single_response(&events).unwrap_err(),
        "etcdserver: bad leader transferee"
    );
    let (events, _) = etcd.run(&[2], ClientSubcommand::MoveLeader(to(2)));
    assert!(matches!(events[0], ProgramEvent::Moved { .. }));
    etcd.crash(3);
    let (events, took) = etcd.run(&[3, 2], ClientSubcommand::MoveLeader(to(1)));
    assert_eq!(
        single_response(&events).unwrap_err(),
        "context deadline exceeded"
    );
    assert_eq!(took, 5);
}

#[test]
fn status_is_queried_sequentially_and_health_concurrently() {
    let mut etcd = TestCluster::new();
    etcd.crash(2);
    etcd.crash(3);
    etcd.advance(4 * SECOND);
    let (events, took) = etcd.run(&[1, 2, 3], ClientSubcommand::Each(Call::Status));
    let [
        ProgramEvent::Answered { endpoint, .. },
        ProgramEvent::Failed { error, .. },
        ProgramEvent::Failed { .. },
        _,
    ] = &events[..]
    else {
        panic!("{events:?}");
    };
    assert_eq!(*endpoint, endpoints(&[1])[0]);
    assert_eq!(*error, ProgramError::Call(ClientError::DeadlineExceeded));
    assert_eq!(took, 10);
    let (events, took) = etcd.run(&[1, 2, 3], ClientSubcommand::Health);
    let is_unhealthy = |event: &&ProgramEvent| matches!(event, ProgramEvent::Health { error: Some(message), .. } if message == "context deadline exceeded");
    assert_eq!((events.iter().filter(is_unhealthy).count(), took), (3, 5));
}

#[test]
fn health_latency_covers_only_its_read() {
    let mut etcd = TestCluster::new();
    let start = etcd.world.now();
    etcd.run(&[2], ClientSubcommand::Health);
    let report = etcd.trace.iter().rev().find_map(|event| match &event.fact {
        TraceEventKind::Ran {
            event: program_event,
            ..
        } => match **program_event {
            ProgramEvent::Health { took_us, .. } => Some((event.time.since(start), took_us)),
            _ => None,
        },
        _ => None,
    });
    let (elapsed, took) = report.unwrap();
    // The health check also fetches the alarms after the read, which the reported latency excludes.
    assert!(took > 0 && elapsed > took * 3 / 2, "{elapsed} {took}");
}

#[test]
fn health_reports_active_alarms() {
    let mut etcd = TestCluster::with_options(WorldOptions {
        quota_bytes: 4096,
        ..WorldOptions::etcd()
    });
    let message = "etcdserver: mvcc: database space exceeded";
    assert_eq!(etcd.put(&[1], "k", "v").unwrap_err(), message);
    assert_eq!(
        etcd.call(&[1], Call::Store(Request::delete("k")))
            .map(|_| ()),
        Ok(())
    );
    let (events, _) = etcd.run(&[2], ClientSubcommand::HealthOfMembers);
    let is_unhealthy = |event: &&ProgramEvent| matches!(event, ProgramEvent::Health { error: Some(message), .. } if message == "Active Alarm(s): NOSPACE ");
    assert_eq!(events.iter().filter(is_unhealthy).count(), 3);
    let (events, _) = etcd.run(&[1], ClientSubcommand::Disarm);
    assert_eq!(events.len(), 2);
    let (events, _) = etcd.run(&[1], ClientSubcommand::Health);
    assert!(matches!(
        events[0],
        ProgramEvent::Health { error: None, .. }
    ));
    assert_eq!(etcd.put(&[1], "k", "v").unwrap_err(), message);
}

#[test]
fn member_flags_match_startup_configuration() {
    let mut etcd = TestCluster::new();
    add_member(&mut etcd, 42380, true).unwrap();
    etcd.act(Action::Join { member: NodeId(4) });
    etcd.advance(2 * SECOND);
    let line = |etcd: &TestCluster, member| {
        let flags = quorum_cluster::member_flags(&etcd.world, NodeId(member)).into_iter();
        let words = flags.map(|(flag, value)| format!("{flag} {value}"));
        words.collect::<Vec<_>>().join("\n")
    };
    let peers =
        "infra1=http://127.0.0.1:2380,infra2=http://127.0.0.1:22380,infra3=http://127.0.0.1:32380";
    let expected = |name: &str, port: &str, more: &str, state: &str| {
        let (client, peer) = (
            format!("http://127.0.0.1:{port}79"),
            format!("http://127.0.0.1:{port}80"),
        );
        format!(
            "--name {name}\n--listen-client-urls {client}\n--advertise-client-urls {client}\n\
             --listen-peer-urls {peer}\n--initial-advertise-peer-urls {peer}\n\
             --initial-cluster-token etcd-cluster-1\n--initial-cluster {peers}{more}\n\
             --initial-cluster-state {state}"
        )
    };
    assert_eq!(line(&etcd, 2), expected("infra2", "223", "", "new"));
    let fourth = ",infra4=http://127.0.0.1:42380";
    assert_eq!(
        line(&etcd, 4),
        expected("infra4", "423", fourth, "existing")
    );
}

#[test]
fn db_size_survives_compaction_and_restart_until_defrag() {
    let mut options = WorldOptions::etcd();
    // Make members restart from a Raft snapshot, which does not contain the space that compaction has freed.
    options.raft.compaction_distance = 1;
    let mut etcd = TestCluster::with_options(options);
    let sizes = |etcd: &mut TestCluster| match etcd.call(&[2], Call::Status).unwrap().body {
        CallResponseBody::Status(status) => (status.db_size, status.db_size_in_use),
        other => panic!("{other:?}"),
    };
    for _ in 0..20 {
        let put = Request::put("k", vec![0; 8_000]);
        etcd.call(&[1], Call::Store(put)).unwrap();
    }
    let compaction = Request::Compaction(CompactionRequest {
        revision: 21,
        physical: true,
    });
    etcd.call(&[1], Call::Store(compaction)).unwrap();
    let (before, in_use) = sizes(&mut etcd);
    assert!(before > 160_000 && in_use < 40_000, "{before}, {in_use}");
    etcd.crash(2);
    etcd.restart(2);
    etcd.advance(SECOND);
    assert_eq!(sizes(&mut etcd), (before, in_use));
    etcd.call(&[2], Call::Defragment).unwrap();
    assert_eq!(sizes(&mut etcd), (in_use, in_use));
}
