//! Turns an incident into a script: the same things happen to a simulated cluster of the same size, at the same
//! intervals. What the logs do not say is left to the simulation, so its members may behave differently, and people can
//! try what else could have happened.

use super::{DrawnIncident, member_id};
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Workload};
use quorum_incident::stamp::{SECOND, Timestamp};
use quorum_incident::{Finding, FindingKind, Incident, sentences::format_duration};
use quorum_script::{Runner, Script};
use quorum_timeline::{MarkerKind, Position, Session};
use quorum_view::wording::names;
use quorum_words::tr;

/// The most members that a script can have.
const MAX_MEMBERS: usize = 25;
/// Only findings that are closer than this to the worst one become part of the script, in microseconds.
const MAX_FINDING_DISTANCE_US: i64 = 90 * SECOND;
/// The time before the first event, in microseconds.
const LEAD_IN_US: i64 = 2 * SECOND;
/// The time after the last event, in microseconds.
const LEAD_OUT_US: i64 = 5 * SECOND;
/// Longer faults are shortened to this, in microseconds: by then everybody has seen their effects.
const MAX_FAULT_US: i64 = 60 * SECOND;

/// The worst finding that a simulated cluster can repeat, and those around it, in order of time.
fn reproducible_findings(incident: &Incident) -> Vec<&Finding> {
    let mut all: Vec<&Finding> = incident.findings.iter().collect();
    all.retain(|finding| fault_statement(finding, incident.members.len()).is_some());
    let worst = all.first().map_or(0, |worst| worst.from);
    all.retain(|finding| (finding.from - worst).abs() < MAX_FINDING_DISTANCE_US);
    all.shared_sort_by_key(|finding| finding.from);
    all
}

/// Whether a member with a higher term threw the leader out, which it can only without pre-vote.
fn is_deposed_by_higher_term(finding: &Finding) -> bool {
    finding.what == FindingKind::LeaderLost && finding.members.len() > 1
}

/// The script for the worst finding, and those around it, that a simulated cluster can repeat. `None` if there is none,
/// or if the cluster is too large.
pub fn script(drawn: &DrawnIncident) -> Option<String> {
    let incident = &drawn.incident;
    let findings = reproducible_findings(incident);
    let first = findings.first()?.from;
    // Who was added later has the next number.
    let added = findings
        .iter()
        .filter(|finding| finding.what == FindingKind::Added);
    let members = incident.members.len().max(incident.voters) - added.count();
    if members > MAX_MEMBERS {
        return None;
    }
    let (heartbeat, election) = (incident.heartbeat / 1_000, incident.election.0 / 1_000);
    let pre_vote = if incident.findings.iter().any(is_deposed_by_higher_term) {
        " pre-vote off"
    } else {
        ""
    };
    let mut lines = vec![
        format!(
            "start {members} members seed 7 with heartbeat {heartbeat}ms election {election}ms..{}ms client-timeout 5s request-timeout 7s{pre_vote}",
            2 * election
        ),
        "wait until leader within 60s".to_owned(),
    ];
    if let Some(leader) = incident.leader_at(first) {
        let name = simulated_name(leader);
        // In the simulation it is random who is elected first.
        lines.push(format!("move-leader {name}"));
        lines.push(format!("wait until leader is {name} within 60s"));
    }
    // How far the script has come, in milliseconds.
    let mut now = 0;
    for finding in &findings {
        let at = (finding.from - first + LEAD_IN_US) / 1_000;
        // Whoever won the last election here, the fault has to meet the leader that it met.
        let mut before = incident.reigns.iter().rev();
        let led = before.find(|reign| reign.from < finding.from - SECOND);
        if let Some(reign) = led.filter(|reign| reign.from > first && at - now > 1_000) {
            lines.push(format!("wait {}ms", at - now - 500));
            lines.push(format!("move-leader {}", simulated_name(reign.leader)));
            lines.push("wait 400ms".to_owned());
            now = at - 100;
        }
        let statements = fault_statement(finding, incident.members.len()).unwrap_or_default();
        // A member is started some time after it was added.
        let times = (at - now..).step_by(1_000);
        let statements = statements.lines().zip(times);
        lines.extend(statements.map(|(line, after)| format!("after {after}ms {line}")));
    }
    let ends = findings.iter().map(|finding| {
        finding
            .until
            .unwrap_or(incident.span.1)
            .min(finding.from + MAX_FAULT_US)
    });
    let end = ends.max()?;
    let total_ms = (end - first + LEAD_IN_US + LEAD_OUT_US)
        .min(MAX_FINDING_DISTANCE_US * 2 + MAX_FAULT_US)
        / 1_000;
    lines.push(format!("wait {}ms", total_ms - now));
    Some(lines.join("\n") + "\n")
}

/// The name of the simulated member for a member of the incident.
fn simulated_name(index: usize) -> String {
    names::default_member_name(member_id(index))
}

/// The statement that does the same to a simulated cluster, if there is one.
fn fault_statement(finding: &Finding, members: usize) -> Option<String> {
    let name_list = |indices: &[usize]| -> String {
        let names: Vec<String> = indices.iter().copied().map(simulated_name).collect();
        names.join(" ")
    };
    let targets = name_list(&finding.members);
    let duration_ms = |until: Timestamp| (until - finding.from).clamp(1_000, MAX_FAULT_US) / 1_000;
    let suffix = finding.until.map_or_else(String::new, |until| {
        format!(" for {}ms", duration_ms(until))
    });
    Some(match &finding.what {
        FindingKind::Killed
        | FindingKind::Gone(_)
        | FindingKind::Failed { .. }
        | FindingKind::Stopped { .. } => {
            format!("crash {targets}{suffix}")
        }
        FindingKind::Paused => format!("pause {targets}{suffix}"),
        FindingKind::CutOff { others, .. } => {
            format!("cut {targets} <-> {}{suffix}", name_list(others))
        }
        FindingKind::SlowDisk { longest, .. } => {
            format!("disk sync {}ms {targets}{suffix}", longest / 1_000)
        }
        // A follower's disk: a request waits for about two writes there.
        FindingKind::SlowRequests { longest, .. } if *longest > SECOND => {
            format!("disk sync {}ms {targets}{suffix}", longest / 2_000)
        }
        FindingKind::Removed => format!("remove {targets} via leader"),
        FindingKind::Added if finding.members == [members - 1] => {
            format!("add {targets} via leader\njoin {targets}")
        }
        FindingKind::Starved { longest } if *longest > 0 => {
            format!("pause {targets} for {}ms", longest / 1_000)
        }
        FindingKind::Moved { to } => format!("move-leader {}", simulated_name(*to)),
        _ => return None,
    })
}

/// Plays a script to its end, and goes back to the beginning. `None` if the script is invalid, which the tests would
/// notice.
pub fn simulate(script: &str) -> Option<Session> {
    let mut session = run_script(script, None)?;
    session.seek_position(Position::START);
    Some(session)
}

/// Has a simulated cluster go through the same, with a client that writes this often a second, and goes to where the
/// incident begins. Also says how that differs from the real one. `None` if nothing of it can be simulated.
pub fn replay(drawn: &DrawnIncident, per_second: u64) -> Option<(Session, String)> {
    let mut session = run_script(&script(drawn)?, Some(per_second))?;
    let actions = session.recording().actions;
    let mut plans = actions
        .iter()
        .filter(|done| matches!(done.action, Action::At { .. }));
    let start = plans.next().map_or(Position::START, |plan| Position {
        step: plan.step,
        time: plan.time,
    });
    let differences = describe_differences(&drawn.incident, &session, start, per_second);
    session.seek_position(start);
    Some((session, differences))
}

/// Says how a run that was played to its end differs from the incident. `start`: where the incident begins in it.
fn describe_differences(
    incident: &Incident,
    session: &Session,
    start: Position,
    per_second: u64,
) -> String {
    let findings = reproducible_findings(incident);
    // These come of the rest.
    let is_root_cause = |finding: &&Finding| {
        let follows = finding.what == FindingKind::NoMajority || is_deposed_by_higher_term(finding);
        finding.what != FindingKind::Began && !follows
    };
    let all = incident.findings.iter().filter(is_root_cause).count();
    let mut notes = vec![match all - findings.len() {
        0 => tr!("incident.played", n = per_second),
        left => tr!(
            "incident.played-without",
            n = per_second,
            left = left,
            all = all
        ),
    }];
    let is_long =
        |finding: &&Finding| finding.until.unwrap_or(incident.span.1) - finding.from > MAX_FAULT_US;
    if findings.iter().any(is_long) {
        notes.push(tr!(
            "incident.played-shorter",
            most = format_duration(MAX_FAULT_US)
        ));
    }
    let outages = session.summary().outages().iter();
    let outages = outages.filter(|outage| outage.from.time > start.time);
    let simulated: u64 = outages
        .map(|outage| outage.duration_us(session.now()))
        .sum();
    let (simulated, logged) = (simulated as i64, incident.outages().min_downtime_us());
    if simulated.max(logged) > SECOND / 10 {
        notes.push(match logged {
            0 => tr!(
                "incident.played-only-here",
                here = format_duration(simulated)
            ),
            _ => tr!(
                "incident.played-writes",
                here = format_duration(simulated),
                there = format_duration(logged)
            ),
        });
    }
    let first = findings.first().map_or(0, |first| first.from);
    let real = incident.reigns.iter().filter(|reign| reign.from > first);
    let markers = session.summary().markers().iter();
    let elected = markers
        .filter(|marker| marker.at.time > start.time)
        .filter_map(|marker| match marker.what {
            MarkerKind::Elected(leader, _) => Some(leader),
            _ => None,
        });
    if !elected.eq(real.map(|reign| member_id(reign.leader))) {
        notes.push(tr!("incident.played-elections").to_owned());
    }
    notes.join(" ")
}

/// Plays a script to its end. `per_second`: how often a client writes, from the first plan on.
fn run_script(script: &str, per_second: Option<u64>) -> Option<Session> {
    let plans = script.find("after ").unwrap_or(script.len());
    let start = script.lines().next()?;
    let before = Script::parse(&script[..plans]).ok()?;
    let after = Script::parse(&format!("{start}\n{}", &script[plans..])).ok()?;
    let mut session = before.session(None).ok()?;
    // If the simulation takes another course, the part that was played is still worth a look.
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
