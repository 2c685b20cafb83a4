//! [`ChunkQueue`]: the messages that are waiting for a Wasm chunk, and the chunks that failed to load.

use crate::ui::player::{Chunk, Navigation};
use crate::ui::tools::{Message, log_editor};

#[derive(Default)]
pub(crate) struct ChunkQueue {
    /// The waiting messages, oldest first.
    messages: Vec<Message>,
    /// The chunks that failed to load. They are retried only after a user action.
    failed_chunks: Vec<Chunk>,
}

impl ChunkQueue {
    /// Queues a new message whose chunk isn't loaded.
    pub(crate) fn defer(&mut self, message: Message) {
        if is_navigation(&message) {
            // Keep only the latest navigation, so that a second click on *Share* doesn't close the panel again.
            self.messages.retain(|other| !is_navigation(other));
            self.retry_failed();
        }
        self.messages.push(message);
    }

    pub(crate) fn messages(&self) -> impl Iterator<Item = &Message> {
        self.messages.iter()
    }

    /// Removes all messages. Pass those that still can't be handled to [`ChunkQueue::requeue`].
    pub(crate) fn take_messages(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.messages)
    }

    /// Queues a message again. Unlike a new one, it retries no chunk.
    pub(crate) fn requeue(&mut self, message: Message) {
        self.messages.push(message);
    }

    /// Discards the messages. Returns whether there were any.
    pub(crate) fn drop_messages(&mut self) -> bool {
        !self.take_messages().is_empty()
    }

    /// Returns whether a click on *Why?* is waiting.
    pub(crate) fn is_explanation_loading(&self) -> bool {
        self.messages().any(|message| {
            matches!(
                message,
                Message::Navigate(Navigation::Explain(_) | Navigation::ExplainStatusLine)
            )
        })
    }

    pub(crate) fn record_failure(&mut self, chunk: Chunk) {
        self.failed_chunks.push(chunk);
    }

    /// Returns whether the last attempt to load `chunk` failed.
    pub(crate) fn has_failed(&self, chunk: Chunk) -> bool {
        self.failed_chunks.contains(&chunk)
    }

    pub(crate) fn retry_failed(&mut self) {
        self.failed_chunks.clear();
    }

    /// Returns the chunks to download now: the missing ones of `needed`, or else the first missing one of `prefetched`.
    pub(crate) fn downloads(&self, mut needed: Vec<Chunk>, prefetched: &[Chunk]) -> Vec<Chunk> {
        let is_due = |chunk: &Chunk| !chunk.is_loaded() && !self.has_failed(*chunk);
        needed.retain(is_due);
        if needed.is_empty() {
            needed.extend(prefetched.iter().copied().find(is_due));
        }
        needed
    }
}

/// Returns whether `message` only changes what the page shows.
fn is_navigation(message: &Message) -> bool {
    matches!(
        message,
        Message::Navigate(_)
            | Message::Layout(_)
            | Message::Cards(_)
            | Message::Experiments(_)
            | Message::LogEditor(log_editor::Message::Open | log_editor::Message::Run(_))
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::player::ViewId;
    use crate::ui::tools::console;

    #[test]
    fn only_the_latest_navigation_waits_and_other_messages_stay() {
        let mut queue = ChunkQueue::default();
        queue.defer(Navigation::ExplainStatusLine.into());
        queue.defer(console::Message::Submit.into());
        assert!(queue.is_explanation_loading());
        let share = Navigation::ToggleView(ViewId::Share);
        queue.defer(share.into());
        assert!(!queue.is_explanation_loading());
        assert_eq!(
            queue.take_messages(),
            [console::Message::Submit.into(), share.into()]
        );
        assert!(!queue.drop_messages());
    }

    #[test]
    fn failed_chunk_is_retried_only_for_a_new_navigation() {
        Chunk::unload_all();
        let mut queue = ChunkQueue::default();
        queue.record_failure(Chunk::Console);
        queue.defer(console::Message::Submit.into());
        queue.requeue(Navigation::ExplainStatusLine.into());
        assert_eq!(queue.downloads(vec![Chunk::Console], &[]), []);
        queue.defer(Navigation::ExplainStatusLine.into());
        assert_eq!(queue.downloads(vec![Chunk::Console], &[]), [Chunk::Console]);
    }

    #[test]
    fn chunks_are_prefetched_one_at_a_time_once_none_is_needed() {
        Chunk::unload_all();
        let (queue, prefetched) = (
            ChunkQueue::default(),
            [Chunk::Core, Chunk::Workbench, Chunk::Console],
        );
        assert_eq!(
            queue.downloads(vec![Chunk::Lesson], &prefetched),
            [Chunk::Lesson]
        );
        assert_eq!(
            queue.downloads(vec![Chunk::Core], &prefetched),
            [Chunk::Workbench]
        );
    }
}
