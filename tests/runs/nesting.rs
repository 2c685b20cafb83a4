//! Tests that the CLI's readers handle very deep or long input on a stack as small as WebAssembly's.

use clap::Parser;
use quorum_headless::{Arguments, execute};

/// The stack size of the Wasm module.
const STACK_BYTES: usize = 1 << 20;

/// Returns `inner` inside 20,000 pairs of `open` and `close`.
fn nest(open: &str, inner: &str, close: &str) -> String {
    format!("{}{inner}{}", open.repeat(20_000), close.repeat(20_000))
}

/// Runs `command` with `input` as its file. Returns its standard output, followed by its standard error.
fn run(command: &str, input: &str) -> String {
    let line = format!("quorum-headless {command} -");
    let arguments = Arguments::parse_from(line.split(' '));
    let (mut out, mut err) = (Vec::new(), Vec::new());
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
        let run = || execute(&arguments, &mut input.as_bytes(), &mut out, &mut err).unwrap();
        thread.spawn_scoped(scope, run).unwrap();
    });
    String::from_utf8([out, err].concat()).unwrap()
}

/// Asserts that `command` prints the expected text for each input, which follows `prefix`.
fn assert_prints(command: &str, prefix: &str, cases: &[(String, &str)]) {
    for (input, expected) in cases {
        let output = run(command, &format!("{prefix}{input}\n"));
        let lines: Vec<String> = output.lines().map(|line| format!("{line:.150}")).collect();
        assert!(output.contains(expected), "{input:.60}: {lines:#?}");
    }
}

#[test]
fn deeply_nested_history_is_rejected() {
    let value = nest("[", "", "]");
    let cases = [
        (value.clone(), "more than 500 levels"),
        (format!("0 :invoke :write {value}"), "more than 500 levels"),
        (format!(r#"{{"value": {value}}}"#), "recursion limit"),
        (format!(r#"[{{"time": {value}}}]"#), "recursion limit"),
    ];
    assert_prints("check-history", "", &cases);
}

#[test]
fn script_rejects_nesting_and_runs_long_conditions() {
    let cases = [
        (nest("(", "leader", ")"), "unknown member"),
        (nest("not ", "leader", ""), "expected a condition"),
        (nest("leader and ", "leader", ""), "passed"),
    ];
    assert_prints("run --quiet", "start 3 members\nwait until ", &cases);
}

const LESSON_START: &str =
    "---\ntitle: A\nminutes: 1\nlearn: B\n---\n```quorum\nstart 3 members\n```\n## C\n";

#[test]
fn deeply_nested_markdown_is_accepted() {
    for (open, close) in [(">", ""), ("- ", ""), ("*", "*"), ("[", "]")] {
        let lesson = format!("{LESSON_START}{}\n", nest(open, "a", close));
        assert_eq!(run("lesson --quiet", &lesson), "", "{open}");
    }
}

#[test]
fn lesson_line_with_many_errors_reports_twenty() {
    for text in [nest("![", "a", "](b)"), nest("[a](#b) ", "", "")] {
        let errors = quorum_lessons::Lesson::parse(&format!("{LESSON_START}{text}\n"));
        assert_eq!(errors.unwrap_err().errors.len(), 20);
    }
}

#[test]
fn deeply_nested_shell_syntax_is_rejected() {
    let too_deep = "nested too deeply; use fewer";
    let forty = |inner: &str| format!("{}{inner}{}", "$(echo ".repeat(40), "\n)".repeat(40));
    let cases = [
        (nest("$(echo ", "a", ")"), too_deep),
        (nest("\"$(echo ", "a", ")\""), too_deep),
        (nest("( ", "true", " )"), too_deep),
        (nest("(\n", "true", "\n)"), too_deep),
        (nest("for i in 1; do ", "true", "; done"), too_deep),
        (format!("sh -c '{}'", nest("( ", "true", " )")), too_deep),
        // Backticks and here-documents have their own parsers, which continue the count.
        (forty(&format!("`{}`", forty("a"))), too_deep),
        (forty(&format!("<<END\n{}\nEND", forty("a"))), too_deep),
        (nest("sudo ", "true", ""), too_deep),
        (
            format!("echo $(({}))", nest("(", "1", ")")),
            "no arithmetic",
        ),
        (nest("{a,", "b", "}"), "at most 200 unquoted braces"),
        (nest("{1..1}", "", ""), "at most 200 unquoted braces"),
        (nest("$()", "", ""), "at most 2000 $(…)"),
        (format!("mkdir -p {}", nest("a/", "", "")), "name too long"),
    ];
    assert_prints("etcdctl --session", "", &cases);
}

#[test]
fn long_shell_commands_within_limits_run() {
    let name = "a".repeat(60);
    let cases = [
        (
            format!("{}ok{}", "$(echo ".repeat(45), ")".repeat(45)),
            "\nok\n",
        ),
        (nest("", "ok", " | cat"), "\nok\n"),
        (format!("a > ok; echo {}k", nest("*", "", "")), "\nok\n"),
        // Trying every way to divide the name among the stars would take years.
        (
            format!("a > {name}; echo {}b | wc -c", "*a".repeat(30)),
            "\n62\n",
        ),
    ];
    assert_prints("etcdctl --session", "echo ", &cases);
}

#[test]
fn deeply_nested_filter_arguments_are_rejected() {
    let (list, group) = (nest("[", "", "]"), nest("(", "a", ")"));
    let cases = [
        (format!("jq -n '{list}'"), "filter is longer"),
        (
            format!("jq -n '{}'", nest(".|", ".", "")),
            "filter is longer",
        ),
        (format!("echo '{list}' | jq ."), "cannot parse the input"),
        (format!("jq -n --argjson a '{list}' ."), "recursion limit"),
        (format!("echo a | grep -E '{group}'"), "too much nesting"),
    ];
    assert_prints("etcdctl --session", "", &cases);
}
