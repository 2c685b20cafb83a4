//! Tests that the CLI uses the singular for a count of one.

use crate::support::cli::run_cli;

const INVOKE: &str = r#"{"process": 0, "type": "invoke", "op": "put", "key": "x", "value": "a"}"#;

#[test]
fn counts_of_one_have_a_singular_noun() {
    let completed = format!("{INVOKE}\n{}", r#"{"process": 0, "type": "ok"}"#);
    let two = format!("{completed}\n{completed}");
    for (command, input, expected) in [
        (
            "check-history -",
            &completed[..],
            "linearizable: 1 operation\n",
        ),
        (
            "check-history -",
            INVOKE,
            ": 1 operation, 1 with an unknown outcome",
        ),
        ("check-history --budget 1 -", &two, "more than 1 step, so"),
        ("run -", "start 1 member\nstep", "1 member, seed 1"),
        ("run -", "start 1 member\nstep", " and 1 step\n"),
        (
            "chaos --seeds 0..1 --members 1 --events 50",
            "",
            " 1 member: 1 seed, ",
        ),
    ] {
        let out = run_cli(command, input).out;
        assert!(out.contains(expected), "{command}: {out}");
    }
}
