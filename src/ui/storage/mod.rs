//! Browser storage: one slot per route for its run, the list of recent runs, and [`SavedWork`]. `docs/recording.md` has the keys.
//!
//! A run with user actions leaves its slot only for the list. In local storage, a run without any never takes its place.

mod actions;
mod area;
mod entry_list;
mod iframe;
mod recent;
mod saved_work;
mod slot;

pub(crate) use actions::RunActions;
pub(crate) use area::MemoryArea;
pub(crate) use area::StorageArea;
pub(crate) use entry_list::EntryList;
pub(crate) use saved_work::{
    Clock, Draft, DraftMessage, DraftStore, LESSON_EDITOR, NOTES_EDITOR_PREFIX, SavedWork,
};
pub(crate) use slot::{LessonOrigin, RunSlot, StoredConsole, StoredRun, run_checksum};

use super::browser::{student_key_prefix, unix_time_us, window};
use area::BrowserArea;
use std::rc::Rc;

pub(crate) struct RunStore {
    /// The runs that are transient, or that didn't fit in `tab`.
    memory: Rc<dyn StorageArea>,
    /// Session storage, so that tabs don't overwrite each other.
    tab: Rc<dyn StorageArea>,
    /// Local storage, for later visits.
    site: Rc<dyn StorageArea>,
    /// The user's other work, which says whether a lesson's run has been cleared.
    pub work: Rc<SavedWork>,
    /// The decoded recent runs, by their code. Each action compares its run with all of them.
    decoded: Vec<(String, Option<Rc<RunActions>>)>,
    /// The list of recent runs if it didn't fit, and the text that is stored instead.
    unsaved_recent: Option<(Vec<StoredRun>, Option<String>)>,
    has_unsaved_run: bool,
    /// Whether a reload loses the step in the URL, as it does in an iframe.
    saves_lesson_step: bool,
}

/// Keeps everything in memory.
impl Default for RunStore {
    fn default() -> RunStore {
        RunStore::new(
            Rc::new(MemoryArea::default()),
            Rc::new(MemoryArea::default()),
            || 0,
        )
    }
}

impl RunStore {
    pub(crate) fn new(
        tab: Rc<dyn StorageArea>,
        site: Rc<dyn StorageArea>,
        clock: Clock,
    ) -> RunStore {
        RunStore::with_work(tab.clone(), site.clone(), SavedWork::new(tab, site, clock))
    }

    fn with_work(tab: Rc<dyn StorageArea>, site: Rc<dyn StorageArea>, work: SavedWork) -> RunStore {
        let mut store = RunStore {
            memory: Rc::new(MemoryArea::default()),
            tab,
            site,
            work: Rc::new(work),
            decoded: Vec::new(),
            unsaved_recent: None,
            has_unsaved_run: false,
            saves_lesson_step: false,
        };
        store.import_backups();
        store
    }

    pub(crate) fn in_browser(is_framed: bool) -> RunStore {
        let [tab, site] = [window().session_storage(), window().local_storage()].map(|it| {
            Rc::new(BrowserArea {
                storage: it.ok().flatten(),
                prefix: student_key_prefix(),
            })
        });
        let clock: Clock = || unix_time_us().unwrap_or(0) as u64 / 1_000;
        if is_framed {
            RunStore::for_iframe(tab, site, clock)
        } else {
            RunStore::new(tab, site, clock)
        }
    }

    /// Returns whether a run with user actions is only in memory, because storage is full or blocked.
    pub(crate) fn has_failed(&self) -> bool {
        self.has_unsaved_run || self.unsaved_recent.is_some()
    }

    /// Returns whether this document saves the run of `slot` in browser storage.
    pub(crate) fn is_persistent(&self, slot: RunSlot) -> bool {
        self.areas(slot)
            .any(|it| it.is_persistent(&slot.key("run")))
    }

    /// Returns the areas that can hold a slot's run, in order of precedence.
    fn areas(&self, slot: RunSlot) -> impl Iterator<Item = &dyn StorageArea> {
        let count = match slot {
            RunSlot::Transient => 1,
            RunSlot::Home | RunSlot::Standalone => 2,
            RunSlot::Workbench | RunSlot::Lesson => 3,
        };
        [&*self.memory, &*self.tab, &*self.site]
            .into_iter()
            .take(count)
    }

    /// Returns whether the work of the run's lesson has been cleared since the run began.
    fn is_cleared(&self, run: &StoredRun) -> bool {
        run.origin
            .as_ref()
            .is_some_and(|it| it.clear_count < self.work.clear_count(&it.lesson))
    }

    fn read(&self, slot: RunSlot, area: &dyn StorageArea) -> Option<StoredRun> {
        slot.read(area).filter(|it| !self.is_cleared(it))
    }

    /// Returns the run that this tab has saved.
    fn load_from_tab(&self, slot: RunSlot) -> Option<StoredRun> {
        self.areas(slot).take(2).find_map(|it| self.read(slot, it))
    }

    /// Returns the step of a lesson at which this tab was before a reload, unless the URL has it.
    pub(crate) fn last_lesson_step(&self) -> Option<LessonOrigin> {
        self.load_from_tab(RunSlot::Lesson)
            .filter(|_| self.saves_lesson_step)?
            .origin
    }

    /// Deletes the runs of cleared lessons. `shown` is such a run: earlier releases didn't record its lesson.
    pub(crate) fn remove_cleared(&mut self, shown: &RunActions) {
        let is_obsolete = |store: &RunStore, run: &StoredRun| match run.origin {
            Some(_) => store.is_cleared(run),
            None => {
                matches!(run.slot, RunSlot::Lesson)
                    && run.actions().is_some_and(|it| shown.contains(&it))
            }
        };
        for area in self.areas(RunSlot::Lesson) {
            if RunSlot::Lesson
                .read(area)
                .is_some_and(|run| is_obsolete(self, &run))
            {
                RunSlot::Lesson.erase(area);
            }
        }
        let mut runs = self.recent();
        runs.retain(|run| !is_obsolete(self, run));
        self.set_recent(runs);
    }

    /// Returns this tab's run, or else that of the last visit.
    pub(crate) fn load(&self, slot: RunSlot) -> Option<StoredRun> {
        self.areas(slot).find_map(|it| self.read(slot, it))
    }

    /// Does the same as [`RunStore::load`], but skips a run without user actions.
    pub(crate) fn load_with_user_actions(&self, slot: RunSlot) -> Option<StoredRun> {
        self.areas(slot)
            .filter_map(|it| self.read(slot, it))
            .find(|it| it.has_user_actions)
    }

    /// Writes `run` to its slot. `last_code` is its code at the last write. Returns the user's run that it has replaced.
    pub(crate) fn save(
        &mut self,
        run: &StoredRun,
        actions: &RunActions,
        last_code: Option<&str>,
    ) -> Option<StoredRun> {
        if self.is_cleared(run) {
            return None;
        }
        let slot = run.slot;
        let is_displaced = |old: &StoredRun| {
            old.has_user_actions
                && Some(&old.code[..]) != last_code
                && old.actions().is_none_or(|it| !actions.contains(&it))
        };
        // A lesson of an earlier visit would be reported in every new tab.
        let shown = match slot {
            RunSlot::Lesson => self.load_from_tab(slot),
            _ => self.load(slot),
        };
        let replaced = shown.filter(is_displaced);
        if let Some(old) = &replaced {
            self.keep_in_recent(old);
        }
        let mut fits = slot != RunSlot::Transient && run.write(&*self.tab);
        if fits {
            self.memory.remove(&slot.key("run"));
        } else {
            run.write(&*self.memory);
        }
        if matches!(slot, RunSlot::Workbench | RunSlot::Lesson) {
            fits &= match self.read(slot, &*self.site).filter(is_displaced) {
                None => run.write(&*self.site),
                Some(_) if !run.has_user_actions => true,
                Some(old) => {
                    self.keep_in_recent(&old);
                    self.unsaved_recent.is_none() && run.write(&*self.site)
                }
            };
        }
        // A failure lasts until a write succeeds, so that a dismissed warning doesn't return with each new run.
        let has_user_content = run.has_user_actions || !run.console.files.is_empty();
        self.has_unsaved_run =
            !fits && (has_user_content || self.has_unsaved_run) && slot != RunSlot::Transient;
        replaced
    }

    /// Writes a newer state of `run`, wherever the slot still has it as `last_code`.
    pub(crate) fn save_state(&self, run: &StoredRun, last_code: &str) {
        for area in self.areas_containing(run.slot, last_code) {
            // After a failure, the run resumes at an earlier moment.
            if !self.is_cleared(run) {
                run.write(area);
            }
        }
    }

    /// Moves a run that can't be opened from its slot to the list, so that it isn't retried on every visit.
    pub(crate) fn move_to_recent(&mut self, run: &StoredRun) {
        self.keep_in_recent(run);
        for area in self
            .areas_containing(run.slot, &run.code)
            .filter(|_| self.unsaved_recent.is_none())
        {
            run.slot.erase(area);
        }
    }

    fn areas_containing(
        &self,
        slot: RunSlot,
        code: &str,
    ) -> impl Iterator<Item = &dyn StorageArea> {
        self.areas(slot)
            .filter(move |it| it.get(&slot.key("run")).as_deref() == Some(code))
    }
}
