//! Tests that each recorded incident's findings match the injected faults exactly, with the right members and times.

use crate::support;
use crate::support::{TruthEvent, load_truth};
use quorum_incident::{Finding, FindingKind, Incident, sentences, stamp};
use stamp::{SECOND, Timestamp};

/// Returns whether `finding` reports the ground truth `event`, with the right kind, members and time.
fn is_reported_by(event: &TruthEvent, finding: &Finding) -> bool {
    let begins = (finding.from - SECOND..=finding.from_latest + SECOND).contains(&event.at);
    let ends = finding.until.is_some_and(|until| {
        (finding.until_earliest.unwrap_or(until) - SECOND..=until + SECOND).contains(&event.at)
    });
    let is_only = |member: usize| finding.members == [member];
    let involves = |member: usize| finding.members.contains(&member);
    let is_killed = finding.kind == FindingKind::Killed;
    let is_stopped = matches!(finding.kind, FindingKind::Stopped { .. });
    let is_slow_disk = matches!(finding.kind, FindingKind::SlowDisk { .. });
    let is_slow_requests = matches!(finding.kind, FindingKind::SlowRequests { .. });
    match &event.kind[..] {
        "killed" => begins && is_killed && involves(event.member()),
        "full" => begins && finding.kind == FindingKind::NoSpace,
        "stopped" => begins && is_stopped && is_only(event.member()),
        "restarted" => ends && (is_killed || is_stopped) && involves(event.member()),
        "paused" => begins && finding.kind == FindingKind::Paused && is_only(event.member()),
        "resumed" => ends && finding.kind == FindingKind::Paused && is_only(event.member()),
        "cut" => {
            let (cut, others) = (event.cut_links(), finding.kind.other_members());
            let members = finding.members.iter();
            let mut links = members.flat_map(|a| others.iter().map(move |b| (*a, *b)));
            let is_found = |(a, b): &(usize, usize)| {
                let separates = |a, b| finding.members.contains(a) && others.contains(b);
                separates(a, b) || separates(b, a)
            };
            begins
                && matches!(finding.kind, FindingKind::Partitioned { .. })
                && cut.iter().all(is_found)
                && links.all(|link| cut.contains(&link))
        }
        // The logs of leader-half-cut don't show the heal: its members were stopped before they reconnected.
        "mended" if finding.kind.other_members().len() == 1 => finding.until.is_none(),
        "mended" => ends && matches!(finding.kind, FindingKind::Partitioned { .. }),
        "slow disk" => {
            // A follower logs nothing about its disk, only slow requests.
            let follows = (event.at..event.at + 3 * SECOND).contains(&finding.from);
            (follows && is_slow_requests || begins && is_slow_disk) && is_only(event.member())
        }
        "disk as before" => ends && (is_slow_disk || is_slow_requests),
        "added" => begins && finding.kind == FindingKind::Added && is_only(event.member()),
        "removed" => begins && finding.kind == FindingKind::Removed && is_only(event.member()),
        "moved the lead" => {
            begins && finding.kind == FindingKind::LeadershipTransfer { to: event.member() }
        }
        "started" => finding.kind == FindingKind::ClusterStarted,
        "wrote 9,000 keys" => finding
            .snapshot_catch_up
            .is_some_and(|missed| missed.entries > 9_000),
        "looked" | "started new" | "end" => false,
        kind => panic!("unknown ground truth event: {kind}"),
    }
}

/// Returns the index of the member most recently elected leader at time `at`, according to the logs.
fn leader_at(incident: &Incident, at: Timestamp) -> Option<usize> {
    let before = incident
        .leaderships
        .iter()
        .rev()
        .find(|reign| reign.from <= at);
    before.map(|reign| reign.leader)
}

#[test]
fn findings_match_injected_faults_exactly() {
    for name in support::incident_names() {
        let incident = support::analyze(&support::gzipped_logs(&name), 1 << 16);
        let events = load_truth(&name);
        let texts = sentences::describe_findings(&incident);
        let text: Vec<&str> = texts.iter().map(|texts| &texts.headline[..]).collect();
        let text = format!("{name}:\n{}", text.join("\n"));
        for event in &events {
            let mut findings = incident.findings.iter();
            let is_found = findings.any(|finding| is_reported_by(event, finding));
            assert!(
                is_found || ["looked", "started new", "end"].contains(&&event.kind[..]),
                "{} at {}\n{text}",
                event.kind,
                stamp::format_time(event.at, 3)
            );
            if let Some(expected) = event.json["leader"].as_u64() {
                let (leader, kind) = (leader_at(&incident, event.at), &event.kind);
                assert_eq!(leader, Some(expected as usize - 1), "{kind}\n{text}");
            }
        }
        for (finding, texts) in incident.findings.iter().zip(&texts) {
            // Quorum loss and leader loss follow from other faults. The next test checks the step-down reasons.
            let has_reason = finding.until.is_some() || finding.members.len() > 1;
            let happened = events.iter().any(|event| is_reported_by(event, finding))
                || finding.kind == FindingKind::QuorumLost
                || finding.kind == FindingKind::LeaderLost
                    && finding.leader_change.is_some()
                    && has_reason;
            assert!(happened, "false finding: {}\n{text}", texts.headline);
            assert!(!finding.lines.is_empty(), "no evidence: {}", texts.headline);
            for line in &finding.lines {
                let quoted = incident.quoted_line(*line);
                assert!(quoted.is_some_and(|text| text.starts_with('{')), "{line:?}");
            }
        }
    }
}

/// Analyses the logs of `members`. Returns the summary (log coverage, write availability) and the text of all findings.
fn summarize(name: &str, members: &[&str]) -> (String, String) {
    let mut files = support::gzipped_logs(name);
    files.retain(|(name, _)| members.iter().any(|part| name.contains(part)));
    let incident = support::analyze(&files, 1 << 16);
    let text = sentences::describe_findings(&incident).into_iter();
    let text: Vec<String> = text
        .map(|text| format!("{} {}", text.full_text(), text.advice))
        .collect();
    let answer = sentences::summarize(&incident);
    let summary = format!("{}. {}", answer.coverage, answer.availability);
    (summary, text.join(" "))
}

#[test]
fn leader_step_down_reports_reason() {
    for members in [&["infra"], &["infra3"]] {
        let (writes, text) = summarize("followers-paused", members);
        assert!(
            writes.contains("Writes were unavailable for between 18.7 s and 20.7 s"),
            "{writes}"
        );
        assert!(text.contains("infra3 stepped down because it had not heard from a quorum. This member was the leader. Writes were unavailable until it was re-elected"), "{text}");
    }
    for members in [&["infra"], &["infra2"]] {
        let (writes, text) = summarize("higher-term", members);
        assert!(
            writes.ends_with("Writes were unavailable for 2.8 s, starting at 15:11:32.0."),
            "{writes}"
        );
        assert!(
            text.contains("infra2 had to step down because infra1 had a higher term")
                && text.contains("--pre-vote"),
            "{text}"
        );
    }
}

#[test]
fn summary_starts_with_log_coverage_and_write_availability() {
    for (name, member, expected) in [
        (
            "leader-killed",
            "infra",
            "Logs from 3 of 3 members, 2026-12-20 20:13:07 to 20:13:42 UTC. Writes were unavailable for 1.6 s, starting at 20:13:20.5.",
        ),
        (
            "leaders-in-turn",
            "infra",
            "2 write outages, totalling 2.0 s. The longest began at 05:35:24.9.",
        ),
        (
            "store-full",
            "infra",
            "Writes were unavailable for at least 15.0 s, from 09:40:51.7 to the end of the logs.",
        ),
        (
            "quorum-lost",
            "infra3",
            "Writes were unavailable for at least 15.1 s, starting at",
        ),
        (
            "leader-half-cut",
            "infra",
            "No write outage was detected in these logs. From 05:42:11.6, the cluster was led by infra1. Clients of infra2 had to wait",
        ),
        (
            "leader-half-cut",
            "infra2",
            "The logs don't show whether writes were available. Clients of infra2 had to wait",
        ),
        ("leader-half-cut", "infra3", "Logs from 1 of 3 members"),
        (
            "leader-cut-off",
            "infra1",
            "Any downtime lasted no longer than",
        ),
        (
            "slow-disk-of-follower",
            "infra",
            "led by infra2. Some requests were delayed.",
        ),
    ] {
        let (writes, _) = summarize(name, &[member]);
        assert!(writes.contains(expected), "{name} {member}: {writes}");
    }
}

#[test]
fn third_member_log_reveals_partial_partition() {
    let (_, text) = summarize("leader-half-cut", &["infra3"]);
    assert!(
        text.starts_with("At 05:42:24.8, the network failed between infra2 and infra1."),
        "{text}"
    );
}

#[test]
fn delayed_request_bursts_are_not_reported_as_partition() {
    let (_, text) = summarize("flapping-link", &["infra2"]);
    let open_ended = text.split(". ").filter(|sentence| {
        sentence.contains("until at least")
            && sentence.contains("infra1 had no contact with the leader")
    });
    assert!(
        open_ended.count() == 4
            && !text.contains("network partition")
            && !text.contains("network failed"),
        "{text}"
    );
}

#[test]
fn outage_is_reported_without_exact_leader_exit_time() {
    let (_, text) = summarize("power-failure", &["infra3"]);
    assert!(
        text.contains("Writes were unavailable until infra2 was elected at 09:40:11.2"),
        "{text}"
    );
}

#[test]
fn advice_covers_full_possible_time_range() {
    let (_, text) = summarize("leaders-in-turn", &["infra2"]);
    assert!(
        text.contains("system log on infra2 between 05:35:17.0 and 05:35:34.1"),
        "{text}"
    );
}

#[test]
fn repeated_findings_are_grouped_in_one_sentence() {
    let incident = support::analyze(&support::gzipped_logs("flapping-link"), 1 << 16);
    let groups = sentences::group_findings(&incident);
    let repeated = groups.iter().filter(|group| group.findings.len() > 1);
    let cuts: Vec<_> = repeated.collect();
    assert_eq!(cuts.len(), 1);
    assert_eq!(cuts[0].findings.len(), 4);
    let text = cuts[0].text.full_text();
    assert!(
        text.contains("happened 4 times in 30.2 s, for about 4"),
        "{text}"
    );
}

#[test]
fn downtime_is_reported_only_if_exit_time_is_known() {
    let describe = |names: &[&str]| {
        let mut files = support::gzipped_logs("follower-restarts");
        files.retain(|(name, _)| names.iter().any(|part| name.contains(part)));
        let incident = support::analyze(&files, 1 << 16);
        sentences::describe_findings(&incident)[0].full_text()
    };
    // infra1's own log doesn't show when it exited. It was down for 3 s, not the 13.8 s since its last line.
    let alone = describe(&["infra1"]);
    assert!(alone.contains("infra1 restarted at 09:42:09.3."), "{alone}");
    let with_peer = describe(&["infra1", "infra2"]);
    assert!(
        with_peer.contains("09:42:09.3, 3.0 s later."),
        "{with_peer}"
    );
}
