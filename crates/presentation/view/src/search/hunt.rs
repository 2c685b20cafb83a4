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
pub const MOST: u64 = 20_000;

/// How many steps a run takes before all faults are healed.
const EVENTS: u64 = 2_000;

/// How many shorter runs are tried at a time.
const TRIALS: usize = 4;

/// The condition that a confirmed write is lost. It is none of the script language.
pub const LOST_WRITE: &str = "a confirmed write is lost";

/// What a search looks for.
#[derive(Clone, PartialEq, Debug)]
pub struct Wanted {
    /// The faults that may happen.
    pub profile: Profile,
    pub members: usize,
    /// The rule of Raft that is switched off.
    pub without: Option<Rule>,
    /// The condition that must never hold. Without one, all properties are checked.
    pub condition: Option<Condition>,
}

impl Wanted {
    fn case(&self, seed: u64) -> Case {
        let all = Rules::all();
        Case {
            seed,
            members: self.members,
            events: EVENTS,
            profile: self.profile,
            rules: self.without.map_or(all, |rule| all.without(rule)),
        }
    }

    fn play(&self, seed: u64) -> Outcome {
        let holds = |moment: Moment<'_>| self.is_met(moment);
        let judge = self
            .condition
            .as_ref()
            .map(|_| &holds as FailurePredicate<'_>);
        match self.profile {
            Profile::Operators => play_with_operator_errors(&self.case(seed), judge, |_| ()),
            _ => play_with_predicate(&self.case(seed), judge, |_| ()),
        }
    }

    /// Plays a run again.
    pub fn replay(&self, story: &FaultSchedule) -> Outcome {
        let holds = |moment: Moment<'_>| self.is_met(moment);
        let judge = self
            .condition
            .as_ref()
            .map(|_| &holds as FailurePredicate<'_>);
        replay_with_predicate(story, judge, |_| ())
    }

    /// Whether what must never be the case is the case.
    pub fn is_met(&self, moment: Moment<'_>) -> bool {
        let condition = self.condition.as_ref();
        condition.is_some_and(|condition| match condition.text == LOST_WRITE {
            true => lost_write(moment).is_some(),
            false => condition.holds(moment, &NameBindings::default()),
        })
    }
}

/// One thread's part of a search.
#[derive(Debug)]
pub struct Hunt {
    wanted: Wanted,
    stride: u64,
    report: Report,
    failed: Option<Failed>,
}

/// The progress of a thread.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Report {
    /// The next seed to try.
    pub next: u64,
    /// How many runs it has tried.
    pub tried: u64,
    /// The steps of all these runs.
    pub steps: u64,
    pub found: Option<Found>,
}

/// A run that goes wrong.
#[derive(Clone, PartialEq, Debug)]
pub struct Found {
    /// The seed with which it was found.
    pub seed: u64,
    /// The shortest run so far that fails in the same way.
    pub story: FaultSchedule,
    /// Whether no shorter one was found.
    pub is_shortest: bool,
}

#[derive(Debug)]
struct Failed {
    failure: Failure,
    best: Outcome,
    /// Shorter runs that do not fail in the same way.
    sound: Vec<FaultSchedule>,
}

impl Hunt {
    /// Begins with the seed `first`, and tries every `stride`-th one.
    pub fn new(wanted: Wanted, first: u64, stride: u64) -> Hunt {
        Hunt {
            wanted,
            stride,
            report: Report {
                next: first,
                ..Report::default()
            },
            failed: None,
        }
    }

    /// Whether there is more to be tried.
    pub fn has_more(&self) -> bool {
        match &self.report.found {
            Some(found) => !found.is_shortest,
            None => self.report.next < MOST,
        }
    }

    /// Tries the next run, or some that are shorter than the one that failed.
    pub fn go_on(&mut self) -> &Report {
        match &mut self.failed {
            Some(failed) => {
                let is_shortest = failed.shorten(&self.wanted);
                if let Some(found) = &mut self.report.found {
                    found.story.clone_from(&failed.best.story);
                    found.is_shortest = is_shortest;
                }
            }
            None => self.try_next(),
        }
        &self.report
    }

    fn try_next(&mut self) {
        let seed = self.report.next;
        let outcome = self.wanted.play(seed);
        self.report.next += self.stride;
        self.report.tried += 1;
        self.report.steps += outcome.steps;
        if let Some(failure) = outcome.failure.clone() {
            self.report.found = Some(Found {
                seed,
                story: outcome.story.clone(),
                is_shortest: false,
            });
            self.failed = Some(Failed {
                failure,
                best: outcome,
                sound: Vec::new(),
            });
        }
    }

    /// The task as text.
    pub fn write(&self) -> String {
        let wanted = &self.wanted;
        let profile = Profile::ALL.iter().position(|it| *it == wanted.profile);
        let without = wanted.without.map(|rule| rule.info().name);
        let condition = wanted.condition.as_ref().map(|it| &it.text);
        let (next, stride) = (self.report.next, self.stride);
        let task = (wanted.members, profile, without, condition, next, stride);
        serde_json::to_string(&task).unwrap_or_default()
    }

    /// Reads a task. `None` if the text is none.
    pub fn read(text: &str) -> Option<Hunt> {
        type Task = (usize, usize, Option<String>, Option<String>, u64, u64);
        let (members, profile, without, condition, first, stride): Task =
            serde_json::from_str(text).ok()?;
        let condition = condition.map(|text| super::condition(&text));
        let wanted = Wanted {
            profile: *Profile::ALL.get(profile)?,
            members,
            without: without.and_then(|name| Rule::by_name(&name)),
            condition: condition.transpose().ok()?.flatten(),
        };
        Some(Hunt::new(wanted, first, stride))
    }
}

impl Failed {
    /// Shrinks the run a bit further. Repeats the search for shorter runs, but skips those that were tried before.
    /// Returns whether none are left to try.
    fn shorten(&mut self, wanted: &Wanted) -> bool {
        let (mut left, mut is_cut) = (TRIALS, false);
        let (best, sound) = (&self.best, &mut self.sound);
        let fine = || Outcome {
            failure: None,
            ..best.clone()
        };
        let shorter = shrink(&best.story, &self.failure, |story| {
            if *story == best.story {
                return best.clone();
            }
            if sound.contains(story) {
                return fine();
            }
            if left == 0 {
                is_cut = true;
                return fine();
            }
            left -= 1;
            let outcome = wanted.replay(story);
            let same = outcome.failure.as_ref();
            if !same.is_some_and(|other| other.is_same_kind(&self.failure)) {
                sound.push(story.clone());
            }
            outcome
        });
        if let Some(shorter) = shorter {
            self.best = shorter;
        }
        !is_cut
    }
}

impl Report {
    /// The report as text.
    pub fn write(&self) -> String {
        let found = self.found.as_ref();
        let found = found.map(|it| (it.seed, written(&it.story), it.is_shortest));
        let report = (self.next, self.tried, self.steps, found);
        serde_json::to_string(&report).unwrap_or_default()
    }

    /// Reads a report. `None` if the text is none.
    pub fn read(text: &str) -> Option<Report> {
        type Written = (u64, u64, u64, Option<(u64, String, bool)>);
        let (next, tried, steps, found): Written = serde_json::from_str(text).ok()?;
        Some(Report {
            next,
            tried,
            steps,
            found: found.and_then(|(seed, story, is_shortest)| {
                Some(Found {
                    seed,
                    story: story_of(&story)?,
                    is_shortest,
                })
            }),
        })
    }
}

/// A story as a saved run. The steps in it only number the actions.
fn written(story: &FaultSchedule) -> String {
    let deeds = story.deeds.iter().zip(0..);
    let actions = deeds.map(|(timed, step)| RecordedAction {
        step,
        time: timed.time,
        action: timed.action.clone(),
    });
    let recording = Recording {
        options: story.options.clone(),
        seed: story.seed,
        actions: actions.collect(),
        end: Position {
            step: story.deeds.len() as u64,
            time: story.end,
        },
    };
    Saved::from(recording).to_base64url()
}

fn story_of(code: &str) -> Option<FaultSchedule> {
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
