//! Runs the scripts in `tests/scripts` with `quorum-headless`. Each script in `tests/scripts/bad` must fail with the
//! message in the `.said` file next to it.
//!
//! To update the expected messages after an intended change: `UPDATE_EXPECT=1 cargo test --test integration runs::scripts::`.

use crate::support::files;
use quorum_script::{Runner, Script, Verdict};
use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

/// Runs `quorum-headless run` in the script's folder, so that messages contain only the file name.
fn run_headless(script: &Path, options: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_quorum-headless"))
        .arg("run")
        .arg(script.file_name().expect("a script is a file"))
        .args(options)
        .current_dir(script.parent().expect("a script is in a folder"))
        .output()
        .expect("quorum-headless can be started")
}

fn decode_utf8(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("the output is UTF-8")
}

#[test]
fn every_script_passes_deterministically() {
    for path in files::list("scripts", &["quorum"]) {
        let first = run_headless(&path, &["--strict"]);
        let (out, err) = (decode_utf8(&first.stdout), decode_utf8(&first.stderr));
        assert!(first.status.success(), "{}\n{out}\n{err}", path.display());
        assert!(out.contains("\ntrace hash "), "{out}");
        let second = run_headless(&path, &["--strict"]);
        assert_eq!(out, decode_utf8(&second.stdout), "{}", path.display());
    }
}

#[test]
fn every_bad_script_is_refused_with_its_message() {
    for path in files::list("scripts/bad", &["quorum"]) {
        let output = run_headless(&path, &["--quiet"]);
        let status = output.status.code().expect("not killed by a signal");
        let actual = format!("exit status {status}\n{}", decode_utf8(&output.stderr));
        files::compare(&path.with_extension("said"), &actual);
    }
}

#[test]
fn standard_input_is_read_for_a_hyphen() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_quorum-headless"))
        .args(["run", "-", "--json"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("quorum-headless can be started");
    let mut input = child.stdin.take().expect("stdin is piped");
    let script = b"start 1 member\nwait until leader\n";
    input.write_all(script).unwrap();
    drop(input);
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success());
    for line in decode_utf8(&output.stdout).lines() {
        let value: serde_json::Value = serde_json::from_str(line).expect("each line is JSON");
        assert!(value.is_object(), "{line}");
    }
}

#[test]
fn missing_file_error_names_the_file() {
    let output = run_headless(Path::new("tests/no-such-story.quorum"), &[]);
    assert_eq!(output.status.code(), Some(2));
    let err = decode_utf8(&output.stderr);
    assert!(
        err.starts_with("cannot read no-such-story.quorum: "),
        "{err}"
    );
}

#[test]
fn example_scripts_in_the_manual_pass() {
    for page in [
        include_str!("../../docs/script.md"),
        include_str!("../../docs/shop.md"),
    ] {
        let script = page.split("```\n").nth(1).expect("the page has a script");
        run_script(script).unwrap();
    }
}

fn run_script(script: &str) -> Result<(), String> {
    let script = Script::parse(script).map_err(|errors| errors.render("generated"))?;
    let mut session = script.session(None).map_err(|error| error.to_string())?;
    match Runner::new(script).run(&mut session) {
        Verdict::Passed => Ok(()),
        Verdict::Failed(failure) => Err(failure.to_string()),
    }
}

/// In every two-way partition of 3 to 7 members, only a majority side stays available, and all members converge once
/// the partition heals.
#[test]
fn every_two_way_partition_is_safe_and_heals() {
    for members in 3..=7_u32 {
        // `side` is a bit mask of members that includes the first one but not all.
        for side in (1..(1_u32 << members) - 1).filter(|side| side & 1 == 1) {
            let script = partition_script(members, side);
            if let Err(failure) = run_script(&script) {
                panic!("{script}\n{failure}");
            }
        }
    }
}

fn partition_script(members: u32, side: u32) -> String {
    let group = |inside: bool| -> String {
        let ids = (0..members).filter(|id| (side >> id & 1 == 1) == inside);
        let names: Vec<String> = ids.map(|id| format!("infra{}", id + 1)).collect();
        names.join(" ")
    };
    let (left, right) = (group(true), group(false));
    let largest = side.count_ones().max(members - side.count_ones());
    let during = if largest > members / 2 {
        "wait until leader within 3s
         put k during via leader
         wait until answer is OK within 1s
         wait until value k = during at majority within 1s
         put k lost via minority:1 as B
         expect value k = before at minority
         wait until answer of B fails with \"context deadline exceeded\" within 2s
         expect value k = before at minority"
    } else {
        "wait until none leads within 3s
         put k during via infra1
         wait until answer fails with \"context deadline exceeded\" within 2s
         expect value k = before at all"
    };
    let script = format!(
        "start {members} members seed {side}
         wait until leader within 3s
         put k before via leader
         wait until value k = before at all within 1s
         cut {left} | {right}
         {during}
         heal
         wait until leader within 3s
         wait 100ms
         put k after via follower:1
         wait until value k = after at all within 2s
         wait until logs equal within 1s
         wait until stores equal within 1s"
    );
    let lines: Vec<&str> = script.lines().map(str::trim).collect();
    lines.join("\n")
}

#[test]
fn display_lines_leave_the_trace_hash_unchanged() {
    let hash = |text: &str| {
        let output = crate::support::cli::run_cli("run - --strict --quiet", text);
        assert_eq!(output.status, 0, "{text}\n{}", output.err);
        assert!(output.out.contains("trace hash "), "{}", output.out);
        output.out
    };
    let plain = include_str!("../scripts/chosen-elections.quorum");
    let shown = plain.replace('\n', "\nview states\nhide controls\n");
    assert_eq!(hash(&format!("view logs\n{shown}")), hash(plain));
}
