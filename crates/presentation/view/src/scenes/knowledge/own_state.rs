//! Text rows that describe a member's own state: role, log, vote and election timer.

use super::OwnStateRow;
use super::message::TermColouredText;
use crate::model::member_names::Names;
use crate::model::members::{last_index, log_entry};
use crate::text::wording::names::format_duration;
use quorum_cluster::{Member, Server};
use quorum_raft::{Ballot, Index, Node, Role};
use quorum_words::{Key, key, tr};

/// Describes a member's role, log, vote and election timer. `timer_us` is the time left until the election timeout.
pub(super) fn describe_own_state(
    member: &Member,
    timer_us: Option<u64>,
    names: &Names,
) -> Vec<OwnStateRow> {
    let node = member.server().map(Server::node);
    let state = node.map_or(member.persistent_state().hard_state, Node::hard_state);
    let (term, vote) = (state.term, state.vote);
    let in_term = |key: Key| TermColouredText::from_translation_key(key, term, &"");
    let role = match node.map(|node| (node.role(), node.leader(), node)) {
        None => in_term(key!("know.role.down")),
        Some(_) if member.settings().paused => in_term(key!("know.role.paused")),
        Some((Role::Leader, ..)) => in_term(key!("know.role.leader")),
        Some((Role::PreCandidate, ..)) => TermColouredText::from_translation_key(
            key!("know.role.pre-candidate"),
            term.next(),
            &"",
        ),
        Some((Role::Candidate, _, node)) => {
            let ballots = node.ballots().into_iter();
            let votes = ballots.filter(|(_, ballot)| *ballot == Some(Ballot::Granted));
            TermColouredText::from_translation_key(
                key!("know.role.candidate"),
                term,
                &votes.count(),
            )
        }
        Some((Role::Follower, Some(leader), _)) => TermColouredText::from_translation_key(
            key!("know.role.follower"),
            term,
            &names.member(leader),
        ),
        Some((Role::Follower, None, _)) => in_term(key!("know.role.no-leader")),
    };
    let voted = match vote {
        None => in_term(key!("know.vote.none")),
        Some(id) if id == member.id() => in_term(key!("know.vote.own")),
        Some(id) => {
            TermColouredText::from_translation_key(key!("know.vote.given"), term, &names.member(id))
        }
    };
    let row = |name: &'static str, line: TermColouredText| OwnStateRow {
        name,
        line,
        has_voted: None,
    };
    let timer = timer_us
        .map(|us| TermColouredText::uncoloured(tr!("know.timer.left", time = format_duration(us))));
    let rows = [
        row(tr!("know.role"), role),
        row(tr!("know.log"), describe_log(member)),
        OwnStateRow {
            has_voted: Some(vote.is_some()),
            ..row(tr!("know.vote"), voted)
        },
    ];
    let timer = timer.map(|line| row(tr!("know.timer"), line));
    rows.into_iter().chain(timer).collect()
}

/// Describes the last entry of a member's log and how much of the log is committed.
fn describe_log(member: &Member) -> TermColouredText {
    let (last, commit) = (last_index(member), member.commit_index());
    if last == Index(0) {
        return TermColouredText::uncoloured(tr!("know.log.empty").to_owned());
    }
    let node = member.server().map(Server::node);
    let term = log_entry(member, last)
        .map(|entry| entry.term)
        .or(node.and_then(|node| node.term_at(last)))
        .unwrap_or(member.persistent_state().snapshot.term);
    let mut line = TermColouredText::from_translation_key(key!("know.log.last"), term, &last);
    let committed = match commit {
        _ if commit >= last => tr!("know.log.all").to_owned(),
        Index(0) => tr!("know.log.none").to_owned(),
        _ => tr!("know.log.some", index = commit),
    };
    line.after = format!("{} {committed}", line.after);
    line
}
