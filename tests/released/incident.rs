//! Saved incidents of commit 30e06466. Together they have each field and kind of finding that the recorded logs give.

use quorum_incident::{Incident, json_report};

/// Each incident is followed by the line that `incident --json` printed for it.
#[test]
fn saved_incidents_open_whole_and_give_the_same_report() {
    let lines: Vec<&str> = include_str!("stored/incidents-30e06466.txt")
        .lines()
        .collect();
    assert_eq!(lines.len(), 2 * 19);
    for [saved, report] in lines.as_chunks().0 {
        let incident = Incident::from_file(&format!("quorum incident 1\n{saved}")).unwrap();
        assert_eq!(json_report(&incident).to_string(), *report);
        assert_eq!(Incident::from_file(&incident.to_file()), Some(incident));
    }
}
