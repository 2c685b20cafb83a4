//! The questions that can be asked about the current moment.

use super::case::Case;
use super::{
    Topic, entry as of_entry, leader, message, operation, start, violation as broken,
    vote as of_vote,
};
use crate::frame::Span;
use crate::members::{leading, nodes};
use crate::wording::describe::NEWS_US;
use quorum_cluster::{Member, Outcome, TraceEvent, TraceEventKind};
use quorum_raft::{Ballot, Event, Index, Role};
use quorum_timeline::{MarkerKind, Session};

/// A question that makes sense now.
#[derive(Clone, PartialEq, Debug)]
pub struct Offer {
    pub topic: Topic,
    pub question: Vec<Span>,
}

/// How many of the latest operations get a question.
const OPERATIONS: usize = 4;

/// The questions about the current moment, the most important first.
pub fn offers(session: &Session) -> Vec<Offer> {
    let case = Case::new(session);
    let mut topics = Vec::new();
    topics.extend(violation(&case));
    let failed = |member: &Member| member.failure().map(|_| Topic::Start(member.id()));
    topics.extend(case.world.members().filter_map(failed));
    topics.push(Topic::Leader);
    topics.extend(entry(&case));
    topics.extend(operations(session));
    topics.extend(vote(&case));
    topics
        .into_iter()
        .map(|topic| Offer {
            topic,
            question: question(&case, topic),
        })
        .collect()
}

/// The question alone. The work is done when somebody chooses it.
fn question(case: &Case, topic: Topic) -> Vec<Span> {
    let why = match topic {
        Topic::Entry(index, term) => of_entry::question(case, index, term),
        Topic::Message(flight) => message::why(case, flight),
        Topic::Vote {
            candidate,
            voter,
            term,
            pre,
        } => of_vote::offer(case, (candidate, voter), term, pre),
        Topic::Leader => leader::question(case),
        Topic::Operation(id) => operation::offer(case, id),
        Topic::Start(member) => start::question(case, member),
        Topic::Violation(step) => broken::question(case, step),
    };
    why.question
}

/// The topic of the sentence below the stage, more or less. This is what people mean if they ask why without saying
/// what.
pub fn present(session: &Session) -> Topic {
    let case = Case::new(session);
    let failed = |member: &Member| member.failure().map(|_| Topic::Start(member.id()));
    let wrong = violation(&case).or_else(|| case.world.members().find_map(failed));
    let leader = leading(case.world);
    let open = leader.is_some_and(|leader| leader.commit_index() < leader.last_index());
    let committed = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Learned { event, .. } if matches!(event, Event::Committed { .. }));
    let since = session.now().0.saturating_sub(NEWS_US);
    let is_news = |event: &TraceEvent| event.time.0 >= since;
    let writes = open || case.recent(&committed).is_some_and(is_news);
    wrong
        .or_else(|| entry(&case).filter(|_| leader.is_some() && writes))
        .unwrap_or(Topic::Leader)
}

/// The latest violation.
fn violation(case: &Case) -> Option<Topic> {
    if !case.session.checker().is_violated() {
        return None;
    }
    let found = case.marked(&|what| *what == MarkerKind::Violated)?;
    Some(Topic::Violation(found.step))
}

/// A vote that a current candidate has not got, preferably a refused one. All others are missing for the same reasons.
fn vote(case: &Case) -> Option<Topic> {
    let candidates = nodes(case.world).filter_map(|node| match node.role() {
        Role::PreCandidate => Some((node, node.term().next(), true)),
        Role::Candidate => Some((node, node.term(), false)),
        _ => None,
    });
    let votes = candidates.flat_map(|(node, term, pre)| {
        let open = node.ballots().into_iter();
        open.filter(move |(voter, ballot)| *voter != node.id() && *ballot != Some(Ballot::Granted))
            .map(move |(voter, ballot)| {
                let vote = Topic::Vote {
                    candidate: node.id(),
                    voter,
                    term,
                    pre,
                };
                (ballot.is_none(), vote)
            })
    });
    let (_, vote) = votes.min_by_key(|(is_open, _)| *is_open)?;
    Some(vote)
}

/// The first entry that is not committed, else the last one that is.
fn entry(case: &Case) -> Option<Topic> {
    let furthest = || nodes(case.world).max_by_key(|node| node.last_index());
    let node = leading(case.world).or_else(furthest)?;
    let open = node.commit_index().next();
    let index: Index = open.min(node.last_index());
    let term = node.term_at(index)?;
    (index > Index(0)).then_some(Topic::Entry(index, term))
}

/// The latest operations that wait or failed, and reads: their answers may be old.
fn operations(session: &Session) -> Vec<Topic> {
    let latest = session.operations().iter().rev().take(OPERATIONS);
    latest
        .filter(|operation| {
            !matches!(operation.returned, Some((_, Outcome::Answered(_))))
                || operation.call.request().is_some() && !operation.call.is_write()
        })
        .map(|operation| Topic::Operation(operation.id))
        .collect()
}
