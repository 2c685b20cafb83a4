//! Deprecated items of [`crate::narrator`].

use crate::explanations::inspector::why::Topic;
use crate::explanations::narrator::{Answer, EntryNaming, answer_for_commit_with};
use quorum_timeline::Session;

/// Explains why an entry or a write is committed. Returns `None` for any other topic.
#[deprecated = "the app no longer uses it"]
pub fn answer_for_commit(session: &Session, topic: Topic) -> Option<Answer> {
    answer_for_commit_with(session, topic, EntryNaming::Value)
}
