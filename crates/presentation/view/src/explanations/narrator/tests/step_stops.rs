//! Steps through seeded random runs, and checks the stops and "Nothing new happens" against the members' own state.

use super::coverage::Coverage;
use super::fork::Fork;
use super::random::{playground_action, seeds, write_or_fault};
use super::truth::*;
use crate::explanations::narrator::{
    Outlook, narrate, step_to_next_sentence, step_to_previous_sentence,
};
use crate::guided::playground::{new_cluster, new_paper_cluster};
use crate::model::member_names::Names;
use crate::test_support::Xorshift;
use quorum_cluster::{Action, TICK_US, World};
use quorum_raft::Role;
use quorum_timeline::{Position, Session};

fn sentence(session: &Session) -> String {
    Names::default().plain_text(&narrate(session).text)
}

/// Checks the notice of a run that has no next step, for three times as long as the notice looks ahead.
fn check_outlook(session: &Session, coverage: &mut Coverage) {
    let (outlook, world) = (Outlook::new(session), session.world());
    let state = |world: &World| {
        let members = nodes(world).map(|it| {
            let campaign = (outlook == Outlook::Idle).then(|| (it.role(), it.term(), it.leader()));
            (
                campaign,
                it.role() == Role::Leader,
                it.last_index(),
                it.commit_index(),
            )
        });
        (Vec::from_iter(members), world.pending_operations().count())
    };
    let fork = Fork::new(world, &Truth::default());
    if outlook == Outlook::FailingElections {
        assert!(
            fork.clone()
                .assert_eventually(2, |it| nodes(&it.world).any(|it| !it.ballots().is_empty()))
        );
    }
    if outlook != Outlook::Unknown {
        let (before, timeouts) = (
            state(world),
            30_000_000 / TICK_US / world.options().raft.election_timeout_max,
        );
        coverage.record(
            &format!("{outlook:?}"),
            fork.assert_never(timeouts, |it| state(&it.world) != before),
        );
    }
}

/// Acts and steps in turn, with at most one request in flight. Returns the run, and each position that was on screen.
fn step_through(seed: u64, coverage: &mut Coverage) -> (Session, Vec<Position>) {
    let (members, mut random) = (1 + seed as usize % 9, Xorshift::new(seed));
    let mut session = if seed % 4 == 3 {
        new_paper_cluster(members)
    } else {
        new_cluster(members, Default::default())
    };
    let mut stops = vec![session.position()];
    for _ in 0..25 {
        let choose = random
            .pick(&[write_or_fault, write_or_fault, playground_action])
            .unwrap();
        let is_busy = session.world().pending_operations().next().is_some();
        let action = choose(session.world(), &mut random)
            .filter(|it| !(is_busy && matches!(it, Action::Request { .. })));
        if action.is_none_or(|it| session.act(it).is_err()) {
            continue;
        }
        for count in 0..random.pick(&[1, 2, 3, 3, 4, 6, 20]).unwrap() {
            let (before, from) = (sentence(&session), session.position());
            if !step_to_next_sentence(&mut session) {
                check_outlook(&session, coverage);
                break;
            }
            assert_ne!(sentence(&session), before);
            stops.push(session.position());
            if count > 0 {
                let mut back = session.clone();
                assert!(step_to_previous_sentence(&mut back));
                assert_eq!(back.position(), from, "{before}");
            }
        }
    }
    (session, stops)
}

#[test]
fn oracle_accepts_the_stops_at_every_commit_and_election() {
    let mut coverage = Coverage::default();
    for seed in seeds(18, 10) {
        println!("seed {seed}");
        let (mut session, stops) = step_through(seed, &mut coverage);
        session.seek_position(stops[0]);
        let mut truth = Truth::default();
        truth.observe(session.world());
        for step in stops[0].step + 1..=session.end().step {
            session.seek_step(step);
            let (committed, leaders) = (truth.committed.clone(), truth.leaders.len());
            truth.observe(session.world());
            let new = Vec::from_iter(&truth.committed - &committed);
            let quorum = session.options().members / 2 + 1;
            let expected = if let Some(&(index, term)) = new.last() {
                let leader = nodes(session.world())
                    .find(|it| (it.role(), it.term()) == (Role::Leader, term));
                assert_eq!(acks(leader.unwrap(), index).len(), quorum);
                assert!(
                    narrate(&session).entry.is_some_and(|it| new.contains(&it)),
                    "{}",
                    sentence(&session)
                );
                coverage.record(
                    if new[0].1 < term {
                        "earlier term"
                    } else {
                        "commit"
                    },
                    true,
                );
                "committed".to_owned()
            } else if truth.leaders.len() > leaders {
                coverage.record("election", true);
                format!("won {quorum} of")
            } else {
                continue;
            };
            let text = sentence(&session);
            assert!(
                stops.contains(&session.position()) && text.contains(&expected),
                "{expected} at step {step}: {text}"
            );
        }
    }
    coverage.assert_conclusive(&[
        "commit",
        "earlier term",
        "election",
        "Idle",
        "FailingElections",
    ]);
}
