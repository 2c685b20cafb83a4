//! Golden tests of `check-history` on the files in `tests/histories`. A history's folder names the expected result, and
//! the `.said` file next to it holds the expected output. `UPDATE_EXPECT=1` updates those files.

use crate::support::files;
use clap::Parser;
use quorum_headless::{Arguments, execute};
use std::path::PathBuf;

/// Runs `check-history` and returns its exit status and output. The history is passed on standard input, so that the
/// output contains no path.
fn run_check_history(text: &str, options: &[&str]) -> (u8, String) {
    let args = ["quorum-headless", "check-history", "-"];
    let arguments = Arguments::try_parse_from(args.iter().chain(options)).expect("valid arguments");
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let status = execute(&arguments, &mut text.as_bytes(), &mut out, &mut err);
    let status = status.expect("writing to a Vec succeeds");
    out.extend(err);
    (status, String::from_utf8(out).expect("the output is UTF-8"))
}

fn history_files(folder: &str) -> Vec<PathBuf> {
    files::list(&format!("histories/{folder}"), &["edn", "jsonl"])
}

fn assert_all_exit_with(folder: &str, expected: u8) {
    let files = history_files(folder);
    assert!(files.len() > 5);
    for file in files {
        let (status, output) = run_check_history(&files::read(&file), &[]);
        assert_eq!(status, expected, "{}: {output}", file.display());
        files::compare(&file.with_extension("said"), &output);
    }
}

#[test]
fn good_histories_are_linearizable() {
    assert_all_exit_with("linearizable", 0);
}

#[test]
fn bad_histories_are_not_linearizable() {
    assert_all_exit_with("not-linearizable", 1);
}

#[test]
fn initial_flag_sets_the_registers_initial_value() {
    let read = r#"{"process": 0, "type": "invoke", "op": "get"}
{"process": 0, "type": "ok", "value": 0}"#;
    let (status, output) = run_check_history(read, &[]);
    assert_eq!(status, 1, "{output}");
    assert!(output.contains("--initial"), "{output}");
    assert_eq!(run_check_history(read, &["--initial", "0"]).0, 0);
    let (status, output) = run_check_history(read, &["--initial", "1"]);
    assert_eq!(status, 1, "{output}");
    assert!(output.contains("initial value:"), "{output}");
}

#[test]
fn parse_errors_report_their_line_number() {
    assert_all_exit_with("unreadable", 2);
    for file in history_files("unreadable") {
        let output = files::read(file.with_extension("said"));
        let line = output
            .strip_prefix("standard input:")
            .and_then(|rest| rest.split(':').next());
        assert!(
            line.is_some_and(|line| line.parse::<usize>().is_ok()),
            "{output}"
        );
    }
}

#[test]
fn exhausted_budget_is_reported_as_unknown() {
    let text = files::read(&history_files("linearizable")[0]);
    let (status, output) = run_check_history(&text, &["--budget", "1"]);
    assert_eq!(status, 2);
    assert!(
        output.starts_with("unknown: ") && output.contains("--budget"),
        "{output}"
    );
}

/// Returns a linear congruential generator that yields a number below its argument on each call.
fn seeded_random(mut state: u64) -> impl FnMut(u64) -> u64 {
    move |below| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % below
    }
}

fn to_edn(value: Option<u64>) -> String {
    value.map_or("nil".to_owned(), |value| value.to_string())
}

/// An operation in progress: the value to write (`None` for a read), and the register's value once it took effect.
type PendingOperation = (Option<u64>, Option<Option<u64>>);

/// Generates a linearizable EDN history of always-busy clients. Each operation takes effect atomically between its
/// invocation and its completion.
fn concurrent_history(clients: u64, operations: u64) -> String {
    let mut text = String::new();
    let mut random = seeded_random(7);
    let mut register = None;
    let mut pending: Vec<Option<PendingOperation>> = vec![None; clients as usize];
    let mut called = 0;
    while called < operations || pending.iter().any(Option::is_some) {
        let client = random(clients) as usize;
        match &mut pending[client] {
            None if called < operations => {
                called += 1;
                let write = (random(2) == 0).then_some(called);
                let f = if write.is_some() { "write" } else { "read" };
                let value = to_edn(write);
                text += &format!("{{:process {client}, :type :invoke, :f :{f}, :value {value}}}\n");
                pending[client] = Some((write, None));
            }
            None => {}
            // The operation takes effect now and completes later.
            Some((write, found @ None)) => {
                register = write.or(register);
                *found = Some(register);
            }
            Some((write, Some(found))) => {
                let f = if write.is_some() { "write" } else { "read" };
                let value = to_edn(*found);
                text += &format!("{{:process {client}, :type :ok, :f :{f}, :value {value}}}\n");
                pending[client] = None;
            }
        }
    }
    text
}

#[test]
fn twenty_concurrent_clients_fit_the_default_budget() {
    let (status, output) = run_check_history(&concurrent_history(20, 260), &[]);
    assert_eq!(status, 0, "{output}");
}

/// Generates an EDN history of ten clients on an atomic register. One in twenty operations is indeterminate, and half
/// of the indeterminate writes take effect. `stale` appends a stale read, which breaks linearizability.
fn long_history(operations: usize, values: u64, stale: bool) -> String {
    let mut text = String::new();
    let mut random = seeded_random(1);
    let (mut register, mut before) = (None, None);
    let mut open: Vec<(u64, u64, Option<u64>, String)> = Vec::new();
    let mut calls = 0;
    let mut process = 10;
    let mut free: Vec<u64> = (0..10).collect();
    while calls < operations || !open.is_empty() {
        if calls < operations && !free.is_empty() && random(2) == 0 {
            let client = free.swap_remove(random(free.len() as u64) as usize);
            let value = random(values);
            let f = random(3);
            let call = match f {
                0 => ":f :read, :value nil".to_owned(),
                1 => format!(":f :write, :value {value}"),
                _ => format!(":f :cas, :value [{} {value}]", random(values)),
            };
            text += &format!("{{:process {client}, :type :invoke, {call}}}\n");
            open.push((client, f, Some(value), call));
            calls += 1;
        } else if !open.is_empty() {
            let (client, f, value, call) = open.swap_remove(random(open.len() as u64) as usize);
            // The operation takes effect now, before those that are still open.
            let lost = random(20) == 0;
            if !(lost && random(2) == 0) && f == 1 {
                before = register;
                register = value;
            }
            let from = call
                .split(['[', ' '])
                .find_map(|word| word.parse::<u64>().ok());
            let is_match = f == 2 && register == from;
            if is_match && !lost {
                before = register;
                register = value;
            }
            let end = match f {
                _ if lost => format!(":info, {call}"),
                0 => format!(":ok, :f :read, :value {}", to_edn(register)),
                2 if !is_match => format!(":fail, {call}"),
                _ => format!(":ok, {call}"),
            };
            text += &format!("{{:process {client}, :type {end}}}\n");
            if lost {
                free.push(process);
                process += 1;
            } else {
                free.push(client);
            }
        }
    }
    if stale {
        // Two sequential reads, of which the second returns an older value than the first.
        for value in [register, before] {
            let value = to_edn(value);
            text += "{:process 5000, :type :invoke, :f :read, :value nil}\n";
            text += &format!("{{:process 5000, :type :ok, :f :read, :value {value}}}\n");
        }
    }
    text
}

#[test]
fn ten_thousand_operations_fit_the_default_budget() {
    for (values, stale) in [(5, false), (1_000_000, false), (1_000_000, true)] {
        let text = long_history(10_000, values, stale);
        let (status, output) = run_check_history(&text, &[]);
        assert_eq!(status, u8::from(stale), "{values} values: {output}");
    }
}
