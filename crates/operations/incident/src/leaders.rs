//! Who was leader when, and when it was lost: by its own lines, or by those of its followers.

use super::members::Writer;
use super::said::{Answer, Record, Role, Said, Slow, Topic};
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
    pub elected: bool,
    /// The line that names it as leader.
    pub line: &'a Record,
    /// Its own line that says that it leads no more, if that came before the next leader.
    pub gave_up: Option<&'a Record>,
    /// The line with which the first follower that had lost it asked for votes.
    pub missed: Option<&'a Record>,
    /// The latest time at which the followers can have heard from it: when it gave up, or one election timeout before it
    /// was missed.
    pub heard_until: Option<Timestamp>,
    /// When the next leader was elected.
    pub until: Option<Timestamp>,
}

/// All leaders, in order of time. `begin`: the time of the first line.
pub fn leaderships(writers: &[Writer], election: i64, begin: Timestamp) -> Vec<Leadership<'_>> {
    let (mut all, before) = named(writers);
    // The best sources are the leader's own line and those of its voters, otherwise that of the first member that
    // learned of it.
    all.shared_sort_by_key(|one| (one.term, !one.elected, one.from));
    all.dedup_by_key(|one| one.term);
    all.shared_sort_by_key(|one| one.from);
    let (begun, term) = all
        .first()
        .map_or((Timestamp::MAX, u64::MAX), |one| (one.from, one.term));
    let first = before.into_iter().min_by_key(|one| one.from);
    if let Some(mut first) = first.filter(|first| first.from <= begun) {
        let is_same = |next: &Leadership<'_>| next.leader == first.leader && !next.elected;
        if term != first.term || !all.first().is_some_and(is_same) {
            // A term has one leader.
            first.term = first.term.min(term.saturating_sub(1));
            all.insert(0, first);
        }
        (all[0].from, all[0].elected) = (begin, false);
    }
    for place in 0..all.len() {
        all[place].until = all.get(place + 1).map(|next| next.from);
        all[place].find_end(writers, election);
    }
    all
}

/// The leaders that lines name when they begin to lead, and those that they name only later.
fn named(writers: &[Writer]) -> (Vec<Leadership<'_>>, Vec<Leadership<'_>>) {
    let (mut claims, mut before) = (Vec::new(), Vec::new());
    let place = |id: u64| writers.iter().position(|writer| writer.id == id);
    for (by, writer) in writers.iter().enumerate() {
        // When it answered a candidate of each term.
        let mut voted: HashMap<u64, Timestamp> = HashMap::new();
        for line in &writer.records {
            let leads = |leader, term, elected| Leadership {
                leader,
                term,
                from: line.at,
                elected,
                line,
                gave_up: None,
                missed: None,
                heard_until: None,
                until: None,
            };
            match line.said {
                Said::Becomes(Role::Leader, term) => claims.push(leads(by, term, true)),
                Said::Answers(ballot, answer) if !ballot.pre && answer != Answer::Ignored => {
                    voted.extend([(ballot.term, line.at)])
                }
                Said::Follows {
                    leader,
                    before: lost,
                    term,
                } => {
                    // If there is another leader at once, it has a later term.
                    let earlier = term.saturating_sub(u64::from(leader != 0));
                    before.extend(place(lost).map(|lost| leads(lost, earlier, false)));
                    // A voter learns of the result soon, or by chance.
                    let is_voter = voted.get(&term).is_some_and(|at| line.at - at < 2 * SECOND);
                    claims.extend(place(leader).map(|one| leads(one, term, is_voter || one == by)));
                }
                Said::Slow(Slow::Heartbeat, _) => before.push(leads(by, 0, false)),
                _ => {}
            }
        }
    }
    (claims, before)
}

impl<'a> Leadership<'a> {
    fn find_end(&mut self, writers: &'a [Writer], election: i64) {
        let (id, until) = (
            writers[self.leader].id,
            self.until.unwrap_or(Timestamp::MAX),
        );
        let mut lives = writers[self.leader]
            .between(self.from, until)
            .split(is_restart);
        let own = lives.next().unwrap_or_default();
        self.gave_up = own.iter().find(|line| match line.said {
            Said::IsBehind { term, .. } => term >= self.term + u64::from(self.elected),
            Said::Follows { before, term, .. } => before == id && term >= self.term,
            Said::Tells { topic, .. } => topic == Topic::Leaderless && !self.elected,
            said => said == Said::StepsDown,
        });
        let followers = writers.iter().filter(|one| one.id != id);
        let lost = |one: &'a Writer| lost(one.between(self.from, until), (id, self.term));
        let mut lost: Vec<&Record> = followers.clone().filter_map(lost).collect();
        lost.shared_sort_by_key(|line| line.at);
        // A follower that is cut off loses it alone. It is gone when so many have lost it that the rest is no majority.
        let enough = lost.get(writers.len().div_ceil(2) - 1);
        let ends = enough.copied().into_iter().chain(self.gave_up);
        let last = lost.last().filter(|last| {
            let goes_on = |lines: &[Record], us: i64| {
                lines.last().is_some_and(|line| line.at >= last.at + us)
            };
            let watching = followers.filter(|one| goes_on(&one.records, 0)).count();
            self.until.is_some() || lost.len() >= watching && !goes_on(own, 2 * election)
        });
        let Some(gone) = ends.map(|line| line.at).min().or(last.map(|last| last.at)) else {
            return;
        };
        // A voter also loses its leader when that hands over.
        let is_missed = |line: &&Record| {
            line.at >= gone - 2 * election && !matches!(line.said, Said::Follows { .. })
        };
        self.missed = lost.into_iter().find(is_missed);
        let heard = self.missed.map(|missed| missed.at - election).into_iter();
        let heard = heard.chain(self.gave_up.map(|line| line.at)).min();
        self.heard_until = heard.map(|heard| heard.max(self.from));
    }
}

fn is_restart(line: &Record) -> bool {
    matches!(line.said, Said::Restarts { .. })
}

/// The line with which a follower lost this leader of this term, unless it found it again. A new process has to find it first.
fn lost(lines: &[Record], led: (u64, u64)) -> Option<&Record> {
    let follows =
        |said| matches!(said, Said::Follows { leader, term, .. } if (leader, term) == led);
    let mut since = lines.rsplit(|line| follows(line.said)).next()?.iter();
    let is_new = since.clone().any(is_restart);
    since.find(|line| match line.said {
        Said::Campaigns { .. } | Said::Follows { leader: 0, .. } => !is_new,
        Said::Answers(ballot, Answer::Granted) => ballot.pre && !is_new,
        _ => false,
    })
}
