//! The URL of the current document. `ui::router` has its syntax.

pub(crate) mod navigator;
pub(crate) mod url_parameters;
