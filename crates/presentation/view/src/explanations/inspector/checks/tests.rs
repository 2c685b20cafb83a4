//! Tests of the view model of the inspector's checks page.

use super::*;
use crate::test_support::{send, stale_read_session};
use quorum_cluster::WorldOptions;
use quorum_kv::Request;

fn find_row(view: &ChecksView, property: Property) -> &CheckRow {
    let mut rows = view.rows.iter();
    rows.find(|row| row.property == property).unwrap()
}

#[test]
fn lists_every_property_with_its_check_count() {
    let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    let verdict = |view: &ChecksView| find_row(view, Property::Linearizability).status;
    assert_eq!(verdict(&checks_view(&session)), CheckStatus::NotChecked);
    session.advance(1_000_000);
    let leader = session.world().leader().unwrap().id();
    send(&mut session, 0, leader, Request::put("a", "1"));
    session.advance(200_000);
    let view = checks_view(&session);
    let listed: Vec<Property> = view.rows.iter().map(|row| row.property).collect();
    assert_eq!(listed, Property::ALL);
    assert_eq!(
        (view.violated_property_count, view.disabled_rules.len()),
        (0, 0)
    );
    assert_eq!(verdict(&view), CheckStatus::Holds);
    let total: u64 = view.rows.iter().map(|row| row.check_count).sum();
    assert_eq!(view.check_count, total);
    assert!(find_row(&view, Property::LogMatching).check_count > 0);
    // Seeking backward lowers the check count.
    session.seek_step(10);
    assert!(checks_view(&session).check_count < view.check_count);
}

#[test]
fn violation_lists_conflicting_operations_with_positions() {
    let session = stale_read_session();
    let view = checks_view(&session);
    assert!(view.violated_property_count >= 1);
    let row = find_row(&view, Property::Linearizability);
    assert_eq!(
        (row.status, row.upcoming_violation),
        (CheckStatus::Violated, None)
    );
    // The old value was read after the new one was written.
    let [earlier, later] = &row.violations[0][..] else {
        panic!("{:?}", row.violations[0]);
    };
    assert!(earlier.at < later.at);
    // Each position is that of a response.
    for evidence in [earlier, later] {
        let mut events = session.trace().iter();
        let found = events.find(|event| event.step == evidence.at.step).unwrap();
        assert_eq!(found.time, evidence.at.time);
    }
    assert_eq!(
        [&earlier.description[..], &later.description[..]],
        ["client B: put a new → OK", "client A: get a → a old"]
    );
    assert_eq!(view.disabled_rules.len(), 1);
    assert_eq!(view.disabled_rules[0].property, "Linearizable Reads");
}

#[test]
fn violation_after_playhead_is_listed_but_not_counted() {
    let mut session = stale_read_session();
    let found = session.branch_violations()[0].clone();
    session.seek_step(found.later.step - 1);
    let view = checks_view(&session);
    let row = find_row(&view, found.property);
    assert_eq!((row.status, row.violation_count), (CheckStatus::Holds, 0));
    assert_eq!(
        row.upcoming_violation.map(|at| at.step),
        Some(found.later.step)
    );
    assert_eq!(row.violations.len(), 1);
    session.seek_step(found.later.step);
    assert!(checks_view(&session).violated_property_count > 0);
}
