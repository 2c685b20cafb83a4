//! The storage keys of each lesson's work.

use super::{SavedWork, add_missing};
use crate::ui::storage::{EntryList, StorageArea};
use quorum_lesson_view::{LessonProgress, LessonWork};
use quorum_lessons::Homework;
use std::rc::Rc;

/// The lists with one entry per lesson: its progress, its answers, and how often it was cleared. The home page reads the
/// first two in `start/course/progress.js`.
const LIST_KEYS: [&str; 3] = ["quorum.lessons", "quorum.scores", CLEARED_KEY];
const CLEARED_KEY: &str = "quorum.cleared";
const DETAILS_PREFIX: &str = "quorum.work.";
/// The homework of earlier releases, as a submission link. The next write moves it into the details.
const HOMEWORK_PREFIX: &str = "quorum.proof.";

pub(super) fn has_key(key: &str) -> bool {
    LIST_KEYS.contains(&key) || lesson_of_key(key).is_some()
}

fn lesson_of_key(key: &str) -> Option<&str> {
    key.strip_prefix(DETAILS_PREFIX)
        .or(key.strip_prefix(HOMEWORK_PREFIX))
}

/// Returns the lessons that have anything in `areas`, in the order of the progress list.
pub(super) fn names(areas: &[Rc<dyn StorageArea>]) -> Vec<String> {
    let mut names = Vec::new();
    for area in areas {
        for key in LIST_KEYS {
            let list = EntryList(area.text(key));
            let listed: Vec<String> = list.names().map(|it| it.replace("%20", " ")).collect();
            add_missing(&mut names, listed.iter().map(String::as_str));
        }
        add_missing(
            &mut names,
            area.keys().iter().filter_map(|key| lesson_of_key(key)),
        );
    }
    names
}

/// Spaces separate a list's entries.
fn entry_name(lesson: &str) -> String {
    lesson.replace(' ', "%20")
}

fn entry(area: &dyn StorageArea, key: &str, lesson: &str) -> String {
    let list = EntryList(area.text(key));
    list.get(&entry_name(lesson)).unwrap_or_default().to_owned()
}

fn clear_count(area: &dyn StorageArea, lesson: &str) -> u64 {
    entry(area, CLEARED_KEY, lesson).parse().unwrap_or(0)
}

fn read(area: &dyn StorageArea, lesson: &str) -> LessonWork {
    let mut work = LessonWork::decode_details(&area.text(&format!("{DETAILS_PREFIX}{lesson}")))
        .unwrap_or_default();
    work.progress =
        LessonProgress::from_text(&entry(area, LIST_KEYS[0], lesson)).unwrap_or_default();
    work.answers = entry(area, LIST_KEYS[1], lesson);
    if let Ok(homework) = Homework::from_link(&area.text(&format!("{HOMEWORK_PREFIX}{lesson}"))) {
        work.merge(LessonWork::from_homework(homework));
    }
    work.clear_count = clear_count(area, lesson);
    work
}

fn write(area: &dyn StorageArea, lesson: &str, work: &LessonWork) -> bool {
    let list = |key, value: &str| {
        let mut list = EntryList(area.text(key));
        list.set(&entry_name(lesson), value);
        list.0
    };
    let cleared = if work.clear_count > 0 {
        work.clear_count.to_string()
    } else {
        String::new()
    };
    // The keys that a clearing or a migration empties come first, so that both work in full storage.
    area.set_all(&[
        (&format!("{HOMEWORK_PREFIX}{lesson}"), ""),
        (&format!("{DETAILS_PREFIX}{lesson}"), &work.encode_details()),
        (LIST_KEYS[1], &list(LIST_KEYS[1], &work.answers)),
        (
            LIST_KEYS[0],
            &list(LIST_KEYS[0], &work.progress.to_string()),
        ),
        (CLEARED_KEY, &list(CLEARED_KEY, &cleared)),
    ])
}

impl SavedWork {
    pub(crate) fn lesson(&self, name: &str) -> LessonWork {
        let mut work = read(&*self.areas[0], name);
        for area in self.fallback_areas() {
            work.merge(read(&**area, name));
        }
        work
    }

    /// Merges `change` into the lesson's work, and returns the result.
    pub(crate) fn merge_lesson(&self, name: &str, change: LessonWork) -> LessonWork {
        let (mut work, empty) = (self.lesson(name), LessonWork::default());
        work.merge(change);
        self.store(&|area, has_value| write(area, name, if has_value { &work } else { &empty }));
        work
    }

    /// Deletes the lesson's work. Changes and runs from before are void from now on, in every tab.
    pub(crate) fn clear_lesson(&self, name: &str) {
        self.merge_lesson(
            name,
            LessonWork::empty(self.clear_count(name).saturating_add(1)),
        );
    }

    pub(crate) fn clear_count(&self, lesson: &str) -> u64 {
        self.areas
            .iter()
            .map(|area| clear_count(&**area, lesson))
            .fold(0, u64::max)
    }
}
