//! `quorum-headless bench`: measures the throughput of the Raft core, the simulator, the search for failing runs, and
//! what-if comparisons (replays of a run with different settings).

use super::ExitResult;
#[cfg(feature = "comparison")]
use super::comparison::TikvLoad;
use quorum_benchmark::{CoreLoad, WorldLoad, WorldWork, simulate_minutes};
use quorum_chaos::Profile;
use quorum_cluster::{Action, ClientId, Workload, WorldOptions};
use quorum_history::count_of;
use quorum_timeline::Session;
use quorum_workbench::search::{SearchQuery, SearchShard};
use quorum_workbench::what_if::WhatIf;
use serde_json::json;
use std::io::{self, Write};
use std::time::Instant;

#[derive(clap::Args, Debug)]
pub(super) struct BenchOptions {
    /// Print one JSON object per line, with `name`, `unit` and `runs`
    #[arg(long)]
    json: bool,
    /// Number of times to run each benchmark
    #[arg(long, value_name = "N", default_value_t = 5)]
    runs: usize,
    /// Number of messages to deliver per run
    #[arg(long, value_name = "N", default_value_t = 200_000)]
    deliveries: u64,
    /// Run only benchmarks whose name contains this text
    #[arg(value_name = "TEXT", default_value = "")]
    filter: String,
}

struct Benchmark {
    name: String,
    /// Runs one iteration and returns the amount of work done.
    run_once: Box<dyn FnMut() -> WorkCounts>,
}

/// The work done in one iteration, as `(unit, count)` pairs. For example, `("writes/s", 500)` means 500 writes, to be
/// divided by the elapsed time and reported in `writes/s`.
type WorkCounts = Vec<(&'static str, u64)>;

impl Benchmark {
    fn new(name: String, work: impl FnMut() -> WorkCounts + 'static) -> Benchmark {
        let work = Box::new(work);
        Benchmark {
            name,
            run_once: work,
        }
    }
}

pub(super) fn run(options: &BenchOptions, out: &mut impl Write) -> ExitResult {
    for in_flight in [1, 64] {
        for members in [3, 5, 7, 9] {
            let benchmarks = cluster_benchmarks(members, in_flight, options.deliveries);
            options.measure_all(out, benchmarks)?;
        }
    }
    #[cfg_attr(not(feature = "comparison"), expect(unused_mut))]
    let mut benchmarks = analysis_benchmarks();
    #[cfg(feature = "comparison")]
    benchmarks.push(tikv_benchmark(5, 1, options.deliveries));
    options.measure_all(out, benchmarks)?;
    let run = |minutes| {
        let name = format!(
            "run of {}, 20 writes per second",
            count_of(minutes, "simulated minute")
        );
        Benchmark::new(name, move || vec![("events/s", simulate_minutes(minutes))])
    };
    options.measure_all(out, [1, 10].map(run).into())?;
    Ok(0)
}

/// Returns the benchmark of TiKV's `raft` crate, the baseline for Quorum's own Raft core.
#[cfg(feature = "comparison")]
fn tikv_benchmark(members: u64, in_flight: u64, deliveries: u64) -> Benchmark {
    let mut load = TikvLoad::new(members, in_flight);
    let name = format!("raft-rs, {members} members, {in_flight} under way");
    Benchmark::new(name, move || {
        let writes = load.run(deliveries);
        vec![("deliveries/s", deliveries), ("writes/s", writes)]
    })
}

/// Returns benchmarks of two web app features: searching random runs for a counterexample, and replaying a run with
/// different settings (a what-if comparison). See `docs/asking.md`.
fn analysis_benchmarks() -> Vec<Benchmark> {
    const SEARCH_RUNS: u64 = 100;
    const WHAT_IF_SEEDS: usize = 5;
    let query = SearchQuery {
        profile: Profile::Everything,
        members: 3,
        disabled_rule: None,
        condition: None,
    };
    let mut shard = SearchShard::new(query, 0, 1);
    let search = move || {
        for _ in 0..SEARCH_RUNS {
            shard.advance();
        }
        vec![("runs/s", SEARCH_RUNS)]
    };
    let (session, variant) = what_if_fixture();
    let compare = move || {
        let seed = session.seed();
        let mut what_if = WhatIf::new(&session, &variant, seed).expect("the settings differ");
        what_if.set_seed_count(WHAT_IF_SEEDS);
        while what_if.has_remaining_seeds() {
            what_if.advance(u64::MAX);
        }
        vec![("runs/s", 2 * WHAT_IF_SEEDS as u64)]
    };
    let comparison = "comparison, 5 members, 60 s, 20 requests per second";
    vec![
        Benchmark::new("search, 3 members".to_owned(), search),
        Benchmark::new(comparison.to_owned(), compare),
    ]
}

/// Returns the inputs for benchmarking a replay with different settings: a one-minute simulation run, and a copy of its
/// options with the election timeouts tripled.
fn what_if_fixture() -> (Session, WorldOptions) {
    let options = WorldOptions::with_members(5);
    let mut variant = options.clone();
    variant.raft.election_timeout *= 3;
    variant.raft.election_timeout_max *= 3;
    let mut session = Session::new(options, 1).expect("the options are valid");
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload::default()),
    };
    session.act(load).expect("the workload is valid");
    session.advance(60_000_000);
    (session, variant)
}

/// Returns benchmarks of the Raft core alone, of the full simulation, and of the simulation with invariant checking.
/// Each benchmark keeps `in_flight` writes outstanding.
fn cluster_benchmarks(members: u64, in_flight: u64, deliveries: u64) -> Vec<Benchmark> {
    let label = format!("{members} members, {in_flight} under way");
    let mut benchmarks = Vec::new();
    #[cfg(feature = "comparison")]
    benchmarks.push(tikv_benchmark(members, in_flight, deliveries));
    let mut load = CoreLoad::new(members, in_flight);
    let work = move || {
        let writes = load.run(deliveries);
        vec![("deliveries/s", deliveries), ("writes/s", writes)]
    };
    benchmarks.push(Benchmark::new(format!("core, {label}"), work));
    for (checked, name) in [(false, "world"), (true, "world with checkers")] {
        let mut load = WorldLoad::new(members as usize, in_flight, checked);
        let work = move || {
            let WorldWork { steps, writes } = load.run(deliveries);
            vec![
                ("deliveries/s", deliveries),
                ("writes/s", writes),
                ("events/s", steps),
            ]
        };
        benchmarks.push(Benchmark::new(format!("{name}, {label}"), work));
    }
    benchmarks
}

impl BenchOptions {
    /// Runs the benchmarks that match the filter and prints their rates. Iterations are interleaved, so that other load
    /// on the machine affects all benchmarks alike.
    fn measure_all(&self, out: &mut impl Write, mut benchmarks: Vec<Benchmark>) -> io::Result<()> {
        benchmarks.retain(|bench| bench.name.contains(&self.filter));
        // Warm up.
        for bench in &mut benchmarks {
            (bench.run_once)();
        }
        // Rates, keyed by benchmark index and unit.
        let mut results: Vec<((usize, &str), Vec<u64>)> = Vec::new();
        for _ in 0..self.runs.max(1) {
            for (index, bench) in benchmarks.iter_mut().enumerate() {
                let started = Instant::now();
                let work = (bench.run_once)();
                let seconds = started.elapsed().as_secs_f64().max(1e-9);
                for (unit, count) in work {
                    let rate = (count as f64 / seconds) as u64;
                    match results.iter_mut().find(|(key, _)| *key == (index, unit)) {
                        Some((_, runs)) => runs.push(rate),
                        None => results.push(((index, unit), vec![rate])),
                    }
                }
            }
        }
        for ((index, unit), runs) in results {
            let name = &benchmarks[index].name;
            if self.json {
                let line = json!({ "name": name, "unit": unit, "runs": runs });
                writeln!(out, "{line}")?;
                continue;
            }
            let (low, high) = (runs.iter().min(), runs.iter().max());
            let (low, high) = (low.unwrap_or(&0), high.unwrap_or(&0));
            writeln!(out, "{name:<58} {low:>9} to {high:>9} {unit}")?;
        }
        out.flush()
    }
}
