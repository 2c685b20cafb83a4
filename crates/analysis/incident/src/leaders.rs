//! Reconstructs which member was leader when, from the logs of the leaders and their followers.

use super::log_event::{LogEvent, LoggedRole, Record, SlowOp, Symptom, VoteReply};
use super::members::MemberLog;
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::HashMap;

/// The period during which one member is leader in one term.
#[derive(Clone, Debug)]
pub(crate) struct Leadership<'a> {
    /// The leader's member index.
    pub leader: usize,
    pub term: u64,
    /// The number of times that the term had decreased in the log of `evidence_line`. Terms start again after a restore.
    term_resets: u32,
    /// The earliest time at which the member is known to be leader.
    pub from: Timestamp,
    /// Whether `from` is the time of the election. If the logs don't show the election, it may have been much earlier.
    pub is_election_logged: bool,
    /// The log line that names the member as leader.
    pub evidence_line: &'a Record,
    /// The line in which the leader logged stepping down. `None` unless it did so before the next leader was elected.
    pub step_down_line: Option<&'a Record>,
    /// The log line in which the first follower timed out on this leader and campaigned.
    pub follower_timeout_line: Option<&'a Record>,
    /// An upper bound on the time of the leader's last contact with its followers, if known. It is the earlier of two
    /// times: the leader's step-down, and the first follower's timeout minus the election timeout.
    pub last_contact: Option<Timestamp>,
    /// The time of the next leader's election, if any.
    pub next_elected_at: Option<Timestamp>,
}

/// Returns the tenure of each leader, in chronological order. `logs_start` is the time of the first log line.
pub(crate) fn find_leaderships(
    logs: &[MemberLog],
    election: i64,
    logs_start: Timestamp,
) -> Vec<Leadership<'_>> {
    let (mut terms, before) = leader_mentions(logs);
    // For each term, prefer the line of the leader or a voter, and otherwise the first member to learn of the leader.
    terms.shared_sort_by_key(|led| (led.term_resets, led.term, !led.is_election_logged, led.from));
    terms.dedup_by_key(|led| (led.term_resets, led.term));
    terms.shared_sort_by_key(|led| led.from);
    terms.dedup_by(|next, led| {
        (next.leader, next.term) == (led.leader, led.term) && !next.is_election_logged
    });
    let first_known = terms.first().map(|led| (led.from, led.term));
    let (start, term) = first_known.unwrap_or((Timestamp::MAX, u64::MAX));
    let first = before.into_iter().min_by_key(|led| led.from);
    if let Some(mut first) = first.filter(|first| first.from <= start) {
        let is_same =
            |next: &Leadership<'_>| next.leader == first.leader && !next.is_election_logged;
        if term != first.term || !terms.first().is_some_and(is_same) {
            // A term has at most one leader.
            first.term = first.term.min(term.saturating_sub(1));
            terms.insert(0, first);
        }
        (terms[0].from, terms[0].is_election_logged) = (logs_start, false);
    }
    for index in 0..terms.len() {
        terms[index].next_elected_at = terms.get(index + 1).map(|next| next.from);
        let next_term = terms.get(index + 1).map(|next| next.term);
        terms[index].fill_end_details(logs, election, next_term);
    }
    terms
}

/// Returns two lists of leader tenures. The first comes from lines that announce a new leader. The second comes from
/// lines that only imply that a member was already leader, such as "lost leader X".
fn leader_mentions(logs: &[MemberLog]) -> (Vec<Leadership<'_>>, Vec<Leadership<'_>>) {
    let (mut claims, mut earlier) = (Vec::new(), Vec::new());
    let index_of = |id: u64| logs.iter().position(|log| log.id == id);
    for (observer, log) in logs.iter().enumerate() {
        // The time at which this member answered a vote request, by term.
        let mut voted: HashMap<u64, Timestamp> = HashMap::new();
        let (mut term_resets, mut last_term) = (0, 0);
        for line in &log.records {
            if let LogEvent::RoleChanged(_, term) = line.event {
                term_resets += u32::from(term < std::mem::replace(&mut last_term, term));
            }
            let leads = |leader, term, was_elected| Leadership {
                leader,
                term,
                term_resets,
                from: line.at,
                is_election_logged: was_elected,
                evidence_line: line,
                step_down_line: None,
                follower_timeout_line: None,
                last_contact: None,
                next_elected_at: None,
            };
            match line.event {
                LogEvent::RoleChanged(LoggedRole::Leader, term) => {
                    claims.push(leads(observer, term, true))
                }
                LogEvent::VoteRequestHandled(ballot, reply)
                    if !ballot.is_pre_vote && reply != VoteReply::Ignored =>
                {
                    voted.extend([(ballot.term, line.at)])
                }
                LogEvent::LeaderChanged {
                    leader,
                    previous_leader,
                    term,
                } => {
                    // If a new leader follows immediately, `term` is the new leader's term.
                    let old_term = term.saturating_sub(u64::from(leader != 0));
                    earlier
                        .extend(index_of(previous_leader).map(|lost| leads(lost, old_term, false)));
                    // The line dates the election only if this member has just voted in it.
                    let is_voter = voted.get(&term).is_some_and(|at| line.at - at < 2 * SECOND);
                    let claim = |index| leads(index, term, is_voter || index == observer);
                    claims.extend(index_of(leader).map(claim));
                }
                LogEvent::Slow(SlowOp::Heartbeat, _) => earlier.push(leads(observer, 0, false)),
                _ => {}
            }
        }
    }
    (claims, earlier)
}

impl<'a> Leadership<'a> {
    fn fill_end_details(&mut self, logs: &'a [MemberLog], election: i64, next_term: Option<u64>) {
        let (id, until) = (
            logs[self.leader].id,
            self.next_elected_at.unwrap_or(Timestamp::MAX),
        );
        let lines = |log: &'a MemberLog| log.lines_between(self.from, until);
        let mut processes = lines(&logs[self.leader]).split(is_restart);
        let own_lines = processes.next().unwrap_or_default();
        self.step_down_line = own_lines.iter().find(|line| match line.event {
            LogEvent::HigherTermSeen { term, .. } => {
                term >= self.term + u64::from(self.is_election_logged)
            }
            LogEvent::LeaderChanged {
                previous_leader,
                term,
                ..
            } => previous_leader == id && term >= self.term,
            LogEvent::SymptomReported { symptom, .. } => {
                symptom == Symptom::Leaderless && !self.is_election_logged
            }
            event => event == LogEvent::StepsDown,
        });
        let followers = logs.iter().filter(|log| log.id != id);
        let lost = |log| lost_contact_line(log, lines(log), (id, self.term), election);
        let mut lost: Vec<&Record> = followers.clone().filter_map(lost).collect();
        lost.shared_sort_by_key(|line| line.at);
        // A single follower may just be partitioned. The leader is gone once its remaining followers are no quorum.
        let quorum_loss_line = lost.get(logs.len().div_ceil(2) - 1);
        let ends = quorum_loss_line
            .copied()
            .into_iter()
            .chain(self.step_down_line);
        let last = lost.last().filter(|last| {
            let continues =
                |lines: &[Record], us| lines.last().is_some_and(|line| line.at >= last.at + us);
            let watching = followers.filter(|log| continues(&log.records, 0)).count();
            self.next_elected_at.is_some()
                || lost.len() >= watching && !continues(own_lines, 2 * election)
        });
        let Some(lost_at) = ends.map(|line| line.at).min().or(last.map(|last| last.at)) else {
            return;
        };
        // A follower also logs the loss of its leader during a leadership transfer, which isn't a timeout. One that
        // times out much later was paused.
        let is_missed = |line: &&Record| {
            (lost_at - 2 * election..=lost_at + 3 * election).contains(&line.at)
                && !matches!(line.event, LogEvent::LeaderChanged { .. })
        };
        // Without pre-vote, a minority can raise its term and depose a leader that still has a quorum. Its earlier
        // timeouts then say nothing about the leader.
        let is_disrupted = self.step_down_line.is_some_and(|down| {
            let is_pre_vote = |line: &Record| matches!(line.event, LogEvent::RoleChanged(LoggedRole::PreCandidate, _));
            matches!(down.event, LogEvent::HigherTermSeen { term, .. } if next_term.is_none_or(|next| next > term))
                && quorum_loss_line.is_none_or(|line| line.at >= down.at)
                && !logs.iter().flat_map(lines).any(is_pre_vote)
        });
        self.follower_timeout_line = lost.into_iter().find(is_missed).filter(|_| !is_disrupted);
        let last_contact = self
            .follower_timeout_line
            .map(|missed| missed.at - election);
        let ends = [last_contact, self.step_down_line.map(|line| line.at)];
        self.last_contact = ends.into_iter().flatten().min().map(|at| at.max(self.from));
    }
}

fn is_restart(line: &Record) -> bool {
    matches!(line.event, LogEvent::RaftStarted { .. })
}

/// Returns the line among a follower's `lines` that shows its final loss of contact with the leader `led`, given as
/// `(ID, term)`. Returns `None` if the follower restarted, because a new process always starts without a leader, or if
/// it may have lost the leader before its `log` begins.
fn lost_contact_line<'a>(
    log: &MemberLog,
    lines: &'a [Record],
    led: (u64, u64),
    election: i64,
) -> Option<&'a Record> {
    let follows = |event| matches!(event, LogEvent::LeaderChanged { leader, term, .. } if (leader, term) == led);
    let since = lines.rsplit(|line| follows(line.event)).next()?;
    let is_loss = |line: &Record| match line.event {
        LogEvent::ElectionStarted { .. } | LogEvent::LeaderChanged { leader: 0, .. } => true,
        LogEvent::VoteRequestHandled(ballot, VoteReply::Granted) => ballot.is_pre_vote,
        _ => false,
    };
    let index = since.iter().position(is_loss)?;
    let lost = &since[index];
    // The next change of leader names the one that the member had, if any.
    let before = since[index..].iter().find_map(|line| match line.event {
        LogEvent::LeaderChanged {
            previous_leader, ..
        } => Some(previous_leader),
        _ => None,
    });
    // A member without a leader campaigns at least every two election timeouts, unless it learns of a new term.
    let is_first = || {
        let is_new_term = |line: &Record| {
            matches!(
                line.event,
                LogEvent::HigherTermSeen { .. } | LogEvent::RoleChanged(..)
            )
        };
        log.records[0].at < lost.at - 2 * election && !since[..index].iter().any(is_new_term)
    };
    let had_leader =
        since.len() < lines.len() || before.map_or_else(is_first, |before| before == led.0);
    (had_leader && !since.iter().any(is_restart)).then_some(lost)
}
