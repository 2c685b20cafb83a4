//! Benchmarks that run as Wasm in a browser: `scripts/bench wasm`. On native targets this file is empty.
//!
//! Prints one JSON object per line, with `name`, `unit` and `runs`, as `quorum-headless bench --json` does.
#![cfg(target_arch = "wasm32")]

use quorum_benchmark::{CoreLoad, SessionLoad, WorldLoad, WorldWork, simulate_minutes};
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
                    let WorldWork { steps, writes } = load.run(DELIVERIES);
                    [DELIVERIES, writes, steps]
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

/// Returns up to 7 logs of up to 12 entries. They obey Log Matching, so each input needs the search, but any member
/// may lead any term, so some are impossible.
fn random_logs(seed: u64) -> String {
    let mut state = seed;
    let mut below = |limit: usize| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        (state >> 33) as usize % limit
    };
    let mut logs: Vec<Vec<usize>> = vec![Vec::new(); 3 + below(5)];
    let (mut term, largest_gap) = (0, 1 + below(6));
    for _ in 0..=below(16) {
        term += 1 + below(largest_gap);
        let leader = below(logs.len());
        let length = (logs[leader].len() + below(5)).min(12);
        logs[leader].resize(length, term);
        for follower in 0..logs.len() {
            let sent = logs[leader][..below(length + 1)].to_vec();
            if below(3) == 0 && !logs[follower].starts_with(&sent) {
                logs[follower] = sent;
            }
        }
    }
    format!("{logs:?}")
}

/// Measures the time from typed logs to all answers, including their sentences.
#[wasm_bindgen]
pub fn given_logs_latency() {
    use quorum_raft_logs::{Feasibility, LogInput};
    let (mut durations, mut verdicts) = (Vec::new(), [0; 3]);
    for input in (0..10_000).map(random_logs) {
        let started = now();
        let input = LogInput::parse(&input).unwrap();
        let (logs, answer) = (&input.logs, input.verdict());
        let (verdict, lines) = match &answer.feasibility {
            Feasibility::Possible(history) => (0, input.notation.history_lines(history)),
            Feasibility::Impossible(_) => (1, Vec::new()),
            _ => (2, Vec::new()),
        };
        std::hint::black_box((
            lines,
            input.notation.explain_verdict(logs, &answer),
            logs.electable(),
            logs.fates(),
        ));
        durations.push(((now() - started) * 1_000.0) as u64);
        verdicts[verdict] += 1;
    }
    durations.sort_unstable();
    for (name, rank) in [("median", 4_999), ("p99", 9_899), ("slowest", 9_999)] {
        print_result(&format!("given logs, {name}"), "µs", &[durations[rank]]);
    }
    for (name, count) in ["possible", "impossible", "not decided"]
        .into_iter()
        .zip(verdicts)
    {
        print_result(&format!("given logs, {name}"), "inputs", &[count]);
    }
}
