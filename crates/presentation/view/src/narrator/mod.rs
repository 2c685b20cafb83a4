//! The narrator: the sentence in the status line of every screen, and the answer to its *Why?*.
//!
//! The narrator first chooses a typed claim, and only then puts it into words. The claim depends on nothing but the run
//! and the playhead, and the oracle in `tests` checks it against the engine. Where the narrator doesn't know, it claims
//! less.
//!
//! | module | job |
//! |---|---|
//! | `claim` | the kinds of claim |
//! | `choose` | picks the most important claim from `decisions`, `requests`, `reads` and `leadership` |
//! | `sentence`, `answer_templates` | the words for a claim and for its *Why?*, filled in by `placeholders` |
//! | `answer` | assembles the answer to *Why?* |
//! | `reading` | the time that automatic speed leaves for reading a sentence |
//! | `stepping` | moves the playhead by one sentence |

mod answer;
mod answer_templates;
mod choose;
mod claim;
mod decisions;
mod leadership;
mod placeholders;
mod reading;
mod reads;
mod requests;
mod sentence;
mod stepping;
#[cfg(test)]
mod tests;

pub use crate::course::LessonLink;
pub use answer::{Answer, QuorumOverlap, answer, answer_for_commit};
pub use reading::ReadingTimer;
pub use stepping::{step_to_next_sentence, step_to_previous_sentence, suits_sentence_steps};

use crate::facts::write_state::WriteTone;
use crate::frame::TextSpan;
use claim::Claim;
use quorum_cluster::ClientId;
use quorum_raft::{Index, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The content of the status line.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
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
    pub(crate) is_steady: bool,
    /// Whether the sentence quotes an event, whose text may contain a user's `**`.
    is_verbatim: bool,
    shown_until: Option<SimTime>,
}

/// Describes the run at the playhead in one sentence.
pub fn narrate(session: &Session) -> Narration {
    let (claim, shown_until) = choose::choose_claim(session);
    Narration {
        text: sentence::sentence(session, &claim),
        tone: sentence::tone(&claim),
        has_answer: !matches!(claim, Claim::Event(_) | Claim::Kubernetes(_)),
        entry: claim.entry().map(|it| (it.index, it.term)),
        retry_client: match claim {
            Claim::CanRetry { write, .. } => Some(write.client),
            _ => None,
        },
        is_steady: matches!(claim, Claim::Leads { .. }),
        shown_until,
        is_verbatim: matches!(claim, Claim::Event(_) | Claim::Failure(_)),
    }
}

impl Narration {
    /// Returns whether the sentence may be outdated at `time` even though no event has happened since.
    pub fn is_expired_at(&self, time: SimTime) -> bool {
        self.shown_until.is_some_and(|until| until < time)
    }

    pub(crate) fn without_emphasis(&self) -> Vec<TextSpan> {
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
