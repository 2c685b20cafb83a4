//! Estimates and corrects the clock skew between members' logs. A message can't arrive before it was sent. So a vote
//! request, vote response or election result that appears in two members' logs bounds the skew between their clocks.
//!
//! Messages that may be repeated (pre-votes), process starts and process exits also give bounds. They are used only if
//! both logs are complete, because a line missing from a truncated log would look like skew. If zero skew satisfies all
//! bounds, no timestamp is changed.

use super::log_event::{Ballot, LogEvent, LoggedRole, PeerError, VoteReply};
use super::members::MemberLog;
use super::processes::{ProcessLog, split_processes};
use super::stamp::{self, SECOND, Timestamp};
use MessageKind::*;
use std::collections::HashMap;

/// Sentinel for "no bound": larger than any real clock skew, in microseconds.
const UNBOUNDED: i64 = i64::MAX / 8;
/// The widest range of possible clock skews whose midpoint is used as the estimate. For a wider range, the estimate is
/// the skew in the range that is closest to zero.
const MAX_MIDPOINT_RANGE_US: i64 = SECOND;

/// The identity of a message that both ends log: sender ID, receiver ID (0 for all members), term and kind.
type MessageKey = (u64, u64, u64, MessageKind);

/// The kind of an event that one member causes and another observes. Such an event bounds the skew between the two
/// members' clocks. `NewTerm` means that a member became candidate.
///
/// Pre-vote messages (`pre`) may repeat; other Raft events occur at most once for a given term, sender and receiver.
/// For `ProcessStart` and `ProcessEnd`, the `MessageKey` holds the etcd process's index in place of a term.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum MessageKind {
    VoteRequest { is_pre_vote: bool },
    VoteResponse { is_pre_vote: bool },
    NewTerm,
    Elected,
    Transfer,
    ProcessStart,
    ProcessEnd,
}

/// Returns whether a member's log goes back to its first boot.
fn starts_at_first_boot(processes: &[ProcessLog<'_>]) -> bool {
    matches!(processes, [first, ..] if first.has_start && first.is_first_boot())
}

/// Shifts the timestamps in `logs` to the clock of a reference member, and records each member's skew.
pub(crate) fn align_clocks(logs: &mut [MemberLog]) {
    let bounds = skew_bounds(logs);
    let Some(reference) = reference_member_index(&bounds) else {
        return;
    };
    let mut known: Vec<(usize, i64)> = vec![(reference, 0)];
    for index in (0..logs.len()).filter(|index| *index != reference) {
        let lower = known.iter().map(|(other, at)| at - bounds[index][*other]);
        let upper = known.iter().map(|(other, at)| at + bounds[*other][index]);
        let (min, max) = (lower.max().unwrap_or(0), upper.min().unwrap_or(0));
        let is_bound = min > -UNBOUNDED / 2 && max < UNBOUNDED / 2;
        let smallest = 0.clamp(min.min(max), max.max(min));
        // Correct clocks may still be in different time zones.
        let zone = stamp::round_to_zone_offset(smallest);
        let ahead = if (min..=max).contains(&zone) {
            zone
        } else if is_bound && max - min <= MAX_MIDPOINT_RANGE_US {
            min.midpoint(max)
        } else {
            smallest
        };
        known.push((index, ahead));
        let log = &mut logs[index];
        if ahead != 0 {
            log.records.iter_mut().for_each(|record| record.at -= ahead);
            log.member.clock_ahead_us = ahead;
            log.member.clock_margin_us = if is_bound { (max - min) / 2 } else { 0 };
        }
    }
}

/// Returns a matrix whose element `[a][b]` is the most that member `b`'s clock can be ahead of `a`'s, in microseconds.
fn skew_bounds(logs: &[MemberLog]) -> Vec<Vec<i64>> {
    let count = logs.len();
    let mut direct = vec![vec![UNBOUNDED; count]; count];
    let coarse: Vec<i64> = logs.iter().map(resolution_us).collect();
    let is_complete = |log: &MemberLog| starts_at_first_boot(&split_processes(&log.records));
    let complete: Vec<bool> = logs.iter().map(is_complete).collect();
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
    // If a clock was adjusted while the logs were written, the bounds contradict each other. Widen them by 1 ms, 10 ms
    // and so on up to 1000 s, until their transitive closure (Floyd-Warshall) is consistent.
    let slacks = (3..10).map(|zeros| 10_i64.pow(zeros));
    for slack in [0].into_iter().chain(slacks) {
        let mut bounds = direct.clone();
        for bound in bounds.iter_mut().flatten() {
            *bound += slack;
        }
        for via in 0..count {
            for from in 0..count {
                for to in 0..count {
                    let sum = bounds[from][via].saturating_add(bounds[via][to]);
                    bounds[from][to] = bounds[from][to].min(sum.min(UNBOUNDED));
                }
            }
        }
        if (0..count).all(|index| bounds[index][index] >= 0) {
            return bounds;
        }
    }
    vec![vec![UNBOUNDED; count]; count]
}

/// Returns the index of the member whose clock agrees with the most other clocks.
fn reference_member_index(skews: &[Vec<i64>]) -> Option<usize> {
    let agree = |a: usize, b: usize| {
        let bounds = (skews[a][b], skews[b][a]);
        a != b && bounds.0 >= 0 && bounds.1 >= 0 && bounds.0 < UNBOUNDED
    };
    let members = 0..skews.len();
    let agreeing = |a: &usize| members.clone().filter(|b| agree(*a, *b)).count();
    members.clone().rev().max_by_key(agreeing)
}

/// Returns the resolution of a log's timestamps. Old etcd versions write only milliseconds or whole seconds.
fn resolution_us(log: &MemberLog) -> i64 {
    let all_divide = |unit: &i64| log.records.iter().all(|record| record.at % unit == 0);
    [SECOND, 1_000].into_iter().find(all_divide).unwrap_or(0)
}

/// A member's index, and a time on that member's own clock.
type MemberTime = (usize, Timestamp);

/// The logged send and receive times of one message.
#[derive(Default)]
struct MessageTimes {
    sent: Vec<MemberTime>,
    received: Vec<MemberTime>,
}

impl MessageTimes {
    /// Matches the message's send times with its receive times, as `(sent, received)` pairs. Pre-votes may repeat, so
    /// they are matched only if no log is truncated; `is_complete(i)` tells whether member `i`'s log is complete.
    fn into_pairs(
        self,
        kind: MessageKind,
        is_complete: impl Fn(usize) -> bool,
    ) -> Vec<(MemberTime, MemberTime)> {
        let MessageTimes { sent, received } = self;
        if matches!(
            kind,
            VoteRequest { is_pre_vote: true } | VoteResponse { is_pre_vote: true }
        ) {
            // Connections preserve order, so repeated messages are paired in order, but only if all of them arrived.
            let mut ends = sent.iter().chain(&received);
            if sent.len() == received.len() && ends.all(|(index, _)| is_complete(*index)) {
                return sent.into_iter().zip(received).collect();
            }
        } else if let Some(first) = sent.first() {
            return received.into_iter().map(|time| (*first, time)).collect();
        }
        Vec::new()
    }
}

/// Collects the send and receive times of all messages between members.
fn collect_messages(logs: &[MemberLog]) -> HashMap<MessageKey, MessageTimes> {
    let mut messages: HashMap<MessageKey, MessageTimes> = HashMap::new();
    for (index, log) in logs.iter().enumerate() {
        for record in &log.records {
            let time = (index, record.at);
            let (sent, received) = message_keys(log.id, record.event);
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

/// Returns `(sent, received)`: the messages that member `id` sent and received according to its log line `event`.
fn message_keys(id: u64, event: LogEvent) -> (Option<MessageKey>, Option<MessageKey>) {
    match event {
        LogEvent::VoteRequestSent(Ballot {
            peer,
            term,
            is_pre_vote,
        }) => (Some((id, peer, term, VoteRequest { is_pre_vote })), None),
        LogEvent::VoteRequestHandled(
            Ballot {
                peer,
                term,
                is_pre_vote,
            },
            reply,
        ) => {
            let sent = (reply != VoteReply::Ignored).then_some((
                id,
                peer,
                term,
                VoteResponse { is_pre_vote },
            ));
            (sent, Some((peer, id, term, VoteRequest { is_pre_vote })))
        }
        LogEvent::VoteResponseReceived(
            Ballot {
                peer,
                term,
                is_pre_vote,
            },
            _,
        ) if peer != id => (None, Some((peer, id, term, VoteResponse { is_pre_vote }))),
        LogEvent::RoleChanged(LoggedRole::Candidate, term) => (Some((id, 0, term, NewTerm)), None),
        LogEvent::RoleChanged(LoggedRole::Leader, term) => (Some((id, 0, term, Elected)), None),
        LogEvent::HigherTermSeen { peer, term } => (None, Some((peer, 0, term, NewTerm))),
        LogEvent::LeaderChanged { leader, term, .. } if leader != 0 && leader != id => {
            (None, Some((leader, 0, term, Elected)))
        }
        LogEvent::TransferStarted { peer, term } => (Some((id, peer, term, Transfer)), None),
        LogEvent::TimeoutNowReceived { peer, term } => (None, Some((peer, id, term, Transfer))),
        _ => (None, None),
    }
}

/// Adds process starts and exits to `messages`, because they bound clock skew too: a peer can't connect to a process
/// before it starts, or lose the connection before the process gets a stop signal or writes its last line.
fn add_process_events(logs: &[MemberLog], messages: &mut HashMap<MessageKey, MessageTimes>) {
    let split = logs.iter().map(|log| split_processes(&log.records));
    let processes: Vec<_> = split.collect();
    let members = || (0..logs.len()).filter(|index| starts_at_first_boot(&processes[*index]));
    for index in members() {
        let (id, own) = (logs[index].id, &processes[index]);
        for other in members().filter(|other| *other != index) {
            let intervals = connected_intervals(&logs[other], id);
            // If the counts differ, a log is incomplete and connections can't be matched to processes.
            if intervals.len() != own.len() {
                continue;
            }
            for (number, (process, (reached, lost))) in own.iter().zip(intervals).enumerate() {
                let signal = process.find(|event| matches!(event, LogEvent::ShutdownSignal(_)));
                let last = (number + 1 < own.len()).then(|| process.last());
                let ended = (signal.or(last).map(|line| line.at), lost);
                let started = (Some(process.first().at), Some(reached));
                for (kind, times) in [(ProcessStart, started), (ProcessEnd, ended)] {
                    if let (Some(sent), Some(received)) = times {
                        let key = (id, logs[other].id, number as u64, kind);
                        let exchange = messages.entry(key).or_default();
                        exchange.sent.push((index, sent));
                        exchange.received.push((other, received));
                    }
                }
            }
        }
    }
}

/// Returns the intervals in which `log`'s member was connected to `peer`. The end is `None` if it never disconnected.
fn connected_intervals(log: &MemberLog, peer: u64) -> Vec<(Timestamp, Option<Timestamp>)> {
    // A member that receives a snapshot reconnects immediately. No process restarts that quickly.
    const MIN_RESTART_US: i64 = SECOND / 5;
    let mut intervals: Vec<(Timestamp, Option<Timestamp>)> = Vec::new();
    for record in &log.records {
        match record.event {
            LogEvent::PeerConnected { peer: reached } if reached == peer => match intervals
                .last_mut()
            {
                Some((_, lost)) if lost.is_none_or(|lost| record.at - lost < MIN_RESTART_US) => {
                    *lost = None
                }
                _ => intervals.push((record.at, None)),
            },
            LogEvent::PeerConnectionFailed {
                peer: missed,
                error: PeerError::ConnectionReset | PeerError::Closed | PeerError::Refused,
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
