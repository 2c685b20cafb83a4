//! The findings as JSON, for programs: with names instead of indices, and times as in RFC 3339.

use super::finding::{Change, Finding, Line, What};
use super::sentences;
use super::stamp::{Timestamp, rfc_3339};
use super::{Incident, Standing};
use serde_json::{Value, json};

pub fn report(incident: &Incident) -> Value {
    let name = |member| name(incident, member);
    let told = sentences::findings(incident);
    let findings = incident.findings.iter().zip(told).map(|(finding, told)| {
        let mut value = finding_of(incident, finding);
        value["sentence"] = told.whole().into();
        if !told.next.is_empty() {
            value["look_next"] = told.next.into();
        }
        value
    });
    let leaders = incident.reigns.iter().map(|reign| {
        json!({ "term": reign.term, "leader": name(reign.leader), "from": rfc_3339(reign.from), "elected": reign.elected })
    });
    let files = incident
        .files
        .iter()
        .map(|(name, used)| json!({ "name": name, "of_etcd": used }));
    let lanes = incident.lanes.iter().enumerate().map(|(member, lane)| {
        let stretches = lane.iter().map(|stretch| {
            json!({
                "from": rfc_3339(stretch.from),
                "term": stretch.term,
                "stands": standing(stretch.standing),
                "concluded": stretch.is_concluded,
            })
        });
        json!({ "member": name(member), "stretches": stretches.collect::<Vec<_>>() })
    });
    let (outages, answer) = (incident.outages(), sentences::answer(incident));
    let times = |all: &[(Timestamp, Timestamp)]| -> Vec<Value> {
        let one = |(from, to): &(Timestamp, Timestamp)| json!({ "from": rfc_3339(*from), "to": rfc_3339(*to) });
        all.iter().map(one).collect()
    };
    let unknown = incident.unknown().into_iter().map(|(line, times)| {
        let mut value = line_of(incident, line);
        value["times"] = times.into();
        value
    });
    json!({
        "seen": answer.seen,
        "writes": {
            "sentence": answer.writes,
            "none_at_least_ms": outages.least() / 1_000,
            "none_at_most_ms": outages.most().filter(|_| !outages.possible.is_empty()).map(|us| us / 1_000),
            "certain": times(&outages.certain),
            "possible": times(&outages.possible),
        },
        "unknown": unknown.collect::<Vec<_>>(),
        "from": rfc_3339(incident.span.0),
        "to": rfc_3339(incident.span.1),
        "members": incident.members,
        "voters": Some(incident.voters).filter(|known| *known > 0).unwrap_or(incident.members.len()),
        "election_timeout_ms": incident.election.0 / 1_000,
        "findings": findings.collect::<Vec<_>>(),
        "leaders": leaders.collect::<Vec<_>>(),
        "standings": lanes.collect::<Vec<_>>(),
        "remarks": sentences::remarks(incident),
        "files": files.collect::<Vec<_>>(),
    })
}

fn line_of(incident: &Incident, line: Line) -> Value {
    json!({ "file": incident.file(line), "line": line.number, "text": incident.quote(line) })
}

fn name(incident: &Incident, member: usize) -> Option<&str> {
    Some(&incident.members.get(member)?.name)
}

fn standing(standing: Standing) -> &'static str {
    match standing {
        Standing::Unknown => "unknown",
        Standing::Follower => "follower",
        Standing::Candidate => "candidate",
        Standing::Leader => "leader",
        Standing::Paused => "paused",
        Standing::Down => "down",
    }
}

/// From when on it is certain.
fn certain(finding: &Finding) -> Timestamp {
    match finding.what {
        // It was there already when the lines begin.
        What::CutOff { .. } => finding.from,
        _ => finding.from_latest,
    }
}

fn finding_of(incident: &Incident, finding: &Finding) -> Value {
    let name = |member| name(incident, member);
    let names = |members: &[usize]| {
        members
            .iter()
            .map(|member| name(*member))
            .collect::<Vec<_>>()
    };
    let lines = finding.lines.iter().map(|line| line_of(incident, *line));
    let mut value = json!({
        "what": finding.what.name(),
        "members": names(&finding.members),
        "at": rfc_3339(certain(finding)),
        "until": finding.until.map(rfc_3339),
        "concluded": !finding.what.is_logged(),
        "lines": lines.collect::<Vec<_>>(),
    });
    if finding.from_latest != finding.from {
        value["at_earliest"] = rfc_3339(finding.from).into();
        // Older programs look here.
        value["at_latest"] = rfc_3339(finding.from_latest).into();
    }
    if let Some(earliest) = finding.until_earliest {
        value["until_earliest"] = rfc_3339(earliest).into();
    }
    if let Some(change) = finding.change {
        value["lead"] = json!({
            "before": name(change.before),
            "next": change.next.map(name),
            "without_leader_ms": (change.without != Change::UNKNOWN).then_some(change.without / 1_000),
            "in_order": change.in_order,
        });
    }
    if let Some(caught_up) = finding.caught_up {
        value["missed_entries"] = caught_up.entries.into();
    }
    match &finding.what {
        What::CutOff { others, .. } => value["from"] = json!(names(others)),
        What::Unreachable { by, .. } => value["by"] = json!(names(by)),
        What::Moved { to } => value["to"] = name(*to).into(),
        What::SlowDisk { longest, .. }
        | What::Starved { longest }
        | What::SlowRequests { longest, .. } => {
            value["longest_ms"] = (longest / 1_000).into();
        }
        What::ClockWrong { by } => value["ahead_ms"] = (by / 1_000).into(),
        What::Certificate { address, why } => {
            value["address"] = address.clone().into();
            value["error"] = why.clone().into();
        }
        What::Failed { words, times } => {
            value["words"] = words.clone().into();
            value["times"] = (*times).into();
        }
        What::Stopped { signal } if !signal.is_empty() => value["signal"] = signal.clone().into(),
        _ => {}
    }
    value
}
