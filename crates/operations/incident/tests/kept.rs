//! What is saved, shared and printed has the whole answer. Links that a released version made still open.

mod support;

use quorum_incident::{Incident, mask, report, sentences, ticket};

/// The first sentence of the answer, and the worst finding.
fn told(incident: &Incident) -> String {
    let worst = sentences::findings(incident)[0].whole();
    format!("{} {worst}", sentences::answer(incident).writes)
}

#[test]
fn links_of_a_released_version_tell_whether_clients_could_write() {
    // Commit a792744a has made them, of quorum-lost, leader-cut-off and posted/led-again-after-18-seconds.log.
    let links = include_str!("released-links.txt").lines();
    let told: Vec<String> = links
        .map(|link| told(&Incident::from_link(link).unwrap()))
        .collect();
    let expected = [
        "Writes were unavailable for 15.1 s, starting at 20:18:17.3. From 20:18:17.3 to 20:18:32.4, the cluster had no quorum.",
        "Writes were unavailable for between 1.0 s and 2.0 s, starting at 20:16:57.6. At 20:16:57.6, a network partition separated infra1",
        // That version has not seen the outage, so its link has no lines about it.
        "The logs don't show whether writes were available. By 10:00:28.0",
    ];
    for (told, expected) in told.iter().zip(expected) {
        assert!(told.starts_with(expected), "{told}");
    }
}

/// An incident with an outage, and with 25 kinds of errors that are not understood, each twice.
fn with_errors() -> Incident {
    let mut files = support::texts("leader-killed");
    for kind in ('a'..='y').chain('a'..='y') {
        files[0].1 += &format!(
            "{{\"level\":\"error\",\"ts\":\"2026-12-20T20:13:45Z\",\"msg\":\"{kind} failed\",\"error\":\"at 10.9.8.7\"}}\n"
        );
    }
    support::read(&files, 1 << 16)
}

#[test]
fn what_is_not_understood_is_counted_and_shared_without_addresses() {
    let link = mask(&with_errors()).to_link().unwrap();
    let shared = Incident::from_link(&link).unwrap();
    let unknown = shared.unknown();
    assert_eq!((unknown.len(), unknown[0].1, unknown[19].1), (20, 2, 12));
    for text in [ticket::markdown(&shared), ticket::html(&shared)] {
        let place = |words: &str| {
            text.find(words)
                .unwrap_or_else(|| panic!("{words}: {text}"))
        };
        let parts = [
            "Logs from 3 of 3 members",
            "Writes were unavailable for 1.6 s",
            "exited without logging a shutdown",
            "50 unrecognised warnings and errors",
            "a failed",
        ];
        assert!(parts.map(place).is_sorted(), "{text}");
        assert!(!text.contains("10.9.8.7"));
    }
}

#[test]
fn programs_get_the_outages_and_what_is_not_understood() {
    let facts = report(&with_errors());
    let writes = &facts["writes"];
    assert_eq!(
        writes["none_at_least_ms"],
        facts["findings"][0]["lead"]["without_leader_ms"]
    );
    assert_eq!(writes["none_at_most_ms"], writes["none_at_least_ms"]);
    assert_eq!(writes["certain"][0]["from"], facts["findings"][0]["at"]);
    assert_eq!(facts["unknown"][0]["times"], 2);
    assert!(
        facts["unknown"][0]["text"]
            .as_str()
            .unwrap()
            .contains("a failed")
    );
}

#[test]
fn a_file_with_times_that_cannot_be_is_refused() {
    let mut incident = with_errors();
    assert_eq!(
        Incident::from_file(&incident.to_file()).as_ref(),
        Some(&incident)
    );
    incident.findings[0].change.as_mut().unwrap().without = i64::MIN;
    assert_eq!(Incident::from_file(&incident.to_file()), None);
}
