//! Benchmarks that run as Wasm in a browser: `scripts/bench wasm`. On native targets this file is empty.
//!
//! Prints one JSON object per line, with `name`, `unit` and `runs`, as `quorum-headless bench --json` does.
#![cfg(target_arch = "wasm32")]

use quorum::benchmark::{CoreLoad, SessionLoad, WorldLoad, WorldWork, simulate_minutes};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Returns the current time in fractional milliseconds.
    #[wasm_bindgen(js_namespace = performance)]
    fn now() -> f64;
    #[wasm_bindgen(js_namespace = console)]
    fn log(line: &str);
}

const RUNS: usize = 5;
const DELIVERIES: u64 = 50_000;

fn print_result(name: &str, unit: &str, runs: &[u64]) {
    log(&format!(
        "{{\"name\":\"{name}, wasm\",\"unit\":\"{unit}\",\"runs\":{runs:?}}}"
    ));
}

/// Calls `work` once to warm up, then times it `RUNS` times and prints the rates. `work` returns a count per unit.
fn measure<const N: usize>(name: &str, units: [&str; N], mut work: impl FnMut() -> [u64; N]) {
    work();
    let runs = [(); RUNS].map(|()| {
        let started = now();
        let counts = work();
        let seconds = (now() - started).max(0.001) / 1_000.0;
        counts.map(|count| (count as f64 / seconds) as u64)
    });
    for (index, unit) in units.into_iter().enumerate() {
        print_result(name, unit, &runs.map(|run| run[index]));
    }
}

/// Measures the message throughput of the Raft core alone and of the full simulation.
#[wasm_bindgen]
pub fn deliveries_per_second() {
    for in_flight in [1, 64] {
        for members in [3, 5, 7, 9] {
            let label = format!("{members} members, {in_flight} under way");
            let mut load = CoreLoad::new(members, in_flight);
            let units = ["deliveries/s", "writes/s"];
            measure(&format!("core, {label}"), units, || {
                [DELIVERIES, load.run(DELIVERIES)]
            });
            for (checked, name) in [(false, "world"), (true, "world with checkers")] {
                let mut load = WorldLoad::new(members as usize, in_flight, checked);
                let units = ["deliveries/s", "writes/s", "events/s"];
                measure(&format!("{name}, {label}"), units, || {
                    let WorldWork { events, writes } = load.run(DELIVERIES);
                    [DELIVERIES, writes, events]
                });
            }
        }
    }
}

/// Measures event throughput over one and ten simulated minutes.
#[wasm_bindgen]
pub fn long_run_throughput() {
    for minutes in [1, 10] {
        let name = format!("run of {minutes} simulated minutes, 20 writes per second");
        measure(&name, ["events/s"], || [simulate_minutes(minutes)]);
    }
}

/// Returns the size of the Wasm linear memory, which never shrinks.
fn memory_bytes() -> u64 {
    core::arch::wasm32::memory_size(0) as u64 * 65_536
}

/// Measures memory growth per simulated minute, and the time that seeking takes in a ten-minute run.
#[wasm_bindgen]
pub fn memory_and_seek_time() {
    let mut load = SessionLoad::new(5);
    load.play(5);
    let mut before = memory_bytes();
    let mut grown = Vec::new();
    for _ in 0..10 {
        load.play(60);
        grown.push(memory_bytes() - before);
        before = memory_bytes();
    }
    let name = "memory of each of 10 simulated minutes, 20 writes per second";
    print_result(name, "bytes", &grown);
    let runs: Vec<u64> = (0..100)
        .map(|number| {
            let started = now();
            load.seek(number * 387 % 1_000);
            ((now() - started) * 1_000.0) as u64
        })
        .collect();
    print_result("seek in 10 simulated minutes", "us", &runs);
    log(&format!("longest: {} us", runs.iter().max().unwrap_or(&0)));
}
