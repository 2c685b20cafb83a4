//! Who was leader when, and when it was lost: by its own lines, or by those of its followers.

use super::log_event::{LogEvent, LoggedRole, Record, SlowOp, Symptom, VoteReply};
use super::members::MemberLog;
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::HashMap;

/// The time during which a member is leader in a term.
#[derive(Clone, Debug)]
pub struct Leadership<'a> {
    /// The index of the leader among the members.
    pub leader: usize,
    pub term: u64,
    /// Since when it is known to be leader.
    pub from: Timestamp,
    /// Whether it was elected then. Otherwise it may have been leader for long: no line of its own tells when it was elected,
    /// nor one of its voters.
    pub was_elected: bool,
    /// The line that names it as leader.
    pub line: &'a Record,
    /// Its own line that says that it leads no more, if that came before the next leader.
    pub step_down_line: Option<&'a Record>,
    /// The line with which the first follower that had lost it asked for votes.
    pub timeout_line: Option<&'a Record>,
    /// The latest time at which the followers can have heard from it: when it gave up, or one election timeout before it
    /// was missed.
    pub last_contact: Option<Timestamp>,
    /// When the next leader was elected.
    pub until: Option<Timestamp>,
}

/// All leaders, in order of time. `logs_start`: the time of the first line.
pub fn find_leaderships(
    logs: &[MemberLog],
    election: i64,
    logs_start: Timestamp,
) -> Vec<Leadership<'_>> {
    let (mut terms, before) = leader_mentions(logs);
    // The best sources are the leader's own line and those of its voters, otherwise that of the first member that
    // learned of it.
    terms.shared_sort_by_key(|led| (led.term, !led.was_elected, led.from));
    terms.dedup_by_key(|led| led.term);
    terms.shared_sort_by_key(|led| led.from);
    let (start, term) = terms
        .first()
        .map_or((Timestamp::MAX, u64::MAX), |led| (led.from, led.term));
    let first = before.into_iter().min_by_key(|led| led.from);
    if let Some(mut first) = first.filter(|first| first.from <= start) {
        let is_same = |next: &Leadership<'_>| next.leader == first.leader && !next.was_elected;
        if term != first.term || !terms.first().is_some_and(is_same) {
            // A term has one leader.
            first.term = first.term.min(term.saturating_sub(1));
            terms.insert(0, first);
        }
        (terms[0].from, terms[0].was_elected) = (logs_start, false);
    }
    for index in 0..terms.len() {
        terms[index].until = terms.get(index + 1).map(|next| next.from);
        terms[index].find_end(logs, election);
    }
    terms
}

/// The leaders that lines name when they begin to lead, and those that they name only later.
fn leader_mentions(logs: &[MemberLog]) -> (Vec<Leadership<'_>>, Vec<Leadership<'_>>) {
    let (mut claims, mut before) = (Vec::new(), Vec::new());
    let index_of = |id: u64| logs.iter().position(|log| log.id == id);
    for (by, log) in logs.iter().enumerate() {
        // When it answered a candidate of each term.
        let mut voted: HashMap<u64, Timestamp> = HashMap::new();
        for line in &log.records {
            let leads = |leader, term, was_elected| Leadership {
                leader,
                term,
                from: line.at,
                was_elected,
                line,
                step_down_line: None,
                timeout_line: None,
                last_contact: None,
                until: None,
            };
            match line.event {
                LogEvent::Becomes(LoggedRole::Leader, term) => claims.push(leads(by, term, true)),
                LogEvent::Answers(ballot, answer)
                    if !ballot.pre && answer != VoteReply::Ignored =>
                {
                    voted.extend([(ballot.term, line.at)])
                }
                LogEvent::Follows {
                    leader,
                    before: lost,
                    term,
                } => {
                    // If there is another leader at once, it has a later term.
                    let earlier = term.saturating_sub(u64::from(leader != 0));
                    before.extend(index_of(lost).map(|lost| leads(lost, earlier, false)));
                    // A voter learns of the result soon, or by chance.
                    let is_voter = voted.get(&term).is_some_and(|at| line.at - at < 2 * SECOND);
                    claims.extend(
                        index_of(leader).map(|index| leads(index, term, is_voter || index == by)),
                    );
                }
                LogEvent::Slow(SlowOp::Heartbeat, _) => before.push(leads(by, 0, false)),
                _ => {}
            }
        }
    }
    (claims, before)
}

impl<'a> Leadership<'a> {
    fn find_end(&mut self, logs: &'a [MemberLog], election: i64) {
        let (id, until) = (logs[self.leader].id, self.until.unwrap_or(Timestamp::MAX));
        let mut processes = logs[self.leader]
            .lines_between(self.from, until)
            .split(is_restart);
        let own_lines = processes.next().unwrap_or_default();
        self.step_down_line = own_lines.iter().find(|line| match line.event {
            LogEvent::IsBehind { term, .. } => term >= self.term + u64::from(self.was_elected),
            LogEvent::Follows { before, term, .. } => before == id && term >= self.term,
            LogEvent::Tells { topic: symptom, .. } => {
                symptom == Symptom::Leaderless && !self.was_elected
            }
            event => event == LogEvent::StepsDown,
        });
        let followers = logs.iter().filter(|log| log.id != id);
        let lost = |log: &'a MemberLog| {
            leader_lost_line(log.lines_between(self.from, until), (id, self.term))
        };
        let mut lost: Vec<&Record> = followers.clone().filter_map(lost).collect();
        lost.shared_sort_by_key(|line| line.at);
        // A follower that is cut off loses it alone. It is gone when so many have lost it that the rest is no majority.
        let enough = lost.get(logs.len().div_ceil(2) - 1);
        let ends = enough.copied().into_iter().chain(self.step_down_line);
        let last = lost.last().filter(|last| {
            let continues = |lines: &[Record], us: i64| {
                lines.last().is_some_and(|line| line.at >= last.at + us)
            };
            let watching = followers.filter(|log| continues(&log.records, 0)).count();
            self.until.is_some() || lost.len() >= watching && !continues(own_lines, 2 * election)
        });
        let Some(gone) = ends.map(|line| line.at).min().or(last.map(|last| last.at)) else {
            return;
        };
        // A voter also loses its leader when that hands over.
        let is_missed = |line: &&Record| {
            line.at >= gone - 2 * election && !matches!(line.event, LogEvent::Follows { .. })
        };
        self.timeout_line = lost.into_iter().find(is_missed);
        let heard = self
            .timeout_line
            .map(|missed| missed.at - election)
            .into_iter();
        let heard = heard.chain(self.step_down_line.map(|line| line.at)).min();
        self.last_contact = heard.map(|heard| heard.max(self.from));
    }
}

fn is_restart(line: &Record) -> bool {
    matches!(line.event, LogEvent::Restarts { .. })
}

/// The line with which a follower lost this leader of this term, unless it found it again. A new process has to find it first.
fn leader_lost_line(lines: &[Record], led: (u64, u64)) -> Option<&Record> {
    let follows =
        |event| matches!(event, LogEvent::Follows { leader, term, .. } if (leader, term) == led);
    let mut since = lines.rsplit(|line| follows(line.event)).next()?.iter();
    let is_new = since.clone().any(is_restart);
    since.find(|line| match line.event {
        LogEvent::Campaigns { .. } | LogEvent::Follows { leader: 0, .. } => !is_new,
        LogEvent::Answers(ballot, VoteReply::Granted) => ballot.pre && !is_new,
        _ => false,
    })
}
