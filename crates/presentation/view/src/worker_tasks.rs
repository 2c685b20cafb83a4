//! Tasks that take so long that other threads do them. Threads share no memory: a task is a text, and so is each
//! result.

use super::search::SearchShard;
use super::what_if::WhatIf;
use quorum_script::{Runner, Script};

/// A task: a part of a search.
pub fn shard(hunt: &SearchShard) -> String {
    format!("hunt {}", hunt.to_json())
}

/// A task: a part of a comparison. See [`WhatIf::worker_tasks`].
pub fn comparison_task(part: &str) -> String {
    format!("compare {part}")
}

/// Carries out a task to its end. Hands each result to `emit`.
pub fn run_task(text: &str, emit: &mut dyn FnMut(String)) {
    match text.split_once(' ') {
        Some(("hunt", part)) => {
            let mut shard = SearchShard::from_json(part);
            while let Some(shard) = shard.as_mut().filter(|shard| shard.has_more()) {
                emit(shard.advance().to_json());
            }
        }
        Some(("compare", part)) => {
            WhatIf::run_task(part, emit);
        }
        // The fingerprint of the run that a script makes, which is the same on every machine.
        Some(("play", script)) => {
            if let Ok(script) = Script::parse(script)
                && let Ok(mut session) = script.session(None)
            {
                Runner::new(script).run(&mut session);
                emit(format!("{:016x}", session.trace_hash()));
            }
        }
        _ => {}
    }
}

quorum_base::deprecated_aliases! {
    "comparison_task" => pub fn compare(part: &str) -> String { comparison_task(part) }
    "run_task" => pub fn work(text: &str, emit: &mut dyn FnMut(String)) { run_task(text, emit) }
    "shard" => pub fn hunt(hunt: &crate::search::SearchShard) -> String { shard(hunt) }
}
