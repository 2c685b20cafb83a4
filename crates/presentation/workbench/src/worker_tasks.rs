//! Long-running tasks for Web Workers and other background threads. Workers share no memory, so tasks and their results
//! are passed as strings.

use crate::search::SearchShard;
use crate::what_if::WhatIf;
use quorum_script::{Runner, Script};

/// Encodes one shard of a randomized search for safety violations as a worker task.
pub fn encode_search_task(shard: &SearchShard) -> String {
    format!("hunt {}", shard.to_task_json())
}

/// Encodes one part of a what-if comparison as a worker task. See [`WhatIf::worker_tasks`].
pub fn encode_what_if_task(part: &str) -> String {
    format!("compare {part}")
}

/// Runs an encoded task to completion, and passes each result to `emit`. Ignores unknown tasks.
pub fn run_task(text: &str, emit: &mut dyn FnMut(String)) {
    match text.split_once(' ') {
        Some(("hunt", part)) => {
            let mut shard = SearchShard::from_task_json(part);
            while let Some(shard) = shard.as_mut().filter(|shard| shard.has_more()) {
                emit(shard.advance().to_json());
            }
        }
        Some(("compare", part)) => {
            WhatIf::run_task(part, emit);
        }
        // Runs a script and emits its trace hash, which must be identical on every platform.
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
