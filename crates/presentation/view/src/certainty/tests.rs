use super::*;
use crate::trial::{ask, three};
use quorum_cluster::{Action, OperationId, World, WorldOptions};
use quorum_kv::Request;
use quorum_script::{Runner, SCENARIOS, Script};
use quorum_sim::DiskOptions;

/// Five members with a leader, and a write that has just been sent to it.
fn written(options: WorldOptions) -> Session {
    let mut session = Session::new(options, 6).unwrap();
    while session.world().leader().is_none() {
        session.step();
    }
    session.advance(200_000);
    let leader = session.world().leader().unwrap().id();
    ask(&mut session, 0, leader, Request::put("colour", "red"));
    session
}

fn latest(session: &Session) -> Certainty {
    let write = OperationId(session.operations().len() as u64);
    let (index, term) = session.summary().entry_for_write(write).unwrap();
    certainty(session, index, term).unwrap()
}

#[test]
fn a_write_is_certain_before_the_leader_knows_it_and_the_client_is_the_last() {
    let mut session = written(WorldOptions::with_members(5));
    session.advance(100_000);
    let told = latest(&session);
    assert_eq!(told.verdict, Verdict::Certain);
    assert_eq!(told.command, "put colour red");
    let marks: Vec<bool> = told.marks.iter().map(|mark| mark.is_certain).collect();
    assert_eq!(marks, [true, false, false]);
    assert!(
        told.marks
            .is_sorted_by(|one, other| one.at_us < other.at_us)
    );
    assert_eq!(told.futures.len(), 10);
    let certain = told.marks[0].at_us;
    assert!(told.futures.iter().all(|it| {
        it.kept
            .last()
            .is_some_and(|(from, to)| *from <= certain && to.is_none())
    }));
    let last = told.shares.last().unwrap();
    assert_eq!((last.kept, last.all, last.from_us), (10, 10, certain));
    assert!(told.is_over);
}

/// The most thorough check of the picture: the futures are played.
#[test]
fn what_a_row_promises_comes_true() {
    let mut session = written(WorldOptions::with_members(5));
    session.advance(100_000);
    let told = latest(&session);
    let (index, term) = session.summary().entry_for_write(OperationId(1)).unwrap();
    let has_it = |world: &World| {
        let leader = world.leader()?.server()?.node();
        let own = leader.term_at(leader.commit_index()) == Some(leader.term());
        own.then(|| leader.term_at(index) == Some(term))
    };
    let mut fates = [0, 0];
    for future in &told.futures {
        for us in (2_000..told.axis.span_us).step_by(4_000) {
            let mut there = session.clone();
            there.seek(told.axis.begin.after(us));
            for action in actions(there.world(), &future.without) {
                let _ = there.act(action);
            }
            let mut left = 200_000;
            while has_it(there.world()).is_none() {
                assert!(there.step() && left > 0, "{future:?} finds no leader");
                left -= 1;
            }
            let kept = future
                .kept
                .iter()
                .any(|(from, to)| *from <= us && to.is_none_or(|to| us < to));
            assert_eq!(has_it(there.world()), Some(kept), "{us} µs, {future:?}");
            fates[usize::from(kept)] += 1;
        }
    }
    assert!(fates.iter().all(|times| *times > 10), "{fates:?}");
}

#[test]
fn a_write_is_open_until_it_is_certain_or_another_is_in_its_place() {
    let (mut session, leader) = three();
    let groups = vec![vec![leader]];
    session.act(Action::Partition { groups }).unwrap();
    ask(&mut session, 0, leader, Request::put("name", "lost"));
    session.advance(50_000);
    let (index, term) = session.summary().entry_for_write(OperationId(1)).unwrap();
    let open = certainty(&session, index, term).unwrap();
    assert_eq!(open.verdict, Verdict::Open);
    assert!(!open.is_over);
    let then = session.now();
    session.advance(1_000_000);
    session.act(Action::Heal).unwrap();
    session.advance(3_000_000);
    let gone = certainty(&session, index, term).unwrap();
    assert_eq!(gone.verdict, Verdict::Gone);
    assert_eq!(
        gone.command, "put name lost",
        "although no log has it any more"
    );
    session.seek(then);
    assert_eq!(
        certainty(&session, index, term).as_ref(),
        Some(&open),
        "the future is not known"
    );
}

#[test]
fn what_happens_early_has_room_however_late_the_leader_learns_of_it() {
    let axis = Axis {
        begin: SimTime(5),
        span_us: 2_000_000,
        near_us: 20_000,
    };
    assert!(axis.place(20_000) > 0.1);
    assert!((axis.place(2_000_000) - 1.0).abs() < 1e-9);
    for us in [0, 7_000, 300_000, 2_000_000] {
        assert!(axis.moment(axis.place(us)).0.abs_diff(us + 5) <= 1);
    }
}

/// Figure 8 of the Raft paper: a new leader brings an old entry to a majority, and then one of its own.
#[test]
fn an_entry_of_an_older_term_is_certain_with_a_later_one() {
    let mut stories = SCENARIOS.iter();
    let story = stories.find(|it| it.name == "figure-8").unwrap().script;
    let (copied, _) = story.split_once("# That is a majority").unwrap();
    let script = format!("{copied}put v 1 via infra1\nwait until entry 3 is committed at infra1");
    let script = Script::parse(&script).unwrap();
    let mut session = script.session(None).unwrap();
    assert_eq!(
        Runner::new(script).run(&mut session),
        quorum_script::Verdict::Passed
    );
    let told = certainty(&session, Index(2), Term(2)).unwrap();
    assert_eq!(told.verdict, Verdict::Certain);
    let names = Names::of(session.world());
    let told = told.told.iter().map(|it| names.plain(&it.sentence));
    let told: Vec<String> = told.collect();
    let later = "a quorum persists a later entry, which makes this one durable";
    assert!(told.iter().any(|it| it == later), "{told:?}");
}

#[test]
fn what_happens_later_does_not_change_the_line() {
    let mut session = written(WorldOptions::with_members(3));
    session.advance(100_000);
    let then = latest(&session);
    for member in [1, 2].map(NodeId) {
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::WipeDisk { member }).unwrap();
    }
    session.advance(100_000);
    let later = latest(&session);
    assert_eq!(
        (later.futures, later.shares, later.told),
        (then.futures, then.shares, then.told)
    );
}

#[test]
fn a_future_is_played_with_usual_disks() {
    let mut session = written(WorldOptions::with_members(3));
    let usual = session.options().disk;
    let (member, disk) = (
        NodeId(1),
        DiskOptions {
            sync_us: 5_000_000,
            ..usual
        },
    );
    session.act(Action::SetDisk { member, disk }).unwrap();
    for action in actions(session.world(), &[NodeId(3)]) {
        let _ = session.act(action);
    }
    session.advance(2_000_000);
    assert!(session.world().is_write_available());
}
