//! View models of the inspector's pages: safety checks, keys, members, messages, operations and *Why?* explanations.

pub mod cards;
pub mod checks;
pub mod keys;
pub mod member;
pub mod message;
pub mod operations;
pub mod receiver_checks;
pub mod why;
