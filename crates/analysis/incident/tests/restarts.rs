//! Tests restarts that resemble other events: k3s's temporary etcd, a stop after an outage, a forced start, a restore.

use crate::support;
use crate::support::{analyze_text, assert_report, posted_log};
use quorum_incident::{FindingKind, Incident, json_report};

const ANY_OUTAGE: &[&str] = &[
    "Writes were unavailable",
    "no quorum",
    "was removed",
    "It removed",
    "killed",
];

/// Analyses the recorded logs of the members whose bits are set in `members`.
fn recorded(name: &str, members: u8) -> Incident {
    let files = support::gzipped_logs(&format!("../restarts/{name}"))
        .into_iter()
        .zip(0..);
    let files = files.filter(|(_, index)| members & 1 << index != 0);
    support::analyze(&Vec::from_iter(files.map(|(file, _)| file)), 1 << 16)
}

fn without_lines(log: &str, parts: &[&str]) -> String {
    let lines = log
        .lines()
        .filter(|line| !parts.iter().any(|part| line.contains(part)));
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn temporary_etcd_is_an_ordinary_restart() {
    let incident = analyze_text(&posted_log("temporary-etcd"));
    let expected = [
        "led by 1a2b3c4d.",
        "node-c was restarted",
        "run a temporary etcd on a copy",
    ];
    assert_report(&incident, &expected, ANY_OUTAGE);
    assert_eq!(
        (
            incident.findings.len(),
            incident.leaderships.len(),
            incident.max_voters
        ),
        (1, 1, 3)
    );
}

#[test]
fn temporary_etcd_blames_no_leader_in_any_set_of_logs() {
    for name in ["temporary-etcd", "temporary-etcd-in-text"] {
        let restarted = recorded(name, 0b111).members[1].id.clone();
        for members in 1..8 {
            let incident = recorded(name, members);
            assert_report(&incident, &["the cluster was led by"], ANY_OUTAGE);
            assert_eq!(incident.leaderships.len(), 1);
            for finding in incident
                .findings
                .iter()
                .filter(|finding| finding.kind != FindingKind::ClusterStarted)
            {
                let names = Vec::from_iter(
                    finding
                        .members
                        .iter()
                        .map(|index| &incident.members[*index].id),
                );
                assert_eq!(names, [&restarted], "{name} {members:03b}: {finding:?}");
            }
        }
    }
}

#[test]
fn no_excerpt_of_a_temporary_etcd_shows_an_outage() {
    let log = posted_log("temporary-etcd");
    let lines: Vec<&str> = log.lines().collect();
    for from in 0..lines.len() {
        for to in from + 2..=lines.len() {
            let incident = analyze_text(&lines[from..to].join("\n"));
            assert_eq!(incident.outages().certain, [], "{from}..{to}");
            assert_ne!(
                json_report(&incident)["findings"][0]["force_new_cluster"],
                true,
                "{from}..{to}"
            );
        }
    }
}

#[test]
fn failure_of_a_temporary_etcd_is_reported() {
    let log = posted_log("temporary-etcd");
    let start: Vec<&str> = log.lines().take(2).collect();
    let text = format!(
        "{}\nMar 10 10:00:01 node-c k3s[700]: panic: bad page",
        start.join("\n")
    );
    assert_report(
        &analyze_text(&text),
        &["node-c exited after this error: “panic: bad page”"],
        &[],
    );
}

#[test]
fn forced_new_cluster_is_the_first_finding() {
    let expected = [
        "1. **At 10:02:20.1, node-a was started with --force-new-cluster",
        "It removed 2b3c4d5e and 3c4d5e6f.",
        "may be lost",
        "no quorum",
    ];
    let incident = analyze_text(&posted_log("forced-start"));
    assert_report(&incident, &expected, &["temporary"]);
    assert_eq!(
        json_report(&incident)["findings"][0]["force_new_cluster"],
        true
    );
    for members in [0b111, 0b100] {
        assert_report(
            &recorded("forced", members),
            &[
                "m3 was started with --force-new-cluster",
                "It removed m1 and m2.",
            ],
            &[],
        );
    }
}

#[test]
fn forced_restart_without_its_data_directory_names_both_causes() {
    let log = without_lines(&posted_log("forced-start"), &["starting an etcd server"]);
    assert_report(
        &analyze_text(&log),
        &["removes all other members. But k3s and RKE2 also"],
        &["was started with"],
    );
}

#[test]
fn temporary_etcd_cut_by_a_pager_is_no_forced_restart() {
    let log = without_lines(
        &posted_log("temporary-etcd"),
        &["Starting temporary", "etcd server\",\"name"],
    );
    let lines = Vec::from_iter(
        log.lines()
            .map(|line| line.split("etcd-tmp").next().unwrap()),
    );
    assert_report(
        &analyze_text(&lines.join("\n")),
        &["node-c was restarted"],
        &["was started with"],
    );
}

#[test]
fn stopping_the_survivor_keeps_the_outage() {
    let expected = [
        "Writes were unavailable for at least 10.",
        "2b3c4d5e exited",
        "3c4d5e6f exited",
        "shut down gracefully",
    ];
    assert_report(
        &analyze_text(&posted_log("stopped-after-the-others-died")),
        &expected,
        &[],
    );
    let expected = [
        "Writes were unavailable for at least 10.0 s",
        "Unavailable members: m1 and m3.",
    ];
    assert_report(&recorded("survivor-stopped", 0b010), &expected, &[]);
}

#[test]
fn outage_ends_at_the_election_after_a_restore() {
    for members in [0b111, 0b001] {
        let incident = recorded("restored", members);
        assert_eq!(incident.leaderships.last().unwrap().term, 2);
        assert_report(&incident, &["m3 was elected"], &["end of the logs"]);
    }
}

#[test]
fn stop_by_systemd_is_not_a_kill() {
    let log = r#"Mar 10 10:00:00 a k3s[7]: {"level":"info","ts":"2026-03-10T10:00:00Z","caller":"mvcc/index.go:1","msg":"compact tree index"}
Mar 10 10:00:05 a systemd[1]: Stopping k3s.service - Lightweight Kubernetes...
Mar 10 10:00:06 a systemd[1]: k3s.service: Main process exited, code=exited, status=1/FAILURE
Mar 10 10:00:09 a k3s[8]: {"level":"info","ts":"2026-03-10T10:00:09Z","caller":"embed/etcd.go:1","msg":"starting an etcd server","name":"a"}"#;
    assert_report(
        &analyze_text(log),
        &["At 10:00:06.0, a stopped.", "a restarted at 10:00:09.0"],
        &["killed", "with an error"],
    );
}
