//! View models of the votes in an election. They are shown while a member campaigns, and briefly after it wins.

use crate::model::frame::BallotView;
use crate::model::packets::classify_vote_message;
use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind, World};
use quorum_raft::{Ballot, Event, Node, NodeId, Role, VoteVerdict};
use quorum_timeline::Session;

/// The time for which the votes that elected a new leader stay visible, in microseconds.
const WON_BALLOTS_VISIBLE_US: u64 = 40_000;

/// Returns the state of `node`'s vote request to each voter, ordered by voter id. The list is empty unless `node` is
/// campaigning or has just won an election.
pub(crate) fn ballot_views(session: &Session, node: &Node) -> Vec<(NodeId, BallotView)> {
    let world = session.world();
    let known = match node.role() {
        Role::Follower => Vec::new(),
        Role::PreCandidate | Role::Candidate => node.ballots(),
        Role::Leader => winning_ballots(session, node),
    };
    let view = |(voter, ballot)| (voter, voter_ballot_view(world, node, voter, ballot));
    known.into_iter().map(view).collect()
}

/// Returns the ballots that elected `leader`, or an empty list if it won more than `WON_BALLOTS_VISIBLE_US` ago.
fn winning_ballots(session: &Session, leader: &Node) -> Vec<(NodeId, Option<Ballot>)> {
    let since = session.now().0.saturating_sub(WON_BALLOTS_VISIBLE_US);
    let became = |event: &TraceEvent, expected_role: Role| match &event.fact {
        TraceEventKind::Learned {
            member,
            event: Event::RoleChanged { role, .. },
        } => *member == leader.id() && *role == expected_role,
        _ => false,
    };
    let mut latest = session.trace().iter().rev();
    let mut recent = latest.by_ref().take_while(|event| event.time.0 >= since);
    if !recent.any(|event| became(event, Role::Leader)) {
        return Vec::new();
    }
    let counted: Vec<(NodeId, Ballot)> = latest
        .take_while(|event| !became(event, Role::Candidate))
        .filter_map(|event| match &event.fact {
            TraceEventKind::Learned {
                member,
                event:
                    Event::VoteCounted {
                        voter,
                        verdict,
                        pre: false,
                    },
            } if *member == leader.id() => Some((*voter, ballot_from_verdict(verdict))),
            _ => None,
        })
        .collect();
    let ballot = |voter: &NodeId| {
        let found = counted.iter().find(|(id, _)| id == voter);
        (*voter, found.map(|(_, ballot)| *ballot))
    };
    leader.conf().voters.iter().map(ballot).collect()
}

fn ballot_from_verdict(verdict: &VoteVerdict) -> Ballot {
    match verdict {
        VoteVerdict::Granted => Ballot::Granted,
        VoteVerdict::Refused(_) => Ballot::Refused,
    }
}

fn voter_ballot_view(
    world: &World,
    candidate: &Node,
    voter: NodeId,
    ballot: Option<Ballot>,
) -> BallotView {
    match ballot {
        Some(Ballot::Granted) => BallotView::Granted,
        Some(Ballot::Refused) => BallotView::Refused,
        None => {
            let ends = [Address::Member(candidate.id()), Address::Member(voter)];
            let pre = candidate.role() == Role::PreCandidate;
            let in_flight = world.messages_in_flight().any(|(_, flight)| {
                let between = [flight.from, flight.to] == ends || [flight.to, flight.from] == ends;
                let vote = match &*flight.payload {
                    Packet::Raft(envelope) => classify_vote_message(&envelope.message),
                    _ => None,
                };
                between && vote.is_some_and(|(_, is_pre)| is_pre == pre)
            });
            if in_flight || voter == candidate.id() {
                BallotView::InFlight
            } else {
                BallotView::NotAsked
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame;
    use crate::model::frame::MemberView;
    use quorum_cluster::WorldOptions;

    #[test]
    fn winning_ballots_stay_visible_briefly() {
        let mut session = Session::new(WorldOptions::with_members(5), 8).unwrap();
        while session.world().leader().is_none() {
            session.advance(500);
        }
        let leader = session.world().leader().unwrap().id();
        let ballots = |session: &Session| {
            let members = frame(session).members;
            let is_leader = |member: &&MemberView| member.id == leader;
            members.iter().find(is_leader).unwrap().ballots.clone()
        };
        let won = ballots(&session);
        let granted = won.iter().filter(|(_, view)| *view == BallotView::Granted);
        assert_eq!((won.len(), granted.count()), (5, 3));
        session.advance(WON_BALLOTS_VISIBLE_US + 1_000);
        assert_eq!(ballots(&session), []);
    }
}
