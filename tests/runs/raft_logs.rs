//! Tests of `quorum-headless raft-logs`.

use clap::Parser;
use quorum::headless::{Arguments, execute};
use serde_json::{Value, json};

/// Returns the exit status, the output and the diagnostics.
fn run(flags: &[&str], input: &str) -> (u8, String, String) {
    let arguments = Arguments::parse_from([&["quorum-headless", "raft-logs", "-"], flags].concat());
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let status = execute(&arguments, &mut input.as_bytes(), &mut out, &mut err).unwrap();
    (
        status,
        String::from_utf8(out).unwrap(),
        String::from_utf8(err).unwrap(),
    )
}

fn run_json(input: &str) -> (u8, Value) {
    let (status, out, _) = run(&["--json"], input);
    (status, serde_json::from_str(&out).unwrap())
}

#[test]
fn possible_logs_have_all_answers() {
    let input = "\u{feff}1 2\r\n1 3\r\n1 3 3\r\n";
    let entries = [
        (1, 1, "durable"),
        (2, 2, "lost"),
        (2, 3, "durable"),
        (3, 3, "undecided"),
    ];
    let entries =
        entries.map(|(index, term, fate)| json!({ "index": index, "term": term, "fate": fate }));
    assert_eq!(
        run_json(input),
        (
            0,
            json!({ "possible": true, "reason": null, "electable": [2, 3], "entries": entries })
        )
    );
    let (_, text, _) = run(&[], input);
    for part in [
        "are possible",
        "Term 3: S3 is elected by S2",
        "S1 can't be elected",
        "term 2 is in 1 of 3 logs. It is lost",
        "no message is in flight",
    ] {
        assert!(text.contains(part), "{text}");
    }
}

#[test]
fn impossible_logs_have_only_a_reason() {
    let (status, mut answer) = run_json("2 1");
    assert!(
        answer["reason"]
            .take()
            .as_str()
            .unwrap()
            .starts_with("Decreasing terms")
    );
    assert_eq!(
        (status, answer),
        (
            1,
            json!({ "possible": false, "reason": null, "electable": [], "entries": [] })
        )
    );
}

#[test]
fn undecided_search_is_not_reported_as_impossible() {
    let (status, answer) = run_json("5,11,11,13/5/5,5,8,8/5,5,6,7,7/5,5,6,7,7/5,11,11,12,12,14,14");
    assert_eq!((status, &answer["possible"]), (3, &Value::Null));
}

#[test]
fn errors_and_warnings_go_to_standard_error() {
    let (status, out, err) = run(&["--json"], "1\n1123");
    assert_eq!((status, out.as_str()), (2, ""));
    assert!(err.starts_with("standard input: Line 2: “1123”"), "{err}");
    assert!(run(&["--json"], "1 2 3\n1\n1").2.contains("header row"));
}
