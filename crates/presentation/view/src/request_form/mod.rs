//! The form in which the user sends put, get and delete requests, and the list of responses.

mod request;
mod responses;
mod rows;
mod write_states;

pub use crate::deprecated::request_form::*;
pub use request::{Verb, choose_client, request};
pub use responses::{ResponseList, ResponseRow};
pub use rows::RequestRow;
pub use write_states::WriteStates;
