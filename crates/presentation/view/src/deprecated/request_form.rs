//! Deprecated items of [`crate::request_form`].

use crate::request_form::ResponseRow;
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

quorum_base::deprecated_aliases! {
    "ResponseList" => pub use crate::request_form::ResponseList as Answers;
    "ResponseRow" => pub type Answer = ResponseRow;
    "kv_error_text" => pub fn request_error(error: quorum_kv::KvError) -> String { kv_error_text(error) }
}
