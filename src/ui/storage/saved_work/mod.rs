//! [`SavedWork`]: the one owner of progress, answers, homework and drafts in browser storage. `docs/recording.md` has the keys.
//!
//! No tab keeps a copy that it writes back. Each write reads what is stored at that moment, and merges its change into it.
//! Work that doesn't fit in local storage goes to session storage, or else to memory, and every read includes it.

mod draft;
mod draft_store;
mod lessons;

pub(crate) use draft::{Draft, DraftMessage};
pub(crate) use draft_store::{DraftStore, LESSON_EDITOR, NOTES_EDITOR_PREFIX};

use super::{MemoryArea, StorageArea};
use quorum_lesson_view::{LessonWork, WorkFile};
use std::rc::Rc;

const EXPERIMENTS_KEY: &str = "quorum.experiments";

/// A function that returns the milliseconds since the Unix epoch.
pub(crate) type Clock = fn() -> u64;

pub(crate) struct SavedWork {
    /// Local storage, session storage and memory: the most durable area first.
    areas: [Rc<dyn StorageArea>; 3],
    clock: Clock,
}

/// Keeps everything in memory.
impl Default for SavedWork {
    fn default() -> SavedWork {
        SavedWork::new(
            Rc::new(MemoryArea::default()),
            Rc::new(MemoryArea::default()),
            || 0,
        )
    }
}

impl SavedWork {
    pub(crate) fn new(
        tab: Rc<dyn StorageArea>,
        site: Rc<dyn StorageArea>,
        clock: Clock,
    ) -> SavedWork {
        SavedWork {
            areas: [site, tab, Rc::new(MemoryArea::default())],
            clock,
        }
    }

    /// Returns the milliseconds since the Unix epoch.
    pub(crate) fn now(&self) -> u64 {
        (self.clock)()
    }

    /// Returns whether `key` of local storage holds saved work.
    pub(crate) fn has_key(key: &str) -> bool {
        key == EXPERIMENTS_KEY || lessons::has_key(key) || draft_store::has_key(key)
    }

    /// Returns whether the work outlives this document if it fits.
    pub(crate) fn is_persistent(&self) -> bool {
        self.areas[0].is_persistent(EXPERIMENTS_KEY)
    }

    /// Returns the areas of the work that hasn't fitted in local storage.
    fn fallback_areas(&self) -> &[Rc<dyn StorageArea>] {
        &self.areas[1..]
    }

    /// Puts a merged value into the first area in which it fits, and erases it from the less durable ones. `write` stores
    /// the value if its flag is `true`, and otherwise an empty one.
    fn store(&self, write: &dyn Fn(&dyn StorageArea, bool) -> bool) {
        let mut is_stored = false;
        for area in &self.areas {
            is_stored |= write(&**area, !is_stored);
        }
    }

    pub(crate) fn finished_experiments(&self) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        for area in &self.areas {
            add_missing(
                &mut names,
                area.text(EXPERIMENTS_KEY).split_ascii_whitespace(),
            );
        }
        names
    }

    pub(crate) fn finish_experiments(&self, finished: &[&str]) {
        let mut names = self.finished_experiments();
        add_missing(&mut names, finished.iter().copied());
        self.store(&|area, has_value| {
            area.set_all(&[(
                EXPERIMENTS_KEY,
                &if has_value {
                    names.join(" ")
                } else {
                    String::new()
                },
            )])
        });
    }

    /// Returns all work, for *Export*.
    pub(crate) fn export(&self) -> WorkFile {
        let mut file = WorkFile {
            experiments: self.finished_experiments(),
            ..WorkFile::default()
        };
        for name in lessons::names(&self.areas) {
            let work = self.lesson(&name);
            file.lessons.push((name, work));
        }
        for editor in draft_store::editors(&self.areas) {
            let texts = self.editor(&editor).texts();
            file.drafts
                .extend(texts.into_iter().map(|text| (editor.clone(), text)));
        }
        file
    }

    /// Merges a file into the saved work, also into lessons that have been cleared. Returns `false` if local storage
    /// can't hold all of it.
    pub(crate) fn import(&self, file: WorkFile) -> bool {
        for (name, mut work) in file.lessons {
            work.clear_count = self.clear_count(&name);
            self.merge_lesson(&name, work);
        }
        for (editor, text) in file
            .drafts
            .iter()
            .filter(|(editor, _)| draft_store::is_editor(editor))
        {
            self.editor(editor).add(text);
        }
        self.finish_experiments(&Vec::from_iter(file.experiments.iter().map(String::as_str)));
        !self.has_unsaved_work()
    }

    /// Returns whether some work isn't in local storage, because that is full or blocked.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        self.fallback_areas()
            .iter()
            .any(|area| area.keys().iter().any(|key| SavedWork::has_key(key)))
    }

    /// Writes the work that didn't fit in local storage again.
    pub(crate) fn retry_writes(&self) {
        for name in lessons::names(self.fallback_areas()) {
            self.merge_lesson(&name, LessonWork::default());
        }
        for editor in draft_store::editors(self.fallback_areas()) {
            let drafts = self.editor(&editor);
            drafts.store(&drafts.texts());
        }
        self.finish_experiments(&[]);
    }
}

fn add_missing<'a>(list: &mut Vec<String>, items: impl Iterator<Item = &'a str>) {
    for item in items {
        if !item.is_empty() && !list.iter().any(|it| it == item) {
            list.push(item.to_owned());
        }
    }
}
