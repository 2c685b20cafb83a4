//! The trace of `quorum-headless run` has exactly one line when a leader steps down, whatever the cause.

use crate::support::cli::run_cli;

/// Returns a script that makes infra1 the leader of term 1 and then runs `statements`, which semicolons separate.
fn script(options: &str, statements: &str) -> String {
    let start = format!("start 3 members with {options};time-out infra1;wait 1s");
    format!("{start};expect infra1 leads and term 1;{statements};expect not infra1 leads")
        .replace(';', "\n")
}

fn trace(command: &str, script: &str) -> String {
    let output = run_cli(command, script);
    assert_eq!(output.status, 0, "{script}\n{}", output.err);
    output.out
}

/// Checks the step-down lines of the default trace and of the full one, without their times.
#[track_caller]
fn check(options: &str, statements: &str, expected: &[&str]) {
    for command in ["run --strict -", "run --strict --trace all -"] {
        let trace = trace(command, &script(options, statements));
        let lines = trace.lines().filter_map(|line| line.split_once(" s   "));
        let texts = lines.map(|(_, text)| text);
        let found: Vec<_> = texts.filter(|text| text.contains("steps down")).collect();
        assert_eq!(found, expected, "{trace}");
    }
}

const DEPOSED: &str = "infra1 sees term 2 in a message from infra2, so it steps down";
const NO_STICKINESS: &str = "pre-vote off check-quorum off";

#[test]
fn higher_term_in_a_response() {
    let statements = "isolate infra2;time-out infra2;wait 30ms;heal;wait 100ms";
    check(
        "paper",
        statements,
        &["S1 sees term 2 in a message from S2, so it steps down"],
    );
}

#[test]
fn higher_term_in_a_vote_request() {
    check(NO_STICKINESS, "time-out infra2;wait 100ms", &[DEPOSED]);
}

#[test]
fn higher_term_from_the_new_leader() {
    let statements =
        "isolate infra1;time-out infra2;wait 100ms;expect 2 lead;mend infra2 -> infra1;wait 100ms";
    check(NO_STICKINESS, statements, &[DEPOSED]);
}

#[test]
fn former_leader_does_not_step_down_again_in_a_later_term() {
    let statements = "time-out infra2;wait 100ms;time-out infra3;wait 100ms;expect term 3 at all";
    let second = "infra2 sees term 3 in a message from infra3, so it steps down";
    check(NO_STICKINESS, statements, &[DEPOSED, second]);
}

#[test]
fn leadership_transfer() {
    check("pre-vote on", "move-leader infra2;wait 200ms", &[DEPOSED]);
    check("pre-vote on", "stop infra1;wait 200ms", &[DEPOSED]);
}

#[test]
fn lost_quorum_is_not_repeated_when_the_higher_term_arrives() {
    let statements = "isolate infra1;wait 1s;heal;wait 200ms;expect term >= 2 at infra1";
    check(
        "pre-vote on",
        statements,
        &["infra1 has not heard from a quorum and steps down"],
    );
}

#[test]
fn removal_that_no_other_member_confirms() {
    let statements =
        "remove infra1 via infra1;wait until entry 2 is committed at infra1;isolate infra1;wait 1s";
    check(
        "pre-vote on",
        statements,
        &["infra1 is no longer a voter and steps down"],
    );
}

#[test]
fn removed_leader_that_exits_first_has_a_shutdown_line() {
    let trace = trace(
        "run -",
        &script("pre-vote on", "remove infra1 via infra1;wait 1s"),
    );
    assert_eq!(trace.matches("infra1 shut down").count(), 1, "{trace}");
    assert!(!trace.contains("steps down"), "{trace}");
}

#[test]
fn restarted_leader_does_not_step_down() {
    let statements = "crash infra1;wait until leader;restart infra1;wait until term >= 2 at infra1";
    check("pre-vote on", statements, &[]);
}

#[test]
fn json_marks_the_step_down_as_major() {
    let trace = trace(
        "run --json -",
        &script(NO_STICKINESS, "time-out infra2;wait 100ms"),
    );
    let events = trace
        .lines()
        .map(|line| line.parse::<serde_json::Value>().unwrap());
    let found: Vec<_> = events
        .filter(|event| event["text"] == DEPOSED)
        .map(|event| event["major"].clone())
        .collect();
    assert_eq!(found, [true]);
}
