//! Tests of partitions whose groups are given by size.

use super::{assert_refused, failure, pass};

#[test]
fn sizes_give_the_same_run_as_member_lists() {
    for (sizes, lists) in [
        ("partition 3 | 2", "cut infra1 infra2 infra3 | others"),
        ("cut 1|4 for 200ms", "cut infra1 | others for 200ms"),
        ("partition 2 | 1 | 2", "cut infra1 infra2 | infra3 | others"),
        ("partition 2 | others", "cut infra1 infra2 | others"),
        ("after 9ms cut others | 1", "after 9ms cut others | infra5"),
    ] {
        let hash = |line| pass(&format!("start 5 members\n{line}\nwait 1s")).trace_hash();
        assert_eq!(hash(sizes), hash(lists), "{sizes}");
    }
}

#[test]
fn wrong_sizes_are_refused_with_a_fix() {
    for (sizes, cause, fix) in [
        (
            "3 | 3",
            "add up to 6, but the cluster has 5",
            "`partition 3 | 2`",
        ),
        ("2 | 2", "add up to 4", "add up to 5"),
        ("5 | others", "leaves none", "`partition 3 | 2`"),
        ("5 | 0", "between 1 and 25", "each group's size"),
        ("5", "`|`", "each group's size"),
        ("3 2", "`|`", "each group's size"),
        ("4 | leader", "the size of a group", "or its members"),
    ] {
        assert_refused(&format!("start 5 members\npartition {sizes}"), cause, fix);
    }
}

#[test]
fn sizes_count_the_current_members() {
    let setup = "start 4 members\nput a 1\nwait 6s\nremove infra1 via leader\nwait 1s\n";
    pass(&format!(
        "{setup}partition 2 | 1\nexpect infra2 reaches infra3 and not infra3 reaches infra4"
    ));
    let found = failure(&format!("{setup}partition 2 | 2")).found;
    assert!(found.contains("the cluster has 3; use sizes"), "{found}");
}
