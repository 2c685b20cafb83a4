//! Parallel execution of chaos runs over a range of seeds.

use super::case::Case;
use super::failure::Failure;
use super::play::{play, replay};
use super::schedule::{FaultSchedule, Outcome};
use super::shrink::shrink;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;

/// A batch of chaos runs that differ only in their seed.
#[derive(Clone, Debug)]
pub struct Campaign {
    /// The template for every run. Its seed is replaced by each value of `seeds`.
    pub case: Case,
    pub seeds: Range<u64>,
    pub threads: usize,
    /// Whether to stop starting new runs after the first failure. Runs already in progress still finish.
    pub stop_at_failure: bool,
}

/// A chaos run that failed during a [`Campaign`], with the inputs needed to reproduce the failure.
#[derive(Clone, Debug)]
pub struct Finding {
    pub case: Case,
    pub failure: Failure,
    /// The run's fault schedule: the actions that were injected. `None` if the run panicked, which loses the schedule.
    pub schedule: Option<FaultSchedule>,
}

/// The totals and the failed runs of a [`Campaign`], a batch of chaos runs.
#[derive(Clone, Debug, Default)]
pub struct CampaignResults {
    /// The number of seeds that were tested, with one run each.
    pub seeds: u64,
    /// The number of simulation steps executed, summed over all runs. A step is one event, such as a message delivery,
    /// or one action, such as a crash.
    pub steps: u64,
    /// The failed runs, sorted by seed.
    pub findings: Vec<Finding>,
}

impl Campaign {
    /// Executes a chaos run for each seed, in parallel. After each run, calls `progress` with the number of simulation
    /// steps that the run executed.
    pub fn run(&self, progress: impl Fn(u64) + Sync) -> CampaignResults {
        let next = AtomicU64::new(self.seeds.start);
        let stop = AtomicBool::new(false);
        let results = Mutex::new(CampaignResults::default());
        thread::scope(|scope| {
            for _ in 0..self.threads.max(1) {
                scope.spawn(|| {
                    while !stop.load(Ordering::Relaxed) {
                        let seed = next.fetch_add(1, Ordering::Relaxed);
                        if seed >= self.seeds.end {
                            break;
                        }
                        let (steps, finding) = run_case(Case { seed, ..self.case });
                        progress(steps);
                        let mut results = results.lock().expect("the results lock is not poisoned");
                        results.seeds += 1;
                        results.steps += steps;
                        if let Some(finding) = finding {
                            results.findings.push(finding);
                            stop.fetch_or(self.stop_at_failure, Ordering::Relaxed);
                        }
                    }
                });
            }
        });
        let mut results = results
            .into_inner()
            .expect("the results lock is not poisoned");
        results.findings.sort_by_key(|finding| finding.case.seed);
        results
    }
}

/// Executes one chaos run. Returns the number of simulation steps executed, and a [`Finding`] if the run failed or
/// panicked.
fn run_case(case: Case) -> (u64, Option<Finding>) {
    let (steps, failure, schedule) = match catch_panic(|| play(&case, |_| ())) {
        Ok(outcome) => (outcome.steps, outcome.failure, Some(outcome.schedule)),
        Err(message) => (case.steps, Some(Failure::Panicked(message)), None),
    };
    let finding = failure.map(|failure| Finding {
        case,
        failure,
        schedule,
    });
    (steps, finding)
}

impl Finding {
    /// Shrinks the failed run to the smallest run found with the same kind of failure. Returns `None` if the run
    /// panicked or the failure doesn't reproduce.
    pub fn shrink(&self) -> Option<Outcome> {
        shrink(self.schedule.as_ref()?, &self.failure, |schedule| {
            replay(schedule, |_| ())
        })
    }
}

/// Calls `act`, returning the panic message as an error if it panics.
fn catch_panic<T>(act: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(act)).map_err(|payload| {
        let text = payload.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| payload.downcast_ref::<&str>().copied());
        text.unwrap_or("for an unknown reason").to_owned()
    })
}
