//! Tests of the syntax of `view` and `hide controls`.

use super::{assert_refused, parse, pass};
use quorum_script::{Script, run_immediately};

#[test]
fn display_lines_are_no_statements() {
    let script = parse("view logs\nstart 3 members\nhide controls\nview quorum # why\nput a 1");
    let lines: Vec<usize> = script.statements.iter().map(|it| it.line).collect();
    assert_eq!((script.start.line, lines), (2, vec![5]));
}

#[test]
fn keywords_remain_valid_as_names_keys_and_values() {
    pass("start 3 members named view hide show\nelect view\nput view hide via show\ncrash hide");
    pass("start 3 members\nelect infra1\nlet view be leader\nview logs\nexpect view leads");
}

#[test]
fn mistakes_name_the_line_to_write() {
    const NAMES: &str = "`ring`, `logs`, `states`, `sequence` or `quorum`";
    const LIST: &str = "ring, logs, states, sequence, quorum";
    for (line, cause, fix) in [
        ("view", NAMES, LIST),
        ("view console", NAMES, LIST),
        ("view = logs", NAMES, LIST),
        ("view log", NAMES, "`view logs`"),
        ("view Logs", NAMES, "`view logs`"),
        ("view logs-view", NAMES, "`view logs`"),
        ("view state", NAMES, "`view states`"),
        ("view terms", NAMES, "`view states`"),
        ("view table", NAMES, "`view quorum`"),
        ("view quorum-table", NAMES, "`view quorum`"),
        ("view sequense", NAMES, "`view sequence`"),
        ("show sequence", "unknown statement", "`view sequence`"),
        ("show", "unknown statement", LIST),
        ("show controls", "unknown statement", "remove this line"),
        ("hide", "expected `controls`", "`hide controls`"),
        ("hide forms", "found `forms`", "`hide controls`"),
        ("view logs states", "end of the line", "one view"),
        ("veiw logs", "", "did you mean `view`?"),
        ("Hide controls", "", "did you mean `hide`?"),
    ] {
        assert_refused(&format!("start 3 members\n{line}"), cause, fix);
        assert_refused(line, cause, fix);
    }
    assert_refused(
        "start 3 members\nafter 1s view logs",
        "`view`",
        "can't be scheduled",
    );
}

#[test]
fn mistake_above_start_is_the_only_error() {
    let errors = Script::parse("show logs\nstart 3 members\nput a 1")
        .unwrap_err()
        .errors;
    assert_eq!(errors.len(), 1);
}

#[test]
fn act_refuses_display_lines_and_does_nothing() {
    let mut session = pass("start 3 members\nelect infra1");
    let before = session.trace_hash();
    for line in ["view logs", "hide controls"] {
        let error = run_immediately(&format!("crash infra2\n{line}"), &mut session).unwrap_err();
        assert!(error.contains("`view` attribute"), "{error}");
    }
    assert_eq!(session.trace_hash(), before);
}
