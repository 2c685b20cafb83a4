//! The outline of every branch agrees with its trace.

use super::{eventful, is_election};
use quorum_cluster::{
    Action, ClientId, Links, OperationId, TraceEventKind, Workload, WorldOptions,
};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{Fate, Happening, Height, Landmark, RequestEnd, Session, Sign};

fn outline(session: &Session) -> impl PartialEq + std::fmt::Debug {
    let chronicle = session.chronicle();
    (
        chronicle.lanes().to_vec(),
        chronicle.marks().to_vec(),
        chronicle.cuts().to_vec(),
        chronicle.absences().to_vec(),
        chronicle.outages().to_vec(),
        chronicle.requests().to_vec(),
        fates(session),
    )
}

/// What becomes of each write.
fn fates(session: &Session) -> Vec<Option<Fate>> {
    let chronicle = session.chronicle();
    let writes = 1..=chronicle.requests().len() as u64;
    let fate = |id| chronicle.fate_of(OperationId(id), session.end());
    writes.map(fate).collect()
}

#[test]
fn every_election_crash_and_commit_of_the_trace_has_a_mark() {
    let session = eventful(7);
    let marks = session.chronicle().marks();
    let facts = |is: fn(&TraceEventKind) -> bool| {
        let facts = session.whole_trace();
        facts.iter().filter(|event| is(&event.fact)).count()
    };
    let count = |is: fn(&Happening) -> bool| marks.iter().filter(|mark| is(&mark.what)).count();
    let elections = facts(is_election);
    assert!(elections > 0);
    assert_eq!(
        count(|what| matches!(what, Happening::Elected(..))),
        elections
    );
    let crashes = facts(|fact| matches!(fact, TraceEventKind::Crashed { .. }));
    assert!(crashes > 0);
    assert_eq!(count(|what| matches!(what, Happening::Crashed(_))), crashes);
    let mut commits = Vec::new();
    let mut there = session.clone();
    there.seek(SimTime::ZERO);
    while there.next_action().is_some() || there.position() < session.end() {
        if !there.step_forward(Landmark::Commit) || there.steps() > session.end().step {
            break;
        }
        commits.push(there.steps());
    }
    let marked: Vec<u64> = marks
        .iter()
        .filter(|mark| matches!(mark.what, Happening::Committed(_)))
        .map(|mark| mark.at.step)
        .collect();
    assert!(!marked.is_empty());
    assert_eq!(marked, commits);
}

#[test]
fn a_branch_has_the_outline_that_its_recording_gives() {
    let mut session = eventful(7);
    let end = session.end().time.0;
    for part in [2, 3, 5] {
        session.seek(SimTime(end * part / 6));
        let groups = vec![vec![NodeId(1)]];
        if session.act(Action::Partition { groups }).is_err() {
            session.act(Action::Heal).unwrap();
        }
        let again = session.recording().replay().unwrap();
        assert_eq!(outline(&session), outline(&again), "as it opens");
        session.advance(400_000);
        let _ = session.act(Action::Heal);
        session.advance(400_000);
        let again = session.recording().replay().unwrap();
        assert_eq!(outline(&session), outline(&again), "later");
    }
}

#[test]
fn a_fork_keeps_what_lies_before_it_only() {
    let mut session = eventful(7);
    let mut early = session.clone();
    early.seek_step(0);
    early.fork();
    assert_eq!(early.chronicle().outages()[0].to, None, "no leader yet");
    let all = session.chronicle().marks().len();
    let middle = session.chronicle().marks()[all / 2].at;
    session.seek_step(middle.step);
    session.fork();
    assert!(session.is_live());
    assert_eq!(session.branches().count(), 2);
    let marks = session.chronicle().marks();
    assert!(marks.len() < all);
    assert!(marks.iter().all(|mark| mark.at.step <= middle.step));
}

#[test]
#[expect(deprecated, reason = "programs ask for them")]
fn programs_still_learn_when_nobody_led() {
    let mut session = eventful(7);
    let isolated = session.world().leader().unwrap().id();
    session.act(Action::Crash { member: isolated }).unwrap();
    session.advance(10_000);
    let vacancies = session.chronicle().vacancies().to_vec();
    assert_eq!(vacancies[0].from.step, 0);
    assert!(vacancies[0].to.is_some());
    assert_eq!(vacancies.last().unwrap().to, None);
    session.advance(3_000_000);
    let last = *session.chronicle().vacancies().last().unwrap();
    assert_eq!(last.from, vacancies.last().unwrap().from);
    assert!(last.to.is_some(), "a leader was elected");
}

/// Every fifth of a second a client sends a hundred requests; a leader that gets no answers leaves some of them waiting.
fn under_load() -> Session {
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
fn what_is_gathered_of_requests_is_what_they_say_one_by_one() {
    const SIGNS: [Sign; 4] = [Sign::Write, Sign::Read, Sign::Unknown, Sign::Failed];
    let mut session = under_load();
    let there = session.now().0 * 2 / 3;
    for is_fork in [false, true] {
        if is_fork {
            session.seek(SimTime(there));
            session.fork();
        }
        let chronicle = session.chronicle();
        let requests = chronicle.requests();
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
            let waits = chronicle.waits(from..to);
            for (sign, seen) in SIGNS.into_iter().zip(&mut seen) {
                let all = requests[from..to]
                    .iter()
                    .filter(|it| it.sign() == Some(sign));
                let height = |it: &quorum_timeline::Request| Height::of(it.took_us(session.now()));
                let heights = all.fold(0, |all, it| all | 1_u64 << height(it).0);
                assert_eq!(waits.of(sign), heights, "{sign:?} from {from} to {to}");
                *seen |= heights;
            }
            let waiting = (from..to).filter(|at| requests[*at].end == RequestEnd::Waiting);
            assert!(chronicle.waiting(from..to).eq(waiting));
        }
        assert!(seen[0] != 0 && seen[1] != 0, "{seen:?}");
        assert!(is_fork || seen[2] != 0, "{seen:?}");
    }
}
