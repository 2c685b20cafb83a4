//! Explains why the leader changed: what happened to the previous one. The line with which a follower asks for votes
//! names the leader that it lost, but not whose fault that was.

use super::majority::Absences;
use crate::evidence::Evidence;
use crate::finding::{Change, Finding, What};
use crate::leaders::Leadership;
use crate::said::{Record, Said, Topic};
use crate::stamp::{SECOND, Timestamp};

/// Adds each change of leader to the finding that explains it. If there is none, adds a new finding.
pub fn explain(evidence: &Evidence<'_>, found: &mut Vec<Finding>) {
    let absences = &Absences::new(evidence, found, 0);
    for (place, old) in evidence.leaderships.iter().enumerate() {
        let lost = Lost {
            evidence,
            absences,
            old,
            next: evidence.leaderships.get(place + 1),
            end: old.until.unwrap_or(evidence.to),
        };
        let finding = lost.handed_over(found).or_else(|| lost.known(found));
        found.extend(finding.or_else(|| lost.find_out()));
    }
}

/// A leader that was followed by another one, or by none.
struct Lost<'a> {
    evidence: &'a Evidence<'a>,
    absences: &'a Absences<'a>,
    old: &'a Leadership<'a>,
    next: Option<&'a Leadership<'a>>,
    /// When the next leader was elected, or when the logs end.
    end: Timestamp,
}

impl Lost<'_> {
    /// Whether nobody led from then on. The witnesses may have been cut off while others had a leader. That cannot be if a
    /// majority needs them. Nor can it be if the old leader was out, and no term lies between or it wins again: it would
    /// lack the entries of the other one.
    fn is_certain(&self, since: Timestamp, is_out: bool) -> bool {
        let (old, election) = (self.old, self.evidence.election);
        let follows = |next: &Leadership<'_>| {
            self.end - since <= 3 * election
                || is_out && (next.term == old.term + 1 || next.leader == old.leader)
        };
        let is_blocked = |at: Timestamp| self.absences.block(self.end.min(at + election));
        self.next.is_none_or(|next| next.elected)
            && (self.next.is_some_and(follows)
                || is_blocked(since + election) && is_blocked(since.midpoint(self.end)))
    }

    /// Adds the change to its cause, with the lines of the election. `since`: when the old leader was lost, if that is known.
    fn caused_by(&self, mut cause: Finding, since: Option<Timestamp>) -> Finding {
        let is_out = cause.what.takes_out() || self.old.gave_up.is_some();
        let since = since.filter(|since| self.is_certain(*since, is_out));
        cause.change = Some(Change {
            before: self.old.leader,
            next: self.next.map(|next| next.leader),
            at: self.end,
            without: since.map_or(Change::UNKNOWN, |since| (self.end - since).max(0)),
            in_order: false,
        });
        let cause = cause.because(self.old.gave_up).because(self.old.missed);
        cause.because(self.next.map(|next| next.line))
    }

    /// The leader handed over, because it was told to stop or because somebody asked for it (`move-leader`).
    fn handed_over(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (evidence, leader, next) = (self.evidence, self.old.leader, self.next?);
        // Raft gives up a leadership transfer that takes longer than an election timeout.
        let lines =
            |one: usize| evidence.lines(one, self.end - evidence.election - SECOND, self.end);
        let first = lines(leader)
            .chain(lines(next.leader))
            .find(|line| match line.said {
                Said::HandsOver { term, .. } | Said::TakesOver { term, .. } => {
                    term + 1 >= next.term
                }
                _ => false,
            })?;
        // A leader that is told to stop hands over first, and stops then.
        let mut told = evidence.lines(leader, first.at - 5 * SECOND, first.at + SECOND / 10);
        let is_told = told.any(|line| matches!(line.said, Said::ToldToStop(_)));
        let stop = found.iter().position(|stop| {
            let is_stop = matches!(stop.what, What::Stopped { .. }) && stop.members == [leader];
            is_told && is_stop && (0..10 * SECOND).contains(&(stop.from - first.at))
        });
        let moved = || Finding::new(What::Moved { to: next.leader }, vec![leader], first.at);
        let cause = stop.map_or_else(moved, |stop| found.remove(stop));
        let mut finding = self.caused_by(cause.because([first]), Some(first.at));
        finding.change.as_mut()?.in_order = true;
        Some(finding)
    }

    /// Takes the finding about the leader that explains the change, if there is one.
    fn known(&self, found: &mut Vec<Finding>) -> Option<Finding> {
        let (old, election) = (self.old, self.evidence.election);
        let heard = old.heard_until.unwrap_or(self.end);
        // Within this window the followers heard from the leader for the last time. Who only learned of the next one does
        // not know when.
        let is_seen = old.heard_until.is_some() && self.next.is_none_or(|next| next.elected);
        let first = is_seen.then_some(heard - election - SECOND / 2);
        let window =
            first.unwrap_or(old.from)..=old.gave_up.map_or(self.end, |line| line.at + SECOND);
        let is_lost = self.next.is_some() || old.heard_until.is_some();
        let causes = found.iter().enumerate().filter(|(_, one)| match &one.what {
            _ if !one.members.contains(&old.leader) || one.change.is_some() => false,
            what if what.is_slow() => is_lost && one.overlaps(heard - election, heard + election),
            What::Paused if !is_lost => false,
            what => {
                what.takes_out()
                    && (window.contains(&one.from) || window.contains(&one.from_latest))
            }
        });
        // A process that ended explains more than a disk that was slow before, and its first end more than later ones.
        let (place, _) = causes.min_by_key(|(_, one)| (one.what.is_slow(), one.from))?;
        let mut cause = found.remove(place);
        let is_next = self.next.is_some_and(|next| next.term == old.term + 1);
        // Since when there was no leader: since this began, or since the leader was last heard from.
        let since = match &cause.what {
            what if what.is_slow() => Some(cause.from.max(heard)),
            What::CutOff { .. } if is_seen => {
                cause.from_latest = cause.from_latest.min(heard);
                cause.from = cause.from.min(heard);
                Some(cause.from_latest)
            }
            // If nobody knows when, no other leader must have come between.
            _ => {
                Some(cause.from_latest).filter(|at| !cause.is_unsure() || *at < self.end && is_next)
            }
        };
        Some(self.caused_by(cause, since))
    }

    /// Explains a change that no finding explains, by what the leader itself logged or did not log.
    fn find_out(&self) -> Option<Finding> {
        let (evidence, old) = (self.evidence, self.old);
        // A follower that still trusts a leader which asks for votes already has stood still, and missed what happened.
        let mut ignored = evidence.about(Topic::Ignored);
        let woken = ignored
            .find(|one| one.of == Some(old.leader) && (old.from..=self.end).contains(&one.from));
        let woken = woken.filter(|_| old.gave_up.is_none());
        let Some(heard) = old.heard_until.filter(|_| woken.is_none()) else {
            return Some(self.unseen(self.next?, woken.map(|one| one.lines[0])));
        };
        let mut cause = Finding::new(What::LeaderLost, vec![old.leader], heard);
        match (
            self.woke(heard),
            old.gave_up.map(|line| (line.said, line.at)),
        ) {
            (Some(woke), _) => {
                cause = cause.until(woke.at).because([woke]);
                cause.what = What::Paused;
            }
            (_, Some((Said::StepsDown, at))) => cause.until = Some(at),
            // Nobody was elected in that term, so it was not just late to hear of its successor.
            (_, Some((Said::IsBehind { peer, term }, at)))
                if self.next.is_none_or(|next| next.term > term) && at - heard < SECOND / 2 =>
            {
                cause.members.extend(evidence.place(peer));
            }
            _ => {}
        }
        let mut finding = self.caused_by(cause, Some(heard));
        // If only some followers miss it, it may have led on.
        if finding.is_seen_late() {
            finding.from_latest = self.next?.from;
        }
        Some(finding)
    }

    /// A change of which the logs tell only that there was one. It came after the last line of somebody who had a leader.
    /// `woken`: the line of a witness that has just stood still. One that has just started has missed as much.
    fn unseen(&self, next: &Leadership<'_>, woken: Option<&Record>) -> Finding {
        let (evidence, end, led) = (self.evidence, self.end, self.old.from);
        let voters = evidence.about(Topic::Leaderless);
        let voters = voters.filter(|one| one.from <= end && one.sure_until() >= end - SECOND);
        let voter = voters.max_by_key(|one| (!one.is_starting, one.from));
        let started = voter.filter(|one| one.is_starting);
        let start = started.and_then(|one| evidence.process_at(one.by[0], one.from));
        let woken = woken.or(start.map(|life| life.first()));
        let lost = voter.map(|one| one.from).or(next.elected.then_some(end));
        let line = woken.unwrap_or(next.line);
        let has_written = |one: &usize| {
            evidence
                .lines(*one, line.at, line.at)
                .any(|own| own == line)
        };
        let witness = evidence.members().find(has_written);
        let before =
            witness.and_then(|one| evidence.lines(one, led, line.at - 2 * SECOND).next_back());
        let from = lost.filter(|_| woken.is_none());
        let mut cause = Finding::new(What::LeaderLost, vec![self.old.leader], end);
        cause.from = from.or(before.map(|line| line.at)).unwrap_or(led).max(led);
        self.caused_by(cause, None)
    }

    /// The first line of a leader whose process stood still while the others lost it, if that is what happened: the same
    /// process went on, and a leader that runs, but hears from no majority for so long, steps down and logs that.
    fn woke(&self, heard: Timestamp) -> Option<&Record> {
        let (evidence, old, since) = (self.evidence, self.old, heard + SECOND / 5);
        let life = evidence.process_at(old.leader, heard)?;
        let woke = evidence.lines(old.leader, since, life.last().at).next()?;
        let is_late = woke.at > since + 2 * evidence.election
            && old.gave_up.is_none_or(|line| line.at >= woke.at);
        (is_late && old.missed.is_some() && evidence.has_all_lines(old.leader)).then_some(woke)
    }
}
