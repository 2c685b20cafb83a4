//! Puts a row's note into words.

use super::notes::Note;
use crate::explanations::inspector::receiver_checks::{compare_entry, compare_last_entries};
use crate::model::member_names::Names;
use crate::text::wording::describe::entry_range_text;
use crate::text::wording::names::format_index_range;
use quorum_raft::{Index, VoteRefusal, VoteVerdict};
use quorum_sim::FlightId;
use quorum_words::{key, tr, tr_with};

/// The words beside a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NoteText {
    pub title: String,
    /// A second line, which may be empty.
    pub detail: String,
    /// Whether the note reports a success or a failure, if either.
    pub is_ok: Option<bool>,
    /// The message that the note is about.
    pub flight: Option<FlightId>,
}

impl NoteText {
    pub(crate) fn new(note: &Note, names: &Names) -> NoteText {
        let (is_ok, flight) = match *note {
            Note::Votes {
                flight, verdict, ..
            } => (Some(verdict == VoteVerdict::Granted), Some(flight)),
            Note::Rejects { flight, .. } => (Some(false), Some(flight)),
            Note::Accepts { flight, .. } => (Some(true), Some(flight)),
            Note::InFlight { flight, .. } => (None, Some(flight)),
            Note::Committed { is_new: true, .. }
            | Note::Snapshot {
                is_installed: true, ..
            } => (Some(true), None),
            _ => (None, None),
        };
        let symbol = is_ok.map_or("", |is_ok| if is_ok { "✓ " } else { "✕ " });
        NoteText {
            title: symbol.to_owned() + &title(note, names),
            detail: detail(note, names).unwrap_or_default(),
            is_ok,
            flight,
        }
    }
}

fn title(note: &Note, names: &Names) -> String {
    let after = |previous: Index, last| entry_range_text(Some((previous.next(), last)));
    match *note {
        Note::ShutDown => tr!("state.shut-down").to_owned(),
        Note::Crashed => tr!("state.crashed").to_owned(),
        Note::Paused => tr!("state.paused").to_owned(),
        Note::CutOff(leader) => tr!("logs.cut-off", member = names.member(leader)),
        Note::Campaigns { pre: true, .. } => tr!("logs.requests-pre-votes").to_owned(),
        Note::Campaigns { .. } => tr!("logs.requests-votes").to_owned(),
        Note::Votes {
            candidate,
            pre,
            verdict,
            ..
        } => {
            let text = match (verdict, pre) {
                (VoteVerdict::Granted, false) => key!("logs.votes"),
                (VoteVerdict::Granted, true) => key!("logs.pre-votes"),
                (_, false) => key!("logs.denies"),
                (_, true) => key!("logs.denies-pre-vote"),
            };
            tr_with(text, &[("member", &names.member(candidate))])
        }
        Note::HasVoted(candidate) => tr!("logs.voted", member = names.member(candidate)),
        Note::Counts {
            index,
            acks,
            voters,
            ..
        } => tr!("logs.counts", index = index, n = acks, total = voters),
        Note::Committed {
            index: Index(0), ..
        } => tr!("logs.nothing-committed").to_owned(),
        Note::Committed { index, .. } => tr!("logs.committed", index = index),
        Note::Rejects { .. } => tr!("logs.rejects").to_owned(),
        Note::Accepts {
            deleted: Some((from, to)),
            last,
            ..
        } if to == last => tr!(
            "logs.overwrites",
            entries = entry_range_text(Some((from, to)))
        ),
        Note::Accepts {
            deleted: Some((from, to)),
            last,
            ..
        } => tr!(
            "logs.replaces",
            deleted = format_index_range(from, to),
            added = format_index_range(from, last)
        ),
        Note::Accepts { previous, last, .. } if last == previous.0 => {
            tr!("logs.accepts-empty").to_owned()
        }
        Note::Accepts { previous, last, .. } => {
            tr!("logs.accepts", entries = after(previous.0, last))
        }
        Note::InFlight { previous, last, .. } if last == previous.0 => tr!("logs.probe").to_owned(),
        Note::InFlight { previous, last, .. } => {
            tr!("logs.in-flight", entries = after(previous.0, last))
        }
        Note::Snapshot {
            index,
            is_installed: true,
        } => tr!("logs.snapshot-installed", index = index),
        Note::Snapshot { index, .. } => tr!("logs.snapshot-in-flight", index = index),
        Note::Matches { index, .. } => tr!("logs.matches", index = index),
    }
}

fn detail(note: &Note, names: &Names) -> Option<String> {
    Some(match *note {
        Note::Campaigns { votes, voters, .. } if votes > 0 => tr!(
            "logs.tally",
            n = votes,
            total = voters?,
            quorum = quorum_raft::quorum::majority(voters?)
        ),
        Note::Votes {
            verdict: VoteVerdict::Granted | VoteVerdict::Refused(VoteRefusal::LogBehind { .. }),
            candidate_last,
            own_last,
            ..
        } => compare_last_entries(candidate_last, own_last),
        Note::Votes {
            verdict: VoteVerdict::Refused(reason),
            ..
        } => match reason {
            VoteRefusal::AlreadyVoted { vote } => tr!("logs.voted", member = names.member(vote)),
            VoteRefusal::StaleTerm { current } => tr!("logs.later-term", term = current),
            VoteRefusal::KnowsLeader { leader } | VoteRefusal::LeaderIsAlive { leader } => {
                tr!("logs.has-leader", member = names.member(leader))
            }
            _ => return None,
        },
        Note::Counts { own_term, .. } => tr!("logs.earlier-term", term = own_term?),
        Note::Rejects {
            index,
            found,
            expected,
            ..
        } => compare_entry(index, found, expected),
        Note::Accepts {
            previous: (index, term),
            ..
        } => compare_entry(index, Some(term), term),
        Note::InFlight {
            previous,
            previous_next: Some(next),
            ..
        } => tr!("logs.retry", from = next, to = previous.0.next()),
        Note::InFlight {
            previous: (index, term),
            ..
        } if index > Index(0) => tr!("logs.expects", index = index, term = term),
        Note::Matches { index, extra } => tr!(
            "logs.extra",
            indexes = format_index_range(index.next(), extra?)
        ),
        _ => return None,
    })
}
