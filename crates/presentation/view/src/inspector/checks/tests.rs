use super::*;
use crate::trial::{self, stale};
use quorum_cluster::WorldOptions;
use quorum_kv::Request;
use quorum_raft::NodeId;

fn ask(session: &mut Session, member: NodeId, request: Request) {
    trial::ask(session, 0, member, request);
    session.advance(200_000);
}

fn row(view: &ChecksView, property: Property) -> &CheckRow {
    view.rows
        .iter()
        .find(|row| row.property == property)
        .unwrap()
}

#[test]
fn every_property_is_listed_with_how_often_it_was_looked_at() {
    let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    let before = checks(&session);
    assert_eq!(
        row(&before, Property::Linearizability).verdict,
        Verdict::NotYet
    );
    session.advance(1_000_000);
    let leader = session.world().leader().unwrap().id();
    ask(&mut session, leader, Request::put("a", "1"));
    let view = checks(&session);
    let listed: Vec<Property> = view.rows.iter().map(|row| row.property).collect();
    assert_eq!(listed, Property::ALL);
    assert_eq!((view.violated, view.rules.len()), (0, 0));
    assert_eq!(
        row(&view, Property::Linearizability).verdict,
        Verdict::Holds
    );
    assert_eq!(
        view.checked,
        view.rows.iter().map(|row| row.checked).sum::<u64>()
    );
    assert!(row(&view, Property::LogMatching).checked > 0);
    // In the past it had been looked at less often.
    session.seek_step(10);
    assert!(checks(&session).checked < view.checked);
}

#[test]
fn a_violation_has_two_moments_and_the_operations_that_contradict_each_other() {
    let session = stale();
    let view = checks(&session);
    assert!(view.violated >= 1);
    let row = row(&view, Property::Linearizability);
    assert_eq!((row.verdict, row.later), (Verdict::Violated, None));
    // The old value was read after the new one was written.
    let [earlier, later] = &row.violations[0][..] else {
        panic!("{:?}", row.violations[0]);
    };
    assert!(earlier.at < later.at);
    // Each moment is that of an answer.
    for answer in [earlier, later] {
        let mut facts = session.trace().iter();
        let there = facts.find(|event| event.step == answer.at.step).unwrap();
        assert_eq!(there.time, answer.at.time);
    }
    assert_eq!(
        [&earlier.claim[..], &later.claim[..]],
        ["client B: put a new → OK", "client A: get a → a old"]
    );
    assert_eq!(view.rules.len(), 1);
    assert_eq!(view.rules[0].property, "Linearizable Reads");
}

#[test]
fn before_its_moment_a_violation_is_announced_and_not_counted() {
    let mut session = stale();
    let found = session.branch_violations()[0].clone();
    session.seek_step(found.later.step - 1);
    let view = checks(&session);
    let row = row(&view, found.property);
    assert_eq!((row.verdict, row.violated), (Verdict::Holds, 0));
    assert_eq!(row.later.map(|at| at.step), Some(found.later.step));
    assert_eq!(row.violations.len(), 1);
    session.seek_step(found.later.step);
    assert!(checks(&session).violated > 0);
}
