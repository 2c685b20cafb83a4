//! What a member knows of itself, in words.

use super::OwnStateRow;
use super::message::TermSentence;
use crate::member_names::Names;
use crate::members::{last_index, log_entry};
use crate::wording::names::duration;
use quorum_cluster::{Member, Server};
use quorum_raft::{Ballot, Index, Node, Role};
use quorum_words::{key, tr};

/// `timer_us`: when its election timer runs out.
pub(super) fn describe_own_state(
    member: &Member,
    timer_us: Option<u64>,
    names: &Names,
) -> Vec<OwnStateRow> {
    let node = member.server().map(Server::node);
    let state = node.map_or(member.persistent_state().hard_state, Node::hard_state);
    let (term, vote) = (state.term, state.vote);
    let role = match node.map(|node| (node.role(), node.leader(), node)) {
        None => TermSentence::from_key(key!("know.role.down"), term, &""),
        Some(_) if member.settings().paused => {
            TermSentence::from_key(key!("know.role.paused"), term, &"")
        }
        Some((Role::Leader, ..)) => TermSentence::from_key(key!("know.role.leader"), term, &""),
        Some((Role::PreCandidate, ..)) => {
            TermSentence::from_key(key!("know.role.pre-candidate"), term.next(), &"")
        }
        Some((Role::Candidate, _, node)) => {
            let ballots = node.ballots().into_iter();
            let votes = ballots.filter(|(_, ballot)| *ballot == Some(Ballot::Granted));
            TermSentence::from_key(key!("know.role.candidate"), term, &votes.count())
        }
        Some((Role::Follower, Some(leader), _)) => {
            TermSentence::from_key(key!("know.role.follower"), term, &names.member(leader))
        }
        Some((Role::Follower, None, _)) => {
            TermSentence::from_key(key!("know.role.no-leader"), term, &"")
        }
    };
    let voted = match vote {
        None => TermSentence::from_key(key!("know.vote.none"), term, &""),
        Some(id) if id == member.id() => TermSentence::from_key(key!("know.vote.own"), term, &""),
        Some(id) => TermSentence::from_key(key!("know.vote.given"), term, &names.member(id)),
    };
    let fact = |name: &'static str, line: TermSentence| OwnStateRow {
        name,
        line,
        has_voted: None,
    };
    let timer = timer_us.map(|us| TermSentence::plain(tr!("know.timer.left", time = duration(us))));
    let facts = [
        fact(tr!("know.role"), role),
        fact(tr!("know.log"), describe_log(member)),
        OwnStateRow {
            has_voted: Some(vote.is_some()),
            ..fact(tr!("know.vote"), voted)
        },
    ];
    facts
        .into_iter()
        .chain(timer.map(|line| fact(tr!("know.timer"), line)))
        .collect()
}

/// How its log ends, and how much of it is committed.
fn describe_log(member: &Member) -> TermSentence {
    let (last, commit) = (last_index(member), member.commit_index());
    if last == Index(0) {
        return TermSentence::plain(tr!("know.log.empty").to_owned());
    }
    let in_snapshot = member
        .server()
        .and_then(|server| server.node().term_at(last));
    let term = log_entry(member, last)
        .map(|entry| entry.term)
        .or(in_snapshot);
    let mut line = TermSentence::from_key(
        key!("know.log.last"),
        term.unwrap_or(member.persistent_state().snapshot.term),
        &last,
    );
    let committed = match commit {
        _ if commit >= last => tr!("know.log.all").to_owned(),
        Index(0) => tr!("know.log.none").to_owned(),
        _ => tr!("know.log.some", index = commit),
    };
    line.after = format!("{} {committed}", line.after);
    line
}
