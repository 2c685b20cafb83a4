//! Tests of the view model of the inspector's key browser.

use super::*;
use crate::test_support::{self, three_members};
use quorum_cluster::Action;
use quorum_kv::{CompactionRequest, LeaseGrantRequest, LeaseId, PutRequest, Request};
use quorum_timeline::Session;

fn send(session: &mut Session, member: NodeId, request: Request) {
    test_support::send(session, 0, member, request);
    session.advance(300_000);
}

fn key_query(member: NodeId) -> KeyQuery {
    KeyQuery {
        member,
        prefix: String::new(),
        filter: Filter::Present,
    }
}

fn build_view(session: &Session, query: &KeyQuery, open: &'static str) -> KeysView {
    let (world, open) = (session.world(), Bytes::from(open));
    let listed = matching_keys(world, query);
    keys_view(world, query, &listed, (0, 100), Some(&open))
}

fn key_names(view: &KeysView) -> Vec<&str> {
    view.rows.iter().map(|row| &row.name[..]).collect()
}

#[test]
fn key_shows_value_revisions_and_history() {
    let (mut session, leader) = three_members();
    send(&mut session, leader, Request::put("a", "{\"n\":1}"));
    send(&mut session, leader, Request::put("b", "x"));
    send(&mut session, leader, Request::put("a", "{\"n\":2}"));
    let view = build_view(&session, &key_query(leader), "a");
    assert_eq!(key_names(&view), ["a", "b"]);
    assert_eq!((view.revision, view.compact_revision), (4, -1));
    let expected = KeyState::Present {
        value: "{\"n\":2}".to_owned(),
        create_revision: 2,
        mod_revision: 4,
        version: 2,
        lease: None,
    };
    assert_eq!(view.rows[0].local_state, expected);
    assert!(
        view.rows
            .iter()
            .all(|row| row.differing_replicas.is_empty())
    );
    let open = view.selected.unwrap();
    assert_eq!(
        (open.index, open.compacted_puts, open.omitted_revisions),
        (Some(0), 0, 0)
    );
    assert_eq!(open.value.unwrap().text, "{\n  \"n\": 2\n}");
    let history = open.history.iter();
    let history: Vec<(u64, u64)> = history.map(|r| (r.revision, r.version)).collect();
    assert_eq!(history, [(4, 2), (2, 1)]);
}

#[test]
fn key_history_shows_compaction_and_deletion() {
    let (mut session, leader) = three_members();
    for value in ["1", "2", "3"] {
        send(&mut session, leader, Request::put("a", value));
    }
    let compact = CompactionRequest {
        revision: 4,
        physical: false,
    };
    send(&mut session, leader, Request::Compaction(compact));
    let before = build_view(&session, &key_query(leader), "a");
    assert_eq!(before.compact_revision, 4);
    let open = before.selected.unwrap();
    assert_eq!((open.history.len(), open.compacted_puts), (1, 2));

    send(&mut session, leader, Request::delete("a"));
    let mut query = key_query(leader);
    assert!(build_view(&session, &query, "a").rows.is_empty());
    query.filter = Filter::Deleted;
    let after = build_view(&session, &query, "a");
    assert_eq!(after.rows[0].local_state, KeyState::Deleted(5));
    let open = after.selected.unwrap();
    assert_eq!((open.history[0].version, open.value), (0, None));
}

#[test]
fn lagging_member_is_flagged_from_both_sides() {
    let (mut session, leader) = three_members();
    send(&mut session, leader, Request::put("a", "old"));
    send(&mut session, leader, Request::put("b", "same"));
    let lagging = NodeId(leader.0 % 3 + 1);
    session.act(Action::Pause { member: lagging }).unwrap();
    send(&mut session, leader, Request::put("a", "new"));
    send(&mut session, leader, Request::put("c", "fresh"));
    let on_leader = build_view(&session, &key_query(leader), "a");
    let lag = |row: &KeyRow| {
        row.differing_replicas
            .first()
            .map(|other| (other.member, other.cause))
    };
    let rows = on_leader.rows.iter();
    let lags: Vec<_> = rows.map(|row| (&row.name[..], lag(row))).collect();
    let behind = Some((lagging, DifferenceCause::Behind));
    assert_eq!(lags, [("a", behind), ("b", None), ("c", behind)]);
    let mut stores = on_leader.stores.iter();
    let store = stores.find(|store| store.member == lagging).unwrap();
    assert_eq!((store.revision, store.revisions_behind), (Some(3), 2));

    let on_lagging = build_view(&session, &key_query(lagging), "c");
    assert_eq!(key_names(&on_lagging), ["a", "b", "c"]);
    assert_eq!(on_lagging.rows[2].local_state, KeyState::Absent);
    let replicas = &on_lagging.rows[2].differing_replicas;
    assert!(
        replicas
            .iter()
            .all(|other| other.cause == DifferenceCause::Ahead)
    );
    let different = KeyQuery {
        filter: Filter::Different,
        ..key_query(leader)
    };
    assert_eq!(key_names(&build_view(&session, &different, "")), ["a", "c"]);
}

#[test]
fn a_crashed_member_has_no_keys_in_memory() {
    let (mut session, leader) = three_members();
    send(&mut session, leader, Request::put("a", "1"));
    session.act(Action::Crash { member: leader }).unwrap();
    let view = build_view(&session, &key_query(leader), "a");
    assert!(!view.is_running && view.rows.is_empty() && view.selected.is_none());
    let down = view.stores.iter().filter(|store| store.revision.is_none());
    assert_eq!(down.count(), 1);
}

#[test]
fn remaining_lease_ttl_comes_from_the_leader() {
    let (mut session, leader) = three_members();
    let grant = LeaseGrantRequest {
        ttl: 60,
        id: LeaseId(0x10),
    };
    send(&mut session, leader, Request::LeaseGrant(grant));
    let put = PutRequest {
        key: "lock".into(),
        value: "joe".into(),
        lease: LeaseId(0x10),
        ..PutRequest::default()
    };
    send(&mut session, leader, Request::Put(put));
    session.advance(10_000_000);
    let other = NodeId(leader.0 % 3 + 1);
    let view_of = |session: &Session| build_view(session, &key_query(other), "lock");
    let lease = view_of(&session).leases[0].clone();
    assert_eq!(
        (&lease.id[..], lease.granted_ttl_secs),
        ("0000000000000010", 60)
    );
    assert_eq!((lease.key_count, &lease.first_key[..]), (1, "lock"));
    assert!(
        matches!(lease.remaining_ttl_secs, Some(48..=50)),
        "{lease:?}"
    );
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(10_000);
    assert_eq!(view_of(&session).leases[0].remaining_ttl_secs, None);
}

#[test]
fn prefix_filters_and_paging_slices_the_key_list() {
    let (mut session, leader) = three_members();
    for key in ["a/1", "a/2", "b", "\u{1}odd"] {
        send(&mut session, leader, Request::put(key, "v"));
    }
    let world = session.world();
    let prefix = |prefix: &str| KeyQuery {
        prefix: prefix.to_owned(),
        ..key_query(leader)
    };
    assert_eq!(matching_keys(world, &prefix("a/")), ["a/1", "a/2"]);
    assert_eq!(matching_keys(world, &prefix("\\x01")), ["\u{1}odd"]);
    let all = matching_keys(world, &prefix(""));
    assert_eq!(all.len(), 4);
    let part = keys_view(world, &prefix(""), &all, (2, 1), None);
    assert_eq!((part.first_row, part.total), (2, 4));
    assert_eq!(key_names(&part), ["a/2"]);
    let past_end = keys_view(world, &prefix(""), &all, (9, 5), None);
    assert!(past_end.rows.is_empty());
}

#[test]
fn keys_that_only_some_members_have_are_listed_once_and_in_order() {
    let (mut session, leader) = three_members();
    for key in ["b", "d"] {
        send(&mut session, leader, Request::put(key, "v"));
    }
    let isolated = NodeId(leader.0 % 3 + 1);
    let groups = vec![vec![isolated]];
    session.act(Action::Partition { groups }).unwrap();
    for key in ["a", "b", "c", "e"] {
        send(&mut session, leader, Request::put(key, "w"));
    }
    for member in [leader, isolated] {
        let listed = matching_keys(session.world(), &key_query(member));
        assert_eq!(listed, ["a", "b", "c", "d", "e"]);
    }
}
