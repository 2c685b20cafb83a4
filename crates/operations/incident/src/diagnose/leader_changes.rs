//! Explains why the leader changed: what happened to the previous one. The line with which a follower asks for votes
//! names the leader that it lost, but not whose fault that was.

use super::quorum_loss::MemberDowntime;
use crate::evidence::Evidence;
use crate::finding::{Finding, FindingKind, LeaderChange};
use crate::leaders::Leadership;
use crate::log_event::{LogEvent, Record, Symptom};
use crate::stamp::{SECOND, Timestamp};

/// Adds each change of leader to the finding that explains it. If there is none, adds a new finding.
pub fn attach_causes(evidence: &Evidence<'_>, found: &mut Vec<Finding>) {
    let downtime = &MemberDowntime::new(evidence, found, 0);
    for (index, old) in evidence.leaderships.iter().enumerate() {
        let loss = LeaderLoss {
            evidence,
            absences: downtime,
            old,
            next: evidence.leaderships.get(index + 1),
            ended_at: old.until.unwrap_or(evidence.to),
        };
        let finding = loss
            .explain_by_transfer(found)
            .or_else(|| loss.explain_by_finding(found));
        found.extend(finding.or_else(|| loss.infer_cause()));
    }
}

/// A leader that was followed by another one, or by none.
struct LeaderLoss<'a> {
    evidence: &'a Evidence<'a>,
    absences: &'a MemberDowntime<'a>,
    old: &'a Leadership<'a>,
    next: Option<&'a Leadership<'a>>,
    /// When the next leader was elected, or when the logs end.
    ended_at: Timestamp,
}

impl LeaderLoss<'_> {
    /// Whether nobody led from then on. The witnesses may have been cut off while others had a leader. That cannot be if a
    /// majority needs them. Nor can it be if the old leader was out, and no term lies between or it wins again: it would
    /// lack the entries of the other one.
    fn is_gap_certain(&self, since: Timestamp, is_out: bool) -> bool {
        let (old, election) = (self.old, self.evidence.election_us);
        let follows = |next: &Leadership<'_>| {
            self.ended_at - since <= 3 * election
                || is_out && (next.term == old.term + 1 || next.leader == old.leader)
        };
        let is_blocked =
            |at: Timestamp| self.absences.lacks_quorum(self.ended_at.min(at + election));
        self.next.is_none_or(|next| next.was_elected)
            && (self.next.is_some_and(follows)
                || is_blocked(since + election) && is_blocked(since.midpoint(self.ended_at)))
    }

    /// Adds the change to its cause, with the lines of the election. `since`: when the old leader was lost, if that is known.
    fn attach_to(&self, mut cause: Finding, since: Option<Timestamp>) -> Finding {
        let is_out = cause.what.makes_unavailable() || self.old.step_down_line.is_some();
        let since = since.filter(|since| self.is_gap_certain(*since, is_out));
        cause.change = Some(LeaderChange {
            before: self.old.leader,
            next: self.next.map(|next| next.leader),
            at: self.ended_at,
            without: since.map_or(LeaderChange::UNKNOWN_GAP, |since| {
                (self.ended_at - since).max(0)
            }),
            in_order: false,
        });
        let cause = cause
            .with_lines(self.old.step_down_line)
            .with_lines(self.old.timeout_line);
        cause.with_lines(self.next.map(|next| next.line))
    }

    /// The leader handed over, because it was told to stop or because somebody asked for it (`move-leader`).
    fn explain_by_transfer(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (evidence, leader, next) = (self.evidence, self.old.leader, self.next?);
        // Raft gives up a leadership transfer that takes longer than an election timeout.
        let lines = |member: usize| {
            evidence.lines_between(
                member,
                self.ended_at - evidence.election_us - SECOND,
                self.ended_at,
            )
        };
        let first = lines(leader)
            .chain(lines(next.leader))
            .find(|line| match line.event {
                LogEvent::HandsOver { term, .. } | LogEvent::TakesOver { term, .. } => {
                    term + 1 >= next.term
                }
                _ => false,
            })?;
        // A leader that is told to stop hands over first, and stops then.
        let mut before =
            evidence.lines_between(leader, first.at - 5 * SECOND, first.at + SECOND / 10);
        let has_signal = before.any(|line| matches!(line.event, LogEvent::ToldToStop(_)));
        let stop = found.iter().position(|stop| {
            let is_stop =
                matches!(stop.what, FindingKind::Stopped { .. }) && stop.members == [leader];
            has_signal && is_stop && (0..10 * SECOND).contains(&(stop.from - first.at))
        });
        let moved = || {
            Finding::new(
                FindingKind::Moved { to: next.leader },
                vec![leader],
                first.at,
            )
        };
        let cause = stop.map_or_else(moved, |stop| found.remove(stop));
        let mut finding = self.attach_to(cause.with_lines([first]), Some(first.at));
        finding.change.as_mut()?.in_order = true;
        Some(finding)
    }

    /// Takes the finding about the leader that explains the change, if there is one.
    fn explain_by_finding(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (old, election) = (self.old, self.evidence.election_us);
        let heard = old.last_contact.unwrap_or(self.ended_at);
        // Within this window the followers heard from the leader for the last time. Who only learned of the next one does
        // not know when.
        let is_seen = old.last_contact.is_some() && self.next.is_none_or(|next| next.was_elected);
        let first = is_seen.then_some(heard - election - SECOND / 2);
        let window = first.unwrap_or(old.from)
            ..=old
                .step_down_line
                .map_or(self.ended_at, |line| line.at + SECOND);
        let is_lost = self.next.is_some() || old.last_contact.is_some();
        let causes = found
            .iter()
            .enumerate()
            .filter(|(_, cause)| match &cause.what {
                _ if !cause.members.contains(&old.leader) || cause.change.is_some() => false,
                kind if kind.is_slow() => {
                    is_lost && cause.overlaps(heard - election, heard + election)
                }
                FindingKind::Paused if !is_lost => false,
                kind => {
                    kind.makes_unavailable()
                        && (window.contains(&cause.from) || window.contains(&cause.from_latest))
                }
            });
        // A process that ended explains more than a disk that was slow before, and its first end more than later ones.
        let (index, _) = causes.min_by_key(|(_, cause)| (cause.what.is_slow(), cause.from))?;
        let mut cause = found.remove(index);
        let is_next = self.next.is_some_and(|next| next.term == old.term + 1);
        // Since when there was no leader: since this began, or since the leader was last heard from.
        let since = match &cause.what {
            kind if kind.is_slow() => Some(cause.from.max(heard)),
            FindingKind::CutOff { .. } if is_seen => {
                cause.from_latest = cause.from_latest.min(heard);
                cause.from = cause.from.min(heard);
                Some(cause.from_latest)
            }
            // If nobody knows when, no other leader must have come between.
            _ => Some(cause.from_latest)
                .filter(|at| !cause.has_vague_start() || *at < self.ended_at && is_next),
        };
        Some(self.attach_to(cause, since))
    }

    /// Explains a change that no finding explains, by what the leader itself logged or did not log.
    fn infer_cause(&self) -> Option<Finding> {
        let (evidence, old) = (self.evidence, self.old);
        // A follower that still trusts a leader which asks for votes already has stood still, and missed what happened.
        let mut ignored = evidence.episodes(Symptom::Ignored);
        let woken = ignored.find(|episode| {
            episode.subject == Some(old.leader)
                && (old.from..=self.ended_at).contains(&episode.from)
        });
        let woken = woken.filter(|_| old.step_down_line.is_none());
        let Some(heard) = old.last_contact.filter(|_| woken.is_none()) else {
            return Some(self.unobserved_change(self.next?, woken.map(|episode| episode.lines[0])));
        };
        let mut cause = Finding::new(FindingKind::LeaderLost, vec![old.leader], heard);
        match (
            self.resume_line(heard),
            old.step_down_line.map(|line| (line.event, line.at)),
        ) {
            (Some(woke), _) => {
                cause = cause.until(woke.at).with_lines([woke]);
                cause.what = FindingKind::Paused;
            }
            (_, Some((LogEvent::StepsDown, at))) => cause.until = Some(at),
            // Nobody was elected in that term, so it was not just late to hear of its successor.
            (_, Some((LogEvent::IsBehind { peer, term }, at)))
                if self.next.is_none_or(|next| next.term > term) && at - heard < SECOND / 2 =>
            {
                cause.members.extend(evidence.member_index(peer));
            }
            _ => {}
        }
        let mut finding = self.attach_to(cause, Some(heard));
        // If only some followers miss it, it may have led on.
        if finding.is_bare_leader_loss() {
            finding.from_latest = self.next?.from;
        }
        Some(finding)
    }

    /// A change of which the logs tell only that there was one. It came after the last line of somebody who had a leader.
    /// `woken`: the line of a witness that has just stood still. One that has just started has missed as much.
    fn unobserved_change(&self, next: &Leadership<'_>, woken: Option<&Record>) -> Finding {
        let (evidence, end, led) = (self.evidence, self.ended_at, self.old.from);
        let voters = evidence.episodes(Symptom::Leaderless);
        let voters =
            voters.filter(|episode| episode.from <= end && episode.earliest_end() >= end - SECOND);
        let voter = voters.max_by_key(|episode| (!episode.is_starting, episode.from));
        let started = voter.filter(|episode| episode.is_starting);
        let start =
            started.and_then(|episode| evidence.process_at(episode.observers[0], episode.from));
        let woken = woken.or(start.map(|process| process.first()));
        let lost = voter
            .map(|episode| episode.from)
            .or(next.was_elected.then_some(end));
        let line = woken.unwrap_or(next.line);
        let has_written = |episode: &usize| {
            evidence
                .lines_between(*episode, line.at, line.at)
                .any(|record| record == line)
        };
        let witness = evidence.members().find(has_written);
        let before = witness.and_then(|episode| {
            evidence
                .lines_between(episode, led, line.at - 2 * SECOND)
                .next_back()
        });
        let from = lost.filter(|_| woken.is_none());
        let mut cause = Finding::new(FindingKind::LeaderLost, vec![self.old.leader], end);
        cause.from = from.or(before.map(|line| line.at)).unwrap_or(led).max(led);
        self.attach_to(cause, None)
    }

    /// The first line of a leader whose process stood still while the others lost it, if that is what happened: the same
    /// process went on, and a leader that runs, but hears from no majority for so long, steps down and logs that.
    fn resume_line(&self, heard: Timestamp) -> Option<&Record> {
        let (evidence, old, since) = (self.evidence, self.old, heard + SECOND / 5);
        let process = evidence.process_at(old.leader, heard)?;
        let woke = evidence
            .lines_between(old.leader, since, process.last().at)
            .next()?;
        let is_late = woke.at > since + 2 * evidence.election_us
            && old.step_down_line.is_none_or(|line| line.at >= woke.at);
        (is_late && old.timeout_line.is_some() && evidence.has_info_lines(old.leader))
            .then_some(woke)
    }
}
