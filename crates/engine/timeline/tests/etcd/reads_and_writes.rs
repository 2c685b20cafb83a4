//! Reads and writes through any member, including while members are down.

use super::{TestCluster, endpoints, single_response};
use crate::support::sessions::SECOND;
use quorum_cluster::{Action, Call, ClientId, ClientSubcommand, Program, Workload};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::DiskOptions;

#[test]
fn any_member_serves_reads_and_writes() {
    let mut etcd = TestCluster::new();
    for member in 1..=3 {
        assert_eq!(etcd.put(&[member], "k", "v"), Ok(()));
        assert_eq!(etcd.get(&[member], "k"), Ok(Some("v".to_owned())));
    }
}

#[test]
fn response_header_identifies_member() {
    let mut etcd = TestCluster::new();
    let response = etcd
        .call(&[2], Call::Store(Request::put("k", "v")))
        .unwrap();
    assert_eq!(response.header.member_id, 0x91bc_3c39_8fb3_c146);
    assert_eq!(response.header.revision, 2);
}

#[test]
fn client_times_out_when_all_members_are_down() {
    let mut etcd = TestCluster::new();
    for member in 1..=3 {
        etcd.crash(member);
    }
    for call in [
        Request::get("k", false),
        Request::put("k", "v"),
        Request::get("k", true),
    ] {
        let (events, took) = etcd.run(&[1, 2, 3], ClientSubcommand::Call(Call::Store(call)));
        assert_eq!(
            single_response(&events).unwrap_err(),
            "context deadline exceeded"
        );
        assert_eq!(took, 5);
    }
}

#[test]
fn client_fails_over_to_live_endpoint() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "k", "v").unwrap();
    etcd.crash(3);
    assert_eq!(etcd.get(&[3, 1], "k"), Ok(Some("v".to_owned())));
    assert_eq!(etcd.put(&[3, 2], "k", "w"), Ok(()));
    assert_eq!(
        etcd.get(&[3], "k").unwrap_err(),
        "context deadline exceeded"
    );
}

#[test]
fn write_appended_without_quorum_commits_after_recovery() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "k", "v1").unwrap();
    etcd.crash(2);
    etcd.crash(3);
    let program = Program {
        command_timeout_us: 20 * SECOND,
        ..Program::request(endpoints(&[1]), Request::put("k", "v2"))
    };
    let (events, took) = etcd.run_program(program);
    assert_eq!(
        single_response(&events).unwrap_err(),
        "etcdserver: request timed out"
    );
    assert_eq!(took, 7);
    assert_eq!(etcd.read(&[1], "k", true), Ok(Some("v1".to_owned())));
    assert_eq!(
        etcd.put(&[1], "k", "v3").unwrap_err(),
        "context deadline exceeded"
    );
    etcd.restart(2);
    etcd.advance(5 * SECOND);
    assert_eq!(etcd.get(&[1], "k"), Ok(Some("v2".to_owned())));
}

#[test]
fn write_without_leader_fails_at_command_timeout() {
    let mut etcd = TestCluster::new();
    etcd.crash(2);
    etcd.crash(3);
    etcd.advance(4 * SECOND);
    let program = Program {
        command_timeout_us: 20 * SECOND,
        ..Program::request(endpoints(&[1]), Request::put("k", "v2"))
    };
    let (events, took) = etcd.run_program(program);
    assert_eq!(
        single_response(&events).unwrap_err(),
        "context deadline exceeded"
    );
    assert_eq!(took, 20);
}

#[test]
fn linearizable_read_waits_for_new_leader() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "k", "1").unwrap();
    etcd.crash(1);
    assert_eq!(etcd.get(&[2], "k"), Ok(Some("1".to_owned())));
}

#[test]
fn member_started_without_quorum_serves_no_requests() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "k", "1").unwrap();
    for member in 1..=3 {
        etcd.crash(member);
    }
    etcd.restart(2);
    etcd.advance(3 * SECOND);
    assert_eq!(
        etcd.read(&[2], "k", true).unwrap_err(),
        "context deadline exceeded"
    );
    etcd.act(Action::Restart { member: NodeId(1) });
    etcd.advance(5 * SECOND);
    assert_eq!(etcd.read(&[2], "k", true), Ok(Some("1".to_owned())));
}

#[test]
fn program_with_too_many_endpoints_is_rejected() {
    use quorum_cluster::{ActionError, ClientId, ProgramRefusal};
    let mut etcd = TestCluster::new();
    let program = Program::request(vec![String::new(); 257], Request::get("k", false));
    let rejected = etcd.world.act(Action::Run {
        client: ClientId(0),
        program: Box::new(program),
        typed: String::new(),
    });
    assert_eq!(
        rejected,
        Err(ActionError::Program(ProgramRefusal::TooMany(257)))
    );
}

/// Tests etcd's `maxGapBetweenApplyAndCommitIndex`. A follower with a stalled disk learns the commit index, but cannot
/// apply entries that it has not persisted.
#[test]
fn member_with_5000_unapplied_entries_rejects_writes() {
    let mut etcd = TestCluster::new();
    let leader = etcd.world.leader().unwrap().id();
    assert_ne!(leader, NodeId(2), "the lagging member must be a follower");
    etcd.act(Action::StallDisk { member: NodeId(2) });
    // The leader stops sending after 512 unacknowledged messages. A slow disk makes it batch many entries per message.
    etcd.act(Action::SetDisk {
        member: leader,
        disk: DiskOptions {
            sync_us: 40_000,
            ..DiskOptions::default()
        },
    });
    etcd.act(Action::SetLoad {
        client: ClientId(3),
        load: Some(Workload {
            per_second: Workload::MAX_PER_SECOND,
            reads: 0,
            swaps: 0,
            members: vec![NodeId(1), NodeId(3)],
            ..Workload::default()
        }),
    });
    let early = etcd.spawn(
        &[2],
        ClientSubcommand::Call(Call::Store(Request::put("a", "1"))),
    );
    etcd.advance(7 * SECOND);
    let early = single_response(&etcd.program_events(early));
    assert_eq!(early.unwrap_err(), "context deadline exceeded");
    etcd.act(Action::SetLoad {
        client: ClientId(3),
        load: None,
    });
    etcd.advance(6 * SECOND);
    etcd.trace.clear();
    let behind = etcd
        .world
        .member(NodeId(2))
        .unwrap()
        .server()
        .unwrap()
        .node();
    assert!(behind.commit_index().0 - behind.applied_index().0 > 5_000);
    let rejected = etcd.put(&[2], "b", "1");
    assert_eq!(rejected.unwrap_err(), "etcdserver: too many requests");
    // The other members have applied everything.
    assert_eq!(etcd.put(&[1], "c", "1"), Ok(()));
    etcd.act(Action::ResumeDisk { member: NodeId(2) });
    etcd.advance(60 * SECOND);
    assert_eq!(etcd.put(&[2], "b", "2"), Ok(()));
    assert_eq!(etcd.get(&[1], "b"), Ok(Some("2".to_owned())));
}
