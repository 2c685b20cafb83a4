//! Tests of `quorum-headless raft-logs`.

use crate::support::cli::run_cli;
use clap::Parser;
use quorum_headless::{Arguments, execute};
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

#[test]
fn printed_questions_get_the_answers_of_their_keys() {
    for (input, status, parts) in [
        (
            "leader: 1 3 3\nfollower: 1 2",
            1,
            &["These logs are impossible with 2 members, but possible in a cluster of 3."][..],
        ),
        (
            "S1: 1 2 4\nS2: 1 1 4\nS3: 1 3 2\nS4: 2 2\nS5: 1",
            1,
            &[
                "Decreasing terms: on S3",
                "Log Matching: S1 and S2",
                "Log Matching: S1 and S4",
            ],
        ),
        (
            "     7 8 9\nS1:  2\nS2:  2 2 3\nS3:  2 2 4",
            0,
            &[
                "S1: 2\nS2: 2 2 3\nS3: 2 2 4\n“7 8 9” is read as a header row.\nAssumes that all members have the same entries before index 7, from term 2.\n",
                "survive?\n  Entry 7 from term 2 is in 3 of 3 logs",
            ],
        ),
        (
            "S0: 1 1 2\nS1: 1\nS2: 1 1 2",
            0,
            &[
                "S0 can be elected",
                "S1 can't be elected",
                "S2 can be elected",
            ],
        ),
        (
            "S1: 1.1 1.2\nS2: 1.1 2.1\nS3: 1.1",
            0,
            &["S1: 1 1\nS2: 1 2\nS3: 1\n“1.1” is read as an entry from term 1"],
        ),
        (
            "- S1: 1 2\n- S2: 1 2\n- S3: 1",
            0,
            &["S3: 1\n\nThese logs are possible.\n"],
        ),
        (
            "| server | 1 | 2 |\n|---|---|---|\n| S1 | 1 | 2 |\n| S2 | 1 | 2 |\n| S3 | 1 | |",
            0,
            &["S1: 1 2\nS2: 1 2\nS3: 1\n“server | 1 | 2” is read as a header row."],
        ),
        (
            "server,1,2,3\nS1,1,2,4\nS2,1,2,\nS3,1,2,\nS4,1,,\nS5,1,3,",
            0,
            &["S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n"],
        ),
        (
            "S1: 1 2\nS2: 1 2\nS3: 1 3",
            0,
            &["possible, but only after an election in term 4 or later."],
        ),
    ] {
        let (actual, text, err) = run(&[], input);
        assert_eq!((actual, err.as_str()), (status, ""), "{input}");
        for part in parts {
            assert!(text.contains(part), "{text}");
        }
    }
}

#[test]
fn json_numbers_members_from_1_and_entries_as_printed() {
    let input = "7 8\nS0: 1 2\nS1: 1 2\nS2: 1 3";
    let entries = [(7, 1, "durable"), (8, 2, "undecided"), (8, 3, "undecided")];
    let entries =
        entries.map(|(index, term, fate)| json!({ "index": index, "term": term, "fate": fate }));
    assert_eq!(
        run_json(input).1,
        json!({ "possible": true, "reason": null, "electable": [1, 2, 3], "entries": entries })
    );
    let (_, _, err) = run(&["--json"], input);
    for part in ["header row", "before index 7", "term 4 or later"] {
        assert!(err.contains(part), "{err}");
    }
    let (_, answer) = run_json("leader: 1 3 3\nfollower: 1 2");
    assert!(
        answer["reason"]
            .as_str()
            .unwrap()
            .contains("possible in a cluster of 3"),
        "{answer}"
    );
}

#[test]
fn pairs_are_answered_with_a_note() {
    const NOTE: &str = "“(2,1)” is read as the entry at index 2 from term 1, and so on.\n";
    let logs = "S1: (1,1) (2,1) (3,2) / S2: (1,1) (2,1) / S3: (1,1)";
    let (status, out, _) = run(&[], logs);
    assert_eq!(status, 0);
    assert!(
        out.starts_with(&format!("S1: 1 1 2\nS2: 1 1\nS3: 1\n{NOTE}")),
        "{out}"
    );
    assert_eq!(run(&["--json"], logs).2, format!("standard input: {NOTE}"));
    let script = format!("start logs {logs}\n");
    let output = run_cli("run --quiet -", &script);
    assert_eq!(
        (output.status, output.err),
        (0, format!("standard input:1: note: {NOTE}"))
    );
    let lesson = format!(
        "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\n{script}```\n## Read\nText.\n"
    );
    let err = run_cli("lesson -", &lesson).err;
    assert!(err.contains(&format!(":7: note: {NOTE}")), "{err}");
}
