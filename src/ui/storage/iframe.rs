//! The storage of an iframe. Several iframes can share one tab, and each must show what its URL says, so their runs stay
//! in memory. A lesson's run is stored, because it holds a student's unfinished task and only its own lesson resumes it.

use super::{Clock, MemoryArea, RunSlot, RunStore, SavedWork, StorageArea};
use std::rc::Rc;

struct IframeArea {
    browser: Rc<dyn StorageArea>,
    memory: MemoryArea,
}

impl IframeArea {
    fn area_for(&self, key: &str) -> &dyn StorageArea {
        match key.strip_prefix(RunSlot::Lesson.prefix()) {
            // A backup must not move to a list of recent runs that is only in memory.
            None | Some("before") => &self.memory,
            Some(_) => &*self.browser,
        }
    }
}

impl StorageArea for IframeArea {
    fn get(&self, key: &str) -> Option<String> {
        self.area_for(key).get(key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.area_for(key).set(key, value)
    }

    fn remove(&self, key: &str) {
        self.area_for(key).remove(key)
    }

    fn keys(&self) -> Vec<String> {
        let mut keys = [self.browser.keys(), self.memory.keys()].concat();
        keys.retain(|key| self.get(key).is_some());
        keys
    }

    fn is_persistent(&self, key: &str) -> bool {
        self.area_for(key).is_persistent(key)
    }
}

impl RunStore {
    pub(crate) fn for_iframe(
        tab: Rc<dyn StorageArea>,
        site: Rc<dyn StorageArea>,
        clock: Clock,
    ) -> RunStore {
        let work = SavedWork::new(tab.clone(), site.clone(), clock);
        let [tab, site] = [tab, site].map(|browser| {
            Rc::new(IframeArea {
                browser,
                memory: MemoryArea::default(),
            })
        });
        RunStore {
            saves_lesson_step: true,
            ..RunStore::with_work(tab, site, work)
        }
    }
}
