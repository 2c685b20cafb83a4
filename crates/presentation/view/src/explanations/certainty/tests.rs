//! Tests of the certainty diagram and its failure scenarios.

use super::*;
use crate::test_support::{send, three_members};
use quorum_cluster::{Action, OperationId, World, WorldOptions};
use quorum_kv::Request;
use quorum_script::{Runner, SCENARIOS, Script};

/// Returns a session in which a write has just been sent to the leader.
fn session_with_write(options: WorldOptions) -> Session {
    let mut session = Session::new(options, 6).unwrap();
    while session.world().leader().is_none() {
        session.step();
    }
    session.advance(200_000);
    let leader = session.world().leader().unwrap().id();
    send(&mut session, 0, leader, Request::put("colour", "red"));
    session
}

fn latest_certainty(session: &Session) -> CertaintyDiagram {
    let write = OperationId(session.operations().len() as u64);
    let (index, term) = session.summary().entry_for_write(write).unwrap();
    certainty_diagram(session, index, term).unwrap()
}

#[test]
fn write_is_certain_before_leader_and_client_know() {
    let mut session = session_with_write(WorldOptions::with_members(5));
    session.advance(100_000);
    let view = latest_certainty(&session);
    assert_eq!(view.status, CertaintyStatus::Certain);
    assert_eq!(view.command, "put colour red");
    let marks: Vec<bool> = view.milestones.iter().map(|mark| mark.is_certain).collect();
    assert_eq!(marks, [true, false, false]);
    assert!(view.milestones.is_sorted_by(|a, b| a.at_us < b.at_us));
    assert_eq!(view.failure_scenarios.len(), 10);
    let certain = view.milestones[0].at_us;
    for scenario in &view.failure_scenarios {
        let (from, to) = scenario.survival_intervals.last().unwrap();
        assert!(*from <= certain && to.is_none());
    }
    let last = view.survival_counts.last().unwrap();
    assert_eq!((last.survived, last.total, last.from_us), (10, 10, certain));
    assert!(view.is_complete);
}

#[test]
fn predicted_survival_matches_simulated_scenario() {
    let mut session = session_with_write(WorldOptions::with_members(5));
    session.advance(100_000);
    let view = latest_certainty(&session);
    let (index, term) = session.summary().entry_for_write(OperationId(1)).unwrap();
    let has_entry = |world: &World| {
        let leader = world.leader()?.server()?.node();
        let is_current = leader.term_at(leader.commit_index()) == Some(leader.term());
        is_current.then(|| leader.term_at(index) == Some(term))
    };
    let mut outcomes = [0, 0];
    for scenario in &view.failure_scenarios {
        for us in (2_000..view.axis.span_us).step_by(4_000) {
            let mut fork = session.clone();
            fork.seek(view.axis.begin.after(us));
            for action in scenario_actions(fork.world(), &scenario.failed_members) {
                let _ = fork.act(action);
            }
            let mut left = 200_000;
            while has_entry(fork.world()).is_none() {
                assert!(fork.step() && left > 0, "no leader elected in {scenario:?}");
                left -= 1;
            }
            let mut intervals = scenario.survival_intervals.iter();
            let kept = intervals.any(|(from, to)| *from <= us && to.is_none_or(|to| us < to));
            assert_eq!(has_entry(fork.world()), Some(kept), "{us} µs, {scenario:?}");
            outcomes[usize::from(kept)] += 1;
        }
    }
    assert!(outcomes.iter().all(|times| *times > 10), "{outcomes:?}");
}

#[test]
fn write_stays_open_until_certain_or_overwritten() {
    let (mut session, leader) = three_members();
    let groups = vec![vec![leader]];
    session.act(Action::Partition { groups }).unwrap();
    send(&mut session, 0, leader, Request::put("name", "lost"));
    session.advance(50_000);
    let (index, term) = session.summary().entry_for_write(OperationId(1)).unwrap();
    let open = certainty_diagram(&session, index, term).unwrap();
    assert_eq!(open.status, CertaintyStatus::Undecided);
    assert!(!open.is_complete);
    let then = session.now();
    session.advance(1_000_000);
    session.act(Action::Heal).unwrap();
    session.advance(3_000_000);
    let gone = certainty_diagram(&session, index, term).unwrap();
    assert_eq!(gone.status, CertaintyStatus::Lost);
    // The command is known although no log contains the entry any more.
    assert_eq!(gone.command, "put name lost");
    session.seek(then);
    let rewound = certainty_diagram(&session, index, term);
    assert_eq!(rewound, Some(open), "later events must be ignored");
}

#[test]
fn log_axis_gives_early_events_space_and_is_invertible() {
    let axis = LogScaleTimeAxis {
        begin: SimTime(5),
        span_us: 2_000_000,
        linear_range_us: 20_000,
    };
    assert!(axis.fraction_at(20_000) > 0.1);
    assert!((axis.fraction_at(2_000_000) - 1.0).abs() < 1e-9);
    for us in [0, 7_000, 300_000, 2_000_000] {
        assert!(axis.time_at(axis.fraction_at(us)).0.abs_diff(us + 5) <= 1);
    }
}

/// Figure 8 of the Raft paper: a new leader replicates an old entry to a majority, then an entry of its own term.
#[test]
fn old_term_entry_becomes_certain_with_later_entry() {
    let mut scenarios = SCENARIOS.iter();
    let source = scenarios.find(|it| it.name == "figure-8").unwrap().script;
    let (copied, _) = source.split_once("# (c)").unwrap();
    let script = format!("{copied}put v 1 via infra1\nwait until entry 3 is committed at infra1");
    let script = Script::parse(&script).unwrap();
    let mut session = script.session(None).unwrap();
    let verdict = Runner::new(script).run(&mut session);
    assert_eq!(verdict, quorum_script::Verdict::Passed);
    let view = certainty_diagram(&session, Index(2), Term(2)).unwrap();
    assert_eq!(view.status, CertaintyStatus::Certain);
    let names = Names::from_world(session.world());
    let events = view
        .events
        .iter()
        .map(|it| names.plain_text(&it.description));
    let events: Vec<String> = events.collect();
    let later = "a quorum persists a later entry, which makes this one durable";
    assert!(events.iter().any(|text| text == later), "{events:?}");
}

#[test]
fn later_faults_do_not_change_certainty() {
    let mut session = session_with_write(WorldOptions::with_members(3));
    session.advance(100_000);
    let then = latest_certainty(&session);
    for member in [1, 2].map(NodeId) {
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::WipeDisk { member }).unwrap();
    }
    session.advance(100_000);
    let later = latest_certainty(&session);
    assert_eq!(
        (later.failure_scenarios, later.survival_counts),
        (then.failure_scenarios, then.survival_counts)
    );
    assert_eq!(later.events, then.events);
}

#[test]
fn scenario_actions_restore_default_disks() {
    let mut session = session_with_write(WorldOptions::with_members(3));
    let (member, mut disk) = (NodeId(1), session.options().disk);
    disk.sync_us = 5_000_000;
    session.act(Action::SetDisk { member, disk }).unwrap();
    for action in scenario_actions(session.world(), &[NodeId(3)]) {
        let _ = session.act(action);
    }
    session.advance(2_000_000);
    assert!(session.world().is_write_available());
}
