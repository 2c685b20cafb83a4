//! Turns an incident into a script that injects the same faults, at the same intervals, into a simulated cluster of the
//! same size. The simulation fills in what the logs don't show, so its members may behave differently.

use super::{IncidentViewModel, member_id};
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Workload};
use quorum_incident::stamp::{SECOND, Timestamp};
use quorum_incident::{Finding, FindingKind, Incident, sentences::format_duration};
use quorum_script::{Runner, Script};
use quorum_timeline::{MarkerKind, Position, Session};
use quorum_view::wording::names;
use quorum_words::tr;

/// The largest cluster that a script supports.
const MAX_MEMBERS: usize = 25;
/// The time limit for including a finding (diagnosed problem) in the script: it must start less than this long before
/// or after the most severe finding.
const NEARBY_FINDINGS_US: i64 = 90 * SECOND;
/// The time that the script waits before the first fault.
const LEAD_IN_US: i64 = 2 * SECOND;
/// The time that the script runs on after the last fault has ended.
const LEAD_OUT_US: i64 = 5 * SECOND;
/// The maximum duration of a simulated fault. Longer faults are shortened, as the extra time would show nothing new.
const MAX_FAULT_US: i64 = 60 * SECOND;

/// Returns the findings (diagnosed problems) to simulate, in time order: the most severe one, and all that start within
/// `NEARBY_FINDINGS_US` of its start. Findings that can't be simulated are ignored.
fn reproducible_findings(incident: &Incident) -> Vec<&Finding> {
    let mut all: Vec<&Finding> = incident.findings.iter().collect();
    all.retain(|finding| fault_statement(finding, incident.members.len()).is_some());
    let worst = all.first().map_or(0, |worst| worst.from);
    all.retain(|finding| (finding.from - worst).abs() < NEARBY_FINDINGS_US);
    all.shared_sort_by_key(|finding| finding.from);
    all
}

/// Returns whether a member with a higher term deposed the leader, which can happen only without pre-vote.
fn is_deposed_by_higher_term(finding: &Finding) -> bool {
    finding.kind == FindingKind::LeaderLost && finding.members.len() > 1
}

/// Returns a simulation script that reproduces the incident's most severe fault and other faults from around the same
/// time. Ignores faults that can't be simulated. Returns `None` if no fault remains or the cluster is too large.
pub(crate) fn script(model: &IncidentViewModel) -> Option<String> {
    let incident = &model.incident;
    let findings = reproducible_findings(incident);
    let first = findings.first()?.from;
    // Members that are added during the incident are not part of the initial cluster.
    let is_added = |finding: &&&Finding| finding.kind == FindingKind::Added;
    let added = findings.iter().filter(is_added).count();
    let members = incident.members.len().max(incident.max_voters) - added;
    if members > MAX_MEMBERS {
        return None;
    }
    let (heartbeat, election) = (
        incident.heartbeat_us / 1_000,
        incident.election_timeout.0 / 1_000,
    );
    let was_deposed = incident.findings.iter().any(is_deposed_by_higher_term);
    let pre_vote = if was_deposed { " pre-vote off" } else { "" };
    let mut lines = vec![
        format!(
            "start {members} members seed 7 with heartbeat {heartbeat}ms election {election}ms..{}ms client-timeout 5s request-timeout 7s{pre_vote}",
            2 * election
        ),
        "wait until leader within 60s".to_owned(),
    ];
    if let Some(leader) = incident.leader_at(first) {
        let name = simulated_member_name(leader);
        // The simulation elects a random first leader.
        lines.push(format!("move-leader {name}"));
        lines.push(format!("wait until leader is {name} within 60s"));
    }
    // The time that the script has reached, in milliseconds.
    let mut now = 0;
    for finding in &findings {
        let at = (finding.from - first + LEAD_IN_US) / 1_000;
        // The simulation may have elected another leader, but the fault must hit the same one as in the logs.
        let mut leaderships = incident.leaderships.iter().rev();
        let last = leaderships.find(|leadership| leadership.from < finding.from - SECOND);
        if let Some(leadership) =
            last.filter(|leadership| leadership.from > first && at - now > 1_000)
        {
            lines.push(format!("wait {}ms", at - now - 500));
            lines.push(format!(
                "move-leader {}",
                simulated_member_name(leadership.leader)
            ));
            lines.push("wait 400ms".to_owned());
            now = at - 100;
        }
        let statements = fault_statement(finding, incident.members.len()).unwrap_or_default();
        // Space the statements one second apart: a new member starts some time after it was added.
        let times = (at - now..).step_by(1_000);
        let statements = statements.lines().zip(times);
        lines.extend(statements.map(|(line, after)| format!("after {after}ms {line}")));
    }
    let ends = findings.iter().map(|finding| {
        let until = finding.until.unwrap_or(incident.span.1);
        until.min(finding.from + MAX_FAULT_US)
    });
    let end = ends.max()?;
    let max_us = NEARBY_FINDINGS_US * 2 + MAX_FAULT_US;
    let total_ms = (end - first + LEAD_IN_US + LEAD_OUT_US).min(max_us) / 1_000;
    lines.push(format!("wait {}ms", total_ms - now));
    Some(lines.join("\n") + "\n")
}

/// Returns the name of the simulated member that stands for the incident's member at `index`.
fn simulated_member_name(index: usize) -> String {
    names::default_member_name(member_id(index))
}

/// Returns the script statements that inject the finding's fault, one per line, or `None` if it can't be simulated.
fn fault_statement(finding: &Finding, members: usize) -> Option<String> {
    let name_list = |indices: &[usize]| -> String {
        let names: Vec<String> = indices.iter().copied().map(simulated_member_name).collect();
        names.join(" ")
    };
    let targets = name_list(&finding.members);
    let duration_ms = |until: Timestamp| (until - finding.from).clamp(1_000, MAX_FAULT_US) / 1_000;
    let suffix = finding.until.map_or_else(String::new, |until| {
        format!(" for {}ms", duration_ms(until))
    });
    Some(match &finding.kind {
        FindingKind::Killed
        | FindingKind::Exited(_)
        | FindingKind::Failed { .. }
        | FindingKind::Stopped { .. } => format!("crash {targets}{suffix}"),
        FindingKind::Paused => format!("pause {targets}{suffix}"),
        FindingKind::Partitioned { others, .. } => {
            format!("cut {targets} <-> {}{suffix}", name_list(others))
        }
        FindingKind::SlowDisk { longest_us, .. } => {
            format!("disk sync {}ms {targets}{suffix}", longest_us / 1_000)
        }
        // Modelled as a slow disk on a follower, where a request waits for about two disk syncs.
        FindingKind::SlowRequests { longest_us, .. } if *longest_us > SECOND => {
            format!("disk sync {}ms {targets}{suffix}", longest_us / 2_000)
        }
        FindingKind::Removed => format!("remove {targets} via leader"),
        FindingKind::Added if finding.members == [members - 1] => {
            format!("add {targets} via leader\njoin {targets}")
        }
        FindingKind::CpuStarved { longest_us } if *longest_us > 0 => {
            format!("pause {targets} for {}ms", longest_us / 1_000)
        }
        FindingKind::LeadershipTransfer { to } => {
            format!("move-leader {}", simulated_member_name(*to))
        }
        _ => return None,
    })
}

/// Replays the incident in a simulated cluster while a client writes `per_second` times a second. Returns the session,
/// rewound to the incident's start, and a description of how the simulation differs from the real logs. Returns `None`
/// if the incident can't be simulated.
pub fn replay(model: &IncidentViewModel, per_second: u64) -> Option<(Session, String)> {
    let mut session = execute_script(&script(model)?, Some(per_second))?;
    let actions = session.recording().actions;
    let mut plans = actions.iter();
    let first_plan = plans.find(|recorded| matches!(recorded.action, Action::At { .. }));
    let start = first_plan.map_or(Position::START, |plan| Position {
        step: plan.step,
        time: plan.time,
    });
    let differences = describe_differences(&model.incident, &session, start, per_second);
    session.seek_position(start);
    Some((session, differences))
}

/// Describes how the replay in `session` differs from the real `incident`. The simulation before `start` is ignored.
fn describe_differences(
    incident: &Incident,
    session: &Session,
    start: Position,
    per_second: u64,
) -> String {
    let findings = reproducible_findings(incident);
    // Quorum loss and a deposed leader are consequences of other findings.
    let is_root_cause = |finding: &&Finding| {
        let follows = finding.kind == FindingKind::QuorumLost || is_deposed_by_higher_term(finding);
        finding.kind != FindingKind::ClusterStarted && !follows
    };
    let all = incident.findings.iter().filter(is_root_cause).count();
    let n = per_second;
    let mut notes = vec![match all - findings.len() {
        0 => tr!("incident.played", n = n),
        left => tr!("incident.played-without", n = n, left = left, all = all),
    }];
    let is_long =
        |finding: &&Finding| finding.until.unwrap_or(incident.span.1) - finding.from > MAX_FAULT_US;
    if findings.iter().any(is_long) {
        let max_duration = format_duration(MAX_FAULT_US);
        notes.push(tr!("incident.played-shorter", most = max_duration));
    }
    let outages = session.summary().outages().iter();
    let outages = outages.filter(|outage| outage.from.time > start.time);
    let durations = outages.map(|outage| outage.duration_us(session.now()));
    let simulated = durations.sum::<u64>() as i64;
    let logged = incident.outages().min_downtime_us();
    if simulated.max(logged) > SECOND / 10 {
        let (simulated_text, logged_text) = (format_duration(simulated), format_duration(logged));
        notes.push(match logged {
            0 => tr!("incident.played-only-here", here = simulated_text),
            _ => tr!(
                "incident.played-writes",
                here = simulated_text,
                there = logged_text
            ),
        });
    }
    let first = findings.first().map_or(0, |first| first.from);
    let real = incident
        .leaderships
        .iter()
        .filter(|leadership| leadership.from > first);
    let markers = session.summary().markers().iter();
    let elected = markers
        .filter(|marker| marker.at.time > start.time)
        .filter_map(|marker| match marker.what {
            MarkerKind::Elected(leader, _) => Some(leader),
            _ => None,
        });
    if !elected.eq(real.map(|leadership| member_id(leadership.leader))) {
        notes.push(tr!("incident.played-elections").to_owned());
    }
    notes.join(" ")
}

/// Runs a simulation script to its end. If `per_second` is set, a client sends that many writes per second, starting
/// when the script reaches its first `after` statement (which schedules a fault).
pub(crate) fn execute_script(script: &str, per_second: Option<u64>) -> Option<Session> {
    let plans = script.find("after ").unwrap_or(script.len());
    let start = script.lines().next()?;
    let before = Script::parse(&script[..plans]).ok()?;
    let after = Script::parse(&format!("{start}\n{}", &script[plans..])).ok()?;
    let mut session = before.session(None).ok()?;
    // Even if the simulation diverges and a statement fails, the part that ran is worth showing.
    let _ = Runner::new(before).run(&mut session);
    if let Some(per_second) = per_second {
        let load = Workload {
            per_second,
            reads: 0,
            swaps: 0,
            ..Workload::default()
        };
        let action = Action::SetLoad {
            client: ClientId(0),
            load: Some(load),
        };
        session.act(action).ok()?;
    }
    let _ = Runner::new(after).run(&mut session);
    Some(session)
}
