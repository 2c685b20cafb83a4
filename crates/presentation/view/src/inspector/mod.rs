//! What the pages of the inspector show.

pub mod checks;
pub mod keys;
pub mod member;
pub mod message;
pub mod operations;
pub mod why;
