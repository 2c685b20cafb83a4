//! Property tests: log rotation, file order and clock skew don't change the findings, and corrupt logs cause no panic.

use crate::support;
use proptest::prelude::*;
use quorum_incident::{Incident, Reader, sentences, stamp};
use stamp::{SECOND, Timestamp};

/// Returns the kind, members and start time of each finding, sorted. The clock offset `ahead` is subtracted from times.
fn finding_keys(incident: &Incident, ahead: i64) -> Vec<(&'static str, Vec<usize>, Timestamp)> {
    let mut keys = Vec::new();
    for finding in &incident.findings {
        let start = finding.from - ahead;
        keys.push((finding.kind.name(), finding.members.clone(), start));
    }
    keys.sort();
    keys
}

/// Checks that two incidents have the same findings, with start times within a second after subtracting `ahead`.
fn compare_findings(found: &Incident, ahead: i64, expected: &Incident) -> Result<(), String> {
    let (found, expected) = (finding_keys(found, ahead), finding_keys(expected, 0));
    let same =
        |((kind, ids, at), (other, others, then)): (&(_, _, Timestamp), &(_, _, Timestamp))| {
            kind == other && ids == others && (at - then).abs() <= SECOND
        };
    if found.len() == expected.len() && found.iter().zip(&expected).all(same) {
        Ok(())
    } else {
        Err(format!("{found:#?} instead of {expected:#?}"))
    }
}

/// Adds `by` microseconds to every timestamp in a JSON log.
fn shift_timestamps(text: &str, by: i64) -> String {
    let mut shifted = String::with_capacity(text.len());
    for line in text.lines() {
        let parsed = line
            .split_once("\"ts\":\"")
            .and_then(|(head, rest)| Some((head, rest, stamp::parse_datetime(rest)?)));
        match parsed {
            Some((head, rest, (stamp, length))) => {
                let time = stamp::rfc_3339(stamp.at + by);
                shifted += &format!("{head}\"ts\":\"{time}{}\n", &rest[length..]);
            }
            None => shifted += &format!("{line}\n"),
        }
    }
    shifted
}

fn any_incident_name() -> impl Strategy<Value = String> {
    proptest::sample::select(support::incident_names())
}

#[test]
fn rotated_file_without_timestamps_shows_no_restart() {
    let plain = support::plain_logs("leader-half-cut");
    let mut parts = plain.clone();
    let (head, last) = plain[1].1.trim_end().rsplit_once('\n').unwrap();
    assert!(last.contains(" WARNING: "), "{last}");
    parts[1].1 = format!("{head}\n");
    parts.push((format!("{}.1", plain[1].0), format!("{last}\n")));
    let (found, expected) = (support::analyze(&parts, 999), support::analyze(&plain, 999));
    assert_eq!(compare_findings(&found, 0, &expected), Ok(()));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(40) })]

    #[test]
    fn rotated_logs_in_any_order_give_same_findings(name in any_incident_name(), cuts in prop::collection::vec(0.0..1.0_f64, 0..6), seed: u64) {
        // These logs have millisecond timestamps, so files that start in the same millisecond can't be ordered.
        prop_assume!(!["followers-paused", "higher-term"].contains(&&name[..]));
        let plain = support::plain_logs(&name);
        let mut parts = Vec::new();
        for (file, text) in &plain {
            let lines: Vec<&str> = text.lines().collect();
            let mut ends: Vec<usize> = cuts.iter().map(|cut| (cut * lines.len() as f64) as usize).collect();
            ends.extend([0, lines.len()]);
            ends.sort_unstable();
            for (index, ends) in ends.windows(2).enumerate() {
                parts.push((format!("{file}.{}", 9 - index), lines[ends[0]..ends[1]].join("\n") + "\n"));
            }
        }
        // Duplicate one file.
        parts.push(parts[seed as usize % parts.len()].clone());
        let count = parts.len();
        parts.sort_by_key(|(name, _)| seed.wrapping_mul(name.len() as u64 + 7 * name.bytes().map(u64::from).sum::<u64>()) % count as u64);
        let (found, expected) = (support::analyze(&parts, 999), support::analyze(&plain, 1 << 16));
        prop_assert_eq!(compare_findings(&found, 0, &expected), Ok(()));
    }

    #[test]
    fn clock_skew_up_to_a_minute_gives_same_findings(name in any_incident_name(), shifts in prop::collection::vec(-60 * SECOND..60 * SECOND, 5)) {
        // These incidents have too few vote messages to compare all members' clocks.
        prop_assume!(!["leader-half-cut", "member-replaced", "store-full"].contains(&&name[..]));
        let plain = support::plain_logs(&name);
        let expected = support::analyze(&plain, 1 << 16);
        let files: Vec<(String, String)> = plain.iter().zip(&shifts).map(|((name, text), by)| (name.clone(), shift_timestamps(text, *by))).collect();
        let found = support::analyze(&files, 1 << 16);
        // Reported times follow the clock of the reference member, which is the one left uncorrected.
        let reference = found.members.iter().position(|member| member.clock_ahead_us == 0).unwrap();
        prop_assert_eq!(compare_findings(&found, shifts[reference], &expected), Ok(()));
    }

    #[test]
    fn corrupted_logs_do_not_panic(name in any_incident_name(), at in prop::collection::vec((0.0..1.0_f64, any::<u8>()), 1..40), step in 1..5_000_usize) {
        let mut files = support::plain_logs(&name).into_iter().map(|(name, text)| (name, text.into_bytes())).collect::<Vec<_>>();
        for (fraction, byte) in at {
            for (_, text) in &mut files {
                let index = (fraction * text.len() as f64) as usize;
                text[index] = byte;
            }
        }
        let incident = support::analyze(&files, step);
        prop_assert!(!sentences::describe_findings(&incident).is_empty());
        quorum_incident::json_report(&incident);
    }

    #[test]
    fn shuffled_lines_and_wrong_years_give_no_negative_duration(name in any_incident_name(), step in 2..50_usize, year in 1_000..9_999_u32) {
        let mut files = support::plain_logs(&name);
        for (_, text) in &mut files {
            let mut lines: Vec<&str> = text.lines().collect();
            lines.chunks_mut(step).for_each(<[&str]>::reverse);
            *text = lines.join("\n").replacen("2026-", &format!("{year}-"), 1);
        }
        let incident = support::analyze(&files, 1 << 16);
        let report = quorum_incident::ticket::markdown(&incident) + &quorum_incident::ticket::html(&incident);
        prop_assert!(incident.findings.iter().all(|finding| finding.until.is_none_or(|until| until >= finding.from)), "{}", report);
    }

    #[test]
    fn arbitrary_text_does_not_panic(text in "(\\PC|\n|\\{\"msg\":\"|became leader at term |[0-9a-f]{16} |\"ts\":\"|2024-02-10 08:02:47.025304 W \\| ){0,60}") {
        let mut reader = Reader::default();
        reader.begin_file(&text).unwrap();
        reader.feed(text.as_bytes()).unwrap();
        reader.end_file().unwrap();
        let incident = reader.finish();
        sentences::describe_findings(&incident);
        sentences::log_caveats(&incident);
    }
}
