//! Tasks that take so long that other threads do them. Threads share no memory: a task is a text, and so is each
//! result.

use super::search::Hunt;
use super::what_if::WhatIf;
use quorum_script::{Runner, Script};

/// A task: a part of a search.
pub fn hunt(hunt: &Hunt) -> String {
    format!("hunt {}", hunt.write())
}

/// A task: a part of a comparison. See [`WhatIf::parts`].
pub fn compare(part: &str) -> String {
    format!("compare {part}")
}

/// Carries out a task to its end. Hands each result to `tell`.
pub fn work(text: &str, tell: &mut dyn FnMut(String)) {
    match text.split_once(' ') {
        Some(("hunt", part)) => {
            let mut hunt = Hunt::read(part);
            while let Some(hunt) = hunt.as_mut().filter(|hunt| hunt.has_more()) {
                tell(hunt.go_on().write());
            }
        }
        Some(("compare", part)) => {
            WhatIf::work(part, tell);
        }
        // The fingerprint of the run that a script makes, which is the same on every machine.
        Some(("play", script)) => {
            if let Ok(script) = Script::parse(script)
                && let Ok(mut session) = script.session(None)
            {
                Runner::new(script).run(&mut session);
                tell(format!("{:016x}", session.trace_hash()));
            }
        }
        _ => {}
    }
}
