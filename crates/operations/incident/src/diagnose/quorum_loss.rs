//! Finds the times without a majority, and other times without a leader. A member that is away or has no leader confirms no
//! write, so nobody can write while the others are too few.

use crate::episodes::Episode;
use crate::evidence::Evidence;
use crate::finding::{Finding, FindingKind, LineRef};
use crate::log_event::{LogEvent, PeerError, Symptom};
use crate::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::ops::Range;

/// The times in which members certainly confirmed no write, each with a line that shows it.
pub struct MemberDowntime<'a>(&'a Evidence<'a>, Vec<(usize, Range<Timestamp>, LineRef)>);

impl<'a> MemberDowntime<'a> {
    /// `min_us`: how long a member must have had no leader for that to count, in microseconds.
    pub fn new(evidence: &'a Evidence<'a>, found: &[Finding], min_us: i64) -> MemberDowntime<'a> {
        let mut spans = Vec::new();
        for episode in found
            .iter()
            .filter(|episode| episode.what != FindingKind::Removed)
        {
            // If nobody listens at its port, its process does not run.
            let is_down = matches!(episode.what, FindingKind::Unreachable { why, .. } if why == PeerError::Refused);
            let time = episode.from_latest..episode.earliest_end().unwrap_or(Timestamp::MAX);
            let members = episode
                .members
                .iter()
                .filter(|_| is_down || episode.what.makes_unavailable());
            spans.extend(members.map(|member| (*member, time.clone(), episode.lines[0])));
        }
        for episode in evidence.episodes(Symptom::Leaderless) {
            let (member, until) = (episode.observers[0], episode.earliest_end());
            // The logs of the members end at slightly different times.
            let lasts =
                episode.end_bounds().0.is_none() && evidence.to - until < 2 * evidence.election_us;
            if until - episode.from > min_us || lasts && episode.campaign_times().count() > 2 {
                let until = if lasts { Timestamp::MAX } else { until };
                spans.push((member, episode.from..until, episode.lines[0].into()));
            }
        }
        MemberDowntime(evidence, spans)
    }

    fn absent_at(&self, at: Timestamp) -> (Vec<usize>, Vec<LineRef>) {
        let now = self.1.iter().filter(|(_, time, _)| time.contains(&at));
        now.map(|(member, _, line)| (*member, *line)).unzip()
    }

    /// Whether so many members were absent at this moment that nobody could write.
    pub fn lacks_quorum(&self, at: Timestamp) -> bool {
        self.0.lacks_majority(&self.absent_at(at).0, at)
    }
}

pub fn find_quorum_losses(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Finding> {
    // A majority may need several tries to elect a leader.
    let downtime = MemberDowntime::new(evidence, found, 8 * evidence.election_us);
    let times = downtime.1.iter().map(|(_, time, _)| [time.start, time.end]);
    let mut moments: Vec<Timestamp> = times.flatten().filter(|at| *at <= evidence.to).collect();
    moments.shared_sort();
    let (mut losses, mut end) = (Vec::new(), Timestamp::MIN);
    for (index, from) in moments.iter().copied().enumerate() {
        if from < end || !downtime.lacks_quorum(from) || evidence.max_voters() < 2 {
            continue;
        }
        // An election shows a majority. That may be there again as soon as some are back, but it needs a moment.
        let back = moments[index..]
            .iter()
            .find(|at| !downtime.lacks_quorum(**at));
        let mut elections = evidence.leaderships.iter().map(|item| item.from);
        let is_soon = |at: &Timestamp| back.is_none_or(|back| at - back < 2 * evidence.election_us);
        let until = elections
            .find(|at| *at > from)
            .filter(is_soon)
            .or(back.copied());
        end = until.unwrap_or(Timestamp::MAX);
        let middle = from.midpoint(end.min(evidence.to));
        let missing = |is_meant: fn(&FindingKind) -> bool| -> Vec<usize> {
            let is = |member: usize, item: &Finding| {
                is_meant(&item.what) && item.affects(member, middle, middle)
            };
            let is_missing = |member: &usize| found.iter().any(|item| is(*member, item));
            evidence.members().filter(is_missing).collect()
        };
        let mut members = missing(|what| what.makes_unavailable() && *what != FindingKind::Removed);
        if !evidence.lacks_majority(&members, from) {
            // Who writes lines then is not missing, whoever cannot reach it.
            let unreached = missing(|what| matches!(what, FindingKind::Unreachable { .. }));
            members.extend(
                unreached
                    .iter()
                    .filter(|item| evidence.process_at(**item, middle).is_none()),
            );
            members.shared_sort();
            members.dedup();
        }
        if members.is_empty() && evidence.max_voters() == 2 {
            members.extend(evidence.members().find(|item| !evidence.has_log(*item)));
        }
        let finding = Finding::new(FindingKind::NoMajority, members, from).until(until);
        losses.extend(
            (middle - from >= SECOND / 2).then(|| finding.with_lines(downtime.absent_at(from).1)),
        );
    }
    losses
}

/// A time in which a member had no leader, unless a finding tells of it.
pub fn infer_leaderless(
    evidence: &Evidence<'_>,
    found: &[Finding],
    episode: &Episode<'_>,
) -> Option<Finding> {
    let (from, until, rounds) = (
        episode.from,
        episode.earliest_end(),
        3 * evidence.election_us,
    );
    let is_short = until - from < rounds;
    let explains = |other: &Finding| match &other.what {
        FindingKind::NoMajority => {
            other.from <= from + rounds && other.overlaps(until - rounds, until)
        }
        FindingKind::CutOff { .. } | FindingKind::LostContact | FindingKind::Paused
            if other.affects(episode.observers[0], from - SECOND, until) =>
        {
            true
        }
        _ => other.change.is_some_and(|change| {
            let covers = change.without >= 0 && change.at - change.without <= from + rounds;
            (from - SECOND..=until + SECOND).contains(&change.at)
                && (covers || is_short && change.next.is_some())
        }),
    };
    if is_short && episode.is_starting && !episode.has_event(LogEvent::Unannounced)
        || found.iter().any(explains)
    {
        return None;
    }
    let finding =
        Finding::from_episode(FindingKind::LeaderLost, episode.observers.clone(), episode);
    // Its process or its log may end before the others do.
    if finding.until.is_none() && evidence.to - until > SECOND {
        Some(finding.with_end(Some(evidence.to), Some(until)))
    } else {
        Some(finding)
    }
}
