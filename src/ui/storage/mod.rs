//! Runs in browser storage: one slot per route, and the list of recent runs. `docs/recording.md` has the keys.
//!
//! A run with user actions leaves its slot only for the list. In local storage, a run without any never takes its place.

mod actions;
mod area;
mod entry_list;
mod iframe;
mod recent;
mod slot;

pub use actions::RunActions;
pub(crate) use area::MemoryArea;
pub use area::StorageArea;
pub use entry_list::EntryList;
pub use slot::{RunSlot, StoredRun, run_checksum};

use super::browser::window;
use std::rc::Rc;

#[non_exhaustive]
pub struct RunStore {
    /// The runs that are transient, or that didn't fit in `tab`.
    memory: Rc<dyn StorageArea>,
    /// Session storage, so that tabs don't overwrite each other.
    tab: Rc<dyn StorageArea>,
    /// Local storage, for later visits.
    site: Rc<dyn StorageArea>,
    /// The list of recent runs if it didn't fit, and the text that is stored instead.
    unsaved_recent: Option<(Vec<StoredRun>, Option<String>)>,
    has_unsaved_run: bool,
}

/// Keeps everything in memory.
impl Default for RunStore {
    fn default() -> RunStore {
        RunStore::new(
            Rc::new(MemoryArea::default()),
            Rc::new(MemoryArea::default()),
        )
    }
}

impl RunStore {
    pub fn new(tab: Rc<dyn StorageArea>, site: Rc<dyn StorageArea>) -> RunStore {
        let mut store = RunStore {
            memory: Rc::new(MemoryArea::default()),
            tab,
            site,
            unsaved_recent: None,
            has_unsaved_run: false,
        };
        store.import_backups();
        store
    }

    pub fn in_browser(is_framed: bool) -> RunStore {
        let [tab, site] = [window().session_storage(), window().local_storage()]
            .map(|it| Rc::new(it.ok().flatten()));
        if is_framed {
            RunStore::for_iframe(tab, site)
        } else {
            RunStore::new(tab, site)
        }
    }

    /// Returns whether a run with user actions is only in memory, because storage is full or blocked.
    pub fn has_failed(&self) -> bool {
        self.has_unsaved_run || self.unsaved_recent.is_some()
    }

    /// Returns whether this document saves the run of `slot` in browser storage.
    pub fn is_persistent(&self, slot: RunSlot) -> bool {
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

    /// Returns this tab's run, or else that of the last visit.
    pub fn load(&self, slot: RunSlot) -> Option<StoredRun> {
        self.areas(slot).find_map(|it| slot.read(it))
    }

    /// Does the same as [`RunStore::load`], but skips a run without user actions.
    pub fn load_with_user_actions(&self, slot: RunSlot) -> Option<StoredRun> {
        self.areas(slot)
            .filter_map(|it| slot.read(it))
            .find(|it| it.has_user_actions)
    }

    /// Writes `run` to its slot. `last_code` is its code at the last write. Returns the user's run that it has replaced.
    pub fn save(
        &mut self,
        run: &StoredRun,
        actions: &RunActions,
        last_code: Option<&str>,
    ) -> Option<StoredRun> {
        let slot = run.slot;
        let is_displaced = |old: &StoredRun| {
            old.has_user_actions
                && Some(&old.code[..]) != last_code
                && old.actions().is_none_or(|it| !actions.contains(&it))
        };
        // A lesson of an earlier visit would be reported in every new tab.
        let shown = match slot {
            RunSlot::Lesson => slot.read(&*self.memory).or_else(|| slot.read(&*self.tab)),
            _ => self.load(slot),
        };
        let replaced = shown.filter(is_displaced);
        if let Some(old) = &replaced {
            self.keep(old);
        }
        let mut fits = slot != RunSlot::Transient && run.write(&*self.tab);
        if fits {
            self.memory.remove(&slot.key("run"));
        } else {
            run.write(&*self.memory);
        }
        if matches!(slot, RunSlot::Workbench | RunSlot::Lesson) {
            fits &= match slot.read(&*self.site).filter(is_displaced) {
                None => run.write(&*self.site),
                Some(_) if !run.has_user_actions => true,
                Some(old) => {
                    self.keep(&old);
                    self.unsaved_recent.is_none() && run.write(&*self.site)
                }
            };
        }
        // A failure lasts until a write succeeds, so that a dismissed warning doesn't return with each new run.
        self.has_unsaved_run =
            !fits && (run.has_user_actions || self.has_unsaved_run) && slot != RunSlot::Transient;
        replaced
    }

    /// Writes a newer state of `run`, wherever the slot still has it as `last_code`.
    pub fn save_state(&self, run: &StoredRun, last_code: &str) {
        for area in self.areas_with(run.slot, last_code) {
            // After a failure, the run resumes at an earlier moment.
            if run.code == last_code {
                area.set(&run.slot.key("at"), &run.state);
            } else {
                run.write(area);
            }
        }
    }

    /// Moves a run that can't be opened from its slot to the list, so that it isn't retried on every visit.
    pub fn set_aside(&mut self, run: &StoredRun) {
        self.keep(run);
        for area in self
            .areas_with(run.slot, &run.code)
            .filter(|_| self.unsaved_recent.is_none())
        {
            area.remove(&run.slot.key("run"));
        }
    }

    fn areas_with(&self, slot: RunSlot, code: &str) -> impl Iterator<Item = &dyn StorageArea> {
        self.areas(slot)
            .filter(move |it| it.get(&slot.key("run")).as_deref() == Some(code))
    }
}
