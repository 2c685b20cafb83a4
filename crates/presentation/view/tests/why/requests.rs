//! Tests of the *Why?* explanations for pending, failed and stale client requests.

use super::*;
use quorum_cluster::{Action, ClientId, Links, OperationId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{ReadMode, Role};
use quorum_sim::{ClockRate, DiskOptions};
use quorum_view::inspector::why::{OutcomeTone, Topic, explain};

#[test]
fn minority_write_is_pending_then_lost_when_overwritten() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let near = others(&session, &[leader])[0];
    let groups = vec![vec![leader, near], others(&session, &[leader, near])];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    let operation = put(&mut session, leader, "joe");
    session.advance(60_000);
    let waits = explain(&session, Topic::Operation(operation));
    assert_eq!(question_text(&waits), "Why is put name joe pending?");
    linked_step(&session, &waits, "The write becomes entry");
    let text = "A commit needs acknowledgements from 3 of 5 voters";
    assert_says(&session, &waits, text);
    assert_eq!(linked_step(&session, &waits, "is cut"), cut);
    session.advance(2 * SECOND);
    let failed = explain(&session, Topic::Operation(operation));
    assert_eq!(question_text(&failed), "Why did put name joe fail?");
    linked_step(&session, &failed, "client A gives up");
    let never = "The write was never applied and never will be";
    let is_explained = |session: &Session| {
        let why = explain(session, Topic::Operation(operation));
        linked_step(session, &why, "The write becomes entry 2 in term 1");
        let replaced = linked_step(
            session,
            &why,
            "Entry 2 is permanently lost: a later leader's log is now durable without it",
        );
        let partition = format!("A network partition separates infra{leader} from");
        assert_eq!(linked_step(session, &why, &partition), cut);
        assert_says(session, &why, "reached only 2 of 5 voters");
        assert_says(session, &why, never);
        assert_eq!(why.tone, OutcomeTone::Bad);
        replaced
    };
    is_explained(&session);
    // After the partition heals, no log has the entry any more.
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let replaced = is_explained(&session);
    let why_then = explain(&session, Topic::Operation(operation));
    linked_step(&session, &why_then, "is elected leader of term 2");
    // An explanation at an earlier position doesn't mention later events.
    session.seek_step(replaced - 1);
    let before = explain(&session, Topic::Operation(operation));
    assert!(find_reason(&before, "later leader").is_none());
}

#[test]
fn a_write_that_was_forwarded_to_a_dead_leader_is_never_executed() {
    let mut session = cluster(3, 1);
    let member = leader(&session);
    let via = others(&session, &[member])[0];
    act(&mut session, Action::Crash { member });
    let operation = put(&mut session, via, "joe");
    session.advance(3 * SECOND);
    let failed = explain(&session, Topic::Operation(operation));
    assert_says(&session, &failed, "No leader appended the write");
    assert_says(&session, &failed, "never applied and never will be");
    assert_eq!(failed.tone, OutcomeTone::Bad);
}

#[test]
fn write_held_in_transit_is_reported_as_not_committed() {
    let stops: [fn(NodeId, NodeId) -> Vec<Action>; 3] = [
        |via, _| vec![Action::Pause { member: via }],
        |_, leader| {
            vec![Action::HoldLinks {
                links: Links::To(leader),
            }]
        },
        // A member that waits for its disk forwards nothing.
        |via, leader| {
            let request = Action::Request {
                client: ClientId(1),
                member: leader,
                request: Request::put("before", "1"),
            };
            vec![Action::StallDisk { member: via }, request]
        },
    ];
    for stop in stops {
        let mut session = cluster(3, 1);
        let leader = leader(&session);
        let via = others(&session, &[leader])[0];
        for action in stop(via, leader) {
            act(&mut session, action);
        }
        session.advance(30_000);
        let operation = put(&mut session, via, "joe");
        session.advance(3 * SECOND);
        let failed = explain(&session, Topic::Operation(operation));
        assert_says(&session, &failed, "The write is not committed");
    }
}

#[test]
fn lost_write_stays_lost_after_log_compaction() {
    let mut options = WorldOptions::with_members(3);
    options.raft.compaction_distance = 3;
    options.raft.compaction_tail = 0;
    let mut session = Session::new(options, 1).unwrap();
    session.advance(SECOND);
    let old = leader(&session);
    let links = Links::Of(old);
    act(&mut session, Action::CutLinks { links });
    let operation = put(&mut session, old, "lost");
    session.advance(2 * SECOND);
    act(&mut session, Action::Heal);
    for _ in 0..8 {
        session.advance(200_000);
        let new = leader(&session);
        put(&mut session, new, "later");
    }
    assert!(
        session
            .world()
            .members()
            .all(|m| m.persistent_state().entry(Index(2)).is_none())
    );
    let failed = explain(&session, Topic::Operation(operation));
    assert_says(&session, &failed, "never applied and never will be");
    let texts = reason_texts(&failed);
    assert!(!texts.iter().any(|m| m.contains("committed")), "{texts:#?}");
}

#[test]
fn timed_out_write_in_leader_log_is_reported_as_not_committed() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    for member in others(&session, &[leader]) {
        act(&mut session, Action::Crash { member });
    }
    let operation = put(&mut session, leader, "joe");
    session.advance(3 * SECOND);
    let failed = explain(&session, Topic::Operation(operation));
    linked_step(&session, &failed, "The write becomes entry 2");
    let text = "The write is not committed";
    assert_says(&session, &failed, text);
    assert_eq!(failed.tone, OutcomeTone::Pending);
}

#[test]
fn write_applied_without_response_is_explained() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let mut session = Session::new(options, 1).unwrap();
    session.advance(SECOND);
    let leader = leader(&session);
    let operation = put(&mut session, leader, "joe");
    // The followers persist the entry, but their acknowledgements don't reach the leader.
    let links = Links::To(leader);
    act(&mut session, Action::CutLinks { links });
    session.advance(3 * SECOND);
    let failed = explain(&session, Topic::Operation(operation));
    linked_step(&session, &failed, "Entry 2 is now durable");
    assert_says(&session, &failed, "The write will be applied, but");
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let failed = explain(&session, Topic::Operation(operation));
    assert_says(&session, &failed, "The write was applied, but the client");
}

/// Isolates a leader that uses lease-based reads, applies `fault` to the other members, and reads from the old leader
/// after a new one has committed a write. Returns the session, the old leader and the read.
fn read_from_isolated_leader(
    rules: Rules,
    fault: fn(NodeId) -> Option<Action>,
) -> (Session, NodeId, OperationId) {
    let mut options = WorldOptions::with_members(3);
    options.raft.rules = rules;
    options.raft.read_mode = ReadMode::LeaseBased;
    options.raft.election_timeout = 1_000;
    options.raft.election_timeout_max = 1_300;
    let mut session = Session::new(options, 1).unwrap();
    session.advance(2 * SECOND);
    let old = leader(&session);
    put(&mut session, old, "old");
    // The leader has just passed check-quorum, so it won't step down for a while.
    session.advance(SECOND / 2);
    let others = others(&session, &[old]);
    let groups = vec![vec![old], others.clone()];
    act(&mut session, Action::Partition { groups });
    for action in others.into_iter().filter_map(fault) {
        act(&mut session, action);
    }
    run_until(
        &mut session,
        "another leader",
        |event| matches!(&event.fact, TraceEventKind::Learned { event: Event::RoleChanged { role, .. }, .. } if *role == Role::Leader),
    );
    let new = session.world().leader().unwrap().id();
    put(&mut session, new, "new");
    run_until(&mut session, "a response", |event| {
        matches!(event.fact, TraceEventKind::Returned { .. })
    });
    let operation = get(&mut session, old, false);
    session.advance(SECOND);
    (session, old, operation)
}

#[test]
fn stale_lease_read_cites_lease_and_clock_drift() {
    let (session, old, operation) = read_from_isolated_leader(Rules::all(), |member| {
        let rate = ClockRate(1_000_000);
        Some(Action::SetClockRate { member, rate })
    });
    let read = explain(&session, Topic::Operation(operation));
    assert_eq!(question_text(&read), "Why did get name return stale data?");
    let found = session.branch_violations()[0].later.step;
    let violated = explain(&session, Topic::Violation(found));
    for why in [&read, &violated] {
        linked_step(&session, why, "is elected leader of term 2");
        let lease = "skips the quorum check and relies on its leader lease, valid until 3.359 s";
        linked_step(&session, why, lease);
        for member in others(&session, &[old]) {
            let clock = format!(
                "infra{member}'s clock ran 100% faster than infra{old}'s, but the lease allows for only 10% drift"
            );
            assert_says(&session, why, &clock);
        }
        assert!(linked_steps(why).is_sorted(), "{:#?}", reason_texts(why));
    }
    assert_rule(&read, Rule::BoundedLease);
}

#[test]
fn stale_lease_read_cites_clock_jump() {
    let (session, _, operation) = read_from_isolated_leader(Rules::all(), |member| {
        // One member campaigns immediately, and the other becomes free to vote.
        let by_us = if member == NodeId(2) {
            2_000_000
        } else {
            1_000_000
        };
        Some(Action::JumpClock { member, by_us })
    });
    let why = explain(&session, Topic::Operation(operation));
    linked_step(&session, &why, "is set forward by 2 s");
    linked_step(&session, &why, "relies on its leader lease");
    assert!(!reason_texts(&why).iter().any(|s| s.contains("faster")));
    assert!(linked_steps(&why).is_sorted(), "{:#?}", reason_texts(&why));
}

#[test]
fn stale_read_is_not_blamed_on_expired_lease() {
    let rules = Rules::all().without(Rule::ReadFreshRound);
    let (session, _, operation) = read_from_isolated_leader(rules, |_| None);
    let why = explain(&session, Topic::Operation(operation));
    let text = "responded without waiting for a quorum to confirm";
    assert_says(&session, &why, text);
    assert_rule(&why, Rule::ReadFreshRound);
}

#[test]
fn slow_write_cites_the_slow_disk() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let quick = put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    let quick = explain(&session, Topic::Operation(quick));
    assert!(find_reason(&quick, "disk").is_none());
    let disk = DiskOptions {
        sync_us: 100_000,
        ..DiskOptions::default()
    };
    let member = leader;
    act(&mut session, Action::SetDisk { member, disk });
    let slow = put(&mut session, leader, "ann");
    session.advance(SECOND / 2);
    let why = explain(&session, Topic::Operation(slow));
    linked_step(&session, &why, &format!("infra{leader}'s disk took 10"));
}

#[test]
fn a_request_to_a_crashed_member_is_lost() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let member = others(&session, &[leader])[0];
    act(&mut session, Action::Crash { member });
    let operation = put(&mut session, member, "joe");
    session.advance(SECOND / 2);
    let why = explain(&session, Topic::Operation(operation));
    linked_step(&session, &why, &format!("is lost: infra{member} was down"));
    let next = session.world().next_retry_time(operation).unwrap();
    let text = format!("The client retries via infra{member} at {next}");
    assert_says(&session, &why, &text);
}

#[test]
fn a_read_waits_for_the_confirmation_of_a_majority() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let groups = vec![vec![leader], others(&session, &[leader])];
    act(&mut session, Action::Partition { groups });
    let operation = get(&mut session, leader, false);
    session.advance(60_000);
    let why = explain(&session, Topic::Operation(operation));
    assert_says(&session, &why, "can respond only after a quorum confirms");
    linked_step(&session, &why, "is cut");
    assert_rule(&why, Rule::ReadFreshRound);
}

#[test]
fn serializable_read_from_isolated_member_is_stale() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let isolated = others(&session, &[leader])[0];
    let groups = vec![vec![isolated], others(&session, &[isolated])];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    put(&mut session, leader, "joe");
    session.advance(100_000);
    let operation = get(&mut session, isolated, true);
    session.advance(100_000);
    let why = explain(&session, Topic::Operation(operation));
    let question = "Why did get name --consistency=s return stale data?";
    assert_eq!(question_text(&why), question);
    linked_step(&session, &why, "is at revision 2");
    let text = format!("infra{isolated}'s response shows revision 1");
    linked_step(&session, &why, &text);
    assert_eq!(linked_step(&session, &why, "Network partition"), cut);
    let text = "This is a serializable read (--consistency=s), so";
    assert_says(&session, &why, text);
    assert!(linked_steps(&why).is_sorted(), "{:#?}", reason_texts(&why));
    assert_eq!(why.rule, None, "a serializable read may be stale");
}
