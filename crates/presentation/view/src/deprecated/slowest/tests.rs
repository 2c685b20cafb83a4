//! Tests of the latency breakdown of the slowest requests.

use super::*;
use crate::test_support::{send, three_members};
use quorum_cluster::{Action, Address, ClientId, Links, TraceEventKind, WorldOptions};
use quorum_kv::Request;
use quorum_sim::{DiskOptions, SimTime};

const SECOND: u64 = 1_000_000;
const WHOLE_RUN: TimeWindow = TimeWindow {
    from: 0,
    span_us: 10 * SECOND,
};

/// Starts a three-member cluster with long timeouts. Returns the session and the leader.
fn start_cluster() -> (Session, NodeId) {
    let options = WorldOptions {
        client_timeout_us: 5 * SECOND,
        request_timeout_us: 7 * SECOND,
        ..WorldOptions::with_members(3)
    };
    let mut session = Session::new(options, 7).unwrap();
    session.advance(SECOND);
    let leader = session.world().leader().unwrap().id();
    (session, leader)
}

fn slowest_after(setup: impl FnOnce(&mut Session, NodeId)) -> Vec<Slow> {
    let (mut session, leader) = start_cluster();
    setup(&mut session, leader);
    let ids = session.world().members().map(|member| member.id());
    let follower = { ids }.find(|id| *id != leader).unwrap();
    send(&mut session, 0, follower, Request::put("name", "joe"));
    session.advance(4 * SECOND);
    slowest(&session, WHOLE_RUN, "", true)
}

fn main_cause(slow: &[Slow]) -> (Cause, u64) {
    let (cause, us, _) = &slow[0].parts[0];
    (*cause, *us)
}

#[test]
fn latency_without_faults_is_attributed_to_network() {
    let slow = slowest_after(|_, _| {});
    assert_eq!(slow.len(), 1);
    assert_eq!(slow[0].answered, Some(true));
    assert_eq!(main_cause(&slow).0, Cause::Network);
    assert!(slow[0].words.ends_with("put name joe"), "{}", slow[0].words);
}

#[test]
fn latency_during_election_is_attributed_to_missing_leader() {
    let slow = slowest_after(|session, leader| {
        session.act(Action::Crash { member: leader }).unwrap();
        // Waits until no member still follows the crashed leader.
        while session.world().members().any(|member| {
            let node = member.server().map(|server| server.node());
            node.is_some_and(|node| node.leader() == Some(leader))
        }) {
            session.step();
        }
    });
    // An election takes at least one round trip.
    let mut parts = slow[0].parts.iter();
    let waited = parts.find(|(cause, ..)| *cause == Cause::Leader);
    assert!(waited.is_some_and(|(_, us, _)| *us > 1_000), "{slow:?}");
}

#[test]
fn write_forwarded_to_crashed_leader_is_attributed_to_loss() {
    let slow = slowest_after(|session, leader| {
        session.act(Action::Crash { member: leader }).unwrap();
    });
    let (cause, us) = main_cause(&slow);
    assert_eq!(cause, Cause::Lost, "{slow:?}");
    assert!(us > SECOND);
}

#[test]
fn read_is_retried_after_leader_crash() {
    let slow = slowest_after(|session, leader| {
        let follower = NodeId(leader.0 % 3 + 1);
        send(session, 1, follower, Request::get("name", false));
        session.advance(25_000);
        session.act(Action::Crash { member: leader }).unwrap();
    });
    let read = slow.iter().find(|slow| slow.words.contains("get")).unwrap();
    let got = |wanted: Cause| read.parts.iter().any(|(cause, ..)| *cause == wanted);
    assert_eq!(read.answered, Some(true));
    assert!(got(Cause::Leader) && got(Cause::Retry), "{read:?}");
    assert!(!got(Cause::Majority), "{read:?}");
}

#[test]
fn slow_follower_disk_is_the_main_cause() {
    let slow = slowest_after(|session, leader| {
        let disk = slow_disk(70_000);
        let ids: Vec<NodeId> = session.world().members().map(|m| m.id()).collect();
        for member in ids.into_iter().filter(|id| *id != leader) {
            session.act(Action::SetDisk { member, disk }).unwrap();
        }
    });
    let (cause, us) = main_cause(&slow);
    assert!(matches!(cause, Cause::Disk(_)) && us > 50_000, "{slow:?}");
}

#[test]
fn write_to_isolated_leader_waits_for_quorum() {
    let slow = slowest_after(|session, leader| {
        let links = Links::Of(leader);
        session.act(Action::CutLinks { links }).unwrap();
        send(session, 1, leader, Request::put("name", "ann"));
    });
    let lost = slow.iter().find(|slow| slow.words.contains("ann")).unwrap();
    assert_eq!(lost.answered, None);
    let (cause, us, _) = lost.parts[0];
    assert_eq!(cause, Cause::Majority, "{lost:?}");
    assert!(us > 3 * SECOND, "{lost:?}");
}

#[test]
fn request_overlapping_the_visible_range_is_listed() {
    let (mut session, leader) = three_members();
    let called = session.now().0;
    send(&mut session, 0, leader, Request::put("name", "joe"));
    session.advance(SECOND);
    let returned = session.operations().get(0).unwrap().returned.as_ref();
    let returned = returned.unwrap().0.0;
    let listed = |from: u64| {
        let view = TimeWindow {
            from: from as i64,
            span_us: SECOND,
        };
        slowest(&session, view, "", false).len()
    };
    assert_eq!([called + 1, returned + 1].map(listed), [1, 0]);
}

/// Returns the options of a disk whose fsync takes `sync_us`.
fn slow_disk(sync_us: u64) -> DiskOptions {
    DiskOptions {
        write_us: 1_000,
        sync_us,
        jitter_us: 0,
    }
}

#[test]
fn slow_leader_disk_is_the_main_cause() {
    let slow = slowest_after(|session, member| {
        let disk = slow_disk(100_000);
        session.act(Action::SetDisk { member, disk }).unwrap();
    });
    let (cause, us) = main_cause(&slow);
    assert!(matches!(cause, Cause::Disk(_)), "{slow:?}");
    assert!(us > 95_000, "{slow:?}");
}

/// Returns how long a member's disk was writing and how long messages waited for its process, between `from` and `to`.
/// Counts directly from the trace, independently of the critical path analysis.
fn disk_and_busy_us(session: &Session, member: NodeId, from: SimTime, to: SimTime) -> [u64; 2] {
    let (mut writing, mut waiting) = (None, Vec::new());
    let (mut wrote_us, mut busy_us) = (0, 0);
    let mut last = SimTime::ZERO;
    let end = [(session.end().time, None)];
    let events = session.branch_trace().iter();
    let events = events.map(|event| (event.time, Some(&event.fact)));
    for (time, kind) in events.chain(end) {
        let span = time.min(to).since(last.max(from));
        wrote_us += if writing.is_some() { span } else { 0 };
        busy_us += if waiting.is_empty() { 0 } else { span };
        last = time;
        let Some(kind) = kind else { break };
        match kind {
            TraceEventKind::Wrote { member: id, .. } if *id == member => writing = Some(time),
            TraceEventKind::Synced { member: id, .. } if *id == member => writing = None,
            TraceEventKind::Crashed { member: id, .. } if *id == member => {
                writing = None;
                waiting.clear();
            }
            TraceEventKind::Waiting { flight, to, .. } if *to == Address::Member(member) => {
                waiting.push(*flight);
            }
            TraceEventKind::Delivered { flight, .. } | TraceEventKind::Lost { flight, .. } => {
                waiting.retain(|other| other != flight);
            }
            _ => {}
        }
    }
    [wrote_us, busy_us]
}

#[test]
fn attributed_time_never_exceeds_traced_time_in_random_runs() {
    let mut counts = [0; 7];
    for seed in 1..30 {
        let mut session = Session::new(WorldOptions::with_members(3), seed).unwrap();
        let mut state = seed;
        let mut random = |below: u64| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % below
        };
        let load = Some(quorum_cluster::Workload::default());
        let client = ClientId(3);
        session.act(Action::SetLoad { client, load }).unwrap();
        for _ in 0..12 {
            let member = NodeId(1 + random(3));
            let links = Links::Of(member);
            let action = match random(5) {
                0 => Action::Crash { member }.during(600_000),
                1 => Action::Pause { member }.during(500_000),
                2 => Action::CutLinks { links }.during(900_000),
                3 => Action::SetDisk {
                    member,
                    disk: slow_disk(random(200_000)),
                },
                _ => Action::SetDelay {
                    links,
                    latency_us: random(80_000),
                    jitter_us: 0,
                },
            };
            // Actions that are invalid in the current state are skipped.
            let _ = session.act(action);
            session.advance(200_000 + random(600_000));
        }
        for operation in session.branch_operations().iter() {
            let until = operation.returned.as_ref().map(|(at, _)| *at);
            let until = until.unwrap_or(session.end().time);
            let took = until.since(operation.called);
            if took < 50_000 {
                continue;
            }
            let parts = critical_path::latency_by_cause(&session, operation, until);
            let sum: u64 = parts.iter().map(|(_, us)| us).sum();
            assert_eq!(sum, took, "seed {seed}: {operation:?}: {parts:?}");
            for (cause, us) in &parts {
                let (member, which) = match cause {
                    Cause::Disk(member) => (*member, 0),
                    Cause::Process(member) => (*member, 1),
                    _ => continue,
                };
                let max = disk_and_busy_us(&session, member, operation.called, until)[which];
                assert!(
                    *us <= max,
                    "seed {seed}: {operation:?}: {parts:?}, max {max}"
                );
            }
            let most = parts.iter().max_by_key(|(_, us)| *us);
            let index = match most.unwrap().0 {
                Cause::Retry => 0,
                Cause::Leader => 1,
                Cause::Network => 2,
                Cause::Lost => 3,
                Cause::Disk(_) => 4,
                Cause::Majority => 5,
                Cause::Process(_) => 6,
            };
            counts[index] += 1;
        }
    }
    // Every cause except `Retry` was the main cause of some request.
    assert!(counts[1..].iter().all(|count| *count > 0), "{counts:?}");
}

#[test]
fn stalled_disk_of_deposed_leader_is_a_cause() {
    let (mut session, leader) = start_cluster();
    let put = |session: &mut Session, value: &'static str| {
        send(session, 0, leader, Request::put("name", value));
        session.advance(1_000);
    };
    put(&mut session, "joe");
    session.act(Action::StallDisk { member: leader }).unwrap();
    put(&mut session, "ann");
    put(&mut session, "eve");
    session.advance(2 * SECOND);
    assert_ne!(session.world().leader().map(|node| node.id()), Some(leader));
    session.act(Action::ResumeDisk { member: leader }).unwrap();
    session.advance(4 * SECOND);
    let slow = slowest(&session, WHOLE_RUN, "", true);
    let of_disk = |value: &str| {
        let slow = slow.iter().find(|slow| slow.words.ends_with(value));
        let parts = &slow.unwrap().parts;
        let part = parts.iter().find(|part| part.0 == Cause::Disk(leader));
        part.map(|(_, us, _)| us / 100_000)
    };
    // The first write reached the new leader. The other two arrived while the disk was stalled, and are lost.
    let waits = ["joe", "ann", "eve"].map(of_disk);
    assert_eq!(waits, [Some(20), Some(19), Some(19)], "{slow:?}");
}
