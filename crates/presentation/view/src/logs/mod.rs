//! The members' Raft logs, as the small matrix (`log`) and as the *Logs* view (`logs_view`). Both choose their columns
//! with `log_columns`.

pub mod log;
pub mod log_columns;
pub mod logs_view;
