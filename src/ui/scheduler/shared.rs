//! [`Shared`], an `Rc` that is compared by pointer, for cheap props comparison. A refresh that yields an equal value
//! keeps the old pointer, so components whose data didn't change don't re-render.

use std::ops::Deref;
use std::rc::Rc;

/// An `Rc` whose `PartialEq` compares pointers, which makes it cheap to compare in props.
#[derive(Debug)]
pub(crate) struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    pub(crate) fn new(value: T) -> Self {
        Shared(Rc::new(value))
    }

    pub(crate) fn to_rc(&self) -> Rc<T> {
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
    /// Replaces the value unless `new` equals it, in which case the pointer stays and nothing re-renders.
    pub(crate) fn set_if_changed(&mut self, new: T) {
        if *self.0 != new {
            self.0 = Rc::new(new);
        }
    }

    /// Like [`Shared::set_if_changed`], for an optional value.
    pub(crate) fn set_option_if_changed(old: &mut Option<Shared<T>>, new: Option<T>) {
        match (old.as_mut(), new) {
            (Some(old), Some(new)) => old.set_if_changed(new),
            (_, new) => *old = new.map(Shared::new),
        }
    }

    /// Replaces a list, but keeps the pointer of each item that equals the new item with the same key.
    pub(crate) fn reconcile_list<K: PartialEq>(
        old: &mut SharedList<T>,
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

/// A list in which both the whole and each item are compared by pointer.
pub(crate) type SharedList<T> = Shared<Vec<Shared<T>>>;
