//! Tests that *Why?* explains `unhealthy cluster` with the check that the member made.

use super::*;
use quorum_cluster::{
    Action, Call, ClientError, ClientId, ClientSubcommand, NewMember, OperationId, Outcome,
    Program, WorldOptions, default_client_url, default_peer_url, member_id,
};
use quorum_sim::SimTime;
use quorum_view::inspector::why::explain;
use quorum_workbench::membership_change::MembershipChange;

const UNHEALTHY: Option<Outcome> = Some(Outcome::Failed(ClientError::UnhealthyCluster));
const FIRST: NodeId = NodeId(1);

/// Returns a cluster with etcd's timers, whose health interval is 5 s, after `us` microseconds.
fn cluster_after(members: usize, seed: u64, us: u64) -> Session {
    let mut options = WorldOptions::with_members(members);
    options.raft.heartbeat_interval = 100;
    (
        options.raft.election_timeout,
        options.raft.election_timeout_max,
    ) = (1_000, 2_000);
    let mut session = Session::new(options, seed).unwrap();
    session.advance(us);
    session
}

/// Asks `endpoint` to remove the member `removed`, or else to add one, and waits 100 ms.
fn request_change(
    session: &mut Session,
    endpoint: NodeId,
    removed: Option<NodeId>,
) -> Option<OperationId> {
    let (peer_urls, learner) = (
        vec![default_peer_url(NodeId(
            session.world().membership().len() as u64 + 1,
        ))],
        false,
    );
    let add = Call::MemberAdd(NewMember { peer_urls, learner });
    let call = removed.map_or(add, |id| Call::MemberRemove(member_id(id)));
    let program = Program::new(
        vec![default_client_url(endpoint)],
        ClientSubcommand::Call(call),
    );
    let before = session.operations().len();
    run(session, ClientId(0), program);
    session.advance(SECOND / 10);
    session.operations().get(before).map(|it| it.id)
}

/// Returns the sentences between the request and the error.
fn reasons(session: &Session, id: OperationId) -> Vec<String> {
    assert_eq!(outcome(session, id), UNHEALTHY);
    let why = explain(session, Topic::Operation(id));
    assert_eq!(why.rule, None, "no rule of Raft applies");
    let texts = reason_texts(&why);
    texts[1..texts.len() - 2].to_vec()
}

const ADD_RULE: &str =
    "infra1 accepts a new member only after it has been connected to every other voter for 5.0 s";

#[test]
fn add_in_a_new_cluster_names_the_recent_connections() {
    let mut session = cluster_after(3, 1, 4_960_000);
    let id = request_change(&mut session, FIRST, None).unwrap();
    let expected = [
        ADD_RULE,
        "infra1 has been connected to infra2, infra3 for only 4.9 s",
    ];
    assert_eq!(reasons(&session, id), expected);
    act(&mut session, Action::Crash { member: NodeId(2) });
    session.advance(20 * SECOND);
    request_change(&mut session, FIRST, None);
    assert_eq!(
        reasons(&session, id),
        expected,
        "later events don't change the reason"
    );
}

#[test]
fn add_names_the_voters_that_are_down_or_cut_off() {
    let mut session = cluster_after(5, 1, 6 * SECOND);
    act(&mut session, Action::Crash { member: NodeId(2) });
    act(
        &mut session,
        Action::Partition {
            groups: vec![vec![NodeId(4)]],
        },
    );
    let id = request_change(&mut session, FIRST, None).unwrap();
    assert_eq!(
        reasons(&session, id),
        [
            ADD_RULE,
            "infra2 is down",
            "infra1 has no connection to infra4"
        ]
    );
}

#[test]
fn add_names_a_voter_that_has_not_started() {
    let mut session = cluster_after(3, 1, 6 * SECOND);
    request_change(&mut session, FIRST, None);
    let id = request_change(&mut session, FIRST, None).unwrap();
    assert_eq!(
        reasons(&session, id),
        [ADD_RULE, "infra4 was added, but has not started"]
    );
}

#[test]
fn remove_counts_the_healthy_voters() {
    let mut session = cluster_after(3, 1, 6 * SECOND);
    act(&mut session, Action::Crash { member: NodeId(2) });
    let id = request_change(&mut session, FIRST, Some(NodeId(3))).unwrap();
    let rule = "infra1 removes a connected voter only if 3 of the 3 voters are healthy, and it counts 2: itself, and any \
        that have been connected to it for 5.0 s";
    assert_eq!(reasons(&session, id), [rule, "infra2 is down"]);
}

/// Compares the sentences with connection ages that the test derives from its own actions, and tries the predicted wait.
#[test]
fn reasons_and_waits_match_the_engine_in_random_runs() {
    let (mut rejected, mut waited, mut blocked) = (0, 0, 0);
    for seed in 0..120_u64 {
        let mut state = (seed + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        let mut below = |limit: u64| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1);
            (state >> 33) % limit
        };
        let size = 2 + below(6);
        let mut session = cluster_after(size as usize, seed, 3 * SECOND + below(3 * SECOND));
        let (mut started, mut healed) = (vec![SimTime::ZERO; size as usize + 1], SimTime::ZERO);
        for _ in 0..below(5) {
            let member = NodeId(1 + below(size));
            let crash = Action::Crash { member };
            match below(4) {
                0 => _ = session.act(crash),
                1 => {
                    _ = session.act(Action::Partition {
                        groups: vec![vec![member]],
                    })
                }
                2 if session.act(Action::Heal).is_ok() => healed = session.now(),
                _ => {
                    _ = session.act(crash);
                    act(&mut session, Action::Restart { member });
                    started[member.0 as usize] = session.now();
                }
            }
            session.advance(below(3 * SECOND));
        }
        let endpoint = NodeId(1 + below(size));
        let removed = (below(2) == 0).then(|| NodeId(1 + below(size)));
        let change = match removed {
            Some(member) => MembershipChange::remove(session.world(), member).unwrap(),
            None => MembershipChange::add(session.world()).unwrap(),
        };
        let Some(id) = request_change(&mut session, endpoint, removed) else {
            continue;
        };
        if outcome(&session, id) != UNHEALTHY {
            continue;
        }
        rejected += 1;
        let texts = reasons(&session, id);
        let checked_at = explain(&session, Topic::Operation(id)).reasons[1]
            .at
            .unwrap()
            .time;
        let mut healthy = 1;
        for peer in others(&session, &[endpoint]) {
            let since = started[peer.0 as usize]
                .max(started[endpoint.0 as usize])
                .max(healed);
            let age_ms = checked_at.since(since) / 1_000;
            let expected = match age_ms {
                _ if member(&session, peer).server().is_none() => Some(" is down".to_owned()),
                _ if !session.world().connected(endpoint, peer) => {
                    Some(format!("no connection to infra{peer}"))
                }
                ..1_000 => Some(format!("for only {age_ms} ms")),
                1_000..5_000 => Some(format!(
                    "for only {}.{} s",
                    age_ms / 1_000,
                    age_ms % 1_000 / 100
                )),
                _ => None,
            };
            let found = texts[1..]
                .iter()
                .find(|it| it.contains(&format!("infra{peer}")));
            healthy += u64::from(expected.is_none());
            match (found, expected) {
                (Some(found), Some(end)) if found.ends_with(&end) => {}
                (None, None) => {}
                (_, expected) => panic!("seed {seed}, infra{peer}: {expected:?} in {texts:#?}"),
            }
        }
        let counts = format!("of the {size} voters are healthy, and it counts {healthy}:");
        assert_eq!(
            texts[0].contains(&counts),
            removed.is_some(),
            "seed {seed}: {texts:#?}"
        );

        let is_rejected_after = |us: u64| {
            let mut fork = session.clone();
            fork.advance(us);
            let id = request_change(&mut fork, endpoint, removed).unwrap();
            outcome(&fork, id) == UNHEALTHY
        };
        match change.wait(&session, endpoint, id) {
            Some(wait) if wait.is_temporary => {
                waited += 1;
                let seconds: u64 = wait.text.split(' ').find_map(|it| it.parse().ok()).unwrap();
                assert!(!is_rejected_after(seconds * SECOND), "seed {seed}");
                assert!(
                    seconds == 1 || is_rejected_after((seconds - 1) * SECOND - SECOND / 10),
                    "seed {seed}"
                );
            }
            Some(_) => {
                blocked += 1;
                assert!(is_rejected_after(10 * SECOND), "seed {seed}");
            }
            None => panic!("seed {seed}: an immediate retry"),
        }
    }
    assert!(
        rejected > 40 && waited > 10 && blocked > 10,
        "{rejected}, {waited}, {blocked}"
    );
}
