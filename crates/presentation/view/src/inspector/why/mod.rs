//! Answers to the question "why?": a chain of facts of the run, each with its moment, that ends in a rule of Raft.
//!
//! Everything is read from the trace and from the state at the playhead. One module per kind of
//! question; `case` looks up facts and names what stands between two members.

mod case;
mod discarded;
mod entry;
mod leader;
mod lease;
mod life;
mod message;
mod offers;
mod operation;
mod start;
mod violation;
mod vote;

pub(crate) use life::life_until_answer;
pub use life::{Copy, CopyState, Life, life};
pub use offers::{Offer, offers, present};

use crate::frame::Span;
use crate::rules;
use crate::wording::phrase::phrase;
use case::Case;
use quorum_cluster::{OperationId, Property};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::FlightId;
use quorum_timeline::{Position, Session};
use quorum_words::Key;

/// Something that a person can ask about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// An entry: why it is committed, or not. Term 0 for one that is only in snapshots.
    Entry(Index, Term),
    /// A message: what it says, and what became of it.
    Message(FlightId),
    /// A vote: why it was refused, or is missing.
    Vote {
        candidate: NodeId,
        voter: NodeId,
        /// The term of the campaign.
        term: Term,
        /// Whether it is a pre-vote.
        pre: bool,
    },
    /// The leader: why there is none, or why it leads.
    Leader,
    /// A command of a client: why it waits, failed, or shows an old state.
    Operation(OperationId),
    /// Why a member refuses to start.
    Start(NodeId),
    /// The violation that was found in this step.
    Violation(u64),
}

/// The answer to a question.
#[derive(Clone, PartialEq, Debug)]
pub struct Why {
    pub question: Vec<Span>,
    pub tone: Tone,
    /// The facts, each the reason of the next.
    pub chain: Vec<Reason>,
    /// The rule behind it.
    pub rule: Option<RuleView>,
}

/// Whether something goes well.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// Committed, granted, answered.
    Good,
    /// Waiting, or unknown.
    Open,
    /// Refused, lost, or violated.
    Bad,
}

/// A link of the chain in an answer.
#[derive(Clone, PartialEq, Debug)]
pub struct Reason {
    pub sentence: Vec<Span>,
    /// When it happened; `None` for a conclusion.
    pub at: Option<Position>,
    /// What people can ask about next.
    pub topic: Option<Topic>,
}

/// A rule or a property, as it is shown below a chain.
#[derive(Clone, PartialEq, Debug)]
pub struct RuleView {
    /// The rule in one sentence.
    pub sentence: &'static str,
    /// The property that it protects.
    pub property: &'static str,
    /// Where the rule comes from, such as a section of the paper.
    pub section: &'static str,
    /// What goes wrong without it, if it is switched off in this run.
    pub off: Option<&'static str>,
}

/// Answers a question about the state at the playhead.
pub fn why(session: &Session, topic: Topic) -> Why {
    let case = Case::new(session);
    match topic {
        Topic::Entry(index, term) => entry::why(&case, index, term),
        Topic::Message(flight) => message::why(&case, flight),
        Topic::Vote {
            candidate,
            voter,
            term,
            pre,
        } => vote::why(&case, (candidate, voter), term, pre),
        Topic::Leader => leader::why(&case),
        Topic::Operation(id) => operation::why(&case, id),
        Topic::Start(member) => start::why(&case, member),
        Topic::Violation(step) => violation::why(&case, step),
    }
}

impl Why {
    /// An answer without any facts yet.
    fn new(tone: Tone, question: Key, fills: &[(&str, Span)]) -> Why {
        Why {
            question: phrase(question, fills),
            tone,
            chain: Vec::new(),
            rule: None,
        }
    }
}

impl RuleView {
    fn of_property(property: Property) -> Option<RuleView> {
        Some(RuleView {
            sentence: rules::demand(property),
            property: rules::named(property.name()),
            section: rules::origin(property),
            off: None,
        })
    }
}
