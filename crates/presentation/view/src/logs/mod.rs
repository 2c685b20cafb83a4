//! The members' Raft logs, as the small matrix and as the *Logs* view.

pub mod log;
pub mod log_columns;
pub mod logs_view;
