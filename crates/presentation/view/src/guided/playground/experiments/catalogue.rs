//! The list of experiments. The narrator's oracle checks each conclusion.

use super::goals::Goal;
use super::goals::Observation::{self, *};
use super::goals::State::{self, *};
use super::network::Situation;
use super::{CompoundButton, Experiment, Step};
use crate::guided::playground::KEY;
use crate::model::members::running_nodes;
use crate::requests::client_cards::CLIENT_IDS;
use crate::requests::request_views::ClientCommand::{Read, SerializableRead, Write};
use crate::text::course;
use quorum_cluster::{Action, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_words::{Key, key};

#[rustfmt::skip]
pub static EXPERIMENTS: &[Experiment] = &[
    Experiment {
        name: "minority-read",
        title: key!("experiment.minority-read"),
        keywords: key!("experiment.minority-read.words"),
        members: 5,
        setup: || vec![split(&[3, 2]), Action::Request { client: CLIENT_IDS[1], member: NodeId(2), request: Request::put(KEY, "bob") }],
        steps: &[
            observe(key!("experiment.read-majority"), Succeeds(Read, Situation::OnSideOf(3))),
            observe(key!("experiment.read-minority"), TimesOut(Read, Situation::OnSideOf(2))),
            observe(key!("experiment.read-serializable"), Succeeds(SerializableRead, Situation::OnSideOf(2))),
        ],
        conclusion: key!("experiment.minority-read.end"),
        conclusion_if_equal: Some(key!("experiment.minority-read.end-equal")),
        lesson: course::OLD_READS,
    },
    Experiment {
        name: "race",
        title: key!("experiment.race"),
        keywords: key!("experiment.race.words"),
        members: 5,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.pause"), Paused),
            reach(key!("experiment.write"), Writing),
            reach(key!("experiment.write-too"), Racing),
            observe(key!("experiment.play-race"), Raced),
        ],
        conclusion: key!("experiment.race.end"),
        conclusion_if_equal: Some(key!("experiment.race.end-equal")),
        lesson: course::TWO_WRITERS,
    },
    Experiment {
        name: "mid-write",
        title: key!("experiment.mid-write"),
        keywords: key!("experiment.mid-write.words"),
        members: 5,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.write-and-hold"), Forwarding),
            observe(key!("experiment.crash-early"), LostWithLeader),
            reach(key!("experiment.write-again"), PersistedOnMajority),
            observe(key!("experiment.crash-late"), SurvivedLeader),
        ],
        conclusion: key!("experiment.mid-write.end"),
        conclusion_if_equal: None,
        lesson: course::WHEN_CERTAIN,
    },
    Experiment {
        name: "fault-tolerance",
        title: key!("experiment.fault-tolerance"),
        keywords: key!("experiment.fault-tolerance.words"),
        members: 5,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.two-down"), Down(2)),
            observe(key!("experiment.write-commits"), Succeeds(Write, Situation::WithDown(2))),
            reach(key!("experiment.three-down"), Down(3)),
            observe(key!("experiment.write-commits"), TimesOut(Write, Situation::WithDown(3))),
        ],
        conclusion: key!("experiment.fault-tolerance.end"),
        conclusion_if_equal: None,
        lesson: course::HOW_MANY_MAY_FAIL,
    },
    Experiment {
        name: "four-members",
        title: key!("experiment.four-members"),
        keywords: key!("experiment.four-members.words"),
        members: 4,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.one-down"), Down(1)),
            observe(key!("experiment.write-commits"), Succeeds(Write, Situation::WithDown(1))),
            reach(key!("experiment.two-down"), Down(2)),
            observe(key!("experiment.write-commits"), TimesOut(Write, Situation::WithDown(2))),
        ],
        conclusion: key!("experiment.four-members.end"),
        conclusion_if_equal: None,
        lesson: course::HOW_MANY_MAY_FAIL,
    },
    Experiment {
        name: "even-split",
        title: key!("experiment.even-split"),
        keywords: key!("experiment.even-split.words"),
        members: 6,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.split-four"), Split(&[2, 4])).with_button(key!("experiment.split-button"), |_| vec![split(&[4, 2])]),
            observe(key!("experiment.write-four"), Succeeds(Write, Situation::OnSideOf(4))),
            reach(key!("experiment.split-three"), Split(&[3, 3])),
            observe(key!("experiment.write-commits"), TimesOut(Write, Situation::OnSideOf(3))),
        ],
        conclusion: key!("experiment.even-split.end"),
        conclusion_if_equal: None,
        lesson: course::SPLIT_NETWORK,
    },
    Experiment {
        name: "power-loss",
        title: key!("experiment.power-loss"),
        keywords: key!("experiment.power-loss.words"),
        members: 5,
        setup: Vec::new,
        steps: &[
            observe(key!("experiment.write"), Succeeds(Write, Situation::WithDown(0))),
            observe(key!("experiment.cut-power"), AllMembersDown).with_button(key!("experiment.cut-power-button"), crash_all),
            reach(key!("experiment.restart-all"), Down(0)),
            observe(key!("experiment.read-back"), Succeeds(Read, Situation::WithDown(0))),
        ],
        conclusion: key!("experiment.power-loss.end"),
        conclusion_if_equal: Some(key!("experiment.power-loss.end-equal")),
        lesson: course::WHEN_CERTAIN,
    },
    Experiment {
        name: "odd-split",
        title: key!("experiment.odd-split"),
        keywords: key!("experiment.odd-split.words"),
        members: 5,
        setup: Vec::new,
        steps: &[
            reach(key!("experiment.split-four"), Split(&[2, 3])).with_button(key!("experiment.split-three-two"), |_| vec![split(&[3, 2])]),
            observe(key!("experiment.write-three"), Succeeds(Write, Situation::OnSideOf(3))),
            reach(key!("experiment.three-sides"), Split(&[1, 2, 2])).with_button(key!("experiment.split-two-two-one"), |_| vec![split(&[1, 2, 2])]),
            observe(key!("experiment.write-commits"), TimesOut(Write, Situation::Split(&[1, 2, 2]))),
        ],
        conclusion: key!("experiment.odd-split.end"),
        conclusion_if_equal: None,
        lesson: course::SPLIT_NETWORK,
    },
];

const fn reach(prompt: Key, state: State) -> Step {
    step(prompt, Goal::Holds(state))
}

const fn observe(prompt: Key, observation: Observation) -> Step {
    step(prompt, Goal::Observed(observation))
}

const fn step(prompt: Key, goal: Goal) -> Step {
    Step {
        prompt,
        goal,
        button: None,
    }
}

impl Step {
    const fn with_button(self, label: Key, actions: fn(&World) -> Vec<Action>) -> Step {
        Step {
            button: Some(CompoundButton { label, actions }),
            ..self
        }
    }
}

/// Divides the members, in the order of their ids, into sides of the given sizes.
fn split(sizes: &[usize]) -> Action {
    let mut ids = (1..).map(NodeId);
    let sides = sizes.iter().map(|size| ids.by_ref().take(*size).collect());
    Action::Partition {
        groups: sides.collect(),
    }
}

fn crash_all(world: &World) -> Vec<Action> {
    running_nodes(world)
        .map(|it| Action::Crash { member: it.id() })
        .collect()
}
