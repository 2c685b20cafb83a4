//! The answer to the *Why?* beside a sentence.

use super::choose::choose_claim;
use super::claim::Claim;
use super::context::{Facts, safety_properties_hold};
use super::placeholders::EntryNaming;
use super::statement::Source;
use super::subjects::commits::CommitClaim;
use super::subjects::events::EventClaim;
use super::subjects::reads::ReadClaim;
use super::subjects::writes::WriteClaim;
use crate::explanations::inspector::why::{Topic, commit_quorum, explain};
use crate::facts::write_state::EntryId;
use crate::model::frame::TextSpan;
use crate::model::members::{log_entry, node_of};
use crate::model::operation_lookup::find_operation;
use crate::model::replication::Tally;
use crate::text::course::{
    CHANGING_MEMBERS, LessonLink, MAJORITY_LOST, STORED_IS_NOT_COMMITTED, YOU_ARE_INFRA3,
    lesson_link,
};
use crate::text::rules;
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{NodeId, Payload};
use quorum_timeline::Session;
use quorum_words::{key, tr};

/// A short explanation of one sentence.
#[derive(Clone, PartialEq, Debug)]
pub struct Answer {
    pub question: Vec<TextSpan>,
    /// At most three sentences about this run.
    pub text: Vec<TextSpan>,
    pub overlap: Option<QuorumOverlap>,
    /// The rule that applies, with its section in the paper.
    pub rule: String,
    /// The consequence of that rule being disabled in this run, if it is.
    pub disabled_rule: Option<&'static str>,
    pub lesson: LessonLink,
    /// The query that lists the events behind the answer.
    pub details: Option<Topic>,
}

/// A diagram that shows why any quorum of voters includes one that has a committed entry.
#[derive(Clone, PartialEq, Debug)]
pub struct QuorumOverlap {
    /// All voters. The last `quorum` of them acknowledged the entry first.
    pub voters: Vec<NodeId>,
    pub quorum: usize,
    /// The label of the voters that acknowledged the entry first.
    pub label: Vec<TextSpan>,
}

/// Explains the sentence at the playhead. Returns `None` unless [`Narration::has_answer`](super::Narration::has_answer).
pub fn answer(session: &Session, naming: EntryNaming) -> Option<Answer> {
    match choose_claim(session).0 {
        Claim::Event(EventClaim::Failure(event)) => explain_failure(session, &event),
        claim @ Claim::Commit(CommitClaim::Committed { leader, .. }) => explain_claim(
            session,
            &claim,
            &node_of(session.world(), leader)?.conf().voters,
            naming,
        ),
        // The sentence says how many members were needed, and the commit's answer says why.
        claim @ Claim::Write(WriteClaim::Succeeded {
            entry,
            has_deleted: None,
            ..
        }) => answer_for_commit(session, Topic::Entry(entry.index, entry.term), naming)
            .or_else(|| explain_claim(session, &claim, &[], naming)),
        claim => explain_claim(session, &claim, &[], naming),
    }
}

/// Explains why a read found no key. Returns `None` for any other topic.
pub fn answer_for_missing_key(session: &Session, topic: Topic) -> Option<Answer> {
    let Topic::Operation(id) = topic else {
        return None;
    };
    let claim = Facts::new(session).read_outcome(find_operation(session.operations(), id)?)?;
    let is_missing =
        matches!(&claim, ReadClaim::ReadReturned { result, .. } if result.value.is_none());
    is_missing.then(|| explain_claim(session, &Claim::Read(claim), &[], EntryNaming::Value))?
}

/// Explains the purpose of a no-op entry, whether or not it is committed. Returns `None` for any other topic.
pub fn answer_for_no_op(session: &Session, topic: Topic) -> Option<Answer> {
    let Topic::Entry(index, term) = topic else {
        return None;
    };
    let mut copies = session
        .world()
        .members()
        .filter_map(|it| log_entry(it, index));
    copies.find(|it| it.term == term && it.payload == Payload::Noop)?;
    let rule = Rule::NoopAtStart;
    Some(Answer {
        question: tr_spans(key!("answer.no-op-entry?"), &[]),
        text: tr_spans(key!("answer.no-op-entry"), &[("term", text_span(term))]),
        overlap: None,
        rule: cite(rules::protected_property(rule), rules::rule_citation(rule)),
        disabled_rule: None,
        lesson: lesson_link(STORED_IS_NOT_COMMITTED),
        details: Some(topic),
    })
}

/// Explains why an entry or a write is committed. Returns `None` for any other topic.
pub fn answer_for_commit(session: &Session, topic: Topic, naming: EntryNaming) -> Option<Answer> {
    let entry = match topic {
        Topic::Entry(index, term) => EntryId {
            index,
            term,
            write: session.summary().write_for_entry(index, term),
        },
        Topic::Operation(write) => EntryId::of_write(session, write)?.0,
        _ => return None,
    };
    let commit = commit_quorum(session, entry.index, entry.term)
        .filter(|_| safety_properties_hold(session))?;
    let acks = Some(Tally::new(&commit.voters, &commit.acked)).filter(|it| it.missing() == 0)?;
    let claim = Claim::Commit(CommitClaim::Committed {
        leader: commit.leader,
        term: commit.term,
        entry,
        acks,
        is_late: false,
    });
    Some(Answer {
        details: Some(topic),
        ..explain_claim(session, &claim, &commit.voters, naming)?
    })
}

/// Fills in a claim's template. `voters` are those among which a commit was counted.
fn explain_claim(
    session: &Session,
    claim: &Claim,
    voters: &[NodeId],
    naming: EntryNaming,
) -> Option<Answer> {
    let (statement, mut placeholders) = claim.describe(session);
    placeholders.naming = naming;
    let template = statement.answer?;
    let (rule, disabled_rule) = match template.source {
        Source::Text(key) => (tr(key).to_owned(), None),
        Source::Raft(rule) => {
            let is_disabled = !session.options().raft.rules.is_on(rule);
            (
                cite(rules::protected_property(rule), rules::rule_citation(rule)),
                is_disabled.then(|| rules::consequence_if_off(rule)),
            )
        }
    };
    let overlap = match claim {
        Claim::Commit(CommitClaim::Committed { acks, .. })
            if template.text == key!("answer.committed") =>
        {
            let first = &acks.counted_voters[..acks.quorum];
            let others = voters.iter().filter(|id| !first.contains(id));
            Some(QuorumOverlap {
                voters: others.chain(first).copied().collect(),
                quorum: acks.quorum,
                label: placeholders.fill(key!("answer.acknowledged")),
            })
        }
        _ => None,
    };
    Some(Answer {
        question: placeholders.fill(template.question),
        text: placeholders.fill(template.text),
        overlap,
        rule,
        disabled_rule,
        lesson: lesson_link(template.lesson),
        details: statement.details,
    })
}

/// Answers with the conclusion of the detailed explanation of a safety violation or a failed start.
fn explain_failure(session: &Session, event: &TraceEvent) -> Option<Answer> {
    let (topic, lesson) = match event.fact {
        TraceEventKind::FailedToStart { member, .. } => (Topic::Start(member), CHANGING_MEMBERS),
        _ if session.checker().discarding_recovery().is_some() => {
            (Topic::Violation(event.step), MAJORITY_LOST)
        }
        _ => (Topic::Violation(event.step), YOU_ARE_INFRA3),
    };
    let mut explanation = explain(session, topic);
    Some(Answer {
        question: explanation.question,
        text: explanation.reasons.pop()?.text,
        overlap: None,
        rule: explanation.rule.map_or_else(
            || tr!("answer.rule.membership").to_owned(),
            |it| cite(it.property, it.section),
        ),
        disabled_rule: None,
        lesson: lesson_link(lesson),
        details: Some(topic),
    })
}

fn cite(property: &str, section: &str) -> String {
    tr!("answer.rule", property = property, section = section)
}
