//! Requests that are made by hand: what the form describes, and the latest answers.

mod answers;
mod request;
mod states;

pub use answers::{Answer, Answers};
pub use request::{Verb, choose_client, request, request_error};
pub use states::WriteStates;
