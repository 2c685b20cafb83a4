//! Tests of what authors type in a Markdown code block.

use super::{assert_refused, failure, parse, pass, run};
use quorum_script::{Script, Verdict, run_immediately};

#[test]
fn typography_is_normalized_even_if_the_script_parses_with_it() {
    for (typed, plain) in [
        ("put name “ann”", "put name ann"),
        ("\t  put name “ann lee”", "put name \"ann lee\""),
        ("\u{a0}put\u{a0}na\u{200b}me „a\u{a0}b“", "put name \"a b\""),
    ] {
        let block = format!("\u{feff}\r\n    start 3 members\r\n\r\n{typed}\r\n");
        let statement = Script::parse_block(&block).unwrap().statements.remove(0);
        let expected = parse(&format!("start 3 members\n{plain}"))
            .statements
            .remove(0);
        assert_eq!((statement.line, statement.kind), (4, expected.kind));
    }
    pass("start 3 members\nput name “ann”\nexpect value name = \"“ann”\" at all");
}

#[test]
fn errors_quote_the_original_line() {
    let errors = Script::parse_block("  start 3 members\r\n\r\n  crahs “a”")
        .unwrap_err()
        .errors;
    assert_eq!((errors[0].place.line, errors[0].place.column), (3, 3));
    assert_eq!(errors[0].source, "  crahs “a”");
}

#[test]
fn fault_tolerance_example_commits_with_two_members_but_not_with_one() {
    let block = "start 3 members named controller-0 controller-1 controller-2
        put age 10

        # One member fails. Two of three are still a quorum.
        crash follower:1
        put age 11
        expect answer is OK and value age = 11 at running

        # A second one fails. Can the leader still commit?
        crash follower:1
        put age 12
        expect answer fails and log has put age 12 at running and value age = 11 at running";
    assert_eq!(run(Script::parse_block(block).unwrap()).1, Verdict::Passed);
}

#[test]
fn role_before_an_election_suggests_waiting() {
    for statements in [
        "crash leader",
        "let old be leader",
        "put a 1 via leader",
        "partition leader | others",
        "crash leader of term 1",
        "crash infra1\ncrash follower:3",
        "put a 1\ncrash leader\ncrash leader",
    ] {
        let found = failure(&format!("start 3 members\n{statements}")).found;
        assert!(
            found.contains("`wait until leader`"),
            "{statements}: {found}"
        );
    }
}

#[test]
fn waiting_is_not_suggested_where_it_cannot_help() {
    let found = failure("start 3 members\ncrash infra1 infra2\ncrash leader").found;
    assert_eq!(found, "there is no leader");
    let error = run_immediately("crash leader", &mut pass("start 3 members"));
    assert_eq!(error.unwrap_err(), "there is no leader");
}

#[test]
fn common_mistakes_have_a_fix() {
    assert_refused("start 3 nodes", "found `nodes`", "start 3 members");
    for (statement, cause, fix) in [
        ("put age=10", "found `=`", "put age 10"),
        ("put age = 10", "found `=`", "put age 10"),
        ("Put age 10", "unknown statement", "`put`"),
        ("put name ann lee", "found `lee`", "quote a value"),
        ("put age via leader", "found `leader`", "a key and a value"),
        ("put age 10 vai leader", "found `vai`", "`via`"),
        ("get age name", "found `name`", "only one key"),
    ] {
        assert_refused(&format!("start 3 members\n{statement}"), cause, fix);
    }
}
