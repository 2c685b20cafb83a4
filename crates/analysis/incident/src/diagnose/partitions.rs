//! Detects network partitions. The sign is a member that keeps starting elections while other members have a leader.

use crate::episodes::{Episode, LOG_REPEAT_US, heard_from_id, peer_error};
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind};
use crate::log_event::{LogEvent, PeerError, Record, SlowOp, Symptom};
use crate::stamp::{SECOND, Timestamp};

/// Returns one finding for each group of members that was partitioned at the same time. `ended` lists process exits.
pub(crate) fn find_partitions(evidence: &IndexedLogs<'_>, ended: &[Finding]) -> Vec<Finding> {
    let mut groups: Vec<Vec<&Episode<'_>>> = Vec::new();
    for episode in evidence.episodes_of(Symptom::Leaderless) {
        let has_noticed =
            episode.campaign_times().next().is_some() || episode.has_event(LogEvent::StepsDown);
        if !has_noticed || episode.is_during_startup || !others_had_leader(evidence, episode, ended)
        {
            continue;
        }
        let same = groups.iter_mut().find(|group| {
            group
                .iter()
                .all(|other| other.observers != episode.observers)
                && episode.from - group[0].from < 3 * evidence.election_timeout_us + SECOND
                && group[0].earliest_end() > episode.from
        });
        match same {
            Some(group) => group.push(episode),
            None => groups.push(vec![episode]),
        }
    }
    let to_finding = |group: &Vec<&Episode<'_>>| partition_finding(evidence, group, ended);
    groups.iter().map(to_finding).collect()
}

/// Returns whether other members had a leader during `episode`, a period in which one member had none.
fn others_had_leader(evidence: &IndexedLogs<'_>, episode: &Episode<'_>, ended: &[Finding]) -> bool {
    let (member, from, until) = (episode.observers[0], episode.from, episode.earliest_end());
    // Either the member learns of a leader that was elected without its vote.
    if let Some(LogEvent::LeaderChanged { leader, term, .. }) =
        episode.recovery_line.map(|end| end.event)
    {
        let is_vote = |event| matches!(event, LogEvent::VoteRequestHandled(vote, _) if !vote.is_pre_vote && vote.term == term);
        let mut lines = evidence.lines_between(member, from, until);
        if evidence.member_index(leader) != Some(member) && !lines.any(|line| is_vote(line.event)) {
            return true;
        }
    }
    // Or a leader was in office for most of the episode. Another member's lines must confirm that, because a paused
    // process logs nothing either.
    evidence.leaderships.iter().any(|led| {
        let (first, lost) = (led.from.max(from), led.last_contact.or(led.next_elected_at));
        let is_long = |last: Timestamp| (last.min(until) - first) * 2 > until - from;
        let last = lost.unwrap_or(until).min(until);
        let is_leader_exit = |end: &&Finding| end.affects_during(led.leader, led.from + 1, until);
        let confirms_leader = |other: usize| {
            let mut lines =
                evidence.lines_between(other, first + 1, last - evidence.election_timeout_us);
            other != member && lines.next().is_some() && evidence.process_at(other, first).is_some()
        };
        led.leader != member
            && is_long(last)
            && ended
                .iter()
                .filter(is_leader_exit)
                .all(|end| is_long(end.from))
            && evidence.member_indices().any(confirms_leader)
    })
}

fn partition_finding(
    evidence: &IndexedLogs<'_>,
    group: &[&Episode<'_>],
    ended: &[Finding],
) -> Finding {
    let (noticed, last, election) = (
        group[0].from,
        group[0].earliest_end(),
        evidence.election_timeout_us,
    );
    let from = evidence.from.max(noticed - election);
    let mut finding = Finding::new(FindingKind::LostContact, Vec::new(), from);
    for episode in group {
        let observers = episode.observers.clone();
        let lost = Finding::from_episode(FindingKind::LostContact, observers, episode);
        finding.merge(lost);
    }
    let members = finding.members.clone();
    // Lines that show renewed contact between the two sides.
    let mut contacts: Vec<&Record> = group
        .iter()
        .filter_map(|episode| episode.recovery_line)
        .collect();
    let mut others: Vec<usize> = Vec::new();
    let led = [from, noticed, last].map(|at| evidence.leader_at(at));
    // A leader that steps down has lost contact with all other members.
    let has_led = led[0].is_some_and(|leader| members.contains(&leader));
    for other in evidence
        .member_indices()
        .filter(|other| !members.contains(other))
    {
        let responses = group
            .iter()
            .map(|episode| check_vote_delivery(evidence, episode, other));
        let (reached, first_deliveries): (Vec<bool>, Vec<Option<&Record>>) = responses.unzip();
        // A member that is down is unreachable too, but not because of a partition.
        if reached.contains(&true)
            || has_other_cause(evidence, &members, other, (from, last))
            || ended
                .iter()
                .any(|end| end.affects_during(other, noticed, noticed))
        {
            continue;
        }
        contacts.extend(first_deliveries.into_iter().flatten());
        // A follower ignores a candidate without responding, so only its own log shows whether it was reached.
        let mut lines = evidence.lines_between(other, Timestamp::MIN, noticed + SECOND);
        let is_watched = evidence.has_info_lines(other) && lines.next().is_some();
        let is_missed = !failed_dials(evidence, [&members, &[other]], from, last).is_empty();
        if is_watched || is_missed || has_led || led.contains(&Some(other)) {
            others.push(other);
        }
    }
    let contact = contacts.into_iter().min_by_key(|line| line.at);
    let (until, reconnected) = (contact.map(|line| line.at), contact.is_some());
    finding = finding.with_until(until).with_lines(contact);
    // If the member finds the leader again almost immediately, the outage was too short to diagnose.
    if others.is_empty() || until.unwrap_or(last) - noticed < election / 2 {
        return finding;
    }
    // etcd retries and logs failed dials, but doesn't log a successful one.
    let to = until.unwrap_or(evidence.to);
    let attempts = failed_dials(evidence, [&members, &others], from, to);
    let failed = attempts.iter().flatten().max_by_key(|line| line.at);
    let due = attempts.iter().filter_map(|lines| {
        let period = lines.windows(2).map(|two| two[1].at - two[0].at).max()?;
        let due = lines.last()?.at + period;
        // A dial times out after one second plus one election timeout.
        (due + SECOND < to).then_some(failed?.at.max(due - SECOND - election))
    });
    let back = until.or(due.min());
    // A repaired network is noticed only at the next dial, and dials become less frequent over time.
    let earliest = back.map(|back| failed.map_or(from.midpoint(back), |line| line.at).min(back));
    let process = evidence.process_at(members[0], noticed);
    let already_running = process.filter(|process| !process.has_start);
    if already_running.is_some_and(|process| noticed - process.first().at < 2 * election) {
        finding.from = evidence.from;
    }
    finding.kind = FindingKind::Partitioned {
        others,
        reconnected,
    };
    finding.with_end(back, earliest).with_lines(failed.copied())
}

/// Returns whether a line in `from..=to` contradicts a partition between `members` and `other`: one of them was
/// overloaded, or a connection failed with an error that a partition doesn't cause.
fn has_other_cause(
    evidence: &IndexedLogs<'_>,
    members: &[usize],
    other: usize,
    (from, to): (Timestamp, Timestamp),
) -> bool {
    use PeerError::{Certificate, NoSuchHost, Refused};
    let contradicts = |observer: usize, subject: usize| {
        evidence
            .lines_between(observer, from, to)
            .any(|line| match line.event {
                LogEvent::Slow(op, _) => {
                    matches!(op, SlowOp::Sync | SlowOp::Heartbeat | SlowOp::Tick)
                }
                LogEvent::PeerConnectionFailed { peer, error }
                | LogEvent::PeerProbeFailed { peer, error } => {
                    peer == evidence.logs[subject].id
                        && matches!(error, Refused | NoSuchHost | Certificate)
                }
                LogEvent::SymptomReported { symptom, .. } => symptom == Symptom::ClusterIdMismatch,
                _ => false,
            })
    };
    members
        .iter()
        .any(|member| contradicts(*member, other) || contradicts(other, *member))
}

/// Checks whether a candidate's vote requests reached member `other` during the leaderless period `episode`. Returns
/// whether they arrived regularly, and the first log line that shows a request arriving.
fn check_vote_delivery<'a>(
    evidence: &IndexedLogs<'a>,
    episode: &Episode<'_>,
    other: usize,
) -> (bool, Option<&'a Record>) {
    use LogEvent::{HigherTermSeen, VoteRequestHandled, VoteResponseReceived};
    let lines = |observer: usize, subject: usize, until: Timestamp| {
        let id = evidence.logs[subject].id;
        let is_vote = |event| {
            matches!(
                event,
                VoteRequestHandled(..) | VoteResponseReceived(..) | HigherTermSeen { .. }
            )
        };
        let lines = evidence.lines_between(observer, episode.from, until);
        lines.filter(move |line| is_vote(line.event) && heard_from_id(line.event) == Some(id))
    };
    let (member, until) = (episode.observers[0], episode.earliest_end());
    let mut responses = lines(other, member, until + SECOND).chain(lines(member, other, until));
    let tries = episode.campaign_times().count();
    let early = tries.div_ceil(2).min(20);
    let prompt = episode.campaign_times().take(early).filter(|at| {
        let mut responses = responses.clone();
        responses.any(|response| (0..SECOND / 2).contains(&(response.at - at)))
    });
    (tries > 1 && prompt.count() * 2 >= early, responses.next())
}

/// Returns the log lines in `from..=to` that report a connection timeout between a member of `side` and a member of
/// `other`. The lines are grouped by dialling member and target.
fn failed_dials<'a>(
    evidence: &IndexedLogs<'a>,
    [side, other]: [&[usize]; 2],
    from: Timestamp,
    to: Timestamp,
) -> Vec<Vec<&'a Record>> {
    let mut dials: Vec<Vec<&'a Record>> = Vec::new();
    for episode in evidence.episodes_of(Symptom::PeerUnreachable) {
        let is_dial_between = |observer: &[usize], subject: &[usize]| {
            observer.contains(&episode.observers[0])
                && subject
                    .iter()
                    .any(|subject| episode.subject_member == Some(*subject))
        };
        let overlaps = episode.from <= to && episode.last_seen + LOG_REPEAT_US >= from;
        if overlaps && (is_dial_between(side, other) || is_dial_between(other, side)) {
            let mut lines = episode.lines.clone();
            lines.retain(|line| {
                peer_error(line) == PeerError::Timeout && (from..=to).contains(&line.at)
            });
            // One dial logs several lines.
            lines.dedup_by_key(|line| line.at / SECOND);
            dials.extend((!lines.is_empty()).then_some(lines));
        }
    }
    dials
}

/// Diagnoses why a member campaigned while its peers had a leader, for example a partition. `votes` is the period in
/// which they ignored its vote requests. Returns `None` if the member's own log or `found` already explains this.
pub(crate) fn infer_from_ignored_votes(
    evidence: &IndexedLogs<'_>,
    found: &[Finding],
    votes: &Episode<'_>,
) -> Option<Finding> {
    let (member, election) = (votes.subject_member?, evidence.election_timeout_us);
    let (from, until) = (votes.from - 3 * election, votes.last_seen + 3 * election);
    // A follower that times out just before the others is ignored too.
    let explains = |other: &Finding| {
        let mut both = votes.observers.iter().chain([&member]);
        let precedes = |at: Timestamp| (other.from..=at + SECOND).contains(&votes.from);
        other
            .leader_change
            .is_some_and(|change| precedes(change.at))
            || other.kind.is_member_outage()
                && both.any(|subject| other.affects_during(*subject, from, votes.from))
    };
    let leader = evidence.leader_at(votes.from);
    if evidence.was_leaderless(member, from - LOG_REPEAT_US, until) || found.iter().any(explains) {
        return None;
    }
    let is_long = votes.last_seen - votes.from > 3 * election && votes.lines.len() > 2;
    let kind = match leader {
        // A leader that requests votes has already stepped down.
        Some(leader) if leader == member => FindingKind::LeaderLost,
        Some(leader) if is_long && !votes.observers.contains(&leader) => {
            let (others, reconnected) = (vec![leader], true);
            FindingKind::Partitioned {
                others,
                reconnected,
            }
        }
        _ => FindingKind::LostContact,
    };
    let finding = Finding::new(kind, vec![member], votes.from - election);
    // The member would have campaigned again by then. If there are few requests, they may be old, delayed ones.
    let retry = votes.last_seen + 2 * election;
    let over = (!is_long || retry < votes.observed_until).then_some(retry);
    let finding = finding.with_end(over, over.and(Some(votes.from.midpoint(votes.last_seen))));
    Some(finding.with_lines(votes.lines.iter().copied().take(3)))
}
