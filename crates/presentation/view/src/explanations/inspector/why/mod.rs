//! Answers the user's *Why?* questions about a simulation run, such as why there is no leader. An answer is a chain of
//! causes, followed by the Raft rule that applies.
//!
//! Answers are derived from the event trace and the cluster's state at the playhead. Each [`Topic`] has its own module,
//! and the `context` module holds the shared trace searches.

pub(crate) mod context;
mod discarded;
mod entry;
mod history;
mod leader;
mod lease_read;
mod message;
mod operation;
mod start_failure;
pub(crate) mod suggestions;
mod violation;
mod vote;

pub(crate) use entry::commit_quorum;
pub(crate) use history::entry_history_until_response;
pub use history::{CopyState, EntryCopy, EntryHistory, entry_history};
pub use suggestions::{SuggestedQuestion, suggest_questions};

use crate::model::frame::TextSpan;
use crate::text::rules;
use crate::text::wording::spans::tr_spans;
use context::Context;
use quorum_cluster::{OperationId, Property};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::FlightId;
use quorum_timeline::{Position, Session};
use quorum_words::Key;

/// The subject of a *Why?* question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// A log entry: why it is or isn't committed. The term is 0 if the entry survives only in snapshots.
    Entry(Index, Term),
    /// A network message: its purpose and whether it was delivered.
    Message(FlightId),
    /// A vote: why it was rejected or is missing.
    Vote {
        candidate: NodeId,
        voter: NodeId,
        /// The term that the candidate campaigns for.
        term: Term,
        /// Whether the vote is a pre-vote.
        pre: bool,
    },
    /// Leadership: why the current leader was elected, or why there is none.
    Leader,
    /// A client operation: why it is pending, failed or returned a stale value.
    Operation(OperationId),
    /// A member that fails to start.
    Start(NodeId),
    /// A safety violation, identified by the number of the simulation step in which it was detected.
    Violation(u64),
}

/// The answer to a *Why?* question about a simulation run.
#[derive(Clone, PartialEq, Debug)]
pub struct Explanation {
    pub question: Vec<TextSpan>,
    pub tone: OutcomeTone,
    /// The reasons in causal order, each leading to the next.
    pub reasons: Vec<Reason>,
    /// The Raft rule or safety property that underlies the explanation, if any.
    pub rule: Option<RuleView>,
}

/// The kind of outcome that an explanation describes: good, pending or bad.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeTone {
    /// A success, such as a committed entry or a granted vote.
    Good,
    /// A pending or unknown outcome.
    Pending,
    /// A failure, such as a rejected vote, a lost message or a safety violation.
    Bad,
}

/// One link in the causal chain of a *Why?* explanation.
#[derive(Clone, PartialEq, Debug)]
pub struct Reason {
    pub text: Vec<TextSpan>,
    /// The timeline position of the event described, or `None` if the sentence isn't about a particular event.
    pub at: Option<Position>,
    /// A follow-up question that the user can open from this reason.
    pub topic: Option<Topic>,
}

/// The Raft rule or safety property that is shown below a *Why?* explanation.
#[derive(Clone, PartialEq, Debug)]
pub struct RuleView {
    /// A one-sentence statement of the rule.
    pub description: &'static str,
    /// The name of the safety property that the rule protects.
    pub property: &'static str,
    /// The source of the rule, such as a section of the Raft paper.
    pub section: &'static str,
    /// If the rule is switched off in this simulation, a description of what can go wrong as a result. Otherwise
    /// `None`.
    pub consequence_if_disabled: Option<&'static str>,
}

/// Answers a *Why?* question about the state at the playhead.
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
    /// Creates an explanation with a question but no reasons yet.
    fn new(tone: OutcomeTone, question: Key, args: &[(&str, TextSpan)]) -> Explanation {
        Explanation {
            question: tr_spans(question, args),
            tone,
            reasons: Vec::new(),
            rule: None,
        }
    }
}

impl RuleView {
    fn for_property(property: Property) -> Option<RuleView> {
        Some(RuleView {
            description: rules::property_description(property),
            property: rules::translate_property_name(property.name()),
            section: rules::property_citation(property),
            consequence_if_disabled: None,
        })
    }
}
