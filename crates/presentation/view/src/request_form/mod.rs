//! The form in which the user sends put, get and delete requests, and the list of responses.

mod request;
mod responses;
mod rows;
mod write_states;

pub use request::{Verb, choose_client, kv_error_text, request};
pub use responses::{ResponseList, ResponseRow};
pub use rows::RequestRow;
pub use write_states::WriteStates;

quorum_base::deprecated_aliases! {
    "ResponseList" => pub use ResponseList as Answers;
    "ResponseRow" => pub type Answer = ResponseRow;
    "kv_error_text" => pub fn request_error(error: quorum_kv::KvError) -> String { kv_error_text(error) }
}
