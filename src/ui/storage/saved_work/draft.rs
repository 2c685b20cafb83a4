//! [`Draft`]: the text in an editor, and the editor's other drafts.
//!
//! Typing replaces the draft that was on screen. If another tab has that one open too, it puts it back, so two tabs keep
//! two texts.

use super::draft_store::{DraftStore, SEPARATOR};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DraftMessage {
    /// Shows the draft at this index of [`Draft::all`].
    Select(usize),
    Discard,
    /// Restores the draft that was discarded last.
    Undo,
}

#[derive(Default)]
pub(crate) struct Draft {
    /// The text on screen, or `None` for the editor's example.
    text: Option<String>,
    /// Whether `text` is that of a file, and hasn't been edited.
    is_file: bool,
    all: Vec<String>,
    discarded: Vec<String>,
    is_unsaved: bool,
}

impl Draft {
    pub(crate) fn text(&self) -> Option<&str> {
        self.text.as_deref()
    }

    pub(crate) fn is_file(&self) -> bool {
        self.is_file
    }

    /// Returns the editor's drafts, newest first.
    pub(crate) fn all(&self) -> &[String] {
        &self.all
    }

    pub(crate) fn can_undo(&self) -> bool {
        !self.discarded.is_empty()
    }

    /// Returns whether a draft isn't in local storage, because that is full or blocked.
    pub(crate) fn is_unsaved(&self) -> bool {
        self.is_unsaved
    }

    /// Shows the text that this tab had, or else the newest draft.
    pub(crate) fn open(&mut self, store: &DraftStore) {
        self.sync(store);
        let text = store.open_text().or(self.all.first().cloned());
        (self.text, self.is_file) = (text.filter(|it| !it.is_empty()), false);
    }

    /// Reads the drafts again, and puts this tab's back if another tab has replaced it.
    pub(crate) fn sync(&mut self, store: &DraftStore) {
        if let Some(text) = store
            .open_text()
            .filter(|it| !it.is_empty() && !store.texts().contains(it))
        {
            store.add(&text);
        }
        (self.all, self.is_unsaved) = (store.texts(), store.has_unsaved());
    }

    /// Shows a file, which becomes a draft of its own once it is edited.
    pub(crate) fn show_file(&mut self, text: String, store: &DraftStore) {
        self.sync(store);
        (self.text, self.is_file) = (Some(text), true);
    }

    pub(crate) fn edit(&mut self, text: &str, store: &DraftStore) {
        let text = text.replace(SEPARATOR, "");
        store.replace(self.text().unwrap_or_default(), &text);
        self.show(Some(text), store);
    }

    pub(crate) fn update(&mut self, message: DraftMessage, store: &DraftStore) {
        let text = match message {
            DraftMessage::Select(index) => self.all.get(index).or(self.text.as_ref()).cloned(),
            DraftMessage::Discard => {
                store.remove(self.text().unwrap_or_default());
                self.discarded.extend(self.text.take());
                None
            }
            DraftMessage::Undo => {
                let text = self.discarded.pop().or(self.text.take());
                store.replace("", text.as_deref().unwrap_or_default());
                text
            }
        };
        self.show(text, store);
    }

    fn show(&mut self, text: Option<String>, store: &DraftStore) {
        store.set_open_text(text.as_deref().unwrap_or_default());
        (self.text, self.is_file) = (text, false);
        self.sync(store);
    }
}
