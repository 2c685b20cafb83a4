//! The form in which the user sends put, get and delete requests, and the list of responses.

mod request;
mod rows;
mod write_states;

pub use request::{Verb, choose_client, request};
pub use rows::RequestRow;
pub(crate) use rows::recent_operations;
pub use write_states::WriteStates;
