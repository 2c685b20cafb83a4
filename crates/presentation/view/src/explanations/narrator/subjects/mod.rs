//! The narrator's claims, by subject. A prediction assumes that no fault begins or ends.
//!
//! Each module has an enum of claims, the methods of `Facts` that find them, and `describe`, which gives each claim its
//! sentence and its answer to *Why?*. The module of the same name in `tests/oracle` checks them.

pub(crate) mod commits;
pub(crate) mod elections;
pub(crate) mod events;
pub(crate) mod health;
pub(crate) mod reads;
pub(crate) mod repair;
pub(crate) mod writes;
