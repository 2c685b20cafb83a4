use super::*;
use quorum_cluster::{Action, Address, ClientId, Links, TraceEventKind, WorldOptions};
use quorum_kv::Request;
use quorum_sim::{DiskOptions, SimTime};

const SECOND: u64 = 1_000_000;

/// Three members, and who leads them.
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
    let others = session.world().members().map(|member| member.id());
    let member = { others }.find(|id| *id != leader).unwrap();
    let (client, request) = (ClientId(0), Request::put("name", "joe"));
    session
        .act(Action::Request {
            client,
            member,
            request,
        })
        .unwrap();
    session.advance(4 * SECOND);
    let view = TimeWindow {
        from: 0,
        span_us: 10 * SECOND,
    };
    slowest(&session, view, "", true)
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
        // Wait until the others have noticed.
        while session.world().members().any(|member| {
            let node = member.server().map(|server| server.node());
            node.is_some_and(|node| node.leader() == Some(leader))
        }) {
            session.step();
        }
    });
    // An election takes at least as long as a message to another member and back.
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
        let request = Request::get("name", false);
        let (client, member) = (ClientId(1), NodeId(leader.0 % 3 + 1));
        let action = Action::Request {
            client,
            member,
            request,
        };
        session.act(action).unwrap();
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
        let disk = DiskOptions {
            write_us: 1_000,
            sync_us: 70_000,
            jitter_us: 0,
        };
        let ids: Vec<NodeId> = session
            .world()
            .members()
            .map(|member| member.id())
            .collect();
        for member in ids.iter().copied().filter(|id| *id != leader) {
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
        let member = leader;
        let (client, request) = (ClientId(1), Request::put("name", "ann"));
        session
            .act(Action::Request {
                client,
                member,
                request,
            })
            .unwrap();
    });
    let lost = slow.iter().find(|slow| slow.words.contains("ann")).unwrap();
    assert_eq!(lost.answered, None);
    let (cause, us, _) = lost.parts[0];
    assert_eq!(cause, Cause::Majority, "{lost:?}");
    assert!(us > 3 * SECOND, "{lost:?}");
}

#[test]
fn request_overlapping_the_visible_range_is_listed() {
    let (mut session, leader) = crate::test_support::three_members();
    let called = session.now().0;
    crate::test_support::send(&mut session, 0, leader, Request::put("name", "joe"));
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

/// A disk that takes this long for a write.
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

/// How long the disk of a member was writing, and how long messages waited for its process, between two moments. It is
/// counted from the trace without following any causes.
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
            // Actions that are impossible now are skipped.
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
                let most = disk_and_busy_us(&session, member, operation.called, until)[which];
                assert!(
                    *us <= most,
                    "seed {seed}: {operation:?}: {parts:?}, but {most}"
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
    // Each cause, except for repeated requests, was the main one of some request.
    assert!(counts[1..].iter().all(|count| *count > 0), "{counts:?}");
}

#[test]
fn stalled_disk_of_deposed_leader_is_a_cause() {
    let (mut session, leader) = start_cluster();
    let put = |session: &mut Session, value: &'static str| {
        crate::test_support::send(session, 0, leader, Request::put("name", value));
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
    let view = TimeWindow {
        from: 0,
        span_us: 10 * SECOND,
    };
    let slow = slowest(&session, view, "", true);
    let of_disk = |value: &str| {
        let slow = slow.iter().find(|slow| slow.words.ends_with(value));
        let parts = &slow.unwrap().parts;
        let part = parts.iter().find(|part| part.0 == Cause::Disk(leader));
        part.map(|(_, us, _)| us / 100_000)
    };
    // The first write is with the new leader already; the others came while the disk stood still, and are lost.
    let [first, lost, also_lost] = ["joe", "ann", "eve"].map(of_disk);
    assert_eq!(
        [first, lost, also_lost],
        [Some(20), Some(19), Some(19)],
        "{slow:?}"
    );
}
