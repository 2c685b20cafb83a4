//! The narrator: the sentence in the status line of every screen, and the answer to its *Why?*.
//!
//! The narrator first chooses a typed claim, and only then puts it into words. The claim depends on nothing but the run
//! and the playhead, and the oracle in `tests` checks it against the engine. Where the narrator doesn't know, it claims
//! less.
//!
//! | module | job |
//! |---|---|
//! | `subjects` | the claims about elections, writes, commits and so on, each with its sentence and its answer |
//! | `context`, `statement`, `placeholders` | the facts, types and values from which the subjects build them |
//! | `claim`, `choose`, `decisions` | a claim about any subject, and the choice of the most important one |
//! | `answer` | assembles the answer to *Why?* |
//! | `shorten` | removes sentences that don't suit the screen or the reader |
//! | `reading` | the time that automatic speed leaves for reading a sentence |
//! | `scanner` | follows the sentences through a run, one event at a time |
//! | `stepping`, `outlook` | moves the playhead by one sentence, or says why there is no next one |

pub(crate) mod answer;
mod choose;
mod claim;
mod context;
mod decisions;
mod outlook;
mod placeholders;
mod reading;
mod scanner;
mod shorten;
mod statement;
mod stepping;
mod styled_text;
mod subjects;
#[cfg(test)]
mod tests;

pub use crate::text::course::LessonLink;
pub use answer::{Answer, QuorumOverlap};
pub use reading::READING_US;
pub use reading::ReadingTimer;
pub use scanner::{Scanner, SentenceId};
pub use stepping::{step_to_next_sentence, step_to_previous_sentence, suits_sentence_steps};
pub use {
    answer::{answer, answer_for_commit, answer_for_missing_key, answer_for_no_op},
    outlook::Outlook,
    placeholders::EntryNaming,
};

use crate::facts::write_state::WriteTone;
use crate::model::frame::TextSpan;
use claim::Claim;
use quorum_cluster::ClientId;
use quorum_raft::{Index, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use statement::Sentence;
use subjects::events::EventClaim;
use subjects::health::HealthClaim;
use subjects::writes::WriteClaim;

/// The content of the status line.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Narration {
    /// The sentence. In a [`TextSpan::Text`], the text between two `**` is emphasized.
    pub text: Vec<TextSpan>,
    /// The colour of the emphasized text.
    pub tone: WriteTone,
    /// Whether [`answer`] explains this sentence.
    pub has_answer: bool,
    /// The index and term of the log entry whose progress the sentence reports.
    pub entry: Option<(Index, Term)>,
    /// The client whose write was lost, but would commit if it were sent again.
    pub retry_client: Option<ClientId>,
    /// Whether the sentence describes an idle cluster.
    pub is_steady: bool,
    /// Whether the sentence quotes an event, whose text may contain a user's `**`.
    pub is_verbatim: bool,
    shown_until: Option<SimTime>,
}

/// Describes the run at the playhead in one sentence.
pub fn narrate(session: &Session) -> Narration {
    narrate_with_naming(session, EntryNaming::Value)
}

/// Like [`narrate`], with a choice of how entries are named.
pub fn narrate_with_naming(session: &Session, naming: EntryNaming) -> Narration {
    let (claim, shown_until) = choose::choose_claim(session);
    let (statement, mut args) = claim.describe(session);
    args.naming = naming;
    Narration {
        text: statement.text(&args),
        tone: statement.tone,
        has_answer: statement.answer.is_some()
            || matches!(claim, Claim::Event(EventClaim::Failure(_))),
        entry: statement.entry.map(|it| (it.index, it.term)),
        retry_client: match claim {
            Claim::Write(WriteClaim::CanRetry { write, .. }) => Some(write.client),
            _ => None,
        },
        is_steady: matches!(claim, Claim::Health(HealthClaim::Leads { .. })),
        shown_until,
        is_verbatim: matches!(statement.sentence, Sentence::Verbatim(_)),
    }
}

impl Narration {
    /// Returns whether the sentence may be outdated at `time` even though no event has happened since.
    pub fn is_expired_at(&self, time: SimTime) -> bool {
        self.shown_until.is_some_and(|until| until < time)
    }

    pub fn without_emphasis(&self) -> Vec<TextSpan> {
        let plain = self.text.iter().map(|span| match span {
            TextSpan::Text(text) if !self.is_verbatim => TextSpan::Text(text.replace("**", "")),
            _ => span.clone(),
        });
        // Adjacent text nodes are laid out slightly wider than the single one in a prerendered page, so join them.
        let mut joined: Vec<TextSpan> = Vec::new();
        for span in plain {
            match (joined.last_mut(), span) {
                (Some(TextSpan::Text(last)), TextSpan::Text(text)) => last.push_str(&text),
                (_, span) => joined.push(span),
            }
        }
        joined
    }
}
