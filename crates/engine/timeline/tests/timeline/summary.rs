//! The run summary of every branch agrees with its trace.

use super::{is_election, session_with_faults};
use quorum_cluster::{
    Action, ClientId, Links, OperationId, TraceEventKind, Workload, WorldOptions,
};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{
    EntryOutcome, LatencyBucket, MarkerKind, RequestClass, RequestEnd, Session, StepFilter,
};

fn summary_contents(session: &Session) -> impl PartialEq + std::fmt::Debug {
    let summary = session.summary();
    (
        summary.member_timelines().to_vec(),
        summary.markers().to_vec(),
        summary.partitions().to_vec(),
        summary.removals().to_vec(),
        summary.outages().to_vec(),
        summary.requests().to_vec(),
        write_outcomes(session),
    )
}

/// Returns the final outcome of each request's log entry, or `None` for a request without an entry.
fn write_outcomes(session: &Session) -> Vec<Option<EntryOutcome>> {
    let summary = session.summary();
    let writes = 1..=summary.requests().len() as u64;
    let outcome = |id| summary.write_outcome(OperationId(id), session.end());
    writes.map(outcome).collect()
}

#[test]
fn every_election_crash_and_commit_has_marker() {
    let session = session_with_faults(7);
    let markers = session.summary().markers();
    let events = |predicate: fn(&TraceEventKind) -> bool| {
        let events = session.branch_trace();
        events.iter().filter(|event| predicate(&event.fact)).count()
    };
    let count = |predicate: fn(&MarkerKind) -> bool| {
        markers
            .iter()
            .filter(|marker| predicate(&marker.what))
            .count()
    };
    let elections = events(is_election);
    assert!(elections > 0);
    assert_eq!(
        count(|marker_kind| matches!(marker_kind, MarkerKind::Elected(..))),
        elections
    );
    let crashes = events(|kind| matches!(kind, TraceEventKind::Crashed { .. }));
    assert!(crashes > 0);
    assert_eq!(
        count(|marker_kind| matches!(marker_kind, MarkerKind::Crashed(_))),
        crashes
    );
    let mut commits = Vec::new();
    let mut cursor = session.clone();
    cursor.seek(SimTime::ZERO);
    while cursor.next_action().is_some() || cursor.position() < session.end() {
        if !cursor.step_forward(StepFilter::Commit) || cursor.steps() > session.end().step {
            break;
        }
        commits.push(cursor.steps());
    }
    let marked: Vec<u64> = markers
        .iter()
        .filter(|marker| matches!(marker.what, MarkerKind::Committed(_)))
        .map(|marker| marker.at.step)
        .collect();
    assert!(!marked.is_empty());
    assert_eq!(marked, commits);
}

#[test]
fn branch_summary_equals_summary_of_replay() {
    let mut session = session_with_faults(7);
    let end = session.end().time.0;
    for part in [2, 3, 5] {
        session.seek(SimTime(end * part / 6));
        let groups = vec![vec![NodeId(1)]];
        if session.act(Action::Partition { groups }).is_err() {
            session.act(Action::Heal).unwrap();
        }
        let replayed = session.recording().replay().unwrap();
        assert_eq!(
            summary_contents(&session),
            summary_contents(&replayed),
            "right after the fork"
        );
        session.advance(400_000);
        let _ = session.act(Action::Heal);
        session.advance(400_000);
        let replayed = session.recording().replay().unwrap();
        assert_eq!(
            summary_contents(&session),
            summary_contents(&replayed),
            "after advancing"
        );
    }
}

#[test]
fn fork_truncates_summary() {
    let mut session = session_with_faults(7);
    let mut early = session.clone();
    early.seek_step(0);
    early.fork();
    assert_eq!(early.summary().outages()[0].to, None, "no leader yet");
    let all = session.summary().markers().len();
    let middle = session.summary().markers()[all / 2].at;
    session.seek_step(middle.step);
    session.fork();
    assert!(session.is_live());
    assert_eq!(session.branches().count(), 2);
    let markers = session.summary().markers();
    assert!(markers.len() < all);
    assert!(markers.iter().all(|marker| marker.at.step <= middle.step));
}

/// Returns a session with a workload of 500 requests per second. The leader is isolated partway through, which leaves
/// some requests pending.
fn session_under_load() -> Session {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    let load = Workload {
        per_second: 500,
        ..Workload::default()
    };
    let client = ClientId(1);
    let load = Some(load);
    session.act(Action::SetLoad { client, load }).unwrap();
    session.advance(3_000_000);
    let leader = session.world().leader().unwrap().id();
    let links = Links::Of(leader);
    session.act(Action::CutLinks { links }).unwrap();
    session.advance(6_000_000);
    session
}

#[test]
fn latency_index_matches_individual_requests() {
    const REQUEST_CLASSES: [RequestClass; 4] = [
        RequestClass::Write,
        RequestClass::Read,
        RequestClass::Unknown,
        RequestClass::Failed,
    ];
    let mut session = session_under_load();
    let fork_time = session.now().0 * 2 / 3;
    for is_fork in [false, true] {
        if is_fork {
            session.seek(SimTime(fork_time));
            session.fork();
        }
        let summary = session.summary();
        let requests = summary.requests();
        assert!(requests.len() > 1_000);
        let mut seen = [0; 4];
        for (from, to) in [
            (0, 1),
            (0, 64),
            (3, 60),
            (3, 900),
            (128, 1_000),
            (0, requests.len()),
            (70, 70),
        ] {
            let latencies = summary.occupied_latency_buckets(from..to);
            for (class, seen) in REQUEST_CLASSES.into_iter().zip(&mut seen) {
                let all = requests[from..to]
                    .iter()
                    .filter(|request| request.class() == Some(class));
                let bucket = |request: &quorum_timeline::Request| {
                    LatencyBucket::from_micros(request.latency_us(session.now()))
                };
                let buckets = all.fold(0, |all, request| all | 1_u64 << bucket(request).0);
                assert_eq!(
                    latencies.bucket_mask(class),
                    buckets,
                    "{class:?} from {from} to {to}"
                );
                *seen |= buckets;
            }
            let waiting = (from..to).filter(|at| requests[*at].end == RequestEnd::Waiting);
            assert!(summary.pending_requests_in_range(from..to).eq(waiting));
        }
        assert!(seen[0] != 0 && seen[1] != 0, "{seen:?}");
        assert!(is_fork || seen[2] != 0, "{seen:?}");
    }
}
