//! Test oracles that check an incident report against the raw log lines and injected faults, independently of `Reader`.

use super::TruthEvent;
use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{Incident, sentences};

/// Pairs of a report phrase that denies something and the log substrings that would contradict it. A finding can be
/// contradicted only by lines logged more than a second after it starts.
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

/// Substrings of warnings that healthy members log too, for example when they close a connection themselves.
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

/// Returns an error message for each statement in the incident report that one of the log `lines` contradicts.
pub(crate) fn contradicted_claims(incident: &Incident, lines: &[&str]) -> Vec<String> {
    let mut errors: Vec<String> = Vec::new();
    let mut deny = |claim: &str, refutes: &dyn Fn(&str) -> bool| {
        let line = lines.iter().find(|line| refutes(line));
        errors.extend(line.map(|line| format!("“{claim}” is contradicted by {line}")));
    };
    let has = |line: &str, all: &[&str]| all.iter().any(|part| line.contains(part));
    let answer = sentences::summarize(incident);
    if answer.no_problems.contains(CONTRADICTIONS[0].0) {
        // During startup, the members have no leader and can't reach each other yet.
        let began = incident
            .findings
            .iter()
            .find_map(|began| began.leader_change);
        let counts =
            began.map_or(Timestamp::MIN, |began| began.at + SECOND)..incident.span.1 - 3 * SECOND;
        deny(&answer.no_problems, &|line| {
            has(line, CONTRADICTIONS[0].1)
                && line_timestamp(line).is_none_or(|at| at >= counts.start)
        });
        deny(&answer.no_problems, &|line| {
            let is_warning =
                has(line, &["\"level\":\"warn\"", " W | "]) && !has(line, &HARMLESS_WARNINGS);
            is_warning && line_timestamp(line).is_none_or(|at| counts.contains(&at))
        });
    }
    let texts = sentences::describe_findings(incident);
    for (finding, text) in incident.findings.iter().zip(texts) {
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
        let is_reelected = finding
            .leader_change
            .is_some_and(|change| change.new_leader == Some(change.old_leader));
        if is_reelected && claim.contains("don't show how long the cluster had no leader") {
            let lost_leader = format!("{id} lost leader {id}");
            let lost = lines.iter().position(|line| line.contains(&lost_leader));
            let after = lost.map_or(&[][..], |lost| &lines[lost..]);
            deny(&claim, &|line| {
                line.contains(&format!("{id} became leader")) && after.contains(&line)
            });
        }
    }
    errors
}

/// Returns the actual write outages as (start, end): from each unplanned fault to the election that followed it, and
/// from the moment the storage quota was exceeded. `elections` holds the times at which leaders were elected.
pub(crate) fn true_outages(
    events: &[TruthEvent],
    elections: &[Timestamp],
) -> Vec<(Timestamp, Timestamp)> {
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

/// Returns an error message for each false claim about write availability. `real` is the result of [`true_outages`].
pub(crate) fn false_outage_claims(
    incident: &Incident,
    real: &[(Timestamp, Timestamp)],
) -> Vec<String> {
    // Old etcd versions log with one-second resolution.
    const TOLERANCE_US: i64 = SECOND;
    let (outages, summary) = (
        incident.outages(),
        sentences::summarize(incident).availability,
    );
    let within = |(from, to): (Timestamp, Timestamp), (first, last): (Timestamp, Timestamp)| {
        first - TOLERANCE_US <= from && to <= last + TOLERANCE_US
    };
    let mut errors: Vec<&str> = Vec::new();
    let is_real = |outage: &(Timestamp, Timestamp)| real.iter().any(|real| within(*outage, *real));
    if !outages.certain.iter().all(is_real) {
        errors.push("reported an outage while writes were available");
    }
    // A follower detects an outage within two seconds, so outages at the very end may go unnoticed.
    let (start, end) = incident.span;
    let seen = real.iter().map(|(from, to)| (*from, end.min(*to)));
    let mut seen = seen.filter(|(from, _)| (start..end - 3 * SECOND).contains(from));
    let led = incident.leaderships.first().map_or(0, |first| first.from);
    if summary.contains("No write outage was detected")
        && seen.clone().any(|(_, to)| to > led + TOLERANCE_US)
    {
        errors.push("missed a write outage");
    }
    let is_longer = |real: (Timestamp, Timestamp)| {
        let overlaps = |(from, to): &&(Timestamp, Timestamp)| *from <= real.1 && real.0 <= *to;
        let mut near = outages.possible.iter().filter(overlaps).peekable();
        near.peek().is_some() && !near.any(|outage| within(real, *outage))
    };
    if outages.max_downtime_us().is_some() && seen.any(is_longer) {
        errors.push("an outage exceeded the reported upper bound");
    }
    Vec::from_iter(errors.iter().map(|error| format!("{error}: {summary}")))
}
