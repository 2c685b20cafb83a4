//! Tests that saved files, shared links and reports hold the full analysis, and that released links still open.

use crate::support;
use quorum_incident::{Incident, anonymize, json_report, sentences, ticket};

/// Returns the summary of write availability, followed by the text of the most severe finding.
fn summary(incident: &Incident) -> String {
    let worst = sentences::describe_findings(incident)[0].full_text();
    format!("{} {worst}", sentences::summarize(incident).availability)
}

#[test]
fn released_links_still_report_write_availability() {
    // Generated at commit a792744a from quorum-lost, leader-cut-off and posted/led-again-after-18-seconds.log.
    let links = include_str!("released-links.txt").lines();
    let actual: Vec<String> = links
        .map(|link| summary(&Incident::from_link(link).unwrap()))
        .collect();
    let expected = [
        "Writes were unavailable for 15.1 s, starting at 20:18:17.3. From 20:18:17.3 to 20:18:32.4, the cluster had no quorum.",
        "Writes were unavailable for between 1.0 s and 2.0 s, starting at 20:16:57.6. At 20:16:57.6, a network partition separated infra1",
        // The version that generated this link missed the outage, so the link contains no log lines about it.
        "The logs don't show whether writes were available. By 10:00:28.0",
    ];
    for (actual, expected) in actual.iter().zip(expected) {
        assert!(actual.starts_with(expected), "{actual}");
    }
}

/// Returns an incident with a write outage and 25 distinct unrecognised error messages, each logged twice.
fn incident_with_errors() -> Incident {
    let mut files = support::plain_logs("leader-killed");
    for kind in ('a'..='y').chain('a'..='y') {
        files[0].1 += &format!(
            "{{\"level\":\"error\",\"ts\":\"2026-12-20T20:13:45Z\",\"msg\":\"{kind} failed\",\"error\":\"at 10.9.8.7\"}}\n"
        );
    }
    support::analyze(&files, 1 << 16)
}

#[test]
fn unrecognised_lines_are_counted_and_shared_masked() {
    let link = anonymize(&incident_with_errors()).to_link().unwrap();
    let shared = Incident::from_link(&link).unwrap();
    let unknown = shared.unrecognized_groups();
    assert_eq!((unknown.len(), unknown[0].1, unknown[19].1), (20, 2, 12));
    for text in [ticket::markdown(&shared), ticket::html(&shared)] {
        let position = |part: &str| text.find(part).unwrap_or_else(|| panic!("{part}: {text}"));
        let parts = [
            "Logs from 3 of 3 members",
            "Writes were unavailable for 1.6 s",
            "Distinct warnings and errors: ",
            "a failed",
            "error · 2× · 20:13:45.0 · infra1",
            "exited without logging a shutdown",
        ];
        assert!(parts.map(position).is_sorted(), "{text}");
        assert!(!text.contains("10.9.8.7"));
    }
}

#[test]
fn json_report_has_outages_and_unrecognised_lines() {
    let json = json_report(&incident_with_errors());
    let writes = &json["writes"];
    let leaderless_ms = &json["findings"][0]["lead"]["without_leader_ms"];
    assert_eq!(&writes["none_at_least_ms"], leaderless_ms);
    assert_eq!(writes["none_at_most_ms"], writes["none_at_least_ms"]);
    assert_eq!(writes["certain"][0]["from"], json["findings"][0]["at"]);
    assert_eq!(json["unknown"][0]["times"], 2);
    let text = json["unknown"][0]["text"].as_str().unwrap();
    assert!(text.contains("a failed"));
}

#[test]
fn file_with_impossible_times_is_rejected() {
    let mut incident = incident_with_errors();
    let reloaded = Incident::from_file(&incident.to_file());
    assert_eq!(reloaded.as_ref(), Some(&incident));
    incident.findings[0]
        .leader_change
        .as_mut()
        .unwrap()
        .leaderless_us = i64::MIN;
    assert_eq!(Incident::from_file(&incident.to_file()), None);
}
