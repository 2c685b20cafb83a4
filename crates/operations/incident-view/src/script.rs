//! Turns an incident into a script: the same things happen to a simulated cluster of the same size, at the same
//! intervals. What the logs do not say is left to the simulation, so its members may behave differently, and people can
//! try what else could have happened.

use super::{DrawnIncident, member};
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Workload};
use quorum_incident::stamp::{SECOND, Timestamp};
use quorum_incident::{Finding, FindingKind, Incident, sentences::format_duration};
use quorum_script::{Runner, Script};
use quorum_timeline::{MarkerKind, Position, Session};
use quorum_view::wording::names;
use quorum_words::tr;

/// The most members that a script can have.
const MOST_MEMBERS: usize = 25;
/// Only findings that are closer than this to the worst one become part of the script, in microseconds.
const REACH: i64 = 90 * SECOND;
/// The time before the first event, in microseconds.
const BEFORE: i64 = 2 * SECOND;
/// The time after the last event, in microseconds.
const AFTER: i64 = 5 * SECOND;
/// Longer faults are shortened to this, in microseconds: by then everybody has seen their effects.
const LONGEST: i64 = 60 * SECOND;

/// The worst finding that a simulated cluster can repeat, and those around it, in order of time.
fn repeated(incident: &Incident) -> Vec<&Finding> {
    let mut all: Vec<&Finding> = incident.findings.iter().collect();
    all.retain(|finding| deed(finding, incident.members.len()).is_some());
    let worst = all.first().map_or(0, |worst| worst.from);
    all.retain(|finding| (finding.from - worst).abs() < REACH);
    all.shared_sort_by_key(|finding| finding.from);
    all
}

/// Whether a member with a higher term threw the leader out, which it can only without pre-vote.
fn is_pushed_out(finding: &Finding) -> bool {
    finding.what == FindingKind::LeaderLost && finding.members.len() > 1
}

/// The script for the worst finding, and those around it, that a simulated cluster can repeat. `None` if there is none,
/// or if the cluster is too large.
pub fn script(drawn: &DrawnIncident) -> Option<String> {
    let incident = &drawn.incident;
    let near = repeated(incident);
    let first = near.first()?.from;
    // Who was added later has the next number.
    let added = near
        .iter()
        .filter(|finding| finding.what == FindingKind::Added);
    let members = incident.members.len().max(incident.voters) - added.count();
    if members > MOST_MEMBERS {
        return None;
    }
    let (heartbeat, election) = (incident.heartbeat / 1_000, incident.election.0 / 1_000);
    let pre_vote = match incident.findings.iter().any(is_pushed_out) {
        true => " pre-vote off",
        false => "",
    };
    let mut lines = vec![
        format!(
            "start {members} members seed 7 with heartbeat {heartbeat}ms election {election}ms..{}ms client-timeout 5s request-timeout 7s{pre_vote}",
            2 * election
        ),
        "wait until leader within 60s".to_owned(),
    ];
    if let Some(leader) = incident.leader_at(first) {
        let name = simulated(leader);
        // In the simulation it is random who is elected first.
        lines.push(format!("move-leader {name}"));
        lines.push(format!("wait until leader is {name} within 60s"));
    }
    // How far the script has come, in milliseconds.
    let mut now = 0;
    for finding in &near {
        let at = (finding.from - first + BEFORE) / 1_000;
        // Whoever won the last election here, the fault has to meet the leader that it met.
        let mut before = incident.reigns.iter().rev();
        let led = before.find(|reign| reign.from < finding.from - SECOND);
        if let Some(reign) = led.filter(|reign| reign.from > first && at - now > 1_000) {
            lines.push(format!("wait {}ms", at - now - 500));
            lines.push(format!("move-leader {}", simulated(reign.leader)));
            lines.push("wait 400ms".to_owned());
            now = at - 100;
        }
        let deeds = deed(finding, incident.members.len()).unwrap_or_default();
        // A member is started some time after it was added.
        let times = (at - now..).step_by(1_000);
        let deeds = deeds.lines().zip(times);
        lines.extend(deeds.map(|(deed, after)| format!("after {after}ms {deed}")));
    }
    let ends = near
        .iter()
        .map(|one| one.until.unwrap_or(incident.span.1).min(one.from + LONGEST));
    let end = ends.max()?;
    let lasts = (end - first + BEFORE + AFTER).min(REACH * 2 + LONGEST) / 1_000;
    lines.push(format!("wait {}ms", lasts - now));
    Some(lines.join("\n") + "\n")
}

/// The name of the simulated member for a member of the incident.
fn simulated(place: usize) -> String {
    names::default_member_name(member(place))
}

/// The statement that does the same to a simulated cluster, if there is one.
fn deed(finding: &Finding, members: usize) -> Option<String> {
    let all = |places: &[usize]| -> String {
        let names: Vec<String> = places.iter().copied().map(simulated).collect();
        names.join(" ")
    };
    let who = all(&finding.members);
    let lasted = |until: Timestamp| (until - finding.from).clamp(1_000, LONGEST) / 1_000;
    let lasts = finding
        .until
        .map_or_else(String::new, |until| format!(" for {}ms", lasted(until)));
    Some(match &finding.what {
        FindingKind::Killed
        | FindingKind::Gone(_)
        | FindingKind::Failed { .. }
        | FindingKind::Stopped { .. } => {
            format!("crash {who}{lasts}")
        }
        FindingKind::Paused => format!("pause {who}{lasts}"),
        FindingKind::CutOff { others, .. } => format!("cut {who} <-> {}{lasts}", all(others)),
        FindingKind::SlowDisk { longest, .. } => {
            format!("disk sync {}ms {who}{lasts}", longest / 1_000)
        }
        // A follower's disk: a request waits for about two writes there.
        FindingKind::SlowRequests { longest, .. } if *longest > SECOND => {
            format!("disk sync {}ms {who}{lasts}", longest / 2_000)
        }
        FindingKind::Removed => format!("remove {who} via leader"),
        FindingKind::Added if finding.members == [members - 1] => {
            format!("add {who} via leader\njoin {who}")
        }
        FindingKind::Starved { longest } if *longest > 0 => {
            format!("pause {who} for {}ms", longest / 1_000)
        }
        FindingKind::Moved { to } => format!("move-leader {}", simulated(*to)),
        _ => return None,
    })
}

/// Plays a script to its end, and goes back to the beginning. `None` if the script is invalid, which the tests would
/// notice.
pub fn simulate(script: &str) -> Option<Session> {
    let mut session = played(script, None)?;
    session.seek_position(Position::START);
    Some(session)
}

/// Has a simulated cluster go through the same, with a client that writes this often a second, and goes to where the
/// incident begins. Also says how that differs from the real one. `None` if nothing of it can be simulated.
pub fn replay(drawn: &DrawnIncident, per_second: u64) -> Option<(Session, String)> {
    let mut session = played(&script(drawn)?, Some(per_second))?;
    let actions = session.recording().actions;
    let mut plans = actions
        .iter()
        .filter(|done| matches!(done.action, Action::At { .. }));
    let begins = plans.next().map_or(Position::START, |plan| Position {
        step: plan.step,
        time: plan.time,
    });
    let differs = differences(&drawn.incident, &session, begins, per_second);
    session.seek_position(begins);
    Some((session, differs))
}

/// Says how a run that was played to its end differs from the incident. `begins`: where the incident begins in it.
fn differences(
    incident: &Incident,
    session: &Session,
    begins: Position,
    per_second: u64,
) -> String {
    let near = repeated(incident);
    // These come of the rest.
    let is_own = |finding: &&Finding| {
        let follows = finding.what == FindingKind::NoMajority || is_pushed_out(finding);
        finding.what != FindingKind::Began && !follows
    };
    let all = incident.findings.iter().filter(is_own).count();
    let mut said = vec![match all - near.len() {
        0 => tr!("incident.played", n = per_second),
        left => tr!(
            "incident.played-without",
            n = per_second,
            left = left,
            all = all
        ),
    }];
    let is_long = |one: &&Finding| one.until.unwrap_or(incident.span.1) - one.from > LONGEST;
    if near.iter().any(is_long) {
        said.push(tr!(
            "incident.played-shorter",
            most = format_duration(LONGEST)
        ));
    }
    let outages = session.summary().outages().iter();
    let outages = outages.filter(|outage| outage.from.time > begins.time);
    let here: u64 = outages
        .map(|outage| outage.duration_us(session.now()))
        .sum();
    let (here, there) = (here as i64, incident.outages().min_downtime_us());
    if here.max(there) > SECOND / 10 {
        said.push(match there {
            0 => tr!("incident.played-only-here", here = format_duration(here)),
            _ => tr!(
                "incident.played-writes",
                here = format_duration(here),
                there = format_duration(there)
            ),
        });
    }
    let first = near.first().map_or(0, |first| first.from);
    let real = incident.reigns.iter().filter(|reign| reign.from > first);
    let marks = session.summary().markers().iter();
    let elected = marks
        .filter(|mark| mark.at.time > begins.time)
        .filter_map(|mark| match mark.what {
            MarkerKind::Elected(leader, _) => Some(leader),
            _ => None,
        });
    if !elected.eq(real.map(|reign| member(reign.leader))) {
        said.push(tr!("incident.played-elections").to_owned());
    }
    said.join(" ")
}

/// Plays a script to its end. `per_second`: how often a client writes, from the first plan on.
fn played(script: &str, per_second: Option<u64>) -> Option<Session> {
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
