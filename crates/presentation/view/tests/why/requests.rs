//! Why a request waits, fails, or reads what is old.

use super::*;
use quorum_cluster::{Action, ClientId, Links, OperationId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{ReadMode, Role};
use quorum_sim::{ClockRate, DiskOptions};
use quorum_view::Names;
use quorum_view::inspector::why::{Tone, Topic, why};

#[test]
fn a_write_in_the_minority_waits_and_is_lost_when_another_has_its_place() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let near = others(&session, &[leader])[0];
    let groups = vec![vec![leader, near], others(&session, &[leader, near])];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    let operation = put(&mut session, leader, "joe");
    session.advance(60_000);
    let waits = why(&session, Topic::Operation(operation));
    assert_eq!(
        Names::default().plain(&waits.question),
        "Why is put name joe pending?"
    );
    links(&session, &waits, "The write becomes entry");
    tells(
        &session,
        &waits,
        "A commit needs acknowledgements from 3 of 5 voters",
    );
    assert_eq!(links(&session, &waits, "is cut"), cut);
    session.advance(2 * SECOND);
    let failed = why(&session, Topic::Operation(operation));
    assert_eq!(
        Names::default().plain(&failed.question),
        "Why did put name joe fail?"
    );
    links(&session, &failed, "client A gives up");
    let never = "The write was never applied and never will be";
    let is_explained = |session: &Session| {
        let why = why(session, Topic::Operation(operation));
        links(session, &why, "The write becomes entry 2 in term 1");
        let replaced = links(
            session,
            &why,
            "Entry 2 is permanently lost because a later leader's log has replaced it",
        );
        let partition = format!("A network partition separates infra{leader} from");
        assert_eq!(links(session, &why, &partition), cut);
        tells(session, &why, "reached only 2 of 5 voters");
        tells(session, &why, never);
        assert_eq!(why.tone, Tone::Bad);
        replaced
    };
    is_explained(&session);
    // When the network is whole again, no log has the entry any more.
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let replaced = is_explained(&session);
    let why_then = why(&session, Topic::Operation(operation));
    links(&session, &why_then, "is elected leader of term 2");
    // The answer for an earlier moment does not know what came later.
    session.seek_step(replaced - 1);
    let before = why(&session, Topic::Operation(operation));
    assert!(!told(&before).iter().any(|it| it.contains("later leader")));
}

#[test]
fn a_write_that_was_forwarded_to_a_dead_leader_is_never_executed() {
    let mut session = cluster(3, 1);
    let member = leader(&session);
    let via = others(&session, &[member])[0];
    act(&mut session, Action::Crash { member });
    let operation = put(&mut session, via, "joe");
    session.advance(3 * SECOND);
    let failed = why(&session, Topic::Operation(operation));
    tells(&session, &failed, "No leader appended the write");
    tells(&session, &failed, "never applied and never will be");
    assert_eq!(failed.tone, Tone::Bad);
}

#[test]
fn a_write_that_waits_somewhere_on_its_way_may_still_be_executed() {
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
        let failed = why(&session, Topic::Operation(operation));
        tells(&session, &failed, "but still could be");
    }
}

#[test]
fn a_lost_write_stays_lost_when_its_place_is_in_a_snapshot() {
    let mut options = WorldOptions::with_members(3);
    (
        options.raft.compaction_distance,
        options.raft.compaction_tail,
    ) = (3, 0);
    let mut session = Session::new(options, 1).unwrap();
    session.advance(SECOND);
    let old = leader(&session);
    act(
        &mut session,
        Action::CutLinks {
            links: Links::Of(old),
        },
    );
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
            .all(|it| it.persistent_state().entry(Index(2)).is_none())
    );
    let failed = why(&session, Topic::Operation(operation));
    tells(&session, &failed, "never applied and never will be");
    let told = told(&failed);
    assert!(!told.iter().any(|it| it.contains("committed")), "{told:#?}");
}

#[test]
fn a_write_that_may_still_be_executed_says_so() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    for member in others(&session, &[leader]) {
        act(&mut session, Action::Crash { member });
    }
    let operation = put(&mut session, leader, "joe");
    session.advance(3 * SECOND);
    let failed = why(&session, Topic::Operation(operation));
    links(&session, &failed, "The write becomes entry 2");
    tells(
        &session,
        &failed,
        "has not been applied yet, but still could be",
    );
    assert_eq!(failed.tone, Tone::Open);
}

#[test]
fn a_write_that_was_executed_without_an_answer_says_so() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let mut session = Session::new(options, 1).unwrap();
    session.advance(SECOND);
    let leader = leader(&session);
    let operation = put(&mut session, leader, "joe");
    // The others store the entry, and the leader does not learn that.
    let links_to = Links::To(leader);
    act(&mut session, Action::CutLinks { links: links_to });
    session.advance(3 * SECOND);
    let failed = why(&session, Topic::Operation(operation));
    links(&session, &failed, "Entry 2 is now durable");
    tells(&session, &failed, "The write will be applied, but");
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let failed = why(&session, Topic::Operation(operation));
    tells(&session, &failed, "The write was applied, but the client");
}

/// A leader that is cut off reads an old value by its lease, or at least could. `upset` is done to the other members before.
fn read_alone(rules: Rules, upset: fn(NodeId) -> Option<Action>) -> (Session, NodeId, OperationId) {
    let mut options = WorldOptions::with_members(3);
    options.raft.rules = rules;
    options.raft.read_mode = ReadMode::LeaseBased;
    options.raft.election_timeout = 1_000;
    options.raft.election_timeout_max = 1_300;
    let mut session = Session::new(options, 1).unwrap();
    session.advance(2 * SECOND);
    let old = leader(&session);
    put(&mut session, old, "old");
    // The leader has just looked for its majority, so it leads on for a while.
    session.advance(SECOND / 2);
    let others = others(&session, &[old]);
    let groups = vec![vec![old], others.clone()];
    act(&mut session, Action::Partition { groups });
    for action in others.into_iter().filter_map(upset) {
        act(&mut session, action);
    }
    until(
        &mut session,
        "another leader",
        |event| matches!(&event.fact, TraceEventKind::Learned { event: Event::RoleChanged { role, .. }, .. } if *role == Role::Leader),
    );
    let new = session.world().leader().unwrap().id();
    put(&mut session, new, "new");
    until(&mut session, "an answer", |event| {
        matches!(event.fact, TraceEventKind::Returned { .. })
    });
    let operation = get(&mut session, old, false);
    session.advance(SECOND);
    (session, old, operation)
}

#[test]
fn an_old_value_that_was_read_by_lease_is_explained_by_the_lease_and_the_clocks() {
    let (session, old, operation) = read_alone(Rules::all(), |member| {
        let rate = ClockRate(1_000_000);
        Some(Action::SetClockRate { member, rate })
    });
    let read = why(&session, Topic::Operation(operation));
    let question = Names::default().plain(&read.question);
    assert_eq!(question, "Why did get name return stale data?");
    let found = session.branch_violations()[0].later.step;
    let violated = why(&session, Topic::Violation(found));
    for why in [&read, &violated] {
        links(&session, why, "is elected leader of term 2");
        let lease = "skips the quorum check and relies on its leader lease, valid until 3.359 s";
        links(&session, why, lease);
        for member in others(&session, &[old]) {
            let clock = format!(
                "infra{member}'s clock ran 100% faster than infra{old}'s, but the lease allows for only 10% drift"
            );
            tells(&session, why, &clock);
        }
        assert!(steps(why).is_sorted(), "{:#?}", told(why));
    }
    ends_in(&read, Rule::BoundedLease);
}

#[test]
fn a_clock_that_was_set_forward_explains_an_old_value_that_was_read_by_lease() {
    let (session, _, operation) = read_alone(Rules::all(), |member| {
        // One campaigns at once, and the other may vote.
        let by_us = if member == NodeId(2) {
            2_000_000
        } else {
            1_000_000
        };
        Some(Action::JumpClock { member, by_us })
    });
    let why = why(&session, Topic::Operation(operation));
    links(&session, &why, "is set forward by 2 s");
    links(&session, &why, "relies on its leader lease");
    assert!(!told(&why).iter().any(|it| it.contains("faster")));
    assert!(steps(&why).is_sorted(), "{:#?}", told(&why));
}

#[test]
fn a_lease_that_had_ended_is_not_blamed_for_an_old_value() {
    let rules = Rules::all().without(Rule::ReadFreshRound);
    let (session, _, operation) = read_alone(rules, |_| None);
    let why = why(&session, Topic::Operation(operation));
    tells(
        &session,
        &why,
        "responded without waiting for a quorum to confirm",
    );
    ends_in(&why, Rule::ReadFreshRound);
}

#[test]
fn a_write_that_a_slow_disk_held_up_names_the_disk() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let quick = put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    let quick = why(&session, Topic::Operation(quick));
    assert!(
        quick
            .chain
            .iter()
            .all(|reason| !Names::default().plain(&reason.sentence).contains("disk"))
    );
    let disk = DiskOptions {
        sync_us: 100_000,
        ..DiskOptions::default()
    };
    let member = leader;
    act(&mut session, Action::SetDisk { member, disk });
    let slow = put(&mut session, leader, "ann");
    session.advance(SECOND / 2);
    let why = why(&session, Topic::Operation(slow));
    links(&session, &why, &format!("infra{leader}'s disk took 10"));
}

#[test]
fn a_request_to_a_crashed_member_is_lost() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let member = others(&session, &[leader])[0];
    act(&mut session, Action::Crash { member });
    let operation = put(&mut session, member, "joe");
    session.advance(SECOND / 2);
    let why = why(&session, Topic::Operation(operation));
    links(&session, &why, &format!("is lost: infra{member} was down"));
    let next = session.world().next_retry_time(operation).unwrap();
    tells(
        &session,
        &why,
        &format!("The client retries via infra{member} at {next}"),
    );
}

#[test]
fn a_read_waits_for_the_confirmation_of_a_majority() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let rest = others(&session, &[leader]);
    act(
        &mut session,
        Action::Partition {
            groups: vec![vec![leader], rest],
        },
    );
    let operation = get(&mut session, leader, false);
    session.advance(60_000);
    let why = why(&session, Topic::Operation(operation));
    tells(&session, &why, "can respond only after a quorum confirms");
    links(&session, &why, "is cut");
    ends_in(&why, Rule::ReadFreshRound);
}

#[test]
fn a_local_read_of_a_member_that_was_cut_off_is_old() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let alone = others(&session, &[leader])[0];
    let groups = vec![vec![alone], others(&session, &[alone])];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    put(&mut session, leader, "joe");
    session.advance(100_000);
    let operation = get(&mut session, alone, true);
    session.advance(100_000);
    let why = why(&session, Topic::Operation(operation));
    assert_eq!(
        Names::default().plain(&why.question),
        "Why did get name --consistency=s return stale data?"
    );
    links(&session, &why, "is at revision 2");
    links(
        &session,
        &why,
        &format!("infra{alone}'s response shows revision 1"),
    );
    assert_eq!(links(&session, &why, "Network partition"), cut);
    tells(
        &session,
        &why,
        "This is a serializable read (--consistency=s), so",
    );
    assert!(steps(&why).is_sorted(), "{:#?}", told(&why));
    assert_eq!(why.rule, None, "nobody promised a fresh answer");
}
