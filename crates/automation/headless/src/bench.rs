//! `quorum-headless bench`: measures how fast the simulator is.

use super::Status;
#[cfg(feature = "comparison")]
use super::comparison::TikvLoad;
use quorum_benchmark::{CoreLoad, WorldLoad, WorldWork, simulate_minutes};
use quorum_chaos::Profile;
use quorum_cluster::{Action, ClientId, Workload, WorldOptions};
use quorum_timeline::Session;
use quorum_view::search::{SearchQuery, SearchShard};
use quorum_view::what_if::WhatIf;
use serde_json::json;
use std::io::{self, Write};
use std::time::Instant;

#[derive(clap::Args, Debug)]
pub(super) struct Bench {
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

/// Something to measure.
struct Load {
    name: String,
    /// Does some work, and returns how much, in each unit.
    work: Box<dyn FnMut() -> Work>,
}

/// Amounts of work with their units, which are rates per second.
type Work = Vec<(&'static str, u64)>;

impl Load {
    fn new(name: String, work: impl FnMut() -> Work + 'static) -> Load {
        let work = Box::new(work);
        Load { name, work }
    }
}

pub(super) fn run(options: &Bench, out: &mut impl Write) -> Status {
    for under_way in [1, 64] {
        for members in [3, 5, 7, 9] {
            options.measure(out, clusters(members, under_way, options.deliveries))?;
        }
    }
    #[cfg_attr(not(feature = "comparison"), expect(unused_mut))]
    let mut asked = questions();
    #[cfg(feature = "comparison")]
    asked.push(bare(5, 1, options.deliveries));
    options.measure(out, asked)?;
    let run = |length| {
        let name = format!("run of {length} simulated minutes, 20 writes per second");
        Load::new(name, move || vec![("events/s", simulate_minutes(length))])
    };
    options.measure(out, [1, 10].map(run).into())?;
    Ok(0)
}

/// TiKV's Raft library, to compare with.
#[cfg(feature = "comparison")]
fn bare(members: u64, under_way: u64, deliveries: u64) -> Load {
    let mut load = TikvLoad::new(members, under_way);
    let name = format!("raft-rs, {members} members, {under_way} under way");
    Load::new(name, move || {
        let writes = load.run(deliveries);
        vec![("deliveries/s", deliveries), ("writes/s", writes)]
    })
}

/// The searches and comparisons that people wait for in the page: docs/asking.md.
fn questions() -> Vec<Load> {
    const RUNS: u64 = 100;
    const SEEDS: usize = 5;
    let wanted = SearchQuery {
        profile: Profile::Everything,
        members: 3,
        without: None,
        condition: None,
    };
    let mut hunt = SearchShard::new(wanted, 0, 1);
    let search = move || {
        for _ in 0..RUNS {
            hunt.advance();
        }
        vec![("runs/s", RUNS)]
    };
    let (session, others) = minute();
    let compare = move || {
        let seed = session.seed();
        let mut what_if = WhatIf::new(&session, &others, seed).expect("the settings differ");
        what_if.set_seed_count(SEEDS);
        while what_if.has_more() {
            what_if.advance(u64::MAX);
        }
        vec![("runs/s", 2 * SEEDS as u64)]
    };
    let comparison = "comparison, 5 members, 60 s, 20 requests per second";
    vec![
        Load::new("search, 3 members".to_owned(), search),
        Load::new(comparison.to_owned(), compare),
    ]
}

/// A session of one simulated minute, and other settings to compare it with.
fn minute() -> (Session, WorldOptions) {
    let options = WorldOptions::with_members(5);
    let mut others = options.clone();
    others.raft.election_timeout *= 3;
    others.raft.election_timeout_max *= 3;
    let mut session = Session::new(options, 1).expect("the options make sense");
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload::default()),
    };
    session.act(load).expect("a client can ask");
    session.advance(60_000_000);
    (session, others)
}

/// The bare core, and the world with and without checkers. `under_way` writes are in flight at any time.
fn clusters(members: u64, under_way: u64, deliveries: u64) -> Vec<Load> {
    let of = format!("{members} members, {under_way} under way");
    let mut loads = Vec::new();
    #[cfg(feature = "comparison")]
    loads.push(bare(members, under_way, deliveries));
    let mut load = CoreLoad::new(members, under_way);
    let work = move || {
        let writes = load.run(deliveries);
        vec![("deliveries/s", deliveries), ("writes/s", writes)]
    };
    loads.push(Load::new(format!("core, {of}"), work));
    for (checked, name) in [(false, "world"), (true, "world with checkers")] {
        let mut load = WorldLoad::new(members as usize, under_way, checked);
        let work = move || {
            let WorldWork { events, writes } = load.run(deliveries);
            vec![
                ("deliveries/s", deliveries),
                ("writes/s", writes),
                ("events/s", events),
            ]
        };
        loads.push(Load::new(format!("{name}, {of}"), work));
    }
    loads
}

impl Bench {
    /// Measures the loads in turns: they are compared with each other, so a busy moment of the machine has to affect
    /// all of them.
    fn measure(&self, out: &mut impl Write, mut loads: Vec<Load>) -> io::Result<()> {
        loads.retain(|load| load.name.contains(&self.filter));
        // Once to warm up.
        for load in &mut loads {
            (load.work)();
        }
        // By place in `loads` and unit.
        let mut results: Vec<((usize, &str), Vec<u64>)> = Vec::new();
        for _ in 0..self.runs.max(1) {
            for (place, load) in loads.iter_mut().enumerate() {
                let started = Instant::now();
                let work = (load.work)();
                let seconds = started.elapsed().as_secs_f64().max(1e-9);
                for (unit, done) in work {
                    let run = (done as f64 / seconds) as u64;
                    match results.iter_mut().find(|(of, _)| *of == (place, unit)) {
                        Some((_, runs)) => runs.push(run),
                        None => results.push(((place, unit), vec![run])),
                    }
                }
            }
        }
        for ((place, unit), runs) in results {
            let name = &loads[place].name;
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
