//! Tests that run as WebAssembly in a headless browser: `scripts/test wasm`. `scripts/run-wasm.mjs` calls each function that
//! is exported. Natively this file is empty.
#![cfg(target_arch = "wasm32")]

mod support {
    pub mod scripts;
    pub mod storms;
}

use quorum::script::Verdict;
use support::scripts::{expected_hash, play, scripts};
use support::storms;
use wasm_bindgen::prelude::wasm_bindgen;

/// Writes to the console why a test has failed.
#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}

/// Identical traces need identical widths.
#[wasm_bindgen]
pub fn integers_are_as_wide_as_the_trace_needs() {
    assert_eq!(usize::BITS, 32, "a trace must not depend on usize");
    assert_eq!(u64::MAX.count_ones(), 64);
}

/// The same table as in `tests/runs/determinism.rs`.
#[wasm_bindgen]
pub fn every_script_has_the_same_hash_as_natively() {
    for script in scripts() {
        let (session, verdict) = play(&script, None);
        assert_eq!(verdict, Verdict::Passed, "{}", script.name);
        let hash = session.trace_hash();
        assert_eq!(Some(hash), expected_hash(script.name), "{}", script.name);
    }
}

/// The same storms as in `tests/runs/chaos.rs`.
#[wasm_bindgen]
pub fn storms_have_the_same_fingerprints_as_natively() {
    assert_eq!(storms::trace_hashes(), storms::EXPECTED_HASHES);
}
