//! Runs many seeds on several threads.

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

/// Chaos runs that differ only in their seed.
#[derive(Clone, Debug)]
pub struct Campaign {
    /// The case of every run, except for its seed.
    pub case: Case,
    pub seeds: Range<u64>,
    pub threads: usize,
    /// Whether to stop at the first failure. The seeds before it are finished all the same.
    pub stop_at_failure: bool,
}

/// A run that failed.
#[derive(Clone, Debug)]
pub struct Finding {
    pub case: Case,
    pub failure: Failure,
    /// The actions of the run; `None` if it panicked, since they are lost then.
    pub story: Option<FaultSchedule>,
}

/// The results of a campaign.
#[derive(Clone, Debug, Default)]
pub struct CampaignResults {
    /// How many runs have ended.
    pub seeds: u64,
    /// The steps of all runs together.
    pub events: u64,
    /// In the order of their seeds.
    pub findings: Vec<Finding>,
}

impl Campaign {
    /// Runs all seeds. Calls `progress` after every run, with its number of steps.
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
                        let mut results = results.lock().expect("no thread panics with the tally");
                        results.seeds += 1;
                        results.events += steps;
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
            .expect("no thread panics with the tally");
        results.findings.sort_by_key(|finding| finding.case.seed);
        results
    }
}

/// Plays one case, and returns its number of steps. A panic counts as a failure.
fn run_case(case: Case) -> (u64, Option<Finding>) {
    let (steps, failure, schedule) = match catch_panic(|| play(&case, |_| ())) {
        Ok(outcome) => (outcome.steps, outcome.failure, Some(outcome.story)),
        Err(message) => (case.events, Some(Failure::Panicked(message)), None),
    };
    let finding = failure.map(|failure| Finding {
        case,
        failure,
        story: schedule,
    });
    (steps, finding)
}

impl Finding {
    /// The shortest run found that fails in the same way; `None` if it does not fail again.
    pub fn shrink(&self) -> Option<Outcome> {
        shrink(self.story.as_ref()?, &self.failure, |schedule| {
            replay(schedule, |_| ())
        })
    }
}

/// Turns a panic into its message.
fn catch_panic<T>(act: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(act)).map_err(|payload| {
        let text = payload.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| payload.downcast_ref::<&str>().copied());
        text.unwrap_or("for an unknown reason").to_owned()
    })
}
