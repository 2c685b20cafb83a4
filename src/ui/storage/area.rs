//! The key-value stores that hold runs.

use std::cell::RefCell;
use std::collections::BTreeMap;

pub trait StorageArea {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns `false`, and keeps the old value, if the area is full or blocked.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);

    /// Returns whether the value of `key` is meant to survive a reload.
    fn is_persistent(&self, _key: &str) -> bool {
        true
    }
}

/// Session or local storage, or `None` if the browser blocks it.
impl StorageArea for Option<web_sys::Storage> {
    fn get(&self, key: &str) -> Option<String> {
        self.as_ref()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.as_ref()
            .is_some_and(|it| it.set_item(key, value).is_ok())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = self {
            // Removing doesn't fail.
            let _ = storage.remove_item(key);
        }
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

    fn is_persistent(&self, _: &str) -> bool {
        false
    }
}
