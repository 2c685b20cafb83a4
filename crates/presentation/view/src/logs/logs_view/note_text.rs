//! Puts a row's note into words.

use super::notes::Note;
use crate::explanations::inspector::receiver_checks::{
    format_entry_comparison, format_last_entry_comparison,
};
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
    pub message_id: Option<FlightId>,
}

impl NoteText {
    pub(crate) fn new(note: &Note, names: &Names) -> NoteText {
        let (is_ok, message_id) = match *note {
            Note::Votes {
                message_id,
                verdict,
                ..
            } => (Some(verdict == VoteVerdict::Granted), Some(message_id)),
            Note::Rejects { message_id, .. } => (Some(false), Some(message_id)),
            Note::Accepts { message_id, .. } => (Some(true), Some(message_id)),
            Note::InFlight { message_id, .. } => (None, Some(message_id)),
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
            message_id,
        }
    }
}

fn title(note: &Note, names: &Names) -> String {
    let after = |previous: Index, last| entry_range_text(Some((previous.next(), last)));
    match *note {
        Note::ShutDown => tr!("state.shut-down").to_owned(),
        Note::Crashed => tr!("state.crashed").to_owned(),
        Note::Paused => tr!("state.paused").to_owned(),
        Note::Partitioned(leader) => tr!("logs.cut-off", member = names.member(leader)),
        Note::Campaigns {
            is_pre_vote: true, ..
        } => tr!("logs.requests-pre-votes").to_owned(),
        Note::Campaigns { .. } => tr!("logs.requests-votes").to_owned(),
        Note::Votes {
            candidate,
            is_pre_vote,
            verdict,
            ..
        } => {
            let text = match (verdict, is_pre_vote) {
                (VoteVerdict::Granted, false) => key!("logs.votes"),
                (VoteVerdict::Granted, true) => key!("logs.pre-votes"),
                (_, false) => key!("logs.denies"),
                (_, true) => key!("logs.denies-pre-vote"),
            };
            tr_with(text, &[("member", &names.member(candidate))])
        }
        Note::HasVoted(candidate) => tr!("logs.voted", member = names.member(candidate)),
        Note::AwaitsCommit {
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
        } => format_last_entry_comparison(candidate_last, own_last),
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
        Note::AwaitsCommit { own_term, .. } => tr!("logs.earlier-term", term = own_term?),
        Note::Rejects {
            index,
            found,
            expected,
            ..
        } => format_entry_comparison(index, found, expected),
        Note::Accepts {
            previous: (index, term),
            ..
        } => format_entry_comparison(index, Some(term), term),
        Note::InFlight {
            previous,
            previous_next_index: Some(next),
            ..
        } => tr!("logs.retry", from = next, to = previous.0.next()),
        Note::InFlight {
            previous: (index, term),
            ..
        } if index > Index(0) => tr!("logs.expects", index = index, term = term),
        Note::Matches {
            index,
            extra_last_index,
        } => tr!(
            "logs.extra",
            indexes = format_index_range(index.next(), extra_last_index?)
        ),
        _ => return None,
    })
}
