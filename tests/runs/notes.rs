//! Tests of `quorum-headless notes`. `tests/browser/notes-page.test.mjs` compares the editor with the same expected output.

use crate::support::cli::run_cli;
use crate::support::files;
use quorum_view::scenarios::{EXAMPLES, code_block};
use std::path::Path;

const RACE: &str = "# Notes\n\n- A list\n\n  ```quorum\n  # Race\n  start 3 members\n  elect infra1\n  put x 1 via infra2\n  put x 2 via infra3\n  ```\n";

#[test]
fn examples_have_their_outcomes_and_no_warnings() {
    let markdown: String = EXAMPLES.iter().map(|it| code_block(&it.script())).collect();
    let output = run_cli("notes --strict -", &markdown);
    assert_eq!((output.status, &output.err[..]), (0, ""));
    files::compare(
        &Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/runs/notes-examples.txt"),
        &output.out,
    );
}

#[test]
fn released_blocks_have_the_trace_hashes_of_the_page() {
    let blocks = include_str!("../released/stored/blocks-31b5ffaa.txt").split("=== ");
    let (hashes, scripts): (Vec<_>, Vec<_>) = blocks.filter_map(|it| it.split_once('\n')).unzip();
    let output = run_cli(
        "notes --strict -",
        &scripts.into_iter().map(code_block).collect::<String>(),
    );
    let printed = output
        .out
        .lines()
        .filter_map(|it| it.strip_prefix("  trace hash "));
    assert!(
        printed.eq(hashes.iter().map(|it| &it[17..])),
        "{}",
        output.out
    );
    assert_eq!(output.status, 0);
}

#[test]
fn blocks_of_the_manual_have_no_warnings() {
    let manual = include_str!("../../docs/embedding.md")
        .replace("````markdown", "")
        .replace("````", "");
    let output = run_cli("notes --strict -", &manual);
    assert!(
        output.out.contains("S1 crashed. S3 leads term 2.") && output.status == 0,
        "{}",
        output.out
    );
}

#[test]
fn warning_has_the_line_of_the_file_and_fails_only_if_strict() {
    let output = run_cli("notes -", RACE);
    assert!(
        output.out.starts_with("standard input:5: Race\n"),
        "{}",
        output.out
    );
    assert!(
        output
            .out
            .contains("\nstandard input:10: warning: The client is still waiting"),
        "{}",
        output.out
    );
    assert!(output.out.ends_with("1 block, 0 errors, 1 warning\n"));
    assert_eq!(
        (output.status, run_cli("notes --strict -", RACE).status),
        (0, 1)
    );
}

#[test]
fn error_fails_and_leaves_the_other_blocks_to_be_checked() {
    // `run` passes this script: only in a block does the caption let the write finish.
    let script = "start 3 members\nwait until leader\nput a 1 via leader\n# Crash\ncrash leader\nwait until leader\nexpect no value a at leader";
    assert_eq!(run_cli("run --strict -", script).status, 0);
    let output = run_cli(
        "notes -",
        &format!(
            "{}{}{RACE}",
            code_block(script),
            code_block("# \u{1b}[2J\nstart 3 membres")
        ),
    );
    for part in [
        "input:8: error: the condition is false",
        "input:12: error: expected `members`",
        "3 blocks, 2 errors, 1 warning",
    ] {
        assert!(output.out.contains(part), "{part}\n{}", output.out);
    }
    assert_eq!(output.status, 1);
    assert!(
        !run_cli("notes -", &code_block("# \u{1b}[2J\nstart 1 member"))
            .out
            .contains('\u{1b}')
    );
}

#[test]
fn file_without_blocks_and_missing_file_are_reported() {
    let text = "# Notes\n\n```sh\nls\n```\n";
    let output = run_cli("notes -", text);
    assert!(
        output.out.contains("this file has no `quorum` code blocks"),
        "{}",
        output.out
    );
    assert_eq!(
        (output.status, run_cli("notes --strict -", text).status),
        (0, 1)
    );
    let output = run_cli("notes missing.md -", RACE);
    assert!(
        output.err.contains("cannot read missing.md") && output.out.contains("1 block,"),
        "{output:?}"
    );
    assert_eq!(output.status, 2);
}
