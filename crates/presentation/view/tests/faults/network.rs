//! Tests of network faults on links and on single messages: delay, loss, duplication, cuts, holds and partitions.

use super::*;
use quorum_cluster::{Action, ActionError, Address, ClientId, Links, LossReason, TraceEventKind};
use quorum_raft::NodeId;
use quorum_sim::FlightId;
use quorum_view as view;

#[test]
fn link_delay_applies_in_one_direction() {
    let mut session = cluster(3, 1);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let links = Links::List(vec![link(l, f)]);
    act(
        &mut session,
        Action::SetDelay {
            links,
            latency_us: 40 * MS,
            jitter_us: 0,
        },
    );
    let since = session.now();
    session.advance(SECOND);
    let mut slow = 0;
    for (time, kind) in events_since(&session, since) {
        if let TraceEventKind::Delivered { from, to, sent, .. } = kind
            && sent >= since
        {
            let took = time.since(sent);
            if (from, to) == link(l, f) {
                assert_eq!(took, 40 * MS);
                slow += 1;
            } else {
                assert!(took <= 12 * MS, "{from} to {to}: {took}");
            }
        }
    }
    assert!(slow > 10);
}

#[test]
fn link_drops_and_duplicates_at_configured_rates() {
    let mut session = cluster(3, 2);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let links = || Links::List(vec![link(l, f)]);
    let (loss_ppm, duplicate_ppm) = (500_000, 500_000);
    act(
        &mut session,
        Action::SetLoss {
            links: links(),
            loss_ppm,
        },
    );
    act(
        &mut session,
        Action::SetDuplication {
            links: links(),
            duplicate_ppm,
        },
    );
    let since = session.now();
    session.advance(20 * SECOND);
    let (arrived, lost) = delivered_and_lost(&session, since, link(l, f), LossReason::Chance);
    assert!(
        arrived > 200 && lost > 200,
        "{arrived} arrived, {lost} lost"
    );
    let doubled = events_since(&session, since).into_iter().filter(|(_, kind)| {
        matches!(kind, TraceEventKind::Duplicated { from, to, .. } if (*from, *to) == link(l, f))
    });
    assert!(doubled.count() > 150);
    let back = delivered_and_lost(&session, since, link(f, l), LossReason::Chance);
    assert_eq!(back.1, 0, "the reverse link must lose nothing");
}

#[test]
fn duplicated_forwarded_proposal_is_applied_once() {
    let mut session = cluster(3, 3);
    let follower = followers(&session)[0];
    let links = Links::List(vec![link(follower, leader(&session))]);
    let duplicate_ppm = 1_000_000;
    act(
        &mut session,
        Action::SetDuplication {
            links,
            duplicate_ppm,
        },
    );
    let since = session.now();
    for _ in 0..20 {
        put(&mut session, follower, "one");
        session.advance(SECOND / 5);
    }
    let store = member(&session, follower).server().unwrap().store();
    assert_eq!(store.get(b"name").map(|kv| kv.version), Some(20));
    let repeated = events_since(&session, since)
        .into_iter()
        .filter(|(_, kind)| {
            let reason = LossReason::Repeated;
            matches!(kind, TraceEventKind::Lost { reason: why, .. } if *why == reason)
        });
    assert_eq!(repeated.count(), 20);
}

#[test]
fn duplicate_and_original_are_both_delivered() {
    let mut session = cluster(3, 3);
    let ends = link(leader(&session), followers(&session)[0]);
    let original = next_in_flight(&mut session, ends);
    act(&mut session, Action::DuplicateMessage { flight: original });
    let copies = events_since(&session, session.now());
    let copy = copies.iter().find_map(|(_, kind)| match kind {
        TraceEventKind::Duplicated {
            original: of,
            flight,
            ..
        } if *of == original => Some(*flight),
        _ => None,
    });
    session.advance(50 * MS);
    assert!(delivered_at(&session, original).is_some());
    assert!(delivered_at(&session, copy.unwrap()).is_some());
}

#[test]
fn cut_drops_in_flight_messages_in_one_direction() {
    let mut session = cluster(3, 4);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let ends = link(l, f);
    let caught = next_in_flight(&mut session, ends);
    let links = || Links::List(vec![ends]);
    act(&mut session, Action::CutLinks { links: links() });
    let since = session.now();
    session.advance(100 * MS);
    assert_eq!(loss_reason(&session, caught), Some(LossReason::Cut));
    assert_eq!(
        delivered_and_lost(&session, since, ends, LossReason::Cut).0,
        0
    );
    assert!(delivered_and_lost(&session, since, link(f, l), LossReason::Cut).1 == 0);
    let frame = view::frame(&session);
    assert_eq!(frame.faulty_links.len(), 1);
    assert!(frame.faulty_links[0].cut && frame.faulty_links[0].label == "cut");
    assert_eq!(
        frame.partition_groups.len(),
        1,
        "still connected via the third member"
    );
    let error = expect_error(&mut session, Action::CutLinks { links: links() });
    assert_eq!(error, ActionError::AlreadyCut);
    act(&mut session, Action::MendLinks { links: links() });
    let since = session.now();
    session.advance(500 * MS);
    assert!(delivered_and_lost(&session, since, ends, LossReason::Cut).0 > 0);
    let error = expect_error(&mut session, Action::MendLinks { links: links() });
    assert_eq!(error, ActionError::NotCut);
}

#[test]
fn member_without_inbound_links_is_its_own_group() {
    let mut session = cluster(5, 4);
    let id = followers(&session)[1];
    let links = || Links::To(id);
    act(&mut session, Action::CutLinks { links: links() });
    let groups = view::frame(&session).partition_groups;
    assert_eq!((groups.len(), &groups[1][..]), (2, &[id][..]));
    assert_eq!(view::frame(&session).faulty_links.len(), 4);
    session.advance(SECOND);
    act(&mut session, Action::MendLinks { links: links() });
    assert_eq!(view::frame(&session).partition_groups.len(), 1);
}

#[test]
fn an_isolated_member_is_replaced_and_catches_up_when_it_rejoins() {
    let mut session = cluster(5, 5);
    let old = leader(&session);
    let links = || Links::Of(old);
    act(&mut session, Action::CutLinks { links: links() });
    session.advance(3 * SECOND);
    let new = leader(&session);
    assert_ne!(new, old);
    let write = put(&mut session, new, "joe");
    session.advance(SECOND);
    assert!(answered(&session, write));
    assert_eq!(stored_value(&session, old), None);
    act(&mut session, Action::MendLinks { links: links() });
    session.advance(SECOND);
    assert_eq!(stored_value(&session, old).as_deref(), Some("joe"));
}

#[test]
fn held_link_delivers_in_order_on_release() {
    let mut session = cluster(3, 6);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let ends = link(l, f);
    let links = || Links::List(vec![ends]);
    act(&mut session, Action::HoldLinks { links: links() });
    let since = session.now();
    session.advance(120 * MS);
    let held: Vec<FlightId> = session
        .world()
        .messages_in_flight()
        .filter(|(_, flight)| flight.held.is_some())
        .map(|(id, _)| id)
        .collect();
    assert!(held.len() >= 2, "only {} held", held.len());
    let shown = view::frame(&session).messages_in_flight;
    let stopped = shown.iter().filter(|flight| flight.held_since.is_some());
    assert_eq!(stopped.count(), held.len());
    assert_eq!(
        delivered_and_lost(&session, since, ends, LossReason::Cut),
        (0, 0)
    );
    let released = session.now();
    act(&mut session, Action::ReleaseLinks { links: links() });
    session.advance(1);
    let mut order = Vec::new();
    for (time, kind) in events_since(&session, released) {
        if let TraceEventKind::Delivered { flight, .. } = kind
            && held.contains(&flight)
        {
            assert_eq!(time, released);
            order.push(flight);
        }
    }
    assert_eq!(order, held);
}

#[test]
fn client_links_can_be_cut_and_healed() {
    let mut session = cluster(3, 7);
    let l = leader(&session);
    let client = Address::Client(ClientId(0));
    let back = Links::List(vec![(Address::Member(l), client)]);
    act(&mut session, Action::CutLinks { links: back });
    let write = put(&mut session, l, "joe");
    session.advance(SECOND);
    assert_eq!(stored_value(&session, l).as_deref(), Some("joe"));
    assert!(!answered(&session, write), "the response must be lost");
    act(&mut session, Action::Heal);
    let write = put(&mut session, l, "joe");
    session.advance(SECOND);
    assert!(answered(&session, write), "client links must heal too");
}

#[test]
fn single_messages_are_dropped_held_and_delivered_at_once() {
    let mut session = cluster(3, 8);
    let ends = link(leader(&session), followers(&session)[0]);
    let flight = next_in_flight(&mut session, ends);
    act(&mut session, Action::DropMessage { flight });
    assert_eq!(loss_reason(&session, flight), Some(LossReason::Dropped));
    assert_eq!(
        expect_error(&mut session, Action::DropMessage { flight }),
        ActionError::NoSuchMessage(flight)
    );

    let flight = next_in_flight(&mut session, ends);
    act(&mut session, Action::DeliverMessage { flight });
    assert_eq!(delivered_at(&session, flight), Some(session.now()));

    let flight = next_in_flight(&mut session, ends);
    let left = session
        .world()
        .messages_in_flight()
        .find(|(id, _)| *id == flight);
    let left = left.unwrap().1.arrives.since(session.now());
    act(&mut session, Action::HoldMessage { flight });
    session.advance(200 * MS);
    assert_eq!(delivered_at(&session, flight), None);
    expect_error(&mut session, Action::HoldMessage { flight });
    act(&mut session, Action::ReleaseMessage { flight });
    let arrives = session.now().after(left);
    session.advance(left);
    assert_eq!(delivered_at(&session, flight), Some(arrives));
}

#[test]
fn manual_delivery_fails_on_cut_link_or_crashed_member() {
    let mut session = cluster(3, 8);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let flight = next_in_flight(&mut session, link(l, f));
    let links = Links::Of(f);
    act(&mut session, Action::CutLinks { links });
    let (from, to) = link(l, f);
    let deliver = Action::DeliverMessage { flight };
    assert_eq!(
        expect_error(&mut session, deliver.clone()),
        ActionError::LinkIsCut(from, to)
    );
    act(&mut session, Action::Heal);
    act(&mut session, Action::Crash { member: f });
    assert_eq!(
        expect_error(&mut session, deliver),
        ActionError::NotRunning(f)
    );
}

#[test]
fn reset_network_restores_all_links() {
    let mut session = cluster(3, 9);
    assert_eq!(
        expect_error(&mut session, Action::ResetNetwork),
        ActionError::NothingToReset
    );
    let links = Links::BetweenMembers;
    for action in [
        Action::SetLoss {
            links: links.clone(),
            loss_ppm: 7,
        },
        Action::SetDuplication {
            links: links.clone(),
            duplicate_ppm: 7,
        },
        Action::HoldLinks {
            links: links.clone(),
        },
        Action::CutLinks {
            links: links.clone(),
        },
        Action::SetDelay {
            links: links.clone(),
            latency_us: 1,
            jitter_us: 1,
        }
        .during(SECOND),
    ] {
        act(&mut session, action);
    }
    assert_eq!(view::frame(&session).faulty_links.len(), 6);
    act(&mut session, Action::ResetNetwork);
    assert_eq!(view::frame(&session).faulty_links, []);
    assert_eq!(view::frame(&session).faults, []);
}

#[test]
fn invalid_links_are_rejected() {
    let mut session = cluster(3, 9);
    let me = Address::Member(NodeId(1));
    let clients = (Address::Client(ClientId(0)), Address::Client(ClientId(1)));
    for (links, error) in [
        (Links::List(vec![]), ActionError::NoLinks),
        (Links::List(vec![(me, me)]), ActionError::NoSuchLink(me, me)),
        (
            Links::List(vec![clients]),
            ActionError::NoSuchLink(clients.0, clients.1),
        ),
        (
            Links::Of(NodeId(4)),
            ActionError::NoSuchMember(NodeId(4), 3),
        ),
        (
            Links::List(vec![(me, Address::Client(ClientId(26)))]),
            ActionError::NoSuchClient(ClientId(26)),
        ),
    ] {
        assert_eq!(
            expect_error(&mut session, Action::HoldLinks { links }),
            error
        );
    }
    let links = Links::BetweenMembers;
    expect_error(
        &mut session,
        Action::SetLoss {
            links: links.clone(),
            loss_ppm: 1_000_001,
        },
    );
    expect_error(
        &mut session,
        Action::SetDelay {
            links,
            latency_us: 0,
            jitter_us: u64::MAX,
        },
    );
}

#[test]
fn a_partition_replaces_an_earlier_cut() {
    let mut session = cluster(3, 4);
    let [one, two, three] = [1, 2, 3].map(NodeId);
    let links = Links::Of(two);
    act(&mut session, Action::CutLinks { links });
    let groups = vec![vec![one, two]];
    act(&mut session, Action::Partition { groups });
    let connected = |from, to| session.world().connected(from, to);
    assert!(connected(one, two) && connected(two, one));
    assert!(!connected(one, three) && !connected(three, two));
}
