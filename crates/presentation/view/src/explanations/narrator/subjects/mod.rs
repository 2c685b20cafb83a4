//! The narrator's claims, by subject. A prediction assumes that no fault begins or ends.
//!
//! Each module has an enum of claims, the methods of `Facts` that find them, and `describe`, which gives each claim its
//! sentence and its answer to *Why?*. The module of the same name in `tests/oracle` checks them.

pub mod commits;
pub mod elections;
pub mod events;
pub mod health;
pub mod reads;
pub mod repair;
pub mod writes;
