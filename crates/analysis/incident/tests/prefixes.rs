//! Tests that later lines never remove what earlier lines showed, for every prefix of every recorded incident.
//!
//! A conclusion may be withdrawn if a later line contradicts it. Otherwise it may only become more specific.

use crate::support;
use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{Finding, FindingKind, Incident, Reader, sentences};
use std::fs;

/// The time by which later lines may move an estimated start or end.
const TOLERANCE_US: i64 = 5 * SECOND / 2;

/// Merges `files` by time, and prefixes each line with the name of its member.
fn merge(files: &[(String, String)]) -> Vec<String> {
    let mut lines: Vec<(Timestamp, String)> = Vec::new();
    for (name, text) in files {
        let mut at = 0;
        for line in text.lines() {
            let time = line
                .split_once("\"ts\":\"")
                .map_or(line.trim_start_matches("raft"), |(_, rest)| rest);
            at = stamp::parse_datetime(time).map_or(at, |(stamp, _)| at.max(stamp.at));
            let name = name.trim_end_matches(".log");
            lines.push((at, format!("[pod/{name}/etcd] {line}\n")));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    lines.into_iter().map(|(_, line)| line).collect()
}

/// Returns whether `later` reports the problem of `finding`, or its cause.
fn is_covered(finding: &Finding, earlier: &Incident, later: &Incident) -> bool {
    let ids = |incident: &Incident, finding: &Finding| -> Vec<(String, String)> {
        let members = [finding.members.clone(), finding.kind.other_members()].concat();
        let members = members.into_iter().map(|member| &incident.members[member]);
        members
            .map(|member| (member.id.clone(), member.name.clone()))
            .collect()
    };
    // These symptoms may have a cause on another member.
    let is_symptom = matches!(
        finding.kind,
        FindingKind::SlowRequests { .. }
            | FindingKind::LeaderLost
            | FindingKind::LostContact
            | FindingKind::QuorumLost
    );
    later.findings.iter().any(|other| {
        let until = other
            .leader_change
            .map(|change| change.at)
            .max(other.until)
            .filter(|_| other.until.is_some());
        let overlaps = other.from <= finding.until.unwrap_or(earlier.span.1) + TOLERANCE_US
            && until.is_none_or(|until| until + TOLERANCE_US >= finding.from);
        let is_same = |(id, name): &(String, String)| {
            ids(later, other)
                .iter()
                .any(|other| other.0 == *id || other.1 == *name)
        };
        overlaps
            && other.kind != FindingKind::ClusterStarted
            && (is_symptom || ids(earlier, finding).iter().any(is_same))
    })
}

/// Returns a description of everything in `earlier` that is missing from `later`.
fn losses(earlier: &Incident, later: &Incident) -> Vec<String> {
    let mut lost = Vec::new();
    let warnings = sentences::describe_warnings(later).entries;
    for entry in sentences::describe_warnings(earlier).entries {
        if !warnings
            .iter()
            .any(|other| other.line == entry.line && other.count >= entry.count)
        {
            lost.push(format!("warning “{}”", entry.message));
        }
    }
    if sentences::summarize(later)
        .availability
        .contains("contradicts")
    {
        lost.push("a contradiction in complete logs".to_owned());
    }
    let outages = later.outages().certain;
    for (from, to) in earlier.outages().certain {
        let kept: i64 = outages
            .iter()
            .map(|other| (to.min(other.1) - from.max(other.0)).max(0))
            .sum();
        if kept + TOLERANCE_US < to - from {
            lost.push(format!("outage at {}", stamp::format_time(from, 1)));
        }
    }
    for (finding, text) in earlier
        .findings
        .iter()
        .zip(sentences::describe_findings(earlier))
    {
        // A process that has just started is still connecting to its peers and looking for the leader.
        let is_open = finding.until.is_none() && earlier.span.1 - finding.from < TOLERANCE_US;
        if finding.kind != FindingKind::ClusterStarted
            && !is_open
            && !is_covered(finding, earlier, later)
        {
            lost.push(format!("finding “{}”", text.headline));
        }
    }
    lost
}

fn check_prefixes(label: &str, lines: &[String], errors: &mut Vec<String>) {
    let mut reader = Reader::default();
    reader.begin_file("all.log").unwrap();
    let mut earlier = Incident::default();
    for (line, number) in lines.iter().zip(1..) {
        reader.feed(line.as_bytes()).unwrap();
        let later = reader.finish();
        errors.extend(
            losses(&earlier, &later)
                .iter()
                .map(|lost| format!("{label}, line {number}: {lost}")),
        );
        earlier = later;
    }
}

fn check_folder(folder: &str) {
    let entries = fs::read_dir(support::incidents_dir().with_file_name(folder)).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let (mut errors, mut count) = (Vec::new(), 0);
    for path in paths.filter(|path| path.is_dir()) {
        let (files, name) = (
            support::plain_logs(path.to_str().unwrap()),
            path.file_name().unwrap().display(),
        );
        check_prefixes(&format!("{name}"), &merge(&files), &mut errors);
        for file in files.chunks(1) {
            check_prefixes(&format!("{name}/{}", file[0].0), &merge(file), &mut errors);
        }
        count += 1;
    }
    assert!(count >= 5 && errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn later_lines_remove_nothing_from_single_faults() {
    check_folder("incidents");
}

#[test]
fn later_lines_remove_nothing_from_overlapping_faults() {
    check_folder("overlapping");
}

#[test]
fn later_lines_remove_nothing_from_restarts() {
    check_folder("restarts");
}
