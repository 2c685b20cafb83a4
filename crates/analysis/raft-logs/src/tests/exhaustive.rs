//! Compares the analysis with an enumeration of all runs, which shares no code with it.

use crate::{EntryFate, Feasibility, GivenLogs, LogVerdict};
use std::collections::{BTreeSet, HashSet};

/// A log with one hexadecimal digit per entry: `0x112` has the terms 1, 1 and 2.
type Log = u32;
/// The logs of all members, sorted.
type State = Vec<Log>;

fn length(log: Log) -> u32 {
    (Log::BITS - log.leading_zeros()).div_ceil(4)
}

fn prefixes(log: Log) -> impl Iterator<Item = Log> {
    (0..=length(log)).map(move |removed| log >> (4 * removed))
}

fn terms(log: Log) -> Vec<u8> {
    (0..length(log))
        .rev()
        .map(|at| (log >> (4 * at) & 15) as u8)
        .collect()
}

fn given(state: &State) -> GivenLogs {
    GivenLogs {
        rows: state.iter().copied().map(terms).collect(),
    }
}

fn wins(state: &State, log: Log) -> bool {
    2 * state
        .iter()
        .filter(|it| (**it & 15, length(**it)) <= (log & 15, length(log)))
        .count()
        > state.len()
}

/// Adds every result of one more term. The leader may append `count` entries if `may_append(log, count)`.
fn play_term(states: &mut HashSet<State>, term: u32, may_append: impl Fn(Log, u32) -> bool) {
    let mut open = Vec::new();
    for state in states.iter() {
        for (leader, &own) in state
            .iter()
            .enumerate()
            .filter(|(_, own)| wins(state, **own))
        {
            let (mut log, mut followers) = (own, state.clone());
            followers.remove(leader);
            for _ in (0..).take_while(|count| *count == 0 || may_append(own, *count)) {
                open.push((log, followers.clone()));
                log = log << 4 | term;
            }
        }
    }
    let mut seen: HashSet<_> = open.iter().cloned().collect();
    while let Some((log, mut followers)) = open.pop() {
        for (follower, &own) in followers.iter().enumerate() {
            // One entry per message reaches every state that larger messages do.
            if let Some(sent) = prefixes(log)
                .filter(|sent| !prefixes(own).any(|it| it == *sent))
                .last()
            {
                let mut next = followers.clone();
                next[follower] = sent;
                next.sort_unstable();
                if seen.insert((log, next.clone())) {
                    open.push((log, next));
                }
            }
        }
        followers.push(log);
        followers.sort_unstable();
        states.insert(followers);
    }
}

/// Returns all inputs with non-decreasing terms, up to the order of the members.
fn inputs(members: usize, entries: u32, highest: u8) -> Vec<State> {
    let is_valid = |log: &Log| {
        terms(*log).is_sorted() && terms(*log).iter().all(|term| (1..=highest).contains(term))
    };
    let logs: Vec<Log> = (0..1 << (4 * entries)).filter(is_valid).collect();
    (0..members).fold(vec![vec![]], |states, _| {
        let longer = states.iter().flat_map(|state| {
            logs.iter()
                .filter(|log| state.last() <= Some(log))
                .map(|log| [&state[..], &[*log]].concat())
        });
        longer.collect()
    })
}

/// The runs have three more terms than the inputs, and `extra` more entries per log.
fn check_verdicts(members: usize, entries: u32, highest: u8, extra: u32) -> usize {
    let mut reachable = HashSet::from([vec![0; members]]);
    let inputs = inputs(members, entries, highest);
    let mut earliest_terms = vec![None; inputs.len()];
    for term in 1..=u32::from(highest) + 3 {
        play_term(&mut reachable, term, |log, count| {
            length(log) + count <= entries + extra
        });
        for (state, earliest) in inputs.iter().zip(&mut earliest_terms) {
            *earliest = earliest.or(reachable.contains(state).then_some(term));
        }
    }
    for (state, earliest) in inputs.iter().zip(earliest_terms) {
        let LogVerdict {
            feasibility: verdict,
            later_term,
            ..
        } = LogVerdict::new(&given(state), &[], members);
        let last_term = state.iter().map(|log| log & 15).fold(1, u32::max);
        let earliest = earliest.filter(|it| *it > last_term);
        assert_eq!(later_term.is_some(), earliest.is_some(), "{state:x?}");
        // The term is a lower bound. It is exact unless the search is optimistic about a hidden entry.
        assert!(later_term.map(u32::from) <= earliest, "{state:x?}");
        assert!(
            members > 5 || later_term.map(u32::from) == earliest,
            "{state:x?}"
        );
        assert_ne!(verdict, Feasibility::NotDecided, "{state:x?}");
        assert_eq!(
            matches!(verdict, Feasibility::Possible(_)),
            reachable.contains(state),
            "{state:x?}"
        );
    }
    inputs.len()
}

#[test]
fn verdicts_match_the_enumeration() {
    let sizes = [
        (1, 3, 4, 1),
        (2, 3, 4, 1),
        (3, 3, 5, 1),
        (4, 2, 5, 1),
        (5, 2, 5, 0),
        (6, 2, 3, 0),
        (6, 1, 5, 0),
        (7, 1, 5, 0),
    ];
    let count: usize = sizes
        .map(|(members, entries, highest, extra)| check_verdicts(members, entries, highest, extra))
        .iter()
        .sum();
    assert_eq!(count, 101_536);
}

#[test]
fn fates_match_the_enumeration() {
    let mut compared = 0;
    let sample = inputs(5, 2, 4)
        .into_iter()
        .step_by(7)
        .chain([vec![0x4, 0x12, 0x13, 0x13, 0x13]])
        .collect();
    for state in [inputs(2, 2, 3), inputs(3, 3, 4), inputs(4, 2, 4), sample].concat() {
        let logs = given(&state);
        if !matches!(logs.feasibility(), Feasibility::Possible(_)) {
            continue;
        }
        let mut futures = HashSet::from([state.clone()]);
        for term in 8..12 {
            play_term(&mut futures, term, |_, count| count == 1 && term == 8);
        }
        let leaders: BTreeSet<Log> = futures
            .iter()
            .flat_map(|state| state.iter().copied().filter(|log| wins(state, *log)))
            .collect();
        for (entry, fate) in logs.fates() {
            let holders = leaders
                .iter()
                .filter(|log| entry.is_in(&terms(**log)))
                .count();
            assert_eq!(
                (fate == EntryFate::Lost, fate == EntryFate::Durable),
                (holders == 0, holders == leaders.len()),
                "{state:x?}: {entry:?}"
            );
            compared += 1;
        }
        let electable: Vec<usize> = (0..state.len())
            .filter(|it| wins(&state, state[*it]))
            .collect();
        assert_eq!(logs.electable(), electable);
    }
    assert!(compared > 5_000, "{compared}");
}
