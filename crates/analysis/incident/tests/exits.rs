//! Tests fatal errors and exits: none is rejected, only etcd's own are blamed on a member, and the advice fits.

use crate::support::{analyze_text, assert_report, posted_log};

const ETCD_LINE: &str = r#"Mar 10 10:00:00 node-a x[7]: {"level":"info","ts":"2026-03-10T10:00:00Z","caller":"mvcc/index.go:1","msg":"compact tree index"}"#;

#[test]
fn failed_upgrade_to_3_6_gets_advice() {
    let advice = "Go back to 3.5, stop the member and run `etcdutl check v2store`";
    for name in ["upgrade-to-3-6", "refused-panic"] {
        assert_report(
            &analyze_text(&posted_log(name)),
            &["exited after this error", "disallowed", advice],
            &[],
        );
    }
    let log = posted_log("upgrade-to-3-6");
    assert_report(
        &analyze_text(log.lines().next().unwrap()),
        &[advice],
        &["exited"],
    );
}

#[test]
fn unknown_flag_is_reported_behind_any_prefix() {
    let expected = [
        "exited after this error: “flag provided but not defined: -enable-v2”",
        "3.6 dropped",
    ];
    assert_report(&analyze_text(&posted_log("refused-flag")), &expected, &[]);
    for prefix in [
        "",
        "2026-03-10T10:00:00.1Z stderr F ",
        "2026-03-10T10:00:00.1Z ",
        "[pod/etcd-0/etcd] ",
        "etcd-1  | ",
    ] {
        let log = [
            "flag provided but not defined: -enable-v2",
            "Usage:",
            "  etcd [flags]",
        ]
        .map(|line| format!("{prefix}{line}\n"));
        assert_report(&analyze_text(&log.concat()), &expected, &[]);
    }
}

#[test]
fn fatal_line_is_never_rejected() {
    for caller in [
        "flags/flag.go:1",
        "version/monitor.go:1",
        "schedule/schedule.go:1",
    ] {
        let line = format!(
            r#"{{"level":"fatal","ts":"2026-03-10T10:00:00Z","caller":"{caller}","msg":"gave up"}}"#
        );
        assert_report(
            &analyze_text(&line),
            &["exited after this error: “gave up”"],
            &[],
        );
    }
    for line in [
        r#"{"level":"panic","ts":"2026-03-10T10:00:00Z","caller":"future/new.go:1","msg":"gave up"}"#,
        "panic: gave up",
        "fatal error: gave up",
        "2026-03-10T10:00:00Z stderr F panic: gave up",
    ] {
        assert_report(
            &analyze_text(line),
            &["gave up\n      fatal · 1×"],
            &["exited"],
        );
    }
}

#[test]
fn fatal_line_in_the_format_of_an_embedding_program_is_listed() {
    for line in [
        "pd | 2026/03/10 10:00:00.000 log.go:78: [fatal] mvcc/backend: [gave up]",
        r#""level":"fatal","msg":"etcd gave up""#,
    ] {
        assert_report(&analyze_text(line), &["gave up"], &["exited"]);
    }
}

#[test]
fn panic_is_blamed_on_a_member_only_with_a_stack_frame_of_etcd() {
    let panic = "panic: freepages: failed to get all reachable pages (page 3: multiple references)\ngo.etcd.io/bbolt.(*DB).freepages.func2(0xc0)\n";
    assert_report(
        &analyze_text(panic),
        &["If the stack trace is etcd's"],
        &["exited", "remove the member"],
    );
    let own = format!("{panic}go.etcd.io/etcd/server/v3/storage/backend.newBackend(0xc0)");
    assert_report(
        &analyze_text(&own),
        &["exited after this error", "remove the member"],
        &[],
    );
    let client = "panic: etcdserver: request timed out\ngo.etcd.io/etcd/client/v3.(*kv).Put(0xc0)";
    assert_report(&analyze_text(client), &["request timed out"], &["exited"]);
    let sidecar = r#"{"level":"fatal","ts":"2026-03-10T10:00:01Z","caller":"storage/s3.go:1","msg":"upload","stacktrace":"example.com/backup.Run"}"#;
    assert_report(
        &analyze_text(&format!(
            "{ETCD_LINE}\nMar 10 10:00:01 node-a x[8]: {sidecar}"
        )),
        &["upload"],
        &["exited"],
    );
}

#[test]
fn oom_kill_is_reported_for_any_unit_but_blamed_only_on_those_with_etcd() {
    let blame = "the kernel's out-of-memory (OOM) killer terminated node-a";
    assert_report(
        &analyze_text(&posted_log("unit-of-microk8s")),
        &[blame],
        &["no problems"],
    );
    let after = |line: &str| analyze_text(&format!("{ETCD_LINE}\nMar 10 10:00:30 node-a {line}"));
    assert_report(
        &after("kernel: Out of memory: Killed process 7 (k3s-server)"),
        &[blame],
        &[],
    );
    for unit in ["rke2-server", "etcd-backup"] {
        let incident = after(&format!(
            "systemd[1]: {unit}.service: Failed with result 'oom-kill'."
        ));
        assert_report(
            &incident,
            &[unit, "(OOM) killer terminated the process or unit"],
            &[blame, "no problems"],
        );
    }
}

#[test]
fn advice_names_the_unit_of_the_log() {
    for unit in ["etcd", "k3s", "rke2-server", "snap.microk8s.daemon-etcd"] {
        let line = format!(
            "Mar 10 10:00:30 a systemd[1]: {unit}.service: Main process exited, code=exited, status=1/FAILURE"
        );
        assert_report(
            &analyze_text(&line),
            &[&format!("`journalctl -u {unit} -n 50`")],
            &[],
        );
    }
    let odd = format!(
        "{ETCD_LINE}\nMar 10 10:00:30 a systemd[1]: $(reboot).service: Main process exited, code=exited, status=1/FAILURE"
    );
    assert_report(&analyze_text(&odd), &["$(reboot).service"], &["journalctl"]);
}

#[test]
fn warning_of_etcd_is_not_the_reason_for_an_exit_of_k3s() {
    let log = ETCD_LINE
        .replace("info", "warn")
        .replace("compact tree index", "something odd")
        + "\nMar 10 10:00:01 node-a systemd[1]: k3s.service: Main process exited, code=exited, status=1/FAILURE";
    assert_report(
        &analyze_text(&log),
        &["exited with an error", "journalctl -u k3s"],
        &["after this error"],
    );
}

#[test]
fn member_that_receives_a_snapshot_is_not_leaderless() {
    let log = posted_log("waits-for-a-snapshot");
    assert_report(
        &analyze_text(&log),
        &["waiting for a snapshot from 1a2b3c4d"],
        &["no leader"],
    );
    let campaign = "2026-03-10 10:00:00.100000 I | raft: 2b3c4d5e6f708192 is starting a new election at term 2\n";
    assert_report(
        &analyze_text(&format!("{campaign}{log}")),
        &["waiting for a snapshot from 1a2b3c4d"],
        &["no leader"],
    );
}

#[test]
fn missing_address_is_not_called_a_configuration_error() {
    let line = "2026-03-10 10:00:00.000000 C | etcdmain: listen tcp 10.0.0.1:2380: bind: cannot assign requested address";
    assert_report(
        &analyze_text(line),
        &["No interface on this machine"],
        &["invalid"],
    );
}
