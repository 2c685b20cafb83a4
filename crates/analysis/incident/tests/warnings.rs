//! Tests the part of an answer that needs no diagnosis: the list of warnings, unread lines, and "no problems".

use crate::support;
use crate::support::{analyze_text, assert_report, posted_log};
use quorum_incident::{Incident, anonymize, json_report, sentences, ticket};
use serde_json::json;

fn line(second: u32, level: &str, message: &str) -> String {
    let time = format!("2026-03-10T10:{:02}:{:02}Z", second / 60, second % 60);
    format!(
        r#"{{"level":"{level}","ts":"{time}","caller":"etcdserver/server.go:1","msg":"{message}"}}"#
    ) + "\n"
}

/// Returns the log of a member that serves clients from 10:00:00 to 10:05:00, with `extra` in between.
fn healthy_log(extra: &str) -> String {
    line(0, "info", "ready to serve client requests")
        + extra
        + &line(300, "info", "compact tree index")
}

fn messages(incident: &Incident) -> Vec<String> {
    let entries = sentences::describe_warnings(incident).entries;
    entries.into_iter().map(|entry| entry.message).collect()
}

#[test]
fn similar_lines_are_grouped_with_count_and_time_range() {
    let log = healthy_log(
        &(line(5, "warn", "gizmo 17 is stuck at /a/b")
            + &line(65, "warn", "gizmo 18 is stuck at /c")),
    );
    let warnings = &json_report(&analyze_text(&log))["warnings"];
    assert_eq!(warnings.as_array().unwrap().len(), 1);
    let fields = ["level", "times", "line", "from", "to"].map(|name| warnings[0][name].clone());
    assert_eq!(
        json!(fields),
        json!([
            "warning",
            2,
            2,
            "2026-03-10T10:00:05.000000Z",
            "2026-03-10T10:01:05.000000Z"
        ])
    );
    let twice = support::analyze(
        &["a.log", "a.log.1"].map(|name| (name.to_owned(), &log)),
        99,
    );
    assert_report(
        &twice,
        &["warning · 2× · 10:00:05.0 to 10:01:05.0 (1 min 0 s)"],
        &[],
    );
}

#[test]
fn warning_that_spans_lines_is_quoted_whole() {
    assert_eq!(
        messages(&analyze_text(&posted_log("jq"))),
        ["slow fdatasync"]
    );
}

#[test]
fn same_line_of_two_members_is_not_a_copy() {
    let log = |host| {
        (
            format!("{host}.log"),
            format!("Mar 10 10:00:05 {host} etcd[7]: cannot go on"),
        )
    };
    assert_report(
        &support::analyze(&["n1", "n2"].map(log), 99),
        &["2× · 10:00:05.0 · n1 and n2"],
        &[],
    );
}

#[test]
fn warnings_name_the_members_that_logged_them() {
    let incident = support::analyze(&support::gzipped_logs("leader-killed"), 1 << 16);
    let entries = sentences::describe_warnings(&incident).entries;
    let lost = entries
        .iter()
        .find(|entry| entry.message.ends_with("with remote peer"));
    assert!(
        lost.unwrap().details.ends_with("· infra1 and infra2"),
        "{lost:?}"
    );
}

#[test]
fn warnings_of_the_programs_around_etcd_are_listed() {
    for (raw, message) in [
        (
            r#"Mar 10 10:00:05 a k3s[7]: time="2026-03-10T10:00:05Z" level=warning msg="odd \"x\"" a=b"#,
            r#"odd "x" a=b"#,
        ),
        (
            r#"time="2026-03-10T10:00:05Z" level=info msg="Failed to reconcile""#,
            "Failed to reconcile",
        ),
        ("WARN[0052] something odd", "something odd"),
        (
            r#"Mar 10 10:00:05 a rke2[7]: E0310 10:00:05.123456     700 lease.go:3] odd {"a":1}"#,
            r#"odd {"a":1}"#,
        ),
        (
            "Mar 10 10:00:05 a kernel: blk_update_request: I/O error, dev sda",
            "blk_update_request: I/O error, dev sda",
        ),
        (
            "Mar 10 10:00:05 a systemd[1]: kubelet.service: Failed with result 'signal'.",
            "kubelet.service: Failed with result 'signal'.",
        ),
        (
            "Mar 10 10:00:05 a etcd[7]: rejected connection from x",
            "rejected connection from x",
        ),
    ] {
        let incident = analyze_text(&healthy_log(&format!("{raw}\n")));
        assert_eq!(messages(&incident), [message]);
        assert_eq!(incident.findings, [], "{raw}");
        assert_report(&incident, &[], &["no problems"]);
    }
}

#[test]
fn fatal_lines_come_first_and_survive_any_amount_of_noise() {
    let word =
        |n: u32| String::from_iter([n / 26, n % 26].map(|letter| char::from(b'a' + letter as u8)));
    // The numbers don't compress, so a link has no room for all lines.
    let noise = (0..300_u32).map(|n| {
        let numbers = (1..20).map(|k| ((n + 7) * k).wrapping_mul(2_654_435_761).to_string());
        format!(
            "E0310 10:00:05.000000 7 a.go:1] noise {} {}\n",
            word(n),
            numbers.collect::<String>()
        )
    });
    let log = healthy_log(
        &(noise.collect::<String>() + &line(9, "warn", "own") + "FATA[0009] the end\n"),
    );
    let incident = analyze_text(&log);
    let shared = Incident::from_link(&incident.to_link().unwrap()).unwrap();
    for (incident, listed) in [(&incident, 200), (&shared, 100)] {
        let messages = messages(incident);
        assert_eq!(
            (&messages[..2], messages.len()),
            (&["the end", "own"].map(String::from)[..], listed)
        );
        assert_report(
            incident,
            &[&format!("{} more lines with other warnings", 302 - listed)],
            &[],
        );
    }
}

#[test]
fn no_problems_needs_positive_evidence() {
    let harmless = |second| line(second, "warn", "failed to find remote peer in cluster");
    assert_report(&analyze_text(&healthy_log("")), &["no problems"], &[]);
    assert_report(
        &analyze_text(&healthy_log(&harmless(5))),
        &["no problems", "harmless"],
        &[],
    );
    for (why, log) in [
        ("persistent", healthy_log(&(harmless(5) + &harmless(65)))),
        ("still going on", healthy_log(&harmless(299))),
        ("unknown", healthy_log(&line(5, "warn", "something new"))),
        ("unread", healthy_log("who knows\n")),
        (
            "truncated",
            healthy_log(&format!("{}\n", &line(5, "info", "a long message")[..90])),
        ),
        (
            "never ready",
            healthy_log("") + &line(301, "info", "Running: "),
        ),
        ("only routine lines", line(0, "info", "storing new hash")),
    ] {
        assert_eq!(
            json_report(&analyze_text(&log))["no_problems"],
            false,
            "{why}"
        );
    }
}

#[test]
fn unread_lines_are_counted() {
    let incident = analyze_text(&healthy_log(
        "\n-- Logs begin at Tue --\nwho knows\n{\"a\":1}\n",
    ));
    assert_report(&incident, &["2 lines could not be read", "a.log:4"], &[]);
    assert_eq!(json_report(&incident)["unread_lines"], 2);
}

#[test]
fn stable_leader_is_no_proof_of_writes_beside_an_unknown_error() {
    let leader = line(1, "info", "1a2b3c4d5e6f7081 became leader at term 2");
    assert_report(
        &analyze_text(&healthy_log(&leader)),
        &["No write outage"],
        &[],
    );
    let log = healthy_log(&(leader + &line(5, "warn", "something new")));
    assert_report(
        &analyze_text(&log),
        &["whether writes were always available", "led by"],
        &["No write outage"],
    );
}

#[test]
fn persistent_unknown_peer_is_explained() {
    let expected = [
        "6× · 10:00:00.0 to 10:08:20.0 (8 min 20 s)",
        "doesn't know the peer",
    ];
    assert_report(
        &analyze_text(&posted_log("stranger-for-minutes")),
        &expected,
        &["no problems", "harmless"],
    );
}

#[test]
fn errors_that_only_k3s_reports_are_explained() {
    let log = posted_log("k3s-says-it");
    let expected = [
        "at its space quota",
        "not a member of the etcd cluster",
        "IP address changed",
    ];
    assert_report(&analyze_text(&log), &expected, &["no problems"]);
    let alone = analyze_text(log.lines().nth(2).unwrap());
    assert_report(
        &alone,
        &[
            "No line is recognisably from an etcd member",
            "IP address changed",
        ],
        &["no problems"],
    );
}

#[test]
fn shared_incident_keeps_its_warnings_but_not_their_host() {
    let log = healthy_log("Mar 10 10:00:05 secret-host kernel: I/O error at 10.9.8.7\n");
    let shared = Incident::from_file(&anonymize(&analyze_text(&log)).to_file()).unwrap();
    assert_report(
        &shared,
        &["I/O error at 198.51.100.1", "1× · 10:00:05.0"],
        &[],
    );
    assert!(!shared.to_file().contains("secret-host"));
}

#[test]
fn log_text_stays_text_in_reports() {
    let incident = analyze_text(&line(0, "warn", r"<b>x</b>\n```\n# y"));
    assert!(ticket::html(&incident).contains("&lt;b&gt;x"));
    assert!(ticket::markdown(&incident).contains("\n\n    <b>x</b> ``` # y\n"));
}

#[test]
fn unrecognised_warnings_of_released_files_are_listed() {
    let mut incident = analyze_text(&healthy_log(""));
    let quotes = [
        ("0:17", line(5, "warn", "something new")),
        ("0:17×5", String::new()),
    ];
    incident.quotes = quotes.map(|(key, text)| (key.to_owned(), text)).into();
    let file = incident.to_file();
    let (without_observations, _) = file.split_once(r#","observations":"#).unwrap();
    let incident =
        quorum_incident::Incident::from_file(&format!("{without_observations}}}")).unwrap();
    assert_report(
        &incident,
        &["something new\n      5× · a.log:17"],
        &["no problems"],
    );
    assert_eq!(incident.unrecognized_groups()[0].1, 5);
}

#[test]
fn times_without_a_zone_are_not_called_utc() {
    assert_report(
        &analyze_text(&healthy_log("")),
        &["10:05:00 UTC", "All times are UTC"],
        &[],
    );
    let local = healthy_log("2026-03-10 12:00:05.000000 W | etcdserver: odd\n");
    assert_report(
        &analyze_text(&local),
        &["without a time zone"],
        &[":05 UTC", "All times are UTC"],
    );
    // etcd's own timestamps give the zone of the journal.
    assert_report(
        &analyze_text(&posted_log("unit-of-microk8s")),
        &["All times are UTC"],
        &[],
    );
}

#[test]
fn line_cut_by_a_pager_is_not_joined_with_the_next() {
    let log = format!(
        "{}>\nk3s[7]: FATA[0009] the end",
        &line(5, "warn", "something odd")[..88]
    );
    assert_eq!(messages(&analyze_text(&log)), ["the end", "som>"]);
}

#[test]
fn line_without_a_timestamp_gets_no_time() {
    let incident = analyze_text(&healthy_log("Error: something odd\n"));
    assert_eq!(
        sentences::describe_warnings(&incident).entries[0].details,
        "1×"
    );
}

#[test]
fn word_before_a_colon_is_not_a_host_name() {
    let log = "(remaining ticks: 4) 2026-03-10 10:00:00.000000 W | etcdserver: odd";
    assert_eq!(analyze_text(log).members[0].name, "a");
}

#[test]
fn whole_second_timestamps_do_not_reverse_a_log() {
    let stopped = line(0, "info", "closed etcd server").replace("00Z", "00.9Z");
    let log = stopped + "time=\"2026-03-10T10:00:00Z\" level=error msg=\"first\"\npanic: second\n";
    assert_report(
        &analyze_text(&(log + &line(0, "fatal", "third"))),
        &["after this error: “panic: second”"],
        &[],
    );
}

#[test]
fn file_with_an_impossible_warning_time_is_rejected() {
    let file = analyze_text(&healthy_log(&line(5, "warn", "odd"))).to_file();
    assert!(Incident::from_file(&file).is_some());
    assert_eq!(
        Incident::from_file(&file.replace("[1773136805000000", "[-9223372036854775807")),
        None
    );
}

#[test]
fn messages_on_one_line_keep_their_own_levels() {
    let parts = [(1, "info", "fine"), (2, "warn", "odd"), (3, "error", "bad")];
    let log = parts.map(|(second, level, text)| line(second, level, text));
    let incident = analyze_text(&log.concat().replace('\n', " "));
    assert_eq!(messages(&incident), ["bad", "odd"]);
}

#[test]
fn json_key_is_not_a_host_name() {
    let quoted = line(1, "fatal", "odd").trim().replace('"', "\\\"");
    for prefix in [r#" "message" : "#, r#""stream":"stderr","message":"#] {
        let incident = analyze_text(&format!("{prefix}\"{quoted}\"\n"));
        assert_report(&incident, &[", a exited after"], &[]);
    }
}

#[test]
fn peer_without_tls_is_explained() {
    let message =
        "prober detected unhealthy status: tls: first record does not look like a TLS handshake";
    assert_report(
        &analyze_text(&line(1, "warn", message)),
        &["answered without TLS"],
        &[],
    );
}

#[test]
fn panic_after_an_unknown_prefix_is_fatal() {
    let panic = "panic: tocommit(216) is out of range [lastIndex(114)].";
    for prefix in ["  1", "12:", "[member-2]", "bin/etcd (two) (314):"] {
        let incident = analyze_text(&format!("{prefix} {panic}\n"));
        assert_report(&incident, &["fatal · 1×"], &["1970"]);
    }
    let incident = analyze_text(&healthy_log("recovered from a panic: nil map\n"));
    assert_report(&incident, &["recovered from a panic"], &["exited"]);
    let key =
        "Mar 10 10:00:09 a etcd[7]: request \"key1 panic: x\" took too long (2s) to execute\n";
    assert_report(&analyze_text(key), &["took too long"], &["exited", "fatal"]);
}

#[test]
fn fragments_of_fatal_errors_are_listed() {
    let fragments = ["member count is unequal", "this data-dir must be removed"];
    let incident = analyze_text(&healthy_log(&(fragments.join("\n") + "\n")));
    assert_report(&incident, &fragments, &[]);
}
