//! One thread's share of a counterexample search: it tries every n-th seed and shrinks the failing run that it finds.
//! Tasks and reports are serialized as JSON, because Web Workers share no memory.

use quorum_chaos::{
    Case, Failure, FailurePredicate, FaultSchedule, Outcome, Profile, TimedAction,
    play_with_operator_errors, play_with_predicate, replay_with_predicate, shrink,
};
use quorum_raft::rules::{Rule, Rules};
use quorum_script::{Condition, NameBindings, lost_write};
use quorum_sim::SimTime;
use quorum_timeline::{Moment, Position, RecordedAction, Recording, Saved};

/// The number of seeds that a counterexample search tries, across all threads, before it gives up.
pub const MAX_RUNS: u64 = 20_000;

/// The number of simulation steps in each run before all faults are healed.
const STEPS_PER_RUN: u64 = 2_000;

/// The maximum number of candidate runs replayed per shrinking step.
const SHRINK_BATCH_SIZE: usize = 4;

/// The text of the failure condition for a lost acknowledged write. The search evaluates this condition itself, because
/// the script language can't express it.
pub(crate) const LOST_WRITE_CONDITION: &str = "a confirmed write is lost";

/// The parameters of a randomized search for a failing simulation run.
#[derive(Clone, PartialEq, Debug)]
pub struct SearchQuery {
    /// The kinds of faults to inject.
    pub profile: Profile,
    pub members: usize,
    /// The Raft rule to disable, if any.
    pub disabled_rule: Option<Rule>,
    /// The condition that counts as a failure when it holds. If `None`, all properties are checked instead.
    pub condition: Option<Condition>,
}

impl SearchQuery {
    fn test_case_for_seed(&self, seed: u64) -> Case {
        let all = Rules::all();
        Case {
            seed,
            members: self.members,
            steps: STEPS_PER_RUN,
            profile: self.profile,
            rules: self.disabled_rule.map_or(all, |rule| all.without(rule)),
        }
    }

    fn simulate_seed(&self, seed: u64) -> Outcome {
        let holds = |moment: Moment<'_>| self.condition_holds(moment);
        let condition = self.condition.as_ref();
        let predicate = condition.map(|_| &holds as FailurePredicate<'_>);
        match self.profile {
            Profile::Operators => {
                play_with_operator_errors(&self.test_case_for_seed(seed), predicate, |_| ())
            }
            _ => play_with_predicate(&self.test_case_for_seed(seed), predicate, |_| ()),
        }
    }

    /// Replays a fault schedule, checking it for the failure that this query looks for.
    pub(crate) fn replay(&self, schedule: &FaultSchedule) -> Outcome {
        let holds = |moment: Moment<'_>| self.condition_holds(moment);
        let condition = self.condition.as_ref();
        let predicate = condition.map(|_| &holds as FailurePredicate<'_>);
        replay_with_predicate(schedule, predicate, |_| ())
    }

    /// Returns whether the query's failure condition holds at `moment`. Returns `false` if there is no condition.
    pub(crate) fn condition_holds(&self, moment: Moment<'_>) -> bool {
        let condition = self.condition.as_ref();
        condition.is_some_and(|condition| {
            if condition.text == LOST_WRITE_CONDITION {
                lost_write(moment).is_some()
            } else {
                condition.holds(moment, &NameBindings::default())
            }
        })
    }
}

/// One thread's share of the seeds in a counterexample search.
#[derive(Debug)]
pub struct SearchShard {
    query: SearchQuery,
    seed_stride: u64,
    report: ShardReport,
    shrinker: Option<Shrinker>,
}

/// The progress of one thread in a counterexample search.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ShardReport {
    /// The next seed to try.
    pub next_seed: u64,
    /// The number of simulation runs that the thread has tried.
    pub runs_tried: u64,
    /// The total number of simulation steps in the runs tried.
    pub steps: u64,
    pub found: Option<Counterexample>,
}

/// A failing simulation run found by the search.
#[derive(Clone, PartialEq, Debug)]
pub struct Counterexample {
    /// The seed of the original failing run, before shrinking.
    pub seed: u64,
    /// The shortest fault schedule found so far that causes the same kind of failure as the original run.
    pub schedule: FaultSchedule,
    /// Whether shrinking has finished, because no shorter schedule fails in the same way.
    pub is_shortest: bool,
}

#[derive(Debug)]
struct Shrinker {
    failure: Failure,
    shortest_failing_run: Outcome,
    /// The shortened fault schedules that were already tried, and did not fail in the same way as the original run.
    rejected_schedules: Vec<FaultSchedule>,
}

impl SearchShard {
    /// Creates a shard that tries the seeds `first`, `first + stride`, and so on.
    pub fn new(query: SearchQuery, first: u64, stride: u64) -> SearchShard {
        SearchShard {
            query,
            seed_stride: stride,
            report: ShardReport {
                next_seed: first,
                ..ShardReport::default()
            },
            shrinker: None,
        }
    }

    /// Returns whether the shard still has seeds to try or a counterexample to shrink.
    pub(crate) fn has_more(&self) -> bool {
        match &self.report.found {
            Some(found) => !found.is_shortest,
            None => self.report.next_seed < MAX_RUNS,
        }
    }

    /// Tries the next seed or, once a run has failed, shrinks it by one batch. Returns the updated report.
    pub fn advance(&mut self) -> &ShardReport {
        match &mut self.shrinker {
            Some(shrinker) => {
                let is_shortest = shrinker.shrink_batch(&self.query);
                if let Some(found) = &mut self.report.found {
                    found
                        .schedule
                        .clone_from(&shrinker.shortest_failing_run.schedule);
                    found.is_shortest = is_shortest;
                }
            }
            None => self.try_next_seed(),
        }
        &self.report
    }

    fn try_next_seed(&mut self) {
        let seed = self.report.next_seed;
        let outcome = self.query.simulate_seed(seed);
        self.report.next_seed += self.seed_stride;
        self.report.runs_tried += 1;
        self.report.steps += outcome.steps;
        if let Some(failure) = outcome.failure.clone() {
            self.report.found = Some(Counterexample {
                seed,
                schedule: outcome.schedule.clone(),
                is_shortest: false,
            });
            self.shrinker = Some(Shrinker {
                failure,
                shortest_failing_run: outcome,
                rejected_schedules: Vec::new(),
            });
        }
    }

    /// Serializes the shard's query, next seed and stride, to send to a Web Worker.
    pub(crate) fn to_task_json(&self) -> String {
        let query = &self.query;
        let profile = Profile::ALL.iter().position(|each| *each == query.profile);
        let disabled_rule = query.disabled_rule.map(|rule| rule.info().name);
        let condition = query.condition.as_ref().map(|condition| &condition.text);
        let (next, stride) = (self.report.next_seed, self.seed_stride);
        let task = (
            query.members,
            profile,
            disabled_rule,
            condition,
            next,
            stride,
        );
        serde_json::to_string(&task).unwrap_or_default()
    }

    /// Parses the output of [`SearchShard::to_task_json`]. Returns `None` if it is invalid.
    pub(crate) fn from_task_json(text: &str) -> Option<SearchShard> {
        type TaskTuple = (usize, usize, Option<String>, Option<String>, u64, u64);
        let (members, profile, without, condition, first, stride): TaskTuple =
            serde_json::from_str(text).ok()?;
        let condition = condition.map(|text| super::parse_condition(&text));
        let query = SearchQuery {
            profile: *Profile::ALL.get(profile)?,
            members,
            disabled_rule: without.and_then(|name| Rule::by_name(&name)),
            condition: condition.transpose().ok()?.flatten(),
        };
        Some(SearchShard::new(query, first, stride))
    }
}

impl Shrinker {
    /// Tries to shorten the shortest failing schedule, replaying at most [`SHRINK_BATCH_SIZE`] candidates. Candidates
    /// rejected in earlier calls are skipped. Returns whether shrinking has finished.
    fn shrink_batch(&mut self, query: &SearchQuery) -> bool {
        let (mut left, mut is_truncated) = (SHRINK_BATCH_SIZE, false);
        let (best, rejected) = (&self.shortest_failing_run, &mut self.rejected_schedules);
        let passing = || Outcome {
            failure: None,
            ..best.clone()
        };
        let shorter = shrink(&best.schedule, &self.failure, |schedule| {
            if *schedule == best.schedule {
                return best.clone();
            }
            if rejected.contains(schedule) {
                return passing();
            }
            if left == 0 {
                is_truncated = true;
                return passing();
            }
            left -= 1;
            let outcome = query.replay(schedule);
            let same = outcome.failure.as_ref();
            if !same.is_some_and(|other| other.is_same_kind(&self.failure)) {
                rejected.push(schedule.clone());
            }
            outcome
        });
        if let Some(shorter) = shorter {
            self.shortest_failing_run = shorter;
        }
        !is_truncated
    }
}

impl ShardReport {
    pub(crate) fn to_json(&self) -> String {
        let found = self.found.as_ref();
        let found = found.map(|run| (run.seed, encode_schedule(&run.schedule), run.is_shortest));
        let report = (self.next_seed, self.runs_tried, self.steps, found);
        serde_json::to_string(&report).unwrap_or_default()
    }

    /// Parses the output of `ShardReport::to_json`. Returns `None` if it is invalid.
    pub fn from_json(text: &str) -> Option<ShardReport> {
        type ReportTuple = (u64, u64, u64, Option<(u64, String, bool)>);
        let (next_seed, runs_tried, steps, found): ReportTuple = serde_json::from_str(text).ok()?;
        Some(ShardReport {
            next_seed,
            runs_tried,
            steps,
            found: found.and_then(|(seed, schedule, is_shortest)| {
                Some(Counterexample {
                    seed,
                    schedule: decode_schedule(&schedule)?,
                    is_shortest,
                })
            }),
        })
    }
}

/// Encodes a fault schedule in the base64url format of saved runs. The format stores a simulation step number with each
/// action. A schedule has no step numbers, so the actions are numbered 0, 1, 2 and so on.
fn encode_schedule(schedule: &FaultSchedule) -> String {
    let numbered = schedule.actions.iter().zip(0..);
    let actions = numbered.map(|(timed, step)| RecordedAction {
        step,
        time: timed.time,
        action: timed.action.clone(),
    });
    let recording = Recording {
        options: schedule.options.clone(),
        seed: schedule.seed,
        actions: actions.collect(),
        end: Position {
            step: schedule.actions.len() as u64,
            time: schedule.end,
        },
    };
    Saved::from(recording).to_base64url()
}

fn decode_schedule(code: &str) -> Option<FaultSchedule> {
    let saved = Saved::from_text(code).ok()?;
    let branch = saved.branches.into_iter().next()?;
    let timed = |recorded: RecordedAction| TimedAction {
        time: recorded.time,
        action: recorded.action,
    };
    Some(FaultSchedule {
        options: saved.options,
        seed: saved.seed,
        actions: branch.actions.into_iter().map(timed).collect(),
        end: SimTime(branch.end.time.0),
    })
}
