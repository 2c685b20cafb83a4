//! Checks what the tour's prompts say about the cluster while the user ignores them.

use super::random::act_randomly;
use super::*;
use crate::test_support::Xorshift;
use quorum_raft::Role;
use std::collections::BTreeSet;

/// Returns phrases of the prompts, and whether each is true of the cluster now.
fn phrases(fixture: &Fixture, has_led: &BTreeSet<NodeId>) -> [(&'static str, bool); 12] {
    let world = fixture.session.world();
    let (up, down): (Vec<_>, Vec<_>) = world.members().partition(|it| it.server().is_some());
    let side = |id| {
        up.iter()
            .filter(move |it| it.id() == id || world.connected(id, it.id()))
    };
    let via = |client| fixture.clients.endpoint(client);
    let has_leader =
        |client| side(via(client)).any(|it| it.server().unwrap().node().role() == Role::Leader);
    let in_minority = |client| (1..3).contains(&side(via(client)).count());
    let in_majority = |client| side(via(client)).count() >= 3;
    let is_split = (2..=5).any(|id| !world.connected(NodeId(1), NodeId(id)));
    [
        ("client A, on the leader's side", has_leader(A)),
        ("client B, on the leader's side", has_leader(B)),
        ("client B, on the minority side", in_minority(B)),
        ("client A, on the majority side", in_majority(A)),
        (
            "No client is connected to the minority",
            !in_minority(A) && !in_minority(B),
        ),
        (
            "No client is on the majority side",
            !in_majority(A) && !in_majority(B),
        ),
        (
            "**restart** the old leader",
            down.iter().any(|it| has_led.contains(&it.id())),
        ),
        ("every crashed member", !down.is_empty()),
        ("All members are running", down.is_empty()),
        ("until there is a quorum", up.len() < 3),
        ("**Heal", is_split),
        ("has healed", !is_split),
    ]
}

#[test]
fn prompts_are_true_in_random_runs() {
    let mut unseen: BTreeSet<_> = phrases(&Fixture::new(5), &BTreeSet::new())
        .map(|it| it.0)
        .into();
    for seed in 0..150 {
        let (mut fixture, mut tour) = (Fixture::new(5), Tour::default());
        let (mut random, mut has_led) = (Xorshift::new(seed), BTreeSet::new());
        for turn in 0..120 {
            has_led.extend(
                fixture
                    .session
                    .summary()
                    .non_commit_markers()
                    .iter()
                    .filter_map(|it| match it.what {
                        quorum_timeline::MarkerKind::Elected(id, _) => Some(id),
                        _ => None,
                    }),
            );
            if turn % 2 == 0 {
                act_randomly(&mut fixture, &mut random, 5);
            } else {
                fixture.session.advance(random.below(2_000_000));
            }
            let (view, writes) = (fixture.replication(), fixture.writes());
            tour.update_progress(&fixture.session, &view, &writes);
            let prompt = tour.prompt(&fixture.session, &view, &writes, &fixture.clients);
            let text = Names::default().plain_text(&prompt.text);
            for (phrase, is_true) in phrases(&fixture, &has_led) {
                if text.contains(phrase) {
                    assert!(is_true, "seed {seed}, turn {turn}: {text}");
                    unseen.remove(phrase);
                }
            }
        }
    }
    assert!(unseen.is_empty(), "no run reached {unseen:?}");
}
