//! Tests of `start … named`.

use super::{assert_refused, failure, parse, pass};
use quorum_cluster::Member;
use quorum_script::{Script, run_immediately};
use quorum_timeline::{Position, Saved, Session};

const START: &str = "start 3 members named Ann db.b node-2";
const NAMES: [&str; 3] = ["Ann", "db.b", "node-2"];

/// Asserts that the members have the names in `START`, and that their cluster membership lists them.
fn assert_named(session: &Session) {
    let own: Vec<String> = session.world().members().map(Member::name).collect();
    assert_eq!(own[..3], NAMES);
    for server in session.world().members().filter_map(Member::server) {
        let listed = server.membership().members().map(|(_, info)| &info.name);
        let listed: Vec<&String> = listed.collect();
        assert_eq!(listed[..3], NAMES);
    }
}

#[test]
fn names_are_set_up_in_any_order_of_clauses() {
    for clauses in [
        "NAMES seed 7 with paper etcd 3.6",
        "seed 7 NAMES with paper",
        "seed 7 with pre-vote off NAMES",
        "named Ann, db.b, node-2",
    ] {
        let clauses = clauses.replace("NAMES", "named Ann db.b node-2");
        let text = format!("start 3 members {clauses}");
        let script = parse(&text);
        assert_named(&script.session(None).unwrap());
        assert_eq!(script.setup().uses_paper_preset, text.contains("paper"));
        assert!(pass(&text).recording().actions_after_setup().is_empty());
    }
}

#[test]
fn names_select_members_and_keep_the_trace() {
    let statements = "put a 1
        crash ONE, TWO
        expect ONE is crashed and infra2 is crashed and value a = 1 at THREE
        restart all except THREE
        partition ONE | TWO THREE
        put a 2 via TWO
        wait 1s";
    let hash = |start: &str, [one, two, three]: [&str; 3]| {
        let text = statements
            .replace("ONE", one)
            .replace("TWO", two)
            .replace("THREE", three);
        pass(&format!("{start}\n{text}")).trace_hash()
    };
    assert_eq!(
        hash(START, NAMES),
        hash("start 3 members", ["infra1", "infra2", "infra3"])
    );
}

#[test]
fn links_keep_names_for_rewinding_and_immediate_statements() {
    let session = pass(&format!("{START}\nput a 1"));
    for saved in [session.save(), session.save_branch()] {
        let mut opened = Saved::from_text(&saved.to_file())
            .unwrap()
            .replay()
            .unwrap();
        assert_named(&opened);
        assert_eq!(run_immediately("crash db.b infra3", &mut opened), Ok(()));
        let error = run_immediately("crash db.b", &mut opened).unwrap_err();
        assert!(error.starts_with("db.b "), "{error}");
        opened.seek_position(Position::START);
        assert_named(&opened);
    }
}

#[test]
fn names_survive_operations() {
    for statements in [
        "crash all\nrestart all",
        "stop Ann\nwait 1s\nrestart Ann",
        "crash Ann\nkeep Ann\nwipe Ann\nput-back Ann\nrestart Ann",
        "wait 6s\nadd infra4 via Ann\nwait 1s\njoin infra4",
        "keep Ann\ncrash all\nwipe all\nrestore Ann at all\nrestart all",
    ] {
        for options in ["", "with as-etcd on", "with snapshot-count 2"] {
            assert_named(&pass(&format!(
                "{START} {options}\nput a 1\n{statements}\nwait 2s\nput b 2\nexpect value a = 1 at all and value b = 2 at all"
            )));
        }
    }
}

#[test]
fn failures_use_the_names() {
    for statement in [
        "expect Ann is crashed",
        "expect value a = 2 at Ann",
        "restart Ann",
        "cut Ann -> Ann",
        "restore Ann at all",
    ] {
        let failure = failure(&format!("{START}\nput a 1\n{statement}"));
        assert!(failure.found.contains("Ann"), "{failure}");
        assert!(!failure.to_string().contains("infra"), "{failure}");
    }
}

#[test]
fn named_is_not_reserved() {
    pass("start 3 members\nlet named be infra1\nput named named\ncrash named");
    pass("start 2 members named named infra2\ncrash named\nexpect infra1 is crashed");
}

#[test]
fn invalid_names_are_refused_with_a_fix() {
    let long = format!("a b {}", "c".repeat(64));
    for (names, cause, fix) in [
        ("a b a", "`a`", "a different one"),
        ("a b", "expected 3, found 2", "add 1 more"),
        ("a b c d e", "expected 3, found 5", "remove 2"),
        ("", "found 0", "add 3 more"),
        ("a leader c", "`leader`", "keyword"),
        ("a Follower c", "`Follower`", "keyword"),
        ("a commit c", "`commit`", "keyword"),
        ("infra2 b c", "`infra2`", "always means"),
        ("a b infra4", "`infra4`", "always means"),
        ("1 2 3", "`1`", "add a letter"),
        ("a b follower:1", "`follower:1`", "use letters"),
        ("a b \"c d\"", "\"c d\"", "without quotes"),
        ("a b <c>", "`<`", "use letters"),
        (&long, "ccc…", "at most 63"),
    ] {
        assert_refused(&format!("start 3 members named {names}"), cause, fix);
    }
    assert_refused(
        &format!("{START}\nlet node-2 be Ann"),
        "not a valid name",
        "a member already",
    );
    assert_refused(&format!("{START}\ncrash ann"), "unknown member", "`Ann`");
    assert_refused(
        &format!("{START}\ncrash zebra"),
        "unknown member",
        "Ann, db.b, node-2",
    );
}

#[test]
fn invalid_start_causes_no_errors_where_its_names_are_used() {
    let errors = Script::parse("start 3 members named a b\ncrash b\npartition 2 | 1").unwrap_err();
    assert_eq!(errors.errors.len(), 1, "{errors}");
}
