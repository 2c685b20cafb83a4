//! The question that *Why?* answers.

use quorum_view::inspector::why::Topic;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum WhyQuery {
    /// No question. The panel suggests some.
    #[default]
    None,
    /// A log entry, a message or a request, which other panels highlight.
    Topic(Topic),
    /// The current sentence in the status line. It ends when the panel closes.
    StatusLine,
}

impl WhyQuery {
    pub(crate) fn topic(self) -> Option<Topic> {
        match self {
            WhyQuery::Topic(topic) => Some(topic),
            _ => None,
        }
    }
}

impl From<Option<Topic>> for WhyQuery {
    fn from(topic: Option<Topic>) -> WhyQuery {
        topic.map_or(WhyQuery::None, WhyQuery::Topic)
    }
}
