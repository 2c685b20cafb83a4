//! The quorum meter of an election that has several candidates.

use super::{MeterState, MeterSubject, QuorumMeter, Tally, granted_voters};
use crate::facts::entries::latest_election;
use crate::facts::reachability::is_quorum;
use crate::model::members::{running_nodes, term_of};
use quorum_cluster::{Member, World};
use quorum_raft::rules::Rule;
use quorum_raft::{Node, NodeId, Role, Term};
use quorum_timeline::Session;

/// Returns a meter with every candidate's votes, if several members of `group` have campaigned in its latest term and
/// none has won. It stays after they give up, until the next campaign starts.
pub(super) fn split_vote_meter(session: &Session, group: &[NodeId]) -> Option<QuorumMeter> {
    let world = session.world();
    let nodes = || running_nodes(world).filter(|node| group.contains(&node.id()));
    let term = nodes().map(Node::term).max()?;
    let in_term = || nodes().filter(|node| node.term() == term);
    let rivals: Vec<&Node> = in_term().filter(|it| it.vote() == Some(it.id())).collect();
    if rivals.len() < 2
        || in_term().any(|node| matches!(node.role(), Role::PreCandidate | Role::Leader))
        || latest_election(session).is_some_and(|(_, won, _)| won >= term)
    {
        return None;
    }
    let tally = |node: &Node| match node.role() {
        Role::Candidate => Tally::new(&node.conf().voters, &granted_voters(node)),
        // A candidate that has given up has discarded its ballots, so ask the voters.
        _ => {
            let voted = |member: &&Member| vote_in(member, term) == Some(node.id());
            let voters: Vec<NodeId> = world.members().filter(voted).map(Member::id).collect();
            Tally::new(&node.conf().voters, &voters)
        }
    };
    let is_open = rivals.iter().any(|node| may_still_win(world, node));
    Some(QuorumMeter {
        leader_or_candidate: rivals[0].id(),
        term,
        subject: MeterSubject::Votes,
        tallies: vec![tally(rivals[0])],
        candidates: rivals.iter().map(|it| (it.id(), tally(it))).collect(),
        state: if is_open {
            MeterState::Counting
        } else {
            MeterState::NoQuorum
        },
        attempt_number: None,
        shown_until: None,
        finished_at: None,
    })
}

fn vote_in(member: &Member, term: Term) -> Option<NodeId> {
    let state = match member.server() {
        Some(server) => server.node().hard_state(),
        None => member.persistent_state().hard_state,
    };
    state.vote.filter(|_| state.term == term)
}

/// Returns whether the members that have voted for a candidate, or still could, form a quorum.
fn may_still_win(world: &World, node: &Node) -> bool {
    let may_vote = |member: &&Member| match vote_in(member, node.term()) {
        Some(vote) => vote == node.id() || !world.options().raft.rules.is_on(Rule::OneVotePerTerm),
        // A member that has moved on to a later term no longer remembers its vote.
        None => member.server().is_some() || term_of(world, member.id()) > node.term(),
    };
    let voters: Vec<NodeId> = world.members().filter(may_vote).map(Member::id).collect();
    node.role() == Role::Candidate && is_quorum(node.conf(), &voters)
}
