//! The machine-readable JSON report of an incident, with member names instead of indices, and RFC 3339 times.

use super::finding::{Finding, FindingKind, LeaderChange, LineRef};
use super::sentences;
use super::stamp::{Timestamp, rfc_3339};
use super::{Incident, MemberState};
use serde_json::{Value, json};

pub fn json_report(incident: &Incident) -> Value {
    let name = |member| member_name(incident, member);
    let text = sentences::describe_findings(incident);
    let findings = incident.findings.iter().zip(text).map(|(finding, text)| {
        let mut value = finding_json(incident, finding);
        value["sentence"] = text.full_text().into();
        if !text.advice.is_empty() {
            value["look_next"] = text.advice.into();
        }
        value
    });
    let leaders = incident.leaderships.iter().map(|leadership| {
        json!({ "term": leadership.term, "leader": name(leadership.leader), "from": rfc_3339(leadership.from), "elected": leadership.is_election_logged })
    });
    let files = incident.files.iter();
    let files = files.map(|(name, used)| json!({ "name": name, "of_etcd": used }));
    let lanes = incident
        .state_timelines
        .iter()
        .enumerate()
        .map(|(member, lane)| {
            let states = lane.iter().map(|state| {
                json!({
                    "from": rfc_3339(state.from),
                    "term": state.term,
                    "stands": state_name(state.state),
                    "concluded": state.is_inferred,
                })
            });
            json!({ "member": name(member), "stretches": states.collect::<Vec<_>>() })
        });
    let (outages, summary) = (incident.outages(), sentences::summarize(incident));
    let times = |spans: &[(Timestamp, Timestamp)]| -> Vec<Value> {
        let to_json = |(from, to): &(Timestamp, Timestamp)| json!({ "from": rfc_3339(*from), "to": rfc_3339(*to) });
        spans.iter().map(to_json).collect()
    };
    let unknown = incident.unrecognized_groups();
    let unknown = unknown.into_iter().map(|(line, times)| {
        let mut value = line_json(incident, line);
        value["times"] = times.into();
        value
    });
    let observations = &incident.observations;
    let texts = sentences::describe_warnings(incident).entries;
    let groups = observations.warnings.iter().zip(texts);
    let warnings = groups.map(|(group, text)| {
        let mut value = line_json(incident, text.line);
        value["message"] = text.message.into();
        value["level"] = Some(group.level.name()).filter(|it| !it.is_empty()).into();
        value["times"] = group.count.into();
        value["from"] = group.times.map(|(from, _)| rfc_3339(from)).into();
        value["to"] = group.times.map(|(_, to)| rfc_3339(to)).into();
        value["members"] = group.members.iter().copied().map(name).collect();
        value["harmless"] = group.is_harmless.into();
        value["hint"] = Some(text.hint).filter(|hint| !hint.is_empty()).into();
        value
    });
    json!({
        "warnings": warnings.collect::<Vec<_>>(),
        "omitted_warnings": observations.omitted_line_count,
        "unread_lines": observations.unparsed_lines.map_or(0, |(_, count)| count),
        "no_problems": !summary.no_problems.is_empty(),
        "seen": summary.coverage,
        "writes": {
            "sentence": summary.availability,
            "none_at_least_ms": outages.min_downtime_us() / 1_000,
            "none_at_most_ms": outages.max_downtime_us().filter(|_| !outages.possible.is_empty()).map(|us| us / 1_000),
            "certain": times(&outages.certain),
            "possible": times(&outages.possible),
        },
        "unknown": unknown.collect::<Vec<_>>(),
        "from": rfc_3339(incident.span.0),
        "to": rfc_3339(incident.span.1),
        "members": incident.members,
        "voters": Some(incident.max_voters).filter(|known| *known > 0).unwrap_or(incident.members.len()),
        "election_timeout_ms": incident.election_timeout.0 / 1_000,
        "findings": findings.collect::<Vec<_>>(),
        "leaders": leaders.collect::<Vec<_>>(),
        "standings": lanes.collect::<Vec<_>>(),
        "remarks": sentences::log_caveats(incident),
        "files": files.collect::<Vec<_>>(),
    })
}

fn line_json(incident: &Incident, line: LineRef) -> Value {
    json!({ "file": incident.file_name_of(line), "line": line.number, "text": incident.quoted_line(line) })
}

fn member_name(incident: &Incident, member: usize) -> Option<&str> {
    Some(&incident.members.get(member)?.name)
}

fn state_name(state: MemberState) -> &'static str {
    match state {
        MemberState::Unknown => "unknown",
        MemberState::Follower => "follower",
        MemberState::Candidate => "candidate",
        MemberState::Leader => "leader",
        MemberState::Paused => "paused",
        MemberState::Down => "down",
    }
}

/// Returns the start time to report: the earliest possible one for a partition, and otherwise the latest possible one.
fn finding_start_time(finding: &Finding) -> Timestamp {
    match finding.kind {
        // A partition may already have existed when the logs begin.
        FindingKind::Partitioned { .. } => finding.from,
        _ => finding.from_latest,
    }
}

fn finding_json(incident: &Incident, finding: &Finding) -> Value {
    let name = |member| member_name(incident, member);
    let names = |members: &[usize]| members.iter().copied().map(name).collect::<Vec<_>>();
    let lines = finding.lines.iter().map(|line| line_json(incident, *line));
    let mut value = json!({
        "what": finding.kind.name(),
        "members": names(&finding.members),
        "at": rfc_3339(finding_start_time(finding)),
        "until": finding.until.map(rfc_3339),
        "concluded": !finding.kind.is_logged(),
        "lines": lines.collect::<Vec<_>>(),
    });
    if finding.from_latest != finding.from {
        value["at_earliest"] = rfc_3339(finding.from).into();
        value["at_latest"] = rfc_3339(finding.from_latest).into();
    }
    if let Some(earliest) = finding.until_earliest {
        value["until_earliest"] = rfc_3339(earliest).into();
    }
    if let Some(change) = finding.leader_change {
        value["lead"] = json!({
            "before": name(change.old_leader),
            "next": change.new_leader.map(name),
            "without_leader_ms": (change.leaderless_us != LeaderChange::UNKNOWN_GAP).then_some(change.leaderless_us / 1_000),
            "in_order": change.graceful,
        });
    }
    if let Some(caught_up) = finding
        .snapshot_catch_up
        .filter(|caught_up| caught_up.entries > 0)
    {
        value["missed_entries"] = caught_up.entries.into();
    }
    match &finding.kind {
        FindingKind::Partitioned { others, .. } => value["from"] = json!(names(others)),
        FindingKind::Unreachable { by, .. } => value["by"] = json!(names(by)),
        FindingKind::ClusterStarted if finding.is_forced_new_cluster() => {
            value["force_new_cluster"] = true.into()
        }
        FindingKind::LeadershipTransfer { to } => value["to"] = name(*to).into(),
        FindingKind::SlowDisk { longest_us, .. }
        | FindingKind::CpuStarved { longest_us }
        | FindingKind::SlowRequests { longest_us, .. } => {
            value["longest_ms"] = (longest_us / 1_000).into();
        }
        FindingKind::ClockSkew { by } => value["ahead_ms"] = (by / 1_000).into(),
        FindingKind::TlsRejected { address, error } => {
            value["address"] = address.clone().into();
            value["error"] = error.clone().into();
        }
        FindingKind::Failed { message, count } => {
            value["words"] = message.clone().into();
            value["times"] = (*count).into();
        }
        FindingKind::Stopped { signal } if !signal.is_empty() => value["signal"] = json!(signal),
        _ => {}
    }
    value
}
