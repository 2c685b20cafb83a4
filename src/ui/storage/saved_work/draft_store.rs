//! [`DraftStore`]: the storage keys of one editor's drafts. An editor has several if two tabs, or two browsers, have each
//! written one.

use super::{SavedWork, add_missing};
use crate::ui::storage::StorageArea;
use std::rc::Rc;

pub(crate) const LESSON_EDITOR: &str = "own-lesson";
/// Each example of *Put a cluster in your notes* is an editor, whose name ends with the example's ID.
pub(crate) const NOTES_EDITOR_PREFIX: &str = "notes.";

/// The prefixes of an editor's keys: for its newest draft, its other drafts, and the one that this tab has open.
const NEWEST_PREFIX: &str = "quorum.";
const OTHERS_PREFIX: &str = "quorum.drafts.";
const OPEN_PREFIX: &str = "quorum.open-draft.";
/// The separator of the other drafts. No draft contains it.
pub(super) const SEPARATOR: &str = "\0";

pub(super) fn is_editor(name: &str) -> bool {
    name == LESSON_EDITOR || name.starts_with(NOTES_EDITOR_PREFIX)
}

fn editor_of_key(key: &str) -> Option<&str> {
    key.strip_prefix(OTHERS_PREFIX)
        .or(key.strip_prefix(NEWEST_PREFIX))
        .filter(|it| is_editor(it))
}

pub(super) fn has_key(key: &str) -> bool {
    editor_of_key(key).is_some()
}

/// Returns the editors that have a draft in `areas`.
pub(super) fn editors(areas: &[Rc<dyn StorageArea>]) -> Vec<String> {
    let mut names = Vec::new();
    for area in areas {
        add_missing(
            &mut names,
            area.keys().iter().filter_map(|key| editor_of_key(key)),
        );
    }
    names
}

pub(crate) struct DraftStore<'a> {
    work: &'a SavedWork,
    editor: String,
}

impl SavedWork {
    pub(crate) fn editor(&self, name: &str) -> DraftStore<'_> {
        DraftStore {
            work: self,
            editor: name.to_owned(),
        }
    }
}

impl DraftStore<'_> {
    fn key(&self, prefix: &str) -> String {
        format!("{prefix}{}", self.editor)
    }

    fn read(&self, area: &dyn StorageArea, texts: &mut Vec<String>) {
        let [newest, others] = [NEWEST_PREFIX, OTHERS_PREFIX].map(|it| area.text(&self.key(it)));
        add_missing(
            texts,
            [&newest[..]].into_iter().chain(others.split(SEPARATOR)),
        );
    }

    fn write(&self, area: &dyn StorageArea, texts: &[String]) -> bool {
        let (newest, others) = texts.split_at(texts.len().min(1));
        area.set_all(&[
            (&self.key(OTHERS_PREFIX), &others.join(SEPARATOR)),
            (&self.key(NEWEST_PREFIX), &newest.concat()),
        ])
    }

    pub(super) fn store(&self, texts: &[String]) {
        self.work
            .store(&|area, has_value| self.write(area, if has_value { texts } else { &[] }));
    }

    /// Returns the drafts, newest first.
    pub(super) fn texts(&self) -> Vec<String> {
        let mut texts = Vec::new();
        for area in self.work.areas.iter().rev() {
            self.read(&**area, &mut texts);
        }
        texts
    }

    /// Makes `text` the newest draft. It replaces `before`, unless another tab has done that already.
    pub(super) fn replace(&self, before: &str, text: &str) {
        let (mut texts, stored) = (Vec::new(), self.texts());
        add_missing(
            &mut texts,
            [text]
                .into_iter()
                .chain(stored.iter().map(String::as_str).filter(|it| *it != before)),
        );
        self.store(&texts);
    }

    /// Adds `text` as the oldest draft, unless it is one.
    pub(super) fn add(&self, text: &str) {
        let mut texts = self.texts();
        add_missing(&mut texts, [text].into_iter());
        self.store(&texts);
    }

    pub(super) fn remove(&self, text: &str) {
        for area in &self.work.areas {
            let mut texts = Vec::new();
            self.read(&**area, &mut texts);
            texts.retain(|it| it != text);
            self.write(&**area, &texts);
        }
    }

    /// Returns whether a draft isn't in local storage, because that is full or blocked.
    pub(super) fn has_unsaved(&self) -> bool {
        self.work
            .fallback_areas()
            .iter()
            .any(|area| area.get(&self.key(NEWEST_PREFIX)).is_some())
    }

    /// Returns the text that this tab has last typed or chosen. It is empty for the editor's example.
    pub(super) fn open_text(&self) -> Option<String> {
        self.work
            .fallback_areas()
            .iter()
            .find_map(|area| area.get(&self.key(OPEN_PREFIX)))
    }

    pub(super) fn set_open_text(&self, text: &str) {
        let key = self.key(OPEN_PREFIX);
        let mut is_stored = false;
        for area in self.work.fallback_areas() {
            area.remove(&key);
            is_stored = is_stored || area.set(&key, text);
        }
    }
}
