//! The URL of the current document. `ui::router` has its syntax.

pub mod navigator;
pub mod url_parameters;
