//! The presentation of a claim: its sentence, its answer to *Why?*, and its treatment by playback and by *Step*.

use super::context::ClientRequest;
use super::placeholders::Placeholders;
use crate::explanations::inspector::why::Topic;
use crate::facts::write_state::{EntryId, WriteTone};
use crate::model::frame::TextSpan;
use crate::model::replication::Tally;
use crate::text::course::CourseLesson;
use quorum_cluster::OperationId;
use quorum_raft::Index;
use quorum_raft::rules::Rule;
use quorum_words::{Key, key};

pub(super) struct Statement {
    pub sentence: Sentence,
    pub answer: Option<AnswerTemplate>,
    /// The query whose events support the answer.
    pub details: Option<Topic>,
    /// The log entry whose progress the sentence reports.
    pub entry: Option<EntryId>,
    pub tone: WriteTone,
    pub gist: Gist,
    pub with_stop_policy: StopPolicy,
}

pub(super) enum Sentence {
    Message(Key),
    /// Finished text, which may contain a user's `**`.
    Verbatim(Vec<TextSpan>),
}

/// The part of a statement that needs time to be read. A count that rises, or a second member that takes the same
/// decision, doesn't change it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Gist {
    pub message: Option<Key>,
    pub instance: Option<Instance>,
}

/// The thing that makes a repeated message news.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Instance {
    /// The simulation step of an event.
    Step(u64),
    /// The index at which two logs differ.
    Mismatch(Index),
    Request(OperationId),
    Entry(Index),
}

/// The way in which *Step* stops at a new sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StopPolicy {
    /// A large cluster skips the sentence, unless its [`Gist`] is new.
    Normal,
    Always,
    /// A count has reached the quorum. The step ends at that very event, before more responses arrive.
    AtQuorum,
}

pub(super) struct AnswerTemplate {
    pub question: Key,
    pub text: Key,
    pub source: Source,
    pub lesson: CourseLesson,
}

/// The rule that an answer cites.
pub(super) enum Source {
    /// A rule that the user can disable.
    Raft(Rule),
    /// Any other rule, with its section in the paper.
    Text(Key),
}

pub(super) const LEADER: Source = Source::Text(key!("answer.rule.leader"));
pub(super) const CLIENT: Source = Source::Text(key!("answer.rule.client"));
pub(super) const COMMIT: Source = Source::Text(key!("answer.rule.commit"));
pub(super) const ALARM: Source = Source::Text(key!("answer.rule.alarm"));
pub(super) const TRANSFER: Source = Source::Text(key!("answer.rule.transfer"));

/// Creates an [`AnswerTemplate`] from the keys of its question and its text, its rule and its lesson.
macro_rules! why {
    ($question:literal, $text:literal, $source:expr, $lesson:ident) => {
        $crate::explanations::narrator::statement::AnswerTemplate {
            question: quorum_words::key!($question),
            text: quorum_words::key!($text),
            source: $source,
            lesson: $crate::text::course::$lesson,
        }
    };
}
pub(super) use why;

/// Creates a statement from a message and its answer.
pub(super) fn new_statement(message: Key, answer: AnswerTemplate) -> Statement {
    Statement {
        sentence: Sentence::Message(message),
        answer: Some(answer),
        ..verbatim_statement(Vec::new())
    }
    .with_gist_message(message)
}

/// Creates a statement from finished text.
pub(super) fn verbatim_statement(text: Vec<TextSpan>) -> Statement {
    Statement {
        sentence: Sentence::Verbatim(text),
        answer: None,
        details: None,
        entry: None,
        tone: WriteTone::Neutral,
        gist: Gist {
            message: None,
            instance: None,
        },
        with_stop_policy: StopPolicy::Normal,
    }
}

impl Statement {
    pub(crate) fn text(&self, args: &Placeholders) -> Vec<TextSpan> {
        match &self.sentence {
            Sentence::Message(key) => args.fill(*key),
            Sentence::Verbatim(text) => text.clone(),
        }
    }

    /// Shares the reading time of `message`, which this sentence continues or varies. Resets the instance.
    pub(crate) fn with_gist_message(mut self, message: Key) -> Statement {
        self.gist = Gist {
            message: Some(message),
            instance: None,
        };
        self
    }

    /// Asks for new reading time whenever `instance` changes.
    pub(crate) fn with_instance(mut self, instance: Instance) -> Statement {
        self.gist.instance = Some(instance);
        self
    }

    pub(crate) fn with_details(self, details: Option<Topic>) -> Statement {
        Statement { details, ..self }
    }

    pub(crate) fn about_request(self, request: ClientRequest) -> Statement {
        self.with_details(Some(Topic::Operation(request.id)))
            .with_instance(Instance::Request(request.id))
    }

    pub(crate) fn about_entry(mut self, entry: EntryId) -> Statement {
        self.entry = Some(entry);
        self.with_details(Some(Topic::Entry(entry.index, entry.term)))
            .with_instance(Instance::Entry(entry.index))
    }

    /// Makes *Step* stop at one short of the quorum and at the quorum, whatever the cluster's size.
    pub(crate) fn with_quorum_stops(self, tally: &Tally) -> Statement {
        match tally.missing() {
            0 => self.with_stop_policy(StopPolicy::AtQuorum),
            1 => self.with_stop_policy(StopPolicy::Always),
            _ => self,
        }
    }

    pub(crate) fn with_stop_policy(self, with_stop_policy: StopPolicy) -> Statement {
        Statement {
            with_stop_policy,
            ..self
        }
    }

    pub(crate) fn good(self) -> Statement {
        Statement {
            tone: WriteTone::Good,
            ..self
        }
    }

    pub(crate) fn warning(self) -> Statement {
        Statement {
            tone: WriteTone::Warning,
            ..self
        }
    }
}
