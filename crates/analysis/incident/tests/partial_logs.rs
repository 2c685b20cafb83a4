//! Tests incident analysis on partial logs: some members only, the current process only, the last lines, warnings only,
//! or an ongoing incident. Findings may be fewer and vaguer, but must be true and cover what the lines show.

use crate::support;
use crate::support::{TruthEvent, contradicted_claims, false_outage_claims, load_truth};
use quorum_incident::{Finding, FindingKind, Incident, sentences, stamp};
use stamp::{SECOND, Timestamp};

/// The time range of a fault injected into one member, or into the whole cluster if `member` is `None`.
struct Interval {
    member: Option<usize>,
    from: Timestamp,
    to: Option<Timestamp>,
}

/// The faults injected during a recorded incident. Members are indexed from 0, so `infra1` is 0.
#[derive(Default)]
struct GroundTruth {
    start: Timestamp,
    down: Vec<Interval>,
    paused: Vec<Interval>,
    slow_disk: Vec<Interval>,
    /// The network partitions, each with its cut links as (sender, receiver).
    partitions: Vec<(Interval, Vec<(usize, usize)>)>,
    leader_transfers: Vec<Timestamp>,
    quota_exceeded_at: Option<Timestamp>,
    added: Vec<usize>,
    removed: Vec<usize>,
}

/// The allowed error in a finding's time, since members log a fault only after a delay.
const TOLERANCE_US: i64 = 5 * SECOND / 2;

impl GroundTruth {
    fn new(events: &[TruthEvent]) -> GroundTruth {
        let mut truth = GroundTruth {
            start: events[0].at,
            ..GroundTruth::default()
        };
        for event in events {
            let begin = |member: Option<usize>| Interval {
                member,
                from: event.at,
                to: None,
            };
            let end = |spans: &mut Vec<Interval>| {
                let open =
                    |span: &&mut Interval| span.to.is_none() && span.member == Some(event.member());
                spans.iter_mut().find(open).unwrap().to = Some(event.at);
            };
            match &event.kind[..] {
                "killed" | "stopped" => truth.down.push(begin(Some(event.member()))),
                "restarted" => end(&mut truth.down),
                "paused" => truth.paused.push(begin(Some(event.member()))),
                "resumed" => end(&mut truth.paused),
                "slow disk" => truth.slow_disk.push(begin(Some(event.member()))),
                "disk as before" => end(&mut truth.slow_disk),
                "cut" => truth.partitions.push((begin(None), event.cut_links())),
                "mended" => truth.partitions.last_mut().unwrap().0.to = Some(event.at),
                "full" => truth.quota_exceeded_at = Some(event.at),
                "moved the lead" => truth.leader_transfers.push(event.at),
                "added" => truth.added.push(event.member()),
                "removed" => truth.removed.push(event.member()),
                _ => {}
            }
        }
        truth
    }

    fn affects(&self, spans: &[Interval], member: usize, from: Timestamp, to: Timestamp) -> bool {
        let overlaps = |span: &&Interval| span.overlaps(from, to, TOLERANCE_US);
        let mut spans = spans.iter().filter(overlaps);
        spans.any(|span| span.member == Some(member))
    }

    fn is_partitioned(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut cuts = self.partitions.iter();
        cuts.any(|(span, links)| {
            let has = |(a, b): &(usize, usize)| [*a, *b].contains(&member);
            span.overlaps(from, to, TOLERANCE_US) && links.iter().any(has)
        })
    }

    fn has_fault(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut lists = [&self.down, &self.paused, &self.slow_disk].into_iter();
        lists.any(|list| self.affects(list, member, from, to))
            || self.is_partitioned(member, from, to)
            || self.added.contains(&member)
            || self.removed.contains(&member)
    }

    /// Returns whether a majority of the members were running and fully connected to each other at time `at`.
    fn had_quorum(&self, members: usize, at: Timestamp) -> bool {
        let is_in = |list: &[Interval], member| {
            let mut list = list.iter().filter(|span| span.member == Some(member));
            list.any(|span| span.overlaps(at, at, 0))
        };
        let runs = |member: usize| !is_in(&self.down, member) && !is_in(&self.paused, member);
        let partitions = self.partitions.iter();
        let active = partitions.filter(|(span, _)| span.overlaps(at, at, 0));
        let lost: Vec<(usize, usize)> = active.flat_map(|(_, links)| links.clone()).collect();
        (0..1_u32 << members).any(|group| {
            let inside = (0..members).filter(|member| group & 1 << member != 0);
            let reaches = |(a, b)| a == b || !lost.contains(&(a, b));
            let all: Vec<usize> = inside.collect();
            let mut pairs = all.iter().flat_map(|a| all.iter().map(move |b| (*a, *b)));
            all.len() > members / 2 && all.iter().all(|member| runs(*member)) && pairs.all(reaches)
        })
    }
}

impl Interval {
    fn overlaps(&self, from: Timestamp, to: Timestamp, slack: i64) -> bool {
        self.from - slack <= to && from <= self.to.unwrap_or(Timestamp::MAX - slack) + slack
    }
}

/// Returns whether a finding agrees with the injected faults. `members` maps the incident's member indices to those of
/// `truth`, `elections` holds the election times from the complete logs, and `last` is the end of the logs.
fn matches_truth(
    finding: &Finding,
    truth: &GroundTruth,
    members: &[usize],
    elections: &[Timestamp],
    voters: usize,
    last: Timestamp,
) -> bool {
    let (at, until) = (finding.from, finding.until.unwrap_or(finding.from));
    let affected: Vec<usize> = finding.members.iter().map(|i| members[*i]).collect();
    let all =
        |list: &[Interval], until| affected.iter().all(|a| truth.affects(list, *a, at, until));
    let is_real = match finding.kind {
        // Before the first ground truth event, the members are still starting up.
        _ if at < truth.start - SECOND => return true,
        FindingKind::Killed
        | FindingKind::Failed { .. }
        | FindingKind::Stopped { .. }
        | FindingKind::Exited(_) => {
            let came_back = truth.down.iter().any(|span| {
                let back = span.to.filter(|to| last - to > 4 * SECOND);
                span.member.is_some_and(|member| affected.contains(&member))
                    && back.is_some()
                    && span.overlaps(at, at, TOLERANCE_US)
            });
            all(&truth.down, finding.from_latest) && (finding.until.is_some() || !came_back)
        }
        FindingKind::Paused => all(&truth.paused, until),
        FindingKind::Partitioned { ref others, .. } => {
            truth.partitions.iter().any(|(span, links)| {
                let is_cut =
                    |a: usize, b: usize| links.contains(&(a, b)) || links.contains(&(b, a));
                let is_apart = |a: &usize| others.iter().all(|b| is_cut(*a, members[*b]));
                span.overlaps(at, until.max(finding.from_latest), TOLERANCE_US)
                    && affected.iter().all(is_apart)
            })
        }
        FindingKind::LostContact | FindingKind::Unreachable { .. } => {
            affected.iter().any(|a| truth.has_fault(*a, at, until))
        }
        FindingKind::SlowDisk { .. } => all(&truth.slow_disk, until),
        FindingKind::QuorumLost => {
            let stop = finding.until.unwrap_or(last).min(last);
            let samples = [3, 5, 7].map(|tenths| at + (stop - at) * tenths / 10);
            !samples.iter().any(|time| truth.had_quorum(voters, *time))
        }
        FindingKind::NoSpace => truth
            .quota_exceeded_at
            .is_some_and(|full| at >= full - TOLERANCE_US),
        FindingKind::Corrupt
        | FindingKind::TlsRejected { .. }
        | FindingKind::ClusterIdMismatch
        | FindingKind::ClockSkew { .. } => false,
        FindingKind::Added => affected.iter().all(|a| truth.added.contains(a)),
        FindingKind::Removed => affected.iter().all(|a| truth.removed.contains(a)),
        FindingKind::LeadershipTransfer { .. } => {
            let mut moved = truth.leader_transfers.iter();
            moved.any(|moved| (moved - at).abs() < TOLERANCE_US) || all(&truth.down, at)
        }
        _ => true,
    };
    let change = finding.leader_change.filter(|change| {
        change.new_leader.is_some()
            && change.leaderless_us >= 0
            && !change.graceful
            && finding.kind != FindingKind::ClusterStarted
    });
    is_real
        && change.is_none_or(|change| {
            let elected = finding.from_latest + change.leaderless_us;
            let is_near = |time: &Timestamp| (time - elected).abs() < 3 * SECOND / 2;
            elections.iter().any(is_near)
        })
}

/// Each member's name with its log lines.
type Logs = Vec<(String, Vec<String>)>;

fn line_timestamp(line: &str) -> Option<Timestamp> {
    let rest = line
        .split_once("\"ts\":\"")
        .map_or(line.trim_start_matches("WARNING: "), |(_, rest)| rest);
    stamp::parse_datetime(rest).map(|(stamp, _)| stamp.at)
}

/// Returns labelled subsets of `logs` that a user might have, such as one member's log or only the warnings.
fn log_subsets(logs: &Logs, events: &[TruthEvent]) -> Vec<(String, Logs)> {
    let count = logs.len();
    let groups = (1..1_u32 << count).filter(|group| {
        let size = group.count_ones() as usize;
        size == 1 || size == count || size == 2 && count == 3
    });
    let mut all = Vec::new();
    for group in groups {
        let subset = logs.iter().enumerate();
        let subset: Logs = subset
            .filter(|(index, _)| group & 1 << index != 0)
            .map(|(_, log)| log.clone())
            .collect();
        let names: Vec<&str> = subset.iter().map(|(name, _)| &name[..]).collect();
        let names = names.join("+");
        let mut add = |suffix: String, keep: &dyn Fn(&[String]) -> Vec<String>| {
            let kept: Logs = subset
                .iter()
                .map(|(name, lines)| (name.clone(), keep(lines)))
                .filter(|(_, lines)| !lines.is_empty())
                .collect();
            if !kept.is_empty() {
                all.push((format!("{names}{suffix}"), kept));
            }
        };
        add(String::new(), &|lines| lines.to_vec());
        for last in [24, 60] {
            add(format!(", last {last} lines"), &|lines| {
                lines[lines.len().saturating_sub(last)..].to_vec()
            });
        }
        add(", warnings only".to_owned(), &|lines| {
            let is_warning = |line: &&String| !line.contains("\"level\":\"info\"");
            lines.iter().filter(is_warning).cloned().collect()
        });
        add(", running process only".to_owned(), &|lines| {
            let is_start = |line: &String| line.contains("\"msg\":\"Running: \"");
            lines[lines.iter().rposition(is_start).unwrap_or(0)..].to_vec()
        });
        for event in &events[1..events.len() - 1] {
            add(format!(", 6 s after “{}”", event.kind), &|lines| {
                let is_early =
                    |line: &&String| line_timestamp(line).unwrap_or(0) <= event.at + 6 * SECOND;
                lines.iter().filter(is_early).cloned().collect()
            });
        }
    }
    all
}

/// Returns short runs of consecutive lines from each log, as people post them.
fn excerpts(logs: &Logs) -> Vec<(String, Logs)> {
    let mut all = Vec::new();
    for (name, lines) in logs {
        for length in [5, 15] {
            for (first, excerpt) in lines.windows(length).enumerate().take(300).step_by(2) {
                let label = format!("{name}, {length} lines from {}", first + 1);
                all.push((label, vec![(name.clone(), excerpt.to_vec())]));
            }
        }
    }
    all
}

fn analyze(logs: &Logs) -> Incident {
    let files: Vec<(String, String)> = logs
        .iter()
        .map(|(name, lines)| (name.clone(), lines.join("\n") + "\n"))
        .collect();
    support::analyze(&files, 1 << 16)
}

/// Returns the indices of the members that a log line between `from` and `to` reports as unreachable.
fn unreachable_peers(
    logs: &Logs,
    ids: &[(String, usize)],
    from: Timestamp,
    to: Timestamp,
) -> Vec<usize> {
    const PEER_ERRORS: [&str; 3] = [
        "peer became inactive",
        "lost TCP streaming",
        "failed to reach",
    ];
    let mut missed = Vec::new();
    for line in logs.iter().flat_map(|(_, lines)| lines) {
        let is_peer_error = PEER_ERRORS.iter().any(|text| line.contains(text));
        if is_peer_error && line_timestamp(line).is_some_and(|at| (from..to).contains(&at)) {
            let peer = ids.iter().find(|(id, _)| {
                line.contains(&format!("peer-id\":\"{id}"))
                    || line.contains(&format!("remote-member-id\":\"{id}"))
            });
            missed.extend(peer.map(|(_, number)| *number));
        }
    }
    missed
}

#[test]
fn partial_logs_give_no_false_or_missing_findings() {
    check_subsets(log_subsets, true);
}

#[test]
fn short_excerpts_give_no_false_findings() {
    check_subsets(|logs, _| excerpts(logs), false);
}

/// Checks the findings for each of `subsets` against the injected faults. If `is_complete`, none may be missing.
fn check_subsets(subsets: impl Fn(&Logs, &[TruthEvent]) -> Vec<(String, Logs)>, is_complete: bool) {
    let (mut errors, mut count) = (Vec::new(), 0);
    for name in support::incident_names() {
        let events = load_truth(&name);
        let truth = GroundTruth::new(&events);
        let mut logs = Logs::new();
        for (file, text) in support::plain_logs(&name) {
            let lines = text.lines().map(str::to_owned).collect();
            logs.push((file.replace(".log", ""), lines));
        }
        let complete = analyze(&logs);
        let elections: Vec<Timestamp> = complete
            .leaderships
            .iter()
            .map(|reign| reign.from)
            .collect();
        let number = |name: &str| name.trim_start_matches("infra").parse::<usize>().unwrap() - 1;
        let members = complete.members.iter();
        let ids = Vec::from_iter(members.map(|member| (member.id.clone(), number(&member.name))));
        let voters = ids.len() - truth.added.len();
        let outages = support::true_outages(&events, &elections);
        for (label, lines) in subsets(&logs, &events) {
            let incident = analyze(&lines);
            if !incident.members.iter().any(|member| member.has_log) {
                assert!(!is_complete, "{name} ({label})");
                continue;
            }
            let texts = sentences::describe_findings(&incident);
            let members = Vec::from_iter(incident.members.iter().map(|member| {
                // A member whose ID is missing from the logs is identified by its file name.
                let known = ids.iter().find(|(id, _)| *id == member.id);
                known.map_or_else(|| number(&member.name), |known| known.1)
            }));
            count += 1;
            let mut report = |message: String| errors.push(format!("{name} ({label}): {message}"));
            for member in &incident.members {
                if member.clock_ahead_us.abs() > SECOND.max(2 * member.clock_margin_us) {
                    report(format!("false clock skew on {}", member.name));
                }
            }
            let all = lines.iter().flat_map(|(_, lines)| lines);
            let all: Vec<&str> = all.map(String::as_str).collect();
            let mut claims = contradicted_claims(&incident, &all);
            claims.extend(false_outage_claims(&incident, &outages));
            claims.into_iter().for_each(&mut report);
            let last = incident.span.1;
            for (finding, text) in incident.findings.iter().zip(&texts) {
                // An excerpt may show a lost connection without its cause, which can be at either end. It may also show the
                // members being stopped after the recording.
                let is_symptom = matches!(
                    finding.kind,
                    FindingKind::LostContact | FindingKind::Unreachable { .. }
                );
                // Members take some seconds to reconnect after a partition heals.
                let since = finding.from - 10 * SECOND;
                let has_cause = (0..ids.len())
                    .any(|member| truth.has_fault(member, since, finding.from))
                    || finding.from > events[events.len() - 1].at - TOLERANCE_US;
                if !is_complete && is_symptom && has_cause {
                    continue;
                }
                if !matches_truth(finding, &truth, &members, &elections, voters, last) {
                    let kind = finding.kind.name();
                    report(format!("false finding: {kind}: {}", text.full_text()));
                }
            }
            for span in truth
                .down
                .iter()
                .chain(&truth.paused)
                .filter(|_| is_complete)
            {
                let member = span.member.unwrap();
                let to = span.to.unwrap_or(last).min(last - 4 * SECOND);
                if !unreachable_peers(&lines, &ids, span.from, to).contains(&member) {
                    continue;
                }
                let is_reported = incident.findings.iter().any(|finding| {
                    let old_leader = finding
                        .leader_change
                        .iter()
                        .map(|change| &change.old_leader);
                    let mut affected = finding.members.iter().chain(old_leader);
                    affected.any(|index| members[*index] == member)
                        && span.overlaps(finding.from, finding.until.unwrap_or(last), TOLERANCE_US)
                        && finding.kind != FindingKind::ClusterStarted
                });
                if !is_reported {
                    report(format!("no finding for the fault on infra{}", member + 1));
                }
            }
        }
    }
    assert!(count > 500, "{count}");
    let (failed, details) = (errors.len(), errors.join("\n"));
    assert_eq!(failed, 0, "errors in {count} log subsets:\n{details}");
}
