//! Suggests *Why?* questions for the state at the playhead.

use super::context::Context;
use super::{Topic, entry, leader, message, operation, start_failure, violation, vote};
use crate::model::frame::TextSpan;
use crate::model::members::{leader_node, running_nodes};
use quorum_cluster::{Member, Outcome};
use quorum_raft::{Ballot, Index, Role};
use quorum_timeline::{MarkerKind, Session};

/// A *Why?* question that is relevant at the playhead.
#[derive(Clone, PartialEq, Debug)]
pub struct SuggestedQuestion {
    pub topic: Topic,
    pub question: Vec<TextSpan>,
}

/// The number of most recent client operations that are considered for a suggested question.
const MAX_OPERATIONS_SCANNED: usize = 4;

/// Returns the *Why?* questions that are relevant at the playhead, most important first.
pub fn suggest_questions(session: &Session) -> Vec<SuggestedQuestion> {
    let ctx = Context::new(session);
    let mut topics = Vec::new();
    topics.extend(violation_topic(&ctx));
    let failed = |member: &Member| member.failure().map(|_| Topic::Start(member.id()));
    topics.extend(ctx.world.members().filter_map(failed));
    topics.push(Topic::Leader);
    topics.extend(entry_topic(&ctx));
    topics.extend(operation_topics(session));
    topics.extend(missing_vote_topic(&ctx));
    let suggest = |topic| SuggestedQuestion {
        topic,
        question: question_text(&ctx, topic),
    };
    topics.into_iter().map(suggest).collect()
}

/// Returns the text of a topic's *Why?* question. The costly answer isn't built until the user selects the question.
fn question_text(ctx: &Context, topic: Topic) -> Vec<TextSpan> {
    let explanation = match topic {
        Topic::Entry(index, term) => entry::question_only_explanation(ctx, index, term),
        Topic::Message(flight) => message::explain(ctx, flight),
        Topic::Vote {
            candidate,
            voter,
            term,
            pre,
        } => vote::question_only_explanation(ctx, (candidate, voter), term, pre),
        Topic::Leader => leader::question_only_explanation(ctx),
        Topic::Operation(id) => operation::question_only_explanation(ctx, id),
        Topic::Start(member) => start_failure::question_only_explanation(ctx, member),
        Topic::Violation(step) => violation::question_only_explanation(ctx, step),
    };
    explanation.question
}

/// Returns the topic for the latest safety violation, if any.
pub(crate) fn violation_topic(ctx: &Context) -> Option<Topic> {
    if !ctx.session.checker().is_violated() {
        return None;
    }
    let found = ctx.last_marker_position(&|kind| *kind == MarkerKind::Violated)?;
    Some(Topic::Violation(found.step))
}

/// Returns a *Why?* topic about a voter that hasn't granted its vote to a current candidate. Prefers a voter that
/// rejected the request. One voter is enough, because the other votes are missing for the same reasons.
fn missing_vote_topic(ctx: &Context) -> Option<Topic> {
    let candidates = running_nodes(ctx.world).filter_map(|node| match node.role() {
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

/// Returns a *Why?* question about the first uncommitted log entry or, if all are committed, the last entry.
pub(crate) fn entry_topic(ctx: &Context) -> Option<Topic> {
    let furthest = || running_nodes(ctx.world).max_by_key(|node| node.last_index());
    let node = leader_node(ctx.world).or_else(furthest)?;
    let open = node.commit_index().next();
    let index: Index = open.min(node.last_index());
    let term = node.term_at(index)?;
    (index > Index(0)).then_some(Topic::Entry(index, term))
}

/// Returns a topic for each recent client operation that is pending, has failed, or is a read (which may be stale).
fn operation_topics(session: &Session) -> Vec<Topic> {
    let latest = session
        .operations()
        .iter()
        .rev()
        .take(MAX_OPERATIONS_SCANNED);
    latest
        .filter(|operation| {
            !matches!(operation.returned, Some((_, Outcome::Answered(_))))
                || operation.call.request().is_some() && !operation.call.is_write()
        })
        .map(|operation| Topic::Operation(operation.id))
        .collect()
}
