//! How fast the program is as WebAssembly in a browser: `scripts/bench wasm`. Natively this file is empty.
//!
//! Prints one JSON object per line, with `name`, `unit` and `runs`, as `quorum-headless bench --json` does.
#![cfg(target_arch = "wasm32")]

use quorum::benchmark::{CoreLoad, SessionLoad, WorldLoad, WorldWork, simulate_minutes};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Milliseconds, with a fraction.
    #[wasm_bindgen(js_namespace = performance)]
    fn now() -> f64;
    #[wasm_bindgen(js_namespace = console)]
    fn log(line: &str);
}

const RUNS: usize = 5;
const DELIVERIES: u64 = 50_000;

fn print(name: &str, unit: &str, runs: &[u64]) {
    log(&format!(
        "{{\"name\":\"{name}, wasm\",\"unit\":\"{unit}\",\"runs\":{runs:?}}}"
    ));
}

/// Calls `work` once to warm up, and then measures it. `work` returns how much it did, in each unit.
fn measure<const N: usize>(name: &str, units: [&str; N], mut work: impl FnMut() -> [u64; N]) {
    work();
    let runs = [(); RUNS].map(|()| {
        let started = now();
        let done = work();
        let seconds = (now() - started).max(0.001) / 1_000.0;
        done.map(|done| (done as f64 / seconds) as u64)
    });
    for (place, unit) in units.into_iter().enumerate() {
        print(name, unit, &runs.map(|run| run[place]));
    }
}

/// The core alone, and the whole world.
#[wasm_bindgen]
pub fn deliveries_per_second() {
    for under_way in [1, 64] {
        for members in [3, 5, 7, 9] {
            let of = format!("{members} members, {under_way} under way");
            let mut load = CoreLoad::new(members, under_way);
            let units = ["deliveries/s", "writes/s"];
            measure(&format!("core, {of}"), units, || {
                [DELIVERIES, load.run(DELIVERIES)]
            });
            for (checked, name) in [(false, "world"), (true, "world with checkers")] {
                let mut load = WorldLoad::new(members as usize, under_way, checked);
                let units = ["deliveries/s", "writes/s", "events/s"];
                measure(&format!("{name}, {of}"), units, || {
                    let WorldWork { events, writes } = load.run(DELIVERIES);
                    [DELIVERIES, writes, events]
                });
            }
        }
    }
}

/// What a longer run costs.
#[wasm_bindgen]
pub fn length_of_a_run() {
    for length in [1, 10] {
        let name = format!("run of {length} simulated minutes, 20 writes per second");
        measure(&name, ["events/s"], || [simulate_minutes(length)]);
    }
}

/// The memory of the page, in bytes. It never shrinks.
fn memory() -> u64 {
    core::arch::wasm32::memory_size(0) as u64 * 65_536
}

/// Memory, and how long it takes to go elsewhere in a run.
#[wasm_bindgen]
pub fn history() {
    let mut load = SessionLoad::new(5);
    load.play(5);
    let mut before = memory();
    let mut grown = Vec::new();
    for _ in 0..10 {
        load.play(60);
        grown.push(memory() - before);
        before = memory();
    }
    let name = "memory of each of 10 simulated minutes, 20 writes per second";
    print(name, "bytes", &grown);
    let runs: Vec<u64> = (0..100)
        .map(|number| {
            let started = now();
            load.seek(number * 387 % 1_000);
            ((now() - started) * 1_000.0) as u64
        })
        .collect();
    print("seek in 10 simulated minutes", "us", &runs);
    log(&format!("longest: {} us", runs.iter().max().unwrap_or(&0)));
}
