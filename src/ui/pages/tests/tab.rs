//! A browser tab for native tests: history, storage and documents.

use super::*;
use crate::ui::pages::button_message;
use crate::ui::storage::{RunStore, StorageArea};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};

#[derive(Default)]
pub(crate) struct FakeStorage {
    items: RefCell<BTreeMap<String, String>>,
    /// Whether values can no longer grow.
    pub is_full: Cell<bool>,
    pub attempted_writes: Cell<usize>,
}

impl FakeStorage {
    pub(crate) fn insert(&self, key: &str, value: &str) {
        assert!(self.set(key, value));
    }
}

impl StorageArea for FakeStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.attempted_writes.update(|count| count + 1);
        let fits = !self.is_full.get() || self.get(key).is_some_and(|old| value.len() <= old.len());
        if fits {
            self.items.borrow_mut().insert(key.into(), value.into());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.items.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.items.borrow().keys().cloned().collect()
    }
}

/// Returns a time that is a minute later at each call.
pub(crate) fn fake_clock() -> u64 {
    thread_local!(static NOW: Cell<u64> = const { Cell::new(1_800_000_000_000) });
    NOW.replace(NOW.get() + 60_000)
}

pub(crate) struct Tab {
    pub page: Page,
    pub session: Rc<FakeStorage>,
    pub local: Rc<FakeStorage>,
    /// The URL of each history entry, and the index of the entry that loaded its document.
    history: Vec<(String, usize)>,
    index: usize,
}

impl Deref for Tab {
    type Target = Page;

    fn deref(&self) -> &Page {
        &self.page
    }
}

impl DerefMut for Tab {
    fn deref_mut(&mut self) -> &mut Page {
        &mut self.page
    }
}

impl Tab {
    pub(crate) fn open(url: &str) -> Tab {
        Tab::with_storage(url, Rc::default())
    }

    pub(crate) fn with_storage(url: &str, local: Rc<FakeStorage>) -> Tab {
        let mut tab = Tab {
            page: new_page(1),
            session: Rc::default(),
            local,
            history: vec![(url.into(), 0)],
            index: 0,
        };
        tab.reload();
        tab
    }

    pub(crate) fn url(&self) -> &str {
        &self.history[self.index].0
    }

    /// Loads the document, without waiting for a long run to open.
    pub(crate) fn start_loading(&mut self, url: &str) {
        self.page.retry_saving();
        self.page.save_before_leaving();
        self.history[self.index].0 = url.into();
        let store = RunStore::new(self.session.clone(), self.local.clone(), fake_clock);
        self.page = Page::start(Location::parse(url, false), store, false, false);
        self.page.sync_navigation();
    }

    pub(crate) fn reload(&mut self) {
        let url = self.url().to_owned();
        self.start_loading(&url);
        self.finish();
    }

    pub(crate) fn follow_link(&mut self, url: &str) {
        self.push(url.into(), self.index + 1);
        self.reload();
    }

    /// Goes back (-1) or forward (1), if there is such an entry.
    pub(crate) fn go(&mut self, offset: isize) {
        let document = self.history[self.index].1;
        self.index = self
            .index
            .saturating_add_signed(offset)
            .min(self.history.len() - 1);
        if self.history[self.index].1 != document {
            return self.reload();
        }
        self.page.open_location(Location::parse(self.url(), false));
        self.page.sync_navigation();
        self.finish();
    }

    pub(crate) fn send(&mut self, message: impl Into<Message>) {
        self.page.send(message);
        self.finish();
    }

    /// Delivers the event that another tab has written to local storage.
    pub(crate) fn sync(&mut self) {
        self.page.sync_saved_work();
        self.page.sync_navigation();
        self.finish();
    }

    pub(crate) fn press(&mut self, button: &str) {
        self.send(button_message(button).unwrap());
    }

    pub(crate) fn write(&mut self, value: &str) {
        self.send(Client::SetValue(A, value.into()));
        self.press("write-a");
        self.advance(100_000);
    }

    pub(crate) fn new_cluster(&mut self, members: usize) {
        self.send(toggle(ViewId::Settings));
        self.send(settings::Message::SetMembers(members.to_string()));
        self.send(settings::Message::Start);
    }

    /// Returns whether the list of requests has a write of `value`.
    pub(crate) fn shows(&self, value: &str) -> bool {
        self.tools
            .client
            .rows
            .iter()
            .any(|it| it.assignment.as_ref().is_some_and(|it| it.1 == value))
    }

    pub(crate) fn has_notice(&self) -> bool {
        self.dom().has_text(".run-notice button", "Reopen")
    }

    /// Opens *Share*, and returns the labels under *Recent runs*.
    pub(crate) fn recent_labels(&mut self) -> Vec<String> {
        self.send(Navigation::OpenView(ViewId::File));
        let labels = self.dom().texts(".recent-runs span");
        self.send(Navigation::CloseView(ViewId::File));
        labels
    }

    fn push(&mut self, url: String, document: usize) {
        self.index += 1;
        self.history.truncate(self.index);
        self.history.push((url, document));
    }

    /// Does what `App` does after a message.
    fn finish(&mut self) {
        self.page.fetch_files();
        self.page.finish_opening();
        while self.tools.scenario_bar.is_opening() {
            self.page
                .send(tools::scenario_bar::Message::ContinueOpening);
        }
        self.page.save_run();
        for effect in std::mem::take(&mut self.page.effects) {
            match effect {
                Effect::PushUrl(url) => self.push(url, self.history[self.index].1),
                Effect::ReplaceUrl(url) => self.history[self.index].0 = url,
                Effect::Reload(url) => {
                    self.start_loading(&url);
                    self.finish();
                }
                _ => {}
            }
        }
        assert_eq!(
            Location::parse(self.url(), false).route,
            self.route.id(),
            "{}",
            self.url()
        );
    }
}
