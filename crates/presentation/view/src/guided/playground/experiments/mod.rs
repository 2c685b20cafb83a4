//! Experiments: a prepared cluster, up to four prompts, and one sentence about what happened.
//!
//! An experiment keeps no progress. Its prompt is a function of the run up to the playhead, so it stays true when the
//! student rewinds, reloads or does something else. To add an experiment, add it to `catalogue`.

mod catalogue;
mod goals;
mod network;
mod prompts;

pub use catalogue::EXPERIMENTS;
pub use prompts::ExperimentPrompt;

use super::new_cluster;
use crate::text::course::{CourseLesson, LessonLink, lesson_link};
use goals::Goal::{self, Holds, Observed};
use goals::Observation::{AllMembersDown, LostWithLeader, SurvivedLeader};
use goals::State::{Down, Split};
use quorum_cluster::{Action, EtcdVersion, World};
use quorum_timeline::Session;
use quorum_words::{Key, tr};

/// The time that the cluster runs after each action of a setup, so that an experiment starts idle.
const SETTLE_US: u64 = 700_000;

/// A question about Raft, and the steps that answer it.
#[derive(Debug)]
pub struct Experiment {
    /// The value for `?experiment=`.
    pub name: &'static str,
    title: Key,
    keywords: Key,
    members: usize,
    setup: fn() -> Vec<Action>,
    steps: &'static [Step],
    /// The final sentence. `{first}`, `{second}` and `{third}` are the values of the requests that the steps observed.
    conclusion: Key,
    /// The final sentence instead, if the first two of those values are equal.
    conclusion_if_equal: Option<Key>,
    lesson: CourseLesson,
}

#[derive(Debug)]
struct Step {
    /// The instruction, which may name a `{client}` and a `{key}`.
    prompt: Key,
    goal: Goal,
    button: Option<CompoundButton>,
}

/// A button in a prompt, which carries out the step.
#[derive(Clone, Copy, Debug)]
struct CompoundButton {
    label: Key,
    actions: fn(&World) -> Vec<Action>,
}

impl Experiment {
    pub fn named(name: &str) -> Option<&'static Experiment> {
        EXPERIMENTS.iter().find(|it| it.name == name)
    }

    pub fn title(&self) -> &'static str {
        tr(self.title)
    }

    /// Returns the keywords for the site search, separated by commas.
    pub fn keywords(&self) -> &'static str {
        tr(self.keywords)
    }

    pub fn lesson(&self) -> LessonLink {
        lesson_link(self.lesson)
    }

    /// Returns the run with which the experiment starts.
    pub fn new_session(&self) -> Session {
        let mut session = new_cluster(self.members, EtcdVersion::LATEST);
        for action in (self.setup)() {
            let result = session.act(action);
            assert!(result.is_ok(), "the experiment's setup is invalid");
            session.advance(SETTLE_US);
        }
        session
    }

    /// Returns whether the student has to crash a member.
    pub fn needs_crashes(&self) -> bool {
        let mut goals = self.steps.iter().map(|step| step.goal);
        goals.any(|goal| {
            matches!(
                goal,
                Holds(Down(_)) | Observed(LostWithLeader | SurvivedLeader | AllMembersDown)
            )
        })
    }

    /// Returns whether the student has to partition the network.
    pub fn needs_partitions(&self) -> bool {
        self.steps
            .iter()
            .any(|step| matches!(step.goal, Holds(Split(_))))
    }
}
