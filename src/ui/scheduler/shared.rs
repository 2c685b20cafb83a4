//! [`Shared`] values are compared by pointer, which costs nothing. When data is looked up again and is equal to the
//! old, the old value stays, so a part whose piece of the world did not change is not drawn again.

use std::ops::Deref;
use std::rc::Rc;

/// A reference-counted value that is equal only to itself.
#[derive(Debug)]
pub struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    pub fn new(value: T) -> Self {
        Shared(Rc::new(value))
    }

    /// The value itself, for whoever does not compare it.
    pub fn to_rc(&self) -> Rc<T> {
        self.0.clone()
    }
}

impl<T: Default> Default for Shared<T> {
    fn default() -> Self {
        Shared::new(T::default())
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: PartialEq> Shared<T> {
    /// Replaces the value, unless `new` is equal to it.
    pub fn set_if_changed(&mut self, new: T) {
        if *self.0 != new {
            self.0 = Rc::new(new);
        }
    }

    /// The same for a value that may be missing.
    pub fn set_option(old: &mut Option<Shared<T>>, new: Option<T>) {
        match (old.as_mut(), new) {
            (Some(old), Some(new)) => old.set_if_changed(new),
            (_, new) => *old = new.map(Shared::new),
        }
    }

    /// Replaces a list, but keeps every item that is equal to the new one with the same key.
    pub fn reconcile<K: PartialEq>(
        old: &mut Shared<Vec<Shared<T>>>,
        new: Vec<T>,
        key: impl Fn(&T) -> K,
    ) {
        let unchanged = old.len() == new.len() && old.iter().zip(&new).all(|(o, n)| **o == *n);
        if unchanged {
            return;
        }
        let items = new.into_iter().map(|item| {
            let same = old.iter().find(|o| key(o) == key(&item));
            same.filter(|o| ***o == item)
                .cloned()
                .unwrap_or_else(|| Shared::new(item))
        });
        *old = Shared::new(items.collect());
    }
}

/// A list of shared items, shared as a whole.
pub type SharedList<T> = Shared<Vec<Shared<T>>>;
