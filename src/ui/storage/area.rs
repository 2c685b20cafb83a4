//! The key-value stores that hold runs and saved work.

use std::cell::RefCell;
use std::collections::BTreeMap;

pub(crate) trait StorageArea {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns `false`, and keeps the old value, if the area is full or blocked.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
    fn keys(&self) -> Vec<String>;

    /// Returns whether the value of `key` is meant to survive a reload.
    fn is_persistent(&self, _key: &str) -> bool {
        true
    }
}

impl dyn StorageArea + '_ {
    /// Returns the value of `key`, or an empty text.
    pub(super) fn text(&self, key: &str) -> String {
        self.get(key).unwrap_or_default()
    }

    /// Writes all `(key, value)` pairs, or none if one doesn't fit. An empty value removes its key.
    pub(super) fn set_all(&self, entries: &[(&str, &str)]) -> bool {
        let Some(((key, value), rest)) = entries.split_first() else {
            return true;
        };
        let write = |value: &str| {
            if value.is_empty() {
                self.remove(key);
            }
            value.is_empty() || self.set(key, value)
        };
        let before = self.text(key);
        if before == *value {
            return self.set_all(rest);
        }
        let fits = write(value) && self.set_all(rest);
        if !fits {
            write(&before);
        }
        fits
    }
}

/// The keys of session or local storage that start with `prefix`.
pub(super) struct BrowserArea {
    /// `None` if the browser blocks it.
    pub storage: Option<web_sys::Storage>,
    pub prefix: String,
}

impl BrowserArea {
    fn stored_key(&self, key: &str) -> String {
        self.prefix.clone() + key
    }
}

impl StorageArea for BrowserArea {
    fn get(&self, key: &str) -> Option<String> {
        self.storage
            .as_ref()?
            .get_item(&self.stored_key(key))
            .ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.storage
            .as_ref()
            .is_some_and(|it| it.set_item(&self.stored_key(key), value).is_ok())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = &self.storage {
            // Removing doesn't fail.
            let _ = storage.remove_item(&self.stored_key(key));
        }
    }

    fn keys(&self) -> Vec<String> {
        (0..)
            .map_while(|index| self.storage.as_ref()?.key(index).ok()?)
            .filter_map(|key| key.strip_prefix(&self.prefix).map(str::to_owned))
            .collect()
    }
}

/// An area that lasts as long as the document.
#[derive(Default)]
pub(crate) struct MemoryArea(RefCell<BTreeMap<String, String>>);

impl StorageArea for MemoryArea {
    fn get(&self, key: &str) -> Option<String> {
        self.0.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.0.borrow_mut().insert(key.to_owned(), value.to_owned());
        true
    }

    fn remove(&self, key: &str) {
        self.0.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.0.borrow().keys().cloned().collect()
    }

    fn is_persistent(&self, _: &str) -> bool {
        false
    }
}
