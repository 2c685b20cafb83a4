//! Determinism tests that run as Wasm in a headless browser: `scripts/test wasm`. `scripts/run-wasm.mjs` runs each
//! exported function as a test. On native targets this file is empty.
#![cfg(target_arch = "wasm32")]

mod support {
    pub(crate) mod chaos_hashes;
    pub(crate) mod scripts;
}

use quorum_script::Verdict;
use support::chaos_hashes;
use support::scripts::{expected_hash, play, scripts};
use wasm_bindgen::prelude::wasm_bindgen;

/// Installs a panic hook that prints a failing test's message to the browser console.
#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}

/// `usize` must be narrower here than natively, so that matching hashes show that traces don't depend on its width.
#[wasm_bindgen]
pub fn usize_is_32_bits() {
    assert_eq!(usize::BITS, 32, "a trace must not depend on usize");
    assert_eq!(u64::MAX.count_ones(), 64);
}

/// Uses the same golden hashes as `tests/runs/determinism.rs`.
#[wasm_bindgen]
pub fn script_trace_hashes_match_native() {
    for script in scripts() {
        let (session, verdict) = play(&script, None);
        assert_eq!(verdict, Verdict::Passed, "{}", script.name);
        let hash = session.trace_hash();
        assert_eq!(Some(hash), expected_hash(script.name), "{}", script.name);
    }
}

/// Uses the same golden hashes as `tests/runs/chaos.rs`.
#[wasm_bindgen]
pub fn chaos_trace_hashes_match_native() {
    assert_eq!(chaos_hashes::trace_hashes(), chaos_hashes::EXPECTED_HASHES);
}
