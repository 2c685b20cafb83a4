//! Answers to the question "why?": a chain of facts of the run, each with its moment, that ends in a rule of Raft.
//!
//! Everything is read from the trace and from the state at the playhead. One module per kind of
//! question; `case` looks up facts and names what stands between two members.

mod context;
mod discarded;
mod entry;
mod history;
mod leader;
mod leader_lease;
mod message;
mod operation;
mod start_failure;
mod suggestions;
mod violation;
mod vote;

pub(crate) use history::entry_history_until_response;
pub use history::{CopyState, EntryCopy, EntryHistory, entry_history};
pub use suggestions::{SuggestedQuestion, default_topic, suggest_questions};

use crate::frame::TextSpan;
use crate::rules;
use crate::wording::spans::tr_spans;
use context::Context;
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
pub struct Explanation {
    pub question: Vec<TextSpan>,
    pub tone: OutcomeTone,
    /// The facts, each the reason of the next.
    pub chain: Vec<Reason>,
    /// The rule behind it.
    pub rule: Option<RuleView>,
}

/// Whether something goes well.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeTone {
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
    pub sentence: Vec<TextSpan>,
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
pub fn explain(session: &Session, topic: Topic) -> Explanation {
    let ctx = Context::new(session);
    match topic {
        Topic::Entry(index, term) => entry::explain(&ctx, index, term),
        Topic::Message(flight) => message::explain(&ctx, flight),
        Topic::Vote {
            candidate,
            voter,
            term,
            pre,
        } => vote::explain(&ctx, (candidate, voter), term, pre),
        Topic::Leader => leader::explain(&ctx),
        Topic::Operation(id) => operation::explain(&ctx, id),
        Topic::Start(member) => start_failure::explain(&ctx, member),
        Topic::Violation(step) => violation::explain(&ctx, step),
    }
}

impl Explanation {
    /// An answer without any facts yet.
    fn new(tone: OutcomeTone, question: Key, args: &[(&str, TextSpan)]) -> Explanation {
        Explanation {
            question: tr_spans(question, args),
            tone,
            chain: Vec::new(),
            rule: None,
        }
    }
}

impl RuleView {
    fn for_property(property: Property) -> Option<RuleView> {
        Some(RuleView {
            sentence: rules::property_description(property),
            property: rules::translate_property_name(property.name()),
            section: rules::property_source(property),
            off: None,
        })
    }
}

quorum_base::deprecated_aliases! {
    "EntryCopy" => pub type Copy = EntryCopy;
    "EntryHistory" => pub type Life = EntryHistory;
    "Explanation" => pub type Why = Explanation;
    "OutcomeTone" => pub use self::OutcomeTone as Tone;
    "SuggestedQuestion" => pub type Offer = SuggestedQuestion;
    "default_topic" => pub fn present(session: &quorum_timeline::Session) -> crate::inspector::why::Topic { default_topic(session) }
    "entry_history" => pub fn life(session: &quorum_timeline::Session, index: quorum_raft::Index, term: quorum_raft::Term) -> crate::inspector::why::EntryHistory { entry_history(session, index, term) }
    "explain" => pub fn why(session: &quorum_timeline::Session, topic: crate::inspector::why::Topic) -> crate::inspector::why::Explanation { explain(session, topic) }
    "suggest_questions" => pub fn offers(session: &quorum_timeline::Session) -> Vec<crate::inspector::why::SuggestedQuestion> { suggest_questions(session) }
}
