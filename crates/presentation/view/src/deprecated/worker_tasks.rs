//! Deprecated items of [`crate::worker_tasks`].

use crate::workbench::worker_tasks::{encode_search_task, encode_what_if_task, run_task};

quorum_base::deprecated_aliases! {
    "encode_what_if_task" => pub fn compare(part: &str) -> String { encode_what_if_task(part) }
    "run_task" => pub fn work(text: &str, emit: &mut dyn FnMut(String)) { run_task(text, emit) }
    "encode_search_task" => pub fn hunt(hunt: &crate::workbench::search::SearchShard) -> String { encode_search_task(hunt) }
}
