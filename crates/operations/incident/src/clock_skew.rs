//! Corrects the times of members whose clocks differ. A message cannot arrive before it was sent, so each vote with its
//! answer, and each election with the members that learn of it, limits how far two clocks can be apart.
//!
//! Of messages that a member sends once, both ends must have a line. Messages that it repeats, and the starts and ends of
//! processes, count only if both logs are complete. Otherwise a line that is missing, since somebody has only the end of a
//! log, would look like a wrong clock.
//!
//! If all clocks can have been right within these limits, no time is changed.

use super::log_event::{Ballot, LogEvent, LoggedRole, PeerError, VoteReply};
use super::members::MemberLog;
use super::processes::{ProcessLog, split_processes};
use super::stamp::{self, SECOND, Timestamp};
use std::collections::HashMap;

/// Means that there is no limit: larger than any real difference between clocks, in microseconds.
const UNBOUNDED: i64 = i64::MAX / 8;
/// If the limits of a clock are further apart than this, in microseconds, it is corrected by as little as possible.
/// Otherwise the middle of the limits is taken.
const MAX_MIDPOINT_RANGE_US: i64 = SECOND;

/// Something that one member logs when it sends it, and another one when it receives it: sender, receiver (0 means all
/// members), term, and kind.
type MessageKey = (u64, u64, u64, MessageKind);

/// What a member says once in a term.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum MessageKind {
    /// It asks for a vote. `pre`: for a pre-vote, which it may repeat in the same term.
    VoteRequest {
        pre_vote: bool,
    },
    VoteResponse {
        pre_vote: bool,
    },
    /// It is candidate, so the term begins.
    NewTerm,
    Elected,
    Transfer,
    /// A process of it, which has a number instead of the term.
    ProcessStart,
    ProcessEnd,
}

/// Whether a log has everything since its member was there.
fn is_log_complete(processes: &[ProcessLog<'_>]) -> bool {
    processes
        .first()
        .is_some_and(|process| process.has_start && process.is_first_boot())
}

/// Corrects the times of all lines to one clock.
pub fn align_clocks(logs: &mut [MemberLog]) {
    let bounds = skew_bounds(logs);
    let Some(reference) = reference_clock(&bounds) else {
        return;
    };
    let mut known: Vec<(usize, i64)> = vec![(reference, 0)];
    for index in (0..logs.len()).filter(|index| *index != reference) {
        let min = known
            .iter()
            .map(|(other, at)| at - bounds[index][*other])
            .max()
            .unwrap_or(0);
        let max = known
            .iter()
            .map(|(other, at)| at + bounds[*other][index])
            .min()
            .unwrap_or(0);
        let is_bound = min > -UNBOUNDED / 2 && max < UNBOUNDED / 2;
        // Clocks that are right may still be in different time zones.
        let zone = stamp::round_to_zone_offset(0.clamp(min.min(max), max.max(min)));
        let ahead = match (min..=max).contains(&zone) {
            true => zone,
            false if is_bound && max - min <= MAX_MIDPOINT_RANGE_US => min.midpoint(max),
            false => 0.clamp(min.min(max), max.max(min)),
        };
        known.push((index, ahead));
        let log = &mut logs[index];
        if ahead != 0 {
            log.records.iter_mut().for_each(|record| record.at -= ahead);
            log.member.clock_ahead_us = ahead;
            log.member.clock_unsure_us = if is_bound { (max - min) / 2 } else { 0 };
        }
    }
}

/// For each pair of members, `[a][b]`: how far the clock of `b` can be ahead of that of `a` at most, in microseconds.
fn skew_bounds(logs: &[MemberLog]) -> Vec<Vec<i64>> {
    let count = logs.len();
    let mut direct = vec![vec![UNBOUNDED; count]; count];
    let coarse: Vec<i64> = logs.iter().map(resolution_us).collect();
    let complete: Vec<bool> = logs
        .iter()
        .map(|log| is_log_complete(&split_processes(&log.records)))
        .collect();
    for ((.., kind), exchange) in collect_messages(logs) {
        let pairs = exchange.into_pairs(kind, |index| complete[index]);
        for ((sender, at), (receiver, arrived)) in pairs {
            if sender != receiver {
                let bound = arrived - at + coarse[sender] + coarse[receiver];
                let known = &mut direct[sender][receiver];
                *known = bound.min(*known);
            }
        }
    }
    // If a clock is set while it runs, the limits contradict each other. They are widened until they do not: by a
    // millisecond, by ten, and so on up to 1000 seconds.
    let slacks = (3..10).map(|zeros| 10_i64.pow(zeros));
    for slack in [0].into_iter().chain(slacks) {
        let mut bounds = direct.clone();
        for bound in bounds.iter_mut().flatten() {
            *bound += slack;
        }
        for via in 0..count {
            for from in 0..count {
                for to in 0..count {
                    let sum = bounds[from][via]
                        .saturating_add(bounds[via][to])
                        .min(UNBOUNDED);
                    bounds[from][to] = bounds[from][to].min(sum);
                }
            }
        }
        if (0..count).all(|index| bounds[index][index] >= 0) {
            return bounds;
        }
    }
    vec![vec![UNBOUNDED; count]; count]
}

/// The member whose clock agrees with most others. The others are corrected to it.
fn reference_clock(skews: &[Vec<i64>]) -> Option<usize> {
    let agree = |a: usize, b: usize| {
        let bounds = (skews[a][b], skews[b][a]);
        a != b && bounds.0 >= 0 && bounds.1 >= 0 && bounds.0 < UNBOUNDED
    };
    let members = 0..skews.len();
    let agreeing = |a: &usize| members.clone().filter(|b| agree(*a, *b)).count();
    members.clone().rev().max_by_key(agreeing)
}

/// The resolution of the times in a log, in microseconds: old versions write milliseconds, or whole seconds.
fn resolution_us(log: &MemberLog) -> i64 {
    let all_divide = |unit: i64| log.records.iter().all(|record| record.at % unit == 0);
    match () {
        () if all_divide(SECOND) => SECOND,
        () if all_divide(1_000) => 1_000,
        () => 0,
    }
}

/// A member, and when it sent or received something by its own clock.
type MemberTime = (usize, Timestamp);

/// All lines that log that the same message was sent, and all that log that it arrived.
#[derive(Default)]
struct MessageTimes {
    sent: Vec<MemberTime>,
    received: Vec<MemberTime>,
}

impl MessageTimes {
    /// Pairs each time it was sent with each time it arrived. `is_complete`: whether a member has its whole log here.
    fn into_pairs(
        self,
        kind: MessageKind,
        is_complete: impl Fn(usize) -> bool,
    ) -> Vec<(MemberTime, MemberTime)> {
        let MessageTimes { sent, received } = self;
        if matches!(
            kind,
            MessageKind::VoteRequest { pre_vote: true }
                | MessageKind::VoteResponse { pre_vote: true }
        ) {
            // Connections keep the order, so repeated messages are paired in order, but only if all of them arrived.
            let mut ends = sent.iter().chain(&received);
            let are_known =
                sent.len() == received.len() && ends.all(|(index, _)| is_complete(*index));
            return sent
                .into_iter()
                .zip(received)
                .filter(|_| are_known)
                .collect();
        }
        match sent.first() {
            Some(first) => received
                .into_iter()
                .map(|received| (*first, received))
                .collect(),
            None => Vec::new(),
        }
    }
}

/// Collects everything that one member sends and another one receives.
fn collect_messages(logs: &[MemberLog]) -> HashMap<MessageKey, MessageTimes> {
    let mut messages: HashMap<MessageKey, MessageTimes> = HashMap::new();
    for (index, log) in logs.iter().enumerate() {
        let id = log.id;
        for record in &log.records {
            let time = (index, record.at);
            let (sent, received) = message_keys(id, record.event);
            if let Some(key) = sent {
                messages.entry(key).or_default().sent.push(time);
            }
            if let Some(key) = received {
                messages.entry(key).or_default().received.push(time);
            }
        }
    }
    add_process_events(logs, &mut messages);
    messages
}

/// What a line says that its member has sent, and what has arrived at it.
fn message_keys(id: u64, event: LogEvent) -> (Option<MessageKey>, Option<MessageKey>) {
    match event {
        LogEvent::Asks(Ballot {
            peer,
            term,
            pre: pre_vote,
        }) => (
            Some((id, peer, term, MessageKind::VoteRequest { pre_vote })),
            None,
        ),
        LogEvent::Answers(
            Ballot {
                peer,
                term,
                pre: pre_vote,
            },
            answer,
        ) => {
            let answers = answer != VoteReply::Ignored;
            let answer =
                answers.then_some((id, peer, term, MessageKind::VoteResponse { pre_vote }));
            (
                answer,
                Some((peer, id, term, MessageKind::VoteRequest { pre_vote })),
            )
        }
        LogEvent::Hears(
            Ballot {
                peer,
                term,
                pre: pre_vote,
            },
            _,
        ) if peer != id => (
            None,
            Some((peer, id, term, MessageKind::VoteResponse { pre_vote })),
        ),
        LogEvent::Becomes(LoggedRole::Candidate, term) => {
            (Some((id, 0, term, MessageKind::NewTerm)), None)
        }
        LogEvent::Becomes(LoggedRole::Leader, term) => {
            (Some((id, 0, term, MessageKind::Elected)), None)
        }
        LogEvent::IsBehind { peer, term } => (None, Some((peer, 0, term, MessageKind::NewTerm))),
        LogEvent::Follows { leader, term, .. } if leader != 0 && leader != id => {
            (None, Some((leader, 0, term, MessageKind::Elected)))
        }
        LogEvent::HandsOver { peer, term } => (Some((id, peer, term, MessageKind::Transfer)), None),
        LogEvent::TakesOver { peer, term } => (None, Some((peer, id, term, MessageKind::Transfer))),
        _ => (None, None),
    }
}

/// Adds the limits that follow from the starts and ends of processes: nobody connects to a process before it has
/// started, and nobody loses it before it was told to stop or wrote its last line.
fn add_process_events(logs: &[MemberLog], messages: &mut HashMap<MessageKey, MessageTimes>) {
    let processes: Vec<_> = logs
        .iter()
        .map(|log| split_processes(&log.records))
        .collect();
    let members = || (0..logs.len()).filter(|index| is_log_complete(&processes[*index]));
    for index in members() {
        let id = &logs[index].id;
        for other in members().filter(|other| *other != index) {
            let intervals = connected_intervals(&logs[other], *id);
            // Otherwise one of the two logs is incomplete, and the processes cannot be matched.
            if intervals.len() != processes[index].len() {
                continue;
            }
            for (number, (process, (reached, lost))) in
                processes[index].iter().zip(intervals).enumerate()
            {
                let signal = process.find(|sent| matches!(sent, LogEvent::ToldToStop(_)));
                let last = (number + 1 < processes[index].len()).then(|| process.last());
                let ended = signal.or(last).map(|line| line.at);
                let started = (Some(process.first().at), Some(reached));
                for (kind, (sent, received)) in [
                    (MessageKind::ProcessStart, started),
                    (MessageKind::ProcessEnd, (ended, lost)),
                ] {
                    if let (Some(sent), Some(received)) = (sent, received) {
                        let exchange = messages
                            .entry((*id, logs[other].id, number as u64, kind))
                            .or_default();
                        exchange.sent.push((index, sent));
                        exchange.received.push((other, received));
                    }
                }
            }
        }
    }
}

/// The times during which a member was connected to another one: the start, and the end if it lost the connection.
fn connected_intervals(log: &MemberLog, peer: u64) -> Vec<(Timestamp, Option<Timestamp>)> {
    // A member that receives a snapshot connects again at once. No process restarts that quickly.
    const MIN_RESTART_US: i64 = SECOND / 5;
    let mut intervals: Vec<(Timestamp, Option<Timestamp>)> = Vec::new();
    for record in &log.records {
        match record.event {
            LogEvent::Reaches { peer: reached } if reached == peer => match intervals.last_mut() {
                Some((_, lost)) if lost.is_none_or(|lost| record.at - lost < MIN_RESTART_US) => {
                    *lost = None
                }
                _ => intervals.push((record.at, None)),
            },
            LogEvent::Misses {
                peer: missed,
                why: PeerError::Ended | PeerError::Left | PeerError::Refused,
            } if missed == peer => {
                if let Some((_, lost)) = intervals.last_mut() {
                    lost.get_or_insert(record.at);
                }
            }
            _ => {}
        }
    }
    intervals
}
