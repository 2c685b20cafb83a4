use crate::{Runner, Script, Verdict};

#[track_caller]
fn assert_script_passes(script: &str) {
    let script = Script::parse(script).unwrap_or_else(|errors| panic!("{errors}"));
    let mut session = script.session(None).unwrap();
    let verdict = Runner::new(script).run(&mut session);
    assert_eq!(verdict, Verdict::Passed);
}

#[test]
fn numeric_quantifier_means_at_least() {
    assert_script_passes(
        "start 5 members seed 7\n\
         wait until leader\n\
         crash infra1 infra2\n\
         expect 2 are crashed and 1 is crashed and not 3 are crashed\n\
         expect 3 are running and 1 of infra1 infra3 is running\n\
         wait until leader\n\
         put k v via leader\n\
         wait until value k = v at 3\n\
         expect not value k = v at 4",
    );
}

/// Statements that remove two of five members, then partition one remaining member and the two removed members from the
/// other two.
const REMOVE_THEN_PARTITION_SCRIPT: &str = "wait until leader\n\
    wait 6s\n\
    let one be follower:1\n\
    let two be follower:2\n\
    crash one\n\
    remove one via leader as A\n\
    wait until answer of A is OK\n\
    crash two\n\
    remove two via leader as A\n\
    wait until answer of A is OK\n\
    let three be follower:1\n\
    cut one two three | others\n";

#[test]
fn removed_members_are_in_neither_majority_nor_minority() {
    assert_script_passes(&format!(
        "start 5 members seed 7\n{REMOVE_THEN_PARTITION_SCRIPT}\
         expect 2 of majority are running and none of majority is crashed and none of minority is crashed",
    ));
}

#[test]
fn old_editions_count_removed_members_in_majority() {
    assert_script_passes(&format!(
        "start 5 members seed 7 with edition 2\n{REMOVE_THEN_PARTITION_SCRIPT}\
         expect any of majority is crashed",
    ));
}

#[test]
fn read_is_stale_if_newer_write_was_acknowledged_first() {
    assert_script_passes(
        "start 5 members seed 30\n\
         wait until leader\n\
         put name joe via leader as A\n\
         wait until value name = joe at all\n\
         let away be follower:1\n\
         cut away | others\n\
         get name via away local as B\n\
         wait until answer of B is joe\n\
         expect not answer of B was stale\n\
         put other 1 via leader as A\n\
         wait until answer of A is OK\n\
         get name via away local as B\n\
         wait until answer of B is joe\n\
         expect not answer of any was stale # another key has changed\n\
         put name ann via leader as A\n\
         wait until answer of A is OK\n\
         get name via away local as B\n\
         wait until answer of B is joe\n\
         expect answer of B was stale and answer of any was stale\n\
         expect not answer was stale\n\
         expect not answer of any lacks own write # it was the write of another client\n\
         put name eve via leader as B\n\
         wait until answer of B is OK\n\
         get name via away local as B\n\
         wait until answer of B is joe\n\
         expect answer of B lacks own write and answer of any lacks own write\n\
         put name ann via leader as A\n\
         wait until answer of A is OK\n\
         get name via leader as B\n\
         wait until answer of B is ann\n\
         expect not answer of any was stale",
    );
}

#[test]
fn write_is_pending_until_response() {
    assert_script_passes(
        "start 3 members seed 7\n\
         wait until leader\n\
         put k 1 via infra1 as A\n\
         put k 2 via infra2 as B\n\
         expect answer to put k 1 is pending and answer to put k 2 is pending\n\
         expect not answer to put k 3 is pending and not answer to delete k is pending\n\
         wait until answer of A is OK\n\
         expect not answer to put k 1 is pending",
    );
}

#[test]
fn write_is_lost_when_conflicting_entry_commits() {
    assert_script_passes(
        "start 5 members seed 7\n\
         wait until leader\n\
         wait until entry 1 is applied at all\n\
         let old be leader\n\
         cut old follower:1 | others\n\
         put ghost 1 via old\n\
         wait until log has put ghost 1 at old\n\
         expect log has lost write at none # it may still commit\n\
         wait until log has lost write at old within 2s\n\
         expect log has lost write at none of majority\n\
         heal\n\
         wait until log has lost write at none within 2s",
    );
}

#[test]
fn can_write_needs_quorum_and_nobody_is_not_reserved() {
    assert_script_passes(
        "start 3 members seed 7\n\
         expect nobody can write and not somebody can write\n\
         wait until somebody can write\n\
         let nobody be leader\n\
         expect nobody leads\n\
         crash followers\n\
         expect nobody leads and nobody can write",
    );
}
