//! The receiver's rules in Figure 2 of the Raft paper, with the numbers of one AppendEntries or RequestVote message.
//!
//! Each outcome comes from the trace events of the delivery. The receiver's state before it supplies the numbers.

use crate::facts::receipts::{Receipt, recent_receipts};
use crate::model::member_names::Names;
use crate::text::wording::names::format_index_range;
use CheckOutcome::{Failed, NotNeeded, NotReached, Passed};
use quorum_cluster::{Packet, World};
use quorum_raft::{Event, Index, Message, Node, Term, VoteRefusal, VoteVerdict};
use quorum_sim::FlightId;
use quorum_timeline::{Position, Session};
use quorum_words::{Key, key, tr};

/// The number of steps that are simulated to find the delivery of a message in flight.
const MAX_FORECAST_STEPS: u64 = 5_000;

const APPEND_RULES: &[Key] = &[
    key!("receiver.term"),
    key!("receiver.previous"),
    key!("receiver.delete"),
    key!("receiver.append"),
    key!("receiver.commit"),
];
const VOTE_RULES: &[Key] = &[
    key!("receiver.term"),
    key!("receiver.vote"),
    key!("receiver.log"),
];

/// The rules that a member applies to one message, in the order of Figure 2.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReceiverChecks {
    pub title: String,
    pub checks: Vec<Check>,
    /// The reason why the checks are not reached, if it lies outside Figure 2.
    pub not_reached_reason: Option<String>,
}

/// One rule of Figure 2.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Check {
    /// The rule, with its number in the figure.
    pub rule: &'static str,
    pub outcome: CheckOutcome,
    /// The numbers behind the outcome, such as `entry 10: term 3 ≠ 6`.
    pub detail: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckOutcome {
    /// The check succeeded, or the step changed the receiver's state.
    Passed,
    Failed,
    /// The rule had nothing to do.
    NotNeeded,
    /// The receiver stopped before this rule.
    NotReached,
}

/// The outcomes of the rules that the receiver reached, or the reason why it reached none.
type Outcomes = Result<Vec<(CheckOutcome, String)>, String>;

impl ReceiverChecks {
    /// Returns the checks of a recently delivered message, or a forecast for one in flight. Returns `None` for a message
    /// that Figure 2 has no rules for.
    pub fn new(session: &Session, id: FlightId) -> Option<ReceiverChecks> {
        let names = Names::from_world(session.world());
        let Some((_, flight)) = session.world().messages_in_flight().find(|it| it.0 == id) else {
            let receipt = find_receipt(session, id)?;
            let title = tr!("receiver.title", member = names.member(receipt.envelope.to));
            return Some(assemble(
                title,
                rules_for(&receipt.envelope.message)?,
                outcomes(session, &receipt, &names),
            ));
        };
        let Packet::Raft(sent) = &*flight.payload else {
            return None;
        };
        let (rules, member) = (rules_for(&sent.message)?, names.member(sent.to));
        let mut future = session.clone();
        if flight.held.is_none() {
            future.advance_within(
                flight.arrives.since(session.now()).max(1),
                MAX_FORECAST_STEPS,
            );
        }
        let outcomes = match find_receipt(&future, id) {
            Some(receipt) => outcomes(&future, &receipt, &names),
            None => Err(tr!("receiver.unknown", member = member)),
        };
        Some(assemble(
            tr!("receiver.forecast", member = member),
            rules,
            outcomes,
        ))
    }
}

pub(super) fn find_receipt(session: &Session, id: FlightId) -> Option<Receipt<'_>> {
    recent_receipts(session, u64::MAX)
        .into_iter()
        .find(|it| it.flight == id)
}

pub(super) fn rules_for(message: &Message) -> Option<&'static [Key]> {
    match message {
        Message::AppendRequest { .. } => Some(APPEND_RULES),
        Message::VoteRequest { .. } => Some(VOTE_RULES),
        _ => None,
    }
}

fn assemble(title: String, rules: &[Key], outcomes: Outcomes) -> ReceiverChecks {
    let not_reached_reason = outcomes.as_ref().err().cloned();
    let mut outcomes = outcomes.unwrap_or_default().into_iter();
    let checks = rules.iter().map(|rule| {
        let (outcome, detail) = outcomes.next().unwrap_or((NotReached, String::new()));
        Check {
            rule: tr(*rule),
            outcome,
            detail,
        }
    });
    ReceiverChecks {
        title,
        checks: checks.collect(),
        not_reached_reason,
    }
}

fn outcomes(session: &Session, receipt: &Receipt, names: &Names) -> Outcomes {
    let before = Position {
        step: receipt.at.step - 1,
        ..receipt.at
    };
    let mut found = None;
    session.visit_range(before, before, &mut |world| {
        found = outcomes_in(world, receipt, names)
    });
    found.unwrap_or_else(|| {
        Err(tr!(
            "receiver.ignored",
            member = names.member(receipt.envelope.to)
        ))
    })
}

/// Returns `None` if the receiver ignored the message. `before` is the world before the delivery.
fn outcomes_in(before: &World, receipt: &Receipt, names: &Names) -> Option<Outcomes> {
    let (sent, term) = (receipt.envelope, receipt.envelope.term?);
    let server = before.member(sent.to)?.server()?;
    if server.membership().was_removed(sent.from)
        || receipt.has_event(|it| matches!(it, Event::Nonsense { .. }))
    {
        return None;
    }
    let node = server.node();
    // The receiver's timer may have started an election in the same step.
    let has_campaigned = receipt.has_event(|it| {
        matches!(
            it,
            Event::RoleChanged {
                role: quorum_raft::Role::Candidate,
                ..
            }
        )
    });
    let own_term = Term(node.term().0 + u64::from(has_campaigned));
    let term_detail = format_comparison(term.0, own_term.0);
    if receipt.has_event(|it| {
        matches!(
            it,
            Event::StaleMessage { .. }
                | Event::VoteRefused {
                    reason: VoteRefusal::StaleTerm { .. },
                    ..
                }
        )
    }) {
        return Some(Ok(vec![(Failed, term_detail)]));
    }
    let rest = match sent.message {
        Message::VoteRequest {
            last_index,
            last_term,
            ..
        } => vote_outcomes(node, receipt, (last_index, last_term), names)?,
        // Only a member with the rule `step-down` disabled keeps a lower term.
        _ if term > own_term
            && !receipt.has_event(|it| matches!(it, Event::RoleChanged { .. })) =>
        {
            return None;
        }
        _ => append_outcomes(node, receipt)?,
    };
    Some(rest.map(|rest| [vec![(Passed, term_detail)], rest].concat()))
}

/// Returns the outcomes of rules 2 to 5 for AppendEntries.
fn append_outcomes(node: &Node, receipt: &Receipt) -> Option<Outcomes> {
    let Message::AppendRequest {
        prev_index,
        prev_term,
        ..
    } = receipt.envelope.message
    else {
        return None;
    };
    if node.conf().voters.is_empty() {
        return Some(Err(tr!("receiver.needs-snapshot").to_owned()));
    }
    let comparison = format_entry_comparison(prev_index, node.term_at(prev_index), prev_term);
    if receipt.is_rejected() {
        return Some(Ok(vec![(Failed, comparison)]));
    }
    if prev_index < node.commit_index() {
        return Some(Ok(vec![(
            NotNeeded,
            tr!("receiver.committed", index = node.commit_index()),
        )]));
    }
    let deleted = receipt.truncation();
    let appended = receipt.events.iter().find_map(|it| match **it {
        Event::Accepted { last, .. } => {
            Some((deleted.map_or(node.last_index().next(), |it| it.0), last))
        }
        _ => None,
    });
    let change = |range: Option<(Index, Index)>| match range {
        Some((first, last)) => (Passed, format_index_range(first, last)),
        None => (NotNeeded, tr!("receiver.none").to_owned()),
    };
    let commit = match receipt.commit() {
        Some(index) => (Passed, format!("{} → {index}", node.commit_index())),
        None => (
            NotNeeded,
            tr!("receiver.stays", index = node.commit_index()),
        ),
    };
    let previous = passed_unless_disabled(node.term_at(prev_index) == Some(prev_term), comparison);
    Some(Ok(vec![
        previous,
        change(deleted),
        change(appended),
        commit,
    ]))
}

/// Returns the outcomes of the two conditions in rule 2 for RequestVote.
fn vote_outcomes(
    node: &Node,
    receipt: &Receipt,
    last: (Index, Term),
    names: &Names,
) -> Option<Outcomes> {
    let (candidate, term) = (receipt.envelope.from, receipt.envelope.term?);
    let vote = match node.vote().filter(|_| node.term() == term) {
        None => (Passed, tr!("receiver.no-vote", term = term)),
        Some(vote) => passed_unless_disabled(
            vote == candidate,
            tr!("logs.voted", member = names.member(vote)),
        ),
    };
    let own = (node.last_index(), node.term_at(node.last_index())?);
    let logs = format_last_entry_comparison(last, own);
    Some(match receipt.verdict()? {
        VoteVerdict::Granted => Ok(vec![
            vote,
            passed_unless_disabled((last.1, last.0) >= (own.1, own.0), logs),
        ]),
        VoteVerdict::Refused(VoteRefusal::LogBehind { .. }) => Ok(vec![vote, (Failed, logs)]),
        VoteVerdict::Refused(
            reason @ (VoteRefusal::AlreadyVoted { .. } | VoteRefusal::KnowsLeader { .. }),
        ) => Ok(vec![(Failed, names.vote_refusal_text(&reason))]),
        VoteVerdict::Refused(reason) => Err(tr!(
            "receiver.denied-early",
            reason = names.vote_refusal_text(&reason)
        )),
    })
}

/// Describes a check that the receiver got past. If its condition doesn't hold, the run has disabled the rule.
fn passed_unless_disabled(holds: bool, detail: String) -> (CheckOutcome, String) {
    if holds {
        (Passed, detail)
    } else {
        (NotNeeded, tr!("receiver.disabled", detail = detail))
    }
}

fn format_comparison(left: u64, right: u64) -> String {
    let sign = match left.cmp(&right) {
        std::cmp::Ordering::Less => '<',
        std::cmp::Ordering::Equal => '=',
        std::cmp::Ordering::Greater => '>',
    };
    format!("{left} {sign} {right}")
}

/// Describes the consistency check, in which the receiver has the term `found` at `index`.
pub(crate) fn format_entry_comparison(index: Index, found: Option<Term>, expected: Term) -> String {
    match found {
        _ if index == Index(0) => tr!("receiver.log-start").to_owned(),
        None => tr!("receiver.no-entry", index = index),
        Some(found) => {
            let sign = if found == expected { '=' } else { '≠' };
            tr!(
                "receiver.entry",
                index = index,
                terms = format!("{found} {sign} {expected}")
            )
        }
    }
}

/// Describes the election restriction. The candidate's number comes first.
pub(crate) fn format_last_entry_comparison(
    candidate: (Index, Term),
    voter: (Index, Term),
) -> String {
    if candidate.1 != voter.1 {
        tr!(
            "receiver.last-term",
            terms = format_comparison(candidate.1.0, voter.1.0)
        )
    } else if voter.0 == Index(0) {
        tr!("receiver.empty-logs").to_owned()
    } else {
        tr!(
            "receiver.last-index",
            indexes = format_comparison(candidate.0.0, voter.0.0)
        )
    }
}
