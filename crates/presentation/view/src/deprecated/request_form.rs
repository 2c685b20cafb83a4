//! Deprecated items of [`crate::request_form`].

pub use super::responses::{ResponseList, ResponseRow};

use crate::guided::playground::{RequestView, WriteView};
use crate::requests::request_form::RequestRow;
use quorum_kv::KvError;
use quorum_words::tr;

/// Returns etcd's error message for an invalid request, with a hint on how to fix it where there is one.
#[deprecated = "the app no longer uses it"]
pub fn kv_error_text(error: KvError) -> String {
    match error {
        KvError::EmptyKey => tr!("write.type-a-key", error = error),
        KvError::TooLarge => tr!("write.too-large", error = error),
        _ => error.to_string(),
    }
}

impl RequestRow {
    /// Returns the row of a playground client's request.
    #[deprecated = "use `RequestRow::recent`"]
    pub fn from_request(request: &RequestView) -> RequestRow {
        let (header, write) = (request.header(), request.as_write());
        let put = write.filter(|it| !it.is_delete);
        RequestRow {
            operation: header.operation,
            client: header.client,
            via: header.via,
            ended_at: None,
            sent_at: header.sent_at,
            command: write.map_or_else(|| format!("get {}", header.key), WriteView::command),
            assignment: put.map(|it| (it.key.clone(), it.value.clone())),
            response: header.response,
            progress: Some(request.clone()),
            outcome: None,
            retry_leader: None,
        }
    }
}

quorum_base::deprecated_aliases! {
    "ResponseList" => pub use crate::requests::request_form::ResponseList as Answers;
    "ResponseRow" => pub type Answer = ResponseRow;
    "kv_error_text" => pub fn request_error(error: quorum_kv::KvError) -> String { kv_error_text(error) }
}
