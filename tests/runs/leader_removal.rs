//! After the leader is removed from the cluster, the other members elect a new one despite lost messages. The risk is
//! that no member is left to tell them that the removal is committed.

use quorum_script::{Runner, Script, Verdict};

const SEED_COUNT: u64 = 100;

/// Asserts that the script `body`, preceded by a `start` statement, passes with `SEED_COUNT` seeds.
#[track_caller]
fn assert_passes(members: u64, body: &str) {
    assert_passes_with(members, "", body);
}

#[track_caller]
fn assert_passes_with(members: u64, options: &str, body: &str) {
    for seed in 1..=SEED_COUNT {
        let script = format!("start {members} members seed {seed} {options}\n{body}");
        let script = Script::parse(&script).unwrap_or_else(|errors| panic!("{errors}"));
        let mut session = script.session(None).unwrap();
        let verdict = Runner::new(script).run(&mut session);
        assert_eq!(verdict, Verdict::Passed, "seed {seed}");
    }
}

#[test]
fn last_member_leads_although_removal_commit_message_was_lost() {
    assert_passes(
        2,
        "wait until leader
         put a 1 via leader
         wait until value a = 1 at all
         let old be leader
         let other be follower:1
         wait 6s
         remove old via old
         wait until commit >= 3 at old within 2s
         drop messages old -> other
         wait until old is crashed within 5s
         wait until other leads within 60s
         wait until leader
         put a 2 via other
         wait until value a = 2 at other",
    );
}

#[test]
fn two_of_four_elect_a_leader_though_one_is_down_and_one_was_removed() {
    assert_passes(
        4,
        "wait until leader
         put a 1 via leader
         wait until value a = 1 at all
         let old be leader
         let lost be follower:1
         let one be follower:2
         let other be follower:3
         wait 2s
         crash lost
         remove old via old
         wait until commit >= 3 at old within 2s
         drop messages old -> one other
         wait until old is crashed within 5s
         wait until leader within 60s
         put a 2 via leader
         wait until value a = 2 at one other",
    );
}

/// The removed leader is isolated for longer than an election timeout.
#[test]
fn removed_leader_runs_until_a_voter_learns_of_the_removal() {
    assert_passes(
        2,
        "wait until leader
         let old be leader
         let other be follower:1
         wait 2s
         remove old via old
         wait until commit >= 2 at old within 2s
         isolate old for 3s
         wait 2900ms
         expect old is running and not other leads
         wait until other leads within 60s
         wait until old is crashed within 5s",
    );
}

/// The remaining member has acknowledged the leader's removal, and must still know of it after a crash.
#[test]
fn acknowledged_leader_removal_survives_a_crash() {
    assert_passes(
        2,
        "wait until leader
         let old be leader
         let other be follower:1
         wait 2s
         remove old via old
         wait until old is crashed within 5s
         crash other
         restart other
         wait until other leads within 60s",
    );
}

#[test]
fn removed_leader_is_replaced_despite_message_loss() {
    assert_passes(
        2,
        "wait until leader
         let old be leader
         let other be follower:1
         wait 2s
         lose 10% all <-> all
         remove old via old
         wait until old is crashed within 60s
         wait until other leads within 60s",
    );
}

/// The remaining voter never requests a learner's vote, so it must learn of the removal from the leader itself.
#[test]
fn learner_ack_does_not_shut_down_a_removed_leader() {
    assert_passes(
        2,
        "wait until leader
         let old be leader
         let other be follower:1
         wait 6s
         add infra3 learner via old
         wait until answer
         join infra3
         wait until commit >= 3 at infra3
         wait 1s
         remove old via old
         wait until commit >= 4 at old within 2s
         isolate other for 3s
         wait 2900ms
         expect old is running and commit >= 4 at infra3
         wait until other leads within 60s
         wait until old is crashed within 5s",
    );
}

/// A real etcd 3.5 leader exits as soon as it is removed, which can leave a two-member cluster without a leader.
#[test]
fn as_etcd_removed_leader_exits_without_waiting() {
    assert_passes_with(
        2,
        "with as-etcd on",
        "wait until leader
         put a 1 via leader
         wait until value a = 1 at all
         let old be leader
         let other be follower:1
         wait 6s
         remove old via old
         wait until last >= 6 at all
         cut old -> other
         wait until old is crashed within 3s
         wait 1s
         heal
         wait 60s
         expect not other leads",
    );
}
