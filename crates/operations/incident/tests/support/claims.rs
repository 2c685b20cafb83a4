//! Checks what an answer claims and denies against the raw lines and against what was done, without the reader's help.

use super::TruthEvent;
use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{Incident, sentences};

/// Words of a sentence that denies something, and words of lines that would say it. For a finding only the lines count
/// that come more than a second after its beginning.
const CONTRADICTIONS: [(&str, &[&str]); 4] = [
    (
        "no problems",
        &[
            "lost leader",
            "ignored Msg",
            "stepped down",
            "no leader at",
            "process exited",
            "oom-kill",
            "panic: ",
            " C | ",
            " E | ",
            "\"level\":\"error\"",
            "\"level\":\"fatal\"",
        ],
    ),
    (
        "without logging a shutdown",
        &[
            "process exited",
            "Killed process",
            "operation timed out",
            " C | ",
            "\"level\":\"fatal\"",
        ],
    ),
    (
        "no new leader had been elected",
        &["became leader", "elected leader"],
    ),
    (
        "whether the others elected a new one",
        &["became leader", "elected leader"],
    ),
];

/// The warnings of the recorded incidents that a healthy member writes, as when it closes a connection itself.
const HARMLESS_WARNINGS: [&str; 5] = [
    "context canceled",
    "simple token",
    "on single port",
    "closed TCP streaming",
    "failed to find remote peer",
];

fn line_timestamp(line: &str) -> Option<Timestamp> {
    let stamp = line.split_once("\"ts\":\"").map_or(line, |(_, rest)| rest);
    stamp::parse_datetime(stamp).map(|(stamp, _)| stamp.at)
}

/// The sentences that deny what one of the lines says, each with that line.
pub fn contradicted_claims(incident: &Incident, lines: &[&str]) -> Vec<String> {
    let mut errors: Vec<String> = Vec::new();
    let mut deny = |claim: &str, refutes: &dyn Fn(&str) -> bool| {
        let line = lines.iter().find(|line| refutes(line));
        errors.extend(line.map(|line| format!("“{claim}” denies {line}")));
    };
    let has = |line: &str, all: &[&str]| all.iter().any(|part| line.contains(part));
    let answer = sentences::summarize(incident);
    if answer.quiet.contains(CONTRADICTIONS[0].0) {
        // While the members start, they have no leader and do not reach each other yet.
        let began = incident.findings.iter().find_map(|began| began.change);
        let counts =
            began.map_or(Timestamp::MIN, |began| began.at + SECOND)..incident.span.1 - 3 * SECOND;
        deny(&answer.quiet, &|line| {
            has(line, CONTRADICTIONS[0].1)
                && line_timestamp(line).is_none_or(|at| at >= counts.start)
        });
        deny(&answer.quiet, &|line| {
            let is_warning =
                has(line, &["\"level\":\"warn\"", " W | "]) && !has(line, &HARMLESS_WARNINGS);
            is_warning && line_timestamp(line).is_none_or(|at| counts.contains(&at))
        });
    }
    for (finding, text) in incident
        .findings
        .iter()
        .zip(sentences::describe_findings(incident))
    {
        let claim = text.full_text();
        let is_later =
            |line: &str| line_timestamp(line).is_none_or(|at| at > finding.from_latest + SECOND);
        for (denial, refutes) in &CONTRADICTIONS[1..] {
            if claim.contains(denial) {
                deny(&claim, &|line| has(line, refutes) && is_later(line));
            }
        }
        let id = |member: &usize| &incident.members[*member].id;
        let Some(id) = finding.members.first().map(id).filter(|id| id.len() > 8) else {
            continue;
        };
        if claim.contains("don't show the member coming back") {
            deny(&claim, &|line| {
                line.contains("peer became active") && line.contains(id) && is_later(line)
            });
        }
        if claim.contains("don't show the members reconnecting") {
            deny(&claim, &|line| {
                line.contains(&format!("{id} elected leader")) && is_later(line)
            });
        }
        if claim.contains("don't show how long the cluster had no leader") {
            let lost = lines
                .iter()
                .position(|line| line.contains(&format!("{id} lost leader {id}")));
            let after = lost.map_or(&[][..], |lost| &lines[lost..]);
            deny(&claim, &|line| {
                line.contains(&format!("{id} became leader")) && after.contains(&line)
            });
        }
    }
    errors
}

/// From when to when nobody could write: from a fault that was followed by an election until that election, and while the
/// store was full. `elections`: when leaders were elected.
pub fn true_outages(events: &[TruthEvent], elections: &[Timestamp]) -> Vec<(Timestamp, Timestamp)> {
    let mut all: Vec<(Timestamp, Timestamp)> = Vec::new();
    for elected in elections.iter().skip(1) {
        let is_cause = |event: &&TruthEvent| {
            let ends = ["restarted", "resumed", "looked"].contains(&&event.kind[..]);
            event.at <= elected + SECOND / 10 && !ends
        };
        let cause = events.iter().rfind(is_cause).unwrap();
        let is_planned = |event: &TruthEvent| {
            ["moved the lead", "stopped"].contains(&&event.kind[..])
                && (event.at - elected).abs() < 2 * SECOND
        };
        if !events.iter().any(is_planned) {
            all.push((cause.at, *elected));
        }
    }
    let full = events.iter().filter(|event| event.kind == "full");
    all.extend(full.map(|full| (full.at - SECOND, Timestamp::MAX / 2)));
    all
}

/// What the answer says about writes that is not so. `real`: see [`outages`].
pub fn false_outage_claims(incident: &Incident, real: &[(Timestamp, Timestamp)]) -> Vec<String> {
    // Old versions log whole seconds.
    const TOLERANCE_US: i64 = SECOND;
    let (outages, summary) = (incident.outages(), sentences::summarize(incident).writes);
    let within = |(from, to): (Timestamp, Timestamp), (first, last): (Timestamp, Timestamp)| {
        first - TOLERANCE_US <= from && to <= last + TOLERANCE_US
    };
    let mut errors: Vec<&str> = Vec::new();
    if !outages
        .certain
        .iter()
        .all(|outage| real.iter().any(|real| within(*outage, *real)))
    {
        errors.push("somebody could write");
    }
    // A follower notices within two seconds.
    let seen = real
        .iter()
        .map(|(from, to)| (*from, incident.span.1.min(*to)));
    let mut seen =
        seen.filter(|(from, _)| (incident.span.0..incident.span.1 - 3 * SECOND).contains(from));
    let led = incident.reigns.first().map_or(0, |first| first.from);
    if summary.contains("No write outage was detected")
        && seen.clone().any(|(_, to)| to > led + TOLERANCE_US)
    {
        errors.push("for a while nobody could write");
    }
    let is_longer = |real: (Timestamp, Timestamp)| {
        let mut near = outages
            .possible
            .iter()
            .filter(|(from, to)| *from <= real.1 && real.0 <= *to)
            .peekable();
        near.peek().is_some() && !near.any(|outage| within(real, *outage))
    };
    if outages.max_downtime_us().is_some() && seen.any(is_longer) {
        errors.push("it took longer");
    }
    errors
        .iter()
        .map(|errors| format!("{errors}: {summary}"))
        .collect()
}
