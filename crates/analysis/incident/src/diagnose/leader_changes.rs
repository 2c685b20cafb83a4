//! Infers the cause of each leader change. A follower's log names the leader that it lost, but not the reason.

use super::quorum_loss::DowntimeTable;
use crate::episodes::Episode;
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind, LeaderChange};
use crate::leaders::Leadership;
use crate::log_event::{LogEvent, Record, Symptom};
use crate::stamp::{SECOND, Timestamp};

/// Attaches each leader change to the finding in `found` that explains it, or adds a new finding if none does.
pub(crate) fn attach_causes(evidence: &IndexedLogs<'_>, found: &mut Vec<Finding>) {
    let downtime = &DowntimeTable::new(evidence, found, 0);
    for (index, old) in evidence.leaderships.iter().enumerate() {
        let loss = LeaderLoss {
            evidence,
            downtime_table: downtime,
            old_leadership: old,
            next_leadership: evidence.leaderships.get(index + 1),
            gap_ended_at: old.next_elected_at.unwrap_or(evidence.to),
        };
        let finding = loss.explain_by_transfer(found);
        let finding = finding.or_else(|| loss.explain_by_finding(found));
        found.extend(finding.or_else(|| loss.infer_cause()));
    }
}

/// The end of one leadership, and the next leadership if there is one.
struct LeaderLoss<'a> {
    evidence: &'a IndexedLogs<'a>,
    downtime_table: &'a DowntimeTable<'a>,
    old_leadership: &'a Leadership<'a>,
    next_leadership: Option<&'a Leadership<'a>>,
    /// The time of the next leader's election, or the end of the logs.
    gap_ended_at: Timestamp,
}

impl LeaderLoss<'_> {
    /// Returns whether the cluster certainly had no leader from `since` until the next election or the end of the logs.
    ///
    /// Members whose logs are missing might have elected an interim leader behind a partition. To rule that out, the
    /// logs must show the election of the next leader (if there is one), and one of these must hold:
    /// - The next leader was elected within three election timeouts.
    /// - Too many members were down or leaderless for the rest to form a quorum.
    /// - The old leader was out of service (`is_out`), and the next leader's term directly follows the old term.
    /// - The old leader was out of service and was then re-elected. Had there been an interim leader, the old leader's
    ///   Raft log would have been too outdated to win. It may have caught up at a time that no log covers, though.
    fn was_certainly_leaderless(&self, since: Timestamp, is_out: bool) -> bool {
        let (old, election) = (self.old_leadership, self.evidence.election_timeout_us);
        let covers_gap = |member| {
            self.evidence
                .log_covers(member, since + 2 * election, self.gap_ended_at)
        };
        let is_covered = self.evidence.member_indices().any(covers_gap);
        let follows = |next: &Leadership<'_>| {
            self.gap_ended_at - since <= 3 * election
                || is_out && (next.term == old.term + 1 || next.leader == old.leader && is_covered)
        };
        let is_blocked = |at| {
            self.downtime_table
                .lacks_quorum(self.gap_ended_at.min(at + election))
        };
        self.next_leadership
            .map_or(is_blocked(self.gap_ended_at - 2 * election), |next| {
                next.is_election_logged
            })
            && (self.next_leadership.is_some_and(follows)
                || is_blocked(since + election) && is_blocked(since.midpoint(self.gap_ended_at)))
    }

    /// Adds the leader change and its log lines to `cause`. `since` is the time when the old leader was lost, if known.
    fn attach_to(&self, mut cause: Finding, since: Option<Timestamp>) -> Finding {
        let is_out = cause.kind.is_member_outage() || self.old_leadership.step_down_line.is_some();
        let since = since.filter(|since| self.was_certainly_leaderless(*since, is_out));
        let gap = since.map(|since| (self.gap_ended_at - since).max(0));
        cause.leader_change = Some(LeaderChange {
            old_leader: self.old_leadership.leader,
            new_leader: self.next_leadership.map(|next| next.leader),
            at: self.gap_ended_at,
            leaderless_us: gap.unwrap_or(LeaderChange::UNKNOWN_GAP),
            graceful: false,
        });
        let (old, elected) = (
            self.old_leadership,
            self.next_leadership.map(|next| next.evidence_line),
        );
        let lines = [old.step_down_line, old.follower_timeout_line, elected];
        cause.with_lines(lines.into_iter().flatten())
    }

    /// Returns a finding if the change was a leadership transfer, on shutdown or by `etcdctl move-leader`.
    fn explain_by_transfer(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (evidence, leader, next) = (
            self.evidence,
            self.old_leadership.leader,
            self.next_leadership?,
        );
        // Raft aborts a leadership transfer that takes longer than an election timeout.
        let from = self.gap_ended_at - evidence.election_timeout_us - SECOND;
        let lines = |member: usize| evidence.lines_between(member, from, self.gap_ended_at);
        let is_transfer = |line: &&Record| match line.event {
            LogEvent::TransferStarted { term, .. } | LogEvent::TimeoutNowReceived { term, .. } => {
                term + 1 >= next.term
            }
            _ => false,
        };
        let first = lines(leader).chain(lines(next.leader)).find(is_transfer)?;
        // A leader that receives a stop signal transfers leadership before it exits.
        let at = first.at;
        let mut before = evidence.lines_between(leader, at - 5 * SECOND, at + SECOND / 10);
        let has_signal = before.any(|line| matches!(line.event, LogEvent::ShutdownSignal(_)));
        let stop = found.iter().position(|stop| {
            let is_stop = matches!(stop.kind, FindingKind::Stopped { .. });
            let is_soon = (0..10 * SECOND).contains(&(stop.from - at));
            has_signal && is_stop && is_soon && stop.members == [leader]
        });
        let moved = || {
            Finding::new(
                FindingKind::LeadershipTransfer { to: next.leader },
                vec![leader],
                at,
            )
        };
        let cause = stop.map_or_else(moved, |stop| found.remove(stop));
        let mut finding = self.attach_to(cause.with_lines([first]), Some(at));
        finding.leader_change.as_mut()?.graceful = true;
        Some(finding)
    }

    /// Searches `found` for a problem that caused this leader change, such as a crash of the old leader. Removes that
    /// finding from `found`, and returns it with the leader change added.
    fn explain_by_finding(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (old, election) = (self.old_leadership, self.evidence.election_timeout_us);
        let last_contact = old.last_contact.unwrap_or(self.gap_ended_at);
        // The followers last heard from the leader within `window`. A member that only learned of the next leader
        // doesn't know when.
        let is_seen = old.last_contact.is_some()
            && self
                .next_leadership
                .is_none_or(|next| next.is_election_logged);
        let first = is_seen.then_some(last_contact - election - SECOND / 2);
        let last = old.step_down_line.map(|line| line.at + SECOND);
        let window = first.unwrap_or(old.from)..=last.unwrap_or(self.gap_ended_at);
        let is_lost = self.next_leadership.is_some() || old.last_contact.is_some();
        let explains = |cause: &Finding| match &cause.kind {
            _ if !cause.members.contains(&old.leader) || cause.leader_change.is_some() => false,
            kind if kind.is_slow_member() => {
                is_lost && cause.overlaps(last_contact - election, last_contact + election)
            }
            FindingKind::Paused if !is_lost => false,
            kind if !kind.is_member_outage() => false,
            _ => window.contains(&cause.from) || window.contains(&cause.from_latest),
        };
        let causes = found
            .iter()
            .enumerate()
            .filter(|(_, cause)| explains(cause));
        // Prefer a process exit to an earlier slow disk, and the first exit to later ones.
        let (index, _) =
            causes.min_by_key(|(_, cause)| (cause.kind.is_slow_member(), cause.from))?;
        let mut cause = found.remove(index);
        let is_next = self
            .next_leadership
            .is_some_and(|next| next.term == old.term + 1);
        // The leaderless period starts with its cause, or at the last contact with the leader.
        let since = match &cause.kind {
            kind if kind.is_slow_member() => Some(cause.from.max(last_contact)),
            FindingKind::Partitioned { .. } if is_seen => {
                cause.from_latest = cause.from_latest.min(last_contact);
                cause.from = cause.from.min(last_contact);
                Some(cause.from_latest)
            }
            // A vague start time is usable only if there can't have been another leader in between.
            _ => Some(cause.from_latest)
                .filter(|at| !cause.has_vague_start() || *at < self.gap_ended_at && is_next),
        };
        Some(self.attach_to(cause, since))
    }

    /// Infers the cause of a leader change that no other finding explains, from what the old leader did or didn't log.
    fn infer_cause(&self) -> Option<Finding> {
        let (evidence, old) = (self.evidence, self.old_leadership);
        // A follower that rejects its own leader's vote requests must have been paused, and missed what happened.
        let mut ignored = evidence.episodes_of(Symptom::VoteRequestIgnored);
        let tenure = old.from..=self.gap_ended_at;
        let resumed = ignored
            .find(|votes| votes.subject_member == Some(old.leader) && tenure.contains(&votes.from));
        let resumed = resumed.filter(|_| old.step_down_line.is_none());
        let Some(last_contact) = old.last_contact.filter(|_| resumed.is_none()) else {
            return Some(self.unobserved_change_finding(
                self.next_leadership?,
                resumed.map(|episode| episode.lines[0]),
            ));
        };
        let mut cause = Finding::new(FindingKind::LeaderLost, vec![old.leader], last_contact);
        let step_down = old.step_down_line.map(|line| (line.event, line.at));
        match (self.first_line_after_pause(last_contact), step_down) {
            (Some(resume_line), _) => {
                cause = cause.with_until(resume_line.at).with_lines([resume_line]);
                cause.kind = FindingKind::Paused;
            }
            (_, Some((LogEvent::StepsDown, at))) => cause.until = Some(at),
            // No leader was elected in the higher term, so the old leader wasn't merely late to hear of its successor.
            (_, Some((LogEvent::HigherTermSeen { peer, term }, at)))
                if self.next_leadership.is_none_or(|next| next.term > term)
                    && at - last_contact < SECOND / 2 =>
            {
                cause.members.extend(evidence.member_index(peer));
            }
            // The leader's own log shows only that it has no leader now, which `infer_leaderless` reports.
            _ if old.follower_timeout_line.is_none() && self.next_leadership.is_none() => {
                return None;
            }
            _ => {}
        }
        // No follower times out this quickly. The line about a leadership transfer may be missing.
        let since = Some(last_contact)
            .filter(|last_contact| self.gap_ended_at - last_contact > SECOND / 10);
        let mut finding = self.attach_to(cause, since);
        // If only some followers lost contact, the old leader may have stayed in office.
        if finding.is_unexplained_leader_loss() {
            finding.from_latest = self.next_leadership?.from;
        }
        Some(finding)
    }

    /// Returns a finding for a leader change whose time and cause the logs don't show.
    ///
    /// If a follower missed the change because it was paused or restarting, `woken` is its first log line afterwards.
    /// The finding then starts at the follower's last line before the interruption.
    fn unobserved_change_finding(
        &self,
        next: &Leadership<'_>,
        resumed: Option<&Record>,
    ) -> Finding {
        let (evidence, end, leadership_start) =
            (self.evidence, self.gap_ended_at, self.old_leadership.from);
        let is_voter =
            |episode: &&Episode<'_>| episode.from <= end && episode.earliest_end() >= end - SECOND;
        let voters = evidence.episodes_of(Symptom::Leaderless).filter(is_voter);
        let voter = voters.max_by_key(|voter| (!voter.is_during_startup, voter.from));
        let started = voter.filter(|voter| voter.is_during_startup);
        let start = started.and_then(|voter| evidence.process_at(voter.observers[0], voter.from));
        let resumed = resumed.or(start.map(|process| process.first()));
        let elected = next.is_election_logged.then_some(end);
        let lost = voter.map(|voter| voter.from).or(elected);
        let line = resumed.unwrap_or(next.evidence_line);
        let author = evidence.member_indices().find(|member| {
            let mut records = evidence.lines_between(*member, line.at, line.at);
            records.any(|record| record == line)
        });
        let earlier = author
            .map(|author| evidence.lines_between(author, leadership_start, line.at - 2 * SECOND));
        let before = earlier.and_then(|mut lines| lines.next_back());
        let from = lost.filter(|_| resumed.is_none());
        let mut cause = Finding::new(
            FindingKind::LeaderLost,
            vec![self.old_leadership.leader],
            end,
        );
        cause.from = from
            .or(before.map(|line| line.at))
            .unwrap_or(leadership_start)
            .max(leadership_start);
        self.attach_to(cause, None)
    }

    /// Returns the first line that the old leader logged after its process was paused, or `None` if there is no sign of
    /// a pause. `heard` is the leader's last contact with its followers. A pause is inferred if the leader then logged
    /// nothing for over two election timeouts, because a running leader would have logged that it stepped down.
    fn first_line_after_pause(&self, last_contact: Timestamp) -> Option<&Record> {
        let (evidence, old, since) = (
            self.evidence,
            self.old_leadership,
            last_contact + SECOND / 5,
        );
        let process = evidence.process_at(old.leader, last_contact)?;
        let mut lines = evidence.lines_between(old.leader, since, process.last().at);
        let resume_line = lines.next()?;
        let is_late = resume_line.at > since + 2 * evidence.election_timeout_us
            && old
                .step_down_line
                .is_none_or(|line| line.at >= resume_line.at);
        let is_pause =
            is_late && old.follower_timeout_line.is_some() && evidence.has_info_lines(old.leader);
        (is_pause && process.runs_until(resume_line.at)).then_some(resume_line)
    }
}
