//! Detects quorum loss and other leaderless periods. A member that is down or has no leader acknowledges no writes, so
//! the cluster is unavailable while the remaining members are fewer than a quorum.

use crate::episodes::{Episode, LOG_REPEAT_US, heard_from_id};
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind, LineRef};
use crate::log_event::{LogEvent, PeerError, Symptom};
use crate::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::ops::Range;

/// The intervals in which members certainly acknowledged no writes. Each list entry is
/// `(member index, interval, log line that proves it)`.
pub(crate) struct DowntimeTable<'a>(&'a IndexedLogs<'a>, Vec<(usize, Range<Timestamp>, LineRef)>);

impl<'a> DowntimeTable<'a> {
    /// Collects the downtime of all members. A leaderless period counts only if it is longer than `min_us`, or if
    /// its first elections got no response.
    pub(crate) fn new(
        evidence: &'a IndexedLogs<'a>,
        found: &[Finding],
        min_us: i64,
    ) -> DowntimeTable<'a> {
        let mut spans = Vec::new();
        for cause in found.iter().filter(|f| f.kind != FindingKind::Removed) {
            // A refused connection means that the process isn't running.
            let is_down = cause.kind.is_member_outage()
                || matches!(cause.kind, FindingKind::Unreachable { error, .. } if error == PeerError::Refused);
            let end = cause.earliest_end();
            let end = end.or_else(|| observed_until(evidence, found, cause));
            let time = cause.from_latest..end.unwrap_or(Timestamp::MAX);
            let members = cause.members.iter().filter(|_| is_down);
            spans.extend(members.map(|member| (*member, time.clone(), cause.lines[0])));
        }
        for episode in evidence.episodes_of(Symptom::Leaderless) {
            let (member, until) = (episode.observers[0], episode.earliest_end());
            // The members' logs end at slightly different times.
            let is_ongoing = episode.end_bounds().0.is_none()
                && evidence.to - until < 2 * evidence.election_timeout_us;
            // Split votes take several rounds too, but their vote requests get responses.
            let is_alone = episode.campaign_times().nth(2).is_some_and(|third| {
                let lines = evidence.lines_between(member, episode.from, third);
                let mut peers = lines.filter_map(|line| heard_from_id(line.event));
                peers.all(|peer| peer == 0 || peer == evidence.logs[member].id)
            });
            if until - episode.from > min_us || is_alone {
                let until = if is_ongoing { Timestamp::MAX } else { until };
                spans.push((member, episode.from..until, episode.lines[0].into()));
            }
        }
        DowntimeTable(evidence, spans)
    }

    fn absent_members_at(&self, at: Timestamp) -> (Vec<usize>, Vec<LineRef>) {
        let now = self.1.iter().filter(|(_, time, _)| time.contains(&at));
        now.map(|(member, _, line)| (*member, *line)).unzip()
    }

    /// Returns whether too many members were down or leaderless at time `at` for the cluster to commit writes.
    pub(crate) fn lacks_quorum(&self, at: Timestamp) -> bool {
        self.0
            .lacks_quorum_without(&self.absent_members_at(at).0, at)
    }
}

/// Returns the time after which no log would show the end of `cause`, if the logs of all members that were running at
/// its start are cut short.
fn observed_until(
    evidence: &IndexedLogs<'_>,
    found: &[Finding],
    cause: &Finding,
) -> Option<Timestamp> {
    let is_observer = |member: &usize| {
        !cause.members.contains(member) && evidence.process_at(*member, cause.from_latest).is_some()
    };
    let mut end = None;
    for member in evidence.member_indices().filter(is_observer) {
        let last = evidence.logs[member].records.last()?.at;
        let mut outages = found.iter().filter(|it| it.kind.is_member_outage());
        // The log ends because its member is down too.
        if outages.any(|it| it.affects_during(member, last, Timestamp::MAX)) {
            return None;
        }
        end = end.max(Some(last));
    }
    end.filter(|end| evidence.to - end > LOG_REPEAT_US)
}

pub(crate) fn find_quorum_losses(evidence: &IndexedLogs<'_>, found: &[Finding]) -> Vec<Finding> {
    // A quorum may need several rounds to elect a leader.
    let downtime = DowntimeTable::new(evidence, found, 8 * evidence.election_timeout_us);
    let times = downtime.1.iter().map(|(_, time, _)| [time.start, time.end]);
    let mut moments: Vec<Timestamp> = times.flatten().filter(|at| *at <= evidence.to).collect();
    moments.shared_sort();
    let (mut losses, mut end) = (Vec::new(), Timestamp::MIN);
    for (index, from) in moments.iter().copied().enumerate() {
        if from < end || !downtime.lacks_quorum(from) || evidence.max_voters() < 2 {
            continue;
        }
        // An election proves that there is a quorum again. It can follow the return of a member by a short delay.
        let mut later = moments[index..].iter().copied();
        let back = later.find(|at| !downtime.lacks_quorum(*at));
        let mut elections = evidence
            .leaderships
            .iter()
            .map(|leadership| leadership.from);
        let is_soon =
            |at: &Timestamp| back.is_none_or(|back| at - back < 2 * evidence.election_timeout_us);
        let until = elections.find(|at| *at > from).filter(is_soon).or(back);
        end = until.unwrap_or(Timestamp::MAX);
        let middle = from.midpoint(end.min(evidence.to));
        let missing = |is_meant: fn(&FindingKind) -> bool| -> Vec<usize> {
            let causes = found.iter().filter(|f| is_meant(&f.kind));
            let is_missing = |member: &usize| {
                causes
                    .clone()
                    .any(|f| f.affects_during(*member, middle, middle))
            };
            evidence.member_indices().filter(is_missing).collect()
        };
        let mut members = missing(|kind| kind.is_member_outage() && *kind != FindingKind::Removed);
        if !evidence.lacks_quorum_without(&members, from) {
            // A member that is writing log lines isn't missing, even if some peers can't reach it.
            let mut unreached = missing(|kind| matches!(kind, FindingKind::Unreachable { .. }));
            unreached.retain(|member| evidence.process_at(*member, middle).is_none());
            members.extend(unreached);
            members.shared_sort();
            members.dedup();
        }
        if members.is_empty() && evidence.max_voters() == 2 {
            members.extend(
                evidence
                    .member_indices()
                    .find(|member| !evidence.has_log(*member)),
            );
        }
        if middle - from >= SECOND / 2 {
            let finding = Finding::new(FindingKind::QuorumLost, members, from).with_until(until);
            losses.push(finding.with_lines(downtime.absent_members_at(from).1));
        }
    }
    losses
}

/// Returns a finding for a period in which a member had no leader, unless a finding in `found` already covers it.
pub(crate) fn infer_leaderless(
    evidence: &IndexedLogs<'_>,
    found: &[Finding],
    episode: &Episode<'_>,
) -> Option<Finding> {
    let (from, until) = (episode.from, episode.earliest_end());
    let rounds = 3 * evidence.election_timeout_us;
    let is_short = until - from < rounds;
    let explains = |other: &Finding| match &other.kind {
        FindingKind::QuorumLost => {
            other.from <= from + rounds && other.overlaps(until - rounds, until)
        }
        FindingKind::Partitioned { .. } | FindingKind::LostContact | FindingKind::Paused
            if other.affects_during(episode.observers[0], from - SECOND, until) =>
        {
            true
        }
        _ => other.leader_change.is_some_and(|change| {
            let covers =
                change.leaderless_us >= 0 && change.at - change.leaderless_us <= from + rounds;
            (from - SECOND..=until + SECOND).contains(&change.at)
                && (covers || is_short && change.new_leader.is_some())
        }),
    };
    let is_startup =
        is_short && episode.is_during_startup && !episode.has_event(LogEvent::PublishFailed);
    // An election that succeeds at once is no symptom.
    let is_instant =
        episode.recovery_line.is_some() && until - from < evidence.election_timeout_us / 2;
    if is_startup || is_instant || found.iter().any(explains) {
        return None;
    }
    let finding =
        Finding::from_episode(FindingKind::LeaderLost, episode.observers.clone(), episode);
    // The member's process or log may end before the other logs do.
    if finding.until.is_none() && evidence.to - until > SECOND {
        return Some(finding.with_end(Some(evidence.to), Some(until)));
    }
    Some(finding)
}
