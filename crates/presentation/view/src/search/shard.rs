//! One thread's part of a search: it tries every n-th seed, and shrinks the failing run that it finds. Its task and its
//! results can be written as text, since threads share no memory.

use quorum_chaos::{
    Case, Failure, FailurePredicate, FaultSchedule, Outcome, Profile, TimedAction,
    play_with_operator_errors, play_with_predicate, replay_with_predicate, shrink,
};
use quorum_raft::rules::{Rule, Rules};
use quorum_script::{Condition, NameBindings, lost_write};
use quorum_sim::SimTime;
use quorum_timeline::{Moment, Position, RecordedAction, Recording, Saved};

/// How many runs are tried.
pub const MAX_RUNS: u64 = 20_000;

/// How many steps a run takes before all faults are healed.
const STEPS_PER_RUN: u64 = 2_000;

/// How many shorter runs are tried at a time.
const SHRINK_BATCH_SIZE: usize = 4;

/// The condition that a confirmed write is lost. It is none of the script language.
pub const LOST_WRITE: &str = "a confirmed write is lost";

/// What a search looks for.
#[derive(Clone, PartialEq, Debug)]
pub struct SearchQuery {
    /// The faults that may happen.
    pub profile: Profile,
    pub members: usize,
    /// The rule of Raft that is switched off.
    pub without: Option<Rule>,
    /// The condition that must never hold. Without one, all properties are checked.
    pub condition: Option<Condition>,
}

impl SearchQuery {
    fn case(&self, seed: u64) -> Case {
        let all = Rules::all();
        Case {
            seed,
            members: self.members,
            events: STEPS_PER_RUN,
            profile: self.profile,
            rules: self.without.map_or(all, |rule| all.without(rule)),
        }
    }

    fn run_seed(&self, seed: u64) -> Outcome {
        let holds = |moment: Moment<'_>| self.condition_holds(moment);
        let predicate = self
            .condition
            .as_ref()
            .map(|_| &holds as FailurePredicate<'_>);
        match self.profile {
            Profile::Operators => play_with_operator_errors(&self.case(seed), predicate, |_| ()),
            _ => play_with_predicate(&self.case(seed), predicate, |_| ()),
        }
    }

    /// Plays a run again.
    pub fn replay(&self, schedule: &FaultSchedule) -> Outcome {
        let holds = |moment: Moment<'_>| self.condition_holds(moment);
        let predicate = self
            .condition
            .as_ref()
            .map(|_| &holds as FailurePredicate<'_>);
        replay_with_predicate(schedule, predicate, |_| ())
    }

    /// Whether what must never be the case is the case.
    pub fn condition_holds(&self, moment: Moment<'_>) -> bool {
        let condition = self.condition.as_ref();
        condition.is_some_and(|condition| {
            if condition.text == LOST_WRITE {
                lost_write(moment).is_some()
            } else {
                condition.holds(moment, &NameBindings::default())
            }
        })
    }
}

/// One thread's part of a search.
#[derive(Debug)]
pub struct SearchShard {
    query: SearchQuery,
    seed_stride: u64,
    report: ShardReport,
    shrinker: Option<Shrinker>,
}

/// The progress of a thread.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ShardReport {
    /// The next seed to try.
    pub next: u64,
    /// How many runs it has tried.
    pub tried: u64,
    /// The steps of all these runs.
    pub steps: u64,
    pub found: Option<Counterexample>,
}

/// A run that goes wrong.
#[derive(Clone, PartialEq, Debug)]
pub struct Counterexample {
    /// The seed with which it was found.
    pub seed: u64,
    /// The shortest run so far that fails in the same way.
    pub story: FaultSchedule,
    /// Whether no shorter one was found.
    pub is_shortest: bool,
}

#[derive(Debug)]
struct Shrinker {
    failure: Failure,
    shortest: Outcome,
    /// Shorter runs that do not fail in the same way.
    rejected: Vec<FaultSchedule>,
}

impl SearchShard {
    /// Begins with the seed `first`, and tries every `stride`-th one.
    pub fn new(query: SearchQuery, first: u64, stride: u64) -> SearchShard {
        SearchShard {
            query,
            seed_stride: stride,
            report: ShardReport {
                next: first,
                ..ShardReport::default()
            },
            shrinker: None,
        }
    }

    /// Whether there is more to be tried.
    pub fn has_more(&self) -> bool {
        match &self.report.found {
            Some(found) => !found.is_shortest,
            None => self.report.next < MAX_RUNS,
        }
    }

    /// Tries the next run, or some that are shorter than the one that failed.
    pub fn advance(&mut self) -> &ShardReport {
        match &mut self.shrinker {
            Some(shrinker) => {
                let is_shortest = shrinker.shrink_batch(&self.query);
                if let Some(found) = &mut self.report.found {
                    found.story.clone_from(&shrinker.shortest.story);
                    found.is_shortest = is_shortest;
                }
            }
            None => self.try_next_seed(),
        }
        &self.report
    }

    fn try_next_seed(&mut self) {
        let seed = self.report.next;
        let outcome = self.query.run_seed(seed);
        self.report.next += self.seed_stride;
        self.report.tried += 1;
        self.report.steps += outcome.steps;
        if let Some(failure) = outcome.failure.clone() {
            self.report.found = Some(Counterexample {
                seed,
                story: outcome.story.clone(),
                is_shortest: false,
            });
            self.shrinker = Some(Shrinker {
                failure,
                shortest: outcome,
                rejected: Vec::new(),
            });
        }
    }

    /// The task as text.
    pub fn to_json(&self) -> String {
        let query = &self.query;
        let profile = Profile::ALL
            .iter()
            .position(|other| *other == query.profile);
        let without = query.without.map(|rule| rule.info().name);
        let condition = query.condition.as_ref().map(|other| &other.text);
        let (next, stride) = (self.report.next, self.seed_stride);
        let task = (query.members, profile, without, condition, next, stride);
        serde_json::to_string(&task).unwrap_or_default()
    }

    /// Reads a task. `None` if the text is none.
    pub fn from_json(text: &str) -> Option<SearchShard> {
        type TaskTuple = (usize, usize, Option<String>, Option<String>, u64, u64);
        let (members, profile, without, condition, first, stride): TaskTuple =
            serde_json::from_str(text).ok()?;
        let condition = condition.map(|text| super::parse_condition(&text));
        let query = SearchQuery {
            profile: *Profile::ALL.get(profile)?,
            members,
            without: without.and_then(|name| Rule::by_name(&name)),
            condition: condition.transpose().ok()?.flatten(),
        };
        Some(SearchShard::new(query, first, stride))
    }
}

impl Shrinker {
    /// Shrinks the run a bit further. Repeats the search for shorter runs, but skips those that were tried before.
    /// Returns whether none are left to try.
    fn shrink_batch(&mut self, query: &SearchQuery) -> bool {
        let (mut left, mut is_truncated) = (SHRINK_BATCH_SIZE, false);
        let (best, rejected) = (&self.shortest, &mut self.rejected);
        let passing = || Outcome {
            failure: None,
            ..best.clone()
        };
        let shorter = shrink(&best.story, &self.failure, |schedule| {
            if *schedule == best.story {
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
            self.shortest = shorter;
        }
        !is_truncated
    }
}

impl ShardReport {
    /// The report as text.
    pub fn to_json(&self) -> String {
        let found = self.found.as_ref();
        let found = found.map(|run| (run.seed, encode_schedule(&run.story), run.is_shortest));
        let report = (self.next, self.tried, self.steps, found);
        serde_json::to_string(&report).unwrap_or_default()
    }

    /// Reads a report. `None` if the text is none.
    pub fn from_json(text: &str) -> Option<ShardReport> {
        type ReportTuple = (u64, u64, u64, Option<(u64, String, bool)>);
        let (next, tried, steps, found): ReportTuple = serde_json::from_str(text).ok()?;
        Some(ShardReport {
            next,
            tried,
            steps,
            found: found.and_then(|(seed, schedule, is_shortest)| {
                Some(Counterexample {
                    seed,
                    story: decode_schedule(&schedule)?,
                    is_shortest,
                })
            }),
        })
    }
}

/// A story as a saved run. The steps in it only number the actions.
fn encode_schedule(schedule: &FaultSchedule) -> String {
    let numbered = schedule.deeds.iter().zip(0..);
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
            step: schedule.deeds.len() as u64,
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
        deeds: branch.actions.into_iter().map(timed).collect(),
        end: SimTime(branch.end.time.0),
    })
}
