//! The answers as sentences in the current language, shared by the app, the CLI and script errors.

use crate::analysis::{
    EntryFate, EntryId, Feasibility, GivenLogs, Impossibility, LogHistory, WatchGoal, common_length,
};
use quorum_words::{key, tr, tr_with};
use std::cmp::Ordering;

/// One line of a history.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct HistoryLine {
    /// The term, or `None` for terms without a leader.
    pub term: Option<u8>,
    /// For example, "Term 3".
    pub heading: String,
    pub sentence: String,
}

pub fn member_name(member: usize) -> String {
    format!("S{}", member + 1)
}

/// Lists members, as in "S1, S2 and S4".
pub fn member_list(members: &[usize]) -> String {
    join(members.iter().copied().map(member_name).collect(), false)
}

fn join(mut items: Vec<String>, are_clauses: bool) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        return last;
    }
    let key = if are_clauses {
        key!("given.and-clause")
    } else {
        key!("given.and")
    };
    tr_with(key, &[("others", &items.join(", ")), ("last", &last)])
}

pub fn verdict(feasibility: &Feasibility) -> &'static str {
    match feasibility {
        Feasibility::Possible(_) => tr!("given.possible"),
        Feasibility::Impossible(_) => tr!("given.impossible"),
        Feasibility::NotDecided => tr!("given.not-decided"),
    }
}

/// Explains why the logs are impossible or not decided. Returns `None` if they are possible.
pub fn reason(logs: &GivenLogs, feasibility: &Feasibility) -> Option<String> {
    let reason = match feasibility {
        Feasibility::Possible(_) => return None,
        Feasibility::NotDecided => return Some(tr!("given.reason.limit").to_owned()),
        Feasibility::Impossible(reason) => *reason,
    };
    Some(match reason {
        Impossibility::DecreasingTerms { member, index } => {
            let log = &logs.rows[member];
            tr!(
                "given.reason.decreasing",
                member = member_name(member),
                index = index,
                term = log[index - 1],
                previous = log[index - 2]
            )
        }
        Impossibility::LogMatching {
            members,
            entry,
            differs_at,
        } => {
            tr!(
                "given.reason.matching",
                members = member_list(&members),
                index = entry.index,
                term = entry.term,
                earlier = differs_at
            )
        }
        Impossibility::TwoLeaders {
            members: [a, b],
            term,
            starts,
        } => {
            tr!(
                "given.reason.two-leaders",
                term = term,
                a = member_name(a),
                b = member_name(b),
                first = starts[0],
                second = starts[1]
            )
        }
        Impossibility::NoElections { entry } => {
            let log = logs.rows.iter().find(|log| entry.is_in(log))?;
            tr!(
                "given.reason.elections",
                term = entry.term,
                quorum = logs.quorum(),
                log = describe_log(EntryId::last_of(&log[..entry.index - 1]))
            )
        }
    })
}

fn describe_log(last: EntryId) -> String {
    match last.index {
        0 => tr!("given.log-empty").to_owned(),
        index => tr!("given.log-ending", index = index, term = last.term),
    }
}

/// Tells a history in one sentence per term. Consecutive terms without a leader share a sentence.
pub fn history_lines(history: &LogHistory) -> Vec<HistoryLine> {
    let (mut lines, mut next) = (Vec::new(), 1);
    for (position, term) in history.terms.iter().map(|it| it.term).enumerate() {
        if next < term {
            let heading = if next + 1 == term {
                tr!("given.term", term = next)
            } else {
                tr!("given.terms", first = next, last = term - 1)
            };
            lines.push(HistoryLine {
                term: None,
                heading,
                sentence: tr!("given.no-leader").to_owned(),
            });
        }
        lines.push(history_line(history, position));
        next = term + 1;
    }
    lines
}

/// Describes `history.terms()[position]`.
pub fn history_line(history: &LogHistory, position: usize) -> HistoryLine {
    let (term, before) = (&history.terms[position], history.logs_before(position));
    let (leader, after) = (term.leader, &term.logs.rows);
    let voters: Vec<usize> = before.voters(leader).filter(|it| *it != leader).collect();
    let mut clauses = vec![if voters.len() + 1 == after.len() {
        tr!("given.elected", member = member_name(leader))
    } else {
        tr!(
            "given.elected-by",
            member = member_name(leader),
            voters = member_list(&voters)
        )
    }];
    let new_indexes = |member: usize| {
        common_length(&before.rows[member], &after[member]) + 1..after[member].len() + 1
    };
    let new_entries = |member: usize| match new_indexes(member) {
        range if range.len() == 1 => tr!("said.entry", index = range.start),
        range => tr!("said.entries", first = range.start, last = range.end - 1),
    };
    if !new_indexes(leader).is_empty() {
        clauses.push(tr!("given.appends", entries = new_entries(leader)));
    }
    let receivers: Vec<usize> = before
        .members()
        .filter(|it| *it != leader && !new_indexes(*it).is_empty())
        .collect();
    let transfers = receivers.iter().filter_map(|&member| {
        let group: Vec<usize> = receivers
            .iter()
            .copied()
            .filter(|it| new_indexes(*it) == new_indexes(member))
            .collect();
        let members = if group.len() > 1 && group.len() + 1 == after.len() {
            tr!("given.all").to_owned()
        } else {
            member_list(&group)
        };
        (group[0] == member).then(|| {
            tr!(
                "given.transfer",
                entries = new_entries(member),
                members = members
            )
        })
    });
    if !receivers.is_empty() {
        clauses.push(tr!(
            "given.replicates",
            transfers = transfers.collect::<Vec<_>>().join("; ")
        ));
    }
    let overwritten: Vec<usize> = before
        .members()
        .filter(|it| !after[*it].starts_with(&before.rows[*it]))
        .collect();
    let sentence = join(clauses, true);
    HistoryLine {
        term: Some(term.term),
        heading: tr!("given.term", term = term.term),
        sentence: if overwritten.is_empty() {
            sentence + "."
        } else {
            tr!(
                "given.overwrites",
                sentence = sentence,
                members = member_list(&overwritten)
            )
        },
    }
}

/// Gives the result of an election briefly, as in "Yes: 3 of 5".
pub fn tally(logs: &GivenLogs, candidate: usize) -> String {
    let key = if logs.is_electable(candidate) {
        key!("given.tally-yes")
    } else {
        key!("given.tally-no")
    };
    tr_with(
        key,
        &[
            ("n", &logs.voters(candidate).count()),
            ("total", &logs.rows.len()),
        ],
    )
}

pub fn election(logs: &GivenLogs, candidate: usize) -> String {
    let key = if logs.is_electable(candidate) {
        key!("given.electable")
    } else if logs.future_leaders().contains(&candidate) {
        key!("given.electable-later")
    } else {
        key!("given.not-electable")
    };
    let voters: Vec<usize> = logs.voters(candidate).collect();
    tr_with(
        key,
        &[
            ("member", &member_name(candidate)),
            ("voters", &member_list(&voters)),
            ("quorum", &logs.quorum()),
        ],
    )
}

/// Explains one vote by comparing the last entries.
pub fn vote(logs: &GivenLogs, voter: usize, candidate: usize) -> String {
    let (own, other) = (logs.last_entry(candidate), logs.last_entry(voter));
    let key = match (own.term.cmp(&other.term), own.index.cmp(&other.index)) {
        _ if voter == candidate => key!("given.vote.self"),
        _ if other.index == 0 => key!("given.vote.empty-voter"),
        _ if own.index == 0 => key!("given.vote.empty-candidate"),
        (Ordering::Greater, _) => key!("given.vote.higher"),
        (Ordering::Less, _) => key!("given.vote.lower"),
        (_, Ordering::Less) => key!("given.vote.shorter"),
        _ => key!("given.vote.as-long"),
    };
    let (a, b) = if own.term == other.term {
        (own.index, other.index)
    } else {
        (own.term.into(), other.term.into())
    };
    tr_with(
        key,
        &[
            ("voter", &member_name(voter)),
            ("candidate", &member_name(candidate)),
            ("a", &a),
            ("b", &b),
            ("term", &own.term),
        ],
    )
}

pub fn fate_name(fate: EntryFate) -> &'static str {
    match fate {
        EntryFate::Durable => tr!("given.durable"),
        EntryFate::Undecided => tr!("given.undecided"),
        EntryFate::Lost => tr!("given.lost"),
    }
}

/// Explains an entry's fate by naming the leaders that decide it.
pub fn fate(logs: &GivenLogs, entry: EntryId) -> String {
    let leaders =
        [WatchGoal::Commit(entry), WatchGoal::Overwrite(entry)].map(|goal| logs.leader_for(goal));
    let explanation = match leaders {
        [_, None] => tr!("given.fate.durable").to_owned(),
        [None, _] => tr!("given.fate.lost").to_owned(),
        [Some(holder), Some(rival)] => {
            let both = tr!(
                "given.fate.undecided",
                holder = member_name(holder),
                rival = member_name(rival)
            );
            match [holder, rival]
                .into_iter()
                .find(|it| !logs.is_electable(*it))
            {
                Some(member) => both + " " + &tr!("given.fate.later", member = member_name(member)),
                None => both,
            }
        }
    };
    let n = logs.rows.iter().filter(|log| entry.is_in(log)).count();
    tr!(
        "given.fate",
        index = entry.index,
        term = entry.term,
        n = n,
        total = logs.rows.len(),
        explanation = explanation
    )
}

/// Describes the end of a run that demonstrates `goal`.
pub fn outcome(goal: WatchGoal) -> String {
    match goal {
        WatchGoal::Win(member) => tr!("given.outcome.win", member = member_name(member)),
        WatchGoal::Commit(entry) => tr!(
            "given.outcome.commit",
            index = entry.index,
            term = entry.term
        ),
        WatchGoal::Overwrite(entry) => tr!(
            "given.outcome.overwrite",
            index = entry.index,
            term = entry.term
        ),
    }
}
