//! Corrects the times of members whose clocks differ. A message cannot arrive before it was sent, so each vote with its
//! answer, and each election with the members that learn of it, limits how far two clocks can be apart.
//!
//! Of messages that a member sends once, both ends must have a line. Messages that it repeats, and the starts and ends of
//! processes, count only if both logs are complete. Otherwise a line that is missing, since somebody has only the end of a
//! log, would look like a wrong clock.
//!
//! If all clocks can have been right within these limits, no time is changed.

use super::lives::{Life, lives};
use super::members::Writer;
use super::said::{Answer, Ballot, Role, Said, Trouble};
use super::stamp::{self, SECOND, Timestamp};
use std::collections::HashMap;

/// Means that there is no limit: larger than any real difference between clocks, in microseconds.
const NO_BOUND: i64 = i64::MAX / 8;
/// If the limits of a clock are further apart than this, in microseconds, it is corrected by as little as possible.
/// Otherwise the middle of the limits is taken.
const NARROW: i64 = SECOND;

/// Something that one member logs when it sends it, and another one when it receives it: sender, receiver (0 means all
/// members), term, and kind.
type Word = (u64, u64, u64, Kind);

/// What a member says once in a term.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Kind {
    /// It asks for a vote. `pre`: for a pre-vote, which it may repeat in the same term.
    Asks {
        pre: bool,
    },
    Answers {
        pre: bool,
    },
    /// It is candidate, so the term begins.
    Begins,
    Leads,
    HandsOver,
    /// A process of it, which has a number instead of the term.
    Starts,
    Ends,
}

/// Whether a log has everything since its member was there.
fn is_complete(lives: &[Life<'_>]) -> bool {
    lives
        .first()
        .is_some_and(|life| life.has_begun && life.is_new())
}

/// Corrects the times of all lines to one clock.
pub fn align(writers: &mut [Writer]) {
    let apart = bounds(writers);
    let Some(reference) = reference(&apart) else {
        return;
    };
    let mut known: Vec<(usize, i64)> = vec![(reference, 0)];
    for place in (0..writers.len()).filter(|place| *place != reference) {
        let least = known
            .iter()
            .map(|(other, at)| at - apart[place][*other])
            .max()
            .unwrap_or(0);
        let most = known
            .iter()
            .map(|(other, at)| at + apart[*other][place])
            .min()
            .unwrap_or(0);
        let is_bound = least > -NO_BOUND / 2 && most < NO_BOUND / 2;
        // Clocks that are right may still be in different time zones.
        let zone = stamp::zone(0.clamp(least.min(most), most.max(least)));
        let ahead = match (least..=most).contains(&zone) {
            true => zone,
            false if is_bound && most - least <= NARROW => least.midpoint(most),
            false => 0.clamp(least.min(most), most.max(least)),
        };
        known.push((place, ahead));
        let writer = &mut writers[place];
        if ahead != 0 {
            writer
                .records
                .iter_mut()
                .for_each(|record| record.at -= ahead);
            writer.member.clock_ahead_us = ahead;
            writer.member.clock_unsure_us = if is_bound { (most - least) / 2 } else { 0 };
        }
    }
}

/// For each pair of members, `[a][b]`: how far the clock of `b` can be ahead of that of `a` at most, in microseconds.
fn bounds(writers: &[Writer]) -> Vec<Vec<i64>> {
    let count = writers.len();
    let mut direct = vec![vec![NO_BOUND; count]; count];
    let coarse: Vec<i64> = writers.iter().map(resolution).collect();
    let complete: Vec<bool> = writers
        .iter()
        .map(|writer| is_complete(&lives(&writer.records)))
        .collect();
    for ((.., kind), exchange) in words(writers) {
        let pairs = exchange.pairs(kind, |place| complete[place]);
        for ((speaker, at), (listener, there)) in pairs {
            if speaker != listener {
                let bound = there - at + coarse[speaker] + coarse[listener];
                let known = &mut direct[speaker][listener];
                *known = bound.min(*known);
            }
        }
    }
    // If a clock is set while it runs, the limits contradict each other. They are widened until they do not: by a
    // millisecond, by ten, and so on up to 1000 seconds.
    let slacks = (3..10).map(|zeros| 10_i64.pow(zeros));
    for slack in [0].into_iter().chain(slacks) {
        let mut all = direct.clone();
        for bound in all.iter_mut().flatten() {
            *bound += slack;
        }
        for through in 0..count {
            for from in 0..count {
                for to in 0..count {
                    let way = all[from][through]
                        .saturating_add(all[through][to])
                        .min(NO_BOUND);
                    all[from][to] = all[from][to].min(way);
                }
            }
        }
        if (0..count).all(|place| all[place][place] >= 0) {
            return all;
        }
    }
    vec![vec![NO_BOUND; count]; count]
}

/// The member whose clock agrees with most others. The others are corrected to it.
fn reference(apart: &[Vec<i64>]) -> Option<usize> {
    let agree = |one: usize, other: usize| {
        let bounds = (apart[one][other], apart[other][one]);
        one != other && bounds.0 >= 0 && bounds.1 >= 0 && bounds.0 < NO_BOUND
    };
    let places = 0..apart.len();
    let agreeing = |one: &usize| places.clone().filter(|other| agree(*one, *other)).count();
    places.clone().rev().max_by_key(agreeing)
}

/// The resolution of the times in a log, in microseconds: old versions write milliseconds, or whole seconds.
fn resolution(writer: &Writer) -> i64 {
    let all = |unit: i64| writer.records.iter().all(|record| record.at % unit == 0);
    match () {
        () if all(SECOND) => SECOND,
        () if all(1_000) => 1_000,
        () => 0,
    }
}

/// A member, and when it sent or received something by its own clock.
type Mention = (usize, Timestamp);

/// All lines that log that the same message was sent, and all that log that it arrived.
#[derive(Default)]
struct Exchange {
    said: Vec<Mention>,
    heard: Vec<Mention>,
}

impl Exchange {
    /// Pairs each time it was sent with each time it arrived. `is_complete`: whether a member has its whole log here.
    fn pairs(self, kind: Kind, is_complete: impl Fn(usize) -> bool) -> Vec<(Mention, Mention)> {
        let Exchange { said, heard } = self;
        if matches!(kind, Kind::Asks { pre: true } | Kind::Answers { pre: true }) {
            // Connections keep the order, so repeated messages are paired in order, but only if all of them arrived.
            let mut all = said.iter().chain(&heard);
            let are_known = said.len() == heard.len() && all.all(|(place, _)| is_complete(*place));
            return said.into_iter().zip(heard).filter(|_| are_known).collect();
        }
        match said.first() {
            Some(first) => heard.into_iter().map(|heard| (*first, heard)).collect(),
            None => Vec::new(),
        }
    }
}

/// Collects everything that one member sends and another one receives.
fn words(writers: &[Writer]) -> HashMap<Word, Exchange> {
    let mut words: HashMap<Word, Exchange> = HashMap::new();
    for (place, writer) in writers.iter().enumerate() {
        let own = writer.id;
        for record in &writer.records {
            let mention = (place, record.at);
            let (said, heard) = word(own, record.said);
            if let Some(word) = said {
                words.entry(word).or_default().said.push(mention);
            }
            if let Some(word) = heard {
                words.entry(word).or_default().heard.push(mention);
            }
        }
    }
    starts(writers, &mut words);
    words
}

/// What a line says that its member has sent, and what has arrived at it.
fn word(own: u64, said: Said) -> (Option<Word>, Option<Word>) {
    match said {
        Said::Asks(Ballot { peer, term, pre }) => {
            (Some((own, peer, term, Kind::Asks { pre })), None)
        }
        Said::Answers(Ballot { peer, term, pre }, answer) => {
            let answers = answer != Answer::Ignored;
            let answer = answers.then_some((own, peer, term, Kind::Answers { pre }));
            (answer, Some((peer, own, term, Kind::Asks { pre })))
        }
        Said::Hears(Ballot { peer, term, pre }, _) if peer != own => {
            (None, Some((peer, own, term, Kind::Answers { pre })))
        }
        Said::Becomes(Role::Candidate, term) => (Some((own, 0, term, Kind::Begins)), None),
        Said::Becomes(Role::Leader, term) => (Some((own, 0, term, Kind::Leads)), None),
        Said::IsBehind { peer, term } => (None, Some((peer, 0, term, Kind::Begins))),
        Said::Follows { leader, term, .. } if leader != 0 && leader != own => {
            (None, Some((leader, 0, term, Kind::Leads)))
        }
        Said::HandsOver { peer, term } => (Some((own, peer, term, Kind::HandsOver)), None),
        Said::TakesOver { peer, term } => (None, Some((peer, own, term, Kind::HandsOver))),
        _ => (None, None),
    }
}

/// Adds the limits that follow from the starts and ends of processes: nobody connects to a process before it has
/// started, and nobody loses it before it was told to stop or wrote its last line.
fn starts(writers: &[Writer], words: &mut HashMap<Word, Exchange>) {
    let all: Vec<_> = writers
        .iter()
        .map(|writer| lives(&writer.records))
        .collect();
    let places = || (0..writers.len()).filter(|place| is_complete(&all[*place]));
    for place in places() {
        let id = &writers[place].id;
        for other in places().filter(|other| *other != place) {
            let presences = presences(&writers[other], *id);
            // Otherwise one of the two logs is incomplete, and the processes cannot be matched.
            if presences.len() != all[place].len() {
                continue;
            }
            for (number, (life, (reached, lost))) in all[place].iter().zip(presences).enumerate() {
                let told = life.find(|said| matches!(said, Said::ToldToStop(_)));
                let last = (number + 1 < all[place].len()).then(|| life.last());
                let ended = told.or(last).map(|line| line.at);
                let begun = (Some(life.first().at), Some(reached));
                for (kind, (said, heard)) in [(Kind::Starts, begun), (Kind::Ends, (ended, lost))] {
                    if let (Some(said), Some(heard)) = (said, heard) {
                        let exchange = words
                            .entry((*id, writers[other].id, number as u64, kind))
                            .or_default();
                        exchange.said.push((place, said));
                        exchange.heard.push((other, heard));
                    }
                }
            }
        }
    }
}

/// The times during which a member was connected to another one: the start, and the end if it lost the connection.
fn presences(writer: &Writer, peer: u64) -> Vec<(Timestamp, Option<Timestamp>)> {
    // A member that receives a snapshot connects again at once. No process restarts that quickly.
    const SHORT: i64 = SECOND / 5;
    let mut presences: Vec<(Timestamp, Option<Timestamp>)> = Vec::new();
    for record in &writer.records {
        match record.said {
            Said::Reaches { peer: reached } if reached == peer => match presences.last_mut() {
                Some((_, lost)) if lost.is_none_or(|lost| record.at - lost < SHORT) => *lost = None,
                _ => presences.push((record.at, None)),
            },
            Said::Misses {
                peer: missed,
                why: Trouble::Ended | Trouble::Left | Trouble::Refused,
            } if missed == peer => {
                if let Some((_, lost)) = presences.last_mut() {
                    lost.get_or_insert(record.at);
                }
            }
            _ => {}
        }
    }
    presences
}
